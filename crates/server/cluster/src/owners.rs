//! A run-length encoded map from each slot to its owner.
//!
//! A master owns only a few runs of consecutive slots, so the map for a thousand nodes takes about 2,000 bytes, where
//! one entry per slot would take 32,768. Every node needs its own map, because peer indices differ between nodes.
//!
//! Invariants: the runs are ascending, the first begins at slot 0, and adjacent runs have different owners.

use super::peer_ix::PeerIx;
use slotlab_common::primitives::Slot;

/// Consecutive slots with one owner, from `first` up to the start of the next run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Run {
    first: u16,
    owner: Option<PeerIx>,
}

/// The owner of every slot.
#[derive(Clone, Debug)]
pub(super) struct Owners(Vec<Run>);

impl Owners {
    /// A map in which all slots are unassigned.
    pub(super) fn unassigned() -> Owners {
        Owners(vec![Run { first: 0, owner: None }])
    }
    /// The owner of a slot.
    #[inline]
    pub(super) fn of(&self, slot: Slot) -> Option<PeerIx> {
        self.0[self.run(slot)].owner
    }
    /// The runs by their first slots, ascending.
    pub(super) fn runs(&self) -> impl Iterator<Item = (Slot, Option<PeerIx>)> {
        let slot = |first| Slot::new(first).expect("a run begins at a slot");
        self.0.iter().map(move |run| (slot(run.first), run.owner))
    }
    /// Gives a slot to `owner`, or to nobody.
    pub(super) fn set(&mut self, slot: Slot, owner: Option<PeerIx>) {
        let at = self.run(slot);
        let Run { first, owner: old } = self.0[at];
        if old == owner {
            return;
        }
        let slot = slot.number();
        let end = self.0.get(at + 1).map_or(Slot::COUNT, |next| next.first);
        // Fast path: ranges change owner slot by slot in ascending order, so usually the previous run just grows by
        // one.
        if 0 < at && first == slot && slot + 1 < end && self.0[at - 1].owner == owner {
            self.0[at].first += 1;
            return;
        }
        let before = (first < slot).then_some(Run { first, owner: old });
        let after = (slot + 1 < end).then_some(Run { first: slot + 1, owner: old });
        let new_run = Run { first: slot, owner };
        self.0.splice(at..=at, before.into_iter().chain([new_run]).chain(after));
        self.join(at + 1 + usize::from(before.is_some()));
        self.join(at + usize::from(before.is_some()));
    }

    /// Unassigns all slots of `owner`.
    pub(super) fn clear(&mut self, owner: PeerIx) {
        self.0.iter_mut().for_each(|run| _ = run.owner.take_if(|it| *it == owner));
        self.0.dedup_by_key(|run| run.owner);
    }

    /// Whether nobody owns any slot of these ranges, bounds included.
    pub(super) fn are_free(&self, ranges: &[(Slot, Slot)]) -> bool {
        ranges.iter().all(|&(first, last)| {
            let runs = &self.0[self.run(first)..=self.run(last)];
            runs.iter().all(|run| run.owner.is_none())
        })
    }
    /// Assigns an inclusive range to `owner`. All of its slots except the first must be unassigned.
    pub(super) fn set_range(&mut self, (first, last): (Slot, Slot), owner: PeerIx) {
        self.set(first, Some(owner));
        let at = self.run(last);
        let Run { first: begin, owner: old } = self.0[at];
        if old == Some(owner) {
            return;
        }
        debug_assert!(old.is_none() && self.run(first) + 1 == at && begin == first.number() + 1);
        let end = self.0.get(at + 1).map_or(Slot::COUNT, |next| next.first);
        if last.number() + 1 == end {
            _ = self.0.remove(at)
        } else {
            self.0[at].first = last.number() + 1
        }
        self.join(at);
    }

    /// The index of the run that contains a slot.
    #[inline]
    fn run(&self, slot: Slot) -> usize {
        self.0.partition_point(|run| run.first <= slot.number()) - 1
    }
    /// Merges the run at index `at` into the previous one if they have the same owner.
    fn join(&mut self, at: usize) {
        if 0 < at && at < self.0.len() && self.0[at - 1].owner == self.0[at].owner {
            self.0.remove(at);
        }
    }
}

#[cfg(test)]
mod check {
    use super::*;
    use slotlab_common::primitives::{Rng, Seed};

    #[test]
    fn owners_kept_as_runs_are_those_of_a_table() {
        let mut rng = Rng::new(Seed(6), 0);
        let mut table = vec![None; usize::from(Slot::COUNT)];
        let mut owners = Owners::unassigned();
        for _ in 0..20_000 {
            let near = [rng.below(40) as u16, Slot::COUNT - 1 - rng.below(40) as u16];
            let slot = Slot::new(near[rng.below(2) as usize]).expect("it is one");
            let owner = [None, Some(PeerIx::from_index(1)), Some(PeerIx::from_index(2))];
            let owner = owner[rng.below(3) as usize];
            owners.set(slot, owner);
            table[slot.index()] = owner;
            assert_eq!(owners.of(slot), owner);
        }
        assert!(Slot::all().all(|slot| owners.of(slot) == table[slot.index()]));
        assert!(owners.0.windows(2).all(|pair| pair[0].owner != pair[1].owner));
        assert!(owners.0.windows(2).all(|pair| pair[0].first < pair[1].first));
    }
}
