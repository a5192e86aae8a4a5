//! The send buffers of a node's bus links, their memory use and their size limit.
//!
//! A packet is written in the event loop iteration after the one that created it, and the kernel nearly always accepts
//! all of it. So only links with unsent data have a buffer here. For the others, the buffer size is computed from a
//! list of the writes since the last cron tick.
//!
//! Invariant: a link with unsent data writes nothing more until its socket is writable again.
//! In Redis: `clusterSendMessage`, `clusterNodeCronResizeBuffers`, `clusterNodeCronFreeLinkOnBufferLimitReached`,
//! `clusterNodeCronUpdateClusterLinksMemUsage`.
//! Not simulated: the receive buffer for partial packets. Packets arrive whole.

use super::Cluster;
use super::buffer::{BufferSize, EMPTY, SendBuffer};
use super::record::BusLink;
use super::stamp::Stamp;
use slotlab_common::model::{Message, ServerEvent};
use slotlab_context::io::{ConnId, Outbox};
use std::collections::BTreeMap;
use triomphe::Arc;

/// The memory of a link apart from its send buffer: the `clusterLink` struct and the receive buffer
/// (`RCVBUF_INIT_LEN`).
const LINK_BYTES: u64 = 64 + 1024;

/// A packet that the kernel took.
#[derive(Clone, Copy, Debug)]
struct Written {
    conn: ConnId,
    bytes: u32,
    /// Identifies the event loop iteration by the number of packets sent before it.
    round: u32,
}

/// The send buffers and recent writes of all links.
#[derive(Clone, Debug, Default)]
pub(super) struct Outgoing {
    buffers: BTreeMap<ConnId, SendBuffer>,
    written: Vec<Written>,
    /// The time of the last cron tick, when the buffers were trimmed.
    last_tick: Stamp,
    /// `mem_cluster_links` at that tick, in bytes.
    memory: u64,
    /// How many links were freed because their buffers were over the limit.
    exceeded: u64,
}

impl Outgoing {
    /// Queues a packet and returns true if its link has unsent data. Otherwise records the write and returns false, and
    /// the caller must send the packet.
    #[inline]
    pub(super) fn queue_if_blocked(
        &mut self,
        conn: ConnId,
        message: &Arc<Message>,
        current_round: u64,
    ) -> bool {
        if !self.buffers.is_empty() && self.queue_behind_unsent(conn, message) {
            return true;
        }
        let bytes = message.wire_len() as u32;
        self.written.push(Written { conn, bytes, round: current_round as u32 });
        false
    }

    #[cold]
    fn queue_behind_unsent(&mut self, conn: ConnId, message: &Arc<Message>) -> bool {
        let buffer = self.buffers.get_mut(&conn).filter(|buffer| !buffer.is_empty());
        buffer.map(|buffer| buffer.push(message.clone())).is_some()
    }

    /// Queues a packet for a connection that is not established yet.
    pub(super) fn wait_for_connection(&mut self, conn: ConnId, message: Arc<Message>) {
        let buffer = self.buffers.entry(conn);
        buffer.or_insert_with(|| SendBuffer::new(BufferSize::new(EMPTY))).push(message);
    }

    /// Sends a link's queued packets once its socket is writable. Any that the kernel refuses come back through
    /// `Cluster::unsent`.
    pub(super) fn write(&mut self, conn: ConnId, out: &mut Outbox) {
        let waiting = self.buffers.get_mut(&conn).map(SendBuffer::take).unwrap_or_default();
        for message in waiting {
            out.send_bus(conn, message);
        }
    }

    /// Buffers the packets that the kernel did not accept. `written` bytes of the first one were sent.
    fn buffer_unsent(&mut self, link: BusLink, unsent: Vec<Arc<Message>>, written: u64) {
        let BufferSize { allocated, .. } = self.buffer_size(link, None);
        self.written.retain(|written| written.conn != link.conn);
        self.buffers.insert(link.conn, SendBuffer::from_unsent(unsent, written, allocated));
    }

    /// Whether a link has unsent data.
    pub(super) fn has_unsent(&self, conn: ConnId) -> bool {
        self.buffers.get(&conn).is_some_and(|buffer| !buffer.is_empty())
    }

    pub(super) fn remove(&mut self, conn: ConnId) {
        self.buffers.remove(&conn);
    }

    /// The used and allocated size of a link's send buffer. Packets of the iteration `current_round` count as not yet
    /// written.
    pub(super) fn buffer_size(&self, link: BusLink, current_round: Option<u64>) -> BufferSize {
        let idle_capacity = if link.created < self.last_tick { 0 } else { EMPTY };
        let buffer = self.buffers.get(&link.conn);
        let mut usage = buffer.map_or(BufferSize::new(idle_capacity), SendBuffer::size);
        let (queued_bytes, mut last_round) = (usage.used, None);
        for written in self.written.iter().filter(|written| written.conn == link.conn) {
            if last_round.is_some_and(|last_round| last_round != written.round) {
                usage.used = queued_bytes;
            }
            last_round = Some(written.round);
            usage.add(u64::from(written.bytes));
        }
        if last_round.is_none_or(|last_round| {
            current_round.is_none_or(|current_round| last_round != current_round as u32)
        }) {
            usage.used = queued_bytes;
        }
        usage
    }

    /// Clears the list of writes, except those on the connections that `should_keep` accepts.
    pub(super) fn clear_written(&mut self, should_keep: Option<impl Fn(ConnId) -> bool>) {
        match should_keep {
            Some(should_keep) => self.written.retain(|written| should_keep(written.conn)),
            None => self.written.clear(),
        }
    }

    /// Shrinks oversized buffers. Returns the connections whose buffers still exceed `limit`, with their allocated
    /// bytes.
    fn trim(&mut self, now: Stamp, limit: u64) -> Vec<(ConnId, u64)> {
        self.last_tick = now;
        if self.buffers.is_empty() {
            return Vec::new();
        }
        self.buffers.values_mut().for_each(SendBuffer::trim);
        self.buffers.retain(|_, buffer| buffer.size() != BufferSize::new(0));
        let is_over_limit = |usage: BufferSize| limit != 0 && limit < usage.allocated;
        let sizes = self.buffers.iter().map(|(&conn, buffer)| (conn, buffer.size()));
        sizes
            .filter(|(_, usage)| is_over_limit(*usage))
            .map(|(conn, usage)| (conn, usage.allocated))
            .collect()
    }
}

impl Cluster {
    /// Trims the send buffers, closes links over the limit and updates `mem_cluster_links`. Runs before the cron opens
    /// missing links.
    pub(super) fn trim_send_buffers(&mut self, now: Stamp, limit: u64, out: &mut Outbox) {
        for (conn, bytes) in self.connections.outgoing.trim(now, limit) {
            let Some(connection) = self.connections.get(conn) else { continue };
            let Some(peer) = connection.peer else { continue };
            let (id, outbound) = (self.peer(peer).id(), connection.outbound);
            out.record_event(ServerEvent::LinkOverLimit { peer: id, outbound, bytes });
            if outbound {
                self.free_link(peer, out)
            } else {
                self.free_inbound(peer, out)
            }
            self.connections.outgoing.exceeded += 1;
        }
        // Writes to a connection from an unknown node are kept until that node is identified.
        self.connections.clear_written();
        let buffers: u64 =
            self.connections.outgoing.buffers.values().map(|b| b.size().allocated).sum();
        self.connections.outgoing.memory =
            self.connections.bound_count() as u64 * LINK_BYTES + buffers;
    }

    /// `send-buffer-used` and `send-buffer-allocated` of a link, in bytes.
    pub fn send_buffer(&self, link: BusLink) -> (u64, u64) {
        let BufferSize { used, allocated } =
            self.connections.outgoing.buffer_size(link, Some(self.sent_at_last_sleep));
        (used, allocated)
    }
    /// The memory used by all bus links at the last cron tick, in bytes.
    pub fn links_memory(&self) -> u64 {
        self.connections.outgoing.memory
    }
    /// How many links were closed for exceeding `cluster-link-sendbuf-limit`.
    pub fn links_over_limit(&self) -> u64 {
        self.connections.outgoing.exceeded
    }

    /// The kernel took only `written` bytes of the first of these packets, and none of the rest.
    pub fn unsent(&mut self, conn: ConnId, unsent: Vec<Arc<Message>>, written: u64) {
        if let Some(link) = self.link_of(conn) {
            self.connections.outgoing.buffer_unsent(link, unsent, written);
        }
    }

    /// Sends the queued packets of a connection that has become writable. In Redis: `clusterWriteHandler`.
    pub fn writable(&mut self, conn: ConnId, out: &mut Outbox) {
        self.connections.outgoing.write(conn, out);
    }
}
