//! The marks on a line of the timeline, and the periods of outage or partition.

use crate::view::phase::StoryPhase;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// A mark: a chapter, or the first of several that belong together.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TrackMark {
    /// Its position, in pixels.
    pub x: f64,
    /// Its simulated time.
    pub at: Time,
    /// The phase that it stands for, which determines its symbol.
    pub phase: StoryPhase,
    /// The story index and the chapter index.
    pub chapter: (usize, usize),
    /// Its description, including those of nearby marks that had no room.
    pub text: String,
}

/// The kind of disruption during a period.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DisruptionKind {
    /// Some slots were not served: loose hatching.
    PartialOutage,
    /// No slots were served: dense hatching.
    FullOutage,
    /// All slots were served, but servers were cut off: a dotted line.
    Partition,
}

/// A period of outage or partition on the timeline.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub struct DisruptionSpan {
    /// Its start, in pixels.
    pub from: f64,
    /// Its end, in pixels.
    pub to: f64,
    /// The kind of disruption.
    pub kind: DisruptionKind,
}
