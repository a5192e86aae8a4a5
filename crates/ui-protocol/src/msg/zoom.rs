//! Which part of a run the track shall show.

use crate::words::Time;
use serde::{Deserialize, Serialize};

/// Another stretch.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub enum Zoom {
    /// So many times as long, around this moment.
    By(f64, Time),
    /// So many virtual microseconds on or back.
    Pan(i64),
    /// The last failure alone; if a stretch is shown already, all of the run.
    Toggle,
}
