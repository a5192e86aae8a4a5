//! Nodes on their hosts in two fixed rows, for lessons. When a replica changes its master, its arrow moves and it stays.

use super::canvas::{Frame, MARGIN, arrow, at, label, rounded};
use super::grid::{GAP, Grid, GridNode, HEADER, Link, ZONE_HEADER, host_frame};
use crate::app::run::view::slot_owners::hue;
use crate::app::view::text_width::{Typeface, fit, width};
use crate::protocol::view::curve::Point;
use crate::protocol::view::diagram::{Diagram, Shape, Target};
use crate::say::{text, word};
use crate::teach::part_view::{Detail, PartView};

/// The height of two lines of text beside a node, in pixels.
const NOTES: f64 = 38.0;
const MAX_HEIGHT: f64 = 400.0;

/// The `row` of each node is 0 for the upper row and 1 for the lower one. `facts` has node names with their labels.
pub(crate) fn draw(
    frame: Frame,
    mut grid: Grid,
    part: &PartView,
    facts: &[[String; 2]],
) -> Diagram {
    hide(frame, &mut grid, part);
    let has_links = grid.nodes.iter().any(|node| node.link.is_some());
    let title = word(frame.lang, if has_links { "picture-hosts-pairs" } else { "picture-hosts" });
    if frame.is_text || grid.is_aggregated() {
        let mut diagram = Diagram { title, ..grid.draw(frame) };
        if frame.is_text && !facts.is_empty() {
            let rows = facts.iter().map(Vec::from).collect();
            let columns = ["column-node", "picture-method"];
            diagram.tables.push(frame.table("picture-method", &columns, rows));
        }
        return diagram;
    }
    let disc = if frame.is_narrow() { 40.0 } else { 56.0 };
    if frame.is_narrow() {
        stack_pairs(&mut grid, disc);
    }
    let has_zones = grid.hosts.iter().any(|host| !host.zone.is_empty());
    let top = if has_zones { ZONE_HEADER + 2.0 } else { 2.0 };
    let bottom = (frame.height - 6.0).clamp(top + HEADER + 2.0 * (NOTES + disc) + 30.0, MAX_HEIGHT);
    let inset = NOTES + disc / 2.0 + if frame.is_narrow() { 0.0 } else { 16.0 };
    let columns = columns(frame, &grid, disc);
    let mut shapes = grid.zones(&columns, bottom);
    let mut places = vec![(Point::default(), 0.0); grid.nodes.len()];
    for &(index, left, width) in &columns {
        let (host, corner, size) = (&grid.hosts[index], at(left, top), (width, bottom - top));
        shapes.extend(host_frame(host, corner, size));
        if part.highlights(&host.name) || part.highlights(&host.zone) {
            shapes.push(rounded("cursor", corner, size, 10.0));
        }
        for (row, y) in [top + HEADER + inset, bottom - inset].into_iter().enumerate() {
            // Long names may use the gap between two hosts.
            let (left, width) = (left - GAP / 2.0, width + GAP);
            let room = width / grid.cell(index, row).count().max(1) as f64;
            for (nth, (node, _)) in grid.cell(index, row).enumerate() {
                places[node] = (at(left + room * (nth as f64 + 0.5), y), room);
            }
        }
    }
    let mut targets = Vec::new();
    for (node, &(center, room)) in grid.nodes.iter().zip(&places) {
        if let Some((master, kind)) = node.link {
            let ends = [(&grid.nodes[master], places[master].0), (node, center)];
            shapes.extend(link(kind, ends, disc));
        }
        let fact = facts.iter().find(|it| it[0] == node.mark.name).map(|it| it[1].as_str());
        targets.push(target(frame, &grid, node, (center, room), disc, fact));
    }
    let right = columns.last().map_or(0.0, |(_, left, width)| left + width + 4.0);
    Diagram { title, size: (right, bottom + 6.0), shapes, targets, ..Diagram::default() }
}

/// Gives each of a host's two nodes its own row if their names are long.
fn stack_pairs(grid: &mut Grid, disc: f64) {
    for host in 0..grid.hosts.len() {
        let mut nodes = grid.nodes.iter_mut().filter(|node| node.host == host);
        if let (Some(first), Some(second), None) = (nodes.next(), nodes.next(), nodes.next())
            && first.row == second.row
            && 1.25 * disc < first.mark.width(disc)
        {
            (first.row, second.row) = (0, 1);
        }
    }
}

/// Removes the nodes and the links that the part hides.
fn hide(frame: Frame, grid: &mut Grid, part: &PartView) {
    let is_shown = |node: &GridNode| {
        part.includes(&node.mark.name)
            && !(part.hides(Detail::Replicas) && node.mark.role == "replica")
    };
    let kept: Vec<usize> = (0..grid.nodes.len()).filter(|it| is_shown(&grid.nodes[*it])).collect();
    grid.nodes.retain(is_shown);
    for node in &mut grid.nodes {
        node.link = node.link.and_then(|(to, kind)| Some((kept.binary_search(&to).ok()?, kind)));
        let id = match node.mark.role {
            _ if part.hides(Detail::Roles) => "picture-server",
            "replica" if part.hides(Detail::Replication) => "role-replica",
            _ => continue,
        };
        let mark = &mut node.mark;
        (node.link, mark.hue) = (None, hue(None));
        mark.role = if part.hides(Detail::Roles) { "none" } else { mark.role };
        mark.spoken = format!("{}: {} {}", mark.name, word(frame.lang, id), mark.note);
    }
}

/// Each host's index, left edge and width.
fn columns(frame: Frame, grid: &Grid, disc: f64) -> Vec<(usize, f64, f64)> {
    let needed = |host: usize| {
        let row =
            |row| grid.cell(host, row).map(|(_, node)| node.mark.width(disc) + 2.0).sum::<f64>();
        row(0).max(row(1)).max(disc)
    };
    let total: f64 = (0..grid.hosts.len()).map(needed).sum();
    let room = frame.width - MARGIN - 4.0 + GAP;
    let mut x = MARGIN;
    let column = |host: usize| {
        let (left, width) = (x, needed(host) * (room / total).max(1.0));
        x += width;
        (host, left, width - GAP)
    };
    grid.order().into_iter().map(column).collect()
}

/// An arrow from a master to its replica. Within one row it bends, to pass the nodes between them.
fn link(kind: Link, ends: [(&GridNode, Point); 2], disc: f64) -> Vec<Shape> {
    let class = match kind {
        Link::Broken => "rails cut".to_owned(),
        Link::Draft => format!("pair copies draft {}", ends[1].0.mark.hue),
        _ => format!("pair copies {}", ends[1].0.mark.hue),
    };
    let inward = |node: &GridNode| if node.row == 0 { 1.0 } else { -1.0 };
    let [from, to] = ends.map(|(node, it)| at(it.x, it.y + inward(node) * (disc / 2.0 + 5.0)));
    if ends[0].0.row != ends[1].0.row {
        return vec![arrow(&class, from, to)];
    }
    let bend = at((from.x + to.x) / 2.0, from.y + inward(ends[0].0) * 1.5 * disc);
    let curve = format!("M{}Q{} {}", from.svg(), bend.svg(), to.svg());
    vec![arrow(&class, to.step_to(bend, 8.0), to), Shape::Path(class, curve)]
}

/// A node with its role and state, written on the side that has no arrows.
fn target(
    frame: Frame,
    grid: &Grid,
    node: &GridNode,
    (center, room): (Point, f64),
    disc: f64,
    fact: Option<&str>,
) -> Target {
    let (lang, mut mark) = (frame.lang, node.mark.clone());
    let note = std::mem::take(&mut mark.note);
    let role = match mark.role {
        "master" => word(lang, "role-master"),
        "replica" => word(lang, "role-replica"),
        _ => String::new(),
    };
    let fitted = |text: &str| fit(text, Typeface::Small, room);
    let copies = node.link.map(|(master, _)| {
        text(lang, "picture-copies", &[("master", grid.nodes[master].mark.name.as_str().into())])
    });
    let (class, second) =
        match copies.filter(|it| note.is_empty() && width(it, Typeface::Small) + GAP <= room) {
            Some(copies) => ("mid sec", copies),
            None => ("mid b bad", fitted(&note)),
        };
    let (role, class, second) = match fact {
        Some(fact) if note.is_empty() => (role, "mid", fitted(fact)),
        Some(fact) => (fitted(fact), class, second),
        None => (role, class, second),
    };
    mark.spoken.extend(fact.map(|fact| format!(", {fact}")));
    let (y, step) = match node.row {
        // The role is read before the name of the master.
        0 if class == "mid sec" => (center.y - disc / 2.0 - 23.0, 15.0),
        0 => (center.y - disc / 2.0 - 8.0, -15.0),
        _ => (center.y + disc / 2.0 + 17.0, 15.0),
    };
    let mut target = Target { node: Some(mark.name.clone()), ..mark.target(center, disc) };
    let host = &grid.hosts[node.host];
    target.label += format!(", {} {}", host.name, host.zone).trim_end();
    target.shapes.extend([
        label("mid b", at(center.x, y), role),
        label(class, at(center.x, y + step), second),
    ]);
    target
}
