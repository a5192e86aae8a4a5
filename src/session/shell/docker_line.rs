//! What a line means that begins with `docker`.
//!
//! Names are those of containers. Absent: images, volumes, networks: they are as the files say.

use super::command::{
    ConsoleCommand, ContainerTable, DockerTool, Errand, Logs, Unknown, Verb, of_words,
};
use super::compose_line;
use super::template::Template;
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::sim::Place;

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
        || all().find(|(ix, _)| 4 <= name.len() && super::tables::id(spec, *ix).starts_with(name));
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

/// A table of containers, or what a template makes of them.
pub(super) fn list(
    by: DockerTool,
    words: &[String],
    flags: &[&String],
    of: Vec<ContainerIx>,
) -> ConsoleCommand {
    let fields: Vec<&str> = super::tables::columns(by).iter().map(|(field, _)| *field).collect();
    let asked = value(words, &["--format"]).filter(|format| format != "table");
    let format = asked.as_deref().map(|format| Template::read(format, &fields));
    match (format, asked) {
        (Some(None), Some(asked)) => {
            let program = if by == DockerTool::Docker { "docker ps" } else { "docker compose ps" };
            ConsoleCommand::Unknown(Unknown::Docker(format!("{program} --format {asked}")))
        }
        (format, _) => ConsoleCommand::List(ContainerTable {
            by,
            all: has(flags, 'a', "--all"),
            quiet: has(flags, 'q', "--quiet"),
            of,
            format: format.flatten(),
        }),
    }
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

/// What a command means that is run in a container.
pub(super) fn inside(ix: ContainerIx, words: &[String], spec: &Spec, tty: bool) -> ConsoleCommand {
    match of_words(words, spec, Place::Container(ix)) {
        ConsoleCommand::Cli { at, argv, stdin, terminal } => {
            ConsoleCommand::Cli { at, argv, stdin, terminal: terminal && tty }
        }
        // Without a terminal a shell reads the end of its input at once.
        ConsoleCommand::Enter(_) if !tty => ConsoleCommand::Says(String::new()),
        ConsoleCommand::Unknown(Unknown::Program(name) | Unknown::Redis(name)) => {
            let name = name.split(' ').next().unwrap_or_default();
            ConsoleCommand::Says(format!(
                "OCI runtime exec failed: exec failed: unable to start container process: exec: \
                 \"{name}\": executable file not found in $PATH: unknown\n"
            ))
        }
        other => other,
    }
}

/// What the daemon says of a name that no container has.
pub(super) fn no_such(name: &str) -> String {
    format!("Error response from daemon: No such container: {name}\n")
}

/// `--tail 20`, `--tail=20`, `-n 20`
pub(super) fn tail(words: &[String]) -> Option<usize> {
    value(words, &["--tail", "-n"])?.parse().ok()
}

/// The value of an option: `--tail 5`, `--tail=5`.
fn value(words: &[String], names: &[&str]) -> Option<String> {
    let value = |(at, word): (usize, &String)| match word.split_once('=') {
        Some((name, value)) if names.contains(&name) => Some(value.to_owned()),
        _ => words.get(at + 1).filter(|_| names.contains(&word.as_str())).cloned(),
    };
    words.iter().enumerate().find_map(value)
}

/// Where the first word stands that is no option, nor the value of one.
pub(super) fn first_name(words: &[String], with_value: &[&str]) -> usize {
    let mut at = 0;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-')) {
        at += if with_value.contains(&word.as_str()) { 2 } else { 1 };
    }
    at.min(words.len())
}

/// The options, and the other words.
pub(super) fn flags<'a>(
    words: &'a [String],
    with_value: &[&str],
) -> (Vec<&'a String>, Vec<&'a String>) {
    let (mut flags, mut names) = (Vec::new(), Vec::new());
    let mut words = words.iter();
    while let Some(word) = words.next() {
        match word.starts_with('-') {
            true => {
                flags.push(word);
                if with_value.contains(&word.as_str()) {
                    words.next();
                }
            }
            false => names.push(word),
        }
    }
    (flags, names)
}

/// Whether an option is there: `-t` also within `-it`.
pub(super) fn has(flags: &[&String], short: char, long: &str) -> bool {
    flags.iter().any(|flag| match flag.strip_prefix("--") {
        Some(_) => flag.split('=').next() == Some(long),
        None => flag.contains(short),
    })
}
