//! The view data of the lines that show partitions and other network rules on the stage.

use crate::view::labels::Label;
use crate::view::point::Point;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// The drawing of a network rule.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PartitionLine {
    /// The SVG path of the line.
    pub path: String,
    /// The line as lists of points. Empty for a rule between single nodes, which cuts none off from the rest.
    pub lines: Vec<Vec<Point>>,
    /// `wall stops`, `wall slows`
    #[serde(with = "token")]
    pub class: Token,
    /// The positions of crosses on blocked links and arrows.
    pub crosses: Vec<Point>,
    /// Arrows that cross the wall in an open direction, and stop at it in a blocked one.
    pub arrows: Vec<Arrow>,
    /// The nodes around which it goes closely, and how far from their middles it ends, in pixels.
    pub encircled: Vec<(Point, f64)>,
    /// Its labels.
    pub labels: Vec<Label>,
    /// Its tooltip text.
    pub tooltip: String,
    /// The centre of the tooltip's top edge.
    pub tip_at: (f64, f64),
}

/// An arrow that shows whether one direction of a wall is open.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Arrow {
    /// Its line.
    pub path: String,
    /// The SVG transform of its head.
    pub head: String,
    /// Whether it gets through.
    pub open: bool,
}
