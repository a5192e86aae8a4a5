//! What came of an application's writes, along the track.

use serde::{Deserialize, Serialize};

/// What came of a write; a later one is worse.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum WriteResult {
    /// Acknowledged, perhaps after a redirection.
    Fine,
    /// Acknowledged by another server than the one that was asked first.
    Redirected,
    /// Refused.
    Refused,
    /// Without an answer: nobody knows whether it was done.
    Unanswered,
    /// Acknowledged, and gone.
    Lost,
}

#[doc(hidden)]
pub use self::WriteResult as Fate;

impl WriteResult {
    /// All of them, in the order of the legend.
    pub const ALL: [WriteResult; 5] = [
        WriteResult::Fine,
        WriteResult::Redirected,
        WriteResult::Refused,
        WriteResult::Unanswered,
        WriteResult::Lost,
    ];
    /// The id of its sentence in the locale files.
    pub fn id(self) -> &'static str {
        match self {
            WriteResult::Fine => "writes-fine",
            WriteResult::Redirected => "writes-redirected",
            WriteResult::Refused => "writes-refused",
            WriteResult::Unanswered => "writes-unanswered",
            WriteResult::Lost => "writes-lost",
        }
    }
}

/// The lane.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct WritesRow {
    /// The position of each write in pixels, with its outcome.
    pub ticks: Vec<(f64, WriteResult)>,
    /// `17 fine`, and so on; empty if nothing was written.
    pub legend: Vec<(WriteResult, String)>,
}

/// What is notable about a write besides its [`Fate`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum WriteFlag {
    /// Its caller has been waiting for a second or more.
    Waiting,
    /// It was applied more than once.
    AppliedTwice,
    /// It was applied, but its caller got an error.
    FailedButApplied,
}

/// The flagged writes of the lane.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FlaggedWrites {
    /// The position of each, in pixels.
    pub ticks: Vec<(f64, WriteFlag)>,
    /// The count of each flag that occurs.
    pub legend: Vec<(WriteFlag, String)>,
}

#[doc(hidden)]
pub use self::WritesRow as WritesLane;
