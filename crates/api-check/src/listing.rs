//! Builds a listing of the public API, and finds the changes in later sources that break it.
//!
//! A definition has a label: its name, numbered if several share it. Later sources get their labels through the
//! listed paths, so a definition can be moved or renamed behind a re-export. A type without a public path is
//! labelled `unnamed::Name`, and is found through the declarations that mention it, whatever its name is then.

use crate::declarations::describe;
use crate::modules::{Target, Tree};
use std::collections::{BTreeMap, BTreeSet};

/// Label prefix of a type that a program can use but not name.
const UNNAMED: &str = "unnamed::";
/// Label prefix of a definition that is no part of the API.
const INTERNAL: &str = "internal::";
/// Label prefix of a definition that corresponds to none in the listing.
const UNLISTED: &str = "unlisted::";

/// The API of all libraries.
#[derive(Default)]
pub(crate) struct Listing {
    /// All paths of each module, by the first of them.
    pub(crate) modules: BTreeMap<String, Vec<String>>,
    /// The lines of each label: `at PATH` for each public path, and those of its declaration.
    pub(crate) definitions: BTreeMap<String, BTreeSet<String>>,
}

impl Listing {
    /// Lists the modules and definitions that have a path, and the types that their lines mention.
    pub(crate) fn of(tree: &Tree) -> Listing {
        let paths = Paths::of(tree);
        let labels = labels(tree, |index| {
            if paths.definitions.contains_key(&index) {
                ""
            } else if paths.internal.contains(&index) || tree.definitions[index].is_private() {
                INTERNAL
            } else {
                UNNAMED
            }
        });
        let mut definitions = BTreeMap::new();
        let mut queue: Vec<usize> = paths.definitions.keys().copied().collect();
        while let Some(index) = queue.pop() {
            let mut lines = paths.lines(tree, &labels, index);
            lines.retain(|line| !words(line).any(|word| word.starts_with(INTERNAL)));
            if !paths.definitions.contains_key(&index) {
                // Without a path, a program can write no literal or pattern of the type.
                lines
                    .retain(|line| !line.starts_with("exhaustive") && !line.starts_with("variant"));
            }
            let mentioned = lines.iter().flat_map(|line| words(line));
            let new =
                mentioned.filter(|it| it.starts_with(UNNAMED) && !definitions.contains_key(*it));
            queue.extend(new.filter_map(|word| labels.iter().position(|label| label == word)));
            definitions.insert(labels[index].clone(), lines);
        }
        let modules = paths.modules.into_values().map(|paths| (paths[0].clone(), paths)).collect();
        Listing { modules, definitions }
    }

    /// A message for each line that no longer holds in `tree`.
    pub(crate) fn breaks(&self, tree: &Tree) -> Vec<String> {
        let paths = Paths::of(tree);
        let modules: BTreeSet<&String> = paths.modules.values().flatten().collect();
        let removed = self.modules.values().flatten().filter(|path| !modules.contains(path));
        let mut breaks: Vec<String> = removed.map(|path| format!("mod {path}: removed")).collect();
        let labels = self.labels_in(tree, &paths);
        for (label, released) in &self.definitions {
            let name = paths_in(released).min_by_key(|path| path.len()).unwrap_or(label);
            let Some(index) = labels.iter().position(|it| it == label) else {
                breaks.push(format!("{name}: removed"));
                continue;
            };
            let lines = paths.lines(tree, &labels, index);
            let changes = released.difference(&lines).filter_map(|line| change(line, &lines));
            breaks.extend(changes.map(|change| format!("{name}: {change}")));
        }
        breaks
    }

    /// The definitions and methods of `tree` that this listing lacks, and whose paths all satisfy `is_closed`.
    #[cfg(test)]
    pub(crate) fn additions(&self, tree: &Tree, is_closed: fn(&str) -> bool) -> Vec<String> {
        let paths = Paths::of(tree);
        let labels = self.labels_in(tree, &paths);
        let mut additions = Vec::new();
        for (index, own) in &paths.definitions {
            if !own.iter().all(|path| is_closed(path)) {
                continue;
            }
            let Some(released) = self.definitions.get(&labels[*index]) else {
                additions.push(own[0].clone());
                continue;
            };
            let lines = paths.lines(tree, &labels, *index);
            let is_method = |line: &&String| line.starts_with("fn ") && !line.contains(UNLISTED);
            let methods = lines.difference(released).filter(is_method);
            additions.extend(methods.map(|line| format!("{}: {line}", own[0])));
        }
        additions
    }

    /// The label that each definition of `tree` has in this listing.
    fn labels_in(&self, tree: &Tree, paths: &Paths) -> Vec<String> {
        let by_path: BTreeMap<&str, usize> = (paths.definitions.iter())
            .flat_map(|(&index, paths)| paths.iter().map(move |path| (path.as_str(), index)))
            .collect();
        let mut labels = labels(tree, |_| UNLISTED);
        let mut queue = Vec::new();
        for (label, lines) in &self.definitions {
            if let Some(&index) = paths_in(lines).find_map(|path| by_path.get(path)) {
                labels[index].clone_from(label);
                queue.push(index);
            }
        }
        while let Some(owner) = queue.pop() {
            let released = self.definitions.get(&labels[owner]).into_iter().flatten();
            for line in released.filter(|line| line.contains(UNNAMED)) {
                let current = describe(tree, &labels, owner);
                let found = current.iter().find_map(|it| unnamed_types(line, it));
                for (unnamed, unlisted) in found.unwrap_or_default() {
                    let index_of = |label| labels.iter().position(|it| it == label);
                    if let (None, Some(index)) = (index_of(unnamed), index_of(unlisted)) {
                        unnamed.clone_into(&mut labels[index]);
                        queue.push(index);
                    }
                }
            }
        }
        labels
    }
}

/// The public paths of each module and definition, shortest first.
#[derive(Default)]
struct Paths {
    modules: BTreeMap<usize, Vec<String>>,
    definitions: BTreeMap<usize, Vec<String>>,
    /// The definitions that have a path through a module named `internal`. Such a path is never listed.
    internal: BTreeSet<usize>,
}

impl Paths {
    fn of(tree: &Tree) -> Paths {
        let (mut paths, mut all) = (Paths::default(), tree.public_paths());
        all.sort_by_cached_key(|(path, _)| (path.len(), path.clone()));
        for (path, target) in all {
            match (target, path.split("::").any(|name| name == "internal")) {
                (Target::Module(index), false) => {
                    paths.modules.entry(index).or_default().push(path)
                }
                (Target::Definition(index), false) => {
                    paths.definitions.entry(index).or_default().push(path)
                }
                (Target::Definition(index), true) => _ = paths.internal.insert(index),
                (Target::Module(_), true) | (Target::External(_), _) => {}
            }
        }
        paths
    }

    /// A definition's paths and declaration.
    fn lines(&self, tree: &Tree, labels: &[String], index: usize) -> BTreeSet<String> {
        let paths = self.definitions.get(&index).into_iter().flatten();
        paths.map(|path| format!("at {path}")).chain(describe(tree, labels, index)).collect()
    }
}

/// A unique label for each definition.
fn labels(tree: &Tree, prefix: impl Fn(usize) -> &'static str) -> Vec<String> {
    let mut counts = BTreeMap::new();
    let labels = tree.definitions.iter().enumerate().map(|(index, definition)| {
        let label = format!("{}{}", prefix(index), definition.name);
        let count = *counts.entry(label.clone()).and_modify(|count| *count += 1).or_insert(1);
        if count == 1 { label } else { format!("{label}__{count}") }
    });
    labels.collect()
}

/// If two lines differ only where `released` has unnamed types, pairs each of those with the type in its place in
/// `current`.
fn unnamed_types<'a>(released: &'a str, current: &'a str) -> Option<Vec<(&'a str, &'a str)>> {
    let pairs: Vec<_> =
        words(released).zip(words(current)).filter(|(old, new)| old != new).collect();
    let corresponds =
        pairs.iter().all(|(old, new)| old.starts_with(UNNAMED) && new.starts_with(UNLISTED));
    (corresponds && words(released).count() == words(current).count()).then_some(pairs)
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|it: char| !it.is_alphanumeric() && !"_:".contains(it))
}

/// The paths among a definition's lines.
pub(crate) fn paths_in(lines: &BTreeSet<String>) -> impl Iterator<Item = &str> {
    lines.iter().filter_map(|line| line.strip_prefix("at "))
}

/// Describes how a released line changed. `None` for a member list that only shrank, since each removed member has its
/// own line.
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
