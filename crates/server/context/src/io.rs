//! The inputs that a node receives and the effects that it requests.
//!
//! Pass an [`Input`] to `Node::step`, then perform each [`Effect`] in the [`Outbox`], in order.
//! Latency, packet loss and process lifetime are up to the caller. A node never learns whether a
//! packet that it sent arrived.

use crate::log::{ServerLog, log_event};
pub use crate::scratch::Scratch;
pub use slotlab_common::model::spec::Port;
use slotlab_common::model::stream::ClientData;
use slotlab_common::model::{Cards, Message, ServerEvent};
use slotlab_common::primitives::{HostPort, Millis};
use std::net::SocketAddr;
use triomphe::Arc;

/// One end of a connection. The two ends of a connection differ in the lowest bit, so a process that
/// connects to itself holds two different ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ConnId(pub u32);

impl ConnId {
    /// The end on the other side.
    #[must_use]
    pub const fn other(self) -> ConnId {
        ConnId(self.0 ^ 1)
    }
    /// The connection's number, which both ends share.
    pub const fn connection(self) -> u32 {
        self.0 >> 1
    }
}

/// An event for a node to handle: a timer tick, socket activity or a signal.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Input {
    /// A `serverCron` tick. Send one about every 100 ms.
    Cron,
    /// A connection this node opened is up; `local` is its own address on it.
    Connected { conn: ConnId, local: SocketAddr },
    /// A connection this node opened was refused or timed out; `reason` is the system's error text.
    ConnectFailed { conn: ConnId, reason: &'static str },
    /// A connection from `peer` was accepted on the client or bus port, at address `local`.
    Accepted { conn: ConnId, port: Port, peer: SocketAddr, local: SocketAddr },
    /// The other side closed, or the connection was reset.
    Closed { conn: ConnId },
    /// A cluster bus packet arrived.
    Bus { conn: ConnId, message: Arc<Message> },
    /// A short write on a bus connection: the socket took only `written` bytes of the first of
    /// `messages`, and none of the rest. The node buffers them until [`Input::Writable`].
    Unsent { conn: ConnId, messages: Vec<Arc<Message>>, written: u64 },
    /// Like [`Input::Unsent`], for a client-port connection.
    Undelivered { conn: ConnId, data: Vec<ClientData>, written: u64 },
    /// The socket is writable again after [`Input::Unsent`] or [`Input::Undelivered`].
    Writable { conn: ConnId },
    /// Data arrived on a client-port connection: a request, a reply or replication data.
    Client { conn: ConnId, data: ClientData },
    /// SIGTERM: shut down in an orderly way.
    Terminate,
}

/// An operation that a node asks its caller to perform.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Effect {
    /// Opens a connection. Report the result with [`Input::Connected`] or [`Input::ConnectFailed`].
    Connect { conn: ConnId, to: HostPort, port: Port },
    /// Sends a packet on a bus connection.
    SendBus { conn: ConnId, message: Arc<Message> },
    /// Sends data on a client-port connection.
    SendClient { conn: ConnId, data: ClientData },
    /// Closes a connection; what was sent before still arrives.
    Close { conn: ConnId },
    /// Blocks the process for this long (`DEBUG SLEEP`). The caller holds inputs back meanwhile.
    Sleep(Millis),
    /// Ends the process with this exit code.
    Exit { code: i32 },
}

/// A node's output: effects, events and log lines, each in order.
///
/// Start with `Outbox::default()` and reuse it, draining `effects`, `events` and `log.lines` after
/// each step. Nodes that talk to each other must share `cards` and `next_connection`, most simply
/// by using the same outbox.
#[derive(Clone, Debug, Default)]
pub struct Outbox {
    /// The operations for the caller to perform.
    pub effects: Vec<Effect>,
    /// The events that occurred, such as a vote or a change of role.
    pub events: Vec<ServerEvent>,
    /// The lines written to the server log.
    pub log: ServerLog,
    /// The [number](ConnId::connection) of the next connection that a node opens. Keep it above the
    /// numbers of the connections that you create yourself.
    pub next_connection: u32,
    /// The number of `fsync` calls that precede the effects, for simulating disk latency. The
    /// caller resets it.
    pub disk_syncs: u32,
    /// Whether the node's availability to clients may have changed, even if `events` is empty. The
    /// caller resets it.
    pub availability_changed: bool,
    /// The interned node IDs and addresses that bus packets refer to by number.
    pub cards: Cards,
    /// Reusable memory for building packets, shared by all nodes that use this outbox.
    pub scratch: Scratch,
}

impl Outbox {
    /// Whether the outbox holds nothing, or only a single bus packet, as after most event loop iterations.
    #[inline(always)]
    pub fn is_routine(&self) -> bool {
        let has_updates =
            self.availability_changed | !self.events.is_empty() | !self.log.lines.is_empty();
        !has_updates
            && self.disk_syncs == 0
            && matches!(self.effects[..], [] | [Effect::SendBus { .. }])
    }
    /// Takes the bus packet, if any, from an outbox for which [`Outbox::is_routine`] is true.
    #[inline(always)]
    pub fn take_packet(&mut self) -> Option<(ConnId, Arc<Message>)> {
        match self.effects.pop()? {
            Effect::SendBus { conn, message } => Some((conn, message)),
            other => {
                // Drop code for this arm would make the compiler copy every packet to the stack first.
                std::mem::forget(other);
                unreachable!("a routine round leaves nothing else")
            }
        }
    }
    /// Opens a connection and returns this end of it.
    pub fn connect(&mut self, to: impl Into<HostPort>, port: Port) -> ConnId {
        let conn = ConnId(self.next_connection << 1);
        self.next_connection += 1;
        self.effects.push(Effect::Connect { conn, to: to.into(), port });
        conn
    }
    /// Puts a packet on a bus connection.
    #[inline(always)]
    pub fn send_bus(&mut self, conn: ConnId, message: Arc<Message>) {
        // `once_with` lets the effect be built in place after the capacity check, rather than built first and then
        // copied.
        self.effects.extend(std::iter::once_with(|| Effect::SendBus { conn, message }));
    }
    /// Puts data on a client-port connection.
    pub fn send_client(&mut self, conn: ConnId, data: ClientData) {
        self.effects.push(Effect::SendClient { conn, data });
    }
    /// Closes a connection.
    pub fn close(&mut self, conn: ConnId) {
        self.effects.push(Effect::Close { conn });
    }
    /// Records an event and writes the log line that Redis has for it, if any.
    pub fn record_event(&mut self, event: ServerEvent) {
        log_event(&mut self.log, &event);
        self.events.push(event);
    }
}
