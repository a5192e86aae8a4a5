//! What is done to the files of a project.

use crate::shapes::files::Files;
use serde::{Deserialize, Serialize};

/// What can be done to a project's files beside writing in them.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FileChange {
    /// Creates an empty file at this path.
    New(String),
    /// A file gets another path.
    Rename {
        /// Its path.
        from: String,
        /// Its new one.
        to: String,
    },
    /// A file goes.
    Delete(String),
    /// Files were dropped or pasted: they are a project if there is a compose file among them, else they
    /// join this one.
    Take(Files),
    /// The other servers' files get what was changed in the open one.
    Spread,
    /// The compose file publishes the ports of the cluster bus as well.
    OpenBus,
}

#[doc(hidden)]
pub use self::FileChange as Change;

/// The name with which `Msg::OpenLab` opens a lab without files or servers.
pub const EMPTY_LAB: &str = "empty";
