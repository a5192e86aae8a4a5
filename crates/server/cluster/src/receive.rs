//! Processes a received bus packet, applying its parts in the same order as Redis.
//!
//! Most packets change nothing in the topology and take the fast path in `routine`, which has the same result.
//! In Redis: `clusterProcessPacket`, one function of 568 lines. Spec: bus 6.
//! Not simulated: malformed packets, since the simulated network never corrupts data.

use super::connections::BusConnection;
use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use super::{BusContext, Cluster, ClusterEffect};
use slotlab_common::model::message::{Body, Flags, Gossip, Header, MessageKind};
use slotlab_common::model::server_event::Role;
use slotlab_common::model::{Message, ServerEvent};
use slotlab_context::io::{ConnId, Outbox};

impl Cluster {
    /// Processes one packet received on `conn`.
    #[inline]
    pub fn receive(&mut self, conn: ConnId, message: &Message, cx: &mut BusContext<'_>) {
        match self.routine_sender(conn, message) {
            Some(sender) => self.receive_routine(conn, sender, message, cx),
            None => self.receive_general(conn, message, cx),
        }
    }

    /// The general path, which handles any packet.
    #[inline(never)]
    fn receive_general(&mut self, conn: ConnId, message: &Message, cx: &mut BusContext<'_>) {
        let Some(connection) = self.connections.get(conn) else { return };
        self.counters.count_received(message.kind());
        self.count_bytes_received(message);
        if self.dropped_packet_type == Some(message.kind().number()) {
            return;
        }
        let header = &*message.header;
        let sender = self.identify(&connection, conn, header, cx.out);
        if let Some(sender) = sender {
            self.note_sender(sender, header, cx);
        }
        match &message.body {
            Body::Ping(gossip) | Body::Pong(gossip) | Body::Meet(gossip) => {
                self.heartbeat(conn, &connection, sender, message, gossip, cx);
            }
            Body::Publish { channel, message, shard } => {
                if sender.is_some() {
                    ClusterEffect::Deliver { channel, message, shard: *shard }.apply(cx);
                }
            }
            Body::Fail(_)
            | Body::AuthRequest
            | Body::AuthAck
            | Body::Update { .. }
            | Body::MfStart => {
                if let Some(sender) = sender {
                    self.dispatch_message(conn, sender, message, cx);
                }
            }
        }
    }

    /// Dispatches a FAIL, vote request, vote, UPDATE or MFSTART message from a known node.
    fn dispatch_message(
        &mut self,
        conn: ConnId,
        sender: PeerIx,
        message: &Message,
        cx: &mut BusContext<'_>,
    ) {
        match &message.body {
            Body::Fail(id) => self.on_fail_message(sender, *id, cx),
            Body::AuthRequest => self.on_auth_request(sender, &message.header, cx),
            Body::AuthAck => self.on_auth_ack(sender, &message.header, cx.out),
            Body::Update { node, config_epoch, slots } => {
                self.on_update(node, *config_epoch, slots, cx);
            }
            Body::MfStart => self.on_mf_start(conn, sender, cx),
            Body::Ping(_) | Body::Pong(_) | Body::Meet(_) | Body::Publish { .. } => {}
        }
    }

    /// Applies the header fields that every packet updates: the receive time, the replication offset and the epochs.
    #[inline(always)]
    pub(super) fn note_sender(&mut self, sender: PeerIx, header: &Header, cx: &mut BusContext<'_>) {
        self.roster.set_data_received(sender, Stamp::from(cx.now));
        if self.peer(sender).in_handshake() {
            return;
        }
        self.roster.set_offset(sender, header.offset);
        if header.config_epoch > self.peer(sender).config_epoch() {
            self.roster.set_config_epoch(sender, header.config_epoch);
            self.save_and_fsync();
            self.reset_outdated_election(sender, cx.out);
        }
        self.current_epoch = self.current_epoch.max(header.current_epoch);
        if header.paused {
            self.capture_paused_offset(sender, header, cx.out);
        }
    }

    /// Handles PING, PONG and MEET. The reply is built before the sender's role, slots and epoch collision are applied.
    fn heartbeat(
        &mut self,
        conn: ConnId,
        connection: &BusConnection,
        sender: Option<PeerIx>,
        message: &Message,
        gossip: &[Gossip],
        cx: &mut BusContext<'_>,
    ) {
        let (kind, header) = (message.kind(), &*message.header);
        if kind != MessageKind::Pong {
            self.learn_addresses(conn, sender, kind, header, cx);
            if sender.is_none() && kind == MessageKind::Meet {
                self.process_gossip(None, gossip, cx);
            }
            self.reply(conn, MessageKind::Pong, cx);
        }
        if let Some(peer) = connection.peer.filter(|_| connection.outbound)
            && !self.check_identity(peer, sender, header, cx)
        {
            return;
        }
        if let Some(sender) = sender {
            self.note_nofailover(sender, header);
            if kind == MessageKind::Ping && !self.peer(sender).in_handshake() {
                self.update_address(conn, connection, sender, header, cx);
            }
        }
        if let (MessageKind::Pong, true, Some(peer)) = (kind, connection.outbound, connection.peer)
        {
            self.pong_arrived(peer, cx);
        }
        if let Some(sender) = sender {
            self.apply_heartbeat(sender, header, gossip, cx);
        }
    }

    /// Checks that the node answering on an outbound link is the expected one, completing its handshake if needed.
    /// Returns false if the packet must not be processed further.
    fn check_identity(
        &mut self,
        peer: PeerIx,
        sender: Option<PeerIx>,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) -> bool {
        if self.peer(peer).in_handshake() {
            return self.complete_handshake(peer, sender, header, cx);
        }
        if self.peer(peer).id() != header.sender {
            self.forget_address(peer, cx.out);
            return false;
        }
        true
    }

    fn note_nofailover(&mut self, sender: PeerIx, header: &Header) {
        let bits = self.roster.bits_mut(sender);
        bits.remove(Flags::NOFAILOVER);
        bits.insert(header.flags.intersection(Flags::NOFAILOVER));
    }

    #[inline(always)]
    pub(super) fn pong_arrived(&mut self, peer: PeerIx, cx: &mut BusContext<'_>) {
        let roster = &mut self.roster;
        roster.set_pong_received(peer, Stamp::from(cx.now));
        roster.set_ping_sent(peer, Stamp::NEVER);
        if roster.bits(peer).flags().has(Flags::PFAIL.with(Flags::FAIL)) {
            self.clear_failure_if_allowed(peer, cx);
        }
    }

    /// Applies a known sender's role, slots, config epoch, gossip and extensions.
    fn apply_heartbeat(
        &mut self,
        sender: PeerIx,
        header: &Header,
        gossip: &[Gossip],
        cx: &mut BusContext<'_>,
    ) {
        if !self.note_role(sender, header, cx) {
            return;
        }
        self.note_claim(sender, header, cx);
        self.resolve_collision(sender, header, cx.out);
        self.process_gossip(Some(sender), gossip, cx);
        self.note_extensions(sender, header, cx);
    }

    /// Applies the sender's role: it is a master if the header names no master. A master that became a replica loses
    /// its slots. Returns false if the packet is stale.
    fn note_role(&mut self, sender: PeerIx, header: &Header, cx: &mut BusContext<'_>) -> bool {
        let Some(master) = header.master else {
            if self.promote_peer(sender, cx.out) {
                cx.out.record_event(ServerEvent::RoleSeen {
                    peer: header.sender,
                    role: Role::Master,
                });
            }
            return true;
        };
        if self.peer(sender).is_master() {
            if self.rules.shard_ids && !self.note_demotion(sender, header, cx) {
                return false;
            }
            self.set_as_replica(sender);
            cx.out.record_event(ServerEvent::RoleSeen { peer: header.sender, role: Role::Replica });
        }
        let known_master = self.peer(sender).master();
        if known_master.is_some_and(|ix| self.peer(ix).id() == master) {
            return true;
        }
        if let Some(master) = self.find(&master) {
            self.log_topology(cx.out, |it| {
                format!(
                    "Node {} is now a replica of node {}",
                    it.label(sender),
                    it.label_in_shard(master)
                )
            });
            self.attach_replica(sender, master);
            self.save();
        }
        true
    }

    /// The sender of a packet, if it is a known node. An inbound connection is bound to it on first use.
    fn identify(
        &mut self,
        connection: &BusConnection,
        conn: ConnId,
        header: &Header,
        out: &mut Outbox,
    ) -> Option<PeerIx> {
        if let Some(peer) = connection.peer.filter(|&peer| !self.peer(peer).in_handshake()) {
            return Some(peer);
        }
        let sender = self.find(&header.sender)?;
        if connection.peer.is_none() {
            self.bind_inbound(conn, sender, out);
        }
        Some(sender)
    }
}
