//! The view data of the client sign: the disc in the centre of the ring, where commands start and replies arrive.

use crate::view::point::Point;
use serde::{Deserialize, Serialize};

/// The client sign.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ClientSign {
    /// x, y, width, height in pixels.
    pub frame: [f64; 4],
    /// Where packets to and from clients start and end.
    pub at: Point,
    /// Its name; empty if nothing runs.
    pub name: String,
    /// The reason why it cannot reach its node, if it cannot.
    pub unreachable_reason: Option<String>,
    /// Its tooltip text.
    pub tooltip: String,
    /// The centre of the tooltip's top edge.
    pub tip_at: (f64, f64),
}
