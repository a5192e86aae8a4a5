//! Building blocks of the diagrams. All lengths are in pixels.

use crate::text_width::fit;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Table, Target};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// With more nodes, a view shows groups instead of single nodes.
pub(crate) const MAX_DETAILED_NODES: usize = 30;
/// The height of the title above a diagram and the status line below it, as in the style sheet.
pub(super) const CHROME_HEIGHT: f64 = 32.0 + 52.0;
pub(crate) const MARGIN: f64 = 12.0;
/// The maximum width of a node name. Longer names are truncated.
const MAX_NAME_WIDTH: f64 = 120.0;

/// The space for a diagram, and how it is to be shown.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Frame {
    pub(crate) lang: Lang,
    pub(crate) width: f64,
    pub(crate) height: f64,
    pub(crate) is_text: bool,
    /// Whether it is the picture of a lesson.
    pub(crate) is_lesson: bool,
}

impl Frame {
    pub(crate) fn new(lang: Lang, (width, height): (f64, f64), is_text: bool) -> Frame {
        // A vertical scroll bar must not cause a horizontal one.
        Frame {
            lang,
            width: (width - MARGIN).max(240.0),
            height: (height - CHROME_HEIGHT).max(96.0),
            is_text,
            is_lesson: false,
        }
    }

    pub(crate) fn is_narrow(&self) -> bool {
        self.width < 560.0
    }

    /// Builds a table. `caption` and `columns` are message IDs.
    pub(crate) fn table(&self, caption: &str, columns: &[&str], rows: Vec<Vec<String>>) -> Table {
        let columns = columns.iter().map(|id| word(self.lang, id)).collect();
        Table { caption: word(self.lang, caption), columns, rows }
    }
}

pub(crate) const fn at(x: f64, y: f64) -> Point {
    Point { x, y }
}

/// A diagram without shapes, whose status explains why there is nothing to show.
pub(crate) fn empty(title: String, status: String) -> Diagram {
    Diagram { title, status, ..Diagram::default() }
}

pub(crate) fn label(class: &str, at: Point, text: impl Into<String>) -> Shape {
    Shape::Text(class.into(), at, text.into())
}

pub(crate) fn line(class: &str, from: Point, to: Point) -> Shape {
    Shape::Path(class.into(), format!("M{}L{}", from.svg(), to.svg()))
}

pub(crate) fn arrow(class: &str, from: Point, to: Point) -> Shape {
    Shape::Path(class.into(), arrow_path(from, to))
}

pub(crate) fn arrow_path(from: Point, to: Point) -> String {
    let base = to.step_to(from, 7.0);
    let (x, y) = ((to.y - base.y) / 2.0, (base.x - to.x) / 2.0);
    let [left, right] = [1.0, -1.0].map(|side| at(base.x + side * x, base.y + side * y).svg());
    format!("M{}L{1}M{left}L{1}L{right}", from.svg(), to.svg())
}

/// The path data of a rectangle.
pub(crate) fn rect_path(corner: Point, width: f64, height: f64) -> String {
    format!("M{}h{width:.1}v{height:.1}h-{width:.1}z", corner.svg())
}

pub(crate) fn rounded(
    class: &str,
    corner: Point,
    (width, height): (f64, f64),
    radius: f64,
) -> Shape {
    let r = radius.min(width / 2.0).min(height / 2.0);
    let (w, h) = (width - 2.0 * r, height - 2.0 * r);
    let turn = |x: f64, y: f64| format!("a{r:.1} {r:.1} 0 0 1 {:.1} {:.1}", x * r, y * r);
    let [a, b, c, d] = [turn(1.0, 1.0), turn(-1.0, 1.0), turn(-1.0, -1.0), turn(1.0, -1.0)];
    let start = at(corner.x + r, corner.y).svg();
    Shape::Path(class.into(), format!("M{start}h{w:.1}{a}v{h:.1}{b}h-{w:.1}{c}v-{h:.1}{d}z"))
}

/// A rectangle with round ends around a point; a circle if both sides are equal.
pub(crate) fn pill(class: &str, center: Point, width: f64, height: f64) -> Shape {
    rounded(class, at(center.x - width / 2.0, center.y - height / 2.0), (width, height), height)
}

pub(crate) fn button(class: &str, label: String, shapes: Vec<Shape>, msg: Message) -> Target {
    Target { class: class.into(), label, shapes, msg, is_pressed: false, node: None, drag: None }
}

/// The class of a target that is described to a screen reader, but cannot be pressed.
pub(super) const STATIC: &str = "static";

/// Groups shapes into a non-interactive target with a text for screen readers.
pub(crate) fn described(text: String, shapes: Vec<Shape>) -> Target {
    button(STATIC, text, shapes, Message::Selection(SelectionMessage::ExpandShard(None)))
}

/// The marker of a running or planned node, as drawn in every diagram.
#[derive(Clone, Debug)]
pub(crate) struct NodeMark {
    pub(crate) name: String,
    /// The role: `master`, `replica` or `none`.
    pub(crate) role: &'static str,
    pub(crate) hue: &'static str,
    /// The state: `fail`, `off`, `paused`, `cutoff`, `refusing`, or empty.
    pub(crate) state: &'static str,
    /// A short note shown below the marker.
    pub(crate) note: String,
    /// The description for screen readers.
    pub(crate) aria_label: String,
    pub(crate) msg: Message,
    pub(crate) is_selected: bool,
    /// Whether it belongs to the open run.
    pub(crate) is_live: bool,
}

impl NodeMark {
    /// The marker's width at the given height.
    pub(crate) fn width(&self, height: f64) -> f64 {
        (width(&self.name, Typeface::MonoSmall).min(MAX_NAME_WIDTH) + 10.0).max(height)
    }

    pub(crate) fn class(&self) -> String {
        format!("{} {} {}", self.role, self.hue, self.state)
    }

    /// The marker's disc and name, without the note or the hit area.
    pub(crate) fn disc(&self, center: Point, height: f64) -> Vec<Shape> {
        let name = fit(&self.name, Typeface::MonoSmall, MAX_NAME_WIDTH);
        let class = self.class();
        vec![
            pill(&format!("mark {class}"), center, self.width(height), height),
            label(&format!("mark-name mono b mid {class}"), at(center.x, center.y + 4.0), name),
        ]
    }

    pub(crate) fn target(&self, center: Point, height: f64) -> Target {
        let mut shapes = vec![pill("hit", center, self.width(height) + 8.0, height + 8.0)];
        shapes.extend(self.disc(center, height));
        if !self.note.is_empty() {
            let class = if self.state == "fail" { "mid halo b bad" } else { "mid halo sec" };
            shapes.push(label(class, at(center.x, center.y + height / 2.0 + 14.0), &self.note));
        }
        let node = self.is_live.then(|| self.name.clone());
        Target {
            is_pressed: self.is_selected,
            node,
            ..button("", self.aria_label.clone(), shapes, self.msg.clone())
        }
    }
}
