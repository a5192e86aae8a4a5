//! Read-only accessors for a node's view of the cluster, used by commands, replication and the web page.

use super::failure::REPORT_VALIDITY;
use super::peer_ix::PeerIx;
use super::record::BusLink;
use super::roster::Peer;
use super::stamp::Stamp;
use super::{Cluster, Counters};
use slotlab_common::model::Epoch;
use slotlab_common::model::topology::{Address, NodeLine, OpenSlot, SlotDirection, Topology};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, NodeId, Slot, Time};

/// One connection of the bus, as `CLUSTER LINKS` lists it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LinkRow {
    /// The node at the other end.
    pub peer: PeerIx,
    /// Whether this node opened it.
    pub outbound: bool,
    /// The connection.
    pub link: BusLink,
}

impl Cluster {
    /// The node's own id.
    pub fn myself(&self) -> NodeId {
        self.last_header().map_or_else(|| self.me().id(), |header| header.sender)
    }
    /// This node's own entry.
    #[inline]
    pub fn me(&self) -> Peer<'_> {
        self.roster.get(PeerIx::MYSELF)
    }
    /// The entry of a known node. `ix` must come from this `Cluster`.
    #[inline]
    pub fn peer(&self, ix: PeerIx) -> Peer<'_> {
        self.roster.get(ix)
    }
    /// The node with this id, if it is known.
    #[inline]
    pub fn find(&self, id: &NodeId) -> Option<PeerIx> {
        self.roster.find(id)
    }
    /// All known nodes in `CLUSTER NODES` order, including this one, failed ones and those in
    /// handshake.
    pub fn peers(&self) -> impl Iterator<Item = (PeerIx, Peer<'_>)> {
        self.roster.iter()
    }
    /// How many nodes are known (`cluster_known_nodes`).
    pub fn known_count(&self) -> usize {
        self.roster.len()
    }
    /// The owner of `slot`, or `None` if it is unassigned.
    #[inline]
    pub fn owner(&self, slot: Slot) -> Option<PeerIx> {
        self.slots.owner(slot)
    }
    /// How many slots have an owner (`cluster_slots_assigned`).
    pub fn assigned_count(&self) -> u16 {
        self.slots.assigned()
    }
    /// The target node, if `slot` is in the `MIGRATING` state here.
    #[inline]
    pub fn migrating(&self, slot: Slot) -> Option<PeerIx> {
        self.slots.migrating.get(&slot).copied()
    }
    /// The source node, if `slot` is in the `IMPORTING` state here.
    #[inline]
    pub fn importing(&self, slot: Slot) -> Option<PeerIx> {
        self.slots.importing.get(&slot).copied()
    }
    /// Slots being migrated and their targets, ascending.
    pub fn all_migrating(&self) -> impl Iterator<Item = (Slot, PeerIx)> {
        self.slots.migrating.iter().map(|(&slot, &to)| (slot, to))
    }
    /// Slots being imported and their sources, ascending.
    pub fn all_importing(&self) -> impl Iterator<Item = (Slot, PeerIx)> {
        self.slots.importing.iter().map(|(&slot, &from)| (slot, from))
    }
    /// Whether `cluster_state` is `ok`.
    pub fn state_ok(&self) -> bool {
        self.state.ok
    }
    /// The number of masters with slots when the state was last computed (`cluster_size`).
    pub fn size(&self) -> u32 {
        self.state.size
    }
    /// The greatest epoch this node has seen.
    pub fn current_epoch(&self) -> Epoch {
        self.current_epoch
    }
    /// The epoch in which this node last voted (`lastVoteEpoch`).
    pub fn last_vote_epoch(&self) -> Epoch {
        self.last_vote_epoch
    }
    /// The epoch `CLUSTER NODES` shows for a node: its master's, if it is a replica of a known one.
    pub fn shown_epoch(&self, ix: PeerIx) -> Epoch {
        let peer = self.peer(ix);
        match peer.master() {
            Some(master) if peer.is_replica() => self.peer(master).config_epoch(),
            _ => peer.config_epoch(),
        }
    }
    /// Whether this node is a replica.
    pub fn is_replica(&self) -> bool {
        self.me().is_replica()
    }
    /// The id of this node's master, if it is a replica and knows it.
    pub fn my_master(&self) -> Option<NodeId> {
        self.me().master().map(|master| self.peer(master).id())
    }
    /// The line of `CLUSTER NODES` about a node.
    pub fn node_line(&self, ix: PeerIx) -> NodeLine {
        let peer = self.peer(ix);
        NodeLine {
            id: peer.id(),
            address: Address {
                ip: peer.ip().map_or_else(String::new, |ip| ip.to_string()),
                port: peer.port(),
                bus_port: peer.bus_port(),
                hostname: peer.hostname().map(|name| name.to_string()),
            },
            flags: peer.flags(),
            master: peer.master().map(|master| self.peer(master).id()),
            ping_sent: peer.ping_sent().ms(),
            pong_received: if ix == PeerIx::MYSELF && self.rules.own_pong_is_zero {
                0
            } else {
                peer.pong_received().ms()
            },
            config_epoch: self.shown_epoch(ix),
            connected: peer.shown_connected(),
            slots: (**peer.slots()).clone(),
            open_slots: if ix == PeerIx::MYSELF { self.open_slots() } else { Vec::new() },
        }
    }
    /// All lines of `CLUSTER NODES`, in order.
    pub fn topology(&self) -> Topology {
        Topology { nodes: self.peers().map(|(ix, _)| self.node_line(ix)).collect() }
    }
    /// The open slots, ascending. A slot that is both migrating and importing is shown as migrating.
    fn open_slots(&self) -> Vec<OpenSlot> {
        let id = |peer| self.peer(peer).id();
        let outgoing =
            self.all_migrating().map(|(slot, to)| (slot, SlotDirection::Migrating, id(to)));
        let incoming = self.all_importing().filter(|&(slot, _)| self.migrating(slot).is_none());
        let incoming = incoming.map(|(slot, from)| (slot, SlotDirection::Importing, id(from)));
        let mut open: Vec<OpenSlot> = outgoing
            .chain(incoming)
            .map(|(slot, direction, peer)| OpenSlot { slot, direction, peer })
            .collect();
        open.arrange_by(|open| open.slot);
        open
    }
    /// Packets sent and received.
    pub fn counters(&self) -> &Counters {
        &self.counters
    }
    /// The number of failure reports about node `ix` that are no older than twice `timeout`. Pass
    /// `cluster-node-timeout`.
    pub fn failure_reports(&self, now: Time, ix: PeerIx, timeout: Millis) -> usize {
        let (now, max_age) = (Stamp::from(now), REPORT_VALIDITY * timeout.0);
        self.reports_about(ix).iter().filter(|report| now.since(report.at) <= max_age).count()
    }
    /// The bus links, in the order of [`Cluster::peers`], with each node's outbound link first.
    pub fn links(&self) -> impl Iterator<Item = LinkRow> {
        self.roster.iter().flat_map(|(peer, entry)| {
            let row = move |outbound: bool, link: BusLink| LinkRow { peer, outbound, link };
            let out = entry.link().map(|link| row(true, link));
            out.into_iter().chain(entry.inbound().map(|link| row(false, link)))
        })
    }

    /// Whether `DEBUG DROP-CLUSTER-PACKET-FILTER` is in effect.
    pub fn drops_packets(&self) -> bool {
        self.dropped_packet_type.is_some_and(|kind| 0 <= kind)
    }
    /// Whether a manual failover is under way here (`mf_end`).
    pub fn in_manual_failover(&self) -> bool {
        self.manual.is_pending()
    }
    /// When a manual failover's pause of writes ends at the latest, in Unix milliseconds.
    pub fn pause_end_ms(&self) -> u64 {
        self.manual.pause_end_ms()
    }
    /// Whether commands that may write wait because a manual failover is under way.
    pub fn writes_paused(&self, now: Time) -> bool {
        self.manual.writes_paused(now)
    }
}
