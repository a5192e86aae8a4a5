//! Draws a step of `--cluster create` for a lesson's own cluster, with the names and hosts of its nodes.

use super::planned::PlanDiagram;
use super::step_picture;
use crate::formats::part_view::{Detail, PartView};
use crate::picture::diagrams::view::canvas::{Frame, NodeMark, empty};
use crate::picture::diagrams::view::grid::{GridHost, Link};
use crate::picture::diagrams::view::lesson_hosts;
use crate::picture::diagrams::view::slot_map::SlotMap;
use crate::picture::diagrams::view::slot_ring::SlotRing;
use crate::picture::stage::view::slot_labels::NamedSlot;
use crate::simulation::run::Run;
use crate::simulation::run::view::slot_owners::hue;
use crate::tools::builder::plan::{Pairs, PlannedNode};
use crate::tools::builder::steps::{CreateSteps, Step};
use slotlab_common::i18n::word;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::diagram::Diagram;
use slotlab_what_if::hosts::Host;

pub(crate) fn draw(
    frame: Frame,
    run: &Run,
    steps: Option<&CreateSteps>,
    part: &PartView,
    named_slots: &[NamedSlot],
    facts: &[[String; 2]],
) -> Diagram {
    let Some(steps) = steps else {
        return empty(word(frame.lang, "create-no-picture"), String::new());
    };
    let (plan, step) = (&steps.transcript.plan, Step::ALL[part.create_step]);
    let mut planned = PlanDiagram::new(frame, plan, None);
    for (name, node) in planned.names.iter_mut().zip(&plan.nodes) {
        server(run, node).into_iter().for_each(|ix| *name = run.name_of(ix));
    }
    let on_hosts = |pairs: Pairs, link| on_hosts(&planned, run, part, &pairs, link, facts);
    let (title, diagram) = match step {
        Step::Slots if !part.hides(Detail::Slots) => {
            ("picture-create-slots", ring(&planned, part, named_slots, true))
        }
        Step::Masters | Step::Slots => {
            ("picture-create-masters", ring(&planned, part, named_slots, false))
        }
        _ if part.hides(Detail::Replication) => {
            ("picture-hosts", on_hosts(plan.draft(), Link::Draft))
        }
        Step::Draft => ("picture-create-draft", on_hosts(plan.draft(), Link::Draft)),
        Step::Affinity if plan.draft() != plan.result() => {
            ("picture-create-swapped", step_picture::draw(&planned, steps, step))
        }
        Step::Affinity | Step::Replicate | Step::Check => {
            ("picture-create-final", on_hosts(plan.result(), Link::Replicating))
        }
        Step::Epochs | Step::Meet => return step_picture::draw(&planned, steps, step),
    };
    Diagram { title: word(frame.lang, title), ..diagram }
}

/// The server with the node's port; among several, the one with its id or address.
fn server(run: &Run, node: &PlannedNode) -> Option<ContainerIx> {
    let spec = run.initial_spec();
    let on_port = spec.servers().filter(|(_, it)| it.config.port.to_string() == node.port);
    let on_port: Vec<ContainerIx> = on_port.map(|(ix, _)| ix).collect();
    on_port.iter().copied().find(|ix| {
        on_port.len() == 1
            || run.last_id(*ix) == Some(node.id)
            || spec.address_of(*ix).is_some_and(|ip| ip.to_string() == node.host)
    })
}

fn ring(
    planned: &PlanDiagram<'_>,
    part: &PartView,
    named_slots: &[NamedSlot],
    is_filling: bool,
) -> Diagram {
    let (frame, pairs) = (planned.frame, planned.plan.result());
    // Until the learner types the create command, only the lesson knows which nodes it will include.
    let nodes: Vec<usize> = if is_filling || part.visible_nodes.is_empty() {
        planned.masters.clone()
    } else {
        (0..pairs.len()).filter(|node| part.includes(&planned.names[*node])).collect()
    };
    let no_slots = word(frame.lang, "hosts-no-slots");
    let mark = |node: usize| {
        let mark = planned.mark(&pairs, node);
        let aria_label = format!("{}: {no_slots}", mark.name);
        if is_filling {
            mark
        } else {
            NodeMark { role: "none", hue: hue(None), aria_label, ..mark }
        }
    };
    let masters: Vec<NodeMark> = nodes.into_iter().map(mark).collect();
    let ranges = if is_filling { planned.ranges() } else { Vec::new() };
    match (frame.is_text, is_filling) {
        (true, true) => SlotMap { ranges, ..SlotMap::default() }.tables(frame),
        (true, false) => {
            let rows = masters.into_iter().map(|mark| vec![mark.name, no_slots.clone()]).collect();
            let table = frame.table("table-nodes", &["column-node", "column-slots"], rows);
            Diagram { tables: vec![table], ..Diagram::default() }
        }
        (false, _) => SlotRing { ranges, masters, named: named_slots, followed: None, is_filling }
            .draw(frame, (0.0, 0.0)),
    }
}

fn on_hosts(
    planned: &PlanDiagram<'_>,
    run: &Run,
    part: &PartView,
    pairs: &Pairs,
    link: Link,
    facts: &[[String; 2]],
) -> Diagram {
    let (mut grid, hosts) = (planned.grid(pairs, link), run.hosts());
    for (node, planned_node) in grid.nodes.iter_mut().zip(&planned.plan.nodes) {
        let host = server(run, planned_node)
            .and_then(|ix| hosts.iter().position(|it| it.servers.contains(&ix)));
        (node.host, node.row) = (host.unwrap_or(0), usize::from(planned_node.slots.is_none()));
    }
    let column = |host: Host| GridHost { name: host.name, zone: host.zone, ..GridHost::default() };
    grid.hosts = hosts.into_iter().map(column).collect();
    lesson_hosts::draw(planned.frame, grid, part, facts)
}
