//! `XINFO`, which describes a stream, its consumer groups and their consumers.
//!
//! In Redis: `xinfoCommand`, `xinfoReplyWithStreamInfo`.

use super::{entry_reply, id_reply, no_group_of_key};
use crate::arguments::{int, is_keyword, text};
use crate::row::{CommandRow, Executor, READ, data, help, key};
use crate::stream::{Consumer, ConsumerGroup, PendingEntry};
use crate::{CommandError, CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

pub(super) const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("xinfo|consumers", 4, READ, key(2), consumers),
            data("xinfo|groups", 3, READ, key(2), groups),
            help("xinfo|help"),
            data("xinfo|stream", -3, READ, key(2), stream),
        ]
    }
}

fn field(name: &str, value: Reply) -> (Reply, Reply) {
    (Reply::bulk(name.to_owned()), value)
}

fn count(len: usize) -> Reply {
    Reply::Int(len as i64)
}

fn number_or_nil(number: Option<i64>) -> Reply {
    number.map_or(Reply::Nil, Reply::Int)
}

fn consumers(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let now_ms = db.now_ms() as i64;
    let stream = db.get::<Stream>(&argv[2])?.ok_or(CommandError::NoSuchKey)?;
    let group = stream.group(&argv[3]).ok_or_else(|| no_group_of_key(&argv[2], &argv[3]))?;
    let row = |(name, consumer): (&Bytes, &Consumer)| {
        Reply::Map(vec![
            field("name", Reply::Bulk(name.clone())),
            field("pending", count(consumer.pending.len())),
            field("idle", Reply::Int(now_ms.wrapping_sub(consumer.seen_ms).max(0))),
        ])
    };
    Ok(Reply::Array(group.consumers().iter().map(row).collect()))
}

fn groups(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let stream = db.get::<Stream>(&argv[2])?.ok_or(CommandError::NoSuchKey)?;
    let row = |(name, group): (&Bytes, &std::sync::Arc<ConsumerGroup>)| {
        Reply::Map(vec![
            field("name", Reply::Bulk(name.clone())),
            field("consumers", count(group.consumers().len())),
            field("pending", count(group.pending().len())),
            field("last-delivered-id", id_reply(group.last)),
            field("entries-read", number_or_nil(group.entries_read)),
            field("lag", number_or_nil(stream.metadata.lag(group))),
        ])
    };
    Ok(Reply::Array(stream.groups().iter().map(row).collect()))
}

/// `XINFO STREAM key [FULL [COUNT n]]`.
fn stream(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let stream = db.get::<Stream>(&argv[2])?.ok_or(CommandError::NoSuchKey)?;
    let max_count = match &argv[3..] {
        [] => return Ok(brief(stream)),
        [full] if is_keyword(full, "full") => DEFAULT_COUNT,
        [full, word, value] if is_keyword(full, "full") && is_keyword(word, "count") => {
            match int(value)? {
                0 => usize::MAX,
                count => usize::try_from(count).unwrap_or(DEFAULT_COUNT),
            }
        }
        _ => return Err(CommandError::UnknownOrArity { sub: text(&argv[1]), container: "XINFO" }),
    };
    Ok(full(stream, max_count))
}

/// The default `COUNT` of `XINFO STREAM ... FULL`.
const DEFAULT_COUNT: usize = 10;

/// The counters and IDs that begin both forms of the `XINFO STREAM` reply.
fn numbers(stream: &Stream) -> Vec<(Reply, Reply)> {
    let metadata = &stream.metadata;
    vec![
        field("length", Reply::Int(metadata.len as i64)),
        field("radix-tree-keys", count(stream.nodes().len())),
        field("radix-tree-nodes", count(stream.tree_nodes())),
        field("last-generated-id", id_reply(metadata.last)),
        field("max-deleted-entry-id", id_reply(metadata.max_deleted)),
        field("entries-added", Reply::Int(metadata.added)),
        field("recorded-first-entry-id", id_reply(metadata.first)),
    ]
}

/// The reply to `XINFO STREAM` without `FULL`.
fn brief(stream: &Stream) -> Reply {
    let first = stream.range(StreamId::MIN, StreamId::MAX).next();
    let mut fields = numbers(stream);
    fields.extend([
        field("groups", count(stream.groups().len())),
        field("first-entry", first.map_or(Reply::Nil, entry_reply)),
        field("last-entry", stream.last_entry().map_or(Reply::Nil, entry_reply)),
    ]);
    Reply::Map(fields)
}

fn full(stream: &Stream, max_count: usize) -> Reply {
    let entries = stream.range(StreamId::MIN, StreamId::MAX).take(max_count).map(entry_reply);
    let groups =
        stream.groups().iter().map(|(name, group)| full_group(stream, name, group, max_count));
    let mut fields = numbers(stream);
    fields.extend([
        field("entries", Reply::Array(entries.collect())),
        field("groups", Reply::Array(groups.collect())),
    ]);
    Reply::Map(fields)
}

fn full_group(stream: &Stream, name: &Bytes, group: &ConsumerGroup, max_count: usize) -> Reply {
    let pending = |(&id, pending): (&StreamId, &PendingEntry)| {
        Reply::Array(vec![
            id_reply(id),
            Reply::Bulk(pending.consumer.clone()),
            Reply::Int(pending.delivered_ms),
            Reply::Int(pending.deliveries),
        ])
    };
    let consumers = group.consumers().iter().map(|row| full_consumer(group, row, max_count));
    Reply::Map(vec![
        field("name", Reply::Bulk(name.clone())),
        field("last-delivered-id", id_reply(group.last)),
        field("entries-read", number_or_nil(group.entries_read)),
        field("lag", number_or_nil(stream.metadata.lag(group))),
        field("pel-count", count(group.pending().len())),
        field(
            "pending",
            Reply::Array(group.pending().iter().take(max_count).map(pending).collect()),
        ),
        field("consumers", Reply::Array(consumers.collect())),
    ])
}

fn full_consumer(
    group: &ConsumerGroup,
    (name, consumer): (&Bytes, &Consumer),
    max_count: usize,
) -> Reply {
    let pending = |id: &StreamId| {
        let pending = group.pending().get(id)?;
        let (at, deliveries) = (pending.delivered_ms, pending.deliveries);
        Some(Reply::Array(vec![id_reply(*id), Reply::Int(at), Reply::Int(deliveries)]))
    };
    let pending_rows = consumer.pending.iter().take(max_count).filter_map(pending);
    Reply::Map(vec![
        field("name", Reply::Bulk(name.clone())),
        field("seen-time", Reply::Int(consumer.seen_ms)),
        field("pel-count", count(consumer.pending.len())),
        field("pending", Reply::Array(pending_rows.collect())),
    ])
}
