//! The log: what became true, when, of whom, and because of what.
//!
//! Ids count from the start of the run, so a replay gives the same ones. Absent: sentences, which
//! are in the locale files.

use super::workload::{Report, Write};
use crate::cli::Output;
use crate::node::io::Port;
use crate::node::log::Line;
use crate::shapes::action::{Action, Place};
use crate::shapes::spec::ContainerIx;
use crate::shapes::{Fact, Message, message};
use crate::words::resp::Protocol;
use crate::words::{NodeId, Reply, Time};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Of whom an entry speaks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Who {
    /// The person at the page: actions.
    Person,
    /// A container, and the process in it.
    Container(ContainerIx),
    /// A client or a job.
    Client(ClientId),
}

/// What became true.
#[derive(Clone, PartialEq, Debug)]
pub enum What {
    /// A node's own report.
    Fact(Fact),
    /// A server wrote this line into its log.
    Logged(Line),
    /// A person did this.
    Action(Action),
    /// A step in the life of a container.
    Life(Life),
    /// A terminal or a job printed this.
    Output(Output),
    /// The reply to an [`Action::Command`].
    Reply(Reply),
    /// The reply to an [`Action::Command`] never came: what the system says, as `Connection refused`.
    NoReply(String),
    /// A job ended with this exit code.
    Ended(i32),
    /// A workload reports.
    Load(Report),
    /// An application wrote something, or one of its acknowledged writes was lost.
    Write(Write),
}

/// The life of a container, in Docker's words.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Life {
    /// `docker compose up` makes it.
    Created,
    /// Docker starts it.
    Starting,
    /// Its process runs; a server reads its files now.
    Started,
    /// A server accepts connections.
    Ready,
    /// Its process ended with this exit code (137: SIGKILL).
    Exited(i32),
    /// Docker will start it again after so many milliseconds.
    RestartPlanned {
        /// The back-off.
        in_ms: u64,
    },
    /// It could not start: the namespace's owner does not run.
    NoNetworkToJoin,
    /// It could not start: another container that runs has its address.
    AddressInUse,
    /// It could not start: Docker forwards this port of the host to another container already.
    PortAllocated {
        /// The port of the host.
        port: u16,
    },
    /// The container whose network it shares stopped: only its own loopback is left.
    LostItsNetwork,
    /// Frozen.
    Paused,
    /// Thawed.
    Resumed,
    /// It is gone (`docker compose down`).
    Removed,
    /// Its files were deleted.
    DiskLost,
}

/// Why an entry came to be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// A timer of the process itself.
    Tick,
    /// A packet arrived.
    Packet {
        /// Which.
        packet: PacketId,
        /// What it was.
        kind: PacketKind,
        /// Who sent it.
        from: Place,
        /// When.
        sent_at: Time,
        /// What its sender had last noted when it sent it.
        because: Option<EntryId>,
    },
    /// An earlier entry, as an action.
    Entry(EntryId),
}

impl Cause {
    /// The entry that it goes back to, if any.
    pub fn because(self) -> Option<EntryId> {
        match self {
            Cause::Tick => None,
            Cause::Packet { because, .. } => because,
            Cause::Entry(id) => Some(id),
        }
    }
}

/// One line of the log. Every undo makes a lane with the log of its past, so lanes share their lines.
#[derive(Clone, PartialEq)]
pub struct Entry(triomphe::Arc<Noted>);

/// What an [`Entry`] says.
#[derive(PartialEq)]
pub struct Noted {
    /// Its number.
    pub id: EntryId,
    /// When.
    pub at: Time,
    /// Of whom.
    pub who: Who,
    /// What.
    pub what: What,
    /// Because of what.
    pub cause: Option<Cause>,
}

impl From<Noted> for Entry {
    fn from(noted: Noted) -> Entry {
        Entry(triomphe::Arc::new(noted))
    }
}

impl std::ops::Deref for Entry {
    type Target = Noted;
    fn deref(&self) -> &Noted {
        &self.0
    }
}

/// The `hash` directive in transcripts hashes this text.
impl fmt::Debug for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Entry")
            .field("id", &self.id)
            .field("at", &self.at)
            .field("who", &self.who)
            .field("what", &self.what)
            .field("cause", &self.cause)
            .finish()
    }
}

impl Entry {
    /// The earlier entry to which "why?" leads, if the log has one.
    pub fn because(&self) -> Option<EntryId> {
        self.cause?.because()
    }
    /// The line of a server's log, if it is one.
    pub fn logged(&self) -> Option<&Line> {
        match &self.what {
            What::Logged(line) => Some(line),
            _ => None,
        }
    }
    /// The fact, if it is one.
    pub fn fact(&self) -> Option<&Fact> {
        match &self.what {
            What::Fact(fact) => Some(fact),
            _ => None,
        }
    }
}

/// What a packet is, for a picture or a count.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum PacketKind {
    /// Opens a connection.
    Syn,
    /// The answer to it, and the answer to that.
    SynAck,
    /// A packet of the cluster bus.
    Bus(message::MessageKind),
    /// A command.
    Request,
    /// A reply.
    Reply,
    /// The replication stream.
    Stream,
    /// The other side closed, or was reset.
    Fin,
}

/// A packet in flight, or one that arrived or was lost a moment ago.
#[derive(Clone, PartialEq, Debug)]
pub struct PacketNote {
    /** Its number. */
    pub id: PacketId,
    /** What it is. */
    pub kind: PacketKind,
    /** Which port its connection goes to. */
    pub port: Port,
    /** Who sent it. */
    pub from: Place,
    /** Who gets it. */
    pub to: Place,
    /** When it was sent. */
    pub sent_at: Time,
    /** When it arrives, or arrived. */
    pub arrives_at: Time,
    /** How many nodes it gossips about. */
    pub mentions: u16,
    /** The node that it is about: FAIL says that this one failed. */
    pub about: Option<NodeId>,
    /** When the network lost it; its sender's kernel will send it again. */
    pub lost_at: Option<Time>,
}

impl PacketNote {
    /// When its way ended, one way or the other.
    pub fn ended_at(&self) -> Time {
        self.lost_at.unwrap_or(self.arrives_at)
    }
}

/// What happens to a packet, for those who want to see every one.
#[derive(Clone, Copy, Debug)]
pub enum PacketEvent<'a> {
    /// It left.
    Sent(&'a PacketNote, Option<&'a Message>),
    /// It arrived.
    Delivered(&'a PacketNote, Option<&'a Message>),
    /// The network swallowed it; the sender's kernel will send it again.
    Held(&'a PacketNote, Option<&'a Message>),
}

/// What a server answers to a program outside of the simulation.
#[derive(Clone, Copy, Debug)]
pub struct OutsideReply<'a> {
    /// Its number, from 1: answers are no entries.
    pub nth: u64,
    /// When it arrives.
    pub at: Time,
    /// The last entry before it.
    pub after: EntryId,
    /// To whom.
    pub to: ClientId,
    /// What it says.
    pub reply: &'a Reply,
    /// How that is written.
    pub protocol: Protocol,
}

/// Whoever listens to the world.
pub trait Log {
    /// Something became true.
    fn entry(&mut self, entry: Entry);
    /// Whether [`Log::packet`] is to be called.
    fn wants_packets(&self) -> bool {
        false
    }
    /// A server answered a program outside ([`Action::Bytes`]).
    fn answer(&mut self, _answer: OutsideReply<'_>) {}
    /// The connection of a program outside was refused, closed, or reset. `cut`: in the middle of an
    /// answer, of which the program has got no more than its kernel took.
    fn hung_up(&mut self, _client: ClientId, _cut: bool) {}
    /// The connection of a program outside ends with a TCP reset and not a FIN. [`Log::hung_up`] follows.
    fn connection_reset(&mut self, _client: ClientId) {}
    /// Something happened to a packet.
    fn packet(&mut self, _at: Time, _event: PacketEvent<'_>) {}
}

/// What the world is reacting to, and who hears of what follows from it.
pub(in crate::sim) struct Trace<'a> {
    pub(in crate::sim) cause: Option<Cause>,
    pub(in crate::sim) log: &'a mut dyn Log,
}

impl<'a> Trace<'a> {
    pub(in crate::sim) fn of(cause: Option<Cause>, log: &'a mut dyn Log) -> Trace<'a> {
        Trace { cause, log }
    }
    /// What follows from an entry.
    pub(in crate::sim) fn after(entry: EntryId, log: &'a mut dyn Log) -> Trace<'a> {
        Trace::of(Some(Cause::Entry(entry)), log)
    }
    /// The entry that a packet which leaves now goes back to.
    pub(in crate::sim) fn because(&self) -> Option<EntryId> {
        self.cause.and_then(Cause::because)
    }
}

impl Log for Vec<Entry> {
    fn entry(&mut self, entry: Entry) {
        self.push(entry);
    }
}

/// Nobody listens.
impl Log for () {
    fn entry(&mut self, _: Entry) {}
}

// Names from the first release; `tests/api/aliases.rs` checks them.
#[doc(hidden)]
pub use self::OutsideReply as Answer;
#[doc(hidden)]
pub use super::ids::{ClientId, EntryId, PacketId};
