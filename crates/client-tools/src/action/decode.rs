//! Reads the released [`Action`], which is the stored form of a [`SimAction`].

use super::encode::{ADD_PROGRAM, CANCEL_PROGRAM, MOUNTS, PIN_PROGRAM, TRAFFIC_PROGRAM};
use super::{ScriptMode, SimAction};
use crate::client::ApplicationSpec;
use crate::model::action::{Action, Place};
use crate::model::new_address::NewAddress;
use crate::model::writer::Writer;
use crate::pins::Pins;
use crate::primitives::from_json;
use crate::workload::keys::spec::AddKeys;

impl SimAction {
    /// Decodes a stored action. A log entry already holds its decoded action.
    pub fn decode(stored: &Action) -> SimAction {
        if let Action::OpenClient { at, .. } | Action::RunJob { at, .. } = stored
            && let Some(action) = decode_job(stored, *at)
        {
            return action;
        }
        match stored.clone() {
            Action::Kill(ix) => Self::Kill(ix),
            Action::Crash(ix) => Self::Crash(ix),
            Action::KillProcess(ix) => Self::KillProcess(ix),
            Action::Terminate(ix) => Self::Terminate(ix),
            Action::Stop(ix) => Self::Stop(ix),
            Action::Start(ix) => Self::Start(ix),
            Action::Restart(ix) => Self::Restart(ix),
            Action::Pause(ix) => Self::Pause(ix),
            Action::Resume(ix) => Self::Resume(ix),
            Action::LoseDisk(ix) => Self::LoseDisk(ix),
            Action::Remove { node, volumes } => Self::Remove { node, volumes },
            Action::LosePower(nodes) => Self::LosePower(nodes),
            Action::Clock { node, change } => Self::Clock { node, change },
            Action::AddServer { like } => Self::AddServer { like },
            Action::Rule(rule) => Self::Rule(rule),
            Action::Lift(rule) => Self::Lift(rule),
            Action::Heal => Self::Heal,
            Action::Latency(latency) => Self::Latency(latency),
            Action::DropPacket(id) => Self::DropPacket(id),
            Action::DelayPacket(id, delay) => Self::DelayPacket(id, delay),
            Action::DeliverNow(id) => Self::DeliverNow(id),
            Action::OpenClient { at, argv } => Self::OpenClient { at, argv },
            Action::RunJob { at, argv, stdin } => Self::RunJob { at, argv, stdin },
            Action::Shell { at, line } => Self::Shell { at, line },
            Action::Type { client, line } => Self::Type { client, line },
            Action::Command { node, argv } => Self::Command { node, argv },
            Action::StartLoad { at, door, load } => Self::StartLoad { at, door, load },
            Action::Dial { to } => Self::Dial { to },
            Action::Bytes { client, bytes } => Self::Bytes { client, bytes },
            Action::Took { client, bytes } => Self::Took { client, bytes },
            Action::CloseClient(client) => Self::CloseClient(client),
            Action::Interrupt(client) => Self::Interrupt(client),
            Action::StartApplication { at, door, application } => {
                let spec = Box::new(ApplicationSpec::built_in(&application, vec![door]));
                Self::StartApplication { at, spec }
            }
        }
    }
}

/// The action in the arguments of a job; `None` if they are for `redis-cli`.
fn decode_job(stored: &Action, at: Place) -> Option<SimAction> {
    Some(if stored.uses_terminal_shell() {
        decode_bash(stored, at)
    } else if let Some(fault) = NewAddress::of(stored) {
        SimAction::NewAddress(fault)
    } else if let Some(action) = decode_json_job(stored) {
        action.ok()?
    } else if let Some(writer) = Writer::of(stored) {
        SimAction::StartWriter { at, writer: Box::new(writer) }
    } else {
        SimAction::StartApplication { at, spec: Box::new(ApplicationSpec::of(stored)?) }
    })
}

/// Decodes a job that adds keys, sets the traffic or holds pins. Returns `None` for any other job.
fn decode_json_job(stored: &Action) -> Option<Result<SimAction, String>> {
    let &Action::RunJob { at, ref argv, .. } = stored else { return None };
    let decoded = match (argv.first()?.as_str(), &argv[1..]) {
        (ADD_PROGRAM, [json, keys]) => from_json(json).map(|spec| SimAction::AddKeys {
            at,
            spec: Box::new(AddKeys { keys: keys.clone(), ..spec }),
        }),
        (PIN_PROGRAM, [json]) => from_json(json).map(|pins: Pins| SimAction::Pin(pins.into())),
        (CANCEL_PROGRAM, []) => Ok(SimAction::CancelAddKeys),
        (TRAFFIC_PROGRAM, [json]) => from_json(json).map(|spec| SimAction::SetTraffic { at, spec }),
        _ => return None,
    };
    Some(decoded.map_err(|error| error.to_string()))
}

fn decode_bash(stored: &Action, at: Place) -> SimAction {
    if let Some(files) = stored.as_copied_files() {
        let files = files.into_iter().map(|(path, text)| (path.into(), text.map(String::from)));
        let is_mounted =
            matches!(stored, Action::RunJob { argv, .. } if argv[MOUNTS.1] == MOUNTS.0);
        return SimAction::CopyFiles { at, files: files.collect(), is_mounted };
    }
    let Some(line) = stored.as_script() else { return SimAction::InvalidScript { at } };
    let mode = match stored {
        Action::OpenClient { .. } => ScriptMode::Terminal,
        Action::RunJob { at: Place::Host, stdin: Some(_), .. } => ScriptMode::Procedure,
        _ => ScriptMode::Job,
    };
    SimAction::Script { at, line: line.to_owned(), mode }
}

/// Fails for a workload that cannot be decoded, such as one with an unknown client library or too many keys.
pub(crate) fn check_encoding(stored: &Action) -> Result<(), String> {
    let job = decode_json_job(stored).transpose()?;
    if let Some(SimAction::AddKeys { spec, .. }) = &job {
        spec.key_set()?;
        spec.access.check()?;
    }
    if let Some(SimAction::SetTraffic { spec, .. }) = &job {
        spec.check()?;
    }
    ApplicationSpec::of_job(stored).transpose().map(|_| ())
}

/// The first version of recordings that has this action. Older builds would pass it to `redis-cli`.
pub(crate) fn recording_version(stored: &Action) -> u32 {
    match SimAction::decode(stored) {
        SimAction::StartApplication { .. } if matches!(stored, Action::StartApplication { .. }) => {
            1
        }
        SimAction::StartApplication { spec, .. } => spec.config.recording_version(),
        SimAction::AddKeys { .. }
        | SimAction::CancelAddKeys
        | SimAction::SetTraffic { .. }
        | SimAction::CopyFiles { is_mounted: true, .. } => 7,
        SimAction::Pin(_) => 8,
        SimAction::NewAddress(_) => 4,
        SimAction::Script { .. }
        | SimAction::CopyFiles { .. }
        | SimAction::InvalidScript { .. }
        | SimAction::StartWriter { .. } => 2,
        SimAction::Kill(_)
        | SimAction::Crash(_)
        | SimAction::KillProcess(_)
        | SimAction::Terminate(_)
        | SimAction::Stop(_)
        | SimAction::Start(_)
        | SimAction::Restart(_)
        | SimAction::Remove { .. }
        | SimAction::Pause(_)
        | SimAction::Resume(_)
        | SimAction::LoseDisk(_)
        | SimAction::LosePower(_)
        | SimAction::Clock { .. }
        | SimAction::AddServer { .. }
        | SimAction::Rule(_)
        | SimAction::Lift(_)
        | SimAction::Heal
        | SimAction::Latency(_)
        | SimAction::DropPacket(_)
        | SimAction::DelayPacket(..)
        | SimAction::DeliverNow(_)
        | SimAction::OpenClient { .. }
        | SimAction::RunJob { .. }
        | SimAction::Shell { .. }
        | SimAction::Type { .. }
        | SimAction::Command { .. }
        | SimAction::StartLoad { .. }
        | SimAction::Dial { .. }
        | SimAction::Bytes { .. }
        | SimAction::Took { .. }
        | SimAction::CloseClient(_)
        | SimAction::Interrupt(_) => 1,
    }
}
