//! The public API as text, and what a later version of the sources breaks in it.
//!
//! A definition has a label: its name, numbered if several share it. Later sources get their labels through the
//! listed paths, so a definition can be moved or renamed behind a re-export. A type without a public path is
//! labelled `library::Name`.

use crate::declarations::describe;
use crate::modules::{Target, Tree};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The lines of each label: `at PATH` for each public path, and those of its declaration.
#[derive(Default)]
pub(crate) struct Listing(BTreeMap<String, BTreeSet<String>>);

impl Listing {
    /// The API of these libraries.
    pub(crate) fn of(tree: &Tree, libraries: &[&str]) -> Listing {
        let paths = public_paths(tree, libraries);
        let mut labels = private_labels(tree);
        let mut counts = BTreeMap::new();
        for &index in paths.values().collect::<BTreeSet<_>>() {
            let name = &tree.definitions[index].name;
            let count = *counts.entry(name).and_modify(|count| *count += 1).or_insert(1);
            labels[index] = if count == 1 { name.clone() } else { format!("{name}_{count}") };
        }
        let mut listing = Listing::with_labels(tree, &paths, &labels);
        // Without a path, a program can write no literal or pattern of the type.
        for (_, lines) in listing.0.iter_mut().filter(|(label, _)| label.contains("::")) {
            lines.retain(|line| !line.starts_with("exhaustive") && !line.starts_with("variant"));
        }
        listing
    }

    /// Reads what `Display` wrote.
    pub(crate) fn parse(text: &str) -> Listing {
        let (mut listing, mut label) = (Listing::default(), "");
        for line in text.lines() {
            if let Some(line) = line.strip_prefix(' ') {
                listing.0.entry(label.to_owned()).or_default().insert(line.to_owned());
            } else {
                label = line;
            }
        }
        listing
    }

    /// A message for each line that no longer holds in `tree`.
    pub(crate) fn breaks(&self, tree: &Tree, libraries: &[&str]) -> Vec<String> {
        let paths = public_paths(tree, libraries);
        let mut labels = private_labels(tree);
        for (label, lines) in &self.0 {
            if let Some(&index) = paths_in(lines).find_map(|path| paths.get(path)) {
                labels[index].clone_from(label);
            }
        }
        let current = Listing::with_labels(tree, &paths, &labels);
        let mut breaks = Vec::new();
        for (label, released) in &self.0 {
            let name = paths_in(released).min_by_key(|path| path.len()).unwrap_or(label);
            let Some(lines) = current.0.get(label) else {
                breaks.push(format!("{name}: removed"));
                continue;
            };
            let changes = released.difference(lines).filter_map(|line| change(line, lines));
            breaks.extend(changes.map(|change| format!("{name}: {change}")));
        }
        breaks
    }

    /// Lists the definitions that have a path, and those that their lines mention.
    fn with_labels(tree: &Tree, paths: &BTreeMap<String, usize>, labels: &[String]) -> Listing {
        let mut listing = Listing::default();
        for (path, &index) in paths {
            listing.0.entry(labels[index].clone()).or_default().insert(format!("at {path}"));
        }
        let mut unlisted: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (index, label) in labels.iter().enumerate() {
            unlisted.entry(label).or_default().push(index);
        }
        let mut queue: Vec<String> = listing.0.keys().cloned().collect();
        while let Some(label) = queue.pop() {
            for index in unlisted.remove(&*label).unwrap_or_default() {
                let lines = describe(tree, labels, index);
                let ends_word = |it: char| !it.is_alphanumeric() && !"_:".contains(it);
                let words = lines.iter().flat_map(|line| line.split(ends_word));
                queue.extend(words.filter(|word| word.contains("::")).map(str::to_owned));
                listing.0.entry(label.clone()).or_default().extend(lines);
            }
        }
        listing
    }
}

impl fmt::Display for Listing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (label, lines) in &self.0 {
            writeln!(f, "{label}")?;
            lines.iter().try_for_each(|line| writeln!(f, " {line}"))?;
        }
        Ok(())
    }
}

fn public_paths(tree: &Tree, libraries: &[&str]) -> BTreeMap<String, usize> {
    let paths = libraries.iter().flat_map(|library| tree.public_paths(library));
    let definitions = paths.filter_map(|(path, target)| match target {
        Target::Definition(index) => Some((path, index)),
        Target::Module(_) | Target::External(_) => None,
    });
    definitions.collect()
}

fn private_labels(tree: &Tree) -> Vec<String> {
    tree.definitions.iter().map(|it| format!("{}::{}", tree.library(it.module), it.name)).collect()
}

fn paths_in(lines: &BTreeSet<String>) -> impl Iterator<Item = &str> {
    lines.iter().filter_map(|line| line.strip_prefix("at "))
}

/// What became of a released line. None for a list that only shrank: a removed member has a line of its own.
fn change(released: &str, current: &BTreeSet<String>) -> Option<String> {
    let Some((head, before)) = member_list(released) else {
        let subject = |line: &str| line.split(['(', '<', ':']).next().map(str::to_owned);
        let is_unique = !released.starts_with("at ") && !released.starts_with("impl");
        return Some(
            match current.iter().find(|it| is_unique && subject(it) == subject(released)) {
                Some(line) => format!("`{released}` became `{line}`"),
                None => format!("`{released}` is gone"),
            },
        );
    };
    let Some((_, after)) = current.iter().filter_map(|it| member_list(it)).find(|it| it.0 == head)
    else {
        return Some(format!("no longer {head}"));
    };
    let added: Vec<&str> = after.difference(&before).copied().collect();
    (!added.is_empty()).then(|| format!("`{head}` gained {}", added.join(", ")))
}

fn member_list(line: &str) -> Option<(&str, BTreeSet<&str>)> {
    let (head, names) = line.strip_suffix('}')?.split_once(" {")?;
    Some((head, names.split_whitespace().collect()))
}
