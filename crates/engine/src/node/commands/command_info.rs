//! The `COMMAND` command: describes the command table to clients.
//!
//! Arity, flags and key positions come from the table entries, which also control execution. Purely descriptive
//! metadata comes from `metadata`. Commands are listed in table order, whereas a real server lists them in hash table
//! order. In Redis: `commandCommand` and related functions (server.c).

use super::command_keys::{getkeys, getkeysandflags};
use super::table::node;
use super::versions;
use super::{Call, Command, Outcome, find};
use crate::node::Node;
use crate::node::commands::metadata::{self, MetadataTable};
use bytes::Bytes;
use slotlab_common::model::Profile;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::glob::matches;
use slotlab_keyspace::arguments::{is_keyword, lower};
use slotlab_keyspace::row::{CommandFlags, help};
use slotlab_keyspace::{CommandError, CommandResult, KeyPositions};

const LOADING_STALE: CommandFlags = CommandFlags::LOADING.or(CommandFlags::STALE);

pub(super) const SUBCOMMANDS: &[Command] = &[
    node("command|count", 2, LOADING_STALE, KeyPositions::None, |node, _| {
        Reply::Int(rows(node.profile).count() as i64).into()
    }),
    node("command|docs", -2, LOADING_STALE, KeyPositions::None, documentation),
    node("command|getkeys", -4, LOADING_STALE, KeyPositions::None, getkeys),
    node("command|getkeysandflags", -4, LOADING_STALE, KeyPositions::None, getkeysandflags),
    help("command|help"),
    node("command|info", -2, LOADING_STALE, KeyPositions::None, info),
    node("command|list", -2, LOADING_STALE, KeyPositions::None, |node, call| {
        list(node.profile, &call.argv[2..]).into()
    }),
];

/// The rows of a version's commands and subcommands.
fn all_rows(profile: Profile) -> impl Iterator<Item = &'static Command> {
    let is_kept =
        move |row: &&Command| versions::rows(profile).all(|newer_row| newer_row.name != row.name);
    metadata::all_rows().filter(is_kept).chain(versions::rows(profile))
}

/// The rows of a version's top-level commands.
fn rows(profile: Profile) -> impl Iterator<Item = &'static Command> {
    all_rows(profile).filter(|row| !row.name.contains('|'))
}

/// Finds a row by its full name, such as `get` or `config|get`.
fn named(profile: Profile, name: &Bytes) -> Option<&'static Command> {
    if let Some(newer_row) = versions::rows(profile).find(|row| is_keyword(name, row.name)) {
        return Some(newer_row);
    }
    let Some(bar) = name.iter().position(|&byte| byte == b'|') else { return find(name) };
    let has_name = |row: &&Command| row.name.as_bytes().eq_ignore_ascii_case(name);
    find(&name[..bar])?.subcommands.iter().find(has_name)
}

/// COMMAND without a subcommand.
pub(super) fn all(node: &mut Node, _: &mut Call<'_>) -> Outcome {
    let table = MetadataTable::read();
    Reply::Array(rows(node.profile).map(|row| describe(row, &table)).collect()).into()
}

fn info(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let (table, profile) = (MetadataTable::read(), node.profile);
    let row = |name: &Bytes| named(profile, name).map_or(Reply::Nil, |row| describe(row, &table));
    match &call.argv[2..] {
        [] => all(node, call),
        names => Reply::Array(names.iter().map(row).collect()).into(),
    }
}

fn describe(command: &Command, table: &MetadataTable) -> Reply {
    let (first, last, step) = match command.keys {
        KeyPositions::Range { last: 0, .. } => (0, 0, 0),
        KeyPositions::Range { first, last, step } => (first as i64, i64::from(last), step as i64),
        KeyPositions::Sort | KeyPositions::Radius => (1, 1, 1),
        KeyPositions::Migrate => (3, 3, 1),
        KeyPositions::Counted { store, .. } if store != 0 => (1, 1, 1),
        KeyPositions::None | KeyPositions::Counted { .. } | KeyPositions::Streams => (0, 0, 0),
    };
    let metadata = table.of(command);
    let flags = command.flags.words().map(|word| Reply::Simple(word.into())).collect();
    let category = |name| Reply::Simple(Bytes::from(format!("@{name}")));
    Reply::Array(vec![
        Reply::bulk(command.name),
        Reply::Int(i64::from(command.arity)),
        Reply::Set(flags),
        Reply::Int(first),
        Reply::Int(last),
        Reply::Int(step),
        Reply::Set(metadata.categories().map(category).collect()),
        Reply::Set(metadata.tips().map(Reply::bulk).collect()),
        Reply::Set(metadata.key_specs().map(|spec| spec.reply()).collect()),
        match command.subcommands {
            [] => Reply::Set(Vec::new()),
            children => Reply::Array(children.iter().map(|row| describe(row, table)).collect()),
        },
    ])
}

/// `COMMAND DOCS`: documents all commands, or those of the named ones that exist.
fn documentation(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let table = MetadataTable::read();
    let page = |row: &'static Command| (Reply::bulk(row.name), table.documentation(row));
    Reply::Map(match &call.argv[2..] {
        [] => rows(node.profile).map(page).collect(),
        names => names.iter().filter_map(|name| named(node.profile, name)).map(page).collect(),
    })
    .into()
}

/// COMMAND LIST, all or those that pass a filter.
fn list(profile: Profile, words: &[Bytes]) -> CommandResult {
    let names = |rows: Vec<&'static Command>| {
        Reply::Array(rows.into_iter().map(|row| Reply::bulk(row.name)).collect())
    };
    match words {
        [] => Ok(names(all_rows(profile).collect())),
        [by, kind, wanted] if is_keyword(by, "filterby") => match lower(kind).as_str() {
            "module" => Ok(names(Vec::new())),
            "aclcat" => Ok(names(MetadataTable::read().in_category(&lower(wanted)).collect())),
            "pattern" => {
                let pattern = wanted.to_ascii_lowercase();
                let fits = |row: &&Command| matches(&pattern, row.name.as_bytes());
                Ok(names(all_rows(profile).filter(fits).collect()))
            }
            _ => Err(CommandError::Syntax),
        },
        _ => Err(CommandError::Syntax),
    }
}
