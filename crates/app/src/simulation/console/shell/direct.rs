//! Decides which shell lines the console carries out directly, with actions of their own. All others run as scripts in
//! the simulated shell.

use super::command::{ConsoleCommand, Unknown, of_words, without_wrapper};
use slotlab_client_tools::shell::{literal_command, program};
use slotlab_engine::sim::terminal::docker::args::{DockerTool, Invocation};
use slotlab_engine::sim::terminal::docker::command::Verb;
use slotlab_engine::sim::{ContainerState, Place, World};

/// Options of Docker that a direct command follows, or that make no difference.
const DIRECT_OPTIONS: [&str; 13] = [
    "all",
    "quiet",
    "format",
    "follow",
    "tail",
    "interactive",
    "tty",
    "no-TTY",
    "signal",
    "time",
    "timeout",
    "volumes",
    "no-color",
];

/// Options that do not change what the first `docker compose up` does.
const BOOT_OPTIONS: [&str; 7] =
    ["detach", "build", "no-build", "force-recreate", "remove-orphans", "wait", "quiet-pull"];

/// Commands of Redis that a shell has, too.
const ALSO_IN_SHELL: [&str; 9] =
    ["time", "sort", "type", "wait", "eval", "command", "watch", "exec", "reset"];

/// Parses a line that consists of one Docker command.
pub fn docker_call(line: &str) -> Option<Invocation> {
    // Check for "docker" first, so that other lines do not wait for the shell's parser, which loads later.
    let words = line.contains("docker").then(|| literal_command(line))??;
    let words = without_wrapper(&words);
    ["docker", "docker-compose"]
        .contains(&program(words.first()?))
        .then(|| Invocation::parse(words).ok())?
}

/// Whether a line is a plain `docker compose up` of all services.
pub(crate) fn is_plain_up(line: &str) -> bool {
    docker_call(line).is_some_and(|call| {
        call.verb == "up" && call.names.is_empty() && call.has_only(&BOOT_OPTIONS)
    })
}

/// Whether a line can be carried out directly, without the simulated shell.
pub(super) fn is_direct(world: &World, line: &str, at: Place) -> bool {
    let Some(words) = literal_command(line) else { return false };
    let (call, words) = (docker_call(line), without_wrapper(&words));
    let session = world.shell_session(at);
    if let Some(call) = &call {
        let is_in_project = session
            .is_none_or(|session| session.folder() == world.project_folder())
            && world.has_one_project();
        if !call.has_only(&DIRECT_OPTIONS) || call.tool == DockerTool::Compose && !is_in_project {
            return false;
        }
    }
    // For `docker exec`, the command that it runs.
    let inner = call
        .as_ref()
        .filter(|call| call.verb == "exec")
        .map_or(words, |call| call.names.get(1..).unwrap_or_default());
    let first = inner.first().map_or("", |first| program(first));
    let is_running =
        |ix| !matches!(world.state(ix), ContainerState::Absent | ContainerState::Paused);
    match of_words(words, world.spec(), at) {
        ConsoleCommand::Cli { place: Place::Container(ix), .. } if !is_running(ix) => false,
        // A direct redis-cli belongs to a node.
        ConsoleCommand::Cli { .. } if world.spec().servers().next().is_none() => false,
        ConsoleCommand::Cli { .. } => {
            first == "redis-cli"
                && session.is_none_or(|shell| {
                    !shell.environment().keys().any(|name| name.starts_with("REDISCLI_"))
                })
        }
        // Compose starts containers in the order of their dependencies, and `up` reads the files.
        ConsoleCommand::Lifecycle(lifecycle) => match lifecycle.verb {
            Verb::Up => false,
            // A mounted configuration may have changed.
            Verb::Start | Verb::Restart if world.has_project_files() => false,
            Verb::Start | Verb::Restart => {
                lifecycle.tool == DockerTool::Docker || lifecycle.targets.len() < 2
            }
            Verb::Stop | Verb::Kill | Verb::Pause | Verb::Unpause | Verb::Down(_) => true,
        },
        ConsoleCommand::Enter(ix) => inner.len() == 1 && world.is_up(ix) && is_running(ix),
        ConsoleCommand::Logs(logs) => {
            logs.tool == DockerTool::Compose
                || logs.containers.iter().all(|ix| world.state(*ix) != ContainerState::Absent)
        }
        ConsoleCommand::List(_)
        | ConsoleCommand::Leave
        | ConsoleCommand::Clear
        | ConsoleCommand::Help => true,
        // `up` reads the files, which may have a service that has no container yet.
        ConsoleCommand::Output(_) if call.as_ref().is_some_and(|it| it.verb == "up") => false,
        // A wrong name gets a hint at the right one.
        ConsoleCommand::Output(text) => ["Error response", "no such service", "OCI runtime"]
            .iter()
            .any(|start| call.is_some() && text.starts_with(start)),
        ConsoleCommand::Unknown(Unknown::Redis(_)) => {
            !ALSO_IN_SHELL.contains(&first) && !words.iter().any(|word| word.starts_with('-'))
        }
        ConsoleCommand::NodesConf(_) | ConsoleCommand::Unknown(_) => false,
    }
}
