//! The entries of the command table and their flags.

use super::{Call, Outcome};
use crate::node::Node;
use slotlab_keyspace::KeyPositions;
use slotlab_keyspace::row::{CommandRow, Executor, Handler};

pub use slotlab_keyspace::row::CommandFlags;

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
    keys: KeyPositions,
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
