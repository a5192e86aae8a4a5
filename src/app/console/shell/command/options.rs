//! What `docker` and `docker compose` read alike: flags, names, and a command for a container.

use super::{ConsoleCommand, ContainerTable, DockerTool, Unknown, of_words};
use crate::app::console::shell::tables;
use crate::app::console::shell::template::Template;
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::sim::Place;

/// A table of containers, or what a template makes of them.
pub(super) fn list(
    by: DockerTool,
    words: &[String],
    flags: &[&String],
    of: Vec<ContainerIx>,
) -> ConsoleCommand {
    let fields: Vec<&str> = tables::columns(by).iter().map(|(field, _)| *field).collect();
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
        if word.starts_with('-') {
            flags.push(word);
            if with_value.contains(&word.as_str()) {
                words.next();
            }
        } else {
            names.push(word)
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
