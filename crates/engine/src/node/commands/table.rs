//! The entries of the command table and their flags.

use super::{Call, Outcome};
use crate::data::KeyPlaces;
use crate::data::row::{CommandRow, Executor, Handler};
use crate::node::Node;

pub use crate::data::row::CommandFlags;

/// A command table entry: the name, arity, flags and key positions of a command or subcommand.
pub type Command = CommandRow<Node>;

impl Executor for Node {
    type Call<'a> = Call<'a>;
    type Outcome = Outcome;
}

/// A table entry for a command whose handler has access to the whole node.
pub(super) const fn node(
    name: &'static str,
    arity: i32,
    flags: CommandFlags,
    keys: KeyPlaces,
    handler: fn(&mut Node, &mut Call<'_>) -> Outcome,
) -> Command {
    Command {
        name,
        arity,
        flags,
        keys,
        handler: Handler::<Node>::Server(handler),
        subcommands: &[],
    }
}
