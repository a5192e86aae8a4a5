//! Applies the effects of the administrative `CLUSTER` subcommands to a node's view.
//!
//! The command handlers validate the arguments and produce the errors, so nothing is checked here. In Redis:
//! `clusterCommand`, `clusterReset`.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster, ClusterEffect};
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::model::{Epoch, ServerEvent};
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use slotlab_context::io::Outbox;
use slotlab_context::log::Level;

impl Cluster {
    /// `ADDSLOTS`: assigns these unassigned slots to this node.
    pub fn add_slots(&mut self, slots: &SlotSet) {
        self.slots.importing.retain(|slot, _| !slots.contains(*slot));
        self.slots.restore(&mut self.roster, &slots.clone().into(), PeerIx::MYSELF);
        self.save_and_update_state();
    }

    /// `DELSLOTS`: unassigns these slots in this node's view.
    pub fn del_slots(&mut self, slots: &SlotSet) {
        for slot in slots.iter() {
            self.slots.importing.remove(&slot);
            self.slots.unbind(&mut self.roster, slot);
        }
        self.save_and_update_state();
    }

    /// `FLUSHSLOTS`: unassigns all of this node's slots.
    pub fn flush_slots(&mut self) {
        self.slots.unbind_all(&mut self.roster, PeerIx::MYSELF);
        self.save_and_update_state();
    }

    /// SETSLOT MIGRATING.
    pub fn set_migrating(&mut self, slot: Slot, to: PeerIx) {
        self.slots.migrating.insert(slot, to);
        self.save_and_update_state();
    }

    /// SETSLOT IMPORTING.
    pub fn set_importing(&mut self, slot: Slot, from: PeerIx) {
        self.slots.importing.insert(slot, from);
        self.save_and_update_state();
    }

    /// SETSLOT STABLE.
    pub fn set_stable(&mut self, slot: Slot) {
        self.slots.migrating.remove(&slot);
        self.slots.importing.remove(&slot);
        self.save_and_update_state();
    }

    /// `SETSLOT NODE`: assigns the slot to `to`. A node that finishes an import bumps its config epoch so that the
    /// others accept its claim, and broadcasts it at once.
    pub fn set_slot_owner(&mut self, slot: Slot, to: PeerIx, cx: &mut BusContext<'_>) {
        self.log_topology(cx.out, |it| {
            format!("Assigning slot {slot} to node {}", it.label_in_shard(to))
        });
        if !cx.others.has_keys_in(slot) {
            self.slots.migrating.remove(&slot);
        }
        // Only a replicated SETSLOT runs on a replica.
        let my_master = self.me().master();
        if my_master == Some(to) {
            self.slots.importing.remove(&slot);
        }
        let old_owner = self.slots.reassign(&mut self.roster, slot, to);
        let source = my_master.unwrap_or(PeerIx::MYSELF);
        let lost_last_slot = old_owner == Some(source)
            && to != source
            && to != PeerIx::MYSELF
            && self.peer(source).slots().is_empty();
        if lost_last_slot && cx.config.allow_replica_migration {
            self.become_replica_of(to, ReplicaReason::LostItsSlots, cx);
        }
        if to == PeerIx::MYSELF && self.importing(slot).is_some() {
            if self.bump_epoch(cx.out).is_some() {
                cx.out.log.write(
                    Level::Warning,
                    format_args!("configEpoch updated after importing slot {slot}"),
                );
            }
            self.slots.importing.remove(&slot);
            self.broadcast_pong(cx);
        }
        self.save_and_update_state();
    }

    /// REPLICATE.
    pub fn replicate(&mut self, master: PeerIx, cx: &mut BusContext<'_>) {
        self.become_replica_of(master, ReplicaReason::Command, cx);
        self.save_and_update_state();
    }

    /// `FORGET`: removes a node, and blacklists it so that gossip cannot reintroduce it for a minute.
    pub fn forget(&mut self, peer: PeerIx, cx: &mut BusContext<'_>) {
        let id = self.peer(peer).id();
        self.ban(id, cx);
        self.remove_peer(peer, cx.out);
        cx.out.record_event(ServerEvent::Forgotten { peer: id });
        self.save_and_update_state();
    }

    /// `RESET`: makes this node a master without slots that knows no other node. If `hard`, also resets its epochs and
    /// node ID.
    pub fn reset(&mut self, hard: bool, cx: &mut BusContext<'_>) {
        if self.me().is_replica() {
            self.start_shard(cx);
            self.promote_peer(PeerIx::MYSELF, cx.out);
            ClusterEffect::BecomeMaster.apply(cx);
            ClusterEffect::Flush.apply(cx);
        }
        self.slots.close_all();
        self.manual.reset();
        for (peer, _) in self.peers_in_hash_order() {
            self.slots.unbind_all(&mut self.roster, peer);
        }
        for (peer, id) in self.peers_in_hash_order() {
            if peer != PeerIx::MYSELF {
                self.remove_peer(peer, cx.out);
                cx.out.record_event(ServerEvent::Forgotten { peer: id });
            }
        }
        if hard {
            self.current_epoch = Epoch(0);
            self.last_vote_epoch = Epoch(0);
            cx.out.log.write(Level::Warning, "configEpoch set to 0 via CLUSTER RESET HARD");
            let random_id = NodeId::random(cx.rng);
            let id =
                self.pins.as_mut().and_then(|it| it.reset_ids.pop_front()?).unwrap_or(random_id);
            self.roster.set_config_epoch(PeerIx::MYSELF, Epoch(0));
            self.roster.rename(PeerIx::MYSELF, id);
            self.start_shard(cx);
            cx.out.log.write(Level::Notice, format_args!("Node hard reset, now I'm {id}"));
            self.check_schedule.invalidate();
        }
        self.save_and_update_state();
    }

    /// SET-CONFIG-EPOCH.
    pub fn set_config_epoch(&mut self, epoch: Epoch, out: &mut Outbox) {
        out.log.write(
            Level::Warning,
            format_args!("configEpoch set to {epoch} via CLUSTER SET-CONFIG-EPOCH"),
        );
        self.roster.set_config_epoch(PeerIx::MYSELF, epoch);
        self.current_epoch = self.current_epoch.max(epoch);
        self.save_and_update_state();
    }

    /// BUMPEPOCH: the new epoch; None if this node's was the greatest already.
    pub fn bump_epoch_and_save(&mut self, out: &mut Outbox) -> Option<Epoch> {
        let bumped = self.bump_epoch(out);
        if bumped.is_some() {
            self.save();
            self.todo.broadcast |= self.rules.announces_new_master;
        }
        bumped
    }

    /// `DEBUG DROP-CLUSTER-PACKET-FILTER`: ignores incoming packets of this type number.
    pub fn drop_packets(&mut self, number: i64) {
        self.dropped_packet_type = Some(number);
    }

    /// DEBUG CLUSTERLINK KILL: closes the link to a node, the one from it, or both.
    pub fn kill_links(&mut self, peer: PeerIx, to: bool, from: bool, out: &mut Outbox) {
        if to {
            self.free_link(peer, out);
        }
        if from {
            self.free_inbound(peer, out);
        }
    }
}
