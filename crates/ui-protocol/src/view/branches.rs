//! The view data for a run's other branches, on the timeline and beside it. The page calls each branch a run.

use crate::view::marks::{DisruptionSpan, TrackMark};
use serde::{Deserialize, Serialize};
use slotlab_common::model::history::BranchId;
use slotlab_common::primitives::token::{self, Token};

/// The branch selector beside the timeline.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct BranchesLabel {
    /// The current branch's name, such as `Run 2`; empty if there is only one.
    pub text: String,
    /// All branches, ordered by number.
    pub all: Vec<BranchChoice>,
    /// The next branch, wrapping around; `None` if there is only one.
    pub next: Option<BranchId>,
}

/// An entry of the branch selector.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct BranchChoice {
    /// Its branch.
    pub branch: BranchId,
    /// `Run 2: You killed 7001`
    pub name: String,
    /// How far it has been simulated, such as `12.4 s`.
    pub until: String,
    /// Whether the cursor is on it.
    pub is_current: bool,
}

/// A branch other than the current one, as drawn on the timeline.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OtherBranch {
    /// The branch's ID.
    pub id: BranchId,
    /// Where its line lies, in pixels from the top of the track.
    pub y: f64,
    /// The x positions at which it forks and ends, in pixels.
    pub ends: (f64, f64),
    /// Whether its fork point is within the visible range.
    pub is_fork_visible: bool,
    /// The periods of outage or partition in it.
    pub disruptions: Vec<DisruptionSpan>,
    /// The marks of its events.
    pub marks: Vec<TrackMark>,
    /// The horizontal range in which it can be clicked, in pixels.
    pub click_range: (f64, f64),
    /// Its label, such as `Run 2`, followed by its first action if there is room.
    pub name: String,
    /// The x position of the label, in pixels.
    pub name_x: f64,
    /// The label's text anchor class: empty, or `end`.
    #[serde(with = "token")]
    pub anchor: Token,
    /// The label for a screen reader, including what a click does.
    pub aria_label: String,
}

/// Where the line of this run lies, in pixels from the top of the track.
pub const CURRENT_BRANCH_Y: f64 = 36.0;
