//! The ring: 16,384 slots as arcs, what each is called, and the keys that fall into them.

pub use slotlab_protocol::view::ring::{Arc, ArcService, Curved, KeyTick, OnTheWay};

use super::geometry;
use super::geometry::Point;
use super::label_layout::{
    Anchor, Area, Label, LabelLayout, LabelLine, LabelSpot, LabelWords, around,
};
use super::layout::{Layout, Ring};
use super::node::Disc;
use super::node_angles::angle_of;
use super::scene::Scene;
use crate::app::run::forecast::FutureRole;
use crate::app::run::view::slot_owners;
use crate::app::run::view::slot_owners::{OwnedSlots, Trip};
use crate::app::view::text_width::{Typeface, fit, width};
use crate::say::{Arg, text, word};
use crate::sim::service::{Silence, SlotAnswer};
use crate::words::order::Arrange;

/// A hair of stage between two arcs, in degrees.
const GAP: f64 = 0.35;
/// The most ticks between arcs: of a shredded ring only the long ones have some.
const BOUNDS: usize = 16;

pub(crate) fn service(run: &OwnedSlots) -> ArcService {
    match (run.owner, run.answer) {
        (None, _) | (_, SlotAnswer::Unowned) => ArcService::Unowned,
        (_, SlotAnswer::Served) => ArcService::Served,
        (_, SlotAnswer::HELD) => ArcService::Held,
        (_, SlotAnswer::Silent(_)) => ArcService::Silent,
        (_, SlotAnswer::Refused(_)) => ArcService::Refused,
    }
}

/// The arcs, from slot 0 on.
pub(crate) fn arcs(scene: &Scene<'_>, runs: &[OwnedSlots]) -> Vec<Arc> {
    let ring = &scene.layout.ring;
    let arc = |(run, (from, to)): (&OwnedSlots, (f64, f64))| {
        let from = from + GAP;
        let to = (to - GAP).max(from + 0.2);
        let half = ring.band / 2.0;
        let edge = |radius: f64| geometry::arc(ring.center, radius, from, to);
        let at = ring.center.polar((from + to) / 2.0, ring.radius);
        let service = service(run);
        let is_lined = matches!(service, ArcService::Refused | ArcService::Held);
        let inner = if is_lined { half + 3.0 } else { half };
        Arc {
            first: run.first,
            last: run.last,
            owner: run.owner.map(|place| scene.members.0[place].ix),
            hue: slot_owners::hue(run.owner.and_then(|place| scene.shards[place])),
            service,
            path: edge(ring.radius),
            edges: [edge(ring.radius - inner), edge(ring.radius + half)],
            says: says(scene, run, service),
            tip_at: scene.tip_at(at, half),
        }
    };
    runs.iter().zip(spans(runs)).map(arc).collect()
}

/// No run of slots is drawn narrower, in degrees. A slot is a fiftieth of one: nobody would see where it went.
const LEAST: f64 = 2.4;
/// A ring with more runs has no room for that.
const SHREDDED: usize = 32;

/// From which angle to which each run is drawn: as its slots lie, but that the narrowest take a little from their
/// neighbours.
pub(super) fn spans(runs: &[OwnedSlots]) -> Vec<(f64, f64)> {
    let mut spans: Vec<(f64, f64)> =
        runs.iter().map(|run| (angle_of(run.first), angle_of(run.last + 1))).collect();
    if SHREDDED < runs.len() {
        return spans;
    }
    for nth in 0..spans.len() {
        let (from, to) = spans[nth];
        let lack = (LEAST - (to - from)).max(0.0) / 2.0;
        spans[nth] = (from - lack, to + lack);
        if let Some(before) = nth.checked_sub(1) {
            spans[before].1 = from - lack;
        }
        if let Some(after) = spans.get_mut(nth + 1) {
            after.0 = to + lack;
        }
    }
    spans
}

fn says(scene: &Scene<'_>, run: &OwnedSlots, service: ArcService) -> String {
    let id = match service {
        ArcService::Served => "arc-says-served",
        ArcService::Held => "arc-says-held",
        ArcService::Silent => match run.answer {
            SlotAnswer::Silent(Silence::NoPort) => "arc-says-no-port",
            SlotAnswer::Silent(Silence::Cut) => "arc-says-cut",
            _ => "arc-says-silent",
        },
        ArcService::Refused => "arc-says-refused",
        ArcService::Unowned => "arc-says-unowned",
    };
    let owner = run.owner.map(|place| scene.members.0[place].name.clone()).unwrap_or_default();
    let error = if let SlotAnswer::Refused(error) = run.answer { error } else { "" };
    let args = [
        ("first", Arg::from(u64::from(run.first))),
        ("last", u64::from(run.last).into()),
        ("owner", owner.into()),
        ("error", error.into()),
    ];
    let says = text(scene.lang, id, &args);
    if service == ArcService::Served && 1 < scene.members.0.len() {
        format!("{says} {}", word(scene.lang, "hand-grip"))
    } else {
        says
    }
}

/// What is on its way, and to whom, in words where there is room.
pub(crate) fn on_the_way(
    scene: &Scene<'_>,
    taken: &mut LabelLayout,
) -> (Vec<OnTheWay>, Vec<Label>) {
    let ring = &scene.layout.ring;
    let mut labels = Vec::new();
    let mut way = |trip: &Trip| {
        let (from, to) = (angle_of(trip.first), angle_of(trip.last + 1));
        let middle = (from + to) / 2.0;
        let name = |place: usize| Arg::from(scene.members.0[place].name.as_str());
        let args = [
            ("first", Arg::from(u64::from(trip.first))),
            ("last", u64::from(trip.last).into()),
            ("count", u64::from(trip.last - trip.first + 1).into()),
            ("from", name(trip.from)),
            ("to", name(trip.to)),
        ];
        let line = LabelLine::new(text(scene.lang, "way-to", &args), Typeface::SmallBold, "");
        labels.extend(taken.place(&LabelWords::new(vec![line]), &beside_key(ring, middle)));
        let (from, to) = (from.min(middle - 0.5), to.max(middle + 0.5));
        OnTheWay {
            hue: slot_owners::hue(scene.shards[trip.to]),
            path: geometry::arc(ring.center, ring.radius + ring.band / 2.0 + 3.0, from, to),
            says: text(scene.lang, "way-to-says", &args),
            tip_at: scene.tip_at(ring.center.polar(middle, ring.radius), ring.band / 2.0),
        }
    };
    let ways = scene.trips.iter().map(&mut way).collect();
    (ways, labels)
}

/// Where arcs meet: ticks across the band.
pub(crate) fn bounds(ring: &Ring, runs: &[OwnedSlots]) -> Vec<String> {
    let half = ring.band / 2.0 + 3.0;
    let many = BOUNDS < runs.len();
    let long = runs.iter().zip(spans(runs)).filter(|(run, _)| !many || 500 < run.len());
    long.map(|(_, (from, _))| across(ring, from, -half, half)).collect()
}

/// A line across the band, from so far inside its middle to so far outside.
pub(super) fn across(ring: &Ring, angle: f64, inner: f64, outer: f64) -> String {
    let end = |by: f64| ring.center.polar(angle, ring.radius + by).svg();
    format!("M{}L{}", end(inner), end(outer))
}

/// Rings smaller than this have no words along them, in pixels.
pub(crate) const WORDED: f64 = 150.0;
/// From the band to the words along it, in pixels.
const OFF: f64 = 7.0;
/// Of all runs only the largest so many have their slots beside them.
const LABELLED: usize = 8;

/// The slots of each run, along the ring, where there is room.
pub(crate) fn ranges(
    scene: &Scene<'_>,
    runs: &[OwnedSlots],
    taken: &mut LabelLayout,
) -> Vec<Curved> {
    // A small ring labels only the slots that are rejected, which its arcs alone hardly show.
    let is_large = WORDED <= scene.layout.ring.radius;
    let mut largest: Vec<&OwnedSlots> =
        runs.iter().filter(|run| is_large || service(run) == ArcService::Refused).collect();
    largest.arrange_by(|run| (std::cmp::Reverse(run.len()), run.first));
    largest.truncate(LABELLED);
    largest.into_iter().filter_map(|run| range(scene, run, taken)).collect()
}

fn range(scene: &Scene<'_>, run: &OwnedSlots, taken: &mut LabelLayout) -> Option<Curved> {
    let (id, class) = match service(run) {
        ArcService::Unowned => ("arc-unassigned", "t12 mono mut mid"),
        ArcService::Served => ("arc-served", "t12 mono sec mid"),
        ArcService::Held => ("arc-held", "t12 mono sec mid"),
        ArcService::Refused if run.answer.is_read_only() => ("arc-read-only", "t12 mono bad mid"),
        ArcService::Refused => ("arc-refused", "t12 mono bad mid"),
        ArcService::Silent => ("arc-silent", "t12 mono bad mid"),
    };
    let can_shorten = id == "arc-refused" && WORDED <= scene.layout.ring.radius;
    let mut ids = std::iter::once(id).chain(can_shorten.then_some("arc-served"));
    ids.find_map(|id| place_range(scene, run, id, class, taken))
}

fn place_range(
    scene: &Scene<'_>,
    run: &OwnedSlots,
    id: &str,
    class: &'static str,
    taken: &mut LabelLayout,
) -> Option<Curved> {
    let ring = &scene.layout.ring;
    let args = [("first", Arg::from(u64::from(run.first))), ("last", u64::from(run.last).into())];
    let text = text(scene.lang, id, &args);
    let (from, to) = (angle_of(run.first), angle_of(run.last + 1));
    let radius = ring.radius + ring.band / 2.0 + OFF + Typeface::Mono.height() / 2.0;
    let wide = (width(&text, Typeface::Mono) / radius).to_degrees() + 2.0;
    if to - from < wide {
        return None;
    }
    // First where the mock has it: between a master's seat in the middle and the end of its range.
    let spots = [0.77, 0.23, 0.7, 0.84, 0.3, 0.16, 0.5].map(|share| from + (to - from) * share);
    let middle =
        spots.into_iter().map(|at| at.clamp(from + wide / 2.0, to - wide / 2.0)).find(|&at| {
            pieces(ring.center, radius, at, wide).iter().all(|piece| taken.is_clear(piece))
        })?;
    let areas = pieces(ring.center, radius, middle, wide);
    areas.iter().for_each(|area| taken.keep(*area));
    let (start, end) = (middle - wide / 2.0 - 2.0, middle + wide / 2.0 + 2.0);
    let upper = !(90.0..270.0).contains(&middle.rem_euclid(360.0));
    let path = if upper {
        geometry::arc(ring.center, radius - 4.0, start, end)
    } else {
        geometry::arc_back(ring.center, radius + 4.0, start, end)
    };
    Some(Curved { id: format!("range-{}", run.first), path, text, class, areas })
}

/// The squares that a text along the ring goes through.
fn pieces(center: Point, radius: f64, middle: f64, wide: f64) -> Vec<Area> {
    const SIDE: f64 = 13.0;
    let count = (wide.to_radians() * radius / 10.0).ceil().max(1.0) as u32;
    let piece = |n: u32| {
        let at = center.polar(middle + wide * (f64::from(n) / f64::from(count) - 0.5), radius);
        Area { x: at.x - SIDE / 2.0, y: at.y - SIDE / 2.0, width: SIDE, height: SIDE }
    };
    (0..=count).map(piece).collect()
}

/// The name of a key on the ring.
pub(crate) struct KeyName {
    /// With its owner, and without.
    texts: [String; 2],
    tick_end: Point,
}

impl KeyName {
    /// Places it anywhere around the inner end of its tick.
    pub(crate) fn place_nearby(&self, ring: &Ring, taken: &mut LabelLayout) -> Option<Label> {
        self.place(
            &[0.0, 10.0, 24.0].map(|gap| around(self.tick_end, gap, ring.center)).concat(),
            taken,
        )
    }

    fn place(&self, spots: &[LabelSpot], taken: &mut LabelLayout) -> Option<Label> {
        self.texts.iter().find_map(|text| {
            let line = LabelLine::new(text.clone(), Typeface::Bold, "");
            taken.place(&LabelWords::new(vec![line]), spots)
        })
    }
}

/// The keys' ticks, their names inside or outside the ring, and the names that have no room there.
pub(crate) fn keys(
    scene: &Scene<'_>,
    runs: &[OwnedSlots],
    discs: &[Disc],
    taken: &mut LabelLayout,
) -> (Vec<KeyTick>, Vec<Label>, Vec<KeyName>) {
    let ring = &scene.layout.ring;
    let half = ring.band / 2.0;
    let mut labels = Vec::new();
    let mut crowded = Vec::new();
    let mut tick = |(key, slot): &(String, u16)| {
        let angle = angle_of(*slot);
        let name = fit(key, Typeface::Bold, 120.0);
        let owner = elsewhere(scene, runs, *slot);
        let args = [
            ("key", Arg::from(name.as_str())),
            ("slot", u64::from(*slot).into()),
            ("owner", owner.unwrap_or_default().into()),
        ];
        let (label, says) = match owner {
            Some(_) => (text(scene.lang, "key-in", &args), "key-says-in"),
            None => (name.clone(), "key-says"),
        };
        let (inner, outer) = tick_span(ring, angle, discs);
        let name = KeyName {
            texts: [label, name],
            tick_end: ring.center.polar(angle, ring.radius + inner),
        };
        let crosses_band = 0.0 < outer;
        match crosses_band.then(|| name.place(&beside_key(ring, angle), taken)).flatten() {
            Some(label) => labels.push(label),
            None => crowded.push(name),
        }
        KeyTick {
            name: key.clone(),
            slot: *slot,
            path: across(ring, angle, inner, outer),
            says: text(scene.lang, says, &args),
            tip_at: scene.tip_at(ring.center.polar(angle, ring.radius), half),
        }
    };
    let ticks = scene.keys.iter().map(&mut tick).collect();
    (ticks, labels, crowded)
}

/// The ends of a key's tick, from the middle of the band. Where a node sits on its slot, it points at that from inside.
fn tick_span(ring: &Ring, angle: f64, discs: &[Disc]) -> (f64, f64) {
    let (half, at) = (ring.band / 2.0, ring.center.polar(angle, ring.radius));
    match discs.iter().find(|disc| disc.at.distance(at) < disc.radius + 4.0) {
        Some(disc) => (-disc.radius - 16.0, -disc.radius - 3.0),
        None => (-half - 8.0, half + 2.0),
    }
}

/// Who has a slot, if it is not the node that sits there: nobody may think that the key is still in that.
fn elsewhere<'a>(scene: &Scene<'a>, runs: &[OwnedSlots], slot: u16) -> Option<&'a str> {
    let owner = runs.iter().find(|run| (run.first..=run.last).contains(&slot))?.owner?;
    let sits = |part: &FutureRole| matches!(part, FutureRole::Master { first, last } if (*first..=*last).contains(&slot));
    let seated = scene.parts.iter().position(sits)?;
    let host = &scene.layout.host;
    (host[owner] != host[seated]).then(|| scene.members.0[owner].name.as_str())
}

/// Inside the ring at the tick's end, a little higher or lower, then farther in, then outside.
fn beside_key(ring: &Ring, angle: f64) -> Vec<LabelSpot> {
    let half = ring.band / 2.0;
    let spot = |(off, shift): (f64, f64)| {
        let at = ring.center.polar(angle, ring.radius + off);
        let inside = off < 0.0;
        let right = ring.center.x < at.x;
        let anchor = match (at.x - ring.center.x).abs() < ring.radius * 0.25 {
            true => Anchor::Middle,
            false if inside == right => Anchor::End,
            false => Anchor::Start,
        };
        LabelSpot { at: Point { x: at.x, y: at.y + shift }, anchor, down: 0.5 }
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
    .map(spot)
    .to_vec()
}

/// What the ring is, in its middle, while nothing else is there.
pub(crate) fn middle(scene: &Scene<'_>, layout: &Layout, taken: &mut LabelLayout) -> Option<Label> {
    let line = |id, face, tone| LabelLine::new(word(scene.lang, id), face, tone);
    let title = line("ring-title", Typeface::Title, "");
    let words = LabelWords::new(vec![title, line("ring-says", Typeface::Bold, "sec light")]);
    let at = layout.ring.center;
    taken.place(
        &words.only_where_nothing_is(),
        &[LabelSpot { at, anchor: Anchor::Middle, down: 0.5 }],
    )
}

#[cfg(test)]
mod tests {
    use super::{LEAST, OwnedSlots, SlotAnswer, spans};

    #[test]
    fn a_single_slot_that_moved_is_wide_enough_to_be_seen() {
        let run = |first, last, owner| OwnedSlots {
            first,
            last,
            owner: Some(owner),
            answer: SlotAnswer::Served,
        };
        let spans = spans(&[run(0, 3632, 0), run(3633, 3633, 2), run(3634, 16383, 1)]);
        let [before, slot, after] = spans[..] else { panic!("three runs") };
        assert!((slot.1 - slot.0 - LEAST).abs() < 1e-9);
        assert_eq!((before.0, before.1, slot.1, after.1), (0.0, slot.0, after.0, 360.0));
    }
}
