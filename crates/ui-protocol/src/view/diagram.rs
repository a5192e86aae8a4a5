//! A picture for the stage other than the ring, as shapes in pixels, and its text equivalent.

use crate::messages::Message;
use crate::view::button::Button;
use crate::view::point::Point;
use serde::{Deserialize, Serialize};

/// The slots in one row of the view Slots.
pub const SLOTS_PER_ROW: u16 = 128;

/// A diagram. It scrolls if it is larger than the stage.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Diagram {
    /// The diagram's title.
    pub title: String,
    /// Width and height; zero if there is no picture.
    pub size: (f64, f64),
    /// From the bottom layer up.
    pub shapes: Vec<Shape>,
    /// The elements that can be focused and pressed. They are drawn above the shapes.
    pub targets: Vec<Target>,
    /// The height and shapes of a header that stays fixed while the rest scrolls, together with the targets that are
    /// nodes. A diagram with a header scrolls to follow its end.
    pub header: Option<(f64, Vec<Shape>)>,
    /// The grid of slots, if it has one.
    pub slot_grid: Option<SlotGrid>,
    /// Where a dragged node can be dropped: left and right edge, and the host's index.
    pub drop_zones: Vec<(f64, f64, usize)>,
    /// The diagram as tables. They are filled instead of the picture when the text view is chosen.
    pub tables: Vec<Table>,
    /// A sentence below it: a hint, or what is selected.
    pub status: String,
    /// Drop-down lists below it, each with its label.
    pub menus: Vec<(String, Vec<Button>)>,
    /// Buttons below it.
    pub buttons: Vec<Button>,
}

/// Something that is drawn, with its classes in the styles.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Shape {
    /// Classes, and SVG path data.
    Path(String, String),
    /// Classes, the start of the baseline, and the text.
    Text(String, Point, String),
    /// A row of steps below the picture. The diagram's title and status are then the caption of the selected step.
    Steps(Box<StepStrip>),
    /// A list that covers the picture.
    List(Box<SearchList>),
}

/// The numbered steps of a diagram.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct StepStrip {
    /// The button that plays them; it is on while they play.
    pub play: Option<Button>,
    /// A button for each step.
    pub steps: Vec<Button>,
    /// Whether a screen reader announces the caption. It does not while that changes many times a second.
    pub is_announced: bool,
}

/// One page of a searchable list.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct SearchList {
    /// The list's title.
    pub title: String,
    /// The label of the search field.
    pub label: String,
    /// The text in that field.
    pub query: String,
    /// Buttons beside the field.
    pub filters: Vec<Button>,
    /// Each row's cells, and what pressing it does.
    pub rows: Vec<([String; 3], Option<Message>)>,
    /// Which rows these are, and of how many.
    pub summary: String,
    /// Buttons that lead to other pages.
    pub pages: Vec<Button>,
}

/// A group of shapes that is a button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Target {
    /// Its classes.
    pub class: String,
    /// Its name for a screen reader.
    pub label: String,
    /// Its shapes.
    pub shapes: Vec<Shape>,
    /// The message that pressing it sends.
    pub msg: Message,
    /// Whether it is selected.
    pub is_pressed: bool,
    /// The name of the running node that it represents, if any. That node's shortcuts work on it.
    pub node: Option<String>,
    /// The index of the node, if it can be dragged to another host.
    pub drag: Option<usize>,
}

/// Where the 128 × 128 slots are.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub struct SlotGrid {
    /// The top left corner.
    pub origin: Point,
    /// The side of one cell.
    pub cell: f64,
    /// The selected slot.
    pub selected: u16,
}

impl SlotGrid {
    /// The slot at a point, or the nearest one.
    pub fn slot_at(&self, at: Point) -> u16 {
        let index = |offset: f64| ((offset / self.cell) as u16).min(SLOTS_PER_ROW - 1);
        index(at.y - self.origin.y) * SLOTS_PER_ROW + index(at.x - self.origin.x)
    }
}

/// A table whose first column names the rows.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Table {
    /// Its caption.
    pub caption: String,
    /// The headings of its columns.
    pub columns: Vec<String>,
    /// Its rows.
    pub rows: Vec<Vec<String>>,
}

impl Diagram {
    /// Its row of steps, if it has one.
    pub fn steps(&self) -> Option<&StepStrip> {
        self.shapes.iter().find_map(|it| if let Shape::Steps(it) = it { Some(&**it) } else { None })
    }
    /// The list that covers it, if one is open.
    pub fn list(&self) -> Option<&SearchList> {
        self.shapes.iter().find_map(|it| if let Shape::List(it) = it { Some(&**it) } else { None })
    }
}
