//! Writes and reads the actions that are stored in the arguments of a job.
//!
//! Invariant: these names and arguments never change, and no action is added to them.

use super::StoredAction;
use crate::model::action::{Action, Place, ScriptMode};
use crate::model::application::{ApplicationSpec, ClientChoice, WorkloadKind};
use crate::model::key_workload::{Access, AddKeys, SetTraffic};
use crate::model::new_address::NewAddress;
use crate::model::pins::Pins;
use crate::model::spec::ContainerIx;
use crate::model::writer::Writer;
use crate::primitives::{Millis, from_json};
use serde::{Deserialize, Serialize};

const NEW_ADDRESS: &str = "slotlab-new-address";
const APPLICATION: &str = "slotlab-application";
const WRITER: &str = "slotlab-writer";
const ADD_KEYS: &str = "slotlab-add-keys";
const CANCEL_ADD_KEYS: &str = "slotlab-cancel-add-keys";
const TRAFFIC: &str = "slotlab-traffic";
const PIN: &str = "slotlab-pin";

/// Writes files: its arguments are paths and texts, in turn.
const WRITE_FILES: &str =
    r#"while [ $# -gt 0 ]; do mkdir -p "${1%/*}"; printf %s "$2" > "$1"; shift 2; done"#;
/// Removes the files that its arguments name.
const REMOVE_FILES: &str = r#"rm -f -- "$@""#;
/// The `$0` of those scripts if the files are mounted.
const MOUNTS: &str = "mounts";
/// Their `$0` otherwise.
const FILES: &str = "files";

/// The name of Slotlab's own client.
const BUILT_IN: &str = "default";
/// The timeout that its name alone stands for.
const BUILT_IN_TIMEOUT: Millis = Millis(500);

/// An [`ApplicationSpec`] with its client as text.
#[derive(Serialize, Deserialize)]
struct StoredApplication {
    config: String,
    seeds: Vec<ContainerIx>,
    workload: WorkloadKind,
    count: Option<u32>,
    interval: Millis,
    wait: u32,
    credentials: Vec<String>,
}

/// An [`AddKeys`] without its keys, which are the job's next argument.
#[derive(Serialize, Deserialize)]
struct StoredAddKeys {
    count: u32,
    access: Access,
}

pub(super) fn new_address(fault: &NewAddress) -> StoredAction {
    job(Place::Host, [NEW_ADDRESS.into(), json(fault)])
}

#[inline(never)]
pub(super) fn application(at: Place, spec: ApplicationSpec) -> StoredAction {
    let ApplicationSpec { client, seeds, workload, count, interval, wait, credentials } = spec;
    let config = client_text(client);
    let stored = StoredApplication { config, seeds, workload, count, interval, wait, credentials };
    job(at, [APPLICATION.into(), json(&stored)])
}

fn client_text(client: ClientChoice) -> String {
    match client {
        ClientChoice::Library(text) => text,
        ClientChoice::BuiltIn { timeout: BUILT_IN_TIMEOUT } => BUILT_IN.into(),
        ClientChoice::BuiltIn { timeout: Millis(ms) } if ms.is_multiple_of(1000) => {
            format!("{BUILT_IN} timeout={}s", ms / 1000)
        }
        ClientChoice::BuiltIn { timeout: Millis(ms) } => format!("{BUILT_IN} timeout={ms}ms"),
    }
}

pub(super) fn writer(at: Place, writer: &Writer) -> StoredAction {
    job(at, [WRITER.into(), json(writer)])
}

pub(super) fn add_keys(at: Place, AddKeys { keys, count, access }: AddKeys) -> StoredAction {
    job(at, [ADD_KEYS.into(), json(&StoredAddKeys { count, access }), keys])
}

pub(super) fn cancel_add_keys() -> StoredAction {
    job(Place::Host, [CANCEL_ADD_KEYS.into()])
}

pub(super) fn set_traffic(at: Place, spec: &SetTraffic) -> StoredAction {
    job(at, [TRAFFIC.into(), json(spec)])
}

pub(super) fn pin(pins: &Pins) -> StoredAction {
    job(Place::Host, [PIN.into(), json(pins)])
}

pub(super) fn script(at: Place, line: String, mode: ScriptMode) -> StoredAction {
    let stdin = (mode == ScriptMode::Procedure).then(String::new);
    bash(at, vec![line], mode == ScriptMode::Terminal, stdin)
}

pub(super) fn copy_files(
    at: Place,
    files: Vec<(String, Option<String>)>,
    is_mounted: bool,
) -> StoredAction {
    let written = files.iter().filter(|(_, text)| text.is_some()).count();
    assert!(written == 0 || written == files.len(), "one action either writes or removes files");
    let script = if written == 0 { REMOVE_FILES } else { WRITE_FILES };
    let mut args = vec![script.into(), if is_mounted { MOUNTS } else { FILES }.into()];
    for (path, text) in files {
        args.push(path);
        args.extend(text);
    }
    bash(at, args, false, None)
}

/// `bash -c` with these arguments.
pub(super) fn bash(
    at: Place,
    mut args: Vec<String>,
    has_terminal: bool,
    stdin: Option<String>,
) -> StoredAction {
    let mut argv = vec!["bash".into(), "-c".into()];
    argv.append(&mut args);
    if has_terminal {
        StoredAction::OpenClient { at, argv }
    } else {
        StoredAction::RunJob { at, argv, stdin }
    }
}

fn job(at: Place, argv: impl Into<Vec<String>>) -> StoredAction {
    StoredAction::RunJob { at, argv: argv.into(), stdin: None }
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

/// The action that a stored `OpenClient` stands for.
pub(super) fn read_terminal(at: Place, argv: Vec<String>) -> Action {
    match bash_args(&argv) {
        Some(args) => read_bash(at, args, true, None),
        None => Action::OpenClient { at, argv },
    }
}

/// The action that a stored `RunJob` stands for. One that cannot be read stays a job for redis-cli.
pub(super) fn read_job(at: Place, argv: Vec<String>, stdin: Option<String>) -> Action {
    if let Some(args) = bash_args(&argv) {
        return read_bash(at, args, false, stdin);
    }
    read_json(at, &argv).and_then(Result::ok).unwrap_or(Action::RunJob { at, argv, stdin })
}

fn bash_args(argv: &[String]) -> Option<&[String]> {
    match argv {
        [shell, flag, args @ ..] if shell == "bash" && flag == "-c" => Some(args),
        _ => None,
    }
}

fn read_bash(at: Place, args: &[String], has_terminal: bool, stdin: Option<String>) -> Action {
    match args {
        [script, name, args @ ..] if script == WRITE_FILES => {
            let pairs = args.as_chunks::<2>().0.iter();
            let files = pairs.map(|[path, text]| (path.clone(), Some(text.clone()))).collect();
            Action::CopyFiles { at, files, is_mounted: !has_terminal && name == MOUNTS }
        }
        [script, name, paths @ ..] if script == REMOVE_FILES => {
            let files = paths.iter().map(|path| (path.clone(), None)).collect();
            Action::CopyFiles { at, files, is_mounted: !has_terminal && name == MOUNTS }
        }
        [line] => {
            let mode = match (at, stdin) {
                _ if has_terminal => ScriptMode::Terminal,
                (Place::Host, Some(_)) => ScriptMode::Procedure,
                _ => ScriptMode::Job,
            };
            Action::Script { at, line: line.clone(), mode }
        }
        _ => Action::InvalidScript { at, args: args.to_vec(), has_terminal, stdin },
    }
}

/// The action of a job with a reserved program name, or what is wrong with it. `None` for any other job.
pub(super) fn read_json(at: Place, argv: &[String]) -> Option<Result<Action, String>> {
    let (program, args) = argv.split_first()?;
    let read = match (program.as_str(), args) {
        (APPLICATION, [json]) => return Some(read_application(at, json)),
        (NEW_ADDRESS, [json]) => Ok(Action::NewAddress(read_new_address(json)?)),
        (WRITER, [json]) => Ok(Action::StartWriter { at, writer: read_writer(json)? }),
        (ADD_KEYS, [json, keys]) => from_json(json).map(|StoredAddKeys { count, access }| {
            Action::AddKeys { at, spec: Box::new(AddKeys { keys: keys.clone(), count, access }) }
        }),
        (CANCEL_ADD_KEYS, []) => Ok(Action::CancelAddKeys),
        (TRAFFIC, [json]) => from_json(json).map(|spec| Action::SetTraffic { at, spec }),
        (PIN, [json]) => from_json(json).map(|pins: Pins| Action::Pin(pins.into())),
        _ => return None,
    };
    Some(read.map_err(|error| error.to_string()))
}

#[inline(never)] // Keeps the parser out of the page's first download.
fn read_new_address(json: &str) -> Option<NewAddress> {
    from_json(json).ok()
}

#[inline(never)] // Keeps the parser out of the page's first download.
fn read_writer(json: &str) -> Option<Box<Writer>> {
    from_json(json).ok().filter(Writer::is_valid).map(Box::new)
}

#[inline(never)] // Keeps the parser out of the page's first download.
fn read_application(at: Place, json: &str) -> Result<Action, String> {
    let StoredApplication { config, seeds, workload, count, interval, wait, credentials } =
        from_json(json).map_err(|error| error.to_string())?;
    let client = read_built_in(&config).unwrap_or(ClientChoice::Library(config));
    let spec = ApplicationSpec { client, seeds, workload, count, interval, wait, credentials };
    spec.check()?;
    Ok(spec.start(at))
}

/// Slotlab's own client, if [`client_text`] writes it as `text`.
fn read_built_in(text: &str) -> Option<ClientChoice> {
    let timeout = match text.strip_prefix(BUILT_IN)? {
        "" => BUILT_IN_TIMEOUT,
        option => {
            let value = option.strip_prefix(" timeout=")?.strip_suffix('s')?;
            let (digits, unit) = value.strip_suffix('m').map_or((value, 1000), |ms| (ms, 1));
            Millis(digits.parse::<u64>().ok()?.checked_mul(unit)?)
        }
    };
    Some(ClientChoice::BuiltIn { timeout }).filter(|it| client_text(it.clone()) == text)
}
