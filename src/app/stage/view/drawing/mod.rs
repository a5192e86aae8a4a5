//! The stage: everything on it that does not move with every frame.
//!
//! Things get their places first, then words, the most important first (`label_layout`). The drawing is made
//! for the stage's own box and never scaled.

pub mod slot_selection;

pub use slotlab_protocol::view::stage::Stage;

use super::label_layout::{Area, LabelLayout};
use super::node::Disc;
use super::scene::Scene;
use super::{geometry, network_rules, node, node_labels, replication_links, ring};
use crate::app::controls::view::toolbar;
use crate::app::run::view::slot_owners;
use crate::app::run::view::slot_owners::OwnedSlots;
use crate::say::{text, word};
use crate::sim::service::SlotAnswer;

/// Draws the stage; and what is taken on it, which words that come later avoid.
pub fn draw(scene: &Scene<'_>) -> (Stage, LabelLayout) {
    let ring = scene.layout.ring;
    let runs = slot_owners::runs(scene.members, scene.service);
    let (stage, mut layout) = unlabelled(scene, &runs);
    let notes = node_labels::all(scene, &runs, &stage.discs, &stage.walls);
    let mut labels = node_labels::names(&stage.discs, &ring, &mut layout);
    labels.extend(stage.labels);
    // What somebody wrote is looked for again after each failure: it yields to nothing but names.
    let (keys, names, crowded) = ring::keys(scene, &runs, &stage.discs, &mut layout);
    node_labels::place(&notes, true, &ring, &mut layout, &mut labels);
    labels.extend(names);
    labels.extend(crowded.iter().filter_map(|name| name.place_nearby(&ring, &mut layout)));
    let (on_the_way, to_whom) = ring::on_the_way(scene, &mut layout);
    labels.extend(to_whom);
    let ranges = ring::ranges(scene, &runs, &mut layout);
    node_labels::place(&notes, false, &ring, &mut layout, &mut labels);
    let whole = runs.iter().all(|run| run.answer == SlotAnswer::Served);
    let calm = scene.keys.is_empty() && stage.walls.is_empty() && whole;
    labels.extend(calm.then(|| ring::middle(scene, scene.layout, &mut layout)).flatten());
    let bounds = ring::bounds(&ring, &runs);
    (Stage { bounds, ranges, on_the_way, keys, labels, ..stage }, layout)
}

/// Arcs, nodes, links and network rules, with no other text than that of the rules.
pub(super) fn unlabelled(scene: &Scene<'_>, runs: &[OwnedSlots]) -> (Stage, LabelLayout) {
    let (ring, discs) = (scene.layout.ring, node::draw(scene, runs));
    let (mut rails, stems) =
        (replication_links::rails(scene), replication_links::stems(scene, runs));
    rails.extend(replication_links::lost_ways(scene, runs));
    let mut layout = occupied(scene, &discs);
    rails.iter().for_each(|rail| layout.avoid(rail.ends.0, rail.ends.1));
    stems.iter().for_each(|stem| layout.avoid(stem.ends.0, stem.ends.1));
    let walls = network_rules::draw(scene, &mut layout);
    let members = scene.members.0.iter().zip(&scene.layout.seats);
    let stage = Stage {
        width: scene.size.0,
        height: scene.size.1,
        ring,
        band: geometry::arc(ring.center, ring.radius, 0.0, 360.0),
        arcs: ring::arcs(scene, runs),
        hand: slot_selection::draw(scene),
        rails,
        stems,
        labels: walls.iter().flat_map(|wall| wall.labels.clone()).collect(),
        walls,
        discs,
        client: scene.client.clone(),
        seats: members.map(|(member, seat)| (member.ix, seat.at, seat.radius)).collect(),
        tools: toolbar::draw(scene),
        drawing: scene.drawing.is_some(),
        spoken: spoken(scene, runs),
        ..Stage::default()
    };
    (stage, layout)
}

/// The stage before the first word: nodes with all that is drawn around them, and the client.
fn occupied(scene: &Scene<'_>, discs: &[Disc]) -> LabelLayout {
    let ring = &scene.layout.ring;
    let mut taken = LabelLayout::new(scene.size.0, scene.size.1);
    for disc in discs {
        taken.keep_disc(disc.at, disc.reach());
    }
    let [x, y, width, height] = scene.client.frame;
    taken.keep(Area { x, y, width, height });
    let half = ring.band / 2.0;
    taken.avoid_ring(ring.center, ring.radius - half, ring.radius + half);
    taken
}

fn spoken(scene: &Scene<'_>, runs: &[OwnedSlots]) -> String {
    let lost: u32 = runs.iter().filter(|run| !run.answer.is_up()).map(OwnedSlots::len).sum();
    match lost {
        0 if runs.iter().any(|run| run.answer == SlotAnswer::HELD) => word(scene.lang, "ring-held"),
        0 => word(scene.lang, "ring-whole"),
        _ => text(scene.lang, "ring-holes", &[("count", u64::from(lost).into())]),
    }
}
