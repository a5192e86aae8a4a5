//! Rectangle and text layout helpers for the Requests view, and the `Drawing` that collects its shapes. Every text is
//! truncated to the width that it is given.

use crate::picture::diagrams::view::canvas::{at, button, label, rounded};
use crate::text_width::fit;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::view::diagram::{Shape, Target};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::{Typeface, width};

#[derive(Clone, Copy, Debug)]
pub(super) struct Rect {
    pub(super) x: f64,
    pub(super) y: f64,
    pub(super) w: f64,
    pub(super) h: f64,
}

impl Rect {
    pub(super) fn right(self) -> f64 {
        self.x + self.w
    }
    pub(super) fn bottom(self) -> f64 {
        self.y + self.h
    }
    pub(super) fn center(self) -> Point {
        at(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }
    pub(super) fn inset(self, x: f64, y: f64) -> Rect {
        Rect { x: self.x + x, y: self.y + y, w: self.w - 2.0 * x, h: self.h - 2.0 * y }
    }
    /// Splits a row of height `h` off the top, and returns it.
    pub(super) fn split_top(&mut self, h: f64) -> Rect {
        let row = Rect { h, ..*self };
        (self.y, self.h) = (self.y + h, self.h - h);
        row
    }
    /// The part of the rectangle to the right of `x`.
    pub(super) fn starting_at(self, x: f64) -> Rect {
        Rect { x, w: self.right() - x, ..self }
    }
    pub(super) fn shape(self, class: &str, radius: f64) -> Shape {
        rounded(class, at(self.x, self.y), (self.w, self.h), radius)
    }
}

/// A typeface and additional CSS classes.
pub(super) type Style = (Typeface, &'static str);

pub(super) const NOTE: Style = (Typeface::Small, "sec");
pub(super) const HEADING: Style = (Typeface::SmallBold, "sec");
pub(super) const STRONG: Style = (Typeface::Bold, "");
pub(super) const WARNING: Style = (Typeface::SmallBold, "bad");
pub(super) const CODE: Style = (Typeface::Mono, "");
pub(super) const STRONG_CODE: Style = (Typeface::MonoSmall, "");

#[derive(Default)]
pub(super) struct Drawing {
    /// The shapes drawn behind all others.
    pub(super) background: Vec<Shape>,
    pub(super) shapes: Vec<Shape>,
    pub(super) targets: Vec<Target>,
    /// The area of each node's card.
    pub(super) cards: Vec<(ContainerIx, Rect)>,
}

impl Drawing {
    pub(super) fn finish(mut self) -> (Vec<Shape>, Vec<Target>) {
        self.background.append(&mut self.shapes);
        (self.background, self.targets)
    }

    pub(super) fn card(&self, node: ContainerIx) -> Option<Rect> {
        self.cards.iter().find(|(it, _)| *it == node).map(|(_, card)| *card)
    }

    pub(super) fn rect(&mut self, class: &str, area: Rect, radius: f64) {
        self.shapes.push(area.shape(class, radius));
    }

    fn text(&mut self, (face, class): Style, anchor: &str, x: f64, row: Rect, text: &str) {
        let text = fit(text, face, row.w);
        if !text.is_empty() {
            let class = format!("{} {class} {anchor}", face.class());
            self.shapes.push(label(&class, at(x, row.center().y + 4.5), text));
        }
    }

    pub(super) fn left(&mut self, style: Style, row: Rect, text: &str) {
        self.text(style, "", row.x, row, text);
    }

    pub(super) fn centered(&mut self, style: Style, row: Rect, text: &str) {
        self.text(style, "mid", row.center().x, row, text);
    }

    pub(super) fn right(&mut self, style: Style, row: Rect, text: &str) {
        self.text(style, "end", row.right(), row, text);
    }

    /// Draws a text at each end of a row. The left one is shortened first, down to two fifths of the row.
    pub(super) fn pair(&mut self, row: Rect, left: (Style, &str), right: (Style, &str)) {
        let free = row.w - 4.0 - width(right.1, right.0.0);
        let w = width(left.1, left.0.0).min(free.max(0.4 * row.w));
        self.left(left.0, Rect { w, ..row }, left.1);
        self.right(right.0, row.starting_at(row.x + w + 3.0), right.1);
    }

    /// Makes an area a button.
    pub(super) fn button(&mut self, area: Rect, name: String, msg: RequestsMessage) {
        self.targets.push(button("", name, vec![area.shape("hit", 6.0)], msg.into()));
    }
}

/// Wraps a text into at most two lines.
pub(super) fn wrapped(text: &str, face: Typeface, max_width: f64) -> Vec<&str> {
    lines(text, face, max_width, 2)
}

/// Wraps a text into at most `count` lines, breaking between words or else before the port of an address.
pub(super) fn lines(mut text: &str, face: Typeface, max_width: f64, count: usize) -> Vec<&str> {
    let mut lines = Vec::new();
    while lines.len() + 1 < count && max_width < width(text, face) {
        let last_break = |sign: char| {
            let breaks = text.match_indices(sign).map(|(at, _)| at).filter(|at| 0 < *at);
            breaks.take_while(|at| width(&text[..*at], face) <= max_width).last()
        };
        let Some(at) = last_break(' ').or_else(|| last_break(':')) else { break };
        lines.push(&text[..at]);
        text = text[at..].trim_start();
    }
    lines.push(text);
    lines
}
