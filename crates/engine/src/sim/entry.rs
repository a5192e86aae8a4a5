//! The event log: what happened, when, to which container or client, and why.
//!
//! A [`World`](super::World) writes each [`Entry`] to a [`Log`]. Entries are numbered from the
//! start of the run, so a replay gives the same IDs. [`script::line`](crate::script::line) formats
//! an entry as text.

use super::workload::{Report, Write};
use crate::node::io::Port;
use crate::node::log::Line;
use serde::{Deserialize, Serialize};
use slotlab_client_tools::cli::Output;
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{Message, ServerEvent, message};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{NodeId, Reply, Time};
use std::fmt;
use std::net::Ipv4Addr;

/// The exit code that Docker reports for a container after a power loss.
pub(crate) const POWER_LOSS_EXIT_CODE: i32 = 255;

/// The subject of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum EntrySource {
    /// The user: the subject of every [`EntryKind::Action`] entry.
    #[serde(rename = "Person")]
    User,
    /// A container, or the server in it.
    Container(ContainerIx),
    /// A client, such as a connection, a `redis-cli` process or a workload.
    Client(ClientId),
}

/// The event that a log entry records.
#[derive(Clone, PartialEq, Debug)]
pub enum EntryKind {
    /// A server reported a protocol event, such as marking a node as failed or winning an election.
    Server(ServerEvent),
    /// A server wrote this line into its log.
    Logged(Line),
    /// An action was applied.
    Action(Action),
    /// A container changed state.
    Container(ContainerEvent),
    /// A client program, such as `redis-cli`, printed this output.
    Output(Output),
    /// The reply to an [`Action::Command`].
    Reply(Reply),
    /// An [`Action::Command`] got no reply. The text is the reason, such as `Connection refused`.
    NoReply(String),
    /// A client program exited with this code.
    Ended(i32),
    /// A [`Load`](super::Load) finished writing, or checked its writes.
    Load(Report),
    /// A write of an [`Application`](super::Application) ended, or an acknowledged one was lost.
    Write(Write),
    /// A client has stopped adding a key set.
    KeysAdded {
        /// The number of keys that it created.
        written: u32,
        /// The number of keys in the set.
        total: u32,
    },
}

/// An event in the lifecycle of a container.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ContainerEvent {
    /// The container was created.
    Created,
    /// Docker began to start the container.
    Starting,
    /// The container's process started. A server now loads its files.
    Started,
    /// The server began to accept connections.
    Ready,
    /// The process exited with this code, such as 137 after `SIGKILL`.
    Exited(i32),
    /// The container's host lost power. [`ContainerEvent::exit_code`] covers this and [`ContainerEvent::Exited`].
    PowerLost,
    /// Docker scheduled a restart under the container's restart policy.
    RestartPlanned {
        /// The delay before the restart, in milliseconds.
        #[serde(rename = "in_ms")]
        delay_ms: u64,
    },
    /// The server will start at a new address.
    NewAddressAssigned {
        /// Its new IP address.
        ip: Ipv4Addr,
        /// The delay before the start, in milliseconds.
        #[serde(rename = "in_ms")]
        delay_ms: u64,
    },
    /// The container could not start, because the one whose network it shares is not running.
    NoNetworkToJoin,
    /// The container could not start, because a running container has its IP address.
    AddressInUse,
    /// The container could not start, because another one publishes the same host port.
    PortAllocated {
        /// The host port.
        port: u16,
    },
    /// The container has only loopback left, because the one whose network it shares stopped.
    #[serde(rename = "LostItsNetwork")]
    NetworkLost,
    /// The server was paused by [`Action::Pause`].
    Paused,
    /// The server was resumed by [`Action::Resume`].
    Resumed,
    /// The container was removed, as by `docker compose down`.
    Removed,
    /// The server's files were deleted.
    DiskLost,
}

impl ContainerEvent {
    /// The exit code that Docker reports, if the event ends the container's process.
    pub fn exit_code(self) -> Option<i32> {
        match self {
            ContainerEvent::Exited(code) => Some(code),
            ContainerEvent::PowerLost => Some(POWER_LOSS_EXIT_CODE),
            _ => None,
        }
    }
}

/// The immediate trigger of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// The process acted by itself, for example on a timer or as a step of a shell script.
    Tick,
    /// A packet arrived.
    Packet {
        /// The packet's ID.
        packet: PacketId,
        /// The packet's type.
        kind: PacketKind,
        /// The sender.
        from: Place,
        /// The time at which the packet was sent.
        sent_at: Time,
        /// The entry that led the sender to send the packet, if any.
        caused_by: Option<EntryId>,
    },
    /// An earlier entry, such as that of an action.
    Entry(EntryId),
}

impl Cause {
    /// The earlier entry that this cause refers to, directly or through a packet.
    pub fn caused_by(self) -> Option<EntryId> {
        match self {
            Cause::Tick => None,
            Cause::Packet { caused_by, .. } => caused_by,
            Cause::Entry(id) => Some(id),
        }
    }
}

/// One entry of the event log. It dereferences to [`EntryData`], which has its fields.
///
/// Entries are reference-counted, because every branch of a timeline holds the log of its past.
#[derive(Clone, PartialEq)]
pub struct Entry(triomphe::Arc<EntryData>);

/// The fields of an [`Entry`].
#[derive(PartialEq, Debug)]
pub struct EntryData {
    /// The entry's sequence number.
    pub id: EntryId,
    /// The virtual time of the event.
    pub at: Time,
    /// The container, client or user that the event concerns.
    pub source: EntrySource,
    /// The event.
    pub kind: EntryKind,
    /// The event's immediate trigger, if one is known.
    pub cause: Option<Cause>,
}

impl From<EntryData> for Entry {
    fn from(data: EntryData) -> Entry {
        Entry(triomphe::Arc::new(data))
    }
}

impl std::ops::Deref for Entry {
    type Target = EntryData;
    fn deref(&self) -> &EntryData {
        &self.0
    }
}

// The `hash` directive in transcripts hashes this text.
impl fmt::Debug for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        EntryData::fmt(self, f)
    }
}

impl Entry {
    /// The earlier entry that triggered this one, if any. [`find_cause`](super::find_cause) also finds the
    /// causes of failover steps that a timer triggered.
    pub fn caused_by(&self) -> Option<EntryId> {
        self.cause?.caused_by()
    }
    /// The action, if this is an [`EntryKind::Action`] entry.
    pub fn action(&self) -> Option<&Action> {
        match &self.kind {
            EntryKind::Action(action) => Some(action),
            _ => None,
        }
    }
    /// The process's [exit code](ContainerEvent::exit_code), if the entry ends a container's process.
    pub fn exit_code(&self) -> Option<i32> {
        match self.kind {
            EntryKind::Container(life) => life.exit_code(),
            _ => None,
        }
    }
    /// The server's log line, if this is an [`EntryKind::Logged`] entry.
    pub fn logged(&self) -> Option<&Line> {
        match &self.kind {
            EntryKind::Logged(line) => Some(line),
            _ => None,
        }
    }
    /// The protocol event, if this is an [`EntryKind::Server`] entry.
    pub fn server_event(&self) -> Option<&ServerEvent> {
        match &self.kind {
            EntryKind::Server(fact) => Some(fact),
            _ => None,
        }
    }
}

/// The type of a simulated packet.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum PacketKind {
    /// A TCP SYN, which opens a connection.
    Syn,
    /// The SYN-ACK or the final ACK of a TCP handshake.
    SynAck,
    /// A cluster bus message.
    Bus(message::MessageKind),
    /// A command sent to a server.
    Request,
    /// A server's reply.
    Reply,
    /// Part of the replication stream.
    Stream,
    /// A TCP FIN or RST, which ends a connection.
    Fin,
}

/// A description of a packet that is in flight, was delivered or was dropped.
#[derive(Clone, PartialEq, Debug)]
pub struct PacketInfo {
    /// The packet's ID, as used by [`Action::DropPacket`].
    pub id: PacketId,
    /// The packet's type.
    pub kind: PacketKind,
    /// Whether its connection is to a client port or a cluster bus port.
    pub port: Port,
    /// The sender.
    pub from: Place,
    /// The receiver.
    pub to: Place,
    /// The time at which the packet was sent.
    pub sent_at: Time,
    /// The time at which the packet arrived or is due to arrive.
    pub arrives_at: Time,
    /// The number of gossip entries in a cluster bus message; 0 for other packets.
    pub gossip_count: u16,
    /// The node that a cluster bus message is about, such as the failed node of a `FAIL`.
    pub subject: Option<NodeId>,
    /// The time at which the packet was dropped, if it was. TCP retransmits dropped packets.
    pub lost_at: Option<Time>,
}

impl PacketInfo {
    /// The time at which the packet was dropped, or else its arrival time.
    pub fn ended_at(&self) -> Time {
        self.lost_at.unwrap_or(self.arrives_at)
    }
}

/// A packet event, as passed to [`Log::packet`]. Cluster bus packets come with their message.
#[derive(Clone, Copy, Debug)]
pub enum PacketEvent<'a> {
    /// The packet was sent.
    Sent(&'a PacketInfo, Option<&'a Message>),
    /// The packet reached its receiver.
    Delivered(&'a PacketInfo, Option<&'a Message>),
    /// The network dropped the packet, and the sender holds it for retransmission.
    Held(&'a PacketInfo, Option<&'a Message>),
}

/// A server's reply to an external client, as passed to [`Log::answer`].
#[derive(Clone, Copy, Debug)]
pub struct ExternalReply<'a> {
    /// The reply's sequence number, from 1. Replies are numbered separately from log entries.
    pub seq: u64,
    /// The time at which the reply arrived.
    pub at: Time,
    /// The last log entry before the reply.
    pub after: EntryId,
    /// The client that receives the reply.
    pub to: ClientId,
    /// The reply.
    pub reply: &'a Reply,
    /// The RESP version in which to encode the reply.
    pub protocol: Protocol,
}

/// A receiver of simulation events.
///
/// `Vec<Entry>` collects the entries and `()` discards them. Implement the trait to process entries
/// as they occur, trace packets or relay replies to external clients.
pub trait Log {
    /// Called with each log entry, in order.
    fn entry(&mut self, entry: Entry);
    /// Whether to call [`Log::packet`]. The default is `false`.
    fn wants_packets(&self) -> bool {
        false
    }
    /// Called with each reply to an external client (see [`Action::Bytes`]).
    fn answer(&mut self, _answer: ExternalReply<'_>) {}
    /// Called when an external client's connection is refused, closed or reset.
    ///
    /// `cut` is true if it ended partway through a reply. The client should then get only the bytes
    /// that its socket has already accepted.
    fn hung_up(&mut self, _client: ClientId, _cut: bool) {}
    /// Called before [`Log::hung_up`] if the connection ends with a TCP reset instead of a FIN.
    fn connection_reset(&mut self, _client: ClientId) {}
    /// Called when a packet is sent, delivered or dropped, if [`Log::wants_packets`] is true.
    fn packet(&mut self, _at: Time, _event: PacketEvent<'_>) {}
}

/// The cause of the event being handled, and the log that receives the resulting entries.
pub(in crate::sim) struct Trace<'a> {
    pub(in crate::sim) cause: Option<Cause>,
    pub(in crate::sim) log: &'a mut dyn Log,
}

impl<'a> Trace<'a> {
    pub(in crate::sim) fn of(cause: Option<Cause>, log: &'a mut dyn Log) -> Trace<'a> {
        Trace { cause, log }
    }
    /// A trace for events that `entry` causes.
    pub(in crate::sim) fn after(entry: EntryId, log: &'a mut dyn Log) -> Trace<'a> {
        Trace::of(Some(Cause::Entry(entry)), log)
    }
    /// The log entry to record as the cause of a packet sent now.
    pub(in crate::sim) fn caused_by(&self) -> Option<EntryId> {
        self.cause.and_then(Cause::caused_by)
    }
}

impl Log for Vec<Entry> {
    fn entry(&mut self, entry: Entry) {
        self.push(entry);
    }
}

/// Discards all entries.
impl Log for () {
    fn entry(&mut self, _: Entry) {}
}

pub use super::ids::{ClientId, EntryId, PacketId};
