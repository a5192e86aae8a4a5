//! Serves clients blocked on a stream, and delivers entries to the consumers of a group.
//!
//! In Redis: `serveClientsBlockedOnStreamKey` (blocked.c), `streamReplyWithRange` (t_stream.c).

use super::{entry_reply, id_reply, propagated};
use crate::stream::{ConsumerGroup, PendingEntry, StreamId};
use crate::wait::{GroupReader, StreamReader};
use crate::{CommandError, Db, Stream};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

const GROUP_DELETED: &str =
    "NOGROUP the consumer group this client was blocked on no longer exists";

impl StreamReader {
    /// The name of the blocked command.
    pub fn command(&self) -> &'static str {
        if self.group.is_some() { "xreadgroup" } else { "xread" }
    }
    /// The reply for the blocked client from the stream at `key`; `None` if it has no new entries.
    pub fn serve(
        &self,
        db: &mut Db<'_>,
        keys: &[Bytes],
        key: &Bytes,
    ) -> Result<Option<Reply>, CommandError> {
        let Some(stream) = db.get::<Stream>(key)? else { return Ok(None) };
        let key_ix = keys.iter().position(|other| other == key).unwrap_or(0);
        let after = match &self.group {
            None => self.after.get(key_ix).copied().unwrap_or_default(),
            Some(consumer) => {
                let group = stream.group(&consumer.group);
                group.ok_or_else(|| CommandError::text(GROUP_DELETED))?.last
            }
        };
        if stream.metadata.last <= after {
            return Ok(None);
        }
        let rows = match &self.group {
            None => read(stream, after, self.count),
            Some(consumer) => consumer.deliver_new(db, key, self.count)?,
        };
        Ok(Some(by_stream(vec![(Reply::Bulk(key.clone()), Reply::Array(rows))])))
    }
}

/// Entries by stream: pairs in RESP2, a map in RESP3.
pub(super) fn by_stream(found: Vec<(Reply, Reply)>) -> Reply {
    let pair = |(key, rows): (Reply, Reply)| Reply::Array(vec![key, rows]);
    let pairs = Reply::Array(found.iter().cloned().map(pair).collect());
    Reply::ByProtocol(Box::new([pairs, Reply::Map(found)]))
}

/// The entries after an id.
pub(super) fn read(stream: &Stream, after: StreamId, count: usize) -> Vec<Reply> {
    // The maximum ID wraps around to the minimum.
    let from = after.next().unwrap_or(StreamId::MIN);
    stream.range(from, StreamId::MAX).take(count).map(entry_reply).collect()
}

impl GroupReader {
    /// Delivers up to `count` new entries to this consumer, and makes them pending unless `NOACK` was given.
    pub(super) fn deliver_new(
        &self,
        db: &mut Db<'_>,
        key: &Bytes,
        count: usize,
    ) -> Result<Vec<Reply>, CommandError> {
        let now_ms = db.now_ms() as i64;
        self.visit(db, key, |stream, group, effects| {
            let mut rows = Vec::new();
            let (before, from) = (group.last, group.last.next().unwrap_or(StreamId::MIN));
            for entry in stream.range(from, StreamId::MAX).take(count) {
                if group.last < entry.id {
                    stream.metadata.read_to(group, entry.id);
                }
                rows.push(entry_reply(entry));
                if !self.no_ack {
                    let id = Bytes::from(entry.id.to_string());
                    let pending = self.pending(now_ms);
                    effects.push(propagated::claim(key, &self.group, group, id, &pending));
                    group.add_pending(entry.id, pending);
                }
            }
            if self.no_ack && group.last != before {
                effects.push(propagated::set_id(key, &self.group, group));
            }
            rows
        })
    }

    /// Returns this consumer's own pending entries after `after`, and counts another delivery of each.
    pub(super) fn redeliver_pending(
        &self,
        db: &mut Db<'_>,
        key: &Bytes,
        after: StreamId,
        count: usize,
    ) -> Result<Vec<Reply>, CommandError> {
        let now_ms = db.now_ms() as i64;
        self.visit(db, key, |stream, group, _| {
            let from = after.next().unwrap_or(StreamId::MIN);
            let consumer = group.consumers().get(&self.name);
            let ids = consumer
                .into_iter()
                .flat_map(|consumer| consumer.pending.range(from..))
                .take(count);
            let ids: Vec<StreamId> = ids.copied().collect();
            let mut rows = Vec::new();
            for id in ids {
                rows.push(match stream.get(id) {
                    None => Reply::Array(vec![id_reply(id), Reply::NilArray]),
                    Some(entry) => {
                        group.record_redelivery(id, now_ms);
                        entry_reply(entry)
                    }
                });
            }
            rows
        })
    }

    /// Runs `read` on the group after creating or touching the consumer, then propagates the changes.
    fn visit(
        &self,
        db: &mut Db<'_>,
        key: &Bytes,
        read: impl FnOnce(&Stream, &mut ConsumerGroup, &mut Vec<Argv>) -> Vec<Reply>,
    ) -> Result<Vec<Reply>, CommandError> {
        let (now_ms, mut effects) = (db.now_ms() as i64, Vec::new());
        let Some(stream) = db.get_mut::<Stream>(key)? else { return Ok(Vec::new()) };
        let visited = stream.with_group(&self.group, |stream, group| {
            let is_new_consumer = group.touch_consumer(&self.name, now_ms);
            if is_new_consumer && self.no_ack {
                effects.push(propagated::create_consumer(key, &self.group, &self.name));
            }
            (is_new_consumer, read(stream, group, &mut effects))
        });
        let Some((is_new_consumer, rows)) = visited else { return Ok(Vec::new()) };
        propagate(db, key, is_new_consumer, effects);
        Ok(rows)
    }

    fn pending(&self, now_ms: i64) -> PendingEntry {
        PendingEntry { consumer: self.name.clone(), delivered_ms: now_ms, deliveries: 1 }
    }
}

/// Propagates `effects`. The read counts as one change, and a new consumer as another.
fn propagate(db: &mut Db<'_>, key: &Bytes, is_new_consumer: bool, effects: Vec<Argv>) {
    if is_new_consumer {
        db.notify("xgroup-createconsumer", key);
    }
    effects.into_iter().for_each(|effect| db.also_propagate(effect));
    (0..1 + u64::from(is_new_consumer)).for_each(|_| db.count_change());
}
