//! The errors that commands return, and the text of each error reply.

use slotlab_common::primitives::Reply;
use std::fmt;

/// A command's reply, or its error.
pub type CommandResult = Result<Reply, CommandError>;

/// An error reply that a command gives. `Display` is its text on the wire, without the minus sign.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the text says it")]
pub enum CommandError {
    WrongType,
    NotInteger,
    NotFloat,
    BadRangeFloat,
    Overflow,
    Syntax,
    NoSuchKey,
    NotInTime,
    IndexOutOfRange,
    OffsetOutOfRange,
    WrongArity(String),
    UnknownSubcommand {
        sub: String,
        container: &'static str,
    },
    UnknownOrArity {
        sub: String,
        container: &'static str,
    },
    InvalidExpire(String),
    ClusterOff,
    ReadOnlyReplica,
    BusyKey,
    /// Any other error, as its complete text including the error code.
    Text(String),
}

impl CommandError {
    /// Creates an error from its complete text, such as `ERR ...`.
    pub fn text(text: impl Into<String>) -> CommandError {
        CommandError::Text(text.into())
    }
}

impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CommandError::WrongType => {
                f.write_str("WRONGTYPE Operation against a key holding the wrong kind of value")
            }
            CommandError::NotInteger => f.write_str("ERR value is not an integer or out of range"),
            CommandError::NotFloat => f.write_str("ERR value is not a valid float"),
            CommandError::BadRangeFloat => f.write_str("ERR min or max is not a float"),
            CommandError::Overflow => f.write_str("ERR increment or decrement would overflow"),
            CommandError::Syntax => f.write_str("ERR syntax error"),
            CommandError::NoSuchKey => f.write_str("ERR no such key"),
            CommandError::NotInTime => f.write_str("ERR timeout is not a float or out of range"),
            CommandError::IndexOutOfRange => f.write_str("ERR index out of range"),
            CommandError::OffsetOutOfRange => f.write_str("ERR offset is out of range"),
            CommandError::WrongArity(name) => {
                write!(f, "ERR wrong number of arguments for '{name}' command")
            }
            CommandError::UnknownSubcommand { sub, container } => {
                let container = container.to_ascii_uppercase();
                write!(f, "ERR unknown subcommand '{sub}'. Try {container} HELP.")
            }
            CommandError::UnknownOrArity { sub, container } => write!(
                f,
                "ERR unknown subcommand or wrong number of arguments for '{sub}'. Try {container} HELP."
            ),
            CommandError::InvalidExpire(name) => {
                write!(f, "ERR invalid expire time in '{name}' command")
            }
            CommandError::ClusterOff => {
                f.write_str("ERR This instance has cluster support disabled")
            }
            CommandError::ReadOnlyReplica => {
                f.write_str("READONLY You can't write against a read only replica.")
            }
            CommandError::BusyKey => f.write_str("BUSYKEY Target key name already exists."),
            CommandError::Text(text) => f.write_str(text),
        }
    }
}
