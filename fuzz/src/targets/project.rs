//! Fuzz targets for what a user drops or pastes into the page: project files, scripts and cluster state.

use super::run_bounded;
use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::paste;
use slotlab_client_tools::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::i18n::Lang;
use slotlab_common::model::Spec;
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::sim::{Action, Place, World};

pub(super) const COMPOSE: &str = "docker-compose.yml";
/// In an input, this marker and a file name start each file after the compose file.
pub(super) const NEXT_FILE: &str = "\n=== ";

/// Reads a whole project, formats its diagnostics, and starts it.
pub(super) fn compose(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    let mut parts = text.split(NEXT_FILE);
    let mut files = Files::new().with(COMPOSE, parts.next().unwrap_or_default());
    for (name, text) in parts.filter_map(|part| part.split_once('\n')) {
        files.insert(name, text);
    }
    let reading = compose::read(&files);
    reading.diagnostics.iter().for_each(|diagnostic| _ = diagnostic.localize(Lang::En));
    reading.spec.iter().for_each(start);
}

pub(super) fn yaml(input: &[u8]) {
    read(Files::new(), COMPOSE, input);
}

/// Parses a `.env` file alone. The `compose` target covers the use of its values.
pub(super) fn env(input: &[u8]) {
    read(Files::new(), ".env", input);
}

pub(super) fn conf(input: &[u8]) {
    let one = "services: {a: {image: redis, command: redis-server /c, volumes: ['./c:/c']}}";
    read(Files::new().with(COMPOSE, one), "c", input).iter().for_each(start);
}

/// Runs a script in both shells, with a canned result for every external program.
pub(super) fn shell(input: &[u8]) {
    for shell in ["sh", "bash"] {
        let argv = [shell, "-c", &String::from_utf8_lossy(input)].map(str::to_owned).into();
        let mut run = ScriptRun::new(StartCommand {
            argv,
            folder: "/data".into(),
            ..StartCommand::default()
        })
        .into_dry_run();
        for _ in 0..8 {
            match run.resume() {
                Pause::LimitExceeded => return,
                Pause::Ended(_) | Pause::Syscall(Syscall::BlockForever) => break,
                Pause::Syscall(Syscall::Resolve(_)) => run.answer(SyscallResult::Resolved(None)),
                Pause::Syscall(Syscall::Cli { .. } | Syscall::Unknown(_)) => {
                    run.answer(SyscallResult::success("PONG\n"))
                }
                Pause::Syscall(_) => run.answer(SyscallResult::Done(true)),
            }
        }
    }
}

/// A line in the host's terminal, beside a project with one server.
pub(super) fn terminal(input: &[u8]) {
    let one = "services: {a: {image: redis, container_name: redis-1, ports: ['7001:6379']}}";
    let files = Files::new().with(COMPOSE, one);
    let spec = compose::read(&files).spec.expect("it runs");
    let (mut world, line) = (World::new(&spec, Seed(1)), String::from_utf8_lossy(input));
    run_bounded(&mut world, spec.start + Millis(1000));
    let copies = world.file_updates(&files, &line, Place::Host);
    for action in copies.into_iter().chain([Action::script(Place::Host, &line)]) {
        _ = world.apply(&action, &mut ());
    }
    run_bounded(&mut world, spec.start + Millis(3000));
}

pub(super) fn pasted(input: &[u8]) {
    let pasted = paste::read(&String::from_utf8_lossy(input));
    _ = paste::Summary::of(&pasted);
    _ = paste::disagreements(&pasted);
    _ = paste::lab::project(&pasted, Lang::En);
}

pub(super) fn zip(input: &[u8]) {
    _ = slotlab_upload_reader::read("upload", input);
}

fn read(mut files: Files, name: &str, input: &[u8]) -> Option<Spec> {
    files.insert(name, String::from_utf8_lossy(input));
    compose::read(&files).spec
}

fn start(spec: &Spec) {
    // Settings may contain control characters, as in Redis; only a shared link rejects them.
    if let Err(part) = spec.check() {
        assert!(part.contains(".config."), "what is read can be built: {part}");
    }
    run_bounded(&mut World::new(spec, Seed(1)), spec.start + Millis(1500));
}
