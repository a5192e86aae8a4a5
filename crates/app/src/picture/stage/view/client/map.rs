//! Draws the client's cached slot map as a small ring, and marks and names the ranges that are wrong.

use super::Source;
use crate::picture::stage::view::geometry;
use crate::picture::stage::view::label_layout::{LabelLayout, LabelPosition, LabelText};
use crate::simulation::current_client::cached_map::{ComparedRange, compare};
use crate::simulation::current_client::replies;
use crate::simulation::run::view::slot_owners::hue;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::labels::{Anchor, LabelLine};
use slotlab_ui_protocol::view::point::angle_of;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::width::Typeface;

/// How far the map and its marks reach beyond the client's disc, in pixels.
pub(super) const MAP_EXTENT: f64 = 10.0;
/// The least length of a stale or a narrow range, in pixels.
const MIN_LENGTH: f64 = 6.0;
/// A map with more ranges has no room to widen the narrow ones.
const MAX_WIDENED: usize = 12;

#[inline(never)]
pub(super) fn draw(source: &Source<'_>, stage: &mut Stage, layout: &mut LabelLayout) -> Vec<Shape> {
    let (center, radius) = (source.center, source.radius - 5.0);
    let ranges = compare(&source.client.map, source.scene.service);
    let is_unreachable = |range: &ComparedRange<'_>| {
        let node = range.cached.and_then(|it| it.node);
        !node
            .is_some_and(|it| replies(source.run.world().slot_status_from(source.client.place, it)))
    };
    let mut paths: Vec<(String, String)> = Vec::new();
    let mut add = |class: String, path: String| match paths.iter_mut().find(|it| it.0 == class) {
        Some(entry) => entry.1 += &path,
        None => paths.push((class, path)),
    };
    let mut narrow = Vec::new();
    for range in &source.client.map {
        let shard = range.node.and_then(|it| source.scene.shards[source.index(it)?]);
        let (from, to) = (angle_of(range.first.number()), angle_of(range.last.number() + 1));
        let gap = ((to - from) / 4.0).min(1.5);
        let (wide_from, wide_to) = widened(from, to, radius);
        if wide_from < from && source.client.map.len() <= MAX_WIDENED {
            narrow.push((hue(shard), geometry::arc(center, radius, wide_from, wide_to)));
        } else {
            add(
                format!("map-range {}", hue(shard)),
                geometry::arc(center, radius, from + gap, to - gap),
            );
        }
    }
    for (hue, path) in narrow {
        add(format!("map-range narrow {hue}"), path);
    }
    let stale = || ranges.iter().filter(|it| it.is_stale() && it.cached.is_some());
    for range in stale() {
        let (from, to) = angles(range, radius);
        if is_unreachable(range) {
            add("map-gap".into(), geometry::arc(center, radius, from, to));
            add("map-dead".into(), geometry::arc(center, radius, from, to));
        } else {
            add("map-stale".into(), geometry::arc(center, radius + 6.0, from, to));
        }
    }
    if let Some(range) =
        stale().max_by_key(|it| (is_unreachable(it), it.last.number() - it.first.number()))
    {
        name_stale_range(
            source,
            range,
            if is_unreachable(range) { "bad" } else { "wrn" },
            stage,
            layout,
        );
    }
    paths.into_iter().map(|(class, path)| Shape::Path(class, path)).collect()
}

fn angles(range: &ComparedRange<'_>, radius: f64) -> (f64, f64) {
    widened(angle_of(range.first.number()), angle_of(range.last.number() + 1), radius)
}

/// The angles of an arc, widened on both sides to a length of at least `MIN_LENGTH`.
fn widened(from: f64, to: f64, radius: f64) -> (f64, f64) {
    let wider = ((MIN_LENGTH / radius).to_degrees() - (to - from)).max(0.0) / 2.0;
    (from - wider, to + wider)
}

fn name_stale_range(
    source: &Source<'_>,
    range: &ComparedRange<'_>,
    tone: &'static str,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) {
    let (lang, (from, to)) = (source.scene.lang, angles(range, source.radius));
    let Some(cached) = range.cached else { return };
    let args = [(
        "who",
        cached.node.map_or_else(|| cached.address.to_string(), |it| source.run.name_of(it)).into(),
    )];
    let lines = [word(lang, "client-stale-map"), text(lang, "client-stale-map.rest", &args)];
    stage.client.tooltip += &format!(" {}", text(lang, "client-stale-map.says", &args));
    let position = |distance: f64, turn: f64| {
        let angle = from.midpoint(to) + turn;
        let at = source
            .center
            .polar(angle, source.radius + distance + 22.0 * angle.to_radians().sin().abs());
        LabelPosition { at, anchor: Anchor::Middle, anchor_y: 0.5 }
    };
    let turns = [0.0, 20.0, -20.0, 40.0, -40.0, 60.0, -60.0, 90.0, -90.0];
    let candidates: Vec<_> = turns
        .into_iter()
        .flat_map(|turn| [21.0, 30.0, 42.0].map(|it| position(it, turn)))
        .collect();
    let label_text =
        LabelText::new(lines.map(|it| LabelLine::new(it, Typeface::Small, tone)).into());
    stage.labels.extend(layout.place(&label_text, &candidates));
}
