//! The handshake that adds a node after `CLUSTER MEET`, and how nodes learn their own and each other's addresses.
//!
//! A node introduced by MEET has a random temporary ID until it answers. A node introduced by gossip needs no
//! handshake. A node learns its own IP address only when another node connects to it.
//!
//! In Redis: `clusterStartHandshake`, `nodeUpdateAddressIfNeeded`, parts of `clusterProcessPacket`.
//! Spec: bus 4.

use super::connections::BusConnection;
use super::peer_ix::PeerIx;
use super::record::PeerRecord;
use super::roster::Peer;
use super::stamp::Stamp;
use super::{BusContext, Cluster, ClusterEffect};
use slotlab_common::model::message::{Flags, Header, MessageKind};
use slotlab_common::model::{Card, ServerEvent};
use slotlab_common::primitives::{Host, HostPort, NodeId};
use slotlab_context::io::{ConnId, Outbox};
use std::sync::Arc;

impl Cluster {
    /// CLUSTER MEET: introduces the node at an address, unless that is under way already.
    pub fn meet(&mut self, ip: Host, port: u16, bus_port: u16, cx: &mut BusContext<'_>) {
        let is_same_handshake = |peer: Peer<'_>| {
            peer.in_handshake() && peer.ip() == Some(ip) && peer.bus_port() == bus_port
        };
        if !self.peers().any(|(_, peer)| is_same_handshake(peer)) {
            let flags = Flags::HANDSHAKE.with(Flags::MEET);
            self.start_handshake(flags, ip, port, bus_port, cx);
        }
    }

    fn start_handshake(
        &mut self,
        flags: Flags,
        ip: Host,
        port: u16,
        bus_port: u16,
        cx: &mut BusContext<'_>,
    ) {
        if self.roster.is_full() {
            return;
        }
        let id = NodeId::random(cx.rng);
        let card = Card { node: id, ip: Some(ip), port, bus_port };
        let record = PeerRecord::new(Arc::new(card), Stamp::from(cx.now));
        let ix = self.add_peer(flags, record);
        if self.rules.logs_topology && flags.has(Flags::MEET) {
            self.meeting.push(ix);
        }
        cx.out.record_event(ServerEvent::HandshakeStarted { ip, port });
    }

    /// Learns addresses from a PING or MEET: this node takes its own IP from the connection, and a MEET from an unknown
    /// node starts a handshake with that node.
    pub(super) fn learn_addresses(
        &mut self,
        conn: ConnId,
        sender: Option<PeerIx>,
        kind: MessageKind,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) {
        let me = self.me();
        let may_learn =
            (kind == MessageKind::Meet || me.ip().is_none()) && cx.config.announce_ip.is_none();
        let local = if may_learn { self.connections.local(conn) } else { None };
        if let Some(ip) = local.filter(|&ip| me.ip() != Some(ip)) {
            self.roster.card_mut(PeerIx::MYSELF).ip = Some(ip);
            cx.out.record_event(ServerEvent::OwnAddress { ip });
            self.save();
        }
        if sender.is_none() && kind == MessageKind::Meet {
            let Some(ip) = header.announced_ip.or_else(|| self.connections.remote(conn)) else {
                return;
            };
            self.start_handshake(Flags::HANDSHAKE, ip, header.port, header.bus_port, cx);
            self.save();
        }
    }

    /// Replaces the temporary ID of a node in handshake with the real one from its first reply. Returns false if that
    /// ID was already known, in which case the temporary node and its link are removed.
    pub(super) fn complete_handshake(
        &mut self,
        node: PeerIx,
        sender: Option<PeerIx>,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) -> bool {
        if let Some(known) = sender {
            // The handshake reached a node that is already known, possibly at a new address.
            let reached_ip = header.announced_ip.or(self.peer(node).ip());
            let peer_ip = reached_ip.filter(|_| known != PeerIx::MYSELF);
            if let Some(ip) = peer_ip.filter(|ip| !self.is_at(known, *ip, header)) {
                self.move_to(known, ip, header, cx);
            }
            self.remove_peer(node, cx.out);
            return false;
        }
        self.roster.rename(node, header.sender);
        let role = header.flags.intersection(Flags::MASTER.with(Flags::REPLICA));
        let bits = self.roster.bits_mut(node);
        bits.remove(Flags::HANDSHAKE);
        bits.insert(role);
        cx.out.record_event(ServerEvent::NodeJoined { peer: header.sender });
        if let Some(at) = self.meeting.iter().position(|ix| *ix == node) {
            self.meeting.remove(at);
            self.log_topology(cx.out, |it| {
                format!("Successfully completed handshake with {}", it.label(node))
            });
        }
        self.check_schedule.invalidate();
        self.save();
        self.orphans = None;
        true
    }

    /// Flags a node `NOADDR` and closes its link, because a node with another ID answered at its address.
    pub(super) fn forget_address(&mut self, node: PeerIx, out: &mut Outbox) {
        let id = self.peer(node).id();
        self.roster.bits_mut(node).insert(Flags::NOADDR);
        *self.roster.card_mut(node) = Card::named(id);
        out.record_event(ServerEvent::AddressLost { peer: id });
        self.address_changed(node);
        self.free_link(node, out);
        self.save();
    }

    /// Updates a known node's address from a PING on the connection that it opened.
    pub(super) fn update_address(
        &mut self,
        conn: ConnId,
        connection: &BusConnection,
        node: PeerIx,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) {
        if connection.outbound {
            return;
        }
        let Some(ip) = header.announced_ip.or_else(|| self.connections.remote(conn)) else {
            return;
        };
        if !self.is_at(node, ip, header) {
            return self.move_to(node, ip, header, cx);
        }
        let inbound = self.roster.relations(node).inbound;
        let is_unconfirmed =
            inbound.is_some_and(|link| { link.conn } == conn && !link.is_from_peer_ip);
        if is_unconfirmed && header.announced_ip.is_none() {
            self.roster.set_from_peer_ip(node, true);
        }
    }

    /// Whether the node's stored address equals `ip` and the ports in `header`.
    fn is_at(&self, node: PeerIx, ip: Host, header: &Header) -> bool {
        let peer = self.peer(node);
        (peer.ip(), peer.port(), peer.bus_port()) == (Some(ip), header.port, header.bus_port)
    }

    /// Stores a node's new address and closes the link to the old one. If it is this node's master, replication
    /// follows.
    fn move_to(&mut self, node: PeerIx, ip: Host, header: &Header, cx: &mut BusContext<'_>) {
        self.free_link(node, cx.out);
        self.set_address(node, Some(ip), header.port, header.bus_port, cx.out);
        self.follow_if_master(node, ip, header.port, cx);
        self.save_and_update_state();
    }

    /// Replicates from a node's new address, if that node is this one's master.
    pub(super) fn follow_if_master(
        &self,
        node: PeerIx,
        ip: Host,
        port: u16,
        cx: &mut BusContext<'_>,
    ) {
        if self.me().is_replica() && self.me().master() == Some(node) {
            let (master, at) = (self.peer(node).id(), HostPort::new(ip, port));
            ClusterEffect::Replicate { master, at }.apply(cx);
        }
    }
}
