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
    let layout = scene.layout;
    let ring = layout.ring;
    let runs = slot_owners::runs(scene.members, scene.service);
    let discs = node::draw(scene, &runs);
    let (mut rails, stems) =
        (replication_links::rails(scene), replication_links::stems(scene, &runs));
    rails.extend(replication_links::lost_ways(scene, &runs));
    let tools = toolbar::draw(scene);
    let mut classroom = classroom(scene, &discs);
    tools.iter().for_each(|tool| classroom.keep(tool.area));
    rails.iter().for_each(|rail| classroom.avoid(rail.ends.0, rail.ends.1));
    stems.iter().for_each(|stem| classroom.avoid(stem.ends.0, stem.ends.1));
    let walls = network_rules::draw(scene, &mut classroom);
    let notes = node_labels::all(scene, &runs, &discs, &walls);
    let mut labels = node_labels::names(&discs, &ring, &mut classroom);
    labels.extend(walls.iter().flat_map(|wall| wall.labels.clone()));
    // What somebody wrote is looked for again after each failure: it yields to nothing but names.
    let (keys, names, crowded) = ring::keys(scene, &runs, &discs, &mut classroom);
    node_labels::place(&notes, true, &ring, &mut classroom, &mut labels);
    labels.extend(names);
    labels.extend(crowded.iter().filter_map(|name| name.place_nearby(&ring, &mut classroom)));
    let (on_the_way, to_whom) = ring::on_the_way(scene, &mut classroom);
    labels.extend(to_whom);
    let ranges = ring::ranges(scene, &runs, &mut classroom);
    node_labels::place(&notes, false, &ring, &mut classroom, &mut labels);
    let whole = runs.iter().all(|run| run.answer == SlotAnswer::Served);
    let calm = scene.keys.is_empty() && walls.is_empty() && whole;
    labels.extend(calm.then(|| ring::middle(scene, layout, &mut classroom)).flatten());
    let members = scene.members.0.iter().zip(&layout.seats);
    let stage = Stage {
        width: scene.size.0,
        height: scene.size.1,
        ring,
        band: geometry::arc(ring.center, ring.radius, 0.0, 360.0),
        arcs: ring::arcs(scene, &runs),
        bounds: ring::bounds(&ring, &runs),
        ranges,
        on_the_way,
        hand: slot_selection::draw(scene),
        keys,
        rails,
        stems,
        walls,
        discs,
        labels,
        client: scene.client.clone(),
        seats: members.map(|(member, seat)| (member.ix, seat.at, seat.radius)).collect(),
        tools,
        drawing: scene.drawing.is_some(),
        spoken: spoken(scene, &runs),
    };
    (stage, classroom)
}

/// The stage before the first word: nodes with all that is drawn around them, and the client.
fn classroom(scene: &Scene<'_>, discs: &[Disc]) -> LabelLayout {
    let ring = &scene.layout.ring;
    let mut classroom = LabelLayout::new(scene.size.0, scene.size.1);
    for disc in discs {
        classroom.keep_disc(disc.at, disc.reach());
    }
    let [x, y, width, height] = scene.client.frame;
    classroom.keep(Area { x, y, width, height });
    let half = ring.band / 2.0;
    classroom.avoid_ring(ring.center, ring.radius - half, ring.radius + half);
    classroom
}

fn spoken(scene: &Scene<'_>, runs: &[OwnedSlots]) -> String {
    let lost: u32 = runs.iter().filter(|run| !run.answer.is_up()).map(OwnedSlots::len).sum();
    match lost {
        0 if runs.iter().any(|run| run.answer == SlotAnswer::HELD) => word(scene.lang, "ring-held"),
        0 => word(scene.lang, "ring-whole"),
        _ => text(scene.lang, "ring-holes", &[("count", u64::from(lost).into())]),
    }
}
