//! Draws the 16,384 slots as arcs of the ring, with labels for range boundaries, migrating slots and unassigned slots.

use super::geometry;
use super::label_layout::{LabelLayout, LabelPosition, LabelText};
use super::layout::Density;
use super::node_text::LabelSource;
use super::scene::Scene;
use crate::simulation::run::view::slot_owners;
use crate::simulation::run::view::slot_owners::{MigratingRange, OwnedSlots};
use slotlab_common::i18n::{Arg, text, word};
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_ui_protocol::view::labels::{Anchor, Area, Label, LabelLine};
use slotlab_ui_protocol::view::point::{Point, angle_of};
use slotlab_ui_protocol::view::ring::{Arc, ArcService, CurvedText, MigrationArc};
use slotlab_ui_protocol::view::stage::{Ring, Stage};
use slotlab_ui_protocol::view::width::{Typeface, width};

/// Half the gap between two arcs, in degrees.
const GAP: f64 = 0.35;
/// With more ranges, only slot 0 is numbered.
const MAX_NUMBERED_RANGES: usize = 12;

pub(crate) fn service(range: &OwnedSlots) -> ArcService {
    match (range.owner, range.answer) {
        (None, _) | (_, SlotStatus::Unowned) => ArcService::Unowned,
        (_, SlotStatus::Served) => ArcService::Served,
        (_, SlotStatus::HELD) => ArcService::Delayed,
        (_, SlotStatus::Silent(_)) => ArcService::Silent,
        (_, SlotStatus::Refused(_)) => ArcService::Refused,
    }
}

/// The arcs, from slot 0 on.
pub(crate) fn arcs(scene: &Scene<'_>, slot_ranges: &[OwnedSlots]) -> Vec<Arc> {
    let ring = &scene.layout.ring;
    let arc = |(range, (from, to)): (&OwnedSlots, (f64, f64))| {
        let from = from + GAP;
        let to = (to - GAP).max(from + 0.2);
        let half = ring.band_width / 2.0;
        let edge = |radius: f64| geometry::arc(ring.center, radius, from, to);
        let at = ring.center.polar((from + to) / 2.0, ring.radius);
        let service = service(range);
        let is_lined = matches!(service, ArcService::Refused | ArcService::Delayed);
        let inner = if is_lined { half + 3.0 } else { half };
        Arc {
            first: range.first,
            last: range.last,
            owner: range.owner.map(|node| scene.members.0[node].ix),
            hue: slot_owners::hue(range.owner.and_then(|node| scene.shards[node])),
            service,
            path: edge(ring.radius),
            edges: [edge(ring.radius - inner), edge(ring.radius + half)],
            tooltip: description(scene, range, service),
            tip_at: scene.tooltip_at(at, half),
        }
    };
    slot_ranges.iter().zip(spans(slot_ranges)).map(arc).collect()
}

/// The minimum width of a slot range, in degrees. One slot is a fiftieth of a degree, which would be invisible.
const MIN_ARC_DEGREES: f64 = 2.4;
/// With more ranges than this, there is no room to widen the narrow ones.
const MAX_WIDENED_RANGES: usize = 32;

/// The start and end angle of each range. Ranges narrower than `MIN_ARC_DEGREES` are widened at the expense of
/// their neighbours.
pub(super) fn spans(slot_ranges: &[OwnedSlots]) -> Vec<(f64, f64)> {
    let mut spans: Vec<(f64, f64)> =
        slot_ranges.iter().map(|range| (angle_of(range.first), angle_of(range.last + 1))).collect();
    if MAX_WIDENED_RANGES < slot_ranges.len() {
        return spans;
    }
    for nth in 0..spans.len() {
        let (from, to) = spans[nth];
        let widening = (MIN_ARC_DEGREES - (to - from)).max(0.0) / 2.0;
        spans[nth] = (from - widening, to + widening);
        if let Some(before) = nth.checked_sub(1) {
            spans[before].1 = from - widening;
        }
        if let Some(after) = spans.get_mut(nth + 1) {
            after.0 = to + widening;
        }
    }
    spans
}

fn description(scene: &Scene<'_>, range: &OwnedSlots, service: ArcService) -> String {
    let id = match service {
        ArcService::Served => "arc-says-served",
        ArcService::Delayed => "arc-says-held",
        ArcService::Silent => match range.answer {
            SlotStatus::Silent(NoReplyReason::Unroutable) => "arc-says-no-port",
            SlotStatus::Silent(NoReplyReason::Partitioned) => "arc-says-cut",
            _ => "arc-says-silent",
        },
        ArcService::Refused => "arc-says-refused",
        ArcService::Unowned => "arc-says-unowned",
    };
    let owner = range.owner.map(|node| scene.members.0[node].name.clone()).unwrap_or_default();
    let error = if let SlotStatus::Refused(error) = range.answer { error } else { "" };
    let args = [
        ("first", Arg::from(u64::from(range.first))),
        ("last", u64::from(range.last).into()),
        ("owner", owner.into()),
        ("error", error.into()),
    ];
    let description = text(scene.lang, id, &args);
    if service == ArcService::Served && 1 < scene.members.0.len() {
        format!("{description} {}", word(scene.lang, "hand-grip"))
    } else {
        description
    }
}

/// The arcs of the migrating slots, and labels that name their targets where there is room.
fn migration_arcs(
    scene: &Scene<'_>,
    label_layout: &mut LabelLayout,
) -> (Vec<MigrationArc>, Vec<Label>) {
    let ring = &scene.layout.ring;
    let mut labels = Vec::new();
    let mut arc_of = |range: &MigratingRange| {
        let (from, to) = (angle_of(range.first), angle_of(range.last + 1));
        let middle = (from + to) / 2.0;
        let name = |node: usize| Arg::from(scene.members.0[node].name.as_str());
        let args = [
            ("first", Arg::from(u64::from(range.first))),
            ("last", u64::from(range.last).into()),
            ("count", u64::from(range.last - range.first + 1).into()),
            ("from", name(range.from)),
            ("to", name(range.to)),
        ];
        let line = LabelLine::new(text(scene.lang, "way-to", &args), Typeface::SmallBold, "");
        labels.extend(
            label_layout.place(&LabelText::new(vec![line]).off_ring(), &beside_slot(ring, middle)),
        );
        let (from, to) = (from.min(middle - 0.5), to.max(middle + 0.5));
        MigrationArc {
            hue: slot_owners::hue(scene.shards[range.to]),
            path: geometry::arc(ring.center, ring.radius + ring.band_width / 2.0 + 3.0, from, to),
            tooltip: text(scene.lang, "way-to-says", &args),
            tip_at: scene.tooltip_at(ring.center.polar(middle, ring.radius), ring.band_width / 2.0),
        }
    };
    let migrations = scene.migrating.iter().map(&mut arc_of).collect();
    (migrations, labels)
}

/// A radial line across the band, between the offsets `inner` and `outer` from the ring's radius.
pub(super) fn radial_line(ring: &Ring, angle: f64, inner: f64, outer: f64) -> String {
    let end = |by: f64| ring.center.polar(angle, ring.radius + by).svg();
    format!("M{}L{}", end(inner), end(outer))
}

/// Labels the slots that are migrating or have no master, and the first slot of each other range.
pub(crate) fn label_slots(source: &LabelSource<'_>, stage: &mut Stage, layout: &mut LabelLayout) {
    let (scene, slot_ranges) = (source.scene, source.slot_ranges);
    let (migration_marks, targets) = migration_arcs(scene, layout);
    stage.migrations = migration_marks;
    stage.labels.extend(targets);
    let unowned = slot_ranges.iter().filter(|range| range.owner.is_none());
    stage.ranges = unowned.filter_map(|range| unassigned_range(scene, range, layout)).collect();
    let count = match slot_ranges.len() {
        _ if !source.numbers_boundaries() => 0,
        count @ ..=MAX_NUMBERED_RANGES if scene.layout.density() == Density::Named => count,
        _ => 1,
    };
    for range in slot_ranges.iter().take(count).filter(|range| range.owner.is_some()) {
        let number = match range.first {
            0 => text(scene.lang, "hash-slot-number", &[("slot", 0_u64.into())]),
            first => first.to_string(),
        };
        let words = LabelText::new(vec![LabelLine::new(number, Typeface::Small, "mut")]);
        stage.labels.extend(
            layout.place(&words.without_overlap(), &boundary_positions(source, range.first)),
        );
    }
}

/// Outside the ring at the slot `first`, or a little to the side where no other boundary is nearer.
fn boundary_positions(source: &LabelSource<'_>, first: u16) -> Vec<LabelPosition> {
    let (ring, boundary) = (source.scene.layout.ring, angle_of(first));
    let is_nearest = |angle: &f64| {
        let distance = |other: f64| ((other - angle + 180.0).rem_euclid(360.0) - 180.0).abs();
        source.slot_ranges.iter().all(|range| distance(boundary) <= distance(angle_of(range.first)))
    };
    let spots = |angle| {
        [11.0, 18.0, 25.0].map(|gap| LabelPosition {
            at: ring.center.polar(angle, ring.radius + ring.band_width / 2.0 + gap),
            anchor: Anchor::Middle,
            anchor_y: 0.5,
        })
    };
    let angles = [0.0, 3.0, -3.0, 6.0, -6.0, 9.0, -9.0].map(|shift| boundary + shift);
    angles.into_iter().filter(is_nearest).flat_map(spots).collect()
}

fn unassigned_range(
    scene: &Scene<'_>,
    range: &OwnedSlots,
    label_layout: &mut LabelLayout,
) -> Option<CurvedText> {
    /// From the band to the text along it, in pixels.
    const OFF: f64 = 7.0;
    let (ring, class) = (&scene.layout.ring, "t12 mono mut mid");
    let args =
        [("first", Arg::from(u64::from(range.first))), ("last", u64::from(range.last).into())];
    let text = text(scene.lang, "arc-unassigned", &args);
    let (from, to) = (angle_of(range.first), angle_of(range.last + 1));
    let radius = ring.radius + ring.band_width / 2.0 + OFF + Typeface::Mono.height() / 2.0;
    let text_degrees = (width(&text, Typeface::Mono) / radius).to_degrees() + 2.0;
    if to - from < text_degrees {
        return None;
    }
    // Prefer a position between the middle of the range, where a master would sit, and its end.
    let angles = [0.77, 0.23, 0.7, 0.84, 0.3, 0.16, 0.5].map(|share| from + (to - from) * share);
    let middle = angles
        .into_iter()
        .map(|at| at.clamp(from + text_degrees / 2.0, to - text_degrees / 2.0))
        .find(|&at| {
            text_cells(ring.center, radius, at, text_degrees)
                .iter()
                .all(|piece| label_layout.is_clear(piece))
        })?;
    let areas = text_cells(ring.center, radius, middle, text_degrees);
    areas.iter().for_each(|area| label_layout.reserve(*area));
    let (start, end) = (middle - text_degrees / 2.0 - 2.0, middle + text_degrees / 2.0 + 2.0);
    let is_upper_half = !(90.0..270.0).contains(&middle.rem_euclid(360.0));
    let path = if is_upper_half {
        geometry::arc(ring.center, radius - 4.0, start, end)
    } else {
        geometry::arc_back(ring.center, radius + 4.0, start, end)
    };
    Some(CurvedText { id: format!("range-{}", range.first), path, text, class, areas })
}

/// The squares that a text along the ring goes through.
fn text_cells(center: Point, radius: f64, middle: f64, text_degrees: f64) -> Vec<Area> {
    const SIDE: f64 = 13.0;
    let count = (text_degrees.to_radians() * radius / 10.0).ceil().max(1.0) as u32;
    let piece = |n: u32| {
        let at =
            center.polar(middle + text_degrees * (f64::from(n) / f64::from(count) - 0.5), radius);
        Area { x: at.x - SIDE / 2.0, y: at.y - SIDE / 2.0, width: SIDE, height: SIDE }
    };
    (0..=count).map(piece).collect()
}

/// Candidate label positions outside the ring, first at this angle and then farther along the ring.
pub(super) fn outside_slot(ring: &Ring, angle: f64) -> Vec<LabelPosition> {
    let position_at = |angle: f64, distance: f64| {
        let (sin, cos) = angle.to_radians().sin_cos();
        let anchor = if sin.abs() < 0.25 {
            Anchor::Middle
        } else if 0.0 < sin {
            Anchor::Start
        } else {
            Anchor::End
        };
        let at = ring.center.polar(angle, ring.radius + ring.band_width / 2.0 + distance);
        LabelPosition { at, anchor, anchor_y: (0.5 + cos).clamp(0.0, 1.0) }
    };
    let turns = [0.0, 6.0, -6.0, 12.0, -12.0, 18.0, -18.0, 26.0, -26.0, 34.0, -34.0];
    turns
        .into_iter()
        .flat_map(|turn| [7.0, 16.0, 28.0].map(|it| position_at(angle + turn, it)))
        .collect()
}

/// Candidate label positions at this angle: inside the ring, shifted up or down, then outside, then farther in.
fn beside_slot(ring: &Ring, angle: f64) -> Vec<LabelPosition> {
    let half = ring.band_width / 2.0;
    let position_at = |(off, shift): (f64, f64)| {
        let at = ring.center.polar(angle, ring.radius + off);
        let is_inside = off < 0.0;
        let is_right = ring.center.x < at.x;
        let anchor = match (at.x - ring.center.x).abs() < ring.radius * 0.25 {
            true => Anchor::Middle,
            false if is_inside == is_right => Anchor::End,
            false => Anchor::Start,
        };
        LabelPosition { at: Point { x: at.x, y: at.y + shift }, anchor, anchor_y: 0.5 }
    };
    let inner = -half - 14.0;
    let outer = half + 12.0;
    [
        (inner, 0.0),
        (inner, -9.0),
        (inner, 9.0),
        (inner - 8.0, -18.0),
        (inner - 8.0, 18.0),
        (outer, 0.0),
        (outer, -12.0),
        (outer, 12.0),
        (inner - 40.0, 0.0),
    ]
    .map(position_at)
    .to_vec()
}

#[cfg(test)]
mod tests {
    use super::{MIN_ARC_DEGREES, OwnedSlots, SlotStatus, spans};

    #[test]
    fn a_single_slot_that_moved_is_wide_enough_to_be_seen() {
        let run = |first, last, owner| OwnedSlots {
            first,
            last,
            owner: Some(owner),
            answer: SlotStatus::Served,
        };
        let spans = spans(&[run(0, 3632, 0), run(3633, 3633, 2), run(3634, 16383, 1)]);
        let [before, slot, after] = spans[..] else { panic!("three runs") };
        assert!((slot.1 - slot.0 - MIN_ARC_DEGREES).abs() < 1e-9);
        assert_eq!((before.0, before.1, slot.1, after.1), (0.0, slot.0, after.0, 360.0));
    }
}
