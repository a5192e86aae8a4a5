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
pub enum Lack {
    /// Some slots: loose hatch.
    Some,
    /// All slots: dense hatch.
    All,
    /// Nothing, but servers were cut off: a dotted wall.
    Wall,
}

/// A time in which something was lacking.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub struct Window {
    /// Pixels.
    pub from: f64,
    /// Pixels.
    pub to: f64,
    /// What.
    pub lack: Lack,
}
