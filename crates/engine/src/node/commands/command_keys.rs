//! `COMMAND GETKEYS` and `GETKEYSANDFLAGS`: finds the arguments of a command that are keys.
//!
//! Key specifications are tried first. If they are inconclusive, the command's own key positions are used, as for
//! redirection. In Redis: `getKeysSubcommandImpl` (server.c), `getKeysFromCommandWithSpecs` (db.c).

use super::index::look_up;
use super::key_specs::{KeySpec, flags};
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::commands::metadata::MetadataTable;
use bytes::Bytes;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::is_keyword;
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, KeyPositions};

/// A key's argument index and its access flags.
type Key = (usize, &'static str);

const READ: &str = "RO access";
const CHANGE: &str = "RW access update";
const OVERWRITE: &str = "OW update";
const MOVE: &str = "RW access delete";

pub(super) fn getkeys(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let words = &call.argv[2..];
    let bare = |key: Key| Reply::Bulk(words[key.0].clone());
    find_keys(node.profile, words)
        .map(|keys| Reply::Array(keys.into_iter().map(bare).collect()))
        .into()
}

pub(super) fn getkeysandflags(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let words = &call.argv[2..];
    let pair = |key: Key| Reply::Array(vec![Reply::Bulk(words[key.0].clone()), flags(key.1)]);
    find_keys(node.profile, words)
        .map(|keys| Reply::Array(keys.into_iter().map(pair).collect()))
        .into()
}

fn find_keys(
    profile: slotlab_common::model::Profile,
    words: &[Bytes],
) -> Result<Vec<Key>, CommandError> {
    let Ok(command) = look_up(profile, words) else {
        return Err(CommandError::text("ERR Invalid command specified"));
    };
    let specs: Vec<KeySpec> = MetadataTable::read().of(command).key_specs().collect();
    if specs.iter().all(KeySpec::is_no_key) && !has_getkeys_proc(command) {
        return Err(CommandError::text("ERR The command has no key arguments"));
    }
    if !command.accepts_arg_count(words.len()) {
        return Err(CommandError::text("ERR Invalid number of arguments specified for command"));
    }
    let keys = keys_by_specs(&specs, words).unwrap_or_else(|| keys_by_command(command, words));
    if keys.is_empty() && !command.flags.has(CommandFlags::NO_MANDATORY_KEYS) {
        return Err(CommandError::text("ERR Invalid arguments specified for command"));
    }
    Ok(keys)
}

/// The keys and access flags of a command with a valid number of arguments, for ACL checks.
pub(super) fn keys_and_flags(
    table: &MetadataTable,
    command: &Command,
    words: &[Bytes],
) -> Vec<Key> {
    if !command.may_have_keys() {
        return Vec::new();
    }
    let specs: Vec<KeySpec> = table.of(command).key_specs().collect();
    keys_by_specs(&specs, words).unwrap_or_else(|| keys_by_command(command, words))
}

/// Finds the keys from the key specifications. `None` if they are inconclusive.
fn keys_by_specs(specs: &[KeySpec], words: &[Bytes]) -> Option<Vec<Key>> {
    if specs.iter().any(KeySpec::has_variable_flags) {
        return None;
    }
    let mut keys = Vec::new();
    for spec in specs.iter().filter(|spec| !spec.is_no_key()) {
        let positions = spec.key_indices(words).ok()?;
        keys.extend(positions.into_iter().map(|position| (position, spec.flags)));
    }
    Some(keys)
}

/// Whether the command needs its own code to find its keys or their flags. In Redis: `getkeys_proc`.
fn has_getkeys_proc(command: &Command) -> bool {
    match command.keys {
        KeyPositions::None => false,
        KeyPositions::Range { .. } => command.flags.has(CommandFlags::VARIABLE_KEY_FLAGS),
        KeyPositions::Counted { .. }
        | KeyPositions::Sort
        | KeyPositions::Radius
        | KeyPositions::Migrate
        | KeyPositions::Streams => true,
    }
}

fn keys_by_command(command: &Command, words: &[Bytes]) -> Vec<Key> {
    if !has_getkeys_proc(command) {
        return Vec::new();
    }
    let positions = command.keys.indices(words);
    let with_flags = |(nth, position): (usize, usize)| {
        let access = match command.name {
            "set" if words[3..].iter().any(|word| is_keyword(word, "get")) => CHANGE,
            "set" => OVERWRITE,
            "bitfield" if only_reads(&words[2..]) => READ,
            "bitfield" => CHANGE,
            "sort" if nth == 1 => OVERWRITE,
            "sort" | "sort_ro" => READ,
            "migrate" => MOVE,
            _ => "",
        };
        (position, access)
    };
    positions.into_iter().enumerate().map(with_flags).collect()
}

/// Whether the arguments of `BITFIELD` contain no operation other than `GET`.
fn only_reads(mut words: &[Bytes]) -> bool {
    while let [word, rest @ ..] = words {
        words = match rest {
            [_, _, rest @ ..] if is_keyword(word, "get") => rest,
            [_, rest @ ..] if is_keyword(word, "overflow") => rest,
            _ => return false,
        };
    }
    true
}
