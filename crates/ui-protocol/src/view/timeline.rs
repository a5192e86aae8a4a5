//! The view data of the timeline, and the conversion between simulated time and pixels on it.

use crate::view::branches::{BranchesLabel, OtherBranch};
use crate::view::marks::{DisruptionSpan, TrackMark};
use crate::view::writes::WritesRow;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// The timeline's track.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TimelineView {
    /// The width, in pixels.
    pub width: f64,
    /// The first moment on it.
    pub start: Time,
    /// How long the track is, in virtual microseconds.
    pub span: u64,
    /// Ticks of the axis: x and text.
    pub ticks: Vec<(f64, String)>,
    /// The position of the latest simulated moment, in pixels.
    pub latest_x: f64,
    /// The latest simulated moment.
    pub until: Time,
    /// The periods of outage or partition.
    pub disruptions: Vec<DisruptionSpan>,
    /// The marks of events.
    pub marks: Vec<TrackMark>,
    /// The outcomes of an application's writes.
    pub writes: WritesRow,
    /// Other branches of history.
    pub branches: Vec<OtherBranch>,
    /// The branch selector beside the track.
    pub label: BranchesLabel,
    /// The placeholder text, shown until something happens or the playhead reaches it.
    pub placeholder: String,
    /// Whether it is zoomed in.
    pub is_zoomed: bool,
    /// The label of the zoom button, which zooms in or shows the whole run again.
    pub zoom_label: String,
}

impl TimelineView {
    /// The time at position `x`. It snaps to the latest simulated moment when it is near that.
    pub fn time_at(&self, x: f64) -> Time {
        /// The snapping distance, in pixels.
        const NEAR: f64 = 6.0;
        if (x - self.latest_x).abs() < NEAR {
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
