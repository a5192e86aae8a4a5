//! Command metadata of Redis 7.0.15 that is not in the command table: ACL categories, tips, key specifications and
//! documentation.
//!
//! `facts.txt` has a block for each command and subcommand: its name, a line for each property, then its arguments as a
//! tree. It is recorded from a real server (`REWRITE=1 cargo test --test live facts`). It is stored as plain text
//! because the web server compresses it as well as a custom format would. The command summaries are Slotlab's own
//! (`primitives::summary`).
//!
//! In Redis: `addReplyCommandDocs`, `addReplyCommandArgList` (server.c), `src/commands/*.json`.

use super::key_specs::{KeySpec, flags};
use super::{COMMANDS, Command};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Reply, summary};
use std::collections::BTreeMap;
use std::iter::Peekable;

const TEXT: &str = include_str!("facts.txt");
/// The categories and keys of the simulated commands of later versions, for ACL rules.
const NEWER_COMMANDS: &str = include_str!("facts-later.txt");

/// The fields of a `COMMAND DOCS` entry, in reply order. `subcommands` comes after them.
const DOCUMENTATION: [&str; 9] = [
    "summary",
    "since",
    "group",
    "complexity",
    "doc_flags",
    "deprecated_since",
    "replaced_by",
    "history",
    "arguments",
];

/// The metadata of all commands, by name.
#[derive(Debug)]
pub(super) struct MetadataTable(BTreeMap<&'static str, CommandMetadata>);

/// The metadata of one command: its block of `facts.txt`.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CommandMetadata(&'static str);

impl MetadataTable {
    /// Parses the embedded metadata files.
    pub(super) fn read() -> MetadataTable {
        let parse_block = |block: &'static str| {
            block.split_once('\n').map(|(name, rest)| (name, CommandMetadata(rest)))
        };
        MetadataTable(
            TEXT.split("\n\n").chain(NEWER_COMMANDS.split("\n\n")).filter_map(parse_block).gather(),
        )
    }
    /// The metadata of one command. Empty if it has none.
    pub(super) fn of(&self, command: &Command) -> CommandMetadata {
        self.0.get(command.name).copied().unwrap_or_default()
    }
    /// The table entries of all commands and subcommands in an ACL category.
    pub(super) fn in_category(&self, category: &str) -> impl Iterator<Item = &'static Command> {
        let is_in = move |row: &&Command| self.of(row).is_in(category);
        all_rows().filter(is_in)
    }
    /// A command's `COMMAND DOCS` entry.
    pub(super) fn documentation(&self, command: &Command) -> Reply {
        let metadata = self.of(command);
        let field = |name: &&'static str| {
            let value = match *name {
                "summary" => Reply::bulk(summary::of(command.name)),
                _ => metadata.documentation(name)?,
            };
            Some((Reply::bulk(*name), value))
        };
        let mut pairs: Vec<_> = DOCUMENTATION.iter().filter_map(field).collect();
        if !command.subcommands.is_empty() {
            let subcommands = command.subcommands.iter();
            let documented =
                subcommands.map(|sub| (Reply::bulk(sub.name), self.documentation(sub)));
            pairs.push((Reply::bulk("subcommands"), Reply::Map(documented.collect())));
        }
        Reply::Map(pairs)
    }
}

/// The rows of all commands, each followed by those of its subcommands.
pub(super) fn all_rows() -> impl Iterator<Item = &'static Command> {
    let rows = COMMANDS.iter().flat_map(|family| family.iter());
    rows.flat_map(|row| std::iter::once(row).chain(row.subcommands))
}

impl CommandMetadata {
    fn values(self, field: &str) -> impl Iterator<Item = &'static str> {
        let value = move |line: &'static str| line.strip_prefix(field)?.strip_prefix(' ');
        self.0.lines().filter_map(value)
    }
    /// Its categories, as ACL CAT names them.
    pub(super) fn categories(self) -> impl Iterator<Item = &'static str> {
        self.values("categories").take(1).flat_map(|names| names.split(' '))
    }
    /// Whether it is in a category.
    pub(super) fn is_in(self, category: &str) -> bool {
        self.categories().any(|name| name == category)
    }
    /// The command tips, which are hints for cluster clients and proxies.
    pub(super) fn tips(self) -> impl Iterator<Item = &'static str> {
        self.values("tip")
    }
    /// The command's key specifications.
    pub(super) fn key_specs(self) -> impl Iterator<Item = KeySpec> {
        self.values("key").map(KeySpec::read)
    }
    fn documentation(self, field: &str) -> Option<Reply> {
        match field {
            "doc_flags" => self.values(field).next().map(flags),
            "history" => {
                let changes: Vec<Reply> =
                    self.values(field).filter_map(parse_history_line).collect();
                (!changes.is_empty()).then_some(Reply::Set(changes))
            }
            "arguments" => {
                let mut lines = self.0.lines().skip_while(|line| *line != "arguments").peekable();
                lines.next().map(|_| arguments(&mut lines, 1))
            }
            _ => self.values(field).next().map(Reply::bulk),
        }
    }
}

/// Parses a history line: a version, and what changed in it.
fn parse_history_line(line: &'static str) -> Option<Reply> {
    let (version, change) = line.split_once(' ')?;
    Some(Reply::Array(vec![Reply::bulk(version), Reply::bulk(change)]))
}

/// Parses the arguments at one indentation depth, including their nested arguments.
fn arguments(lines: &mut Peekable<impl Iterator<Item = &'static str>>, depth: usize) -> Reply {
    let is_at_depth = |line: &&str| line.len() - line.trim_start_matches(' ').len() == depth;
    let mut all = Vec::new();
    while let Some(line) = lines.next_if(is_at_depth) {
        let mut cells = line[depth..].split('\t');
        let name = cells.next().unwrap_or_default();
        let kind = cells.next().unwrap_or_default();
        let mut pairs = vec![("name", Reply::bulk(name)), ("type", Reply::bulk(kind))];
        pairs.extend(cells.filter_map(|cell| cell.split_once(' ')).map(attribute));
        if ["oneof", "block"].contains(&kind) {
            pairs.push(("arguments", arguments(lines, depth + 1)));
        }
        all.push(Reply::Map(
            pairs.into_iter().map(|(key, value)| (Reply::bulk(key), value)).collect(),
        ));
    }
    Reply::Array(all)
}

fn attribute((name, value): (&'static str, &'static str)) -> (&'static str, Reply) {
    let reply = match name {
        "key_spec_index" => Reply::Int(value.parse().unwrap_or_default()),
        "flags" => flags(value),
        _ => Reply::bulk(value),
    };
    (name, reply)
}

#[cfg(test)]
mod tests {
    use super::{MetadataTable, all_rows, summary};
    use crate::node::commands::versions;
    use slotlab_common::model::Profile;

    #[test]
    fn there_are_facts_about_every_row_and_no_others() {
        let facts = MetadataTable::read();
        let mut rows: Vec<&str> = all_rows().map(|row| row.name).collect();
        rows.sort_unstable();
        let later =
            Profile::ALL.iter().flat_map(|profile| versions::rows(*profile)).map(|row| row.name);
        let added: Vec<&str> = later.filter(|name| !rows.contains(name)).collect();
        let known = facts.0.keys().copied().filter(|name| !added.contains(name));
        assert_eq!(known.collect::<Vec<_>>(), rows);
        let silent = rows.into_iter().filter(|name| summary::of(name).is_empty());
        assert_eq!(silent.collect::<Vec<_>>(), Vec::<&str>::new(), "commands lack a summary");
    }
}
