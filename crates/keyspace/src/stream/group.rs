//! A stream's consumer group: its read position, its consumers, and the entries that were delivered but not
//! acknowledged.
//!
//! Invariant: every pending entry belongs to one existing consumer, and is also in that consumer's `pending` set.
//! In Redis: `streamCG`, `streamConsumer`, `streamNACK` (stream.h, t_stream.c).

use super::StreamId;
use bytes::Bytes;
use std::collections::{BTreeMap, BTreeSet};

/// A consumer group of a stream.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ConsumerGroup {
    /// The last delivered ID.
    pub last: StreamId,
    /// How many entries it has read, if that is known.
    pub entries_read: Option<i64>,
    pending: BTreeMap<StreamId, PendingEntry>,
    consumers: BTreeMap<Bytes, Consumer>,
}

/// A consumer in a group.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Consumer {
    /// When the consumer was last seen, in Unix milliseconds.
    pub seen_ms: i64,
    /// The entries delivered to it and not yet acknowledged.
    pub pending: BTreeSet<StreamId>,
}

/// An entry that was delivered and not yet acknowledged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PendingEntry {
    /// The name of the consumer that owns it.
    pub consumer: Bytes,
    /// The time of the last delivery, in Unix milliseconds.
    pub delivered_ms: i64,
    /// The number of deliveries.
    pub deliveries: i64,
}

impl ConsumerGroup {
    /// A group that has read up to `last`.
    pub fn new(last: StreamId, entries_read: Option<i64>) -> ConsumerGroup {
        ConsumerGroup { last, entries_read, ..ConsumerGroup::default() }
    }
    /// Its consumers, in the order of their names.
    pub fn consumers(&self) -> &BTreeMap<Bytes, Consumer> {
        &self.consumers
    }
    /// The pending entries of all consumers.
    pub fn pending(&self) -> &BTreeMap<StreamId, PendingEntry> {
        &self.pending
    }
    /// Updates a consumer's seen time, creating it if needed. Returns whether it is new.
    pub fn touch_consumer(&mut self, name: &Bytes, now_ms: i64) -> bool {
        match self.consumers.get_mut(name) {
            Some(consumer) => {
                consumer.seen_ms = now_ms;
                false
            }
            None => self.add_consumer(name, now_ms),
        }
    }
    /// Adds a consumer; whether it is new.
    pub fn add_consumer(&mut self, name: &Bytes, now_ms: i64) -> bool {
        let is_new = !self.consumers.contains_key(name);
        if is_new {
            let consumer = Consumer { seen_ms: now_ms, ..Consumer::default() };
            self.consumers.insert(name.clone(), consumer);
        }
        is_new
    }
    /// Removes a consumer with its pending entries, and returns their number. `None` if there is no such consumer.
    pub fn remove_consumer(&mut self, name: &[u8]) -> Option<usize> {
        let consumer = self.consumers.remove(name)?;
        consumer.pending.iter().for_each(|id| {
            self.pending.remove(id);
        });
        Some(consumer.pending.len())
    }
    /// Makes an entry pending for `pending.consumer`, which must exist, taking it from any previous owner.
    pub fn add_pending(&mut self, id: StreamId, pending: PendingEntry) {
        self.remove_pending(id);
        if let Some(consumer) = self.consumers.get_mut(&pending.consumer) {
            consumer.pending.insert(id);
            self.pending.insert(id, pending);
        }
    }
    /// Removes and returns a pending entry.
    pub fn remove_pending(&mut self, id: StreamId) -> Option<PendingEntry> {
        let pending = self.pending.remove(&id)?;
        if let Some(consumer) = self.consumers.get_mut(&pending.consumer) {
            consumer.pending.remove(&id);
        }
        Some(pending)
    }
    /// Records another delivery of a pending entry.
    pub fn record_redelivery(&mut self, id: StreamId, now_ms: i64) {
        if let Some(pending) = self.pending.get_mut(&id) {
            pending.delivered_ms = now_ms;
            pending.deliveries = pending.deliveries.wrapping_add(1);
        }
    }
}
