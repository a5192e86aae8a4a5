//! The errors that a program's output is marked with, so that nobody has to recognise them by their text.

/// An error that a piece of output reports. If there are several, the first in this order is explained.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum KnownError {
    /// A server has rejected a line of its configuration that ends in a comment.
    CommentAfterDirective,
    /// A server cannot open its configuration file.
    MissingConfig,
    /// A server is not in cluster mode.
    ClusterDisabled,
    /// Another server has locked the same `nodes.conf`.
    SharedConfigFile,
    /// A pattern of `SORT` may name keys in other slots.
    SortPattern,
    /// A script has used a key of another node.
    ScriptKeys,
    /// A connection to this port was refused.
    Refused(u16),
}

/// The system's error for a connection to a closed port.
pub const CONNECTION_REFUSED: &str = "Connection refused";

impl KnownError {
    /// The error of a connection to `port` that failed with the system's error `why`.
    pub(crate) fn of_connection(port: i32, why: &str) -> Option<KnownError> {
        u16::try_from(port).ok().filter(|_| why == CONNECTION_REFUSED).map(KnownError::Refused)
    }
}
