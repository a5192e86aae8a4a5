//! The command table: each command's name, arity, flags and key positions.
//!
//! Use [`find`] to look up a command, [`keys_of`] to get the keys of a request, and [`COMMANDS`] to
//! list the commands. To execute one, send the node an
//! [`Input::Client`](crate::node::io::Input::Client).
//!
//! A node checks a request, runs its handler, and propagates what it changed to the replicas and
//! the append-only file. Every request gets one reply, unless it blocks or subscribes, replies are
//! turned off, or the connection closes. Replies on a connection are in request order. Redis
//! modules are not simulated.
//!
//! In Redis: `processCommand`, `call` (server.c), networking.c. Spec: redirections 1.

mod acl;
mod acl_log;
mod blocking;
mod call;
mod checks;
mod client_details;
mod client_list;
pub(super) mod cluster;
mod command_info;
mod command_keys;
mod config;
mod connection;
mod containers;
mod debug;
mod functions;
mod help;
mod index;
mod info;
mod info_versions;
mod key_specs;
mod kill;
mod lolwut;
mod metadata;
mod migrate;
mod monitor;
mod pubsub;
mod ready;
mod scripting;
mod server;
mod slowlog;
pub mod table;
mod tracking;
mod transactions;
mod unsimulated;
mod users;
mod versions;
mod waits;

pub(super) use acl_log::AclLog;
pub(in crate::node) use checks::LOADING;
pub(super) use scripting::Scripts;
pub(super) use slowlog::SlowLog;
pub(super) use users::Users;
pub(crate) use users::accepts_replica;
pub(super) use waits::Waits;

pub(crate) use index::command_of;
pub use index::{find, keys_of};
pub(crate) use scripting::NON_LOCAL_KEY;
pub use table::Command;

use crate::node::clients::CommandStatus;
use crate::node::io::{ConnId, Outbox};
use slotlab_common::primitives::{Argv, Reply, Time};
use slotlab_keyspace::commands as data;

/// The error for a write to a master that has too few replicas (`min-replicas-to-write`).
pub(in crate::node) const NO_REPLICAS_ERROR: &str = "NOREPLICAS Not enough good replicas to write.";

/// The result of a command handler that has access to the whole node.
#[derive(Clone, PartialEq, Debug)]
pub enum Outcome {
    /// The reply to send now.
    Reply(Reply),
    /// Nothing to send: the handler has already replied, or the command has no reply.
    Silent,
    /// The client is blocked and gets its reply later.
    Blocked,
}

impl Outcome {
    /// How the outcome is counted in `INFO`'s command statistics.
    fn status(&self) -> CommandStatus {
        match self {
            Outcome::Reply(Reply::Error(_)) => CommandStatus::Failed,
            Outcome::Reply(_) | Outcome::Silent => CommandStatus::Done,
            Outcome::Blocked => CommandStatus::Blocked,
        }
    }
}

impl From<CommandResult> for Outcome {
    fn from(answer: CommandResult) -> Outcome {
        Outcome::Reply(answer.unwrap_or_else(|failure| Reply::error(failure.to_string())))
    }
}

impl From<Reply> for Outcome {
    fn from(reply: Reply) -> Outcome {
        Outcome::Reply(reply)
    }
}

impl From<CommandError> for Outcome {
    fn from(failure: CommandError) -> Outcome {
        Outcome::from(Err(failure))
    }
}

/// The context that a node passes to a command handler.
pub struct Call<'a> {
    /// The time on the node's clock.
    pub now: Time,
    /// The client's connection, also for commands inside a script or transaction.
    pub conn: ConnId,
    /// The command name and its arguments.
    pub argv: Argv,
    /// The command's entry in the command table.
    pub command: &'static Command,
    /// Whether the command may block. False inside `EXEC` or a script.
    pub may_block: bool,
    /// How `MONITOR` shows the command.
    pub(in crate::node) monitor_source: monitor::MonitorSource,
    /// The outbox that receives the command's effects.
    pub out: &'a mut Outbox,
}

/// The simulated commands of Redis 7.0, grouped by family. Commands that later versions added are
/// not listed.
pub static COMMANDS: &[&[Command]] = &[
    data::strings::rows(),
    data::bits::rows(),
    data::hyperloglog::rows(),
    data::bitfield::rows(),
    data::keys::rows(),
    data::lists::rows(),
    data::mpop::rows(),
    data::sets::rows(),
    data::hashes::rows(),
    data::zsets::rows(),
    data::zset_range::rows(),
    data::zset_algebra::rows(),
    data::geo::rows(),
    data::geo_search::rows(),
    data::streams::rows(),
    data::sort::rows(),
    scripting::COMMANDS,
    transactions::COMMANDS,
    connection::COMMANDS,
    pubsub::COMMANDS,
    migrate::COMMANDS,
    data::restore::rows(),
    server::COMMANDS,
    cluster::COMMANDS,
    containers::COMMANDS,
    functions::COMMANDS,
    lolwut::COMMANDS,
    monitor::COMMANDS,
    data::sampling::rows(),
];

pub use crate::node::clients::{Client, Clients, PauseKind, PausePurpose};
pub use slotlab_keyspace::{CommandError, CommandResult};
