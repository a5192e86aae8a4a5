//! What lies on a line of the timeline: marks, and the times in which clients lacked something.

use crate::view::part::StoryPart;
use crate::words::Time;
use serde::{Deserialize, Serialize};

/// A mark: a chapter, or the first of several that belong together.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TrackMark {
    /// Pixels.
    pub x: f64,
    /// When.
    pub at: Time,
    /// What it stands for, which is its symbol.
    pub part: StoryPart,
    /// The story and the chapter.
    pub of: (usize, usize),
    /// What it says, with those that found no room.
    pub text: String,
}

/// What clients lacked.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DisruptionKind {
    /// Some slots were not served: loose hatching.
    Some,
    /// All slots: dense hatch.
    All,
    /// Nothing, but servers were cut off: a dotted wall.
    Wall,
}

#[doc(hidden)]
pub use self::DisruptionKind as Lack;

/// A period of outage or partition on the timeline.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub struct DisruptionSpan {
    /// Its start, in pixels.
    pub from: f64,
    /// Pixels.
    pub to: f64,
    /// The kind of disruption.
    pub lack: DisruptionKind,
}

#[doc(hidden)]
pub use self::DisruptionSpan as Window;
