//! A node as it is drawn.

use crate::shapes::spec::ContainerIx;
use crate::view::curve::Point;
use crate::view::width::Typeface;
use serde::{Deserialize, Serialize};

/// A node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Disc {
    /// Its container.
    pub ix: ContainerIx,
    /// Its middle.
    pub at: Point,
    /// Its radius in pixels.
    pub radius: f64,
    /// `node master sh-a fail`
    pub class: String,
    /// Its name.
    pub name: String,
    /// The letters of its name; None if it has no room in the disc and is a label.
    pub face: Option<Typeface>,
    /// How many nodes it stands for, if a shard is one disc.
    pub count: Option<usize>,
    /// Whether it is selected: corner brackets.
    pub selected: bool,
    /// Whether it is pressed, as a button is: it is selected, or behind the line that is drawn.
    pub pressed: bool,
    /// What is drawn on it.
    pub marks: Vec<DiscMark>,
    /// Its name and state for a screen reader, and for a tip.
    pub spoken: String,
    /// Where the upper edge of its tip has its middle, in pixels of the stage.
    pub tip_at: (f64, f64),
}

/// What is drawn on a disc.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum DiscMark {
    /// Agreed to have failed: hatch in its hue, diagonal cross, plate.
    Fail {
        /** The pattern. */
        hatch: String,
    },
    /// Suspected: amber dashed ring.
    Pfail,
    /// Frozen: two bars.
    Bars,
    /// Reading its files, or copying its master's keys: part of a ring.
    Part(String),
    /// A shard beyond the eighth: a second ring.
    Second,
    /// Behind the line that is being drawn: a dotted ring.
    Behind,
    /// A master that can have the slots in hand: a dotted ring, whole if they are over it.
    Takes(bool),
    /// A vote needed: its segment and whether it is counted.
    Vote(String, bool),
}

impl Disc {
    /// To the edge of all that is drawn around it, in pixels.
    pub fn reach(&self) -> f64 {
        let around = |mark: &DiscMark| match mark {
            DiscMark::Vote(..) | DiscMark::Behind | DiscMark::Takes(_) => 11.0,
            DiscMark::Pfail | DiscMark::Part(_) => 8.0,
            DiscMark::Fail { .. } | DiscMark::Bars | DiscMark::Second => 1.0,
        };
        let selected = if self.selected { 14.0 } else { 2.0 };
        self.radius + self.marks.iter().map(around).fold(selected, f64::max)
    }
}
