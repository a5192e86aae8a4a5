//! Commands: what clients of a node ask, from the word to the answer.
//!
//! A request goes through `gate` (spec: redirections 1) to `call`, which runs its handler and propagates what
//! it changed. Each family of commands has a file with its rows and handlers, here or, if it sees nothing but
//! keys, in [`crate::data`]; [`COMMANDS`] has them all.
//! Commands are no room: one may ask any of them, so a request has the whole node.
//!
//! Invariants: every request gets one answer, unless it blocks, subscribes, or the connection ends;
//! answers of a connection are in the order of its requests; a command that changed nothing
//! propagates nothing.
//! In Redis: `processCommand`, `call` (server.c), networking.c. Absent: modules.

mod absent;
mod acl;
mod acl_log;
mod blocking;
mod call;
mod client_details;
mod client_list;
pub(super) mod cluster;
mod command_info;
mod command_keys;
mod config;
mod connection;
mod containers;
mod debug;
mod facts;
mod functions;
mod gate;
mod help;
mod index;
mod info;
mod info_versions;
mod key_specs;
mod kill;
mod lolwut;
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
mod users;
mod versions;
mod waits;

pub(super) use acl_log::AclLog;
pub(in crate::node) use gate::LOADING;
pub(super) use scripting::Scripts;
pub(super) use slowlog::SlowLog;
pub(super) use users::Users;
pub(super) use waits::Waits;

pub(crate) use index::command_of;
pub use index::{find, keys_of};
pub use table::Command;

use crate::data::commands as data;
use crate::node::clients::Ending;
use crate::node::io::{ConnId, Outbox};
use crate::words::{Argv, Reply, Time};

/// A write to a master that has too few replicas (`min-replicas-to-write`).
pub(in crate::node) const FEW_REPLICAS: &str = "NOREPLICAS Not enough good replicas to write.";

/// What comes of a command that may do more than answer.
#[derive(Clone, PartialEq, Debug)]
pub enum Outcome {
    /// It answers at once.
    Reply(Reply),
    /// It has answered already, or never will.
    Silent,
    /// The client waits; the answer comes later.
    Blocked,
}

impl Outcome {
    /// What INFO counts it as.
    fn ending(&self) -> Ending {
        match self {
            Outcome::Reply(Reply::Error(_)) => Ending::Failed,
            Outcome::Reply(_) | Outcome::Silent => Ending::Done,
            Outcome::Blocked => Ending::Waits,
        }
    }
}

impl From<Answer> for Outcome {
    fn from(answer: Answer) -> Outcome {
        Outcome::Reply(answer.unwrap_or_else(|refused| Reply::error(refused.to_string())))
    }
}

impl From<Reply> for Outcome {
    fn from(reply: Reply) -> Outcome {
        Outcome::Reply(reply)
    }
}

impl From<Refused> for Outcome {
    fn from(refused: Refused) -> Outcome {
        Outcome::from(Err(refused))
    }
}

/// One command on its way through a node.
pub struct Call<'a> {
    /// When.
    pub now: Time,
    /// Who asks. A script and a transaction ask in the name of their client.
    pub conn: ConnId,
    /// What is asked.
    pub argv: Argv,
    /// The row of the command.
    pub command: &'static Command,
    /// Whether it may block: not inside EXEC or a script.
    pub may_block: bool,
    /// How MONITOR shows it.
    pub(in crate::node) shown: monitor::Shown,
    /// Where effects go.
    pub out: &'a mut Outbox,
}

/// The rows of all commands, family by family.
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
    data::picks::rows(),
];

// Names from the first release; `tests/api/aliases.rs` checks them.
#[doc(hidden)]
pub use crate::data::{Answer, Refused};
#[doc(hidden)]
pub use crate::node::clients::{Client, Clients, PauseKind, PausePurpose};
