//! The picture beside each step of `--cluster create`.

use super::pairs;
use super::planned::Planned;
use crate::app::builder::steps::{CreateSteps, Step};
use crate::app::diagrams::view::canvas::{MAX_DETAILED_NODES, empty};
use crate::app::diagrams::view::grid::{Grid, GridRow, Link};
use crate::app::run::view::slot_owners::hue;
use crate::protocol::view::diagram::Diagram;
use crate::say::{text, word};

pub(super) fn draw(planned: &Planned<'_>, steps: &CreateSteps, step: Step) -> Diagram {
    let (frame, plan) = (planned.frame, planned.plan);
    let title = word(frame.lang, step.label());
    if plan.nodes.is_empty() || !steps.is_reached() {
        return empty(title, word(frame.lang, "create-no-picture"));
    }
    let (draft, result) = (plan.draft(), plan.result());
    let diagram = match step {
        Step::Masters => rounds(planned).draw(frame),
        Step::Slots => slots(planned).draw(frame),
        Step::Affinity if steps.transcript.has_result && draft.iter().any(Option::is_some) => {
            affinity(planned, steps)
        }
        Step::Draft | Step::Affinity => planned.grid(&draft, Link::Draft).draw(frame),
        Step::Epochs => {
            let mut grid = planned.grid(&result, Link::Planned);
            for (index, node) in grid.nodes.iter_mut().enumerate() {
                node.mark.note = text(frame.lang, "create-epoch", &[("epoch", (index + 1).into())]);
                node.mark.spoken += &format!(", {}", node.mark.note);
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
        .map_or_else(|| word(frame.lang, hint), |node| planned.mark(&pairs, node).spoken);
    Diagram { title, status, ..diagram }
}

/// A row for each round in which create takes one node from every host.
fn rounds(planned: &Planned<'_>) -> Grid {
    let (lang, groups) = (planned.frame.lang, planned.plan.groups());
    let mut grid = planned.grid(&vec![None; planned.plan.nodes.len()], Link::Planned);
    let round = |nth: usize| GridRow {
        title: text(lang, "create-round", &[("nth", (nth + 1).into())]),
        note: String::new(),
        hue: hue(None),
    };
    grid.rows = (0..groups.iter().map(Vec::len).max().unwrap_or(0)).map(round).collect();
    for group in groups {
        group.into_iter().enumerate().for_each(|(round, node)| grid.nodes[node].row = round);
    }
    grid
}

/// The masters alone, each with the size of its range.
fn slots(planned: &Planned<'_>) -> Grid {
    let mut grid = planned.grid(&vec![None; planned.plan.nodes.len()], Link::Planned);
    grid.rows.truncate(planned.masters.len());
    grid.nodes.retain(|node| node.row < grid.rows.len());
    if planned.frame.is_narrow() {
        grid.nodes.iter_mut().for_each(|node| node.mark.note.clone_from(&grid.rows[node.row].note));
    }
    grid
}

fn affinity(planned: &Planned<'_>, steps: &CreateSteps) -> Diagram {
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
