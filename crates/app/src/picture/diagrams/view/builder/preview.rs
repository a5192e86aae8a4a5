//! The preview of a layout in the views Hosts, Slots and Ring.

use super::planned::PlanDiagram;
use crate::numbers::with_separators;
use crate::picture::diagrams::view::canvas::{at, label, line};
use crate::picture::diagrams::view::grid::{GridHost, Link};
use crate::picture::diagrams::view::hosts::{host_menu, node_menu};
use crate::picture::diagrams::view::slot_map::{SlotMap, SlotRange};
use crate::picture::stage::view::geometry;
use crate::picture::stage::view::layout::Layout;
use crate::simulation::run::forecast::FutureRole;
use crate::tools::builder::layout::ClusterLayout;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::builder::BuildMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape};
use slotlab_ui_protocol::view::point::angle_of;
use slotlab_what_if::design::Design;
use slotlab_what_if::design::project::{host_address, host_name};

pub(super) fn hosts(planned: &PlanDiagram<'_>, layout: &ClusterLayout, design: &Design) -> Diagram {
    let lang = planned.frame.lang;
    let mut grid = planned.grid(&planned.plan.result(), Link::Replicating);
    let host = |host| GridHost {
        name: host_name(host),
        address: host_address(host),
        zone: layout.zone_of(host),
        ..GridHost::default()
    };
    grid.hosts = (0..layout.hosts).map(host).collect();
    grid.nodes
        .iter_mut()
        .enumerate()
        .for_each(|(index, node)| node.host = design.nodes[index].host);
    grid.is_editable = 1 < layout.hosts;
    let title = text(
        lang,
        "build-size",
        &[("nodes", layout.nodes().into()), ("hosts", layout.hosts.into())],
    );
    let status = planned
        .selected
        .map_or_else(|| word(lang, "build-hint"), |node| reason(planned, layout, node));
    let mut diagram = Diagram { title, status, ..grid.draw(planned.frame) };
    if grid.is_aggregated() || planned.frame.is_text {
        diagram.menus.push(node_menu(lang, &grid));
    }
    diagram.menus.extend(
        planned.selected.filter(|_| grid.is_editable).map(|node| host_menu(lang, &grid, node)),
    );
    if layout.is_edited() {
        diagram
            .buttons
            .push(Button::new(word(lang, "build-reset"), Message::Build(BuildMessage::ResetMoves)));
    }
    diagram
}

/// Why a node has its role.
fn reason(planned: &PlanDiagram<'_>, layout: &ClusterLayout, node: usize) -> String {
    let planned_node = &planned.plan.nodes[node];
    let name = |node: Option<usize>| node.map_or("", |node| &planned.names[node]);
    let is_moved = |node: usize| layout.host_of(node) != layout.first_host(node);
    let nodes = &planned.plan.nodes;
    let is_sibling = |other: &usize| {
        *other != node
            && nodes[*other].draft == planned_node.draft
            && nodes[*other].host == planned_node.host
    };
    let sibling = (0..nodes.len()).find(is_sibling);
    let id = match planned_node.master {
        _ if !layout.roles.is_empty() => "build-reason-edited",
        _ if is_moved(node) || planned_node.master.is_some_and(is_moved) => "build-reason-moved",
        None => "build-reason-master",
        Some(master) if layout.host_of(master) == layout.host_of(node) => "build-reason-same-host",
        master if master == planned_node.draft => "build-reason-draft",
        Some(_)
            if planned_node.draft.is_some_and(|draft| nodes[draft].host == planned_node.host) =>
        {
            "build-reason-swapped"
        }
        Some(_) if sibling.is_some() => "build-reason-sibling",
        Some(_) => "build-reason-partner",
    };
    let args = [
        ("who", name(Some(node)).into()),
        ("master", name(planned_node.master).into()),
        ("draft", name(planned_node.draft).into()),
        ("sibling", name(sibling).into()),
    ];
    text(planned.frame.lang, id, &args)
}

pub(super) fn slots(planned: &PlanDiagram<'_>, selected: Option<Slot>) -> Diagram {
    SlotMap {
        ranges: planned.ranges(),
        selected: selected.map_or(0, Slot::number),
        ..SlotMap::default()
    }
    .draw(planned.frame)
}

pub(super) fn ring(planned: &PlanDiagram<'_>) -> Diagram {
    let (frame, pairs) = (planned.frame, planned.plan.result());
    let title = word(frame.lang, "view-ring");
    if frame.is_text {
        return Diagram { title, ..planned.grid(&pairs, Link::Planned).draw(frame) };
    }
    let role =
        |(node, master): (usize, &Option<usize>)| match (planned.plan.nodes[node].slots, *master) {
            (Some((first, last)), _) => {
                FutureRole::Master { first: first as u16, last: last as u16 }
            }
            (None, Some(master)) if planned.masters.contains(&master) => {
                FutureRole::ReplicaOf(master)
            }
            (None, _) => FutureRole::Unassigned,
        };
    let roles: Vec<FutureRole> = pairs.iter().enumerate().map(role).collect();
    let layout = Layout::new(frame.width, frame.height, &roles, &[]);
    let (ring, mut diagram) =
        (layout.ring, Diagram { title, size: (frame.width, frame.height), ..Diagram::default() });
    diagram.shapes.extend(arcs(planned, &layout));
    diagram.shapes.push(label("mid sec", ring.center, word(frame.lang, "state-preview")));
    for node in (0..pairs.len()).filter(|node| layout.representative[*node] == *node) {
        let (position, mark) = (layout.positions[node], planned.mark(&pairs, node));
        diagram.shapes.extend(
            pairs[node]
                .map(|master| line("wire", position.center, layout.positions[master].center)),
        );
        // Omit the node if its name would overlap its neighbours'.
        if mark.width(0.0) <= 2.0 * position.radius + 16.0 {
            diagram.targets.push(mark.target(position.center, 2.0 * position.radius));
        }
    }
    diagram.status =
        planned.selected.map(|node| planned.mark(&pairs, node).aria_label).unwrap_or_default();
    diagram
}

fn arcs(planned: &PlanDiagram<'_>, layout: &Layout) -> Vec<Shape> {
    let arc = |range: SlotRange| {
        let path = geometry::arc(
            layout.ring.center,
            layout.ring.radius,
            angle_of(range.first),
            angle_of(range.last),
        );
        Shape::Path(format!("planned-arc {}", range.hue), path)
    };
    planned.ranges().into_iter().map(arc).collect()
}

/// The ring as `--cluster create` divides it: only the masters, each with its range and its number of slots.
pub(super) fn allocation(planned: &PlanDiagram<'_>) -> Diagram {
    let (frame, ranges) = (planned.frame, planned.ranges());
    let roles: Vec<_> =
        ranges.iter().map(|it| FutureRole::Master { first: it.first, last: it.last }).collect();
    let layout = Layout::new(frame.width, frame.height, &roles, &[]);
    let mut diagram = Diagram {
        size: (frame.width, frame.height),
        shapes: arcs(planned, &layout),
        ..Diagram::default()
    };
    let unpaired = vec![None; planned.plan.nodes.len()];
    for ((range, master), position) in ranges.iter().zip(&planned.masters).zip(&layout.positions) {
        let inside = position.center.step_to(layout.ring.center, position.radius + 42.0);
        let count = [("count", with_separators(usize::from(range.last - range.first) + 1).into())];
        diagram.shapes.extend([
            label("mid b", inside, format!("{}–{}", range.first, range.last)),
            label(
                "mid sec",
                at(inside.x, inside.y + 16.0),
                text(frame.lang, "slots-count", &count),
            ),
        ]);
        diagram
            .targets
            .push(planned.mark(&unpaired, *master).target(position.center, 2.0 * position.radius));
    }
    diagram
}
