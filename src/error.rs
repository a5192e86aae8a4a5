//! The error of the root API.

use std::fmt;

/// Why a call on a [`Cluster`](crate::Cluster) or [`Plan`](crate::Plan) failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error {
    kind: ErrorKind,
    message: String,
}

/// The category of an [`Error`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum ErrorKind {
    /// An argument or setting is invalid, or a fault does not apply to the node in its state.
    InvalidInput,
    /// A node replied with an error, such as `CLUSTERDOWN`. The message is its exact text.
    Server,
    /// The connection was refused or closed. A command may have been executed before it closed.
    Connection,
    /// A condition did not come true, or a reply did not arrive, in time. A command may still be executed.
    Timeout,
}

impl Error {
    /// The category of this error.
    pub fn kind(&self) -> ErrorKind {
        self.kind
    }

    pub(super) fn new(kind: ErrorKind, message: impl Into<String>) -> Error {
        Error { kind, message: message.into() }
    }

    pub(super) fn invalid(message: impl Into<String>) -> Error {
        Error::new(ErrorKind::InvalidInput, message)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
