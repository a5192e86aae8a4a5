//! Stores the keys with their values and expiry times, indexed by slot.
//!
//! Keys are grouped in buckets of 64 slots, which clones share until one of them writes, so a snapshot costs one
//! pointer per node. Within a slot the most recently added key comes first, as in Redis 7.0; overwriting a key keeps
//! its position.
//!
//! Invariants: a key is in the bucket of its slot; `deadlines` holds exactly the keys that have an expiry time. Nothing
//! here reads the clock: [`super::Db`] decides whether a key has expired.
//! In Redis: `redisDb`, `slotToKeyAddEntry` (db.c, cluster.c 7.0.15). Only database 0 is simulated.

use super::Value;
use crate::key_tracking::{KeyChange, SlotSummary};
use crate::slot_table::SlotTable;
use bytes::Bytes;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::write_id::{WriteId, WriteSet};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

const SLOTS_PER_BUCKET: usize = 64;
const BUCKETS: usize = Slot::COUNT as usize / SLOTS_PER_BUCKET;

/// The keys and values of database 0, the only one simulated.
///
/// Reading has no side effects, and includes keys that have expired but are not deleted yet. Clones
/// share memory until one is modified.
#[derive(Clone, Debug)]
pub struct Keyspace {
    buckets: Arc<Vec<Arc<Bucket>>>,
    /// The keys that have an expiry, ordered by that time in Unix milliseconds.
    deadlines: Arc<BTreeSet<(u64, Bytes)>>,
    len: usize,
    /// The number of keys ever added. Each new key stores it as its sequence number.
    added: u64,
    /// The keys that changed since [`Keyspace::take_journal`], once that was called.
    journal: Option<Vec<Bytes>>,
    /// The writes that led to this state.
    writes: WriteSet,
    summaries: SlotTable<SlotSummary>,
    /// The key creations and deletions that the simulator has not collected yet. `None` while recording is off.
    change_log: Option<Vec<KeyChange>>,
}

/// The keys of 64 slots.
#[derive(Clone, Debug, Default)]
struct Bucket {
    keys: BTreeMap<Bytes, KeyEntry>,
    /// The key names by slot, newest first within a slot.
    order: BTreeMap<(Slot, Reverse<u64>), Bytes>,
}

/// A key's value and expiry time.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyEntry {
    /// The value.
    pub value: Value,
    /// When it expires, in Unix ms.
    pub expires: Option<u64>,
    added: u64,
}

impl Default for Keyspace {
    fn default() -> Keyspace {
        Keyspace {
            buckets: Arc::new(vec![Arc::default(); BUCKETS]),
            deadlines: Arc::default(),
            len: 0,
            added: 0,
            journal: None,
            writes: WriteSet::default(),
            summaries: SlotTable::default(),
            change_log: None,
        }
    }
}

impl Keyspace {
    /// How many keys there are, logically expired ones included.
    pub fn len(&self) -> usize {
        self.len
    }
    /// Whether there is no key.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }
    /// How many of the keys have a time to live.
    pub fn expiring(&self) -> usize {
        self.deadlines.len()
    }
    /// What is stored under `key`, expired or not.
    pub fn get(&self, key: &[u8]) -> Option<&KeyEntry> {
        self.bucket(Slot::of(key)).keys.get(key)
    }
    /// How many keys `slot` has.
    pub fn count_in_slot(&self, slot: Slot) -> usize {
        self.slot_keys(slot).count()
    }
    /// Whether `slot` has a key.
    pub fn has_keys_in(&self, slot: Slot) -> bool {
        self.slot_keys(slot).next().is_some()
    }
    /// The keys of `slot`, the most recently added first.
    pub fn slot_keys(&self, slot: Slot) -> impl Iterator<Item = &Bytes> {
        let slot_range = (slot, Reverse(u64::MAX))..=(slot, Reverse(0));
        self.bucket(slot).order.range(slot_range).map(|(_, key)| key)
    }
    /// The first slot at or after `from` that has a key.
    pub fn next_slot(&self, from: Slot) -> Option<Slot> {
        let first = from.index() / SLOTS_PER_BUCKET;
        let start = (from, Reverse(u64::MAX));
        let in_bucket = |bucket: &Bucket| bucket.order.range(start..).next().map(|(at, _)| at.0);
        self.buckets[first..].iter().find_map(|bucket| in_bucket(bucket))
    }
    /// Every key with its entry, in no meaningful order.
    pub fn entries(&self) -> impl Iterator<Item = (&Bytes, &KeyEntry)> {
        self.buckets.iter().flat_map(|bucket| &bucket.keys)
    }
    /// Every key with its entry, oldest key first.
    pub fn by_age(&self) -> Vec<(&Bytes, &KeyEntry)> {
        let mut all: Vec<_> = self.entries().collect();
        all.arrange_by(|(_, entry)| entry.added);
        all
    }
    /// The approximate size of a snapshot, in bytes.
    pub fn approximate_bytes(&self) -> u64 {
        let size = |(key, entry): (&Bytes, &KeyEntry)| key.len() + entry.value.approximate_bytes();
        self.entries().map(size).sum::<usize>() as u64
    }
    /// Whether `key` has the same value here as in `other`, or is missing from both. Expiry times
    /// and encodings are ignored, and so is consumer group state that is not replicated.
    pub fn same_value(&self, other: &Keyspace, key: &[u8]) -> bool {
        match (self.get(key), other.get(key)) {
            (Some(mine), Some(theirs)) => mine.value.has_content_of(&theirs.value),
            (mine, theirs) => mine.is_none() && theirs.is_none(),
        }
    }
    /// The key that expires first, and when (Unix ms).
    pub fn first_deadline(&self) -> Option<(u64, &Bytes)> {
        self.deadlines.first().map(|(at, key)| (*at, key))
    }

    /// Stores `value` under `key`, replacing any old value and expiry time. `expires` is in Unix
    /// milliseconds. An existing key keeps its position in [`Keyspace::slot_keys`].
    pub fn put(&mut self, key: &Bytes, value: Value, expires: Option<u64>) {
        self.note_change(key);
        self.remove_deadline(key);
        if let Some(at) = expires {
            Arc::make_mut(&mut self.deadlines).insert((at, key.clone()));
        }
        let slot = Slot::of(key);
        let sequence_no = self.added + 1;
        let bucket = self.bucket_mut(slot);
        match bucket.keys.get_mut(key) {
            Some(entry) => {
                entry.value = value;
                let old = std::mem::replace(&mut entry.expires, expires);
                self.track_deadline(slot, key, old, expires);
            }
            None => {
                bucket.keys.insert(key.clone(), KeyEntry { value, expires, added: sequence_no });
                bucket.order.insert((slot, Reverse(sequence_no)), key.clone());
                self.added = sequence_no;
                self.len += 1;
                self.track_stored(slot, key, expires);
            }
        }
    }
    /// The value under `key`, to be changed in place.
    pub fn value_mut(&mut self, key: &[u8]) -> Option<&mut Value> {
        self.get(key)?;
        self.note_change(key);
        self.bucket_mut(Slot::of(key)).keys.get_mut(key).map(|entry| &mut entry.value)
    }
    /// Sets or clears a key's expiry time, in Unix milliseconds. A missing key is ignored.
    pub fn set_deadline(&mut self, key: &Bytes, expires: Option<u64>) {
        self.note_change(key);
        self.remove_deadline(key);
        let slot = Slot::of(key);
        let Some(entry) = self.bucket_mut(slot).keys.get_mut(key) else { return };
        let old = std::mem::replace(&mut entry.expires, expires);
        self.track_deadline(slot, key, old, expires);
        if let Some(at) = expires {
            Arc::make_mut(&mut self.deadlines).insert((at, key.clone()));
        }
    }
    /// Removes `key` and returns its entry.
    pub fn remove(&mut self, key: &[u8]) -> Option<KeyEntry> {
        self.get(key)?;
        self.note_change(key);
        self.remove_deadline(key);
        let slot = Slot::of(key);
        let bucket = self.bucket_mut(slot);
        let (key, entry) = bucket.keys.remove_entry(key)?;
        bucket.order.remove(&(slot, Reverse(entry.added)));
        self.len -= 1;
        self.summaries.get_mut(slot).remove(&key, entry.expires);
        if let Some(log) = &mut self.change_log {
            log.push(KeyChange::Deleted { slot, key });
        }
        Some(entry)
    }
    /// Removes all keys of `slot` and returns their number. In Redis: `delKeysInSlot`.
    pub fn clear_slot(&mut self, slot: Slot) -> u32 {
        let keys: Vec<Bytes> = self.slot_keys(slot).cloned().collect();
        // No client asked for this deletion, so it is kept out of the change log: the keys should still exist.
        let log = self.change_log.take();
        for key in &keys {
            self.remove(key);
        }
        self.change_log = log;
        keys.len() as u32
    }
    /// Removes all keys.
    pub fn clear(&mut self) {
        let (writes, mut change_log) = (std::mem::take(&mut self.writes), self.change_log.take());
        if let Some(log) = &mut change_log {
            let keys = self.buckets.iter().flat_map(|bucket| &bucket.order);
            log.extend(keys.map(|(&(slot, _), key)| KeyChange::Deleted { slot, key: key.clone() }));
            log.push(KeyChange::Flushed);
        }
        *self = Keyspace { writes, change_log, ..Keyspace::default() };
    }

    /// The writes that led to this state.
    pub fn writes(&self) -> &WriteSet {
        &self.writes
    }
    /// Notes that a write was applied.
    #[inline]
    pub fn include_write(&mut self, id: WriteId) {
        self.writes.insert(id);
    }

    /// The keys that were added, changed or removed since the last call. None if any key may have: at the first
    /// call, and after [`Keyspace::clear`] or [`Keyspace::stop_journal`].
    pub fn take_journal(&mut self) -> Option<Vec<Bytes>> {
        self.journal.replace(Vec::new())
    }
    /// Stops noting which keys change.
    pub fn stop_journal(&mut self) {
        self.journal = None;
    }

    /// Records that a client deleted a key that is missing here, since it may be a lost key that is no longer expected
    /// to exist.
    pub(crate) fn log_deletion(&mut self, key: &Bytes) {
        if let Some(log) = &mut self.change_log {
            log.push(KeyChange::Deleted { slot: Slot::of(key), key: key.clone() });
        }
    }

    fn track_stored(&mut self, slot: Slot, key: &Bytes, expires: Option<u64>) {
        self.summaries.get_mut(slot).add(key, expires);
        if let Some(log) = &mut self.change_log {
            log.push(KeyChange::Stored { slot, key: key.clone(), expires });
        }
    }
    fn track_deadline(&mut self, slot: Slot, key: &Bytes, old: Option<u64>, new: Option<u64>) {
        if old != new {
            self.summaries.get_mut(slot).remove(key, old);
            self.track_stored(slot, key, new);
        }
    }
    fn note_change(&mut self, key: &[u8]) {
        if let Some(journal) = &mut self.journal {
            journal.push(Bytes::copy_from_slice(key));
        }
    }
    fn bucket(&self, slot: Slot) -> &Bucket {
        &self.buckets[slot.index() / SLOTS_PER_BUCKET]
    }
    fn bucket_mut(&mut self, slot: Slot) -> &mut Bucket {
        let buckets = Arc::make_mut(&mut self.buckets);
        Arc::make_mut(&mut buckets[slot.index() / SLOTS_PER_BUCKET])
    }
    fn remove_deadline(&mut self, key: &[u8]) {
        let Some(at) = self.get(key).and_then(|entry| entry.expires) else { return };
        Arc::make_mut(&mut self.deadlines).remove(&(at, Bytes::copy_from_slice(key)));
    }

    /// The summary of each slot's keys.
    #[inline]
    pub fn slot_summaries(&self) -> &SlotTable<SlotSummary> {
        &self.summaries
    }
    /// Whether the change log has entries.
    #[inline]
    pub fn has_changes(&self) -> bool {
        self.change_log.as_ref().is_some_and(|log| !log.is_empty())
    }
    /// The log of created and deleted keys. While it is None, nothing is recorded.
    #[inline]
    pub fn change_log(&mut self) -> &mut Option<Vec<KeyChange>> {
        &mut self.change_log
    }
    /// Takes the contents of `other` and keeps the change log, to which this adds nothing.
    pub fn replace_contents(&mut self, other: Keyspace) {
        *self = Keyspace { change_log: self.change_log.take(), ..other };
    }
}

/// Two keyspaces are equal when they hold the same keys, values and expiry times.
impl PartialEq for Keyspace {
    fn eq(&self, other: &Keyspace) -> bool {
        let is_equal = |(mine, theirs): (&Arc<Bucket>, &Arc<Bucket>)| {
            Arc::ptr_eq(mine, theirs)
                || mine.keys.len() == theirs.keys.len()
                    && mine.keys.iter().zip(&theirs.keys).all(|((a, x), (b, y))| {
                        a == b && x.value == y.value && x.expires == y.expires
                    })
        };
        self.len == other.len && self.buckets.iter().zip(other.buckets.iter()).all(is_equal)
    }
}
