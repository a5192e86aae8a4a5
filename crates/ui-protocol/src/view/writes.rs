//! What came of an application's writes, along the track.

use serde::{Deserialize, Serialize};

/// What came of a write; a later one is worse.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Fate {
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

impl Fate {
    /// All of them, in the order of the legend.
    pub const ALL: [Fate; 5] =
        [Fate::Fine, Fate::Redirected, Fate::Refused, Fate::Unanswered, Fate::Lost];
    /// The id of its sentence in the locale files.
    pub fn id(self) -> &'static str {
        match self {
            Fate::Fine => "writes-fine",
            Fate::Redirected => "writes-redirected",
            Fate::Refused => "writes-refused",
            Fate::Unanswered => "writes-unanswered",
            Fate::Lost => "writes-lost",
        }
    }
}

/// The lane.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct WritesRow {
    /// Where a write stands, in pixels, and what came of it.
    pub ticks: Vec<(f64, Fate)>,
    /// `17 fine`, and so on; empty if nothing was written.
    pub legend: Vec<(Fate, String)>,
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
