//! What one node remembers of another (and of itself): one row of its view.
//!
//! The row is in several tables (`bits`, `pulse`, `tie`, `record`, and some for what few have); a [`Peer`] reads them
//! as one.
//!
//! Invariants: exactly one of MASTER and REPLICA is set once the handshake is over; PFAIL and FAIL
//! exclude each other; `slots` holds exactly the slots that the owner table gives to this peer.
//! In Redis: `clusterNode` (cluster.h). Spec: bus 1.

use super::Roster;
use crate::bits::PeerBits;
use crate::peer_ix::PeerIx;
use crate::record::{BusLink, PeerRecord};
use crate::shapes::message::Flags;
use crate::shapes::{Card, Epoch};
use crate::stamp::Stamp;
use crate::tie::{Inbound, Outbound, Tie};
use crate::words::{Host, HostPort, NodeId, SlotSet};
use std::sync::Arc;

/// A master's opinion that a node has failed, heard through gossip.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FailureReport {
    /// Who said so.
    pub by: PeerIx,
    /// When it was last heard.
    pub at: Stamp,
}

/// What a node knows of one node of its cluster.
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
    fn tie(self) -> &'a Tie {
        self.roster.tie(self.ix)
    }
    #[inline]
    fn record(self) -> &'a PeerRecord {
        self.roster.record(self.ix)
    }

    /// Who it is and where.
    #[inline]
    pub(crate) fn card(self) -> &'a Arc<Card> {
        &self.record().card
    }
    /// Its id; random while the handshake lasts.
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

    /// Its flags.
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
    /// Whether a majority agreed that it failed.
    #[inline]
    pub fn has_failed(self) -> bool {
        self.flags().has(Flags::FAIL)
    }
    /// Whether its real id is not known yet.
    #[inline]
    pub fn in_handshake(self) -> bool {
        self.flags().has(Flags::HANDSHAKE)
    }

    /// When it last answered (or was last seen by others to answer).
    #[inline]
    pub fn pong_received(self) -> Stamp {
        self.roster.bits_table().pong_received(self.ix)
    }
    /// When the ping was sent that it has not yet answered.
    #[inline]
    pub fn ping_sent(self) -> Stamp {
        if self.is_awaited() { self.roster.pulse(self.ix).ping_sent } else { Stamp::NEVER }
    }
    /// Whether a ping is not answered.
    #[inline]
    pub fn is_awaited(self) -> bool {
        self.bits().is_awaited()
    }
    /// When anything last came from it.
    pub fn data_received(self) -> Stamp {
        self.roster.pulse(self.ix).data_received
    }
    /// When it became known.
    pub fn created(self) -> Stamp {
        self.record().created
    }
    /// When it was flagged FAIL.
    pub fn fail_time(self) -> Stamp {
        self.roster.fail_time(self.ix)
    }
    pub(crate) fn added(self) -> u32 {
        self.record().added
    }

    /// The epoch of its claim of slots; 0 for a replica.
    #[inline]
    pub fn config_epoch(self) -> Epoch {
        self.roster.pulse(self.ix).config_epoch
    }
    /// The replication offset it last told, in bytes.
    pub fn offset(self) -> u64 {
        self.roster.pulse(self.ix).offset
    }
    /// The slots it owns in this node's view.
    #[inline]
    pub fn slots(self) -> &'a Arc<SlotSet> {
        &self.tie().slots
    }
    /// Whether it owns any.
    #[inline]
    pub fn owns_slots(self) -> bool {
        self.bits().owns_slots()
    }
    /// Its master, if it is a replica of a known one.
    #[inline]
    pub fn master(self) -> Option<PeerIx> {
        self.tie().master
    }
    /// Its replicas, in the order in which this node learnt of them.
    pub fn replicas(self) -> impl Iterator<Item = PeerIx> + 'a {
        let roster = self.roster;
        let next = move |&ix: &PeerIx| roster.record(ix).next_replica;
        std::iter::successors(self.record().first_replica, next)
    }
    /// Whether it has any.
    pub fn has_replicas(self) -> bool {
        self.record().first_replica.is_some()
    }

    /// The connection this node opened to it.
    #[inline]
    pub fn link(self) -> Option<BusLink> {
        let Outbound { conn, up } = self.tie().outbound?;
        Some(BusLink { conn, up, created: self.record().outbound_created })
    }
    /// Whether this node has a connection to it, be it only half made.
    #[inline]
    pub fn is_linked(self) -> bool {
        self.bits().is_linked()
    }
    /// The connection it opened to this node.
    pub fn inbound(self) -> Option<BusLink> {
        let Inbound { conn, .. } = self.tie().inbound?;
        Some(BusLink { conn, up: true, created: self.record().inbound_created })
    }
    /// Whether `CLUSTER NODES` says `connected`: a link exists, be it only half made.
    pub fn shown_connected(self) -> bool {
        self.is_linked() || self.flags().has(Flags::MYSELF)
    }
}
