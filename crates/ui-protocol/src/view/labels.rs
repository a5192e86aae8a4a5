//! Text labels on the stage, and the geometry of the rectangles that they occupy.

use crate::view::point::Point;
use crate::view::width::Typeface;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// A rectangle, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Area {
    /// Its left edge.
    pub x: f64,
    /// Its upper edge.
    pub y: f64,
    /// How wide it is.
    pub width: f64,
    /// How high it is.
    pub height: f64,
}

impl Area {
    /// Its middle.
    pub fn middle(&self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }
    /// Whether the two rectangles overlap.
    pub fn intersects(&self, other: &Area) -> bool {
        self.x < other.x + other.width
            && other.x < self.x + self.width
            && self.y < other.y + other.height
            && other.y < self.y + self.height
    }
    /// How far the nearest of its points is from `point`.
    pub fn distance(&self, point: Point) -> f64 {
        self.nearest(point).distance(point)
    }
    /// Whether its distance from `point` is less than `bound`. A cheap box test first rules out most of a thousand
    /// discs.
    #[inline]
    pub fn is_nearer(&self, point: Point, bound: f64) -> bool {
        let square = Area { x: point.x, y: point.y, width: 0.0, height: 0.0 }.expanded(bound);
        self.intersects(&square) && self.distance(point) < bound
    }
    /// The nearest of its points to `point`.
    pub fn nearest(&self, point: Point) -> Point {
        Point {
            x: point.x.clamp(self.x, self.x + self.width),
            y: point.y.clamp(self.y, self.y + self.height),
        }
    }
    /// How far the farthest of its points is from `point`.
    pub fn max_distance(&self, point: Point) -> f64 {
        let middle = self.middle();
        let axis_distance = |at: f64, middle: f64, size: f64| (at - middle).abs() + size / 2.0;
        axis_distance(point.x, middle.x, self.width).hypot(axis_distance(
            point.y,
            middle.y,
            self.height,
        ))
    }
    /// Wider by `by` on all sides.
    pub fn expanded(&self, by: f64) -> Area {
        Area {
            x: self.x - by,
            y: self.y - by,
            width: self.width + 2.0 * by,
            height: self.height + 2.0 * by,
        }
    }
    /// Whether the line between two points goes through it.
    pub fn is_crossed(&self, (a, b): (Point, Point)) -> bool {
        /// Lines are drawn with some width, in pixels.
        const HALF: f64 = 5.0;
        let steps = (a.distance(b) / 6.0).ceil().max(1.0);
        (0..=steps as u32).any(|n| self.distance(a.lerp(b, f64::from(n) / steps)) < HALF)
    }
}

/// A line of a label.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LabelLine {
    /// The text.
    pub text: String,
    /// Its typeface.
    pub typeface: Typeface,
    /// The CSS class for its colour, such as `sec` or `bad`.
    #[serde(with = "token")]
    pub tone: Token,
    /// Its position: the start, middle or end of the text, depending on the label's anchor.
    pub at: Point,
}

impl LabelLine {
    /// A line that has not been positioned yet.
    pub fn new(text: impl Into<String>, typeface: Typeface, tone: &'static str) -> LabelLine {
        LabelLine { text: text.into(), typeface, tone, at: Point::default() }
    }
}

/// The horizontal alignment of a label's text relative to its position.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Anchor {
    /// The text starts at the position.
    Start,
    /// The text is centred on the position.
    Middle,
    /// The text ends at the position.
    End,
}

impl Anchor {
    /// Its class in the style sheet.
    pub const fn class(self) -> &'static str {
        match self {
            Anchor::Start => "start",
            Anchor::Middle => "mid",
            Anchor::End => "end",
        }
    }
}

/// A positioned label.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Label {
    /// The area that it occupies.
    pub area: Area,
    /// One or two lines.
    pub lines: Vec<LabelLine>,
    /// The alignment of the lines.
    pub anchor: Anchor,
    /// The class of a pill around them: `fail`, `warn`, `plain`.
    #[serde(with = "token")]
    pub pill: Option<Token>,
    /// A leader line from a pill to the disc that it describes, unless they nearly touch.
    pub leader_line: Option<(Point, Point)>,
}
