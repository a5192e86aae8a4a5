//! Draws the host diagram of a lesson, omitting what the lesson part hides and labelling the nodes with the part's
//! fact.

use super::canvas::Frame;
use super::grid::{Grid, GridNode};
use crate::formats::part_view::{Detail, PartView};
use crate::simulation::run::view::slot_owners::hue;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::view::diagram::Diagram;

/// Draws the diagram. A node's `row` is 0 if it starts as a master and 1 otherwise, so a change of master moves only
/// its link. `facts` holds pairs of node name and label.
pub(crate) fn draw(
    frame: Frame,
    mut grid: Grid,
    part: &PartView,
    facts: &[[String; 2]],
) -> Diagram {
    hide(frame, &mut grid, part);
    grid.has_role_rows = true;
    for host in &mut grid.hosts {
        host.is_highlighted = part.highlights(&host.name) || part.highlights(&host.zone);
    }
    for node in &mut grid.nodes {
        let fact = facts.iter().find(|it| it[0] == node.mark.name).map(|it| it[1].clone());
        if !frame.is_text {
            let host = &grid.hosts[node.host];
            node.mark.aria_label.extend(fact.iter().map(|fact| format!(", {fact}")));
            node.mark.aria_label += format!(", {} {}", host.name, host.zone).trim_end();
        }
        node.detail = fact.unwrap_or_default();
    }
    let has_links = grid.nodes.iter().any(|node| node.link.is_some());
    let title = word(frame.lang, if has_links { "picture-hosts-pairs" } else { "picture-hosts" });
    let mut diagram = Diagram { title, ..grid.draw(frame) };
    if frame.is_text && !facts.is_empty() {
        let rows = facts.iter().map(Vec::from).collect();
        let columns = ["column-node", "picture-method"];
        diagram.tables.push(frame.table("picture-method", &columns, rows));
    }
    diagram
}

/// Removes the nodes and the links that the part hides.
fn hide(frame: Frame, grid: &mut Grid, part: &PartView) {
    let is_shown = |node: &GridNode| {
        part.includes(&node.mark.name)
            && !(part.hides(Detail::Replicas) && node.mark.role == "replica")
    };
    let shown_indexes: Vec<usize> =
        (0..grid.nodes.len()).filter(|it| is_shown(&grid.nodes[*it])).collect();
    grid.nodes.retain(is_shown);
    for node in &mut grid.nodes {
        node.link =
            node.link.and_then(|(to, kind)| Some((shown_indexes.binary_search(&to).ok()?, kind)));
        let id = match node.mark.role {
            _ if part.hides(Detail::Roles) => "picture-server",
            "replica" if part.hides(Detail::Replication) => "role-replica",
            _ => continue,
        };
        let mark = &mut node.mark;
        (node.link, mark.hue) = (None, hue(None));
        mark.role = if part.hides(Detail::Roles) { "none" } else { mark.role };
        mark.aria_label = format!("{}: {} {}", mark.name, word(frame.lang, id), mark.note);
    }
}
