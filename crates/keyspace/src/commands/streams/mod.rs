//! The stream commands: their command table entries, and the helpers for IDs and replies that the handlers share.
//!
//! In Redis: t_stream.c 7.0. Group reads, claims and trimming are propagated as deterministic commands with the same
//! effect (see `propagated`).

mod adding;
mod claiming;
mod groups;
mod info;
mod options;
mod pending;
mod propagated;
mod ranges;
mod reading;
mod trimming;
mod waiting;

use crate::arguments::text;
use crate::row::{
    CommandFlags, CommandRow, Executor, GROW_FAST, READ, READ_FAST, WRITE, WRITE_FAST, data, group,
    key,
};
use crate::stream::{StreamEntry, StreamId};
use crate::{CommandError, KeyPositions, Stream};
use slotlab_common::primitives::Reply;

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("xadd", -5, GROW_FAST, key(1), adding::xadd),
            data("xlen", 2, READ_FAST, key(1), |db, argv| {
                Ok(Reply::Int(db.get::<Stream>(&argv[1])?.map_or(0, |s| s.metadata.len as i64)))
            }),
            data("xrange", -4, READ, key(1), |db, argv| ranges::xrange(db, argv, false)),
            data("xrevrange", -4, READ, key(1), |db, argv| ranges::xrange(db, argv, true)),
            data("xdel", -3, WRITE_FAST, key(1), adding::xdel),
            data("xsetid", -3, GROW_FAST, key(1), adding::xsetid),
            data("xtrim", -4, WRITE, key(1), trimming::xtrim),
            data(
                "xread",
                -4,
                READ.or(CommandFlags::BLOCKING).or(CommandFlags::MOVABLE),
                KeyPositions::Streams,
                reading::xread,
            ),
            data(
                "xreadgroup",
                -7,
                WRITE
                    .or(CommandFlags::BLOCKING)
                    .or(CommandFlags::MOVABLE)
                    .or(CommandFlags::COUNTS_LOOKUPS),
                KeyPositions::Streams,
                reading::xread,
            ),
            data("xack", -4, WRITE_FAST.or(CommandFlags::COUNTS_LOOKUPS), key(1), pending::xack),
            data("xpending", -3, READ, key(1), pending::xpending),
            data(
                "xclaim",
                -6,
                WRITE_FAST.or(CommandFlags::COUNTS_LOOKUPS),
                key(1),
                claiming::xclaim,
            ),
            data(
                "xautoclaim",
                -6,
                WRITE_FAST.or(CommandFlags::COUNTS_LOOKUPS),
                key(1),
                claiming::xautoclaim,
            ),
            group("xgroup", -2, groups::rows()),
            group("xinfo", -2, info::rows()),
        ]
    }
}

fn invalid_id() -> CommandError {
    CommandError::text("ERR Invalid stream ID specified as stream command argument")
}

/// Parses a stream ID. `-` and `+` are not accepted.
fn id(word: &[u8]) -> Result<StreamId, CommandError> {
    StreamId::parse(word, 0).ok_or_else(invalid_id)
}

/// Parses an inclusive range bound: `-`, `+` or an ID. An ID without a sequence number gets `missing_seq`.
fn bound(word: &[u8], missing_seq: u64) -> Result<StreamId, CommandError> {
    match word {
        b"-" => Ok(StreamId::MIN),
        b"+" => Ok(StreamId::MAX),
        _ => StreamId::parse(word, missing_seq).ok_or_else(invalid_id),
    }
}

/// Parses the start of a range as an inclusive ID. A leading `(` excludes the given ID.
fn start(word: &[u8]) -> Result<StreamId, CommandError> {
    let out_of_range = || CommandError::text("ERR invalid start ID for the interval");
    match word {
        [b'(', exclusive @ ..] if !exclusive.is_empty() => {
            id(exclusive)?.next().ok_or_else(out_of_range)
        }
        _ => bound(word, 0),
    }
}

/// Parses the end of a range as an inclusive ID. A leading `(` excludes the given ID.
fn end(word: &[u8]) -> Result<StreamId, CommandError> {
    let out_of_range = || CommandError::text("ERR invalid end ID for the interval");
    match word {
        [b'(', exclusive @ ..] if !exclusive.is_empty() => StreamId::parse(exclusive, u64::MAX)
            .ok_or_else(invalid_id)?
            .previous()
            .ok_or_else(out_of_range),
        _ => bound(word, u64::MAX),
    }
}

fn id_reply(id: StreamId) -> Reply {
    Reply::bulk(id.to_string())
}

fn entry_reply(entry: &StreamEntry) -> Reply {
    let words = entry.words.iter().cloned().map(Reply::Bulk).collect();
    Reply::Array(vec![id_reply(entry.id), Reply::Array(words)])
}

/// The `NOGROUP` error as most commands word it.
fn no_group(key: &[u8], group: &[u8]) -> CommandError {
    let (key, group) = (text(key), text(group));
    CommandError::text(format!("NOGROUP No such key '{key}' or consumer group '{group}'"))
}

/// The `NOGROUP` error as `XGROUP` and `XINFO` word it.
fn no_group_of_key(key: &[u8], group: &[u8]) -> CommandError {
    let (key, group) = (text(key), text(group));
    CommandError::text(format!("NOGROUP No such consumer group '{group}' for key name '{key}'"))
}
