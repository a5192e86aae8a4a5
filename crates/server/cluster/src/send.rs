//! Builds bus packets and sends them to one peer or to all.
//!
//! A node sends on the outbound link that it opened; without one, the packet is silently dropped. Only direct replies,
//! such as the PONG to a PING, go back on the connection that the request came from.
//! In Redis: `clusterSendPing`, `clusterBroadcastPong`, `clusterBroadcastMessage`. Spec: bus 2, 7.

use super::peer_ix::PeerIx;
use super::roster::Peer;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use bytes::Bytes;
use slotlab_common::model::Message;
use slotlab_common::model::message::{Body, Flags, Header, HeaderCards, MessageKind};
use slotlab_context::io::{ConnId, Outbox};
use triomphe::Arc;

impl Cluster {
    /// Puts a packet on this node's link to a peer, if it has one.
    #[inline]
    pub(super) fn send_to(&mut self, peer: PeerIx, message: Arc<Message>, out: &mut Outbox) {
        let Some(link) = self.roster.relations(peer).outbound else { return };
        if link.up {
            self.write_packet(link.conn, message, out)
        } else {
            self.counters.count_sent(message.kind());
            self.count_bytes_sent(&message);
            self.connections.outgoing.wait_for_connection(link.conn, message);
        }
    }

    /// Sends a packet on an established connection, after any data that is queued there.
    #[inline(never)]
    fn write_packet(&mut self, conn: ConnId, message: Arc<Message>, out: &mut Outbox) {
        self.counters.count_sent(message.kind());
        self.count_bytes_sent(&message);
        if !self.connections.outgoing.queue_if_blocked(conn, &message, self.sent_at_last_sleep) {
            out.send_bus(conn, message);
        }
    }

    /// Sends a packet to all other nodes, except those in handshake.
    fn send_to_all(&mut self, message: &Arc<Message>, out: &mut Outbox) {
        for at in 0..self.roster.len() {
            let peer = self.roster.order()[at];
            if !self.roster.get(peer).flags().has(Flags::MYSELF.with(Flags::HANDSHAKE)) {
                self.send_to(peer, message.clone(), out);
            }
        }
    }

    fn packet(&mut self, body: Body, cx: &BusContext<'_>) -> Arc<Message> {
        let (header, cards) = self.next_header(cx);
        Arc::new(Message { header, body, cards })
    }

    /// Builds a MEET, PONG or (for any other `kind`) PING with a gossip section.
    #[inline(never)]
    fn build_heartbeat(&mut self, kind: MessageKind, cx: &mut BusContext<'_>) -> Arc<Message> {
        let mut packet = cx.out.scratch.packet(kind, self.next_header(cx));
        if let Body::Ping(section) | Body::Pong(section) | Body::Meet(section) = &mut packet.body {
            self.build_gossip(section, cx);
        }
        packet.shareable()
    }

    /// Sends a PING on the outbound link and records `ping_sent`.
    pub(super) fn send_ping(&mut self, to: PeerIx, cx: &mut BusContext<'_>) {
        let message = self.build_heartbeat(MessageKind::Ping, cx);
        self.roster.set_ping_sent(to, Stamp::from(cx.now));
        self.send_to(to, message, cx.out);
    }

    /// Sends the first packet on a new link: MEET if the node is flagged `MEET`, otherwise PING. A ping that is already
    /// pending keeps its time.
    pub(super) fn send_first_packet(&mut self, to: PeerIx, cx: &mut BusContext<'_>) {
        let outstanding = self.peer(to).ping_sent();
        if self.peer(to).flags().has(Flags::MEET) {
            let message = self.build_heartbeat(MessageKind::Meet, cx);
            self.send_to(to, message, cx.out);
        } else {
            self.send_ping(to, cx);
        }
        if outstanding.is_set() {
            self.roster.set_ping_sent(to, outstanding);
        }
        self.roster.bits_mut(to).remove(Flags::MEET);
    }

    /// Sends an unsolicited PONG on the outbound link, to spread this node's current state.
    fn send_pong(&mut self, to: PeerIx, cx: &mut BusContext<'_>) {
        let message = self.build_heartbeat(MessageKind::Pong, cx);
        self.send_to(to, message, cx.out);
    }

    /// Replies with a PONG or PING on the connection that the request came from.
    pub(super) fn reply(&mut self, conn: ConnId, kind: MessageKind, cx: &mut BusContext<'_>) {
        let message = self.build_heartbeat(kind, cx);
        self.write_packet(conn, message, cx.out);
    }

    /// Sends an UPDATE with the config epoch and slots of `about` to a node whose claim is stale.
    pub(super) fn send_update(&mut self, to: PeerIx, about: PeerIx, cx: &mut BusContext<'_>) {
        let owner = self.peer(about);
        let body = Body::Update {
            node: owner.id(),
            config_epoch: owner.config_epoch(),
            slots: owner.slots().without(&self.slots.unclaimed).into(),
        };
        let message = self.packet(body, cx);
        self.send_to(to, message, cx.out);
    }

    /// Sends a packet without gossip to all nodes.
    pub(super) fn broadcast(&mut self, body: Body, cx: &mut BusContext<'_>) {
        let message = self.packet(body, cx);
        self.send_to_all(&message, cx.out);
    }

    /// Sends a failover vote request to all nodes.
    pub(super) fn broadcast_auth_request(&mut self, force_ack: bool, cx: &mut BusContext<'_>) {
        let header = Header { force_ack, ..self.header(cx) }.into();
        let message =
            Arc::new(Message { header, body: Body::AuthRequest, cards: HeaderCards::default() });
        self.send_to_all(&message, cx.out);
    }

    /// Sends one packet to one node.
    pub(super) fn send_plain(&mut self, to: PeerIx, body: Body, cx: &mut BusContext<'_>) {
        let message = self.packet(body, cx);
        self.send_to(to, message, cx.out);
    }

    /// Sends a PONG to all linked nodes, to spread a change of this node's role or slots.
    pub(super) fn broadcast_pong(&mut self, cx: &mut BusContext<'_>) {
        self.pong_all(|_, _| true, cx);
    }

    /// Sends a PONG, which carries the replication offset, to this node's replicas and its master's other replicas.
    pub(super) fn broadcast_pong_to_local_replicas(&mut self, cx: &mut BusContext<'_>) {
        self.pong_all(
            |me, peer| {
                let follows = |master| peer.is_replica() && peer.master() == Some(master);
                follows(PeerIx::MYSELF) || me.master().is_some_and(follows)
            },
            cx,
        );
    }

    /// Sends a PONG to each linked peer for which the predicate, given this node and the peer, is true.
    fn pong_all(&mut self, is_recipient: fn(Peer<'_>, Peer<'_>) -> bool, cx: &mut BusContext<'_>) {
        for at in 0..self.roster.len() {
            let ix = self.roster.order()[at];
            let peer = self.peer(ix);
            let is_other_member = !peer.flags().has(Flags::MYSELF.with(Flags::HANDSHAKE));
            if is_other_member && peer.is_linked() && is_recipient(self.me(), peer) {
                self.send_pong(ix, cx);
            }
        }
    }

    /// Forwards a Pub/Sub message: to all nodes for `PUBLISH`, or to this shard's nodes for `SPUBLISH`.
    pub fn publish(
        &mut self,
        channel: Bytes,
        message: Bytes,
        shard: bool,
        cx: &mut BusContext<'_>,
    ) {
        if !shard {
            return self.broadcast(Body::Publish { channel, message, shard }, cx);
        }
        let me = self.me();
        let shard_master = me.master().unwrap_or(PeerIx::MYSELF);
        let mut shard_nodes = vec![shard_master];
        shard_nodes.extend(self.peer(shard_master).replicas());
        let packet = self.packet(Body::Publish { channel, message, shard }, cx);
        for peer in shard_nodes {
            if peer != PeerIx::MYSELF {
                self.send_to(peer, packet.clone(), cx.out);
            }
        }
    }
}
