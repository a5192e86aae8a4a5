//! The message that zooms and pans the timeline.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// A change to the time range that the timeline shows.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub enum Zoom {
    /// Scales the range by this factor, around this moment.
    By(f64, Time),
    /// Shifts the range by this many virtual microseconds.
    Pan(i64),
    /// Zooms to the last failure, or back to the whole run if it is zoomed already.
    Toggle,
}
