//! Delivers arriving packets: handles TCP handshakes as a kernel would, and passes data to the process or client that
//! owns the endpoint.
//!
//! The kernel of a frozen or sleeping process keeps working: it completes handshakes and buffers data. Invariant: a
//! process learns that a connection closed only after all data that preceded the close.

use super::World;
use super::client::ClientEvent;
use super::connection::{Connection, EndpointOwner, Phase, side};
use super::entry::{Cause, Log, PacketEvent, PacketKind, Trace};
use super::ids::{EntryId, PacketId, Pid};
use super::packet::{Packet, Payload};
use super::runtime::Mode;
use crate::node::io::{ConnId, Input};
use slotlab_client_tools::cli::CONNECTION_REFUSED;
use slotlab_common::model::spec::RandomDelay;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::Time;
use std::net::SocketAddr;

impl World {
    /// Delivers the packet in `slot`, or reschedules it if it has been delayed.
    #[inline(never)]
    pub(in crate::sim) fn deliver(&mut self, slot: u32, seq: u64, log: &mut dyn Log) {
        let Some(packet) = self.network.packets.get_for_event(slot, seq) else { return };
        if self.now < packet.arrives_at {
            return self.event_queue.add_arrival(packet.arrives_at, slot);
        }
        let is_bus = matches!(packet.payload, Payload::Bus(_));
        if log.wants_packets() || self.network.recent_packets.is_some() {
            self.report_arrival(slot, log);
        }
        if !is_bus {
            return self.deliver_other(slot, log);
        }
        let Some(packet) = self.network.packets.take(slot) else { return };
        let Packet { id, to, sent_at, payload, caused_by, .. } = packet;
        let Payload::Bus(message) = payload else { unreachable!("it is of the bus") };
        let kind = PacketKind::Bus(message.kind());
        let Some((owner, cause)) = self.register_arrival(to, (id, kind, sent_at, caused_by), log)
        else {
            return;
        };
        let mut trace = Trace::of(Some(cause), log);
        match self.reading_process(owner) {
            Some(pid) => self.step_packet(pid, to, message, &mut trace),
            None => self.deliver_to_endpoint(to, Payload::Bus(message), &mut trace),
        }
        self.may_have_room(to);
    }

    /// Delivers a packet that is not a cluster bus message.
    #[inline(never)]
    fn deliver_other(&mut self, slot: u32, log: &mut dyn Log) {
        let Some(packet) = self.network.packets.take(slot) else { return };
        let Packet { id, to, sent_at, payload, caused_by, .. } = packet;
        if let Some((_, cause)) =
            self.register_arrival(to, (id, payload.kind(), sent_at, caused_by), log)
        {
            self.arrive(to, payload, caused_by, &mut Trace::of(Some(cause), log));
            self.may_have_room(to);
        }
    }

    /// Registers a packet's arrival at the endpoint `to`. Returns the endpoint's owner and the cause for resulting log
    /// entries, or `None` if the connection is gone.
    #[inline(always)]
    fn register_arrival(
        &mut self,
        to: ConnId,
        (packet, kind, sent_at, caused_by): (PacketId, PacketKind, Time, Option<EntryId>),
        log: &mut dyn Log,
    ) -> Option<(EndpointOwner, Cause)> {
        let Some(connection) = self.connections.get(to) else {
            self.may_have_room(to);
            return None;
        };
        let (owner, from) = (connection.ends[side(to)], connection.places[1 - side(to)]);
        if connection.is_nagled(to.other()) {
            self.on_opener_received(to, sent_at, log);
        }
        Some((owner, Cause::Packet { packet, kind, from, sent_at, caused_by }))
    }

    #[inline(never)]
    fn report_arrival(&mut self, slot: u32, log: &mut dyn Log) {
        let Some(packet) = self.network.packets.get(slot) else { return };
        let info = self.describe(packet);
        if log.wants_packets() {
            log.packet(self.now, PacketEvent::Delivered(&info, packet.payload.message()));
        }
        self.network.record_packet(&info);
    }

    /// The process that owns an endpoint, if it reads arriving data immediately, with no need for buffering.
    #[inline]
    fn reading_process(&mut self, owner: EndpointOwner) -> Option<Pid> {
        let EndpointOwner::Process(pid) = owner else { return None };
        let is_live = self.process_mut(pid)?.mode == Mode::Live;
        (is_live && self.spec.wake_up_delay == RandomDelay::none()).then_some(pid)
    }

    /// Handles a packet in the receiving kernel: performs handshake steps, and passes anything else on.
    #[inline(never)]
    fn arrive(
        &mut self,
        to: ConnId,
        payload: Payload,
        because: Option<EntryId>,
        trace: &mut Trace<'_>,
    ) {
        match payload {
            Payload::Syn => self.syn_arrived(to, because, trace.log),
            Payload::SynAck => {
                let Some(connection) = self.connections.get_mut(to) else { return };
                connection.phase = Phase::Open;
                self.transmit(to.other(), Payload::Ack, because, trace.log);
                self.deliver_to_endpoint(to, Payload::SynAck, trace);
            }
            Payload::Reset
                if self.connections.get(to).is_some_and(|c| c.phase == Phase::Opening) =>
            {
                self.connect_failed(to, CONNECTION_REFUSED, trace);
            }
            payload => self.deliver_to_endpoint(to, payload, trace),
        }
    }

    fn syn_arrived(&mut self, to: ConnId, because: Option<EntryId>, log: &mut dyn Log) {
        let Some(connection) = self.connections.get(to) else { return };
        let Some((ix, _)) = self.listener(connection.namespaces[1], connection.acceptor_addr)
        else {
            return self.transmit(to.other(), Payload::Reset, because, log);
        };
        let pid = self.pid(ix);
        if let Some(connection) = self.connections.get_mut(to) {
            connection.ends[1] = EndpointOwner::Process(pid);
            connection.places[1] = crate::sim::Place::Container(ix);
        }
        self.transmit(to.other(), Payload::SynAck, because, log);
    }

    /// Removes a connection whose handshake failed, and notifies its opener.
    pub(in crate::sim) fn connect_failed(
        &mut self,
        conn: ConnId,
        reason: &'static str,
        trace: &mut Trace<'_>,
    ) {
        let Some(connection) = self.connections.get(conn) else { return };
        let opener = connection.ends[0];
        self.remove_connection(conn);
        match opener {
            EndpointOwner::Unowned => {}
            EndpointOwner::Client(client) => {
                self.handle_client_event(client, conn, ClientEvent::Failed(reason), trace)
            }
            EndpointOwner::Process(pid) => {
                self.send_input(pid, Input::ConnectFailed { conn, reason }, trace);
            }
        }
    }

    /// Passes a payload to the owner of the endpoint `to`. If it has none, the sender gets a reset.
    pub(in crate::sim) fn deliver_to_endpoint(
        &mut self,
        to: ConnId,
        payload: Payload,
        trace: &mut Trace<'_>,
    ) {
        let Some(connection) = self.connections.get(to) else { return };
        match connection.ends[side(to)] {
            EndpointOwner::Unowned => self.deliver_to_closed_endpoint(to, &payload, trace.log),
            EndpointOwner::Client(client) => {
                if matches!(payload, Payload::Reset) {
                    self.end_with_reset(to);
                }
                let event = match payload {
                    Payload::SynAck => ClientEvent::Connected,
                    Payload::Client(data) => match *data {
                        ClientData::Reply { reply, protocol } => {
                            ClientEvent::Reply(reply, protocol)
                        }
                        ClientData::Stream(_) => ClientEvent::Stream,
                        ClientData::Request(_) | ClientData::Bytes(_) => return,
                    },
                    Payload::Fin | Payload::Reset => {
                        self.close_without_fin(to);
                        ClientEvent::Closed
                    }
                    Payload::Bus(_) | Payload::Syn | Payload::Ack => return,
                };
                self.handle_client_event(client, to, event, trace);
            }
            EndpointOwner::Process(pid) => self.receive(pid, to, payload, trace),
        }
    }

    fn deliver_to_closed_endpoint(&mut self, to: ConnId, payload: &Payload, log: &mut dyn Log) {
        let ended = matches!(payload, Payload::Fin | Payload::Reset);
        let other = self.connections.get(to).map(|c| c.ends[1 - side(to)]);
        if ended || other == Some(EndpointOwner::Unowned) {
            self.remove_connection(to);
        } else {
            self.transmit(to.other(), Payload::Reset, None, log);
        }
    }

    /// Converts a payload to a node input. `None` if `owner` no longer owns the endpoint `to`.
    pub(in crate::sim) fn as_input(
        &mut self,
        to: ConnId,
        payload: Payload,
        owner: EndpointOwner,
    ) -> Option<Input> {
        let connection = self.connections.get(to)?;
        if connection.ends[side(to)] != owner {
            return None;
        }
        match payload {
            Payload::SynAck => {
                let local = SocketAddr::V4(connection.opener_addr);
                Some(Input::Connected { conn: to, local })
            }
            Payload::Ack => Some(accepted(to, connection)),
            Payload::Bus(message) => Some(Input::Bus { conn: to, message }),
            Payload::Client(data) => Some(Input::Client { conn: to, data: *data }),
            Payload::Fin | Payload::Reset => {
                self.close_without_fin(to);
                Some(Input::Closed { conn: to })
            }
            Payload::Syn => None,
        }
    }
}

fn accepted(conn: ConnId, connection: &Connection) -> Input {
    Input::Accepted {
        conn,
        port: connection.port,
        peer: SocketAddr::V4(connection.peer_addr),
        local: SocketAddr::V4(connection.acceptor_addr),
    }
}
