//! Changes a node's view of the cluster's members: adds and removes nodes, sets their roles, masters and addresses, and
//! keeps the blacklist of forgotten nodes.
//!
//! Invariant: `master` and `replicas` of two peers agree.
//! In Redis: `clusterDelNode`, `clusterSetNodeAsMaster`, `clusterNodeAddSlave`, `clusterSetMaster`,
//! `clusterBlacklistAddNode`. Spec: bus 1, 6, 8; failover 5.

use super::peer_ix::PeerIx;
use super::record::PeerRecord;
use super::{BusContext, Cluster, ClusterEffect};
use slotlab_common::model::message::Flags;
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::model::{Card, ServerEvent};
use slotlab_common::primitives::{Host, NodeId, Time};
use slotlab_context::io::Outbox;

/// How long gossip cannot bring back a node that was forgotten, in seconds.
const BLACKLIST_TTL_S: u64 = 60;

impl Cluster {
    /// A copy of the indices and IDs of all known nodes in hash order, for loops that modify the roster.
    pub(super) fn peers_in_hash_order(&self) -> Vec<(PeerIx, NodeId)> {
        self.roster.iter().map(|(ix, peer)| (ix, peer.id())).collect()
    }

    pub(super) fn add_peer(&mut self, flags: Flags, record: PeerRecord) -> PeerIx {
        let record = PeerRecord { saves_when_added: self.file.saves(), ..record };
        self.orphans = None;
        self.check_schedule.settled = false;
        self.check_schedule.invalidate();
        self.roster.add(flags, record)
    }

    /// Removes a node with its slots, failure reports, links and every other reference to it.
    pub(super) fn remove_peer(&mut self, removed: PeerIx, out: &mut Outbox) {
        debug_assert!(removed != PeerIx::MYSELF, "a node cannot forget itself");
        self.slots.unbind_all(&mut self.roster, removed);
        self.slots.migrating.retain(|_, to| *to != removed);
        self.slots.importing.retain(|_, from| *from != removed);
        self.reports.remove(&removed);
        for node in self.reports.keys().copied().collect::<Vec<_>>() {
            self.retain_reports(node, |report| report.by != removed);
        }
        self.suspected.remove(&removed);
        self.extensions.remove(removed);
        self.meeting.retain(|ix| *ix != removed);
        self.voted.remove(&removed);
        self.orphaned.remove(&removed);
        while let Some(replica) = self.roster.record(removed).first_replica {
            self.roster.remove_replica(replica);
        }
        self.leave_master(removed);
        self.manual.forget(removed);
        self.free_link(removed, out);
        self.free_inbound(removed, out);
        self.roster.remove(removed);
        self.check_schedule.invalidate();
        self.orphans = None;
    }

    /// Records `replica` as a replica of `master`.
    pub(super) fn attach_replica(&mut self, replica: PeerIx, master: PeerIx) {
        self.leave_master(replica);
        self.roster.add_replica(master, replica);
        if self.rules.shard_ids {
            self.set_shard(replica, self.shard(master));
        }
        self.roster.bits_mut(master).insert(Flags::MIGRATE_TO);
        self.orphans = None;
    }

    /// Detaches a replica from its master. A master that loses its last replica this way stops being a target of
    /// replica migration.
    fn leave_master(&mut self, replica: PeerIx) {
        let Some(master) = self.roster.remove_replica(replica) else { return };
        if !self.peer(master).has_replicas() {
            self.roster.bits_mut(master).remove(Flags::MIGRATE_TO);
        }
        self.orphans = None;
    }

    /// Flags a node as a master. Returns false if it already was one.
    pub(super) fn set_as_master(&mut self, node: PeerIx) -> bool {
        if self.roster.get(node).is_master() {
            return false;
        }
        if self.roster.get(node).master().is_some() {
            self.leave_master(node);
            if node != PeerIx::MYSELF {
                self.roster.bits_mut(node).insert(Flags::MIGRATE_TO);
            }
        }
        let bits = self.roster.bits_mut(node);
        bits.remove(Flags::REPLICA);
        bits.insert(Flags::MASTER);
        self.save_and_update_state();
        true
    }

    /// Flags a node as a replica and unassigns its slots. Its master may not be known yet.
    pub(super) fn set_as_replica(&mut self, node: PeerIx) {
        self.slots.unbind_all(&mut self.roster, node);
        let bits = self.roster.bits_mut(node);
        bits.remove(Flags::MASTER.with(Flags::MIGRATE_TO));
        bits.insert(Flags::REPLICA);
        self.save_and_update_state();
    }

    /// Stores a node's new address and clears `NOADDR`.
    pub(super) fn set_address(
        &mut self,
        node: PeerIx,
        ip: Option<Host>,
        port: u16,
        bus_port: u16,
        out: &mut Outbox,
    ) {
        let peer = self.peer(node).id();
        *self.roster.card_mut(node) = Card { node: peer, ip, port, bus_port };
        self.roster.bits_mut(node).remove(Flags::NOADDR);
        if let Some(ip) = ip {
            out.record_event(ServerEvent::AddressChanged { peer, ip, port });
        }
        self.address_changed(node);
    }

    /// Blacklists a node ID, so that gossip does not add the node again.
    pub(super) fn ban(&mut self, id: NodeId, cx: &BusContext<'_>) {
        let seconds =
            cx.config.number("cluster-blacklist-ttl").map_or(BLACKLIST_TTL_S, i64::unsigned_abs);
        self.blacklist.insert(id, cx.now.unix_s().saturating_add(seconds));
        self.announce_blacklist();
    }

    pub(super) fn expire_bans(&mut self, now: Time) {
        let before = self.blacklist.len();
        self.blacklist.retain(|_, until| *until >= now.unix_s());
        if self.blacklist.len() != before {
            self.announce_blacklist();
        }
    }

    /// Drops the cached header after a blacklist change, in versions whose packets carry the blacklist.
    fn announce_blacklist(&mut self) {
        if self.rules.forget_spreads {
            self.shared_header = None;
        }
    }

    pub(super) fn is_banned(&mut self, now: Time, id: &NodeId) -> bool {
        self.expire_bans(now);
        self.blacklist.contains_key(id)
    }

    /// Makes this node, which must own no slots, a replica of `master`. In Redis: `clusterSetMaster`.
    pub(super) fn become_replica_of(
        &mut self,
        master: PeerIx,
        why: ReplicaReason,
        cx: &mut BusContext<'_>,
    ) {
        assert!(master != PeerIx::MYSELF, "a node cannot be its own replica");
        assert!(self.me().slots().is_empty(), "a replica owns no slots");
        if self.me().is_master() {
            let bits = self.roster.bits_mut(PeerIx::MYSELF);
            bits.remove(Flags::MASTER.with(Flags::MIGRATE_TO));
            bits.insert(Flags::REPLICA);
            if !self.rules.replicated_setslot {
                self.slots.close_all();
            }
        }
        if !self.in_same_shard(PeerIx::MYSELF, master) {
            if self.rules.replicated_setslot {
                self.slots.close_all();
            }
            if self.rules.full_sync_for_new_shard {
                cx.others.require_full_sync();
            }
        }
        self.note_new_master(master, why, cx.out);
        self.attach_replica(PeerIx::MYSELF, master);
        self.todo.broadcast |= self.rules.announces_new_master;
        self.reset_election();
        if let Some(addr) = self.peer(master).client_addr() {
            ClusterEffect::Replicate { master: self.peer(master).id(), at: addr }.apply(cx);
        }
        self.manual.reset();
    }
}
