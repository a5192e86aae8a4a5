//! Identifiers of executed writes. They travel with replicated commands and with datasets, so that the simulator can
//! tell whether a dataset includes a write. Redis has nothing like them, and no simulated behaviour depends on them.

use std::num::NonZeroU64;

/// The number of low bits that count the writes of one process.
const SEQUENCE_BITS: u32 = 40;

/// One execution of a write command, transaction or script.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct WriteId(NonZeroU64);

impl WriteId {
    /// The first write of the process with this number.
    pub fn first_of(process: u32) -> WriteId {
        WriteId(NonZeroU64::MIN | u64::from(process) << SEQUENCE_BITS)
    }
    /// The next write of the same process.
    #[must_use]
    #[inline]
    pub fn next(self) -> WriteId {
        WriteId(self.0.saturating_add(1))
    }
}

/// The writes that a dataset includes. It grows by one range whenever another master begins to write.
#[derive(Clone, Debug, Default)]
pub struct WriteSet(Vec<(WriteId, WriteId)>);

impl WriteSet {
    /// Adds the write that was just applied.
    #[inline]
    pub fn insert(&mut self, id: WriteId) {
        match self.0.last_mut() {
            Some((_, last)) if *last == id || last.next() == id => *last = id,
            _ => self.0.push((id, id)),
        }
    }
    /// Whether the write was applied.
    pub fn contains(&self, id: WriteId) -> bool {
        self.0.iter().rev().any(|(first, last)| (*first..=*last).contains(&id))
    }
    /// The write that was applied last.
    pub fn last(&self) -> Option<WriteId> {
        self.0.last().map(|(_, last)| *last)
    }
}

#[cfg(test)]
mod tests {
    use super::{WriteId, WriteSet};

    #[test]
    fn a_write_that_was_skipped_is_not_included() {
        let (first, mut set) = (WriteId::first_of(1), WriteSet::default());
        set.insert(first);
        set.insert(first.next().next());
        assert!(set.contains(first) && set.contains(first.next().next()));
        assert!(!set.contains(first.next()) && !set.contains(WriteId::first_of(2)));
    }
}
