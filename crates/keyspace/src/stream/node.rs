//! A stream node: the entries that Redis stores in one listpack, where they can share the field names of the first.
//!
//! A deleted entry stays as a tombstone until its whole node is removed. The listpack's size is tracked because it
//! decides when a new node begins. In Redis: `streamAppendItem` (t_stream.c).

use super::StreamId;
use crate::dump::listpack::{integer_size, string_size};
use bytes::Bytes;

/// `stream-node-max-bytes`: an entry that would bring a node to this size starts a new one.
const NODE_BYTES: usize = 4096;
/// `stream-node-max-entries`.
pub const NODE_ENTRIES: usize = 100;
/// The size of a listpack's header and end marker, in bytes.
const LISTPACK_OVERHEAD: usize = 7;

/// A stream entry.
#[derive(Clone, PartialEq, Debug)]
pub struct StreamEntry {
    /// Its id.
    pub id: StreamId,
    /// Fields and values, alternating.
    pub words: Vec<Bytes>,
    /// Whether the field names equal those of the first entry in its listpack.
    pub same_fields: bool,
    /// Whether the entry is marked as deleted.
    pub deleted: bool,
}

/// A run of consecutive entries that Redis stores in one listpack.
#[derive(Clone, PartialEq, Debug)]
pub struct StreamNode {
    /// The fields of its first entry.
    pub fields: Vec<Bytes>,
    /// Its entries, in the order in which they came.
    pub entries: Vec<StreamEntry>,
    live: usize,
    /// The listpack's size in bytes, without its counts of live and deleted entries.
    base_size: usize,
}

impl StreamNode {
    /// A node without entries.
    pub fn new(fields: Vec<Bytes>) -> StreamNode {
        let names: usize = fields.iter().map(|name| string_size(name)).sum();
        let base_size =
            LISTPACK_OVERHEAD + integer_size(fields.len() as i64) + names + integer_size(0);
        StreamNode { fields, entries: Vec::new(), live: 0, base_size }
    }
    /// How many entries are not deleted.
    pub fn live(&self) -> usize {
        self.live
    }
    /// How many entries are marked as deleted.
    pub fn deleted(&self) -> usize {
        self.entries.len() - self.live
    }
    /// How large its listpack is, in bytes.
    pub fn size(&self) -> usize {
        self.base_size + integer_size(self.live as i64) + integer_size(self.deleted() as i64)
    }
    /// Whether an entry with these fields and values must go to a new node.
    pub fn is_full_for(&self, words: &[Bytes]) -> bool {
        let added_bytes: usize = words.iter().map(Bytes::len).sum();
        NODE_BYTES <= self.size() + added_bytes || NODE_ENTRIES <= self.entries.len()
    }
    /// Whether an entry with these fields and values has the node's field names.
    pub fn has_fields_of(&self, words: &[Bytes]) -> bool {
        words.len() == 2 * self.fields.len() && words.iter().step_by(2).eq(&self.fields)
    }
    /// Appends an entry. `first` is the ID under which this node is stored.
    pub fn push(&mut self, first: StreamId, entry: StreamEntry) {
        self.base_size += entry_size(first, &entry);
        self.live += usize::from(!entry.deleted);
        self.entries.push(entry);
    }
    /// Marks the entry at index `at` as deleted.
    pub fn delete(&mut self, at: usize) {
        let entry = &mut self.entries[at];
        self.live -= usize::from(!entry.deleted);
        entry.deleted = true;
    }
}

/// The bytes that an entry takes in the listpack of the node that is stored under `first`.
fn entry_size(first: StreamId, entry: &StreamEntry) -> usize {
    const FLAGS: usize = 2;
    let (ms, seq) = entry.id.delta_from(first);
    let pairs = entry.words.len() as i64 / 2;
    let head = FLAGS + integer_size(ms) + integer_size(seq);
    let values = entry.words.iter().skip(1).step_by(2).map(|word| string_size(word));
    if entry.same_fields {
        head + values.sum::<usize>() + integer_size(pairs + 3)
    } else {
        let words: usize = entry.words.iter().map(|word| string_size(word)).sum();
        head + integer_size(pairs) + words + integer_size(2 * pairs + 4)
    }
}

impl StreamId {
    /// The difference between this ID and the node's `first`, as the listpack stores it.
    pub fn delta_from(self, first: StreamId) -> (i64, i64) {
        (self.ms.wrapping_sub(first.ms) as i64, self.seq.wrapping_sub(first.seq) as i64)
    }
    /// Rebuilds an ID from the node's `first` and the stored differences.
    pub fn from_delta(first: StreamId, ms: i64, seq: i64) -> StreamId {
        StreamId { ms: first.ms.wrapping_add_signed(ms), seq: first.seq.wrapping_add_signed(seq) }
    }
}
