//! One operation of a client: its command, its attempts and its outcome.

use crate::node::commands::{command_of, keys_of};
use crate::sim::ids::{ClientId, EntryId};
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::write_id::WriteId;
use slotlab_common::primitives::{Argv, Reply, Rng, Seed, Slot, Time};
use slotlab_keyspace::db::ExpiredKeyPolicy;
use slotlab_keyspace::row::{CommandFlags, Handler};
use slotlab_keyspace::{Db, Keyspace};

/// The number of an operation in its run. A replay gives the same numbers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct OperationId(pub(super) u64);

/// The kind of program that sent a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ClientKind {
    /// `redis-cli`, at a prompt or in a script.
    RedisCli,
    /// `redis-cli --cluster`. Only its commands on data are recorded, and that of `call`, which is
    /// auxiliary outside a procedure.
    ClusterManager,
    /// A simulated application that keeps writing.
    Application,
    /// A [`Load`](crate::sim::Load).
    Load,
    /// A direct connection ([`World::open`](crate::sim::World::open)) or an
    /// [`Action::Command`](crate::sim::Action::Command).
    Direct,
    /// A real client of `slotlab serve`.
    External,
}

/// A command, from the moment at which a client began it until the client had a result.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Operation {
    /// The operation's sequence number.
    pub id: OperationId,
    /// The client that sent it.
    pub client: ClientId,
    /// The kind of that client.
    pub kind: ClientKind,
    /// The command and its arguments.
    pub command: Argv,
    /// Whether the client sent it for its own purposes, such as `ASKING`, `AUTH` or `CLUSTER SLOTS`.
    pub is_auxiliary: bool,
    /// When the client began it.
    pub started_at: Time,
    /// The last log entry before it began.
    pub after: EntryId,
    /// When the client had a result; None while it waits.
    pub ended_at: Option<Time>,
    /// Every try, in order. A simulated client adds one for each redirection, retry and failed
    /// connection. A library may add some after its call has ended.
    pub attempts: Vec<Attempt>,
    /// The result, as the client knows it.
    pub outcome: Outcome,
    pub(super) access: Access,
    /// The sequence number of the write within its application.
    pub(super) seq: Option<u32>,
    pub(super) mapped_node: Option<ContainerIx>,
    pub(super) caller_error: Option<Box<str>>,
}

/// The result of an operation, as its client knows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Outcome {
    /// There is no result yet.
    Waiting,
    /// The final reply was not an error.
    Acknowledged,
    /// The final reply was an error, or no connection could be opened.
    Rejected,
    /// No reply came, or an application's `WAIT` failed. The command may have been applied.
    Unknown,
    /// The client was stopped before it could send the command to its node.
    Cancelled,
}

/// One try of an operation on one node.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Attempt {
    /// The node; None if the address belongs to none.
    pub node: Option<ContainerIx>,
    /// When the client sent the command, or began to connect.
    pub started_at: Time,
    /// When and how it ended; None while the client waits.
    pub response: Option<(Time, Response)>,
    /// The change to the node's dataset, if there was one.
    pub applied: Option<Applied>,
}

/// How an attempt ended.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Response {
    /// The node's reply, which may be an error.
    Reply(Reply),
    /// A successful reply of more than 16 KiB, which is not kept.
    LargeReply,
    /// The command was not sent. The text is the system's, such as `Connection refused`.
    ConnectionFailed(String),
    /// The connection ended or the client gave up before a reply came.
    NoReply,
}

/// The execution of a write on a node.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Applied {
    /// When the node executed it.
    pub at: Time,
    /// Its effects, as they are sent to replicas.
    pub commands: Vec<Argv>,
    /// Set while the owner of the write's slot does not have the write.
    pub loss: Option<Loss>,
    pub(super) id: WriteId,
    /// The number of its keys for which the write is lost.
    pub(super) lost_keys: u32,
}

/// When and where a write was lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Loss {
    /// The time since which the slot's owner has not had the write.
    pub at: Time,
    /// The master that had the write until then.
    pub node: ContainerIx,
    /// The owner without it. After a restart this is the same node.
    pub owner: ContainerIx,
}

/// Whether the cluster still has a write. Later commands, expiry and eviction do not lose a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Survival {
    /// The write is on the owner of its slot, or on the node to which its key was migrated.
    Kept,
    /// The owner of its slot lacks it, whether or not a client has noticed.
    Lost(Loss),
    /// The node that should have it is down, or the command names no key.
    Unknown,
}

/// An out-of-band message that a client received.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Push {
    /// When it arrived.
    pub at: Time,
    /// The client that received it.
    pub client: ClientId,
    /// The node that sent it.
    pub node: Option<ContainerIx>,
    /// Its elements, such as `message`, the channel and the payload.
    pub items: Vec<Reply>,
}

/// How a command accesses data, according to the command table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Access {
    Read,
    Write,
    /// A script that is allowed to write.
    Script,
    /// Any other command. It counts as a write only if it changes data.
    Other,
}

/// Whether a command reads or writes keys, or runs a script.
pub(in crate::sim) fn is_data_command(argv: &Argv) -> bool {
    !argv.is_empty() && Access::of(argv) != Access::Other
}

impl Access {
    pub(super) fn of(argv: &Argv) -> Access {
        match command_of(argv) {
            Some(row) if row.flags.has(CommandFlags::READONLY) => Access::Read,
            Some(row) if row.flags.has(CommandFlags::WRITE) && row.name != "migrate" => {
                Access::Write
            }
            Some(row) if matches!(row.name, "eval" | "evalsha" | "fcall") => Access::Script,
            _ => Access::Other,
        }
    }
}

impl Operation {
    /// Whether it is a write command, or a script that changed data or failed. A transaction is one write: its `EXEC`,
    /// or the command whose rejection broke it.
    pub fn is_write(&self) -> bool {
        match self.access {
            Access::Read => false,
            Access::Write => !matches!(self.reply(), Some(Reply::Simple(text)) if text == "QUEUED"),
            Access::Script if self.outcome != Outcome::Acknowledged => true,
            Access::Script | Access::Other => 0 < self.times_applied(),
        }
    }
    /// The keys that the command names or, if it names none, the keys that it changed.
    pub fn keys(&self) -> Vec<Bytes> {
        let command_keys = keys_of(&self.command);
        if command_keys.is_empty() {
            self.applied().flat_map(Applied::keys).collect()
        } else {
            command_keys
        }
    }
    /// The slot of its first key.
    pub fn slot(&self) -> Option<Slot> {
        self.keys().first().map(|key| Slot::of(key))
    }
    /// The node of the last attempt or, before the first, the node that it is queued for.
    pub fn node(&self) -> Option<ContainerIx> {
        self.attempts.last().map_or(self.mapped_node, |attempt| attempt.node)
    }
    /// The node that an application's slot map named for the first try. For an application
    /// without a map, this is the node that it talks to.
    pub fn mapped_node(&self) -> Option<ContainerIx> {
        self.mapped_node
    }
    /// The error that an application's call ended with, in the words of its client library.
    pub fn caller_error(&self) -> Option<&str> {
        self.caller_error.as_deref()
    }
    /// Whether the command took effect more than once. An execution that is lost does not count.
    pub fn is_duplicated(&self) -> bool {
        1 < self.times_kept()
    }
    /// Whether the command failed for its caller, yet took effect then or later and is not lost.
    pub fn is_failed_but_applied(&self) -> bool {
        matches!(self.outcome, Outcome::Rejected | Outcome::Unknown) && 0 < self.times_kept()
    }
    /// The reply to the last attempt.
    pub fn reply(&self) -> Option<&Reply> {
        self.attempts.last()?.reply()
    }
    /// The error code of the last attempt's reply, such as `CLUSTERDOWN`.
    pub fn error_code(&self) -> Option<&str> {
        self.attempts.last()?.error_code()
    }
    /// Whether an attempt was answered with `MOVED` or `ASK`.
    pub fn was_redirected(&self) -> bool {
        self.attempts.iter().any(|attempt| matches!(attempt.error_code(), Some("MOVED" | "ASK")))
    }
    /// How many of its attempts changed a dataset.
    pub fn times_applied(&self) -> usize {
        self.applied().count()
    }
    /// The latest loss, if the command was applied and every execution of it is lost. Unlike
    /// [`Operation::lost_at`], this includes writes that were never acknowledged.
    pub fn loss(&self) -> Option<Loss> {
        let mut latest: Option<Loss> = None;
        for applied in self.applied() {
            let loss = applied.loss?;
            latest = latest.filter(|other| loss.at < other.at).or(Some(loss));
        }
        latest
    }
    /// The time since which the write has been both acknowledged and lost, or `None` if it is not
    /// both.
    pub fn lost_at(&self) -> Option<Time> {
        let acknowledged_at = self.ended_at.filter(|_| self.outcome == Outcome::Acknowledged)?;
        Some(self.loss()?.at.max(acknowledged_at))
    }

    /// How many executions of the command are not lost.
    fn times_kept(&self) -> usize {
        self.applied().filter(|applied| applied.loss.is_none()).count()
    }
    pub(super) fn applied(&self) -> impl Iterator<Item = &Applied> {
        self.attempts.iter().filter_map(|attempt| attempt.applied.as_ref())
    }
    /// The outcome if the client stops after its last attempt.
    pub(in crate::sim) fn last_outcome(&self) -> Outcome {
        match self.attempts.last().and_then(|attempt| attempt.response.as_ref()) {
            Some((_, Response::Reply(Reply::Error(_)) | Response::ConnectionFailed(_))) => {
                Outcome::Rejected
            }
            Some((_, Response::Reply(_) | Response::LargeReply)) => Outcome::Acknowledged,
            None if self.attempts.is_empty() => Outcome::Rejected,
            Some((_, Response::NoReply)) | None => Outcome::Unknown,
        }
    }
}

impl Attempt {
    /// The node's reply, if it came and is kept.
    pub fn reply(&self) -> Option<&Reply> {
        match &self.response {
            Some((_, Response::Reply(reply))) => Some(reply),
            _ => None,
        }
    }
    /// The error code of the node's reply, such as `MOVED`.
    pub fn error_code(&self) -> Option<&str> {
        self.reply()?.as_error()?.split(' ').next()
    }
}

impl Applied {
    /// The keys that its commands name. A key may occur more than once.
    pub fn keys(&self) -> impl Iterator<Item = Bytes> {
        self.commands.iter().flat_map(keys_of)
    }
    /// Repeats its effects on another keyspace.
    pub fn replay(&self, keyspace: &mut Keyspace) {
        // Replicated commands draw no random numbers.
        let mut rng = Rng::new(Seed::default(), 0);
        for argv in &self.commands {
            if let Some(Handler::Data(handler)) = command_of(argv).map(|it| &it.handler) {
                let mut db = Db::new(keyspace, self.at, &mut rng, ExpiredKeyPolicy::Keep, true);
                _ = handler(&mut db, argv);
            }
        }
    }
}
