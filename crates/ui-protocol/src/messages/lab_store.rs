//! The messages for managing saved labs, and the identifiers of labs and runs.

use serde::{Deserialize, Serialize};

/// An operation on the saved labs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LabStoreMessage {
    /// Opens or closes the list of labs.
    List(bool),
    /// Opens this lab as it was left.
    Open(LabId),
    /// Opens an earlier run of a lab.
    OpenRun(RunRef),
    /// The browser's Back or Forward came to this lab.
    Return(LabId),
    /// Renames a lab.
    Rename(LabId, String),
    /// Deletes a lab.
    Delete(LabId),
    /// Restores a deleted lab.
    Restore(LabId),
    /// Duplicates a lab.
    Copy(LabId),
}

/// The ID of a lab. It is unique across windows.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct LabId(pub u64);

/// Identifies one run of one lab.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct RunRef {
    /// The lab.
    pub lab: LabId,
    /// The run's number. Runs are numbered in the order in which they are started.
    pub run: u32,
}
