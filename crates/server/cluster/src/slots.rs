//! One node's slot table: the owner of each slot, and the slots that are migrating or importing.
//!
//! Invariant: a slot is in the `Peer::slots` of its owner and of no other peer.
//! In Redis: `clusterAddSlot`, `clusterDelSlot`, `migrating_slots_to`, `importing_slots_from`,
//! `owner_not_claiming_slot`.

use super::owners::Owners;
use super::peer_ix::PeerIx;
use super::roster::Roster;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::{Slot, SlotSet};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The owner of every slot. Shared between snapshots until it changes.
#[derive(Clone, Debug)]
pub(super) struct SlotTable {
    owners: Arc<Owners>,
    assigned: u16,
    /// Slots that their owner has stopped claiming, which any node may therefore take.
    pub(super) unclaimed: Arc<SlotSet>,
    pub(super) migrating: BTreeMap<Slot, PeerIx>,
    pub(super) importing: BTreeMap<Slot, PeerIx>,
    /// Slots that this node or its master lost in this event loop iteration. The subscribers of their shard channels
    /// must be notified.
    pub(super) lost: Vec<Slot>,
}

impl SlotTable {
    pub(super) fn new(no_slots: Arc<SlotSet>) -> SlotTable {
        SlotTable {
            owners: Arc::new(Owners::unassigned()),
            assigned: 0,
            unclaimed: no_slots,
            migrating: BTreeMap::new(),
            importing: BTreeMap::new(),
            lost: Vec::new(),
        }
    }
    #[inline]
    pub(super) fn owner(&self, slot: Slot) -> Option<PeerIx> {
        self.owners.of(slot)
    }
    /// The runs of slots with one owner, by their first slots, ascending.
    pub(super) fn runs(&self) -> impl Iterator<Item = (Slot, Option<PeerIx>)> {
        self.owners.runs()
    }
    /// How many slots have an owner.
    pub(super) fn assigned(&self) -> u16 {
        self.assigned
    }
    /// Whether any node may take the slot, because it is unassigned or its owner has stopped claiming it.
    pub(super) fn is_unclaimed(&self, slot: Slot) -> bool {
        self.owner(slot).is_none() || self.unclaimed.contains(slot)
    }
    /// Whether all of `slots` are unassigned, and no slot at all is importing or unclaimed.
    pub(super) fn are_settled_and_free(&self, slots: &SlotSet) -> bool {
        self.is_settled() && self.owners.are_free(&slots.ranges())
    }
    /// Whether no slot is importing or unclaimed, so that config epochs alone decide ownership.
    pub(super) fn is_settled(&self) -> bool {
        self.importing.is_empty() && self.unclaimed.is_empty()
    }
    /// Records whether the slot's owner has stopped claiming it.
    pub(super) fn set_unclaimed(&mut self, slot: Slot, unclaimed: bool) {
        if self.unclaimed.contains(slot) != unclaimed {
            let set = Arc::make_mut(&mut self.unclaimed);
            if unclaimed {
                set.insert(slot)
            } else {
                set.remove(slot)
            };
        }
    }
    /// Ends all migrations.
    pub(super) fn close_all(&mut self) {
        self.migrating.clear();
        self.importing.clear();
    }

    /// Assigns an unassigned slot to `to`. A master's first slot makes it a target of replica migration, if any master
    /// has replicas.
    pub(super) fn bind(&mut self, roster: &mut Roster, slot: Slot, to: PeerIx) {
        debug_assert!(self.owner(slot).is_none(), "unbind first");
        self.assign(roster, slot, to);
    }

    fn assign(&mut self, roster: &mut Roster, slot: Slot, to: PeerIx) {
        Arc::make_mut(&mut self.owners).set(slot, Some(to));
        self.assigned += 1;
        let is_first_slot = !roster.get(to).owns_slots();
        Arc::make_mut(&mut roster.relations_mut(to).slots).insert(slot);
        roster.bits_mut(to).mark_slots(true);
        if is_first_slot && roster.iter().any(|(_, peer)| !peer.is_replica() && peer.has_replicas())
        {
            roster.bits_mut(to).insert(Flags::MIGRATE_TO);
        }
    }

    /// Assigns a slot to `to` and returns its previous owner.
    pub(super) fn reassign(
        &mut self,
        roster: &mut Roster,
        slot: Slot,
        to: PeerIx,
    ) -> Option<PeerIx> {
        let owner = self.owner(slot);
        if let Some(owner) = owner {
            self.remove_from_owner(roster, slot, owner);
        }
        self.assign(roster, slot, to);
        owner
    }

    /// Assigns the unassigned slots in `claim` to `to`. So if two lines of a `nodes.conf` list a slot, the first one
    /// wins.
    pub(super) fn restore(&mut self, roster: &mut Roster, claim: &Arc<SlotSet>, to: PeerIx) {
        let Some(first) = claim.iter().next() else { return };
        let ranges = claim.ranges();
        if !roster.get(to).owns_slots() && self.owners.are_free(&ranges) {
            // The usual case, in which all nodes that load the file share one slot set.
            self.assign(roster, first, to);
            let owners = Arc::make_mut(&mut self.owners);
            ranges.iter().for_each(|&range| owners.set_range(range, to));
            self.assigned += claim.len() - 1;
            roster.set_slots(to, claim.clone());
            return;
        }
        for slot in claim.iter().filter(|slot| self.owner(*slot).is_none()).collect::<Vec<_>>() {
            self.assign(roster, slot, to);
        }
    }

    /// Unassigns a slot and returns its previous owner.
    pub(super) fn unbind(&mut self, roster: &mut Roster, slot: Slot) -> Option<PeerIx> {
        let owner = self.owner(slot)?;
        self.remove_from_owner(roster, slot, owner);
        Arc::make_mut(&mut self.owners).set(slot, None);
        Some(owner)
    }

    /// Removes a slot from its owner's slot set and from the count, but not from `owners`.
    fn remove_from_owner(&mut self, roster: &mut Roster, slot: Slot, owner: PeerIx) {
        if is_own_shard(roster, owner) {
            self.lost.push(slot);
        }
        self.assigned -= 1;
        let slots = &mut roster.relations_mut(owner).slots;
        Arc::make_mut(slots).remove(slot);
        if slots.is_empty() {
            roster.clear_slots(owner);
        }
    }

    /// Unassigns all slots of a node.
    pub(super) fn unbind_all(&mut self, roster: &mut Roster, from: PeerIx) {
        if !roster.get(from).owns_slots() {
            return;
        }
        let is_my_shard = is_own_shard(roster, from);
        let slots = roster.get(from).slots().clone();
        roster.clear_slots(from);
        if is_my_shard {
            self.lost.extend(slots.iter());
        }
        Arc::make_mut(&mut self.owners).clear(from);
        self.assigned -= slots.len();
    }
}

/// Whether this node is `master` or one of its replicas. In Redis: `clusterGetNodesServingMySlots`.
fn is_own_shard(roster: &Roster, master: PeerIx) -> bool {
    master == PeerIx::MYSELF || roster.get(PeerIx::MYSELF).master() == Some(master)
}
