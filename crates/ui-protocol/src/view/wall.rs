//! What is drawn between the sides of a partition.

use crate::view::curve::Point;
use crate::view::labels::Label;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// A drawn rule.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Wall {
    /// The line.
    pub path: String,
    /// The same, point by point; none between two nodes, whom nothing parts from the others.
    pub lines: Vec<Vec<Point>>,
    /// `wall stops`, `wall slows`
    #[serde(with = "token")]
    pub class: Token,
    /// Crosses between two nodes, and arrows that are stopped.
    pub crosses: Vec<Point>,
    /// Arrows: across the wall where a way is open, up to it where none is.
    pub arrows: Vec<Arrow>,
    /// The nodes around which it goes closely, and how far from their middles it ends, in pixels.
    pub rounds: Vec<(Point, f64)>,
    /// Its words.
    pub labels: Vec<Label>,
    /// What it says of itself.
    pub says: String,
    /// Where that stands: the upper middle of its tip.
    pub tip_at: (f64, f64),
}

/// A way at a wall.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Arrow {
    /// Its line.
    pub path: String,
    /// Where its head is, and how it is turned.
    pub head: String,
    /// Whether it gets through.
    pub open: bool,
}
