//! Writes and reads a stream in the RDB encoding: its nodes as listpacks, its metadata, and its consumer groups with
//! their pending entries.
//!
//! In Redis: `rdbSaveObject`, `rdbSaveStreamPEL`, `rdbSaveStreamConsumers`, `rdbLoadObject` (rdb.c 7.0).

use super::listpack;
use super::rdb::{Reader, put, put_len};
use crate::stream::{
    ConsumerGroup, PendingEntry, Stream, StreamEntry, StreamId, StreamMetadata, StreamNode,
};
use bytes::Bytes;
use slotlab_common::model::config::strict_integer;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The entry flag for a deleted entry.
const DELETED: i64 = 1;
/// The entry flag for an entry with the same fields as the first one in its node.
const SAME_FIELDS: i64 = 2;
/// The stored read count of a group that does not know how many entries it has read.
const UNKNOWN: i64 = -1;

/// Writes a stream, without its type byte.
pub(super) fn write(out: &mut Vec<u8>, stream: &Stream) {
    put_len(out, stream.nodes().len() as u64);
    for (first, node) in stream.nodes() {
        put(out, &first.to_bytes());
        put(out, &packed(*first, node));
    }
    let metadata = &stream.metadata;
    put_len(out, metadata.len);
    for id in [metadata.last, metadata.first, metadata.max_deleted] {
        put_id(out, id);
    }
    put_len(out, metadata.added as u64);
    put_len(out, stream.groups().len() as u64);
    stream.groups().iter().for_each(|(name, group)| put_group(out, name, group));
}

fn put_id(out: &mut Vec<u8>, id: StreamId) {
    put_len(out, id.ms);
    put_len(out, id.seq);
}

fn put_group(out: &mut Vec<u8>, name: &[u8], group: &ConsumerGroup) {
    put(out, name);
    put_id(out, group.last);
    put_len(out, group.entries_read.unwrap_or(UNKNOWN) as u64);
    put_len(out, group.pending().len() as u64);
    for (id, pending) in group.pending() {
        out.extend(id.to_bytes());
        out.extend(pending.delivered_ms.to_le_bytes());
        put_len(out, pending.deliveries as u64);
    }
    put_len(out, group.consumers().len() as u64);
    for (name, consumer) in group.consumers() {
        put(out, name);
        out.extend(consumer.seen_ms.to_le_bytes());
        put_len(out, consumer.pending.len() as u64);
        consumer.pending.iter().for_each(|id| out.extend(id.to_bytes()));
    }
}

/// Encodes a node as a listpack. `first` is the ID that its entries' IDs are relative to.
fn packed(first: StreamId, node: &StreamNode) -> Vec<u8> {
    let mut pack = listpack::ListpackWriter::new();
    pack.integer(node.live() as i64);
    pack.integer(node.deleted() as i64);
    pack.integer(node.fields.len() as i64);
    node.fields.iter().for_each(|name| pack.string(name));
    pack.integer(0);
    node.entries.iter().for_each(|entry| pack_entry(&mut pack, first, entry));
    pack.finish()
}

fn pack_entry(pack: &mut listpack::ListpackWriter, first: StreamId, entry: &StreamEntry) {
    let same = if entry.same_fields { SAME_FIELDS } else { 0 };
    pack.integer(same | if entry.deleted { DELETED } else { 0 });
    let (ms, seq) = entry.id.delta_from(first);
    pack.integer(ms);
    pack.integer(seq);
    let count = entry.words.len() as i64 / 2;
    if entry.same_fields {
        entry.words.iter().skip(1).step_by(2).for_each(|value| pack.string(value));
        pack.integer(count + 3);
    } else {
        pack.integer(count);
        entry.words.iter().for_each(|word| pack.string(word));
        pack.integer(2 * count + 4);
    }
}

/// Reads a stream after its type byte. `is_old` selects the format before 7.0, which has less metadata.
pub(super) fn read(from: &mut Reader<'_>, is_old: bool) -> Option<Stream> {
    let mut nodes = BTreeMap::new();
    for _ in 0..from.len()? {
        let first = StreamId::from_bytes(from.string()?.as_ref().try_into().ok()?);
        let node = read_node(first, &from.string()?)?;
        if nodes.insert(first, Arc::new(node)).is_some() {
            return None;
        }
    }
    let (len, last) = (from.number()?, read_id(from)?);
    let mut stream_metadata =
        StreamMetadata { len, last, added: len as i64, ..StreamMetadata::default() };
    if !is_old {
        (stream_metadata.first, stream_metadata.max_deleted) = (read_id(from)?, read_id(from)?);
        stream_metadata.added = from.number()? as i64;
    }
    // Redis trusts the stored length. Here it is checked, because later updates of a wrong one could overflow.
    if len != nodes.values().map(|node| node.live() as u64).sum::<u64>() {
        return None;
    }
    let mut stream = Stream::of(nodes, stream_metadata, BTreeMap::new());
    if is_old {
        stream.update_first_id();
    }
    for _ in 0..from.len()? {
        let name = from.string()?;
        let group = read_group(from, is_old.then_some(&stream.metadata))?;
        if !stream.add_group(&name, group) {
            return None;
        }
    }
    Some(stream)
}

fn read_id(from: &mut Reader<'_>) -> Option<StreamId> {
    Some(StreamId { ms: from.number()?, seq: from.number()? })
}

fn read_raw_id(from: &mut Reader<'_>) -> Option<StreamId> {
    from.array().map(StreamId::from_bytes)
}

/// Reads a group. For the format before 7.0, the stream's metadata is given, to compute `entries_read`.
fn read_group(
    from: &mut Reader<'_>,
    old_metadata: Option<&StreamMetadata>,
) -> Option<ConsumerGroup> {
    let last = read_id(from)?;
    let entries_read = match old_metadata {
        Some(metadata) => metadata.added_until(last),
        None => Some(from.number()? as i64).filter(|&entries_read| entries_read != UNKNOWN),
    };
    let mut group = ConsumerGroup::new(last, entries_read);
    let mut unassigned = BTreeMap::new();
    for _ in 0..from.len()? {
        let id = read_raw_id(from)?;
        let (at, deliveries) = (i64::from_le_bytes(from.array()?), from.number()? as i64);
        if unassigned.insert(id, (at, deliveries)).is_some() {
            return None;
        }
    }
    for _ in 0..from.len()? {
        let consumer = from.string()?;
        if !group.add_consumer(&consumer, i64::from_le_bytes(from.array()?)) {
            return None;
        }
        for _ in 0..from.len()? {
            let id = read_raw_id(from)?;
            let (delivered_ms, deliveries) = unassigned.remove(&id)?;
            group.add_pending(
                id,
                PendingEntry { consumer: consumer.clone(), delivered_ms, deliveries },
            );
        }
    }
    Some(group)
}

fn read_node(first: StreamId, pack: &[u8]) -> Option<StreamNode> {
    let mut words = listpack::read(pack)?.into_iter();
    let number = |word: Option<Bytes>| strict_integer(&word?);
    let (live, deleted) = (number(words.next())?, number(words.next())?);
    let fields = usize::try_from(number(words.next())?).ok()?;
    let mut node = StreamNode::new(words.by_ref().take(fields).collect());
    words.next()?;
    for _ in 0..live.checked_add(deleted)? {
        let flags = number(words.next())?;
        let (ms, seq) = (number(words.next())?, number(words.next())?);
        let same_fields = flags & SAME_FIELDS != 0;
        let mut pairs = Vec::new();
        if same_fields {
            for name in &node.fields {
                pairs.extend([name.clone(), words.next()?]);
            }
        } else {
            let count = usize::try_from(number(words.next())?).ok()?;
            pairs.extend(words.by_ref().take(count.checked_mul(2)?));
        }
        words.next()?;
        let id = StreamId::from_delta(first, ms, seq);
        node.push(
            first,
            StreamEntry { id, words: pairs, same_fields, deleted: flags & DELETED != 0 },
        );
    }
    Some(node)
}
