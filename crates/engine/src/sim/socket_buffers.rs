//! TCP socket buffers and backpressure: how much data a connection accepts before its sender must wait.
//!
//! Written data stays in the sender's kernel until it is acknowledged, and in the receiver's kernel until the process
//! reads it. If the receiver does not read, or the network drops everything, both buffers fill. `write` then accepts
//! only part of the data, and the rest stays in the sender's memory until a third of the send buffer is free. Simulated
//! clients read everything at once; for external clients, see `client::external`.
//!
//! Invariants: data that the kernel accepted arrives unless the connection ends; connections without a backlog are not
//! checked, so a cluster without frozen processes or partitions has no overhead.
//!
//! In Redis: `clusterWriteHandler`, `writeToClient`; in Linux: `tcp_sendmsg`, `sk_stream_is_writeable`.
//!
//! Simplifications: bandwidth is unlimited between live endpoints. A real send buffer grows as data is acknowledged,
//! but here it has one of two sizes. Requests always fit; only replies, replication and bus data can block.

use super::World;
use super::connection::{Connection, EndpointOwner, Phase, side};
use super::entry::{Cause, Log, Trace};
use super::event_queue::Event;
use super::ids::Pid;
use super::packet::Payload;
use super::runtime::{Mode, RuntimeState};
use crate::node::io::{ConnId, Input};
use slotlab_common::model::Message;
use slotlab_common::model::action::RuleEffect;
use slotlab_common::model::message::Body;
use slotlab_common::model::stream::ClientData;
use std::collections::BTreeMap;
use triomphe::Arc;

/// Socket buffer capacities in bytes. Measured on Linux 6.18 with `cubic`, the default `tcp_wmem` (4096 16384 4194304)
/// and `tcp_rmem` (4096 131072 6291456), and packets of 4 kB to 12 MB.
struct BufferSizes {
    /// How much unread data the receiver's kernel accepts.
    window: u64,
    /// The sender's socket counts as writable while its kernel holds at most this much.
    writable: u64,
    /// A write fills the sender's kernel up to this much.
    full: u64,
}

/// Within one network namespace. The send buffer is sized for ten loopback packets of up to 64 kB, doubled.
const LOOPBACK: BufferSizes = BufferSizes { window: 93_568, writable: 1_721_000, full: 2_526_336 };
/// Between two containers. The send buffer sizes apply after the receiver's window has filled.
const BRIDGE: BufferSizes = BufferSizes { window: 123_664, writable: 265_000, full: 388_064 };
/// Between two containers when nothing is acknowledged, so that the send buffer keeps its initial size.
const BRIDGE_CUT: BufferSizes = BufferSizes { window: 0, writable: 27_100, full: 60_816 };

/// A sender that is waiting for space in its send buffer.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::sim) struct BlockedWrite {
    /// How many bytes of the partly written packet the kernel has accepted.
    written: u64,
    /// Whether an event that checks for free space is already scheduled.
    check_scheduled: bool,
}

/// The socket buffer state of all connections that have a backlog.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct SocketBuffers {
    /// The number of unread bytes at each receiving endpoint.
    unread: BTreeMap<ConnId, u64>,
    /// The blocked senders, by receiving endpoint.
    blocked_writes: BTreeMap<ConnId, BlockedWrite>,
    /// The data that kernels did not accept during the current step, by receiving endpoint.
    refused: Vec<(ConnId, RefusedWrite)>,
    /// The backlogged connections that were written to during the current step.
    written_this_step: Vec<ConnId>,
}

/// Data that a kernel did not accept, except for the first `written` bytes.
#[derive(Clone, Debug, Default)]
struct RefusedWrite {
    payloads: Vec<Payload>,
    written: u64,
}

impl SocketBuffers {
    /// Counts `bytes` as unread at the endpoint `at`, whose process is not reading.
    pub(in crate::sim) fn add_unread(&mut self, at: ConnId, bytes: u64) {
        if bytes != 0 {
            *self.unread.entry(at).or_default() += bytes;
        }
    }
    /// Discards a closed endpoint's unread data and its blocked write.
    pub(in crate::sim) fn remove_endpoint(&mut self, conn: ConnId) {
        if !self.unread.is_empty() {
            self.unread.remove(&conn);
        }
        if !self.blocked_writes.is_empty() {
            self.blocked_writes.remove(&conn.other());
        }
    }
    /// Whether no connection has a backlog, which is the usual case.
    fn are_idle(&self) -> bool {
        self.unread.is_empty() && self.blocked_writes.is_empty()
    }
}

/// Whether a payload can be large enough to fill a buffer by itself. Replies do not count, since the requester reads
/// them.
fn is_large(payload: &Payload) -> bool {
    match payload {
        Payload::Bus(message) => matches!(message.body, Body::Publish { .. }),
        Payload::Client(data) => matches!(**data, ClientData::Stream(_)),
        Payload::Syn | Payload::SynAck | Payload::Ack | Payload::Fin | Payload::Reset => false,
    }
}

/// The number of bytes that a payload occupies in a socket buffer.
pub(in crate::sim) fn buffered_len(payload: &Payload) -> u64 {
    match payload {
        Payload::Bus(message) => message.wire_len() as u64,
        Payload::Client(data) => data.wire_len(),
        Payload::Syn | Payload::SynAck | Payload::Ack | Payload::Fin | Payload::Reset => 0,
    }
}

impl World {
    /// Whether the kernel accepts all of a write to the endpoint `to`. If not, the process is notified after the step.
    #[inline]
    pub(in crate::sim) fn accepts_write(&mut self, to: ConnId, payload: &Payload) -> bool {
        self.has_no_backlog() && !is_large(payload) || self.try_write(to, payload)
    }

    /// Like `accepts_write`, for a cluster bus message.
    #[inline]
    pub(in crate::sim) fn accepts_bus_write(&mut self, to: ConnId, message: &Arc<Message>) -> bool {
        self.has_no_backlog() && !matches!(message.body, Body::Publish { .. })
            || self.accepts_write(to, &Payload::Bus(message.clone()))
    }

    /// Whether no buffer has a backlog and no packet awaits retransmission, so that any small payload fits.
    #[inline]
    fn has_no_backlog(&self) -> bool {
        self.socket_buffers.are_idle() && self.network.retransmit_queues.is_empty()
    }

    #[cold]
    fn try_write(&mut self, to: ConnId, payload: &Payload) -> bool {
        match self.write_to_buffer(to, payload) {
            None => true,
            Some(written) => {
                self.refuse(to, payload.clone(), written);
                self.hold_part(to);
                false
            }
        }
    }

    /// Writes a packet into the send buffer. Returns `None` if it fits, otherwise how many of its bytes were accepted.
    fn write_to_buffer(&mut self, to: ConnId, payload: &Payload) -> Option<u64> {
        if self.has_refused(to) {
            return Some(0);
        }
        let Some(sizes) = self.backlog_buffer_sizes(to, is_large(payload)) else {
            self.socket_buffers.blocked_writes.remove(&to);
            return None;
        };
        let blocked = self.socket_buffers.blocked_writes.get(&to).copied();
        let written = blocked.map_or(0, |waiting| waiting.written);
        let queued = self.queued(to, &sizes);
        let has_written = self.socket_buffers.written_this_step.contains(&to);
        if !has_written {
            self.socket_buffers.written_this_step.push(to);
        }
        // Redis writes to a client directly, and waits for writability only after a short write. On the bus it always
        // waits.
        let checks_writable = blocked.is_some() || matches!(payload, Payload::Bus(_));
        if !has_written && checks_writable && sizes.writable < queued {
            return Some(written);
        }
        let room = sizes.full.saturating_sub(queued);
        if buffered_len(payload) - written <= room {
            self.socket_buffers.blocked_writes.remove(&to);
            return None;
        }
        Some(written + room)
    }

    /// Whether the sender to the endpoint `to` is waiting for buffer space.
    pub(in crate::sim) fn has_blocked_sender(&self, to: ConnId) -> bool {
        self.socket_buffers.blocked_writes.contains_key(&to)
    }

    /// Clears the blocked state of the sender to the endpoint `to`.
    pub(in crate::sim) fn clear_blocked_write(&mut self, to: ConnId) {
        if !self.socket_buffers.blocked_writes.is_empty() {
            self.socket_buffers.blocked_writes.remove(&to);
        }
    }

    /// Whether a write to the endpoint `to` was not fully accepted during this step.
    pub(in crate::sim) fn has_refused(&self, to: ConnId) -> bool {
        self.socket_buffers.refused.iter().any(|(end, _)| *end == to)
    }

    /// Records a payload that the kernel did not accept. `written` applies only to the first such payload of a step.
    pub(in crate::sim) fn refuse(&mut self, to: ConnId, payload: Payload, written: u64) {
        if let Some((_, refused)) =
            self.socket_buffers.refused.iter_mut().find(|(end, _)| *end == to)
        {
            return refused.payloads.push(payload);
        }
        self.socket_buffers
            .blocked_writes
            .insert(to, BlockedWrite { written, check_scheduled: false });
        if !self.socket_buffers.written_this_step.contains(&to) {
            self.socket_buffers.written_this_step.push(to);
        }
        self.socket_buffers.refused.push((to, RefusedWrite { payloads: vec![payload], written }));
    }

    /// Takes the payloads that were not accepted during this step, for a process that is closing the connection.
    pub(in crate::sim) fn take_refused(&mut self, to: ConnId) -> Vec<Payload> {
        let refused = &mut self.socket_buffers.refused;
        let at = refused.iter().position(|(end, _)| *end == to);
        at.map(|at| refused.remove(at).1.payloads).unwrap_or_default()
    }

    /// After a step, returns to the process the data that its kernel did not accept.
    #[inline]
    pub(in crate::sim) fn return_unsent_data(&mut self, pid: Pid, log: &mut dyn Log) {
        if !self.socket_buffers.written_this_step.is_empty() {
            self.return_all_unsent_data(pid, log);
        }
    }

    #[cold]
    fn return_all_unsent_data(&mut self, pid: Pid, log: &mut dyn Log) {
        self.socket_buffers.written_this_step.clear();
        for (to, RefusedWrite { payloads, written }) in
            std::mem::take(&mut self.socket_buffers.refused)
        {
            self.send_input(
                pid,
                unsent_input(to.other(), payloads, written),
                &mut Trace::of(None, log),
            );
        }
    }

    /// The buffer sizes that apply to data sent to the endpoint `to`, or `None` if that direction has no backlog. Only
    /// a `large` payload can fill an empty buffer.
    fn backlog_buffer_sizes(&self, to: ConnId, large: bool) -> Option<BufferSizes> {
        let connection = self.connections.get(to)?;
        let is_bridged = connection.crosses_namespaces;
        if connection.held[side(to)] || large && self.is_partitioned(to, connection) {
            return Some(if is_bridged { BRIDGE_CUT } else { LOOPBACK });
        }
        let has_unread = self.socket_buffers.unread.contains_key(&to);
        let has_backlog = has_unread || large && !self.is_reading(connection.ends[side(to)]);
        has_backlog.then_some(if is_bridged { BRIDGE } else { LOOPBACK })
    }

    pub(in crate::sim) fn is_partitioned(&self, to: ConnId, connection: &Connection) -> bool {
        let (from, receiver) = (connection.places[1 - side(to)], connection.places[side(to)]);
        let dropped = || self.network.verdict(from, receiver, connection.port) == RuleEffect::Drop;
        connection.phase == Phase::Open && (self.is_network_down(connection) || dropped())
    }

    /// Whether the owner of an endpoint is currently reading.
    fn is_reading(&self, end: EndpointOwner) -> bool {
        match end {
            EndpointOwner::Unowned | EndpointOwner::Client(_) => true,
            EndpointOwner::Process(pid) => match self.containers.get(usize::from(pid.ix.0)) {
                Some(runtime) if runtime.incarnation == pid.incarnation => match &runtime.state {
                    RuntimeState::Serving(process) => process.mode == Mode::Live,
                    _ => true,
                },
                Some(_) | None => true,
            },
        }
    }

    /// The number of bytes in the sender's kernel for the endpoint `to`.
    fn queued(&self, to: ConnId, sizes: &BufferSizes) -> u64 {
        let in_flight = self.network.packets.iter().filter(|packet| packet.to == to);
        let in_flight: u64 = in_flight.map(|packet| buffered_len(&packet.payload)).sum();
        let held = self.network.retransmit_queues.get(&to).into_iter().flat_map(|held| &held.queue);
        let held: u64 = held.map(|(_, payload, _)| buffered_len(payload)).sum();
        let corked = self.network.corked.get(&to).into_iter().flatten();
        let corked: u64 = corked.map(|(_, payload, _)| buffered_len(payload)).sum();
        let unread = self.socket_buffers.unread.get(&to).copied().unwrap_or_default();
        let partial =
            self.socket_buffers.blocked_writes.get(&to).map_or(0, |waiting| waiting.written);
        held + partial + (corked + in_flight + unread).saturating_sub(sizes.window)
    }

    /// Records that a process has read `bytes` of buffered data.
    pub(in crate::sim) fn mark_bytes_read(&mut self, at: ConnId, bytes: u64) {
        if let Some(unread) = self.socket_buffers.unread.get_mut(&at) {
            *unread = unread.saturating_sub(bytes);
            if *unread == 0 {
                self.socket_buffers.unread.remove(&at);
            }
        }
        self.may_have_room(at);
    }

    /// Rechecks the blocked senders to a process that has resumed reading. It also reads partly received packets.
    pub(in crate::sim) fn on_reading_resumed(&mut self, pid: Pid) {
        let owner = EndpointOwner::Process(pid);
        let blocked: Vec<ConnId> = self.socket_buffers.blocked_writes.keys().copied().collect();
        for to in blocked {
            if self.connections.get(to).is_some_and(|c| c.ends[side(to)] == owner) {
                self.may_have_room(to);
            }
        }
    }

    /// Schedules a check for send buffer space, because data has reached the endpoint `to` and will be acknowledged.
    #[inline]
    pub(in crate::sim) fn may_have_room(&mut self, to: ConnId) {
        if !self.socket_buffers.blocked_writes.is_empty() {
            self.schedule_space_check(to);
        }
    }

    #[cold]
    fn schedule_space_check(&mut self, to: ConnId) {
        if self.connections.get(to).is_some_and(|connection| connection.is_external) {
            return;
        }
        if let Some(waiting) = self
            .socket_buffers
            .blocked_writes
            .get_mut(&to)
            .filter(|waiting| !waiting.check_scheduled)
        {
            waiting.check_scheduled = true;
            let at = self.now.plus_micros(self.network.draw_latency());
            self.event_queue.add(at, Event::SendBufferSpace { to });
        }
    }

    /// Handles an acknowledgement in the sender's kernel, and notifies the sender if its socket has become writable.
    pub(in crate::sim) fn check_send_space(&mut self, to: ConnId, log: &mut dyn Log) {
        let Some(waiting) = self.socket_buffers.blocked_writes.get_mut(&to) else { return };
        waiting.check_scheduled = false;
        let sizes = self.backlog_buffer_sizes(to, true);
        if sizes.is_some_and(|sizes| sizes.writable < self.queued(to, &sizes)) {
            return;
        }
        self.notify_writable(to, log);
    }

    /// Notifies the blocked sender to the endpoint `to` that its socket is writable.
    pub(in crate::sim) fn notify_writable(&mut self, to: ConnId, log: &mut dyn Log) {
        let Some(connection) = self.connections.get(to) else { return };
        if let EndpointOwner::Process(pid) = connection.ends[1 - side(to)] {
            let writable = Input::Writable { conn: to.other() };
            self.send_input(pid, writable, &mut Trace::of(Some(Cause::Tick), log));
        }
    }
}

/// The input that returns unaccepted data to the process that wrote it.
fn unsent_input(conn: ConnId, payloads: Vec<Payload>, written: u64) -> Input {
    if let [Payload::Client(_), ..] = &payloads[..] {
        let data = |payload| match payload {
            Payload::Client(data) => Some(*data),
            _ => None,
        };
        return Input::Undelivered {
            conn,
            data: payloads.into_iter().filter_map(data).collect(),
            written,
        };
    }
    let message = |payload| match payload {
        Payload::Bus(message) => Some(message),
        _ => None,
    };
    Input::Unsent { conn, messages: payloads.into_iter().filter_map(message).collect(), written }
}
