//! Places text labels on the stage so that they do not collide with nodes or with each other.
//!
//! Labels are placed one at a time, the most important first. Each has a list of candidate positions in order of
//! preference, and takes the one that covers the least. No label covers a node or another label, or crosses the stage's
//! edge. A label without such a position is omitted; its text is also in a tooltip and in the screen reader text.

use slotlab_ui_protocol::view::labels::{Anchor, Area, Label, LabelLine};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// A shape that labels must not cover.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Obstacle {
    Disc(Point, f64),
    Text(Area),
}

/// The occupied parts of the stage, updated as labels are placed.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LabelLayout {
    size: (f64, f64),
    obstacles: Vec<Obstacle>,
    lines: Vec<(Point, Point)>,
    /// The lines that are drawn above all labels.
    arrows: Vec<(Point, Point)>,
    /// The ring's centre, inner radius and outer radius.
    ring: (Point, f64, f64),
}

/// The cost of covering the ring. Crossing one line costs 1.
const RING_COST: u32 = 3;
/// The margin around a label, in pixels.
const LABEL_MARGIN: f64 = 3.0;
/// The horizontal and vertical padding of a pill, in pixels.
const PILL: (f64, f64) = (10.0, 4.0);

/// Whether the area covers a part of the ring with this centre, inner radius and outer radius.
pub(super) fn meets_ring(area: &Area, (center, inner, outer): (Point, f64, f64)) -> bool {
    area.distance(center) < outer && inner < area.max_distance(center)
}

impl LabelLayout {
    /// An empty layout for a stage of this size.
    pub fn new(width: f64, height: f64) -> LabelLayout {
        LabelLayout { size: (width, height), ..LabelLayout::default() }
    }
    /// Reserves a disc that no label may cover.
    pub(crate) fn reserve_disc(&mut self, at: Point, radius: f64) {
        self.obstacles.push(Obstacle::Disc(at, radius));
    }
    /// Reserves an area that no label may cover.
    pub fn reserve(&mut self, area: Area) {
        self.obstacles.push(Obstacle::Text(area));
    }
    /// Adds a line that labels cover only if no other position is free.
    pub fn avoid(&mut self, from: Point, to: Point) {
        self.lines.push((from, to));
    }
    /// Like `avoid`, for a line that would strike through a label.
    pub(crate) fn avoid_arrow(&mut self, from: Point, to: Point) {
        self.avoid(from, to);
        self.arrows.push((from, to));
    }
    /// Sets the ring, which labels cover only if no other position is free.
    pub(crate) fn avoid_ring(&mut self, center: Point, inner: f64, outer: f64) {
        self.ring = (center, inner, outer);
    }
    /// Whether the area is inside the stage and covers no node and no other label.
    pub fn is_free(&self, area: &Area) -> bool {
        let padded = area.expanded(LABEL_MARGIN);
        let inside = 0.0 <= padded.x
            && 0.0 <= padded.y
            && padded.x + padded.width <= self.size.0
            && padded.y + padded.height <= self.size.1;
        inside
            && !self.obstacles.iter().any(|obstacle| match obstacle {
                Obstacle::Disc(at, radius) => area.is_nearer(*at, radius + LABEL_MARGIN),
                Obstacle::Text(other) => padded.intersects(other),
            })
    }
    /// Whether the area is nearer to the disc at `disc_at` than to any other. Both its nearest point and its centre are
    /// tested, because a long label can reach from one disc to the next.
    fn is_beside(&self, area: &Area, disc_at: Point) -> bool {
        /// How much nearer to the label's centre another disc may be, in pixels.
        const SLACK: f64 = 12.0;
        let gaps_to = |obstacle: &Obstacle| match obstacle {
            Obstacle::Disc(at, radius) => {
                Some((*at, [area.distance(*at) - radius, area.middle().distance(*at) - radius]))
            }
            Obstacle::Text(_) => None,
        };
        let discs = || self.obstacles.iter().filter_map(gaps_to);
        let Some((_, own_gaps)) = discs().find(|(at, _)| at.distance(disc_at) < 1.0) else {
            return true;
        };
        let is_own_nearer =
            |other: [f64; 2]| own_gaps[0] < other[0] && own_gaps[1] < other[1] + SLACK;
        discs().all(|(at, other)| at.distance(disc_at) < 1.0 || is_own_nearer(other))
    }
    /// The leader line from a label to the disc at `disc_at`, if it is long enough to be visible.
    fn leader_line(&self, area: &Area, disc_at: Point) -> Option<(Point, Point)> {
        /// The minimum length of a leader line, in pixels.
        const SEEN: f64 = 7.0;
        let radius = self.obstacles.iter().find_map(|obstacle| match obstacle {
            Obstacle::Disc(at, radius) if at.distance(disc_at) < 1.0 => Some(*radius),
            _ => None,
        })?;
        let nearest_point = area.nearest(disc_at);
        let length = nearest_point.distance(disc_at);
        (radius + SEEN < length)
            .then(|| (nearest_point, disc_at.lerp(nearest_point, radius / length)))
    }
    /// Whether the area is free and also touches no line and not the ring.
    pub fn is_clear(&self, area: &Area) -> bool {
        self.is_free(area) && self.cost(area) == 0
    }
    /// Whether the line runs through a label or another reserved area.
    pub(crate) fn crosses_text(&self, line: (Point, Point)) -> bool {
        self.obstacles.iter().any(|it| matches!(it, Obstacle::Text(area) if area.is_crossed(line)))
    }
    /// The cost of the lines and the ring that the area covers.
    fn cost(&self, area: &Area) -> u32 {
        let crossed = self.lines.iter().filter(|line| area.is_crossed(**line)).count() as u32;
        crossed + if meets_ring(area, self.ring) { RING_COST } else { 0 }
    }
    /// Places `label_text` at the best of these positions and reserves its area; `None` if none is acceptable.
    pub fn place(&mut self, label_text: &LabelText, candidates: &[LabelPosition]) -> Option<Label> {
        self.place_where(label_text, candidates, &|_| true)
    }
    /// Like `place`, among the areas that `fits` accepts.
    pub(crate) fn place_where(
        &mut self,
        label_text: &LabelText,
        candidates: &[LabelPosition],
        fits: &dyn Fn(&Area) -> bool,
    ) -> Option<Label> {
        let size = label_text.size();
        let areas = candidates.iter().map(|position| (position, label_text.area(size, position)));
        let free = areas.filter(|(_, area)| {
            self.is_free(area)
                && fits(area)
                && !(label_text.is_off_arrows && self.arrows.iter().any(|it| area.is_crossed(*it)))
                && label_text.disc_center.is_none_or(|disc_at| self.is_beside(area, disc_at))
        });
        let mut cheapest = None;
        for (position, area) in free {
            let cost = self.cost(&area);
            if cheapest.is_none_or(|(least, _, _)| cost < least) {
                cheapest = Some((cost, position, area));
            }
            if cost == 0 {
                break;
            }
        }
        let (cost, position, area) = cheapest?;
        if label_text.max_cost < cost {
            return None;
        }
        let leader_line = label_text
            .disc_center
            .filter(|_| label_text.is_pill())
            .and_then(|disc_at| self.leader_line(&area, disc_at));
        self.reserve(area);
        Some(Label { leader_line, ..label_text.at(area, position.anchor) })
    }
}

/// A candidate position for a label.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LabelPosition {
    /// The anchor point.
    pub at: Point,
    /// The horizontal position of the anchor point in the label: start, middle or end.
    pub anchor: Anchor,
    /// The vertical position of the anchor point in the label: 0 is the top, 0.5 the middle and 1 the bottom.
    pub anchor_y: f64,
}

pub(crate) fn square(center: Point, half: f64) -> Area {
    Area { x: center.x, y: center.y, width: 0.0, height: 0.0 }.expanded(half)
}

/// Eight positions around a disc, starting on the side that faces away from `center`.
pub fn around(disc: Point, radius: f64, center: Point) -> Vec<LabelPosition> {
    let (right, below) = (center.x <= disc.x + 1.0, center.y <= disc.y);
    let side = |right: bool, rise: f64| {
        let (sign, anchor) = if right { (1.0, Anchor::Start) } else { (-1.0, Anchor::End) };
        let (x, y) = (radius * (1.0 - rise.abs() * 0.3) + 9.0, rise * radius);
        LabelPosition {
            at: Point { x: disc.x + sign * x, y: disc.y + y },
            anchor,
            anchor_y: 0.5 - rise * 0.5,
        }
    };
    let over = |below: bool| {
        let (sign, anchor_y) = if below { (1.0, 0.0) } else { (-1.0, 1.0) };
        let at = Point { x: disc.x, y: disc.y + sign * (radius + 5.0) };
        LabelPosition { at, anchor: Anchor::Middle, anchor_y }
    };
    let away = if below { 1.0 } else { -1.0 };
    vec![
        side(right, 0.0),
        over(below),
        side(right, away),
        side(!right, 0.0),
        side(right, -away),
        over(!below),
        side(!right, away),
        side(!right, -away),
    ]
}

/// The text of a label that has not been placed yet, with its placement constraints.
#[derive(Clone, PartialEq, Debug)]
pub struct LabelText {
    lines: Vec<LabelLine>,
    pill: Option<&'static str>,
    /// The highest acceptable cost. Important labels may cover lines; others are omitted instead.
    max_cost: u32,
    /// Whether the label is omitted rather than crossed by an arrow, whatever the cost.
    is_off_arrows: bool,
    /// The centre of the disc that the label describes. The label must be nearer to it than to any other disc.
    disc_center: Option<Point>,
    /// A single word to show if the full text does not fit.
    fallback: Option<&'static str>,
    /// The size of the stage, if the text is shifted to stay inside it.
    bounds: Option<(f64, f64)>,
}

impl LabelText {
    /// A label with these lines of text. It may cover lines and the ring if there is no other room.
    pub fn new(lines: Vec<LabelLine>) -> LabelText {
        LabelText {
            lines,
            pill: None,
            max_cost: u32::MAX,
            is_off_arrows: false,
            disc_center: None,
            fallback: None,
            bounds: None,
        }
    }
    /// A word in a pill.
    pub fn pill(text: String, class: &'static str, tone: &'static str) -> LabelText {
        LabelText {
            pill: Some(class),
            ..LabelText::new(vec![LabelLine::new(text, Typeface::SmallBold, tone)])
        }
    }
    /// Whether it is a word in a pill.
    pub(crate) fn is_pill(&self) -> bool {
        self.pill.is_some()
    }
    /// Omits the label rather than let it cover a line or the ring.
    #[must_use]
    pub(crate) fn without_overlap(self) -> LabelText {
        LabelText { max_cost: 0, ..self }
    }
    /// A copy that may not cover the ring.
    #[must_use]
    pub(crate) fn off_ring(&self) -> LabelText {
        LabelText { max_cost: self.max_cost.min(RING_COST - 1), ..self.clone() }
    }
    /// Omits the label rather than let an arrow cross it.
    #[must_use]
    pub(crate) fn off_arrows(self) -> LabelText {
        LabelText { is_off_arrows: true, ..self }
    }
    /// Attaches the label to the disc with this centre.
    #[must_use]
    pub fn beside(self, disc: Point) -> LabelText {
        LabelText { disc_center: Some(disc), ..self }
    }
    /// Sets a fallback word to show if the full text does not fit.
    #[must_use]
    pub(crate) fn with_fallback(self, word: &'static str) -> LabelText {
        LabelText { fallback: Some(word), ..self }
    }
    /// A shorter variant: the fallback word if there is one, or else the text without its last line. `None` if neither
    /// exists.
    pub fn shorter(&self) -> Option<LabelText> {
        if let (Some(word), Some(line)) = (self.fallback, self.lines.first()) {
            let line = LabelLine { text: word.to_owned(), ..line.clone() };
            return Some(LabelText { lines: vec![line], fallback: None, ..self.clone() });
        }
        let (_, rest) = self.lines.split_last()?;
        (!rest.is_empty()).then(|| LabelText { lines: rest.to_vec(), ..self.clone() })
    }

    pub(crate) fn lines(&self) -> &[LabelLine] {
        &self.lines
    }
    /// Shifts the label as needed to keep it inside a stage of this size.
    pub(crate) fn inside(self, size: (f64, f64)) -> LabelText {
        LabelText { bounds: Some(size), ..self }
    }

    fn around(&self) -> (f64, f64) {
        if self.pill.is_some() { PILL } else { (0.0, 0.0) }
    }
    /// The width and the height of the text, with the padding of a pill.
    fn size(&self) -> (f64, f64) {
        let (side, top) = self.around();
        let text_width =
            self.lines.iter().map(|line| width(&line.text, line.typeface)).fold(0.0, f64::max);
        (
            text_width + 2.0 * side,
            self.lines.iter().map(|line| line.typeface.height()).sum::<f64>() + 2.0 * top,
        )
    }
    fn area(&self, (text_width, text_height): (f64, f64), position: &LabelPosition) -> Area {
        let x = match position.anchor {
            Anchor::Start => position.at.x,
            Anchor::Middle => position.at.x - text_width / 2.0,
            Anchor::End => position.at.x - text_width,
        };
        let y = position.at.y - text_height * position.anchor_y;
        let within = |at: f64, room: f64| at.min(room - LABEL_MARGIN - 0.5).max(LABEL_MARGIN + 0.5);
        let (x, y) = self
            .bounds
            .map_or((x, y), |it| (within(x, it.0 - text_width), within(y, it.1 - text_height)));
        Area { x, y, width: text_width, height: text_height }
    }
    fn at(&self, area: Area, anchor: Anchor) -> Label {
        let (side, top) = self.around();
        // Text in a pill is centred.
        let anchor = if self.pill.is_some() { Anchor::Middle } else { anchor };
        let x = match anchor {
            Anchor::Start => area.x + side,
            Anchor::Middle => area.x + area.width / 2.0,
            Anchor::End => area.x + area.width - side,
        };
        let mut y = area.y + top;
        let mut lines = self.lines.clone();
        for line in &mut lines {
            line.at = Point { x, y: y + line.typeface.ascent() };
            y += line.typeface.height();
        }
        Label { area, lines, anchor, pill: self.pill, leader_line: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> LabelText {
        LabelText::new(vec![LabelLine::new(text, Typeface::Small, "sec")])
    }

    #[test]
    fn words_go_to_the_next_place_when_the_best_is_taken() {
        let (disc, center) = (Point { x: 100.0, y: 100.0 }, Point { x: 0.0, y: 100.0 });
        let mut taken = LabelLayout::new(300.0, 200.0);
        taken.reserve_disc(disc, 20.0);
        let spots = around(disc, 20.0, center);
        let first = taken.place(&words("first"), &spots).expect("there is room");
        let second = taken.place(&words("second"), &spots).expect("there is more room");
        assert!(!first.area.intersects(&second.area), "{first:?} {second:?}");
        assert!(disc.x < first.area.x, "the best place looks away from the middle");
    }

    #[test]
    fn words_without_a_free_place_are_left_out() {
        let mut taken = LabelLayout::new(60.0, 20.0);
        let spots = around(Point { x: 30.0, y: 10.0 }, 8.0, Point::default());
        assert_eq!(taken.place(&words("far too long for this"), &spots), None);
    }

    #[test]
    fn words_lie_on_a_rail_only_if_nothing_else_is_free() {
        let (disc, center) = (Point { x: 100.0, y: 100.0 }, Point { x: 0.0, y: 100.0 });
        let mut taken = LabelLayout::new(300.0, 200.0);
        taken.avoid(Point { x: 120.0, y: 100.0 }, Point { x: 300.0, y: 100.0 });
        let label = taken.place(&words("beside"), &around(disc, 20.0, center)).expect("room");
        assert!(label.area.distance(Point { x: 150.0, y: 100.0 }) > 0.0, "{label:?}");
    }
}
