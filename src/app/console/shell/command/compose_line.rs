//! What a line means that begins with `docker compose`.
//!
//! Names are those of services. Absent: building and pulling.

use super::options::{first_name, flags, has, inside, tail};
use super::{ConsoleCommand, DockerTool, Errand, Logs, Unknown, Verb, options};
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;

/// Options of `docker compose` itself that have a value.
const GLOBAL: [&str; 8] =
    ["-f", "--file", "-p", "--project-name", "--profile", "--env-file", "--ansi", "--progress"];

/// Reads what follows `docker compose`.
pub(super) fn read(words: &[String], spec: &Spec) -> ConsoleCommand {
    let words = &words[first_name(words, &GLOBAL)..];
    let Some((name, rest)) = words.split_first() else {
        return ConsoleCommand::Help;
    };
    let errand = |verb| errand(verb, rest, spec);
    match name.as_str() {
        "ps" | "ls" => list(rest, spec),
        "up" => errand(Verb::Up),
        "start" => errand(Verb::Start),
        "stop" => errand(Verb::Stop),
        "restart" => errand(Verb::Restart),
        "kill" => errand(Verb::Kill),
        "pause" => errand(Verb::Pause),
        "unpause" => errand(Verb::Unpause),
        "down" => errand(Verb::Down(has(&flags(rest, &WITH_VALUE).0, 'v', "--volumes"))),
        "logs" => logs(rest, spec),
        "exec" => exec(rest, spec),
        "help" | "--help" => ConsoleCommand::Help,
        "version" => ConsoleCommand::Says("Docker Compose version v2.29.7\n".into()),
        _ => ConsoleCommand::Unknown(Unknown::Docker(format!("docker compose {name}"))),
    }
}

/// The containers of these services, of all if none is named; or the name that no service has.
fn of_services(names: &[&String], spec: &Spec) -> Result<Vec<ContainerIx>, ConsoleCommand> {
    let all = || (0..).map(ContainerIx).zip(&spec.containers);
    if let Some(name) = names.iter().find(|name| all().all(|(_, own)| own.service != ***name)) {
        return Err(ConsoleCommand::Says(format!("no such service: {name}\n")));
    }
    let wanted = |service: &String| names.is_empty() || names.contains(&service);
    // What runs beside a container's first program comes and goes with it.
    let chosen = all().filter(|(_, own)| own.inside.is_none() && wanted(&own.service));
    Ok(chosen.map(|(ix, _)| ix).collect())
}

/// Options with a value of what is done to containers.
const WITH_VALUE: [&str; 6] = ["-t", "--timeout", "-s", "--signal", "--scale", "--rmi"];

fn errand(verb: Verb, words: &[String], spec: &Spec) -> ConsoleCommand {
    let (_, names) = flags(words, &WITH_VALUE);
    let whole = names.is_empty();
    match of_services(&names, spec) {
        Ok(to) => ConsoleCommand::Errand(Errand {
            verb,
            by: DockerTool::Compose,
            to,
            whole,
            unknown: Vec::new(),
        }),
        Err(unknown) => unknown,
    }
}

fn list(words: &[String], spec: &Spec) -> ConsoleCommand {
    let (flags, names) = flags(words, &["--filter", "--format", "--status"]);
    match of_services(&names, spec) {
        Ok(of) => options::list(DockerTool::Compose, words, &flags, of),
        Err(unknown) => unknown,
    }
}

fn logs(words: &[String], spec: &Spec) -> ConsoleCommand {
    let (flags, names) = flags(words, &["--tail", "-n", "--since", "--until", "--index"]);
    match of_services(&names, spec) {
        Ok(of) => ConsoleCommand::Logs(Logs {
            by: DockerTool::Compose,
            of,
            follow: has(&flags, 'f', "--follow"),
            tail: tail(words),
        }),
        Err(unknown) => unknown,
    }
}

/// `docker compose exec` has a terminal unless it is told otherwise.
fn exec(words: &[String], spec: &Spec) -> ConsoleCommand {
    const WITH_VALUE: [&str; 7] = ["-e", "--env", "-u", "--user", "-w", "--workdir", "--index"];
    let start = first_name(words, &WITH_VALUE);
    let (flags, _) = flags(&words[..start], &WITH_VALUE);
    let [name, inner @ ..] = &words[start..] else {
        return ConsoleCommand::Says("requires at least 2 arg(s), only received 0\n".into());
    };
    if inner.is_empty() {
        return ConsoleCommand::Says("requires at least 2 arg(s), only received 1\n".into());
    }
    match of_services(&[name], spec) {
        Ok(of) => match of.first() {
            Some(&ix) => inside(ix, inner, spec, !has(&flags, 'T', "--no-TTY")),
            None => ConsoleCommand::Says(format!("no such service: {name}\n")),
        },
        Err(unknown) => unknown,
    }
}
