//! Other branches of history, on the track and beside it.

use crate::shapes::history::BranchId;
use crate::view::marks::{DisruptionSpan, TrackMark};
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// What the page says of branches beside the track.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct BranchesLabel {
    /// `Run 2`; empty if there is one only.
    pub text: String,
    /// All runs, by number.
    pub all: Vec<BranchChoice>,
    /// The next branch, around; None if there is one only.
    pub next: Option<BranchId>,
}

/// A run that can be gone to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct BranchChoice {
    /// Its branch.
    pub lane: BranchId,
    /// `Run 2: You killed 7001`
    pub name: String,
    /// How far it was seen: `12.4 s`.
    pub until: String,
    /// Whether the cursor is on it.
    pub is_here: bool,
}

/// Another branch.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OtherBranch {
    /// Which.
    pub id: BranchId,
    /// Where its line lies, in pixels from the top of the track.
    pub y: f64,
    /// Where it parts and where it ends, in pixels.
    pub ends: (f64, f64),
    /// Whether the moment at which it parts is in sight.
    pub parts: bool,
    /// The periods of outage or partition in it.
    pub windows: Vec<DisruptionSpan>,
    /// The marks of its events.
    pub marks: Vec<TrackMark>,
    /// From where to where it can be pressed, in pixels.
    pub reach: (f64, f64),
    /// `Run 2`, and with what it began, as far as there is room.
    pub name: String,
    /// Where the name stands, in pixels.
    pub name_at: f64,
    /// Which end of it stands there: empty, or `end`.
    #[serde(with = "token")]
    pub anchor: Token,
    /// The same for a screen reader, with what a press does.
    pub spoken: String,
}

/// Where the line of this run lies, in pixels from the top of the track.
pub const THIS_RUN: f64 = 36.0;

#[doc(hidden)]
pub use self::{BranchChoice as LaneChoice, BranchesLabel as LanesLabel, OtherBranch as OtherLane};
