//! Sets up bus links as already established, for a simulation that starts with a long-running cluster.
//!
//! The nodes then do not all connect to and ping each other at the start.
//! Redis has no equivalent: this is the state that `clusterCron` and the first packets would reach.

use super::Cluster;
use super::record::BusLink;
use super::stamp::Stamp;
use slotlab_common::model::Cards;
use slotlab_common::primitives::{HostPort, Millis, NodeId, Rng, Time};
use slotlab_context::io::ConnId;
use std::net::SocketAddr;

impl Cluster {
    /// The bus address of a node. `None` if the node or its address is unknown.
    pub fn bus_address(&self, peer: &NodeId) -> Option<HostPort> {
        let peer = self.peer(self.find(peer)?);
        Some(HostPort::new(peer.ip()?, peer.bus_port()))
    }

    /// Installs an established outbound link to a known peer. Its last pong gets a random time within the past half
    /// node timeout, so that the next pings are spread out as in a stable cluster.
    pub fn restore_link(
        &mut self,
        now: Time,
        peer: &NodeId,
        conn: ConnId,
        timeout: Millis,
        rng: &mut Rng,
        cards: &mut Cards,
    ) {
        let Some(ix) = self.find(peer) else { return };
        // A node that came up earlier is already connecting. The end of that attempt must not end this link.
        if let Some(attempt) = self.peer(ix).link() {
            self.connections.remove(attempt.conn);
        }
        self.check_schedule.invalidate();
        let silence_ms = rng.below((timeout.0 / 2).max(1));
        let last_pong = Stamp::new(now.unix_ms().saturating_sub(silence_ms));
        let roster = &mut self.roster;
        roster.set_link(ix, Some(BusLink { conn, up: true, created: last_pong }));
        roster.set_pong_received(ix, last_pong);
        roster.set_data_received(ix, last_pong);
        // Intern the peer's ID and address, so that all nodes share one copy.
        roster.number(ix, cards);
        self.connections.opened(conn, ix);
    }

    /// Installs an established inbound link from a known peer. `ends` holds the remote address, then the local one.
    pub fn restore_inbound(
        &mut self,
        now: Time,
        peer: &NodeId,
        conn: ConnId,
        ends: [SocketAddr; 2],
    ) {
        let Some(ix) = self.find(peer) else { return };
        self.connections.accept(now, conn, ends);
        self.take_inbound(conn, ix);
    }
}
