//! Restores the bus links of a large cluster that was already running before the simulation began.
//!
//! A pasted cluster should continue from the state in its text, not restart all its servers. A thousand nodes would
//! open a million connections, each starting with gossip about a tenth of the cluster, which takes minutes and teaches
//! nothing. So servers that share a `nodes.conf` (`Spec::shared_nodes_conf`) start at the same
//! instant, with their links already established.
//!
//! The first server's event creates the connections of all. Each server then has its own event, which changes only its
//! own tables and those of servers restored before it, so a caller can pause between these events.
//!
//! Invariant: a link is restored only if a normal connection attempt would have succeeded. A server that was down in
//! the pasted text, or that restarts later, connects normally.

use super::World;
use super::connection::{Connection, EndpointOwner, Phase};
use super::event_queue::Event;
use super::ids::Pid;
use super::runtime::RuntimeState;
use crate::node::io::{ConnId, Port};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::NodeId;
use std::collections::BTreeSet;
use std::net::SocketAddr;

/// How long Docker takes to start one of these servers, and the server to load its files, in microseconds. Both are the
/// averages for other servers.
pub(in crate::sim) const STARTING_US: u64 = 300_000;
pub(in crate::sim) const LOADING_US: u64 = 8000;

/// The progress of link restoration.
#[derive(Clone, Debug)]
pub(in crate::sim) struct LinkRestore {
    /// The first of the reserved connection numbers. There is one for each ordered pair of containers.
    first: u32,
    /// The number of containers when restoration began. Those added later are not included.
    count: u32,
    /// The servers whose links have been restored.
    done: BTreeSet<ContainerIx>,
}

impl LinkRestore {
    /// The reserved ID of the connection that `from` opens to `to`.
    fn number(&self, from: ContainerIx, to: ContainerIx) -> ConnId {
        ConnId((self.first + u32::from(from.0) * self.count + u32::from(to.0)) << 1)
    }
}

/// A server's outbound and inbound link with one peer.
struct Pair {
    peer: NodeId,
    outbound: Option<ConnId>,
    inbound: Option<(ConnId, [SocketAddr; 2])>,
}

impl World {
    /// Whether this is the first start of a server that was already running before the simulation began.
    pub(in crate::sim) fn was_already_running(&self, ix: ContainerIx) -> bool {
        let is_known = |ix| self.server(ix).is_some_and(|server| server.node_id.is_some());
        let is_first = self.runtime(ix).incarnation == 1 && self.spec.shared_nodes_conf.is_some();
        is_first
            && is_known(ix)
            && self.spec.container(ix).is_some_and(|container| !container.starts_stopped)
    }

    /// Schedules the restoration of a server's links for right after all servers that start at this instant.
    pub(in crate::sim) fn schedule_link_restore(&mut self, ix: ContainerIx) {
        if self.was_already_running(ix) && self.network.rules.is_empty() {
            self.event_queue.add(self.now, Event::RestoreLinks { ix });
        }
    }

    /// Restores a server's links, and adds links to it on the servers that were restored earlier.
    pub(in crate::sim) fn restore_links(&mut self, ix: ContainerIx) {
        let is_up = |other: &ContainerIx| {
            matches!(self.runtime(*other).state, RuntimeState::Serving(_))
                && self.was_already_running(*other)
        };
        if !is_up(&ix) {
            return;
        }
        let running: Vec<ContainerIx> = self.container_ixs().filter(is_up).collect();
        let mut restore = self.link_restore.take().unwrap_or_else(|| self.connect_all(&running));
        let mut pairs = Vec::with_capacity(running.len());
        for other in running.into_iter().filter(|other| *other != ix) {
            let (out, back) = (restore.number(ix, other), restore.number(other, ix));
            let exists =
                self.connections.get(out).is_some() || self.connections.get(back).is_some();
            if !exists {
                for (from, to, conn) in [(ix, other, out), (other, ix, back)] {
                    if let Some(connection) = self.restored_connection(from, to, conn) {
                        self.connections.insert(conn, connection);
                    }
                }
            }
            pairs.extend(self.pair(other, out, back));
            if !exists && restore.done.contains(&other) {
                let peer_links = self.pair(ix, back, out);
                self.take_links(other, peer_links);
            }
        }
        self.take_links(ix, pairs);
        restore.done.insert(ix);
        self.link_restore = Some(restore);
    }

    /// Creates the connections between all servers in `up`. It goes opener by opener, so that each server's tables are
    /// read once and each page of connections is written once.
    fn connect_all(&mut self, up: &[ContainerIx]) -> LinkRestore {
        let (first, count) = (self.connections.next, self.containers.len() as u32);
        self.connections.next += count * count;
        let restore = LinkRestore { first, count, done: BTreeSet::new() };
        for &from in up {
            let connect_to = |&to: &ContainerIx| {
                let conn = restore.number(from, to);
                Some((conn, self.restored_connection(from, to, conn)?))
            };
            let row: Vec<_> = up.iter().filter(|to| **to != from).filter_map(connect_to).collect();
            self.connections.insert_all(&row);
        }
        restore
    }

    /// Builds the established bus connection from one server to another, if the network allows it.
    fn restored_connection(
        &self,
        from: ContainerIx,
        to: ContainerIx,
        conn: ConnId,
    ) -> Option<Connection> {
        let ends = [from, to].map(|ix| EndpointOwner::Process(self.pid(ix)));
        let peer = self.runtime(to).node_id;
        let address = peer.and_then(|peer| self.node(from)?.cluster().bus_address(&peer));
        let opener = Pid { ix: from, incarnation: 1 };
        let dial = address.and_then(|address| self.build_dial(opener, conn, &address, Port::Bus));
        let Some((connection, None)) = dial.map(|dial| self.plan_connection(&dial)) else {
            return None;
        };
        let listens = self.listener(connection.namespaces[1], connection.acceptor_addr)
            == Some((to, Port::Bus));
        listens.then_some(Connection { ends, phase: Phase::Open, ..connection })
    }

    /// Collects a server's links with the peer `peer_ix`. `out` is the connection that the server opened, `back` the one
    /// that the peer opened.
    fn pair(&self, peer_ix: ContainerIx, out: ConnId, back: ConnId) -> Option<Pair> {
        let ends = |connection: &Connection| {
            [connection.peer_addr, connection.acceptor_addr].map(SocketAddr::V4)
        };
        Some(Pair {
            peer: self.runtime(peer_ix).node_id?,
            outbound: self.connections.get(out).map(|_| out),
            inbound: self.connections.get(back).map(|connection| (back.other(), ends(connection))),
        })
    }

    /// Gives the server `ix` the established links in `pairs`.
    fn take_links(&mut self, ix: ContainerIx, pairs: impl IntoIterator<Item = Pair>) {
        let (now, pid) = (self.clock(ix), self.pid(ix));
        if let Some((process, outbox)) = self.with_outbox(pid) {
            let node = process.node_mut();
            for Pair { peer, outbound, inbound } in pairs {
                if let Some(conn) = outbound {
                    node.restore_link(now, &peer, conn, &mut outbox.cards);
                }
                if let Some((conn, ends)) = inbound {
                    node.restore_inbound(now, &peer, conn, ends);
                }
            }
        }
    }
}
