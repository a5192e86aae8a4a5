//! The shards on the playground's ring: hollow arcs, ticks, the first slot of each range, and the paths of keys.

use super::source::Source;
use crate::app::run::view::slot_owners::OwnedSlots;
use crate::app::stage::view::drawing::Stage;
use crate::app::stage::view::geometry::{self, Chord};
use crate::app::stage::view::label_layout::{
    Anchor, LabelLayout, LabelLine, LabelSpot, LabelWords, around,
};
use crate::app::stage::view::node_angles::angle_of;
use crate::app::stage::view::ring;
use crate::app::view::text_width::Typeface;
use crate::protocol::internal::data::Transfer;
use crate::protocol::view::diagram::Shape;
use crate::protocol::view::disc::DiscMark;
use crate::protocol::view::rails::Stem;
use crate::say::text;
use crate::sim::service::SlotAnswer;

/// With more ranges, only slot 0 is labelled.
const MAX_LABELLED_RANGES: usize = 12;

/// Whether a running master rejects reads as well as writes.
pub(super) fn is_refused(run: &OwnedSlots) -> bool {
    run.owner.is_some()
        && matches!(run.answer, SlotAnswer::Refused(_))
        && !run.answer.is_read_only()
}

/// Covers the inside of each refused arc.
pub(super) fn hollow_arcs(source: &Source<'_>) -> Option<Shape> {
    let (ring, mut path) = (source.scene.layout.ring, String::new());
    let half = ring.band / 2.0 - 1.5;
    for (run, (from, to)) in source.runs.iter().zip(ring::spans(&source.runs)) {
        if is_refused(run) {
            path += &geometry::band(ring.center, ring.radius, half, (from + 0.1, to - 0.1));
        }
    }
    (!path.is_empty()).then(|| Shape::Path("arc-hollow".into(), path))
}

/// In a large cluster, draws each shard as a tick, unless it is selected or marked, or a node of it is down.
pub(super) fn add_ticks(source: &Source<'_>, stage: &mut Stage) {
    let (scene, ring) = (source.scene, stage.ring);
    if !source.has_many_nodes() {
        return;
    }
    let failed =
        (0..source.nodes.len()).filter(|it| !scene.members.0[*it].answers() || scene.is_off(*it));
    let failed: Vec<_> = failed.map(|node| scene.layout.seats[node].at).collect();
    for disc in stage.discs.iter_mut().filter(|it| {
        !it.selected
            && it.marks.iter().all(|mark| *mark == DiscMark::Second)
            && !failed.contains(&it.at)
    }) {
        let Some(node) = source.index(disc.ix).filter(|it| scene.layout.seats[*it].on_ring) else {
            continue;
        };
        disc.class += " as-tick";
        let [from, to] =
            [-1.0, 12.0].map(|it| ring.center.step_to(disc.at, ring.radius + ring.band / 2.0 + it));
        let path = format!("M{}L{}", from.svg(), to.svg());
        stage.stems.push(Stem { hue: source.hue(Some(node)), path, ends: (from, to) });
    }
}

/// Writes the first slot at each boundary, and the state along a range that has no master or pauses or rejects writes.
pub(super) fn label_ranges(source: &Source<'_>, stage: &mut Stage, layout: &mut LabelLayout) {
    let is_special = |run: &OwnedSlots| {
        run.owner.is_none() || run.answer == SlotAnswer::HELD || run.answer.is_read_only()
    };
    let special: Vec<OwnedSlots> = source.runs.iter().copied().filter(is_special).collect();
    stage.ranges = ring::ranges(source.scene, &special, layout);
    if !has_early_boundaries(source) {
        label_boundaries(source, stage, layout);
    }
}

/// A small ring has room for its boundaries only before the replicas' labels. The state of a range matters more.
pub(super) fn has_early_boundaries(source: &Source<'_>) -> bool {
    source.is_small() && source.runs.iter().all(|run| run.answer == SlotAnswer::Served)
}

pub(super) fn label_boundaries(source: &Source<'_>, stage: &mut Stage, layout: &mut LabelLayout) {
    let count = source.runs.len();
    for run in source.runs.iter().take(if count <= MAX_LABELLED_RANGES { count } else { 1 }) {
        let number = match run.first {
            0 => text(source.lang, "hash-slot-number", &[("slot", 0_u64.into())]),
            first => first.to_string(),
        };
        let spots = boundary_spots(source, run.first);
        let words = LabelWords::new(vec![LabelLine::new(number, Typeface::Small, "mut")]);
        stage.labels.extend(layout.place(&words.only_where_nothing_is(), &spots));
    }
}

/// Outside the ring at the slot `first`, or a little to the side where no other boundary is nearer.
fn boundary_spots(source: &Source<'_>, first: u16) -> Vec<LabelSpot> {
    let (ring, boundary) = (source.scene.layout.ring, angle_of(first));
    let is_nearest = |angle: &f64| {
        let distance = |other: f64| ((other - angle + 180.0).rem_euclid(360.0) - 180.0).abs();
        source.runs.iter().all(|run| distance(boundary) <= distance(angle_of(run.first)))
    };
    let spots = |angle| {
        [11.0, 18.0, 25.0].map(|gap| LabelSpot {
            at: ring.center.polar(angle, ring.radius + ring.band / 2.0 + gap),
            anchor: Anchor::Middle,
            down: 0.5,
        })
    };
    let angles = [0.0, 3.0, -3.0, 6.0, -6.0, 9.0, -9.0].map(|shift| boundary + shift);
    angles.into_iter().filter(is_nearest).flat_map(spots).collect()
}

/// From each master to its replicas, and between the masters of the latest migration.
pub(super) fn transfers(source: &Source<'_>) -> Vec<Transfer> {
    let (members, layout) = (source.scene.members, source.scene.layout);
    let transfer = |from: usize, to: usize, count: u64, is_migration: bool| {
        let (start, end) = (layout.seats[from].at, layout.seats[to].at);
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
    let mut all: Vec<Transfer> = Vec::new();
    for slots in source.moved.slots().chunk_by(|a, b| (a.from, a.to) == (b.from, b.to)) {
        let (ends, count) =
            ((slots[0].from, slots[0].to), slots.iter().map(|it| u64::from(it.keys)).sum());
        if let Some(known) = all.iter_mut().find(|it| (it.from, it.to) == ends) {
            known.count += count;
        } else if let Some((from, to)) = source.index(ends.0).zip(source.index(ends.1)) {
            all.extend(transfer(from, to, count, true));
        }
    }
    let copy = |node: usize| {
        transfer(members.master_of(&members.0[node])?, node, source.nodes[node].keys?, false)
    };
    all.extend((0..members.0.len()).filter_map(copy));
    all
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
    let radius = ring.radius + ring.band / 2.0 + 6.0;
    for transfer in planned {
        let ranges = moved.iter().fold(transfer.slots, |left, it| left.without(&it.slots)).ranges();
        let angles = || {
            ranges
                .iter()
                .map(|(first, last)| (angle_of(first.number()), angle_of(last.number() + 1)))
        };
        let Some((_, end)) = angles().next() else { continue };
        if shapes.is_empty() {
            let words = LabelWords::new(vec![LabelLine::new(
                text(source.lang, "data-next", &[]),
                Typeface::Small,
                "sec",
            )]);
            let spots = around(ring.center.polar(end, radius), 0.0, ring.center);
            stage.labels.extend(layout.place(&words.only_where_nothing_is(), &spots));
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
