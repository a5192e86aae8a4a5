//! The messages that create, rename, delete and import the files of a project.

use serde::{Deserialize, Serialize};
use slotlab_common::model::files::Files;

/// An operation on a project's files, other than editing their text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FileChange {
    /// Creates an empty file at this path.
    New(String),
    /// Renames a file.
    Rename {
        /// Its path.
        from: String,
        /// Its new one.
        to: String,
    },
    /// Deletes a file.
    Delete(String),
    /// Imports dropped or pasted files. They form a new project if they include a Compose file, and are otherwise added
    /// to this one.
    Import(Files),
    /// Applies the change in the open file to the other servers' files.
    ApplyToOthers,
    /// Makes the Compose file publish the ports of the cluster bus as well.
    PublishBusPorts,
}

/// The name with which `ProjectMessage::OpenLab` opens a lab without files or servers.
pub const EMPTY_LAB: &str = "empty";
