//! The report of a failure that is over.

use crate::say::StoryPiece;
use crate::view::narration::RecoveryButton;
use crate::words::Time;
use serde::{Deserialize, Serialize};

/// The card.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StoryCard {
    /// Which story of the run.
    pub story: usize,
    /// `7004 replaced 7001`; where a number led back to a chapter, that chapter's.
    pub title: String,
    /// `7001 died at 8.0 s.`
    pub began: Vec<StoryPiece>,
    /// The numbers.
    pub rows: Vec<FigureRow>,
    /// Why the one who took over did, and no other replica.
    pub reason: String,
    /// That who failed is back, and as what.
    pub returned: Vec<StoryPiece>,
    /// Why nobody took over, if nobody did.
    pub stuck: String,
    /// A button that brings back the failed node.
    pub help: Option<RecoveryButton>,
    /// Other failures during the same time, each of which has its own card.
    pub besides: Vec<RelatedFailure>,
    /// All of it as text, to be copied.
    pub plain: String,
    /// A key that was in the slots it is about, to see whether it is still there.
    pub key: Option<String>,
}

/// Another failure.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RelatedFailure {
    /// The index of its story in the run.
    pub story: usize,
    /// `Nobody can replace 7002`
    pub title: String,
}

#[doc(hidden)]
pub use self::RelatedFailure as Besides;

/// One figure on the card.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FigureRow {
    /// `Noticed by 7002`
    pub label: String,
    /// `6.3 s`
    pub value: String,
    /// Where it leads,
    pub at: Option<Time>,
    /// and that moment on the clock: `14.260`.
    pub moment: String,
    /// Whether that moment is on the screen,
    pub is_here: bool,
    /// and why it took so long: whoever presses a number wants to know that.
    pub why: String,
}
