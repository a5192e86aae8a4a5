//! The view data of the timeline row that shows the outcome of each of an application's writes.

use serde::{Deserialize, Serialize};

/// The outcome of a write. Later variants are worse.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum WriteResult {
    /// Acknowledged, perhaps after a redirection.
    Acknowledged,
    /// Acknowledged by another server than the one that was asked first.
    Redirected,
    /// Refused.
    Refused,
    /// Without an answer: nobody knows whether it was done.
    Unanswered,
    /// Acknowledged, but later lost.
    Lost,
}

impl WriteResult {
    /// All of them, in the order of the legend.
    pub const ALL: [WriteResult; 5] = [
        WriteResult::Acknowledged,
        WriteResult::Redirected,
        WriteResult::Refused,
        WriteResult::Unanswered,
        WriteResult::Lost,
    ];
    /// The id of its sentence in the locale files.
    pub fn id(self) -> &'static str {
        match self {
            WriteResult::Acknowledged => "writes-fine",
            WriteResult::Redirected => "writes-redirected",
            WriteResult::Refused => "writes-refused",
            WriteResult::Unanswered => "writes-unanswered",
            WriteResult::Lost => "writes-lost",
        }
    }
}

/// The row of writes on the timeline.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct WritesRow {
    /// The position of each write in pixels, with its outcome.
    pub ticks: Vec<(f64, WriteResult)>,
    /// `17 fine`, and so on; empty if nothing was written.
    pub legend: Vec<(WriteResult, String)>,
}

/// A notable property of a write besides its [`WriteResult`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum WriteFlag {
    /// Its caller has been waiting for a second or more.
    Waiting,
    /// It was applied more than once.
    AppliedTwice,
    /// It was applied, but its caller got an error.
    FailedButApplied,
}

/// The flagged writes in the timeline's row of writes.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FlaggedWrites {
    /// The position of each, in pixels.
    pub ticks: Vec<(f64, WriteFlag)>,
    /// The count of each flag that occurs.
    pub legend: Vec<(WriteFlag, String)>,
}
