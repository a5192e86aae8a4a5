//! Tracks shard IDs. A master and its replicas share one and keep it across failovers. Redis 7.0 has none.
//!
//! In Redis: `updateShardId`, and the role change in `clusterProcessPacket`.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Header;
use slotlab_common::model::server_event::{ReplicaReason, Role};
use slotlab_common::primitives::NodeId;
use slotlab_context::log::Level::Notice;

impl Cluster {
    /// A node's shard ID. Until the node announces one, this is a unique placeholder: its node ID reversed.
    pub fn shard(&self, ix: PeerIx) -> NodeId {
        self.extensions.get(ix).and_then(|known| known.shard).unwrap_or_else(|| {
            let mut bytes = self.peer(ix).id().0;
            bytes.reverse();
            NodeId(bytes)
        })
    }

    /// Whether this version has shard IDs and the two nodes are in the same shard.
    pub(super) fn in_same_shard(&self, one: PeerIx, other: PeerIx) -> bool {
        self.rules.shard_ids && self.shard(one) == self.shard(other)
    }

    /// Moves a node into a shard, and its replicas with it.
    pub(super) fn set_shard(&mut self, ix: PeerIx, shard: NodeId) {
        let replicas: Vec<PeerIx> = self.peer(ix).replicas().collect();
        for member in replicas.into_iter().chain([ix]) {
            self.extensions.edit(member).shard = Some(shard);
        }
        self.shared_header = None;
    }

    /// Stores the shard ID that a node announces, and returns whether it changed. A replica keeps its master's instead.
    pub(super) fn learn_shard(&mut self, ix: PeerIx, shard: NodeId) -> bool {
        let is_changed = self.peer(ix).master().is_none() && self.shard(ix) != shard;
        if is_changed {
            self.set_shard(ix, shard);
        }
        is_changed
    }

    /// This node leaves its shard for a new one.
    pub(super) fn start_shard(&mut self, cx: &mut BusContext<'_>) {
        if self.rules.shard_ids {
            self.set_shard(PeerIx::MYSELF, NodeId::random(cx.rng));
            self.log_topology(cx.out, |it| {
                format!("Moving myself to a new shard {}.", it.shard(PeerIx::MYSELF))
            });
        }
    }

    /// Handles a master that announces itself as a replica, after either a failover or a move to another shard. Returns
    /// false if the packet is stale.
    pub(super) fn note_demotion(
        &mut self,
        sender: PeerIx,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) -> bool {
        let master = header.master.and_then(|id| self.find(&id));
        match master.filter(|&master| self.in_same_shard(master, sender)) {
            Some(_) if header.config_epoch < self.peer(sender).config_epoch() => return false,
            Some(PeerIx::MYSELF) if self.is_replica() => {}
            Some(master) => self.note_failover(sender, master, header, cx),
            None => self.log_shard_change(sender, master, cx),
        }
        true
    }

    /// Applies a failover inferred from `old` becoming a replica of `new` in the same shard: `new` gets its slots and
    /// config epoch.
    fn note_failover(
        &mut self,
        old: PeerIx,
        new: PeerIx,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) {
        let (slots, epoch) = (self.peer(old).slots().clone(), header.config_epoch);
        for slot in slots.iter() {
            self.slots.reassign(&mut self.roster, slot, new);
        }
        if self.promote_peer(new, cx.out) {
            cx.out.record_event(ServerEvent::RoleSeen {
                peer: self.peer(new).id(),
                role: Role::Master,
            });
        }
        if self.peer(new).config_epoch() < epoch {
            self.roster.set_config_epoch(new, epoch);
        }
        let (to, count) = (self.peer(new).id(), u32::from(slots.len()));
        if let Some(first) = slots.iter().next() {
            cx.out.record_event(ServerEvent::SlotsMoved { to, first, count, epoch });
        }
        if count != 0 || !self.rules.logs_topology {
            let how = if self.rules.logs_topology { " and failed over" } else { "" };
            let (shard, old, new) = (self.shard(old), self.label(old), self.label(new));
            cx.out.log.write(Notice, format_args!(
                "A failover occurred in shard {shard}; node {old} lost {count} slot(s){how} to node {new} with a config epoch of {epoch}"
            ));
        }
        self.redirect_open_slots(new, cx.out);
        if self.me().master() == Some(old) && new != PeerIx::MYSELF {
            self.become_replica_of(new, ReplicaReason::MasterIsReplica, cx);
        }
    }

    fn log_shard_change(&self, node: PeerIx, master: Option<PeerIx>, cx: &mut BusContext<'_>) {
        let (label, shard, count) =
            (self.label(node), self.shard(node), self.peer(node).slots().len());
        cx.out.log.write(Notice, format_args!(
            "Node {label} is no longer master of shard {shard}; removed all {count} slot(s) it used to own"
        ));
        if let Some(shard) = master.map(|master| self.shard(master)) {
            cx.out.log.write(Notice, format_args!("Node {label} is now part of shard {shard}"));
        }
    }

    /// CLUSTER REPLICATE NO ONE: a replica becomes an empty master in a shard of its own.
    pub fn leave_shard(&mut self, cx: &mut BusContext<'_>) {
        self.promote_peer(PeerIx::MYSELF, cx.out);
        super::ClusterEffect::BecomeMaster.apply(cx);
        super::ClusterEffect::Flush.apply(cx);
        self.slots.close_all();
        self.manual.reset();
        self.start_shard(cx);
        self.todo.broadcast = true;
    }
}
