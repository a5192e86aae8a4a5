//! Commands of 7.0.15 that are known here by name only.
//!
//! They pass the gate like all others, so that a wrong number of arguments, a foreign slot or a cluster
//! that is down is answered as by a real server; what would run says that it is not simulated.

use super::table::node;
use super::{Call, Command, Outcome};
use crate::data::row::CommandFlags;
use crate::data::{CommandError, KeyPlaces};
use crate::node::Node;

/// A command table entry for a command that is not simulated.
pub(super) const fn unsimulated(
    name: &'static str,
    arity: i32,
    flags: CommandFlags,
    keys: KeyPlaces,
) -> Command {
    node(name, arity, flags, keys, not_simulated)
}

pub(super) fn not_simulated(_: &mut Node, call: &mut Call<'_>) -> Outcome {
    let name = call.command.name.to_uppercase().replace('|', " ");
    CommandError::text(format!("ERR {name} is not simulated")).into()
}
