//! The shards on the ring: hollow arcs, movable boundaries, and the paths of keys.

use super::source::Source;
use crate::picture::stage::view::geometry::{self, Chord};
use crate::picture::stage::view::label_layout::{LabelLayout, LabelText, around};
use crate::picture::stage::view::ring;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::text;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_ui_protocol::view::data::{Boundary, Transfer};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::labels::LabelLine;
use slotlab_ui_protocol::view::point::angle_of;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::width::Typeface;

/// More boundaries would be too close to be dragged.
const MAX_BOUNDARIES: usize = 32;

/// Whether a running master rejects reads as well as writes.
fn is_refused(range: &OwnedSlots) -> bool {
    range.owner.is_some()
        && matches!(range.answer, SlotStatus::Refused(_))
        && !range.answer.is_read_only()
}

/// Covers the inside of each refused arc.
pub(super) fn hollow_arcs(source: &Source<'_>) -> Option<Shape> {
    let (ring, mut path) = (source.scene.layout.ring, String::new());
    let half = ring.band_width / 2.0 - 1.5;
    for (range, (from, to)) in source.slot_ranges.iter().zip(ring::spans(&source.slot_ranges)) {
        if is_refused(range) {
            path += &geometry::band(ring.center, ring.radius, half, (from + 0.1, to - 0.1));
        }
    }
    (!path.is_empty()).then(|| Shape::Path("arc-hollow".into(), path))
}

/// The boundaries between two masters that answer.
pub(super) fn boundaries(source: &Source<'_>) -> Vec<Boundary> {
    let (ranges, ring) = (&source.slot_ranges, source.scene.layout.ring);
    let name = |range: &OwnedSlots| {
        let member = &source.scene.members.0[range.owner?];
        member.is_responsive().then_some(member.name.as_str())
    };
    let boundary = |(before, after): (&OwnedSlots, &OwnedSlots)| {
        let args = [("before", name(before)?.into()), ("after", name(after)?.into())];
        let half = ring.band_width / 2.0;
        (before.owner != after.owner).then(|| Boundary {
            slot: after.first,
            limits: (-(before.len() as i16), after.len() as i16),
            path: ring::radial_line(&ring, angle_of(after.first), -half, half),
            label: text(source.lang, "boundary", &args),
        })
    };
    let pairs = ranges.last().into_iter().chain(ranges).zip(ranges);
    pairs.filter(|_| ranges.len() <= MAX_BOUNDARIES).filter_map(boundary).collect()
}

/// The paths along which keys are animated: from each master to its replicas, and between the masters of the latest
/// migration.
pub(super) fn transfers(source: &Source<'_>) -> Vec<Transfer> {
    let (members, layout) = (source.scene.members, source.scene.layout);
    let transfer = |from: usize, to: usize, count: u64, is_migration: bool| {
        let (start, end) = (layout.positions[from].center, layout.positions[to].center);
        (start != end).then(|| Transfer {
            from: members.0[from].ix,
            to: members.0[to].ix,
            is_migration,
            count,
            hue: source.hue(Some(to)),
            path: if is_migration {
                Chord::new(start, end, layout.ring.center).path()
            } else {
                format!("M{}L{}", start.svg(), end.svg())
            },
        })
    };
    let mut paths: Vec<Transfer> = Vec::new();
    for slots in source.moved.slots().chunk_by(|a, b| (a.from, a.to) == (b.from, b.to)) {
        let (ends, count) =
            ((slots[0].from, slots[0].to), slots.iter().map(|it| u64::from(it.keys)).sum());
        if let Some(existing) = paths.iter_mut().find(|it| (it.from, it.to) == ends) {
            existing.count += count;
        } else if let Some((from, to)) = source.index(ends.0).zip(source.index(ends.1)) {
            paths.extend(transfer(from, to, count, true));
        }
    }
    let to_replica = |node: usize| {
        transfer(members.master_of(&members.0[node])?, node, source.nodes[node].keys?, false)
    };
    paths.extend((0..members.0.len()).filter_map(to_replica));
    paths
}

/// A dotted line along the slots that the running migration has yet to move, in the colour of their new owner.
pub(super) fn planned_slots(
    source: &Source<'_>,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) -> Vec<Shape> {
    let progress = source.run.move_progress().filter(|it| it.is_active());
    let Some((planned, moved)) = progress.and_then(|it| Some((it.planned?, it.moved))) else {
        return Vec::new();
    };
    let (ring, mut shapes) = (stage.ring, Vec::new());
    let radius = ring.radius + ring.band_width / 2.0 + 6.0;
    for transfer in planned {
        let remaining =
            moved.iter().fold(transfer.slots, |left, it| left.without(&it.slots)).ranges();
        let angles = || {
            remaining
                .iter()
                .map(|(first, last)| (angle_of(first.number()), angle_of(last.number() + 1)))
        };
        let Some((_, end)) = angles().next() else { continue };
        if shapes.is_empty() {
            let label_text = LabelText::new(vec![LabelLine::new(
                text(source.lang, "data-next", &[]),
                Typeface::Small,
                "sec",
            )]);
            let candidates = around(ring.center.polar(end, radius), 0.0, ring.center);
            stage.labels.extend(layout.place(&label_text.without_overlap(), &candidates));
        }
        let path =
            angles().map(|(from, to)| geometry::arc(ring.center, radius, from, to)).collect();
        shapes.push(Shape::Path(
            format!("planned-slots {}", source.hue(source.index(transfer.to))),
            path,
        ));
    }
    shapes
}
