//! Draws what the nodes wait for: an arc around a node that fills with its timer, and a master's unanswered ping.

use super::geometry::{self, Chord};
use super::label_layout::{LabelLayout, LabelPosition, LabelText};
use super::layout::{Density, is_narrow};
use super::scene::Scene;
use crate::picture::diagrams::view::canvas::pill;
use crate::simulation::run::Run;
use crate::simulation::run::view::timers::{self, Timer, TimerKind};
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Millis;
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::labels::Anchor;
use slotlab_ui_protocol::view::stage::Stage;

/// The distance between a disc and the middle of its arc, in pixels.
const GAP: f64 = 3.5;
/// In a large cluster, only this many silent nodes are looked up in each master's table.
const MAX_SILENT: usize = 8;

/// The timers that are drawn, each with the index of its member. Above six shards there is only the fullest one.
pub(super) fn timers(run: &Run, scene: &Scene<'_>) -> Vec<(usize, Timer)> {
    let (members, is_large) = (scene.members, scene.layout.density() != Density::Named);
    let all_nodes = 0..members.0.len();
    let is_silent = |it: &usize| !members.0[*it].is_responsive() || scene.is_cut_off(*it);
    let peers: Vec<usize> = if is_large {
        all_nodes.clone().filter(is_silent).take(MAX_SILENT).collect()
    } else {
        all_nodes.clone().collect()
    };
    let drawn_nodes =
        all_nodes.filter(|it| !peers.is_empty() && scene.layout.representative[*it] == *it);
    let timers =
        drawn_nodes.filter_map(|node| Some((node, timers::of(run, members, node, &peers)?)));
    if is_large {
        timers.max_by_key(|(_, it)| (it.elapsed < it.total, it.elapsed)).into_iter().collect()
    } else {
        timers.collect()
    }
}

/// The second line of the node's label. Tenths are rounded down, so that a full timer is really full.
pub(super) fn label(scene: &Scene<'_>, timer: Timer) -> String {
    let lang = scene.lang;
    let seconds = |span: Millis| format!("{}.{}", span.0 / 1000, span.0 % 1000 / 100);
    match timer.kind {
        TimerKind::Ping(_) => {
            let total = (timer.total.0 as f64 / 1e3).to_string();
            let elapsed =
                if timer.elapsed < timer.total { seconds(timer.elapsed) } else { total.clone() };
            let id = if is_narrow(scene.size) { "timer-ping.short" } else { "timer-ping" };
            text(lang, id, &[("elapsed", elapsed.into()), ("total", total.into())])
        }
        TimerKind::Election { rank } => {
            let args = [("delay", seconds(timer.total).into()), ("rank", u64::from(rank).into())];
            text(
                lang,
                if is_narrow(scene.size) { "timer-election.short" } else { "timer-election" },
                &args,
            )
        }
    }
}

/// The arcs. They lie in the margin that labels keep from a disc.
pub(super) fn arcs(scene: &Scene<'_>, timers: &[(usize, Timer)]) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (node, timer) in timers {
        let (position, share) =
            (scene.layout.positions[*node], timer.elapsed.0 as f64 / timer.total.0.max(1) as f64);
        let arc = |to: f64| geometry::arc(position.center, position.radius + GAP, 0.0, to);
        let kind = if matches!(timer.kind, TimerKind::Ping(_)) { "ping" } else { "election" };
        shapes.push(Shape::Path("timer-track".into(), arc(360.0)));
        shapes.push(Shape::Path(format!("timer {kind}"), arc(360.0 * share)));
    }
    shapes
}

/// A dashed line for each unanswered ping, and the same in words for a screen reader.
pub(super) fn pings(
    scene: &Scene<'_>,
    timers: &[(usize, Timer)],
    stage: &mut Stage,
    layout: &mut LabelLayout,
) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (node, timer) in timers {
        let TimerKind::Ping(peer) = timer.kind else { continue };
        let (from, member) = (scene.layout.positions[*node], &scene.members.0[*node]);
        let Some(to) = scene
            .layout
            .positions
            .get(scene.layout.representative[peer])
            .filter(|it| it.center != from.center)
        else {
            continue;
        };
        let path = Chord::new(from.center, to.center, stage.ring.center)
            .trimmed(from.radius + GAP + 2.0, to.radius + 8.0);
        shapes.push(Shape::Path("ping-line".into(), path.path()));
        shapes.push(pill("ping-end", path.at(1.0), 7.0, 7.0));
        let label_positions = [0.5, 0.4, 0.6].map(|it| LabelPosition {
            at: path.at(it),
            anchor: Anchor::Middle,
            anchor_y: 0.5,
        });
        let label_text = LabelText::pill(word(scene.lang, "timer-unanswered"), "plain", "wrn");
        stage.labels.extend(layout.place(&label_text, &label_positions));
        if let Some(disc) = stage.discs.iter_mut().find(|it| it.ix == member.ix) {
            let args = [("who", scene.members.0[peer].name.as_str().into())];
            disc.aria_label += &format!(", {}", text(scene.lang, "timer-spoken", &args));
        }
    }
    shapes
}
