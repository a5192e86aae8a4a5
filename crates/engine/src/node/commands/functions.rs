//! The `FUNCTION` and `FCALL` commands for a server without any function libraries. `redis-cli --cluster add-node`
//! needs them.
//!
//! Functions are not simulated, so there is never a library to dump, list or delete, and `FUNCTION LOAD` is rejected.
//! In Redis: functions.c.

use super::scripting::{COUNTED_KEYS, SCRIPT_FLAGS, not_busy};
use super::table::node;
use super::unsimulated::unsimulated;
use super::{Call, Command, Outcome};
use crate::node::Node;
use slotlab_common::primitives::{Argv, Reply};
use slotlab_keyspace::arguments::{is_keyword, text};
use slotlab_keyspace::row::{CommandFlags, data, help};
use slotlab_keyspace::{CommandError, CommandResult, Db, KeyPositions, dump};

const WRITE: CommandFlags = CommandFlags::NOSCRIPT.or(CommandFlags::WRITE);
const DENIED: CommandFlags = WRITE.or(CommandFlags::DENYOOM);

pub(super) const SUBCOMMANDS: &[Command] = &[
    node("function|delete", 3, WRITE, KeyPositions::None, |_, _| {
        CommandError::text("ERR Library not found").into()
    }),
    node("function|dump", 2, CommandFlags::NOSCRIPT, KeyPositions::None, |_, _| {
        Reply::Bulk(dump::payload(Vec::new())).into()
    }),
    data("function|flush", -2, WRITE, KeyPositions::None, flush),
    help("function|help"),
    node(
        "function|kill",
        2,
        CommandFlags::NOSCRIPT.or(CommandFlags::ALLOW_BUSY),
        KeyPositions::None,
        not_busy,
    ),
    node("function|list", -2, CommandFlags::NOSCRIPT, KeyPositions::None, |_, _| {
        Reply::Array(Vec::new()).into()
    }),
    unsimulated("function|load", -3, DENIED, KeyPositions::None),
    data("function|restore", -3, DENIED, KeyPositions::None, restore),
    node(
        "function|stats",
        2,
        CommandFlags::NOSCRIPT.or(CommandFlags::ALLOW_BUSY),
        KeyPositions::None,
        stats,
    ),
];

pub(super) const COMMANDS: &[Command] = &[
    node("fcall", -3, SCRIPT_FLAGS, COUNTED_KEYS, fcall),
    node("fcall_ro", -3, SCRIPT_FLAGS.or(CommandFlags::READONLY), COUNTED_KEYS, fcall),
];

fn fcall(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    node.show_now(call);
    CommandError::text("ERR Function not found").into()
}

/// `FUNCTION STATS`: no function is running, and the only engine, Lua, has no libraries.
fn stats(_: &mut Node, _: &mut Call<'_>) -> Outcome {
    let field = |name: &'static str, value| (Reply::bulk(name), value);
    let zero_counts = ["libraries_count", "functions_count"].map(|name| field(name, Reply::Int(0)));
    let engines = Reply::Map(vec![field("LUA", Reply::Map(zero_counts.to_vec()))]);
    Reply::Map(vec![field("running_script", Reply::Nil), field("engines", engines)]).into()
}

/// `FUNCTION FLUSH`. It counts as a change even though there is nothing to delete.
fn flush(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    match &argv[2..] {
        [] => {}
        [mode] if is_keyword(mode, "async") || is_keyword(mode, "sync") => {}
        [_] => {
            return Err(CommandError::text("ERR FUNCTION FLUSH only supports SYNC|ASYNC option"));
        }
        _ => {
            return Err(CommandError::UnknownOrArity {
                sub: text(&argv[1]),
                container: "FUNCTION",
            });
        }
    }
    db.count_change();
    Ok(Reply::OK)
}

/// `FUNCTION RESTORE`. Accepts only a payload without libraries, which is the only kind that a simulated node dumps.
fn restore(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    match &argv[3..] {
        [] => {}
        [policy]
            if ["flush", "append", "replace"].iter().any(|known| is_keyword(policy, known)) => {}
        [_] => {
            let text =
                "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.";
            return Err(CommandError::text(text));
        }
        _ => return Err(CommandError::WrongArity("function|restore".into())),
    }
    if !dump::is_valid_payload(&argv[2]) {
        return Err(CommandError::text("ERR DUMP payload version or checksum are wrong"));
    }
    if dump::payload(Vec::new()).len() < argv[2].len() {
        return Err(CommandError::text("ERR FUNCTION RESTORE of a library is not simulated"));
    }
    db.count_change();
    Ok(Reply::OK)
}
