//! Translates the Compose container names in an article into those of the simulation.
//!
//! Compose version 1 joins a name's parts with `_`. The first part is the author's folder, which an article rarely
//! states.

use super::Command;
use super::project::{Project, is_empty_lab};
use slotlab_common::model::Spec;

const DEFAULT_PROJECT: &str = "slotlab";

/// A container name in the article that does not exist in the simulation, but contains the service name of one that
/// does.
struct Alias<'a> {
    project: &'a str,
    own_project: &'a str,
    is_v1: bool,
    own_name: String,
}

/// Puts the simulated containers' names into a Docker command and its output.
pub(crate) fn translate(command: &mut Command, project: &Project, spec: &Spec) {
    if aliases(command, spec).next().is_none() {
        return;
    }
    let first = project.commands().find_map(|it| aliases(it, spec).next());
    let folder = first.filter(|_| is_empty_lab(&project.options)).map(|it| it.project);
    let is_v2 = project.commands().any(|it| it.source.contains("docker compose "));
    let is_valid = |it: &Alias<'_>| {
        let is_folder = it.own_project == DEFAULT_PROJECT && Some(it.project) == folder;
        (it.project == it.own_project || is_folder) && !(it.is_v1 && is_v2)
    };
    for line in command.output.iter_mut().chain([&mut command.text]) {
        let pieces = line.split_inclusive(is_separator).map(|piece| {
            let word = piece.trim_end_matches(is_separator);
            let found = alias(word, spec).filter(is_valid);
            found.map_or_else(|| piece.to_owned(), |it| it.own_name + &piece[word.len()..])
        });
        *line = pieces.collect();
    }
}

fn is_separator(letter: char) -> bool {
    !letter.is_ascii_alphanumeric() && !"_-$".contains(letter)
}

fn aliases<'a>(command: &'a Command, spec: &'a Spec) -> impl Iterator<Item = Alias<'a>> {
    let is_docker = command.text.contains("docker") && !command.text.contains("--name");
    let lines = std::iter::once(&command.text).chain(&command.output).filter(move |_| is_docker);
    lines.flat_map(|it| it.split(is_separator)).filter_map(move |it| alias(it, spec))
}

fn alias<'a>(word: &'a str, spec: &'a Spec) -> Option<Alias<'a>> {
    let (start, number) = word.rsplit_once(['_', '-'])?;
    let is_simulated = |name: &str| name.starts_with(&word[..=start.len()]) || name == start;
    if !number.starts_with(|it: char| it == '$' || it.is_ascii_digit())
        || spec.containers.iter().any(|it| is_simulated(&it.name) || is_simulated(&it.service))
    {
        return None;
    }
    let separator = &word[start.len()..=start.len()];
    let candidates = spec.containers.iter().filter_map(|it| {
        let (simulated_start, service) = (it.name.rsplit_once('-')?.0, it.service.as_str());
        Some(Alias {
            project: start.strip_suffix(service)?.strip_suffix(separator)?,
            own_project: simulated_start.strip_suffix(service)?.strip_suffix('-')?,
            is_v1: separator == "_",
            own_name: format!("{simulated_start}-{number}"),
        })
    });
    candidates.min_by_key(|it| it.project.len())
}
