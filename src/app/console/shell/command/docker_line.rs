//! What a line means that begins with `docker`.
//!
//! Names are those of containers. Absent: images, volumes, networks: they are as the files say.

use super::options::{first_name, flags, has, inside, list, tail};
use super::{ConsoleCommand, DockerTool, Errand, Logs, Unknown, Verb, compose_line, no_such};
use crate::app::console::shell::container_id;
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;

/// Reads what follows `docker`.
pub(super) fn read(words: &[String], spec: &Spec) -> ConsoleCommand {
    let words = match words {
        [first, rest @ ..] if first == "container" => rest,
        _ => words,
    };
    let Some((name, rest)) = words.split_first() else {
        return ConsoleCommand::Help;
    };
    let errand = |verb| errand(verb, rest, spec);
    match name.as_str() {
        "compose" => compose_line::read(rest, spec),
        "ps" | "ls" => {
            let (flags, _) = flags(rest, &["-n", "--filter", "-f", "--format"]);
            list(DockerTool::Docker, rest, &flags, Vec::new())
        }
        "exec" => exec(rest, spec),
        "logs" => logs(rest, spec),
        "kill" => errand(Verb::Kill),
        "stop" => errand(Verb::Stop),
        "start" => errand(Verb::Start),
        "restart" => errand(Verb::Restart),
        "pause" => errand(Verb::Pause),
        "unpause" => errand(Verb::Unpause),
        "help" | "--help" | "-h" => ConsoleCommand::Help,
        "--version" | "-v" => ConsoleCommand::Says("Docker version 27.3.1, build ce12230\n".into()),
        _ => ConsoleCommand::Unknown(Unknown::Docker(format!("docker {name}"))),
    }
}

/// The container with this name, or with an id that begins so.
pub(super) fn container(spec: &Spec, name: &str) -> Option<ContainerIx> {
    let all = || (0..).map(ContainerIx).zip(&spec.containers);
    let named = all().find(|(_, own)| own.name == name);
    let by_id =
        || all().find(|(ix, _)| 4 <= name.len() && container_id::id(spec, *ix).starts_with(name));
    named.or_else(by_id).map(|(ix, _)| ix)
}

fn errand(verb: Verb, words: &[String], spec: &Spec) -> ConsoleCommand {
    let (_, names) = flags(words, &["-t", "--time", "-s", "--signal", "--timeout"]);
    if names.is_empty() {
        let verb = format!("{verb:?}").to_lowercase();
        return ConsoleCommand::Says(format!("\"docker {verb}\" requires at least 1 argument.\n"));
    }
    let found = |name: &&String| container(spec, name).is_some();
    let (known, unknown): (Vec<&String>, Vec<&String>) = names.into_iter().partition(found);
    ConsoleCommand::Errand(Errand {
        verb,
        by: DockerTool::Docker,
        whole: false,
        to: known.into_iter().filter_map(|name| container(spec, name)).collect(),
        unknown: unknown.into_iter().cloned().collect(),
    })
}

fn logs(words: &[String], spec: &Spec) -> ConsoleCommand {
    let (flags, names) = flags(words, &["--tail", "-n", "--since", "--until"]);
    let [name, ..] = names.as_slice() else {
        return ConsoleCommand::Says("\"docker logs\" requires exactly 1 argument.\n".into());
    };
    match container(spec, name) {
        None => ConsoleCommand::Says(no_such(name)),
        Some(ix) => ConsoleCommand::Logs(Logs {
            by: DockerTool::Docker,
            of: vec![ix],
            follow: has(&flags, 'f', "--follow"),
            tail: tail(words),
        }),
    }
}

fn exec(words: &[String], spec: &Spec) -> ConsoleCommand {
    const WITH_VALUE: [&str; 8] =
        ["-e", "--env", "-u", "--user", "-w", "--workdir", "--env-file", "--detach-keys"];
    let start = first_name(words, &WITH_VALUE);
    let (flags, _) = flags(&words[..start], &WITH_VALUE);
    let [name, inner @ ..] = &words[start..] else {
        return ConsoleCommand::Says("\"docker exec\" requires at least 2 arguments.\n".into());
    };
    let Some(ix) = container(spec, name) else { return ConsoleCommand::Says(no_such(name)) };
    if inner.is_empty() {
        return ConsoleCommand::Says("\"docker exec\" requires at least 2 arguments.\n".into());
    }
    inside(ix, inner, spec, has(&flags, 't', "--tty"))
}
