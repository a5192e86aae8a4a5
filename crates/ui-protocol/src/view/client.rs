//! The sign from which commands come.

use crate::view::curve::Point;
use serde::{Deserialize, Serialize};

/// The sign.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ClientSign {
    /// x, y, width, height in pixels.
    pub frame: [f64; 4],
    /// Where packets to and from clients start and end.
    pub at: Point,
    /// Its name; none where nothing runs.
    pub name: String,
    /// Why its way to the node that it talks to is cut.
    pub cut: Option<String>,
    /// What it says of itself.
    pub says: String,
    /// Where that stands: the upper middle of its tip.
    pub tip_at: (f64, f64),
}
