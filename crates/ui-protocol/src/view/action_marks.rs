//! The timeline's marks for added keys and changes of the traffic.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// A mark that leads to its moment.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ActionMark {
    /// Its position on the track, in pixels.
    pub x: f64,
    /// Its moment.
    pub at: Time,
    /// The text above it; empty if there is no room.
    pub label: String,
    /// Its accessible name, which includes the marks that found no room beside it.
    pub text: String,
}
