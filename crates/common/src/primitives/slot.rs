//! Hash slots and sets of them.
//!
//! [`Slot::of`] maps a key to its slot.
//!
//! In Redis: `keyHashSlot`, `representSlotInfo` (cluster.c 7.0.15). See `docs/protocol/slots.md`,
//! sections 1 and 2.

use crate::primitives::order::Arrange;
use serde::{Deserialize, Serialize};
use std::fmt;

/// One of the 16384 hash slots, `0..=16383`.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Slot(u16);

impl Slot {
    /// How many slots a cluster has.
    pub const COUNT: u16 = 16384;

    /// The slot with this number, or `None` above 16383.
    pub const fn new(number: u16) -> Option<Slot> {
        if number < Slot::COUNT { Some(Slot(number)) } else { None }
    }
    /// The slot of `key`, as `CLUSTER KEYSLOT` returns: the CRC16 of its [`hash_tag`] modulo 16384.
    pub fn of(key: &[u8]) -> Slot {
        Slot::of_checksum(checksum(hash_tag(key)))
    }
    /// The slot of a key whose hashed part has this [`checksum`].
    pub const fn of_checksum(checksum: u16) -> Slot {
        Slot(checksum % Slot::COUNT)
    }
    /// The slot number.
    pub const fn number(self) -> u16 {
        self.0
    }
    /// The slot number as a `usize`, for indexing.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
    /// All slots, ascending.
    pub fn all() -> impl DoubleEndedIterator<Item = Slot> + ExactSizeIterator + Clone {
        (0..Slot::COUNT).map(Slot)
    }
}

impl fmt::Display for Slot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The CRC16 (XMODEM) of some bytes.
pub fn checksum(bytes: &[u8]) -> u16 {
    crc16::State::<crc16::XMODEM>::calculate(bytes)
}

/// The part of `key` that is hashed: the text between the first `{` and the next `}`, or the whole
/// key if that text is missing or empty.
pub fn hash_tag(key: &[u8]) -> &[u8] {
    let Some(open) = key.iter().position(|&b| b == b'{') else { return key };
    match key[open + 1..].iter().position(|&b| b == b'}') {
        None | Some(0) => key,
        Some(len) => &key[open + 1..][..len],
    }
}

/// An inclusive range of consecutive slots.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Run {
    first: u16,
    last: u16,
}

/// A set of hash slots.
///
/// It is stored as ascending ranges that neither overlap nor touch, so equal sets have equal
/// ranges. A master's few ranges take dozens of bytes where Redis's bitmap takes 2048, which
/// matters because every node keeps a set for every master.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct SlotSet {
    runs: Vec<Run>,
    len: u16,
}

impl SlotSet {
    /// The empty set.
    pub const EMPTY: SlotSet = SlotSet { runs: Vec::new(), len: 0 };

    /// The union of inclusive `(first, last)` ranges, which may overlap and be in any order.
    pub fn of_ranges(mut ranges: Vec<(Slot, Slot)>) -> SlotSet {
        ranges.arrange(Ord::cmp);
        let mut set = SlotSet::EMPTY;
        for (Slot(first), Slot(last)) in ranges {
            match set.runs.last_mut() {
                Some(run) if first <= run.last + 1 => run.last = run.last.max(last),
                _ if first <= last => set.runs.push(Run { first, last }),
                _ => {}
            }
        }
        set.len = set.runs.iter().map(|run| run.last - run.first + 1).sum();
        set
    }

    /// The number of slots in the set.
    pub const fn len(&self) -> u16 {
        self.len
    }
    /// Whether the set has no slots.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }
    /// Whether the set contains `slot`.
    pub fn contains(&self, slot: Slot) -> bool {
        self.runs.get(self.run_index_from(slot.0)).is_some_and(|run| run.first <= slot.0)
    }
    /// Adds `slot`. Returns `false` if it was already present.
    pub fn insert(&mut self, Slot(slot): Slot) -> bool {
        // Fast path: slots are usually inserted in ascending order, thousands at a time.
        if let Some(run) = self.runs.last_mut().filter(|run| run.last + 1 == slot) {
            (run.last, self.len) = (slot, self.len + 1);
            return true;
        }
        let at = self.run_index_from(slot);
        let touches_next = match self.runs.get(at) {
            Some(run) if run.first <= slot => return false,
            Some(run) => run.first == slot + 1,
            None => false,
        };
        let touches_last = at > 0 && self.runs[at - 1].last + 1 == slot;
        match (touches_last, touches_next) {
            (true, true) => self.runs[at - 1].last = self.runs.remove(at).last,
            (true, false) => self.runs[at - 1].last = slot,
            (false, true) => self.runs[at].first = slot,
            (false, false) => self.runs.insert(at, Run { first: slot, last: slot }),
        }
        self.len += 1;
        true
    }
    /// Adds the slots from `first` to `last`, both included.
    pub fn insert_range(&mut self, first: Slot, Slot(last): Slot) {
        if first.0 <= last && self.runs.last().is_none_or(|run| run.last + 1 < first.0) {
            self.runs.push(Run { first: first.0, last });
            self.len += last - first.0 + 1;
        } else {
            (first.0..=last).for_each(|slot| _ = self.insert(Slot(slot)));
        }
    }
    /// Removes `slot`. Returns `false` if it was not present.
    pub fn remove(&mut self, Slot(slot): Slot) -> bool {
        let at = self.run_index_from(slot);
        let Some(&Run { first, last }) = self.runs.get(at).filter(|run| run.first <= slot) else {
            return false;
        };
        match (first == slot, last == slot) {
            (true, true) => _ = self.runs.remove(at),
            (true, false) => self.runs[at].first = slot + 1,
            (false, true) => self.runs[at].last = slot - 1,
            (false, false) => {
                self.runs[at].last = slot - 1;
                self.runs.insert(at + 1, Run { first: slot + 1, last });
            }
        }
        self.len -= 1;
        true
    }
    /// The slots that are in this set but not in `other`.
    #[must_use]
    pub fn without(&self, other: &SlotSet) -> SlotSet {
        let mut remaining = SlotSet::EMPTY;
        let mut keep = |first: u16, end: u16| {
            if first < end {
                remaining.runs.push(Run { first, last: end - 1 });
                remaining.len += end - first;
            }
        };
        for run in &self.runs {
            let mut next = run.first;
            let may_overlap = |hole: &&Run| hole.first <= run.last;
            for hole in other.runs[other.run_index_from(run.first)..].iter().take_while(may_overlap)
            {
                keep(next, hole.first);
                next = hole.last + 1;
            }
            keep(next, run.last + 1);
        }
        remaining
    }
    /// Iterates over the slots in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = Slot> + '_ {
        self.runs.iter().flat_map(|run| (run.first..=run.last).map(Slot))
    }
    /// The maximal ranges of consecutive slots, as inclusive bounds in ascending order.
    pub fn ranges(&self) -> Vec<(Slot, Slot)> {
        self.runs.iter().map(|run| (Slot(run.first), Slot(run.last))).collect()
    }

    /// The index of the first run that does not end before `slot`.
    fn run_index_from(&self, slot: u16) -> usize {
        self.runs.partition_point(|run| run.last < slot)
    }
}

impl Default for SlotSet {
    fn default() -> SlotSet {
        SlotSet::EMPTY
    }
}

impl FromIterator<Slot> for SlotSet {
    fn from_iter<I: IntoIterator<Item = Slot>>(slots: I) -> SlotSet {
        let mut set = SlotSet::EMPTY;
        for slot in slots {
            set.insert(slot);
        }
        set
    }
}

/// As `CLUSTER NODES` writes them: `0-5460 5462`, empty if there is none.
impl fmt::Display for SlotSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, (first, last)) in self.ranges().into_iter().enumerate() {
            let gap = if i == 0 { "" } else { " " };
            if first == last {
                write!(f, "{gap}{first}")?
            } else {
                write!(f, "{gap}{first}-{last}")?
            }
        }
        Ok(())
    }
}

impl fmt::Debug for SlotSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SlotSet({self})")
    }
}

#[cfg(test)]
mod check {
    use super::*;
    use crate::primitives::{Rng, Seed};

    #[test]
    fn a_set_kept_as_runs_holds_what_a_bitmap_holds() {
        let mut rng = Rng::new(Seed(5), 0);
        let mut bitmap = vec![false; usize::from(Slot::COUNT)];
        let mut set = SlotSet::EMPTY;
        for _ in 0..20_000 {
            let slot = match rng.below(3) {
                0 => Slot(rng.below(40) as u16),
                1 => Slot(Slot::COUNT - 1 - rng.below(40) as u16),
                _ => Slot(rng.below(u64::from(Slot::COUNT)) as u16),
            };
            let is_set = &mut bitmap[slot.index()];
            let add = rng.below(2) == 0;
            let changed = if add { set.insert(slot) } else { set.remove(slot) };
            assert_eq!(changed, *is_set != add);
            *is_set = add;
        }
        assert!(Slot::all().all(|slot| set.contains(slot) == bitmap[slot.index()]));
        let expected: Vec<Slot> = Slot::all().filter(|slot| bitmap[slot.index()]).collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), expected);
        assert_eq!(usize::from(set.len()), expected.len());
        assert_eq!(set, expected.into_iter().collect());
        assert_eq!(set, SlotSet::of_ranges(set.ranges()));
        let other: SlotSet = (0..3000).map(|_| Slot(rng.below(16_384) as u16)).collect();
        let left = set.iter().filter(|&slot| !other.contains(slot));
        assert_eq!(set.without(&other), left.collect(), "what the other has not");
        assert_eq!(set.without(&SlotSet::EMPTY), set);
        let slots = [7, 3, 4, 0, 9, 1].map(Slot);
        let unordered = SlotSet::of_ranges(vec![
            (slots[0], slots[4]),
            (slots[4], slots[0]),
            (slots[3], slots[5]),
        ]);
        assert_eq!(unordered.to_string(), "0-1 7-9");
        assert!(set.ranges().windows(2).all(|pair| pair[0].1.0 + 1 < pair[1].0.0), "no two touch");
    }
}
