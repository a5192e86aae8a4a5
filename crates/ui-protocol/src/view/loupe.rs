//! The view data of the loupe: a magnified piece of the timeline, for the milliseconds in which packets decide a
//! failover.

use serde::{Deserialize, Serialize};

/// The magnified time range.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Loupe {
    /// The time at which it begins, such as `16.7840`.
    pub from: String,
    /// The time at which it ends.
    pub to: String,
    /// The cursor's position, from 0 to 1.
    pub playhead: f64,
    /// The positions at which chapters begin, from 0 to 1.
    pub marks: Vec<f64>,
}
