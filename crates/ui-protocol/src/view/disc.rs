//! The view data of a node on the stage, which is drawn as a disc with marks for its state.

use crate::view::point::Point;
use crate::view::width::Typeface;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// A node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Disc {
    /// Its container.
    pub ix: ContainerIx,
    /// Its middle.
    pub at: Point,
    /// Its radius in pixels.
    pub radius: f64,
    /// Its CSS classes, such as `node master sh-a fail`.
    pub class: String,
    /// Its name.
    pub name: String,
    /// The typeface of its name; `None` if the name does not fit into the disc and is a separate label.
    pub typeface: Option<Typeface>,
    /// How many nodes it stands for, if a shard is one disc.
    pub count: Option<usize>,
    /// Whether it is selected: corner brackets.
    pub selected: bool,
    /// Its pressed state as a button: it is selected, or behind the partition line being drawn.
    pub pressed: bool,
    /// The state marks drawn on it.
    pub marks: Vec<DiscMark>,
    /// Its name and state, for a screen reader and the tooltip.
    pub aria_label: String,
    /// The centre of the tooltip's top edge, in pixels of the stage.
    pub tip_at: (f64, f64),
}

/// A mark on a node's disc that shows its state.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum DiscMark {
    /// Flagged FAIL: hatching in its colour, a diagonal cross and a plate.
    Fail {
        /** The pattern. */
        hatch: String,
    },
    /// Suspected: amber dashed ring.
    Pfail,
    /// Frozen: two bars.
    Frozen,
    /// Reading its files, or copying its master's keys: part of a ring.
    Progress(String),
    /// A shard beyond the eighth: a second ring.
    SecondRing,
    /// Behind the partition line that is being drawn: a dotted ring.
    BehindPartition,
    /// A master that can receive the selected slots: a dotted ring, which is solid (true) while they are dragged over
    /// it.
    DropTarget(bool),
    /// One of the votes that a candidate needs: the path of its segment, and whether it has been received.
    Vote(String, bool),
}

impl Disc {
    /// The radius including all marks around the disc, in pixels.
    pub fn outer_radius(&self) -> f64 {
        let mark_margin = |mark: &DiscMark| match mark {
            DiscMark::Vote(..) | DiscMark::BehindPartition | DiscMark::DropTarget(_) => 11.0,
            DiscMark::Pfail | DiscMark::Progress(_) => 8.0,
            DiscMark::Fail { .. } | DiscMark::Frozen | DiscMark::SecondRing => 1.0,
        };
        let selected = if self.selected { 14.0 } else { 2.0 };
        self.radius + self.marks.iter().map(mark_margin).fold(selected, f64::max)
    }
}
