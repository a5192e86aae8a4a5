//! What is done with one's labs, and how a lab and a run are named.

use serde::{Deserialize, Serialize};

/// What the learner asks of the lab store.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LabStoreMsg {
    /// To see the list, or no longer.
    List(bool),
    /// To go on with this lab, as it was left.
    Go(LabId),
    /// Opens an earlier run of a lab.
    Run(RunRef),
    /// The browser's Back or Forward came to this lab.
    Return(LabId),
    /// To give it this name.
    Name(LabId, String),
    /// To take it away.
    Delete(LabId),
    /// To have it back after it was deleted.
    Restore(LabId),
    /// To have it twice.
    Copy(LabId),
}

/// A lab's number; no other window gives the same one.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct LabId(pub u64);

/// A run of a lab.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct RunRef {
    /// The lab.
    pub lab: LabId,
    /// Which of its runs; they are counted as they are booted.
    pub run: u32,
}

#[doc(hidden)]
pub use self::RunRef as Spot;

#[doc(hidden)]
pub use self::LabStoreMsg as ShelfMsg;
