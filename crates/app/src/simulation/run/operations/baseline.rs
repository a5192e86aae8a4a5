//! Records the distribution of slots and keys at the start of a migration.
//!
//! The keys are read once, so the cost of a frame does not depend on how many there are.

use super::sample::{Sample, Transfer, is_replaced};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::slot::{checksum, hash_tag};
use slotlab_common::primitives::{Slot, SlotSet};
use slotlab_engine::sim::World;

#[derive(Debug)]
pub(crate) struct Baseline {
    /// The transfers that the migrating program will make, if they are known.
    pub(super) plan: Option<Vec<Transfer>>,
    /// The masters with slots.
    pub(crate) owners: Vec<(ContainerIx, SlotSet)>,
    /// For each slot, the number of keys in all lower slots; at the end, the total.
    keys_below: Vec<u32>,
    /// For some other numbers of masters, how many keys hash mod N would move.
    modulo_moves: Vec<(usize, usize)>,
}

impl Baseline {
    #[inline(never)]
    pub(super) fn new(world: &World, before: &Sample, plan: Option<Vec<Transfer>>) -> Baseline {
        let checksums = checksums(world);
        let mut keys_below = vec![0; usize::from(Slot::COUNT) + 1];
        checksums.iter().for_each(|it| keys_below[Slot::of_checksum(*it).index() + 1] += 1);
        (1..keys_below.len()).for_each(|slot| keys_below[slot] += keys_below[slot - 1]);
        let mut baseline =
            Baseline { plan, owners: before.owners(), keys_below, modulo_moves: Vec::new() };
        let old_count = baseline.owners.len().max(1);
        let planned =
            baseline.plan.as_ref().map_or(old_count, |it| baseline.owners_after(it).len());
        for new in (planned.min(old_count - 1).max(1)..=planned.max(old_count + 1))
            .filter(|it| *it != old_count)
        {
            let moved =
                checksums.iter().map(|it| usize::from(*it)).filter(|it| it % old_count != it % new);
            baseline.modulo_moves.push((new, moved.count()));
        }
        baseline
    }

    pub(crate) fn keys(&self) -> usize {
        self.keys_below[usize::from(Slot::COUNT)] as usize
    }

    pub(crate) fn keys_in(&self, transfers: &[Transfer]) -> usize {
        let ranges = transfers.iter().flat_map(|transfer| transfer.slots.ranges());
        let below = |index: usize| self.keys_below[index] as usize;
        ranges.map(|(first, last)| below(last.index() + 1) - below(first.index())).sum()
    }

    /// How many keys hash mod N would move for this new number of masters, with the same checksum and hash tags.
    pub(crate) fn moved_by_modulo(&self, masters: usize) -> Option<usize> {
        self.modulo_moves.iter().find(|(count, _)| *count == masters).map(|(_, keys)| *keys)
    }

    /// The masters that have slots after these transfers.
    pub(crate) fn owners_after(&self, transfers: &[Transfer]) -> Vec<(ContainerIx, SlotSet)> {
        let mut owners = self.owners.clone();
        for Transfer { from, to, slots } in transfers {
            if owners.iter().all(|(ix, _)| ix != to) {
                owners.push((*to, SlotSet::EMPTY));
            }
            for (ix, owned_slots) in &mut owners {
                if ix == from {
                    *owned_slots = owned_slots.without(slots);
                } else if ix == to {
                    slots
                        .ranges()
                        .into_iter()
                        .for_each(|(first, last)| owned_slots.insert_range(first, last));
                }
            }
        }
        owners.retain(|(_, slots)| !slots.is_empty());
        owners
    }
}

/// The checksums of the keys on the running masters. During MIGRATE a key is on two of them, but counts once.
fn checksums(world: &World) -> Vec<u16> {
    let mut all = Vec::new();
    for (_, node) in world.nodes() {
        let cluster = node.cluster();
        if cluster.is_replica() || cluster.assigned_count() == 0 || is_replaced(world, node) {
            continue;
        }
        for (key, _) in node.keyspace().entries() {
            let checksum = checksum(hash_tag(key));
            let source = cluster.importing(Slot::of_checksum(checksum));
            let source =
                source.and_then(|it| world.node(world.container_of_any_id(cluster.peer(it).id())?));
            if source.is_none_or(|source| source.keyspace().get(key).is_none()) {
                all.push(checksum);
            }
        }
    }
    all
}
