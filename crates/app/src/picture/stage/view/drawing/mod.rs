//! Builds the parts of the stage that do not change with every frame: arcs, nodes, links and network rules.
//!
//! Shapes are positioned first, then labels in order of importance (`label_layout`). The drawing is computed for the
//! stage's actual size and never scaled.

pub mod slot_selection;

use super::label_layout::LabelLayout;
use super::layout::Density;
use super::scene::Scene;
use super::{geometry, network_rules, node, replication_links, ring};
use crate::simulation::run::view::slot_owners;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Place;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_ui_protocol::view::connectors::SlotConnector;
use slotlab_ui_protocol::view::disc::{Disc, DiscMark};
use slotlab_ui_protocol::view::labels::Area;
use slotlab_ui_protocol::view::stage::Stage;

/// Arcs, nodes, links and network rules, with no other text than that of the rules.
/// The client runs at `client`, and the nodes that are `involved` in its request keep their discs.
pub(crate) fn unlabelled(
    scene: &Scene<'_>,
    slot_ranges: &[OwnedSlots],
    client: Place,
    involved: &[ContainerIx],
) -> (Stage, LabelLayout) {
    let (ring, discs) = (scene.layout.ring, node::draw(scene, slot_ranges));
    let (mut replication_lines, slot_connectors) = (
        replication_links::replica_lines(scene),
        replication_links::master_lines(scene, slot_ranges),
    );
    replication_lines.extend(
        replication_links::unreachable_master_links(scene, slot_ranges)
            .into_iter()
            .filter(|_| !scene.client.name.is_empty()),
    );
    let mut layout = occupied(scene, &discs);
    replication_lines.iter().for_each(|line| layout.avoid(line.ends.0, line.ends.1));
    slot_connectors.iter().for_each(|connector| layout.avoid(connector.ends.0, connector.ends.1));
    let partition_lines = network_rules::draw(scene, client, &mut layout);
    let members = scene.members.0.iter().zip(&scene.layout.positions);
    let mut stage = Stage {
        width: scene.size.0,
        height: scene.size.1,
        ring,
        band: geometry::arc(ring.center, ring.radius, 0.0, 360.0),
        arcs: ring::arcs(scene, slot_ranges),
        slot_selection: slot_selection::draw(scene),
        replication_lines,
        slot_connectors,
        labels: partition_lines
            .iter()
            .flat_map(|partition_line| partition_line.labels.clone())
            .collect(),
        partition_lines,
        discs,
        client: scene.client.clone(),
        positions: members
            .map(|(member, position)| (member.ix, position.center, position.radius))
            .collect(),
        drawing: scene.partition_draft.is_some(),
        aria_label: aria_label(scene, slot_ranges),
        ..Stage::default()
    };
    if scene.layout.density() == Density::Ticks {
        add_ticks(scene, involved, &mut stage);
    }
    (stage, layout)
}

/// Draws each shard as a tick, unless it is selected or marked, or a node of it has failed or is involved.
fn add_ticks(scene: &Scene<'_>, involved: &[ContainerIx], stage: &mut Stage) {
    let (ring, members, positions) = (stage.ring, &scene.members.0, &scene.layout.positions);
    let kept_as_discs = (0..members.len()).filter(|it| {
        !members[*it].is_responsive()
            || scene.is_cut_off(*it)
            || involved.contains(&members[*it].ix)
    });
    let kept_as_discs: Vec<_> = kept_as_discs.map(|node| positions[node].center).collect();
    for disc in stage.discs.iter_mut().filter(|it| {
        !it.selected
            && it.marks.iter().all(|mark| *mark == DiscMark::SecondRing)
            && !kept_as_discs.contains(&it.at)
    }) {
        let node = members.iter().position(|it| it.ix == disc.ix);
        let Some(node) = node.filter(|it| positions[*it].on_ring) else { continue };
        disc.class += " as-tick";
        let [from, to] = [-1.0, 12.0]
            .map(|it| ring.center.step_to(disc.at, ring.radius + ring.band_width / 2.0 + it));
        let path = format!("M{}L{}", from.svg(), to.svg());
        stage.slot_connectors.push(SlotConnector {
            hue: slot_owners::hue(scene.shards[node]),
            path,
            ends: (from, to),
        });
    }
}

/// The initial label layout, with the nodes, their marks and the client sign reserved.
fn occupied(scene: &Scene<'_>, discs: &[Disc]) -> LabelLayout {
    let ring = &scene.layout.ring;
    let mut labels = LabelLayout::new(scene.size.0, scene.size.1);
    for disc in discs {
        labels.reserve_disc(disc.at, disc.outer_radius());
    }
    let [x, y, width, height] = scene.client.frame;
    labels.reserve(Area { x, y, width, height });
    let half = ring.band_width / 2.0;
    labels.avoid_ring(ring.center, ring.radius - half, ring.radius + half);
    labels
}

fn aria_label(scene: &Scene<'_>, slot_ranges: &[OwnedSlots]) -> String {
    let unserved_slots: u32 =
        slot_ranges.iter().filter(|range| !range.answer.is_up()).map(OwnedSlots::len).sum();
    match unserved_slots {
        0 if scene.blocked_links.stops_traffic() => word(scene.lang, "ring-split"),
        0 if slot_ranges.iter().any(|range| range.answer == SlotStatus::HELD) => {
            word(scene.lang, "ring-held")
        }
        0 => word(scene.lang, "ring-whole"),
        _ => text(scene.lang, "ring-holes", &[("count", u64::from(unserved_slots).into())]),
    }
}
