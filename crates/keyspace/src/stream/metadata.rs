//! A stream's metadata, and the consumer group read counts and lag that are derived from it.
//!
//! A group's read count is incremented as long as no entry ahead of it was deleted. Otherwise it is derived from the
//! metadata where that is certain, or else unknown. In Redis: `streamRangeHasTombstones`,
//! `streamEstimateDistanceFromFirstEverEntry`, `streamReplyWithCGLag` (t_stream.c 7.0).

use super::{ConsumerGroup, StreamId};

/// A stream's metadata, as in `XINFO STREAM`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StreamMetadata {
    /// How many entries there are.
    pub len: u64,
    /// The ID of the first entry; `0-0` if there is none.
    pub first: StreamId,
    /// The last generated ID.
    pub last: StreamId,
    /// The greatest id that XDEL deleted.
    pub max_deleted: StreamId,
    /// How many entries were ever added.
    pub added: i64,
}

impl StreamMetadata {
    /// Whether an entry at or after `id` may have been deleted.
    pub fn has_deleted_from(&self, id: StreamId) -> bool {
        let has_deletions = self.len != 0 && self.max_deleted != StreamId::MIN;
        has_deletions && self.first <= self.max_deleted && id <= self.max_deleted
    }
    /// How many entries were added up to `id`, if that is certain.
    pub fn added_until(&self, id: StreamId) -> Option<i64> {
        if self.added == 0 {
            return Some(0);
        }
        if self.len == 0 && id <= self.last || id == self.last {
            return Some(self.added);
        }
        let has_no_gaps = self.max_deleted == StreamId::MIN || self.max_deleted < self.first;
        let before_first = self.added.wrapping_sub(self.len as i64);
        match id.cmp(&self.first) {
            _ if self.last < id || !has_no_gaps => None,
            std::cmp::Ordering::Less => Some(before_first),
            std::cmp::Ordering::Equal => Some(before_first.wrapping_add(1)),
            std::cmp::Ordering::Greater => None,
        }
    }
    /// How many entries a group has not read yet, if that is known.
    pub fn lag(&self, group: &ConsumerGroup) -> Option<i64> {
        if self.added == 0 {
            return Some(0);
        }
        let counted = group.entries_read.filter(|_| !self.has_deleted_from(group.last));
        let read = counted.or_else(|| self.added_until(group.last))?;
        Some(self.added.wrapping_sub(read))
    }
    /// Advances a group's last delivered ID to `id` and updates its read count.
    pub fn read_to(&self, group: &mut ConsumerGroup, id: StreamId) {
        match group.entries_read {
            Some(read) if !self.has_deleted_from(id) => {
                group.entries_read = Some(read.wrapping_add(1))
            }
            _ if self.added != 0 => group.entries_read = self.added_until(id),
            _ => {}
        }
        group.last = id;
    }
}
