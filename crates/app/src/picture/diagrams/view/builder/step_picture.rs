//! The picture beside each step of `--cluster create`.

use super::pairs;
use super::planned::PlanDiagram;
use super::preview;
use crate::numbers::with_separators;
use crate::picture::diagrams::view::canvas::{MAX_DETAILED_NODES, empty};
use crate::picture::diagrams::view::grid::{Grid, Link};
use crate::tools::builder::steps::{CreateSteps, Step};
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::view::diagram::Diagram;

/// More masters leave no room for their ranges inside the ring.
const MAX_RING_MASTERS: usize = 6;

pub(super) fn draw(planned: &PlanDiagram<'_>, steps: &CreateSteps, step: Step) -> Diagram {
    let (frame, plan) = (planned.frame, planned.plan);
    let title = word(frame.lang, step.label());
    if plan.nodes.is_empty() || !steps.is_reached() {
        return empty(title, word(frame.lang, "create-no-picture"));
    }
    let (draft, result) = (plan.draft(), plan.result());
    let diagram = match step {
        Step::Masters => rounds(planned).draw(frame),
        Step::Slots if frame.is_text || MAX_RING_MASTERS < planned.masters.len() => {
            slots(planned).draw(frame)
        }
        Step::Slots => preview::allocation(planned),
        Step::Affinity if steps.transcript.has_result && draft.iter().any(Option::is_some) => {
            affinity(planned, steps)
        }
        Step::Draft | Step::Affinity => planned.grid(&draft, Link::Draft).draw(frame),
        Step::Epochs => {
            let mut grid = planned.grid(&result, Link::Planned);
            for (index, node) in grid.nodes.iter_mut().enumerate() {
                node.detail = text(frame.lang, "create-epoch", &[("epoch", (index + 1).into())]);
                node.mark.aria_label += &format!(", {}", node.detail);
            }
            grid.draw(frame)
        }
        Step::Meet => {
            let mut grid = planned.grid(&result, Link::Planned);
            grid.nodes.iter_mut().skip(1).for_each(|node| node.link = Some((0, Link::Meet)));
            grid.nodes[0].link = None;
            grid.draw(frame)
        }
        Step::Replicate | Step::Check => planned.grid(&result, Link::Replicating).draw(frame),
    };
    let pairs = if step == Step::Draft { draft } else { result };
    let hint = if MAX_DETAILED_NODES < pairs.len() { "create-hint-large" } else { "create-hint" };
    let status = planned
        .selected
        .map_or_else(|| word(frame.lang, hint), |node| planned.mark(&pairs, node).aria_label);
    Diagram { title, status, ..diagram }
}

/// A row for each round in which create takes one node from every host.
fn rounds(planned: &PlanDiagram<'_>) -> Grid {
    let (lang, groups) = (planned.frame.lang, planned.plan.groups());
    let mut grid = planned.grid(&vec![None; planned.plan.nodes.len()], Link::Planned);
    for group in groups {
        for (round, node) in group.into_iter().enumerate() {
            let detail = text(lang, "create-round", &[("nth", (round + 1).into())]);
            (grid.nodes[node].row, grid.nodes[node].detail) = (round, detail);
        }
    }
    grid
}

/// A grid of only the masters, each with its slot range and number of slots.
fn slots(planned: &PlanDiagram<'_>) -> Grid {
    let mut grid = planned.grid(&vec![None; planned.plan.nodes.len()], Link::Planned);
    for (node, planned_node) in grid.nodes.iter_mut().zip(&planned.plan.nodes) {
        let count =
            planned_node.slots.map(|(first, last)| with_separators((last - first + 1) as usize));
        let note =
            |count: String| text(planned.frame.lang, "slots-count", &[("count", count.into())]);
        node.mark.note = count.map(note).unwrap_or_default();
    }
    grid.nodes.retain(|node| node.row < planned.masters.len());
    grid
}

fn affinity(planned: &PlanDiagram<'_>, steps: &CreateSteps) -> Diagram {
    let plan = planned.plan;
    match steps.swap.and_then(|index| plan.around_swap(index)) {
        Some((_, before, after)) => {
            pairs::draw(planned, [("create-before", &before), ("create-after", &after)], None)
        }
        None => {
            let focus = plan
                .change(planned.selected)
                .filter(|_| !planned.frame.is_lesson)
                .map(|change| change.master);
            pairs::draw(
                planned,
                [("create-draft", &plan.draft()), ("create-final", &plan.result())],
                focus,
            )
        }
    }
}
