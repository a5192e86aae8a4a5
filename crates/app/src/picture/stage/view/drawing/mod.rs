//! Builds the parts of the stage that do not change with every frame: arcs, nodes, links and network rules.
//!
//! Shapes are positioned first, then labels in order of importance (`label_layout`). The drawing is computed for the
//! stage's actual size and never scaled.

pub mod slot_selection;

pub use slotlab_ui_protocol::view::stage::Stage;

use super::label_layout::{Area, LabelLayout};
use super::layout::Density;
use super::node::{Disc, DiscMark};
use super::replication_links::Stem;
use super::scene::Scene;
use super::{geometry, network_rules, node, replication_links, ring};
use crate::simulation::run::view::slot_owners;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Place;
use slotlab_engine::sim::service::SlotAnswer;

/// Arcs, nodes, links and network rules, with no other text than that of the rules.
/// The client runs at `client`, and the nodes that are `involved` in its request keep their discs.
pub(crate) fn unlabelled(
    scene: &Scene<'_>,
    runs: &[OwnedSlots],
    client: Place,
    involved: &[ContainerIx],
) -> (Stage, LabelLayout) {
    let (ring, discs) = (scene.layout.ring, node::draw(scene, runs));
    let (mut rails, stems) =
        (replication_links::rails(scene), replication_links::stems(scene, runs));
    rails.extend(
        replication_links::unreachable_master_links(scene, runs)
            .into_iter()
            .filter(|_| !scene.client.name.is_empty()),
    );
    let mut layout = occupied(scene, &discs);
    rails.iter().for_each(|rail| layout.avoid(rail.ends.0, rail.ends.1));
    stems.iter().for_each(|stem| layout.avoid(stem.ends.0, stem.ends.1));
    let walls = network_rules::draw(scene, client, &mut layout);
    let members = scene.members.0.iter().zip(&scene.layout.seats);
    let mut stage = Stage {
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
        drawing: scene.drawing.is_some(),
        spoken: spoken(scene, runs),
        ..Stage::default()
    };
    if scene.layout.density() == Density::Ticks {
        add_ticks(scene, involved, &mut stage);
    }
    (stage, layout)
}

/// Draws each shard as a tick, unless it is selected or marked, or a node of it has failed or is involved.
fn add_ticks(scene: &Scene<'_>, involved: &[ContainerIx], stage: &mut Stage) {
    let (ring, members, seats) = (stage.ring, &scene.members.0, &scene.layout.seats);
    let failed = (0..members.len()).filter(|it| {
        !members[*it].answers() || scene.is_cut_off(*it) || involved.contains(&members[*it].ix)
    });
    let failed: Vec<_> = failed.map(|node| seats[node].at).collect();
    for disc in stage.discs.iter_mut().filter(|it| {
        !it.selected
            && it.marks.iter().all(|mark| *mark == DiscMark::Second)
            && !failed.contains(&it.at)
    }) {
        let node = members.iter().position(|it| it.ix == disc.ix);
        let Some(node) = node.filter(|it| seats[*it].on_ring) else { continue };
        disc.class += " as-tick";
        let [from, to] =
            [-1.0, 12.0].map(|it| ring.center.step_to(disc.at, ring.radius + ring.band / 2.0 + it));
        let path = format!("M{}L{}", from.svg(), to.svg());
        stage.stems.push(Stem {
            hue: slot_owners::hue(scene.shards[node]),
            path,
            ends: (from, to),
        });
    }
}

/// The initial label layout, with the nodes, their marks and the client sign reserved.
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
        0 if scene.cuts.stops_traffic() => word(scene.lang, "ring-split"),
        0 if runs.iter().any(|run| run.answer == SlotAnswer::HELD) => word(scene.lang, "ring-held"),
        0 => word(scene.lang, "ring-whole"),
        _ => text(scene.lang, "ring-holes", &[("count", u64::from(lost).into())]),
    }
}
