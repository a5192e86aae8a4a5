//! Placeholders for the commands of Redis 7.0.15 that are not simulated.
//!
//! They go through the usual checks, so a wrong number of arguments, another node's slot or a cluster that is down gets
//! the same error as on a real server. A request that passes the checks gets an error saying that the command is not
//! simulated.

use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, KeyPositions};

/// A command table entry for a command that is not simulated.
pub(super) const fn unsimulated(
    name: &'static str,
    arity: i32,
    flags: CommandFlags,
    keys: KeyPositions,
) -> Command {
    node(name, arity, flags, keys, not_simulated)
}

pub(super) fn not_simulated(_: &mut Node, call: &mut Call<'_>) -> Outcome {
    let name = call.command.name.to_uppercase().replace('|', " ");
    CommandError::text(format!("ERR {name} is not simulated")).into()
}
