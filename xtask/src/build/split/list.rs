//! Reads and writes the list of functions that may arrive after the engine's first part.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display};
use std::fs;

use anyhow::{Context, Result, ensure};

use super::PARTS;
use crate::project;

pub(super) const FILE: &str = "xtask/late-functions.txt";

const HEADER: &str = "\
# The engine's functions that may arrive after its first part, by part. `cargo xtask trace` writes this file.
# A function that is not listed goes with its earliest caller. If a visitor waits for a function, delete its line.
";

/// The part of each listed function, as an index of [`PARTS`].
#[derive(Default, PartialEq, Debug)]
pub(super) struct LateFunctions(pub(super) BTreeMap<String, usize>);

impl LateFunctions {
    pub(super) fn read() -> Result<LateFunctions> {
        LateFunctions::parse(&fs::read_to_string(project::root().join(FILE)).context(FILE)?)
    }

    pub(super) fn parse(text: &str) -> Result<LateFunctions> {
        let (mut parts, mut current) = (BTreeMap::new(), None);
        let lines = text.lines().map(str::trim).zip(1..);
        for (line, number) in lines.filter(|(it, _)| !it.is_empty() && !it.starts_with('#')) {
            if let Some(name) = line.strip_prefix('[').and_then(|it| it.strip_suffix(']')) {
                current = PARTS.iter().position(|part| *part == name);
                ensure!(current.is_some(), "{FILE}:{number}: there is no part {name}");
                continue;
            }
            let part =
                current.with_context(|| format!("{FILE}:{number}: no part is named above"))?;
            let earlier = parts.insert(line.to_owned(), part);
            ensure!(earlier.is_none(), "{FILE}:{number}: {line} is listed twice");
        }
        Ok(LateFunctions(parts))
    }

    pub(super) fn part_of(&self, name: &str) -> usize {
        self.0.get(name).copied().unwrap_or(0)
    }

    /// How many listed names are not among `existing`.
    pub(super) fn count_missing<'a>(&self, existing: impl Iterator<Item = &'a str>) -> usize {
        let existing: BTreeSet<&str> = existing.collect();
        self.0.keys().filter(|name| !existing.contains(name.as_str())).count()
    }
}

impl Display for LateFunctions {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(HEADER)?;
        for (part, heading) in PARTS.iter().enumerate().skip(1) {
            writeln!(out, "\n[{heading}]")?;
            for (name, _) in self.0.iter().filter(|(_, own)| **own == part) {
                writeln!(out, "{name}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::LateFunctions;

    #[test]
    fn a_written_list_reads_back_also_with_windows_line_ends() {
        let list = LateFunctions([("<a::B>::c".into(), 2), ("d".into(), 1)].into());
        let text = list.to_string().replace('\n', " \r\n");
        assert_eq!(LateFunctions::parse(&text).unwrap(), list);
        assert_eq!(list.count_missing(["d", "e"].into_iter()), 1);
    }

    #[test]
    fn an_error_names_its_line() {
        for (text, error) in [
            ("# a\nb\n", ":2: no part is named above"),
            ("[last]\n", ":1: there is no part last"),
            ("[course]\nb\n[rest]\nb\n", ":4: b is listed twice"),
        ] {
            let message = LateFunctions::parse(text).unwrap_err().to_string();
            assert!(message.ends_with(error), "{message}");
        }
    }

    #[test]
    fn the_committed_list_has_both_later_parts() {
        let LateFunctions(parts) = LateFunctions::read().unwrap();
        assert!([1, 2].iter().all(|part| parts.values().any(|it| it == part)));
    }
}
