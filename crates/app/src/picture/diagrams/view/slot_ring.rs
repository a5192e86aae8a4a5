//! Draws a simplified ring with only masters, their ranges and labelled slots, for the lessons on hashing and slot
//! allocation.

use super::canvas::{Frame, NodeMark, described, label};
use super::slot_map::SlotRange;
use crate::numbers::with_separators;
use crate::picture::stage::view::geometry::arc;
use crate::picture::stage::view::label_layout::{LabelLayout, LabelPosition, LabelText, around};
use crate::picture::stage::view::slot_labels::NamedSlot;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Target};
use slotlab_ui_protocol::view::labels::{Anchor, Area, Label, LabelLine};
use slotlab_ui_protocol::view::point::angle_of;
use slotlab_ui_protocol::view::stage::Ring;
use slotlab_ui_protocol::view::width::Typeface;

/// The band's width, as in the style sheet. In pixels.
const BAND: f64 = 14.0;

pub(crate) struct SlotRing<'a> {
    pub(crate) ranges: Vec<SlotRange>,
    /// The masters. Each is placed at the middle of its largest range, or they are spread evenly if they have none.
    pub(crate) masters: Vec<NodeMark>,
    pub(crate) named: &'a [NamedSlot],
    /// The named slot that is emphasized.
    pub(crate) followed: Option<Slot>,
    /// Whether the ranges appear one after the other, each with its size.
    pub(crate) is_filling: bool,
}

pub(super) fn label_shapes(placed: &Label) -> Vec<Shape> {
    let shape = |line: &LabelLine| {
        let class =
            format!("halo {} {} {}", line.typeface.class(), line.tone, placed.anchor.class());
        label(&class, line.at, &line.text)
    };
    placed.lines.iter().map(shape).collect()
}

impl SlotRing<'_> {
    /// Draws the ring to the right of `left` and below `top`.
    pub(crate) fn draw(&self, frame: Frame, (left, top): (f64, f64)) -> Diagram {
        let area = Area { x: left, y: top, width: frame.width - left, height: frame.height - top };
        let (disc, below) = if frame.is_narrow() { (38.0, 24.0) } else { (50.0, 66.0) };
        let radius = (area.width / 2.0 - 96.0).min(area.height / 2.0 - below).max(48.0);
        let ring = Ring { center: area.middle(), radius, band_width: BAND, ..Ring::default() };
        let mut layout = LabelLayout::new(frame.width, frame.height);
        layout.reserve(Area { x: 0.0, width: left, ..area });
        layout.reserve(Area { y: 0.0, height: top, ..area });
        layout.avoid_ring(ring.center, radius - BAND / 2.0, radius + BAND / 2.0);
        let centers: Vec<_> =
            (0..self.masters.len()).map(|it| ring.center.polar(self.angle(it), radius)).collect();
        let masters = || self.masters.iter().zip(centers.iter().copied());
        masters()
            .for_each(|(mark, center)| layout.reserve_disc(center, mark.width(disc) / 2.0 + 2.0));
        let (mut shapes, mut targets) = (self.arcs(&ring), Vec::new());
        for named_slot in self.named {
            let (path, placed) = named_slot.place(frame.lang, &ring, &mut layout);
            let class =
                if Some(named_slot.slot) == self.followed { "pointer followed" } else { "pointer" };
            let mut shapes = vec![Shape::Path(class.into(), path)];
            shapes.extend(placed.iter().flat_map(label_shapes));
            targets.push(described(named_slot.aria_label(frame.lang), shapes));
        }
        for (mark, center) in masters() {
            let candidates = around(center, mark.width(disc) / 2.0 + 3.0, ring.center);
            let placed = self
                .label_text(frame, mark)
                .and_then(|text_lines| layout.place(&text_lines, &candidates));
            shapes.extend(placed.iter().flat_map(label_shapes));
            targets.push(Target { node: Some(mark.name.clone()), ..mark.target(center, disc) });
        }
        let mut lines = vec![LabelLine::new(word(frame.lang, "ring-title"), Typeface::Bold, "sec")];
        if self.ranges.iter().all(|range| range.owner.is_none()) {
            lines.push(LabelLine::new(word(frame.lang, "hash-unassigned"), Typeface::Small, "sec"));
        }
        let center_position =
            LabelPosition { at: ring.center, anchor: Anchor::Middle, anchor_y: 0.5 };
        let title = layout.place(&LabelText::new(lines).without_overlap(), &[center_position]);
        shapes.extend(title.iter().flat_map(label_shapes));
        Diagram { size: (frame.width, frame.height), shapes, targets, ..Diagram::default() }
    }

    fn ranges_of(&self, mark: &NodeMark) -> Vec<&SlotRange> {
        self.ranges.iter().filter(|range| range.owner.as_ref() == Some(&mark.name)).collect()
    }

    fn angle(&self, master: usize) -> f64 {
        let largest =
            self.ranges_of(&self.masters[master]).into_iter().max_by_key(|it| it.last - it.first);
        let even_angle = 360.0 * (master as f64 + 0.5) / self.masters.len() as f64;
        largest.map_or(even_angle, |it| (angle_of(it.first) + angle_of(it.last + 1)) / 2.0)
    }

    fn arcs(&self, ring: &Ring) -> Vec<Shape> {
        let path = |from, to| arc(ring.center, ring.radius, from, to);
        let range = |(nth, range): (usize, &SlotRange)| {
            let state = match (range.is_served, self.is_filling) {
                (false, _) => "few".into(),
                (true, true) => format!("filling turn-{}", nth.min(5)),
                (true, false) => String::new(),
            };
            let from = angle_of(range.first) + 0.4;
            let to = (angle_of(range.last) - 0.4).max(from + 0.5);
            Shape::Path(format!("planned-arc {} {state}", range.hue), path(from, to))
        };
        let owned = self.ranges.iter().filter(|range| range.owner.is_some()).enumerate().map(range);
        [Shape::Path("planned-arc unassigned".into(), path(0.0, 360.0))]
            .into_iter()
            .chain(owned)
            .collect()
    }

    fn label_text(&self, frame: Frame, mark: &NodeMark) -> Option<LabelText> {
        let (ranges, mut lines) = (self.ranges_of(mark), Vec::new());
        if let [only] = ranges[..] {
            lines.push(LabelLine::new(
                format!("{}–{}", only.first, only.last),
                Typeface::Small,
                "sec",
            ));
        }
        if self.is_filling || lines.is_empty() {
            let count =
                with_separators(ranges.iter().map(|it| usize::from(it.last - it.first) + 1).sum());
            let count = text(frame.lang, "slots-count", &[("count", count.into())]);
            lines.push(LabelLine::new(count, Typeface::SmallBold, ""));
        }
        let range_label = (!ranges.is_empty()).then(|| LabelText::new(lines))?;
        // When keys are labelled too, a range label that has no free space is omitted instead of overlapping the ring.
        Some(if self.named.is_empty() { range_label } else { range_label.without_overlap() })
    }
}
