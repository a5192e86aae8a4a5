//! Tracks a node's cluster bus connections and the peer that each belongs to.
//!
//! A node opens one connection to every peer (the outbound link) and accepts one from every peer. It sends its own
//! messages on the outbound link and only replies on the inbound one. An inbound connection is bound to a peer when its
//! first packet from a known node arrives.
//!
//! Invariants: every peer's `link` and `inbound` are listed here, and every listed connection with a peer is one of
//! those two.
//! In Redis: `clusterLink`, `clusterAcceptHandler`, `freeClusterLink`. Spec: bus 2.
//! Send buffers are in `outgoing`.

use super::outgoing::Outgoing;
use super::peer_ix::PeerIx;
use super::record::BusLink;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::primitives::{Host, HostPort, Time};
use slotlab_context::conn_table::ConnTable;
use slotlab_context::io::{ConnId, Outbox, Port};
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

/// The peer and direction of one bus connection.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct BusConnection {
    /// The peer at the other end; `None` until an inbound connection is identified.
    pub(super) peer: Option<PeerIx>,
    /// Whether this node opened it.
    pub(super) outbound: bool,
}

/// The remote address, local address and accept time of each inbound connection. Outbound ones do not need them. An
/// IPv4 entry, the usual kind, takes 14 bytes.
#[derive(Clone, Debug, Default)]
struct Accepted {
    v4: ConnTable<Ends<Ipv4Addr>>,
    others: BTreeMap<ConnId, Ends<IpAddr>>,
}

#[derive(Clone, Copy, Debug)]
struct Ends<T> {
    remote: T,
    local: T,
    since: Stamp,
}

impl Default for Ends<Ipv4Addr> {
    fn default() -> Ends<Ipv4Addr> {
        let nowhere = Ipv4Addr::UNSPECIFIED;
        Ends { remote: nowhere, local: nowhere, since: Stamp::NEVER }
    }
}

impl Accepted {
    fn get(&self, conn: ConnId) -> Option<Ends<IpAddr>> {
        let v4 = self.v4.get(conn).map(|Ends { remote, local, since }| Ends {
            remote: IpAddr::V4(remote),
            local: IpAddr::V4(local),
            since,
        });
        v4.or_else(|| self.others.get(&conn).copied())
    }
    fn insert(&mut self, conn: ConnId, Ends { remote, local, since }: Ends<IpAddr>) {
        match (remote, local) {
            (IpAddr::V4(remote), IpAddr::V4(local)) => {
                self.v4.insert(conn, Ends { remote, local, since });
            }
            (remote, local) => _ = self.others.insert(conn, Ends { remote, local, since }),
        }
    }
    fn remove(&mut self, conn: ConnId) {
        self.v4.remove(conn);
        self.others.remove(&conn);
    }
}

/// All connections of the bus that this node has.
#[derive(Clone, Debug, Default)]
pub(super) struct BusConnections {
    /// Read for every packet off the fast path, so the addresses are kept separately in `ends` to keep it small.
    /// Snapshots share both tables until a connection is added or removed.
    by_conn: Arc<ConnTable<BusConnection>>,
    ends: Arc<Accepted>,
    /// The number of inbound connections that are not bound to a peer yet.
    unbound_count: usize,
    pub(super) outgoing: Outgoing,
}

impl BusConnections {
    #[inline]
    pub(super) fn get(&self, conn: ConnId) -> Option<BusConnection> {
        self.by_conn.get(conn)
    }
    /// The number of connections that are bound to a peer.
    pub(super) fn bound_count(&self) -> usize {
        self.by_conn.len() - self.unbound_count
    }
    /// Clears the list of recent writes after a cron tick, except for connections that are not bound to a peer yet.
    pub(super) fn clear_written(&mut self) {
        let BusConnections { by_conn, outgoing, unbound_count, .. } = self;
        let is_unbound =
            |conn| by_conn.get(conn).is_some_and(|connection| connection.peer.is_none());
        outgoing.clear_written((*unbound_count != 0).then_some(is_unbound));
    }
    /// The address at the other end of an accepted connection.
    pub(super) fn remote(&self, conn: ConnId) -> Option<Host> {
        self.ends.get(conn).map(|ends| ends.remote.into())
    }
    /// This node's address on an accepted connection.
    pub(super) fn local(&self, conn: ConnId) -> Option<Host> {
        self.ends.get(conn).map(|ends| ends.local.into())
    }
    /// An inbound connection as a `BusLink`, created at the time when it was accepted.
    fn accepted_link(&self, conn: ConnId) -> Option<BusLink> {
        self.ends.get(conn).map(|ends| BusLink { conn, up: true, created: ends.since })
    }
    pub(super) fn opened(&mut self, conn: ConnId, peer: PeerIx) {
        let connection = BusConnection { peer: Some(peer), outbound: true };
        Arc::make_mut(&mut self.by_conn).insert(conn, connection);
    }
    /// Registers an accepted connection with its remote and local addresses. It is not bound to a peer yet.
    pub(super) fn accept(&mut self, now: Time, conn: ConnId, [remote, local]: [SocketAddr; 2]) {
        let ends = Ends { remote: remote.ip(), local: local.ip(), since: Stamp::from(now) };
        let connection = BusConnection { peer: None, outbound: false };
        Arc::make_mut(&mut self.by_conn).insert(conn, connection);
        Arc::make_mut(&mut self.ends).insert(conn, ends);
        self.unbound_count += 1;
    }
    fn bind(&mut self, conn: ConnId, peer: PeerIx) {
        if let Some(connection) = Arc::make_mut(&mut self.by_conn).get_mut(conn) {
            connection.peer = Some(peer);
            self.unbound_count -= 1;
        }
    }
    pub(super) fn remove(&mut self, conn: ConnId) {
        let removed = self.by_conn.get(conn);
        self.unbound_count -=
            usize::from(removed.is_some_and(|connection| connection.peer.is_none()));
        Arc::make_mut(&mut self.by_conn).remove(conn);
        Arc::make_mut(&mut self.ends).remove(conn);
        self.outgoing.remove(conn);
    }
}

impl Cluster {
    /// Opens this node's link to a peer.
    pub(super) fn open_link(&mut self, peer: PeerIx, ip: Host, now: Stamp, out: &mut Outbox) {
        let conn = out.connect(HostPort::new(ip, self.peer(peer).bus_port()), Port::Bus);
        self.roster.set_link(peer, Some(BusLink { conn, up: false, created: now }));
        self.connections.opened(conn, peer);
        self.check_schedule.invalidate();
    }

    /// Closes this node's link to a peer, if there is one; it is opened again at the next tick.
    pub(super) fn free_link(&mut self, peer: PeerIx, out: &mut Outbox) {
        if let Some(link) = self.peer(peer).link() {
            self.roster.set_link(peer, None);
            self.check_schedule.settled = false;
            self.connections.remove(link.conn);
            out.close(link.conn);
        }
    }

    /// Closes the connection a peer opened, if there is one.
    pub(super) fn free_inbound(&mut self, peer: PeerIx, out: &mut Outbox) {
        if let Some(link) = self.roster.relations_mut(peer).inbound.take() {
            self.connections.remove(link.conn);
            out.close(link.conn);
        }
    }

    /// Binds an inbound connection to `peer`, and closes the peer's previous one.
    pub(super) fn bind_inbound(&mut self, conn: ConnId, peer: PeerIx, out: &mut Outbox) {
        self.free_inbound(peer, out);
        self.take_inbound(conn, peer);
    }

    /// Like [`Cluster::bind_inbound`], for a peer that has no inbound connection yet.
    pub(super) fn take_inbound(&mut self, conn: ConnId, peer: PeerIx) {
        let from_its_ip =
            self.peer(peer).ip().is_some_and(|ip| self.connections.remote(conn) == Some(ip));
        match self.connections.accepted_link(conn) {
            Some(link) => self.roster.set_inbound(peer, link, from_its_ip),
            None => self.roster.relations_mut(peer).inbound = None,
        }
        self.connections.bind(conn, peer);
    }

    /// The `BusLink` of a connection, outbound or inbound.
    pub(super) fn link_of(&self, conn: ConnId) -> Option<BusLink> {
        let connection = self.connections.get(conn)?;
        match connection.peer {
            Some(peer) if connection.outbound => self.peer(peer).link(),
            Some(_) | None => self.connections.accepted_link(conn),
        }
    }

    /// Invalidates what was cached about a peer after its address changed or became unknown.
    pub(super) fn address_changed(&mut self, peer: PeerIx) {
        self.roster.set_from_peer_ip(peer, false);
        self.check_schedule.invalidate();
        self.check_schedule.settled = false;
    }

    /// Handles a connection that closed or failed to connect. The time of a pending ping is unchanged.
    pub fn closed(&mut self, conn: ConnId) {
        let Some(connection) = self.connections.get(conn) else { return };
        self.connections.remove(conn);
        if let Some(peer) = connection.peer {
            if connection.outbound {
                self.roster.set_link(peer, None)
            } else {
                self.roster.relations_mut(peer).inbound = None
            }
            self.check_schedule.settled &= !connection.outbound;
        }
    }

    /// Handles an outbound link that has connected by sending a packet at once. A pending ping keeps its time, so that
    /// reconnecting does not hide a failure. In Redis: `clusterLinkConnectHandler`.
    pub fn connected(&mut self, conn: ConnId, cx: &mut BusContext<'_>) {
        let Some(peer) = self.connections.get(conn).and_then(|connection| connection.peer) else {
            return;
        };
        let has_backlog = self.connections.outgoing.has_unsent(conn);
        if has_backlog {
            self.send_first_packet(peer, cx);
        }
        let link = self.peer(peer).link().map(|link| BusLink { up: true, ..link });
        self.roster.set_link(peer, link);
        if has_backlog {
            self.connections.outgoing.write(conn, cx.out)
        } else {
            self.send_first_packet(peer, cx)
        }
    }

    /// Registers an inbound connection, whoever it comes from. In Redis: `clusterAcceptHandler`.
    pub fn accepted(&mut self, now: Time, conn: ConnId, peer: SocketAddr, local: SocketAddr) {
        self.connections.accept(now, conn, [peer, local]);
    }
}
