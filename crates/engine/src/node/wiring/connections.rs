//! Replies to clients and closes their connections. A client may be a replica, so both the client and the replication
//! subsystem are updated.
//!
//! In Redis: `freeClient`, `writeToClient` (networking.c).

use crate::node::Node;
use crate::node::clients::Client;
use crate::node::io::{ConnId, Effect, Outbox};
use slotlab_common::model::Cards;
use slotlab_common::model::profile::Section;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::{NodeId, Reply, Time};
use std::net::SocketAddr;

impl Node {
    /// Answers a client, in its protocol.
    pub(in crate::node) fn reply(
        &mut self,
        now: Time,
        conn: ConnId,
        reply: Reply,
        out: &mut Outbox,
    ) {
        let reply = if self.profile.has_catalog() { self.adapt_reply(conn, reply) } else { reply };
        self.in_clients(now, out, |clients, cx| clients.reply(conn, reply, cx));
    }

    /// Translates an error to this server version's wording, and adds the reply's size to the client's output bytes.
    fn adapt_reply(&mut self, conn: ConnId, reply: Reply) -> Reply {
        let translated =
            reply.as_error().and_then(|text| self.profile.translate(Section::Errors, text));
        let reply = translated.map_or(reply, |lines| Reply::error(lines.concat()));
        if let Some(client) = self.clients.get_mut(conn) {
            client.details.bytes_out += reply.encoded_len(client.protocol);
        }
        reply
    }

    /// Closes a client's connection from the server side. Replies already sent still arrive.
    pub(in crate::node) fn disconnect(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        let (_, mut others, mut cx) = self.subsystems(now, out);
        others.disconnect(conn, &mut cx);
    }

    /// Buffers output that the kernel did not accept: it took only `written` bytes of the first item of `unsent`, and
    /// none of the rest.
    pub(in crate::node) fn client_unsent(
        &mut self,
        conn: ConnId,
        unsent: Vec<ClientData>,
        written: u64,
    ) {
        let bytes = unsent.iter().map(ClientData::wire_len).sum::<u64>() - written;
        self.replication.record_unsent(conn, bytes);
        self.clients.requeue_unsent(conn, unsent, bytes);
    }

    /// Resumes sending to a client whose kernel send buffer has space again.
    pub(in crate::node) fn client_writable(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        self.replication.record_unsent(conn, 0);
        self.clients.writable(now, conn, out);
        if self.clients.get(conn).is_some_and(Client::is_done) {
            self.disconnect(now, conn, out);
        }
    }

    /// The number of bus connections, assuming an inbound and an outbound link for every other node. In Redis:
    /// `getClusterConnectionsCount`.
    pub(in crate::node) fn bus_connections(&self) -> usize {
        if self.config.cluster_enabled {
            2 * self.cluster.known_count().saturating_sub(1)
        } else {
            0
        }
    }

    /// Closes a connection and discards the output that has not been passed to the kernel yet.
    pub(in crate::node) fn close_at_once(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        out.effects
            .retain(|effect| !matches!(effect, Effect::SendClient { conn: to, .. } if *to == conn));
        self.aborted.push(conn);
        self.disconnect(now, conn, out);
    }

    /// The connections closed at once by the last input or `before_sleep`. A caller that has taken replies from the
    /// outbox earlier in the round must discard those to them.
    pub(crate) fn take_aborted(&mut self) -> Vec<ConnId> {
        std::mem::take(&mut self.aborted)
    }

    /// Sets up the outbound bus link to a known node as if it had been connected for a long time.
    pub fn restore_link(&mut self, now: Time, peer: &NodeId, conn: ConnId, cards: &mut Cards) {
        let timeout = self.config.cluster_node_timeout;
        self.cluster.restore_link(now, peer, conn, timeout, &mut self.rng, cards);
    }

    /// Sets up the inbound bus link from a known node as if it had been connected for a long time. `ends` are the
    /// peer's address and the local one.
    pub fn restore_inbound(
        &mut self,
        now: Time,
        peer: &NodeId,
        conn: ConnId,
        ends: [SocketAddr; 2],
    ) {
        self.cluster.restore_inbound(now, peer, conn, ends);
    }
}
