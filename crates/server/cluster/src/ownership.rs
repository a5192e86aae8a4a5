//! Updates slot ownership from the slots that other nodes claim in their packets.
//!
//! The claim with the greater config epoch wins, and an equal epoch never takes a slot from its owner. A slot in the
//! `IMPORTING` state ignores claims, except in versions that replicate `CLUSTER SETSLOT`. A claim that is older than
//! what this node knows is answered with an UPDATE.
//!
//! In Redis: `clusterUpdateSlotsConfigWith`, `clusterSendUpdate`. Spec: epochs 4 and 5.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster, ClusterEffect};
use slotlab_common::model::message::Header;
use slotlab_common::model::server_event::{ReplicaReason, Role};
use slotlab_common::model::{Epoch, ServerEvent};
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use slotlab_context::io::Outbox;
use std::sync::Arc;

/// The slots that changed owner when a claim was applied.
struct ReassignedSlots {
    /// Slots that went to the claimant.
    taken: SlotSet,
    /// How many of them belonged to this node (if it is a master) or to its master.
    from_my_master: u16,
    /// The taken slots that belonged to this node itself.
    mine: SlotSet,
}

impl Cluster {
    /// Compares the slots in a packet with those this node knows, and settles the difference.
    pub(super) fn note_claim(&mut self, sender: PeerIx, header: &Header, cx: &mut BusContext<'_>) {
        let peer = self.peer(sender);
        let Some(owner) = (if peer.is_master() { Some(sender) } else { peer.master() }) else {
            return;
        };
        if !self.claim_differs(owner, &header.slots) {
            return;
        }
        if owner == sender {
            self.log_topology(cx.out, |it| {
                format!(
                    "Mismatch in topology information for sender node {}",
                    it.label_in_shard(sender)
                )
            });
            self.apply_claim(sender, header.config_epoch, &header.slots, cx);
        }
        if let Some(newer) = self.newer_owner(sender, header) {
            let (peer, owner) = (header.sender, self.peer(newer).id());
            cx.out.record_event(ServerEvent::StaleClaim { peer, owner });
            self.send_update(sender, newer, cx);
        }
    }

    /// Handles an UPDATE message, which carries a newer config epoch and slots for `node`.
    pub(super) fn on_update(
        &mut self,
        node: &NodeId,
        epoch: Epoch,
        slots: &Arc<SlotSet>,
        cx: &mut BusContext<'_>,
    ) {
        let Some(node) = self.find(node) else { return };
        if node == PeerIx::MYSELF || self.peer(node).config_epoch() >= epoch {
            return;
        }
        if self.promote_peer(node, cx.out) {
            cx.out.record_event(ServerEvent::RoleSeen {
                peer: self.peer(node).id(),
                role: Role::Master,
            });
        }
        self.roster.set_config_epoch(node, epoch);
        self.save_and_fsync();
        self.apply_claim(node, epoch, slots, cx);
    }

    /// Applies a master's slot claim. If this node or its master loses its last slot, this node may become a replica of
    /// the claimant; otherwise it deletes its keys in the lost slots. In Redis: `clusterUpdateSlotsConfigWith`.
    fn apply_claim(
        &mut self,
        claimant: PeerIx,
        epoch: Epoch,
        slots: &Arc<SlotSet>,
        cx: &mut BusContext<'_>,
    ) {
        if claimant == PeerIx::MYSELF {
            return;
        }
        let me = self.me();
        let my_master = if me.is_master() { Some(PeerIx::MYSELF) } else { me.master() };
        if self.rules.replicated_setslot {
            let newly_claimed = slots.without(self.peer(claimant).slots());
            let taken = newly_claimed
                .iter()
                .filter(|&slot| self.claim_wins(slot, self.owner(slot), epoch))
                .collect();
            self.close_moved_slots(claimant, &taken, cx.out);
        }
        let changes = self.rebind(claimant, epoch, slots, my_master);
        if !changes.taken.is_empty() {
            self.redirect_open_slots(claimant, cx.out);
        }
        self.share_claim(claimant, slots);
        self.note_moved(claimant, epoch, &changes, cx.out);
        if self.rules.takes_abandoned_slots {
            self.take_abandoned_slots(claimant, cx);
        }
        if changes.from_my_master > 0
            && self.should_follow_claimant(my_master, claimant, slots, &changes, cx)
        {
            let why = if my_master == Some(PeerIx::MYSELF) {
                ReplicaReason::LostItsSlots
            } else {
                ReplicaReason::MasterLostItsSlots
            };
            self.become_replica_of(claimant, why, cx);
            self.save_and_fsync();
            self.save_and_update_state();
        } else if let Some(top_master) = self.master_of_master() {
            self.become_replica_of(top_master, ReplicaReason::MasterIsReplica, cx);
        } else {
            for slot in changes
                .mine
                .iter()
                .filter(|&slot| self.rules.logs_topology && cx.others.has_keys_in(slot))
            {
                self.log_topology(cx.out, |it| {
                    format!(
                        "Deleting keys in dirty slot {slot} on node {}",
                        it.label_in_shard(PeerIx::MYSELF)
                    )
                });
            }
            ClusterEffect::DropKeys(&changes.mine).apply(cx);
        }
    }

    /// Whether this node becomes a replica of the claimant. Its shard must have no slots left, and
    /// `cluster-allow-replica-migration` must be on unless the change is a failover.
    fn should_follow_claimant(
        &self,
        my_master: Option<PeerIx>,
        claimant: PeerIx,
        claimed: &SlotSet,
        changes: &ReassignedSlots,
        cx: &BusContext<'_>,
    ) -> bool {
        my_master.is_some_and(|master| self.peer(master).slots().is_empty())
            && (cx.config.allow_replica_migration
                || self.in_same_shard(claimant, PeerIx::MYSELF)
                || claimed.len() == changes.from_my_master && !self.rules.replicated_setslot)
    }

    fn note_moved(
        &mut self,
        to: PeerIx,
        epoch: Epoch,
        changes: &ReassignedSlots,
        out: &mut Outbox,
    ) {
        let Some(first) = changes.taken.iter().next() else { return };
        let (to, count) = (self.peer(to).id(), u32::from(changes.taken.len()));
        out.record_event(ServerEvent::SlotsMoved { to, first, count, epoch });
        self.save_and_fsync();
        self.save_and_update_state();
    }

    /// Whether the claimed slots differ from those known for `owner`. If they are equal, the claimed `Arc` is stored,
    /// so that the next comparison is a pointer check.
    fn claim_differs(&mut self, owner: PeerIx, claimed: &Arc<SlotSet>) -> bool {
        let known = self.peer(owner).slots();
        if Arc::ptr_eq(known, claimed) {
            return false;
        }
        if known != claimed {
            return true;
        }
        self.share_claim(owner, claimed);
        false
    }

    fn share_claim(&mut self, owner: PeerIx, claimed: &Arc<SlotSet>) {
        // A node keeps its own `Arc`, which all others adopt. Otherwise a master and its replica would swap theirs
        // forever.
        if owner != PeerIx::MYSELF && self.peer(owner).slots() == claimed {
            self.roster.set_slots(owner, claimed.clone());
        }
    }

    /// Gives `claimant` the claimed slots that it wins, and marks those that it no longer claims as unclaimed.
    fn rebind(
        &mut self,
        claimant: PeerIx,
        epoch: Epoch,
        claimed: &SlotSet,
        my_master: Option<PeerIx>,
    ) -> ReassignedSlots {
        if let Some(changes) = self.rebind_whole(claimant, epoch, claimed, my_master) {
            return changes;
        }
        let mut changes =
            ReassignedSlots { taken: SlotSet::EMPTY, from_my_master: 0, mine: SlotSet::EMPTY };
        let held = self.peer(claimant).slots().clone();
        // A claim usually changes one or two of thousands of slots, so only the differences are visited.
        let unclaimed_held: Vec<Slot> =
            self.slots.unclaimed.iter().filter(|&s| held.contains(s)).collect();
        for slot in unclaimed_held.into_iter().filter(|&slot| claimed.contains(slot)) {
            self.slots.set_unclaimed(slot, false);
        }
        for slot in held.without(claimed).iter() {
            self.slots.set_unclaimed(slot, true);
        }
        for slot in claimed.without(&held).iter() {
            let owner = self.owner(slot);
            if !self.claim_wins(slot, owner, epoch) {
                continue;
            }
            changes.taken.insert(slot);
            changes.from_my_master += u16::from(owner.is_some() && owner == my_master);
            if owner == Some(PeerIx::MYSELF) {
                changes.mine.insert(slot);
            }
            self.slots.reassign(&mut self.roster, slot, claimant);
            self.slots.set_unclaimed(slot, false);
        }
        changes
    }

    /// The fast path of `rebind` for a claimant without slots that claims only unassigned slots (cluster creation) or
    /// exactly those of one other node (failover). Slot by slot, these two cases cost more than minutes of gossip.
    /// Returns `None` in any other case.
    fn rebind_whole(
        &mut self,
        claimant: PeerIx,
        epoch: Epoch,
        claimed: &SlotSet,
        my_master: Option<PeerIx>,
    ) -> Option<ReassignedSlots> {
        let first = claimed.iter().next().filter(|_| !self.peer(claimant).owns_slots())?;
        let owner = self.owner(first);
        let claims_all_of =
            |owner| self.slots.is_settled() && **self.peer(owner).slots() == *claimed;
        match owner {
            None if self.slots.are_settled_and_free(claimed) => {}
            Some(old) if claims_all_of(old) && self.claim_wins(first, owner, epoch) => {
                self.slots.unbind_all(&mut self.roster, old)
            }
            None | Some(_) => return None,
        }
        self.slots.restore(&mut self.roster, &claimed.clone().into(), claimant);
        Some(ReassignedSlots {
            taken: claimed.clone(),
            from_my_master: if owner.is_some() && owner == my_master { claimed.len() } else { 0 },
            mine: if owner == Some(PeerIx::MYSELF) { claimed.clone() } else { SlotSet::EMPTY },
        })
    }

    /// Whether a claim with config epoch `epoch` takes a slot from its current `owner`.
    fn claim_wins(&self, slot: Slot, owner: Option<PeerIx>, epoch: Epoch) -> bool {
        if self.importing(slot).is_some() && !self.rules.replicated_setslot {
            return false;
        }
        match owner {
            None => true,
            Some(owner) => {
                self.slots.unclaimed.contains(slot) || self.peer(owner).config_epoch() < epoch
            }
        }
    }

    /// The owner of the first slot in the header that belongs to another node with a greater config epoch.
    fn newer_owner(&self, sender: PeerIx, header: &Header) -> Option<PeerIx> {
        header.slots.without(self.peer(sender).slots()).iter().find_map(|slot| {
            let owner = self.owner(slot)?;
            let is_newer = self.peer(owner).config_epoch() > header.config_epoch;
            (is_newer && !self.slots.is_unclaimed(slot)).then_some(owner)
        })
    }

    /// The master of this node's master, if that is a replica of somebody else.
    fn master_of_master(&self) -> Option<PeerIx> {
        let me = self.me();
        let master = self.peer(me.master().filter(|_| me.is_replica())?);
        master.master().filter(|&top_master| master.is_replica() && top_master != PeerIx::MYSELF)
    }
}
