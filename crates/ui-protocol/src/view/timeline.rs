//! The track of a run.

use crate::view::branches::{BranchesLabel, OtherBranch};
use crate::view::marks::{DisruptionSpan, TrackMark};
use crate::view::writes::WritesRow;
use crate::words::Time;
use serde::{Deserialize, Serialize};

/// The track.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TimelineView {
    /// Pixels.
    pub width: f64,
    /// The first moment on it.
    pub start: Time,
    /// How long the track is, in virtual microseconds.
    pub span: u64,
    /// Ticks of the axis: x and text.
    pub ticks: Vec<(f64, String)>,
    /// Where what was seen ends, in pixels,
    pub seen: f64,
    /// and when.
    pub until: Time,
    /// The periods of outage or partition.
    pub windows: Vec<DisruptionSpan>,
    /// The marks of events.
    pub marks: Vec<TrackMark>,
    /// What came of an application's writes.
    pub writes: WritesRow,
    /// Other branches of history.
    pub lanes: Vec<OtherBranch>,
    /// What stands beside the track.
    pub label: BranchesLabel,
    /// What it says until something happens, or the playhead comes there.
    pub empty: String,
    /// Whether it shows a stretch only.
    pub is_near: bool,
    /// What its button does: look closer, or see all again.
    pub lens: String,
}

impl TimelineView {
    /// The moment under a place of the track; near the end of what was seen, that end.
    pub fn time_at(&self, x: f64) -> Time {
        /// Nobody aims better, in pixels.
        const NEAR: f64 = 6.0;
        if (x - self.seen).abs() < NEAR {
            return self.until;
        }
        let share = (x / self.width.max(1.0)).clamp(0.0, 1.0);
        self.start.plus_micros((share * self.span as f64) as u64)
    }
    /// Where a moment is on the track; at its nearest end if it is not on it.
    pub fn x(&self, at: Time) -> f64 {
        let share = at.micros_since(self.start) as f64 / self.span.max(1) as f64;
        (share * self.width).min(self.width)
    }
    /// Whether a moment is on the track.
    pub fn shows(&self, at: Time) -> bool {
        self.start <= at && at.micros_since(self.start) <= self.span
    }
}
