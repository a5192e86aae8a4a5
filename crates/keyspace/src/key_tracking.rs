//! What a keyspace records so that the simulator can count keys. Redis has nothing like it, and no simulated behaviour
//! depends on it.

use bytes::Bytes;
use slotlab_common::primitives::Slot;

/// The names and deadlines of one slot's keys, in constant size. Equal summaries stand for equal sets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct SlotSummary {
    /// The number of keys.
    pub keys: u32,
    /// How many of them have a deadline.
    pub expiring: u32,
    /// The sum of their hashes, which does not depend on their order.
    checksum: u64,
}

impl SlotSummary {
    /// Adds a key that is not in the set.
    pub fn add(&mut self, key: &[u8], expires: Option<u64>) {
        self.keys += 1;
        self.expiring += u32::from(expires.is_some());
        self.checksum = self.checksum.wrapping_add(hash(key, expires));
    }
    /// Removes a key that was added with this deadline.
    pub fn remove(&mut self, key: &[u8], expires: Option<u64>) {
        self.keys -= 1;
        self.expiring -= u32::from(expires.is_some());
        self.checksum = self.checksum.wrapping_sub(hash(key, expires));
    }
}

/// FNV-1a, then SplitMix64's finalizer: the plain hashes of similar names would have equal sums.
fn hash(key: &[u8], expires: Option<u64>) -> u64 {
    let step = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3);
    let hash = key.iter().fold(0xcbf2_9ce4_8422_2325, step);
    let hash = expires.map_or(hash, |at| at.to_le_bytes().iter().fold(hash, step));
    let hash = (hash ^ (hash >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let hash = (hash ^ (hash >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    hash ^ (hash >> 31)
}

/// A change to the set of keys or their expiry times. A new value for an existing key does not count.
#[derive(Clone, Debug)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum KeyChange {
    /// The key was created, or its deadline has changed.
    Stored { slot: Slot, key: Bytes, expires: Option<u64> },
    /// The key was deleted, evicted or has expired, or a client asked to delete it and it was missing.
    Deleted { slot: Slot, key: Bytes },
    /// A client asked to delete all keys. It follows a `Deleted` for each that was there.
    Flushed,
}
