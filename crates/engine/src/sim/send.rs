//! Sends packets that nothing blocks: computes their arrival time and schedules their delivery.
//!
//! Invariant: packets arrive in order in each direction of a connection. Blocked packets are handled in `transport` and
//! `nagle`, and arrival in `delivery`.

use super::World;
use super::connection::{Connection, side};
use super::entry::{Log, PacketEvent};
use super::ids::{EntryId, PacketId};
use super::network::{NetworkState, draw_latency};
use super::packet::{Packet, Payload, Unsent};
use crate::node::io::ConnId;
use slotlab_common::model::Message;
use slotlab_common::primitives::Time;
use triomphe::Arc;

/// The properties of a connection that affect a packet sent to the endpoint `to`.
#[derive(Clone, Copy)]
pub(in crate::sim) struct SendPath {
    pub(in crate::sim) to: ConnId,
    /// No earlier packet awaits retransmission, there are no network rules, and both namespaces are connected.
    pub(in crate::sim) is_clear: bool,
    is_nagled: bool,
    has_latency: bool,
}

impl World {
    #[inline(always)]
    pub(in crate::sim) fn send_path(&self, connection: &Connection, to: ConnId) -> SendPath {
        let is_free = !connection.held[side(to)] && self.network.rules.is_empty();
        SendPath {
            to,
            is_clear: is_free && !self.is_network_down(connection),
            is_nagled: connection.is_nagled(to),
            has_latency: !connection.is_external,
        }
    }

    /// Like [`World::transmit`], with a fast path for the common case of a bus packet that nothing blocks.
    #[inline(always)]
    pub(in crate::sim) fn transmit_packet(
        &mut self,
        path: SendPath,
        message: Arc<Message>,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        match if path.is_clear { self.arrival(path, 0, true) } else { None } {
            Some(at) => {
                let id = self.network.packets.next_id();
                self.schedule_packet(path.to, (id, Payload::Bus(message), because), at, log);
            }
            None => self.transmit(path.to, Payload::Bus(message), because, log),
        }
    }

    /// Sends a packet that is certain to arrive, with `after_us` of extra delay.
    pub(in crate::sim) fn send_with_delay(
        &mut self,
        to: ConnId,
        id: PacketId,
        payload: Payload,
        because: Option<EntryId>,
        after_us: u64,
        log: &mut dyn Log,
    ) {
        let path = self.connections.get(to).map(|connection| self.send_path(connection, to));
        if let Some(at) = path.and_then(|path| self.arrival(path, after_us, false)) {
            self.schedule_packet(to, (id, payload, because), at, log);
        }
    }

    /// The arrival time of a packet sent now. `None` if `may_wait` is set and Nagle's algorithm may hold the packet
    /// back.
    #[inline(always)]
    fn arrival(&mut self, path: SendPath, after_us: u64, may_wait: bool) -> Option<Time> {
        let NetworkState { timings, latency, rng, .. } = &mut self.network;
        let timing = timings.of(path.to, self.now);
        if may_wait && path.is_nagled && timing.may_cork() {
            return None;
        }
        let latency_us = if path.has_latency { draw_latency(*latency, rng) } else { 0 };
        let arrives_at =
            timing.ordered_arrival(path.to, self.now.plus_micros(latency_us + after_us));
        if path.is_nagled {
            (timing.written, timing.is_unanswered, timing.round) = (arrives_at, true, self.rounds);
        }
        Some(arrives_at)
    }

    #[inline(always)]
    fn schedule_packet(&mut self, to: ConnId, unsent: Unsent, arrives_at: Time, log: &mut dyn Log) {
        let ((id, payload, caused_by), sent_at) = (unsent, self.now);
        let packet = Packet { id, to, sent_at, arrives_at, payload, caused_by };
        let slot = self.network.packets.insert(packet, self.event_queue.next_seq());
        self.event_queue.add_arrival(arrives_at, slot);
        if log.wants_packets() {
            self.report_departure(slot, log);
        }
    }

    #[inline(never)]
    fn report_departure(&self, slot: u32, log: &mut dyn Log) {
        if let Some(packet) = self.network.packets.get(slot) {
            log.packet(
                self.now,
                PacketEvent::Sent(&self.describe(packet), packet.payload.message()),
            );
        }
    }
}
