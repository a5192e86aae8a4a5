//! Trims a stream by removing its oldest entries.
//!
//! Whole nodes are removed first. An exact trim then marks the remaining excess entries as deleted. In Redis:
//! `streamTrim` (t_stream.c).

use super::{Stream, StreamId};
use std::sync::Arc;

/// The entries that a trim keeps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TrimStrategy {
    /// `MAXLEN`: the newest entries, up to this number.
    MaxLen(u64),
    /// `MINID`: the entries with at least this ID.
    MinId(StreamId),
}

/// How a stream is trimmed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Trim {
    /// The entries to keep.
    pub strategy: TrimStrategy,
    /// Whether the trim is approximate (`~`), so that only whole nodes are removed.
    pub is_approximate: bool,
    /// The maximum number of entries to remove; 0 means no limit.
    pub limit: u64,
}

impl Stream {
    /// Trims the stream and returns the number of entries removed.
    pub fn trim(&mut self, trim: &Trim) -> u64 {
        let mut removed = 0;
        while let Some((&first, node)) = self.nodes.first_key_value() {
            let live = node.live() as u64;
            if trim.strategy.is_done(self.metadata.len)
                || trim.limit != 0 && trim.limit < removed + live
            {
                break;
            }
            let last = node.entries.last().map_or(first, |entry| entry.id);
            if trim.strategy.allows_all(self.metadata.len, live, last) {
                self.nodes.remove(&first);
                self.metadata.len -= live;
                removed += live;
                continue;
            }
            if !trim.is_approximate {
                removed += self.trim_first_node(trim.strategy);
            }
            break;
        }
        if 0 < removed || self.metadata.len == 0 {
            self.update_first_id();
        }
        removed
    }

    /// Marks the excess entries of the first node as deleted, and returns their number.
    fn trim_first_node(&mut self, keep: TrimStrategy) -> u64 {
        let Some(mut node) = self.nodes.first_entry() else { return 0 };
        let node = Arc::make_mut(node.get_mut());
        let mut removed = 0;
        for at in 0..node.entries.len() {
            let entry = &node.entries[at];
            let done = match keep {
                TrimStrategy::MaxLen(len) => self.metadata.len <= len,
                TrimStrategy::MinId(id) => id <= entry.id,
            };
            if done {
                break;
            }
            if !entry.deleted {
                node.delete(at);
                self.metadata.len -= 1;
                removed += 1;
            }
        }
        removed
    }
}

impl TrimStrategy {
    fn is_done(self, len: u64) -> bool {
        matches!(self, TrimStrategy::MaxLen(wanted) if len <= wanted)
    }
    /// Whether a whole node can be removed: it has `live` of the stream's `len` entries, and its last ID is `last`.
    fn allows_all(self, len: u64, live: u64, last: StreamId) -> bool {
        match self {
            TrimStrategy::MaxLen(wanted) => wanted <= len - live,
            TrimStrategy::MinId(id) => last < id,
        }
    }
}
