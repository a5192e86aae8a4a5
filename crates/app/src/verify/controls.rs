//! Finds the lines of a solution for which the part offers no button.

use crate::formats::node_line::NodeLine;
use crate::formats::part_view::control_name;
use crate::formats::{Exercise, Part};
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::view::bar::Section;

/// The words that `controls` lacks for this solution. A form or the design editor brings its own buttons.
pub(super) fn missing(part: &Part, exercise: &Exercise) -> Vec<&'static str> {
    if part.input.is_some() || part.design.is_some() {
        return Vec::new();
    }
    let needed = exercise.solution.iter().filter_map(section);
    let is_offered = |it: &Section| part.view.shown_sections().any(|shown| shown == *it);
    needed.filter(|it| !is_offered(it)).filter_map(control_name).collect()
}

fn section(line: &LessonLine) -> Option<Section> {
    let LessonLine::Directive(text) = line else { return None };
    Some(match NodeLine::parse(0, text).ok()?? {
        NodeLine::AddMaster => Section::AddMaster,
        NodeLine::AddReplica { .. } => Section::AddReplica,
        NodeLine::Rebalance => Section::Rebalance,
        NodeLine::Remove { .. } => Section::RemoveNode,
        NodeLine::Replicate { .. } => Section::MoveReplica,
        NodeLine::MoveSlots { .. } => Section::MoveSlots,
        NodeLine::MoveNextKey | NodeLine::FinishMove => return None,
    })
}
