//! Ways between nodes that stay: replication, and from a node to its slots.

use crate::view::curve::Point;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// A replication link: a double rail.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ReplicationRail {
    /// The two lines.
    pub paths: [String; 2],
    /// Its ends.
    pub ends: (Point, Point),
    /// Where the cross of a cut link is.
    pub cut: Option<Point>,
    /// What it says of itself.
    pub says: String,
    /// Where that stands: the upper middle of its tip.
    pub tip_at: (f64, f64),
}

/// From a master outside the ring to its slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Stem {
    /// `sh-a`, ...
    #[serde(with = "token")]
    pub hue: Token,
    /// Its path.
    pub path: String,
    /// Its ends.
    pub ends: (Point, Point),
}
