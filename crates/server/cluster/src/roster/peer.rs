//! `Peer`, a read-only view of what one node knows about another node, or about itself.
//!
//! The data is split across several tables of the roster for cache efficiency; a [`Peer`] reads them as one row.
//!
//! Invariants: exactly one of MASTER and REPLICA is set once the handshake is over; PFAIL and FAIL
//! exclude each other; `slots` holds exactly the slots that the owner table gives to this peer.
//! In Redis: `clusterNode` (cluster.h). Spec: bus 1.

use super::Roster;
use crate::bits::PeerBits;
use crate::peer_ix::PeerIx;
use crate::record::{BusLink, PeerRecord};
use crate::relations::{Inbound, Outbound, PeerRelations};
use crate::stamp::Stamp;
use slotlab_common::model::message::Flags;
use slotlab_common::model::{Card, Epoch};
use slotlab_common::primitives::{Host, HostPort, NodeId, SlotSet};
use std::sync::Arc;

/// A master's report, received through gossip, that a node is `PFAIL` or `FAIL`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FailureReport {
    /// The reporting master.
    pub by: PeerIx,
    /// When the report was last received.
    pub at: Stamp,
}

/// One node's entry for a node that it knows, which may be itself. In Redis: `clusterNode`.
#[derive(Clone, Copy, Debug)]
pub struct Peer<'a> {
    roster: &'a Roster,
    ix: PeerIx,
}

impl<'a> Peer<'a> {
    #[inline]
    pub(crate) const fn new(roster: &'a Roster, ix: PeerIx) -> Peer<'a> {
        Peer { roster, ix }
    }
    #[inline]
    fn bits(self) -> PeerBits {
        self.roster.bits(self.ix)
    }
    #[inline]
    fn relations(self) -> &'a PeerRelations {
        self.roster.relations(self.ix)
    }
    #[inline]
    fn record(self) -> &'a PeerRecord {
        self.roster.record(self.ix)
    }

    /// The peer's ID and address.
    #[inline]
    pub(crate) fn card(self) -> &'a Arc<Card> {
        &self.record().card
    }
    /// The node ID. A random placeholder during the handshake.
    #[inline]
    pub fn id(self) -> NodeId {
        self.card().node
    }
    /// Its address, if known.
    pub fn ip(self) -> Option<Host> {
        self.card().ip
    }
    /// Its client port; 0 if unknown.
    pub fn port(self) -> u16 {
        self.card().port
    }
    /// Its bus port; 0 if unknown.
    pub fn bus_port(self) -> u16 {
        self.card().bus_port
    }
    /// Where its clients connect, if its address is known.
    pub fn client_addr(self) -> Option<HostPort> {
        Some(HostPort::new(self.ip()?, self.port()))
    }
    /// The hostname it announces.
    #[inline]
    pub fn hostname(self) -> Option<&'a Arc<str>> {
        self.roster.hostname(self.ix)
    }

    /// The flags shown by `CLUSTER NODES`.
    #[inline]
    pub fn flags(self) -> Flags {
        self.bits().flags()
    }
    /// Whether it is a master.
    #[inline]
    pub fn is_master(self) -> bool {
        self.flags().has(Flags::MASTER)
    }
    /// Whether it is a replica.
    #[inline]
    pub fn is_replica(self) -> bool {
        self.flags().has(Flags::REPLICA)
    }
    /// Whether the peer is flagged `FAIL`. `PFAIL` does not count.
    #[inline]
    pub fn has_failed(self) -> bool {
        self.flags().has(Flags::FAIL)
    }
    /// Whether the handshake is still in progress, so that the real ID is unknown.
    #[inline]
    pub fn in_handshake(self) -> bool {
        self.flags().has(Flags::HANDSHAKE)
    }

    /// When the peer last answered a ping, directly or according to gossip.
    #[inline]
    pub fn pong_received(self) -> Stamp {
        self.roster.bits_table().pong_received(self.ix)
    }
    /// When the outstanding ping was sent, or [`Stamp::NEVER`] if there is none.
    #[inline]
    pub fn ping_sent(self) -> Stamp {
        if self.is_ping_pending() { self.roster.activity(self.ix).ping_sent } else { Stamp::NEVER }
    }
    /// Whether a ping to the peer is outstanding.
    #[inline]
    pub fn is_ping_pending(self) -> bool {
        self.bits().is_ping_pending()
    }
    /// When a packet last arrived from the peer.
    pub fn data_received(self) -> Stamp {
        self.roster.activity(self.ix).data_received
    }
    /// When this entry was created.
    pub fn created(self) -> Stamp {
        self.record().created
    }
    /// When the peer was last flagged `FAIL`, or [`Stamp::NEVER`].
    pub fn fail_time(self) -> Stamp {
        self.roster.fail_time(self.ix)
    }
    /// How often `nodes.conf` had been written when the peer was added.
    pub(crate) fn saves_when_added(self) -> u32 {
        self.record().saves_when_added
    }

    /// The configuration epoch stored for the peer. For a replica, `CLUSTER NODES` shows its
    /// master's instead: see [`Cluster::shown_epoch`](crate::Cluster::shown_epoch).
    #[inline]
    pub fn config_epoch(self) -> Epoch {
        self.roster.activity(self.ix).config_epoch
    }
    /// The replication offset that the peer last announced, in bytes.
    pub fn offset(self) -> u64 {
        self.roster.activity(self.ix).offset
    }
    /// The slots it owns in this node's view.
    #[inline]
    pub fn slots(self) -> &'a Arc<SlotSet> {
        &self.relations().slots
    }
    /// Whether the peer owns any slots.
    #[inline]
    pub fn owns_slots(self) -> bool {
        self.bits().owns_slots()
    }
    /// Its master, if it is a replica of a known one.
    #[inline]
    pub fn master(self) -> Option<PeerIx> {
        self.relations().master
    }
    /// Its replicas, in the order in which this node learnt of them.
    pub fn replicas(self) -> impl Iterator<Item = PeerIx> + 'a {
        let roster = self.roster;
        let next = move |&ix: &PeerIx| roster.record(ix).next_replica;
        std::iter::successors(self.record().first_replica, next)
    }
    /// Whether the peer has any known replicas.
    pub fn has_replicas(self) -> bool {
        self.record().first_replica.is_some()
    }

    /// The connection this node opened to it.
    #[inline]
    pub fn link(self) -> Option<BusLink> {
        let Outbound { conn, up } = self.relations().outbound?;
        Some(BusLink { conn, up, created: self.record().outbound_created })
    }
    /// Whether an outbound link to the peer exists, even if it is still connecting.
    #[inline]
    pub fn is_linked(self) -> bool {
        self.bits().is_linked()
    }
    /// The connection it opened to this node.
    pub fn inbound(self) -> Option<BusLink> {
        let Inbound { conn, .. } = self.relations().inbound?;
        Some(BusLink { conn, up: true, created: self.record().inbound_created })
    }
    /// Whether `CLUSTER NODES` shows `connected`: an outbound link exists, or the peer is this
    /// node.
    pub fn shown_connected(self) -> bool {
        self.is_linked() || self.flags().has(Flags::MYSELF)
    }
}
