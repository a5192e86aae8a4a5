//! The view data of the permanent lines on the stage: replication links, and lines from a master to its slots.

use crate::view::point::Point;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// A replication link, drawn as a double line.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ReplicationLine {
    /// The two lines.
    pub paths: [String; 2],
    /// Its ends.
    pub ends: (Point, Point),
    /// Where the cross of a cut link is.
    pub cut_at: Option<Point>,
    /// Its tooltip text.
    pub tooltip: String,
    /// The centre of the tooltip's top edge.
    pub tip_at: (f64, f64),
}

/// A line from a master outside the ring to its slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SlotConnector {
    /// The CSS class of its shard's colour, such as `sh-a`.
    #[serde(with = "token")]
    pub hue: Token,
    /// Its path.
    pub path: String,
    /// Its ends.
    pub ends: (Point, Point),
}
