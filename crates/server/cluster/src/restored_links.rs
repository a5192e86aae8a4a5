//! Links that were there before this process was watched.
//!
//! A world may begin with a cluster that has been up for long: then nobody connects, and nobody greets all others at
//! once. What a link looks like after a while is what is set here.
//! In Redis: nothing; this is what `clusterCron` and the first packets come to.

use super::Cluster;
use super::record::BusLink;
use super::stamp::Stamp;
use crate::context::io::ConnId;
use crate::shapes::Cards;
use crate::words::{HostPort, Millis, NodeId, Rng, Time};
use std::net::SocketAddr;

impl Cluster {
    /// The bus address of a node. `None` if the node or its address is unknown.
    pub fn bus_address(&self, peer: &NodeId) -> Option<HostPort> {
        let peer = self.peer(self.find(peer)?);
        Some(HostPort::new(peer.ip()?, peer.bus_port()))
    }

    /// Its link to a node that it knows is up. When that node last answered is drawn, within half a node timeout: so
    /// it is in a steady cluster, and the next pings are spread as there.
    #[doc(hidden)]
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
            self.wires.forget(attempt.conn);
        }
        self.rounds.invalidate();
        let silent = rng.below((timeout.0 / 2).max(1));
        let heard = Stamp::new(now.unix_ms().saturating_sub(silent));
        let roster = &mut self.roster;
        roster.set_link(ix, Some(BusLink { conn, up: true, created: heard }));
        roster.set_pong_received(ix, heard);
        roster.set_data_received(ix, heard);
        // From now on there is one card of it for all, not one for each who knows it.
        roster.number(ix, cards);
        self.wires.opened(conn, ix);
    }

    /// The link of a node that it knows, as the end that accepted it: `ends` are the other's address and its own.
    #[doc(hidden)]
    pub fn restore_inbound(
        &mut self,
        now: Time,
        peer: &NodeId,
        conn: ConnId,
        ends: [SocketAddr; 2],
    ) {
        let Some(ix) = self.find(peer) else { return };
        self.wires.accept(now, conn, ends);
        self.take_inbound(conn, ix);
    }
}
