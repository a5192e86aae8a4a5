//! Simulated TCP: opens and closes connections, sends data in order, applies network rules, and retransmits lost
//! packets.
//!
//! Invariants: sent data arrives, in order, unless the sender's kernel is gone; a packet in flight when its sender dies
//! still arrives, followed by the close. One packet is the data of one `write`. There are no segments or windows;
//! `socket_buffers` counts backlogged bytes.

use super::World;
use super::connection::{Connection, EndpointOwner, Phase, side};
use super::entry::{Log, PacketEvent, PacketInfo, Trace};
use super::event_queue::Event;
use super::ids::EntryId;
use super::network::{
    FIRST_RETRANSMISSION_US, FIRST_SYN_RETRY_US, MAX_RETRANSMISSION_US, RetransmitQueue,
};
use super::packet::{Packet, Payload, Unsent};
use super::route::NetworkRoute;
use crate::node::io::{ConnId, Port};
use slotlab_common::model::Message;
use slotlab_common::model::action::{Place, RuleEffect};
use std::net::{Ipv4Addr, SocketAddrV4};

/// How long the kernel tries to resolve an address before it gives up (three ARP requests).
const ARP_TIMEOUT_US: u64 = 3_050_000;
/// The number of SYN retransmissions after which connecting fails with "Connection timed out".
const MAX_SYN_RETRIES: u32 = 6;
/// The number of data retransmissions after which the connection is aborted.
const MAX_DATA_RETRIES: u32 = 15;

/// A request to open a connection.
pub(in crate::sim) struct Dial {
    pub(in crate::sim) conn: ConnId,
    pub(in crate::sim) end: EndpointOwner,
    pub(in crate::sim) place: Place,
    pub(in crate::sim) source: Option<Ipv4Addr>,
    pub(in crate::sim) to: SocketAddrV4,
    pub(in crate::sim) port: Port,
}

impl World {
    /// Starts to open a connection. The opener is always notified of the outcome later, never during this call.
    pub(in crate::sim) fn dial(
        &mut self,
        dial: &Dial,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let (connection, fails_after) = self.plan_connection(dial);
        self.connections.insert(dial.conn, connection);
        if let EndpointOwner::Client(client) = dial.end {
            self.record_connection(dial.conn, client);
        }
        match fails_after {
            None => self.transmit(dial.conn.other(), Payload::Syn, because, log),
            Some(delay_us) => {
                let event = Event::Unreachable { conn: dial.conn };
                self.event_queue.add(self.now.plus_micros(delay_us), event);
            }
        }
    }

    /// Builds the connection that `dial` would open. If its SYN cannot be sent, also returns the delay until it fails,
    /// in microseconds.
    pub(in crate::sim) fn plan_connection(&self, dial: &Dial) -> (Connection, Option<u64>) {
        let here = self.namespace_ref(dial.place);
        let ephemeral = 32_768 + (dial.conn.connection() % 28_231) as u16;
        let mut connection = Connection {
            ends: [dial.end, EndpointOwner::Unowned],
            places: [dial.place, Place::Host],
            port: dial.port,
            phase: Phase::Opening,
            is_external: self.is_external(dial.end),
            held: [false; 2],
            opener_addr: SocketAddrV4::new(Ipv4Addr::UNSPECIFIED, ephemeral),
            peer_addr: SocketAddrV4::new(Ipv4Addr::UNSPECIFIED, ephemeral),
            acceptor_addr: dial.to,
            namespaces: [here; 2],
            crosses_namespaces: false,
        };
        let delay_us = match self.route(here, dial.source, dial.to) {
            NetworkRoute::Reachable { namespace, address, .. }
                if self.is_vacated(dial.end, namespace.namespace, address) =>
            {
                ARP_TIMEOUT_US
            }
            NetworkRoute::Reachable { namespace, address, local, peer_ip, crosses_namespaces } => {
                connection.opener_addr.set_ip(local);
                connection.peer_addr.set_ip(peer_ip);
                connection.acceptor_addr = address;
                connection.namespaces = [here, namespace];
                connection.crosses_namespaces = crosses_namespaces;
                connection.places[1] = self.place_at(namespace, address);
                return (connection, None);
            }
            NetworkRoute::NoRoute => 1,
            NetworkRoute::Unreachable => ARP_TIMEOUT_US,
            NetworkRoute::Dropped => FIRST_SYN_RETRY_US * 127,
        };
        (connection, Some(delay_us))
    }

    /// The place that network rules use for the far endpoint: the listener, or else the namespace's owner.
    fn place_at(&self, target: crate::sim::route::NamespaceRef, at: SocketAddrV4) -> Place {
        let owner = || {
            let namespace = self.spec.namespaces.get(usize::from(target.namespace.0))?;
            namespace.owner
        };
        let listener = self.listener(target, at).map(|(ix, _)| ix);
        listener
            .or_else(owner)
            .or_else(|| self.configured_at(at))
            .map_or(Place::Host, Place::Container)
    }

    pub(in crate::sim) fn unreachable(&mut self, conn: ConnId, log: &mut dyn Log) {
        if self.connections.get(conn).is_some_and(|c| c.phase == Phase::Opening) {
            self.connect_failed(conn, "No route to host", &mut Trace::of(None, log));
        }
    }

    /// Sends a packet to the endpoint `to`.
    pub(in crate::sim) fn transmit(
        &mut self,
        to: ConnId,
        payload: Payload,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let Some(connection) = self.connections.get(to) else { return };
        let (held, id) = (connection.held[side(to)], self.network.packets.next_id());
        if !connection.is_nagled(to) && self.send_path(connection, to).is_clear {
            return self.send_with_delay(to, id, payload, because, 0, log);
        }
        if held && self.queue_behind_held(to, id, &payload, because) {
            return;
        }
        if self.try_cork(to, (id, &payload, because)) {
            return;
        }
        if let Payload::Fin | Payload::Reset = payload {
            // Closing flushes the packets that Nagle's algorithm held back.
            self.uncork(to, log);
        }
        self.route_packet(to, id, payload, because, log);
    }

    /// Applies the network rules to a packet, and then sends, holds or rejects it.
    pub(in crate::sim) fn route_packet(
        &mut self,
        to: ConnId,
        id: crate::sim::PacketId,
        payload: Payload,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        match self.packet_outcome(to) {
            PacketOutcome::Arrives { after_us } => {
                self.send_with_delay(to, id, payload, because, after_us, log)
            }
            PacketOutcome::Dropped => self.hold(to, (id, payload, because), false, log),
            PacketOutcome::Unacknowledged => {
                self.start_retransmit_timer(to, true);
                self.send_with_delay(to, id, payload, because, 0, log);
            }
            PacketOutcome::Refused => self.reject_packet(to, payload, because, log),
        }
    }

    /// Answers a packet that a rule rejects with a reset. To a connecting client, any rejection looks like one.
    fn reject_packet(
        &mut self,
        to: ConnId,
        payload: Payload,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        if payload != Payload::Reset {
            let id = self.network.packets.next_id();
            self.send_with_delay(to.other(), id, Payload::Reset, because, 0, log);
        }
    }

    /// Describes a packet for observers, such as the log and the UI.
    pub(in crate::sim) fn describe(&self, packet: &Packet) -> PacketInfo {
        let connection = self.connections.get(packet.to);
        let place = |end: usize| connection.map_or(Place::Host, |c| c.places[end]);
        PacketInfo {
            id: packet.id,
            kind: packet.payload.kind(),
            port: connection.map_or(Port::Client, |c| c.port),
            from: place(1 - side(packet.to)),
            to: place(side(packet.to)),
            sent_at: packet.sent_at,
            arrives_at: packet.arrives_at,
            gossip_count: packet.payload.message().map_or(0, |m| m.gossip().len() as u16),
            subject: packet.payload.message().and_then(Message::subject),
            lost_at: None,
        }
    }

    /// Records a dropped packet, if packet watching is on.
    pub(in crate::sim) fn record_drop(&mut self, packet: &Packet) {
        if self.network.recent_packets.is_some() {
            let info = PacketInfo { lost_at: Some(self.now), ..self.describe(packet) };
            self.network.record_packet(&info);
        }
    }

    /// Records a packet that is dropped as soon as it is sent, if packet watching is on.
    fn record_immediate_drop(&mut self, to: ConnId, unsent: &Unsent) {
        if self.network.recent_packets.is_some() {
            let (id, payload, caused_by) = unsent.clone();
            let (sent_at, arrives_at) = (self.now, self.now);
            self.record_drop(&Packet { id, to, sent_at, arrives_at, payload, caused_by });
        }
    }

    /// Whether the connection crosses namespaces and one of them is disconnected.
    #[inline]
    pub(in crate::sim) fn is_network_down(&self, connection: &Connection) -> bool {
        connection.crosses_namespaces
            && !connection.namespaces.iter().all(|&end| self.is_connected(end))
    }

    /// Decides what happens to a packet sent to the endpoint `to` now.
    fn packet_outcome(&mut self, to: ConnId) -> PacketOutcome {
        let Some(connection) = self.connections.get(to) else { return PacketOutcome::Dropped };
        if self.is_network_down(connection) {
            return PacketOutcome::Dropped;
        }
        if self.network.rules.is_empty() {
            return PacketOutcome::Arrives { after_us: 0 };
        }
        let (port, phase) = (connection.port, connection.phase);
        let to_place = connection.places[side(to)];
        let from_place = connection.places[1 - side(to)];
        match self.network.verdict(from_place, to_place, port) {
            RuleEffect::Drop => return PacketOutcome::Dropped,
            RuleEffect::Reject if phase == Phase::Open => return PacketOutcome::Dropped,
            RuleEffect::Reject | RuleEffect::Reset => return PacketOutcome::Refused,
            RuleEffect::Slow(after_us) => return PacketOutcome::Arrives { after_us },
            RuleEffect::Lossy(chance) => {
                return PacketOutcome::Arrives { after_us: self.network.draw_losses(chance) };
            }
            RuleEffect::Pass => {}
        }
        let back = self.network.verdict(to_place, from_place, port);
        let drops_acks = matches!(back, RuleEffect::Drop | RuleEffect::Reject);
        if phase == Phase::Open && drops_acks {
            PacketOutcome::Unacknowledged
        } else {
            PacketOutcome::Arrives { after_us: 0 }
        }
    }

    /// Queues a packet behind earlier ones that await retransmission. Returns whether it did.
    fn queue_behind_held(
        &mut self,
        to: ConnId,
        id: crate::sim::PacketId,
        payload: &Payload,
        because: Option<EntryId>,
    ) -> bool {
        let now = self.now;
        let Some(held) = self.network.retransmit_queues.get_mut(&to) else { return false };
        if held.one_way && now.micros_since(held.since) < FIRST_RETRANSMISSION_US {
            return false;
        }
        held.queue.push_back((id, payload.clone(), because));
        true
    }

    /// Keeps a dropped packet in the sender's kernel, and schedules its retransmission.
    fn hold(&mut self, to: ConnId, unsent: Unsent, one_way: bool, log: &mut dyn Log) {
        let is_handshake = unsent.1.is_handshake();
        if log.wants_packets() {
            let (id, payload, caused_by) = unsent.clone();
            let now = self.now;
            let packet = Packet { id, to, sent_at: now, arrives_at: now, payload, caused_by };
            log.packet(now, PacketEvent::Held(&self.describe(&packet), packet.payload.message()));
        }
        self.record_immediate_drop(to, &unsent);
        let retry_us = if is_handshake { FIRST_SYN_RETRY_US } else { FIRST_RETRANSMISSION_US };
        if let Some(connection) = self.connections.get_mut(to) {
            connection.held[side(to)] = true;
        }
        let held = RetransmitQueue { since: self.now, attempt: 0, one_way, queue: [unsent].into() };
        self.network.retransmit_queues.insert(to, held);
        self.event_queue.add(self.now.plus_micros(retry_us), Event::Retransmit { to, attempt: 0 });
    }

    /// Starts retransmission for a partly written packet, if the network drops this connection's traffic.
    pub(in crate::sim) fn hold_part(&mut self, to: ConnId) {
        let connection = self.connections.get(to);
        if connection.is_some_and(|connection| self.is_partitioned(to, connection)) {
            self.start_retransmit_timer(to, false);
        }
    }

    /// Starts retransmission with an empty queue, because nothing is acknowledged. With `one_way`, packets sent soon
    /// after still arrive.
    fn start_retransmit_timer(&mut self, to: ConnId, one_way: bool) {
        if self.network.retransmit_queues.contains_key(&to) {
            return;
        }
        if let Some(connection) = self.connections.get_mut(to) {
            connection.held[side(to)] = true;
        }
        let held = RetransmitQueue { since: self.now, attempt: 0, one_way, queue: [].into() };
        self.network.retransmit_queues.insert(to, held);
        let at = self.now.plus_micros(FIRST_RETRANSMISSION_US);
        self.event_queue.add(at, Event::Retransmit { to, attempt: 0 });
    }

    /// Retransmits dropped data. If it gets through, all queued packets follow.
    pub(in crate::sim) fn retransmit(&mut self, to: ConnId, attempt: u32, log: &mut dyn Log) {
        let Some(held) =
            self.network.retransmit_queues.get(&to).filter(|held| held.attempt == attempt)
        else {
            return;
        };
        let first = held.queue.front().cloned();
        let is_handshake = first.as_ref().is_some_and(|(_, payload, _)| payload.is_handshake());
        if self.connections.get(to).is_none() {
            self.network.retransmit_queues.remove(&to);
            return;
        }
        match self.packet_outcome(to) {
            PacketOutcome::Arrives { after_us } => {
                let released = self.release(to);
                for (id, payload, because) in released {
                    self.send_with_delay(to, id, payload, because, after_us, log);
                }
                self.may_have_room(to);
            }
            PacketOutcome::Refused => {
                for (_, payload, because) in self.release(to).into_iter().take(1) {
                    self.reject_packet(to, payload, because, log);
                }
            }
            PacketOutcome::Dropped | PacketOutcome::Unacknowledged => {
                if let Some(unsent) = first {
                    self.record_immediate_drop(to, &unsent);
                }
                self.schedule_retransmit(to, attempt, is_handshake, log);
            }
        }
    }

    /// Ends retransmission to the endpoint `to`, and returns the packets that were queued.
    fn release(&mut self, to: ConnId) -> Vec<Unsent> {
        if let Some(connection) = self.connections.get_mut(to) {
            connection.held[side(to)] = false;
        }
        self.network.retransmit_queues.remove(&to).map(|held| held.queue.into()).unwrap_or_default()
    }

    fn schedule_retransmit(
        &mut self,
        to: ConnId,
        attempt: u32,
        is_handshake: bool,
        log: &mut dyn Log,
    ) {
        let (first_us, max_attempts) = if is_handshake {
            (FIRST_SYN_RETRY_US, MAX_SYN_RETRIES)
        } else {
            (FIRST_RETRANSMISSION_US, MAX_DATA_RETRIES)
        };
        if attempt == max_attempts {
            self.release(to);
            return self.give_up(to, is_handshake, log);
        }
        if let Some(held) = self.network.retransmit_queues.get_mut(&to) {
            held.attempt += 1;
        }
        let delay_us = (first_us << (attempt + 1)).min(MAX_RETRANSMISSION_US);
        let at = self.now.plus_micros(delay_us);
        self.event_queue.add(at, Event::Retransmit { to, attempt: attempt + 1 });
    }

    fn give_up(&mut self, to: ConnId, is_handshake: bool, log: &mut dyn Log) {
        if is_handshake {
            self.connect_failed(
                ConnId(to.0 & !1),
                "Connection timed out",
                &mut Trace::of(None, log),
            )
        } else {
            self.deliver_to_endpoint(to.other(), Payload::Reset, &mut Trace::of(None, log))
        }
    }

    /// Closes the end `conn`: what was sent before still arrives.
    pub(in crate::sim) fn close(
        &mut self,
        conn: ConnId,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let Some(connection) = self.connections.get_mut(conn) else { return };
        let own_side = side(conn);
        connection.ends[own_side] = EndpointOwner::Unowned;
        self.socket_buffers.remove_endpoint(conn);
        let never_open = connection.phase == Phase::Opening && own_side == 0;
        if never_open || connection.ends[1 - own_side] == EndpointOwner::Unowned {
            self.remove_connection(conn);
        } else {
            self.transmit(conn.other(), Payload::Fin, because, log);
        }
    }

    /// Marks the endpoint `conn` as closed without sending a FIN. The peer finds out when it next sends.
    pub(in crate::sim) fn close_without_fin(&mut self, conn: ConnId) {
        let Some(connection) = self.connections.get_mut(conn) else { return };
        connection.ends[side(conn)] = EndpointOwner::Unowned;
        self.socket_buffers.remove_endpoint(conn);
        if connection.ends[1 - side(conn)] == EndpointOwner::Unowned {
            self.remove_connection(conn);
        }
    }

    pub(in crate::sim) fn remove_connection(&mut self, conn: ConnId) {
        self.connections.remove(conn);
        self.network.timings.remove(conn);
        self.socket_buffers.remove_endpoint(conn);
        self.socket_buffers.remove_endpoint(conn.other());
        self.network.retransmit_queues.remove(&conn);
        self.network.retransmit_queues.remove(&conn.other());
        self.network.corked.remove(&conn);
        self.network.corked.remove(&conn.other());
    }
}

/// The outcome of sending a packet.
enum PacketOutcome {
    /// It arrives, with `after_us` of extra delay.
    Arrives { after_us: u64 },
    /// It is silently dropped.
    Dropped,
    /// It arrives, but its acknowledgement is dropped.
    Unacknowledged,
    /// It is answered with a reset.
    Refused,
}
