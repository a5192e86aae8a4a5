//! Draws two sets of master-replica pairs side by side: create's draft and result, or before and after one swap.

use super::planned::PlanDiagram;
use crate::numbers::with_separators;
use crate::picture::diagrams::view::canvas::{
    MARGIN, MAX_DETAILED_NODES, arrow, at, label, line, rounded,
};
use crate::text_width::fit;
use crate::tools::builder::plan::Pairs;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::view::diagram::{Diagram, Table};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::Typeface;

/// The space between the two panels.
const PANEL_GAP: f64 = 24.0;
const HEADER: f64 = 28.0;
/// The most replicas that are drawn for a large cluster. Those that changed masters come first.
const MAX_REPLICAS: usize = 12;

/// The id of a panel's title, and its pairs.
pub(super) type Side<'a> = (&'static str, &'a Pairs);

/// The nodes that are drawn, and where they stand inside a panel.
struct Panel {
    masters: Vec<usize>,
    replicas: Vec<usize>,
    size: (f64, f64),
    disc: f64,
    /// Masters above their replicas; otherwise to their left.
    is_horizontal: bool,
}

impl Panel {
    fn new(planned: &PlanDiagram<'_>, [(_, before), (_, after)]: [Side<'_>; 2]) -> Panel {
        let frame = planned.frame;
        let mut replicas: Vec<usize> =
            (0..before.len()).filter(|node| before[*node].or(after[*node]).is_some()).collect();
        let mut masters = planned.masters.clone();
        if MAX_DETAILED_NODES < before.len() {
            let (changed, unchanged): (Vec<usize>, Vec<usize>) =
                replicas.iter().partition(|node| before[**node] != after[**node]);
            replicas = changed.into_iter().chain(unchanged).take(MAX_REPLICAS).collect();
            masters.retain(|master| {
                replicas.iter().any(|node| [before[*node], after[*node]].contains(&Some(*master)))
            });
        }
        let disc = match replicas.len() {
            7.. => 28.0,
            _ if frame.is_narrow() => 36.0,
            _ => 48.0,
        };
        let node_width = (0..before.len())
            .map(|node| planned.mark(before, node).width(disc))
            .fold(0.0, f64::max);
        let width =
            ((frame.width - MARGIN - PANEL_GAP) / 2.0).clamp(2.0 * node_width + 32.0, 520.0);
        let count = masters.len().max(replicas.len()) as f64;
        let has_notes = 1 < planned.plan.groups().len();
        let is_horizontal =
            count * (node_width + 6.0).max(if has_notes { 80.0 } else { 0.0 }) <= width;
        let min_height = if is_horizontal {
            150.0
        } else {
            HEADER + count * (disc + if has_notes { 20.0 } else { 6.0 })
        };
        Panel {
            masters,
            replicas,
            size: (width, min_height.max((frame.height - 30.0).min(280.0))),
            disc,
            is_horizontal,
        }
    }

    fn center(&self, left: f64, node: usize) -> Option<Point> {
        let fraction = |nodes: &[usize]| {
            Some((nodes.iter().position(|own| *own == node)? as f64 + 0.5) / nodes.len() as f64)
        };
        let (along, across) = fraction(&self.masters)
            .map(|it| (it, 0.22))
            .or(fraction(&self.replicas).map(|it| (it, 0.76)))?;
        let (x, y) = if self.is_horizontal { (along, across) } else { (across, along) };
        Some(at(left + self.size.0 * x, HEADER - 6.0 + (self.size.1 - HEADER) * y))
    }
}

/// `focus`: the master whose pairs are emphasized.
pub(super) fn draw(
    planned: &PlanDiagram<'_>,
    sides: [Side<'_>; 2],
    focus: Option<usize>,
) -> Diagram {
    let lang = planned.frame.lang;
    if planned.frame.is_text {
        return Diagram { tables: vec![table(planned, sides)], ..Diagram::default() };
    }
    let panel = Panel::new(planned, sides);
    let (width, height) = panel.size;
    let mut diagram = Diagram {
        size: (MARGIN + 2.0 * width + PANEL_GAP + 1.0, height + 28.0),
        ..Diagram::default()
    };
    let middle = MARGIN + width + PANEL_GAP / 2.0;
    diagram.shapes.push(arrow(
        "wire",
        at(middle - 8.0, height / 2.0),
        at(middle + 8.0, height / 2.0),
    ));
    for (nth, (title, pairs)) in sides.into_iter().enumerate() {
        let left = MARGIN + (width + PANEL_GAP) * nth as f64;
        let score = text(
            lang,
            "create-score",
            &[("score", with_separators(planned.plan.score(pairs) as usize).into())],
        );
        diagram.shapes.extend([
            rounded("machine", at(left, 1.0), panel.size, 10.0),
            label("t13 b", at(left + 10.0, 19.0), word(lang, title)),
        ]);
        let score = label("t16 b mid", at(left + width / 2.0, height + 22.0), score);
        diagram.shapes.extend((!planned.frame.is_lesson).then_some(score));
        for &node in panel.masters.iter().chain(&panel.replicas) {
            let (mut mark, Some(center)) = (planned.mark(pairs, node), panel.center(left, node))
            else {
                continue;
            };
            if let Some(to) = pairs[node].and_then(|master| panel.center(left, master)) {
                let (style, weight) = (
                    if nth == 0 { "draft" } else { "" },
                    if pairs[node] == focus { "strong" } else { "" },
                );
                diagram.shapes.push(line(
                    &format!("pair {} {style} {weight}", mark.hue),
                    center,
                    to,
                ));
            }
            if 1 < planned.plan.groups().len() {
                mark.note = fit(&planned.plan.nodes[node].host, Typeface::Small, 84.0);
            }
            mark.aria_label = format!("{}, {}", word(lang, title), mark.aria_label);
            diagram.targets.push(mark.target(center, panel.disc));
        }
    }
    diagram
}

fn table(planned: &PlanDiagram<'_>, [(first, before), (second, after)]: [Side<'_>; 2]) -> Table {
    let address = |node: Option<usize>| {
        node.map_or_else(|| "–".into(), |node| planned.plan.nodes[node].address())
    };
    let replicas = (0..before.len()).filter(|node| before[*node].or(after[*node]).is_some());
    let rows = replicas.map(|node| [Some(node), before[node], after[node]].map(address).to_vec());
    planned.frame.table("create-step-affinity", &["role-replica", first, second], rows.collect())
}
