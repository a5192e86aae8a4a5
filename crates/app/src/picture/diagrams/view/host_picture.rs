//! Draws nodes on their hosts, in the style of the design editor or as a table. A large cluster gets one summary tile
//! per host.

use super::canvas::{Frame, MARGIN, NodeMark, arrow, at, button, label, line, pill, rounded};
use super::grid::{Grid, GridHost, GridNode, Link};
use crate::lessons::design::view::host_layout::{HostLayout, Place, is_compact};
use crate::text_width::fit;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::design::LabelSide;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Target};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::{Typeface, width};

const GAP: f64 = 10.0;
/// The height of a host's name, and of a zone's.
const HEADER: f64 = 26.0;
const ZONE_HEADER: f64 = 20.0;
/// The height of a line of a label.
const LINE: f64 = 15.0;
/// The smallest and the largest diameter of a node.
const DISC: (f64, f64) = (30.0, 56.0);
/// The space of one node in a tile.
const DOT: f64 = 14.0;

/// A node's place in the picture.
#[derive(Clone, Copy)]
struct NodePosition {
    center: Point,
    side: Side,
    /// The width that its label may take.
    label_width: f64,
}

/// Where a node's label is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Left,
    Right,
    Above,
    Below,
}

/// The sizes of a picture, in pixels.
#[derive(Clone, Copy)]
struct Sizes {
    /// The width of a host with its gap.
    column: f64,
    /// The top of the hosts' frames.
    top: f64,
    row: f64,
    disc: f64,
    /// How many lines of a label fit above or below a node.
    lines: usize,
}

impl Grid {
    /// Draws the diagram, or its table in text mode, without a title.
    pub(crate) fn draw(&self, frame: Frame) -> Diagram {
        if frame.is_text {
            let row = |node: &GridNode| {
                let (host, mark) = (&self.hosts[node.host], &node.mark);
                vec![
                    mark.name.clone(),
                    format!("{} {}", host.name, host.zone),
                    mark.aria_label.clone(),
                ]
            };
            let rows = self.nodes.iter().map(row).collect();
            let table =
                frame.table("table-nodes", &["column-node", "table-host", "table-role"], rows);
            return Diagram { tables: vec![table], ..Diagram::default() };
        }
        if self.is_aggregated() { self.tiles(frame) } else { self.detailed(frame) }
    }

    /// The layout, and the width of a host with its gap. Labels are beside the nodes where both width and height allow it.
    fn layout(&self, frame: Frame) -> (HostLayout, f64) {
        let hosts = self.hosts.len().max(1);
        let node_width =
            self.nodes.iter().map(|it| it.mark.width(DISC.0 + 6.0)).fold(0.0, f64::max);
        let column =
            ((frame.width - MARGIN + GAP / 2.0) / hosts as f64).max(node_width + GAP + 4.0);
        if self.has_role_rows {
            let per_row = (((column - GAP) / (node_width + 2.0)) as usize).max(1);
            return (HostLayout { hosts, is_compact: true, per_row }, column);
        }
        let beside_layout = HostLayout { hosts, is_compact: false, per_row: 1 };
        let cells: Vec<_> = self.nodes.iter().map(|it| (it.host, it.row)).collect();
        let is_wide = !is_compact(column, 1) && 2.0 * node_width + 100.0 <= column;
        if is_wide
            && beside_layout.place(&cells).1 as f64 * (DISC.0 + LINE) <= frame.height - HEADER
        {
            return (beside_layout, column);
        }
        let label = |it: &GridNode| width(&it.detail, Typeface::Small).max(node_width);
        let widest = self.nodes.iter().map(label).fold(0.0, f64::max);
        let per_row = ((column / (widest + GAP)) as usize).max(1);
        (HostLayout { hosts, is_compact: true, per_row }, column)
    }

    fn sizes(&self, frame: Frame, column: f64, places: &[Place], rows: usize) -> Sizes {
        let has_zones = self.hosts.iter().any(|host| !host.zone.is_empty());
        let top = if has_zones { ZONE_HEADER } else { 0.0 } + 2.0;
        let row = (frame.height - top - HEADER - GAP) / rows as f64;
        let is_beside = |it: &Place| matches!(it.label, LabelSide::Left | LabelSide::Right);
        let lines = match places.iter().all(is_beside) {
            true => 0,
            false if DISC.0 + 2.0 * LINE + 20.0 <= row => 2,
            // All nodes stay in view, even if their labels have to go.
            false => usize::from(DISC.0 + LINE + 6.0 <= row || frame.is_lesson),
        };
        let label = LINE * lines as f64;
        // Links run between the two rows of roles, and along the row of a shard.
        let (gap, max_row) = if self.has_role_rows { (24.0, 180.0) } else { (14.0, 120.0) };
        let row = row.clamp(DISC.0 + label + 6.0, max_row);
        let in_row = places.iter().map(|it| it.in_row).max().unwrap_or(1);
        let widest = if frame.is_narrow() { 42.0 } else { DISC.1 };
        let disc = (row - label - gap).min((column - GAP) / in_row as f64 - 4.0);
        Sizes { column, top, row, disc: disc.clamp(DISC.0, widest), lines }
    }

    fn node_position(&self, place: &Place, rows: usize, sizes: Sizes) -> NodePosition {
        let Sizes { column, top, row, .. } = sizes;
        let (side, label_width) = match place.label {
            LabelSide::Left => (Side::Left, 0.7 * (column - GAP) - GAP),
            LabelSide::Right => (Side::Right, 0.7 * (column - GAP) - GAP),
            _ => {
                let is_above = self.has_role_rows && place.at.y < rows as f64 / 2.0;
                // A long label may use the gap between two hosts.
                let label_width = if place.in_row == 1 { column } else { column - GAP };
                (
                    if is_above { Side::Above } else { Side::Below },
                    label_width / place.in_row as f64 - 2.0,
                )
            }
        };
        let shift = LINE * sizes.lines as f64 / if side == Side::Above { 2.0 } else { -2.0 };
        let x = MARGIN + column * place.at.x.floor() + (column - GAP) * place.at.x.fract();
        NodePosition {
            center: at(x, top + HEADER + 1.0 + row * place.at.y + shift),
            side,
            label_width,
        }
    }

    fn detailed(&self, frame: Frame) -> Diagram {
        let ((layout, column), order) = (self.layout(frame), self.order());
        let column_of = |host| order.iter().position(|it| *it == host).unwrap_or(0);
        let cells: Vec<_> = self.nodes.iter().map(|it| (column_of(it.host), it.row)).collect();
        let (places, rows) = layout.place(&cells);
        let rows = rows.max(1);
        let sizes = self.sizes(frame, column, &places, rows);
        let (top, bottom) = (sizes.top, sizes.top + HEADER + sizes.row * rows as f64 + 2.0);
        let columns: Vec<_> = (0..order.len())
            .map(|nth| (order[nth], MARGIN + column * nth as f64, column - GAP))
            .collect();
        let mut shapes = self.zones(&columns, bottom);
        for &(host, left, width) in &columns {
            shapes.extend(host_frame(&self.hosts[host], at(left, top), (width, bottom - top)));
        }
        let positions: Vec<NodePosition> =
            places.iter().map(|it| self.node_position(it, rows, sizes)).collect();
        for (index, node) in self.nodes.iter().enumerate() {
            let link =
                |&(to, kind): &(usize, Link)| self.link(kind, [index, to], &positions, sizes.disc);
            shapes.extend(node.link.iter().flat_map(link));
        }
        let target = |(index, node): (usize, &GridNode)| Target {
            drag: self.is_editable.then_some(index),
            ..self.target(frame.lang, node, positions[index], sizes)
        };
        let drop_zones: Vec<_> =
            columns.iter().map(|&(host, left, _)| (left, left + column, host)).collect();
        Diagram {
            size: (
                drop_zones.last().map_or(0.0, |zone| zone.1 - GAP / 2.0),
                bottom + GAP / 2.0 + 1.0,
            ),
            shapes,
            targets: self.nodes.iter().enumerate().map(target).collect(),
            drop_zones,
            ..Diagram::default()
        }
    }

    /// Draws a node with its role, state and detail. If only one line fits, it shows the most important of them.
    fn target(&self, lang: Lang, node: &GridNode, position: NodePosition, sizes: Sizes) -> Target {
        let (mut mark, disc) = (node.mark.clone(), sizes.disc);
        mark.note.clear();
        let short_role = match mark.role {
            "master" => word(lang, "role-master"),
            "replica" => word(lang, "role-replica"),
            _ => String::new(),
        };
        let half = mark.width(disc) / 2.0;
        let room = position.label_width
            - if matches!(position.side, Side::Left | Side::Right) { half } else { 0.0 };
        let replication = node.link.filter(|it| it.1 != Link::Meet);
        let role = replication
            .map(|(to, _)| {
                text(
                    lang,
                    "build-replica-of",
                    &[("master", self.nodes[to].mark.name.as_str().into())],
                )
            })
            .filter(|it| width(it, Typeface::SmallBold) <= room)
            .unwrap_or(short_role);
        let detail = &self.detail_text(node, room);
        let tone = if mark.state.is_empty() { "sec" } else { "bad" };
        let (mut target, Point { x, y }) = (mark.target(position.center, disc), position.center);
        let mut lines = vec![("b", &role), (tone, detail)];
        lines.retain(|it| !it.1.is_empty());
        let beside_y = if lines.len() == 1 { y + 4.0 } else { y - 3.0 };
        let (anchor, first) = match position.side {
            Side::Left => ("end", at(x - half - 8.0, beside_y)),
            Side::Right => ("", at(x + half + 8.0, beside_y)),
            Side::Above | Side::Below => {
                lines.drain(..lines.len().saturating_sub(sizes.lines));
                let above = y - disc / 2.0 + 6.0 - LINE * lines.len() as f64;
                let below = y + disc / 2.0 + LINE + 1.0;
                ("mid halo", at(x, if position.side == Side::Above { above } else { below }))
            }
        };
        for (nth, (class, text)) in lines.into_iter().enumerate() {
            let start = at(first.x, first.y + LINE * nth as f64);
            let text = fit(text, Typeface::Small, room);
            target.shapes.push(label(&format!("{anchor} {class}"), start, text));
        }
        target
    }

    /// Joins the node's note and detail, as far as they fit. A fault state or a lesson's fact is kept even if it will
    /// be truncated.
    fn detail_text(&self, GridNode { mark, detail, .. }: &GridNode, room: f64) -> String {
        let is_healthy = mark.state.is_empty();
        let mut facts =
            if is_healthy { vec![detail, &mark.note] } else { vec![&mark.note, detail] };
        facts.retain(|it| !it.is_empty());
        let fits = |text: &str| width(text, Typeface::Small) <= room;
        let both = facts.iter().map(|it| it.as_str()).collect::<Vec<_>>().join(" · ");
        let keeps_first = !is_healthy || self.has_role_rows;
        if fits(&both) {
            return both;
        }
        facts.into_iter().find(|it| keeps_first || fits(it)).cloned().unwrap_or_default()
    }

    /// Draws a link between two nodes. It curves around any node or label in between, since a line through a node would
    /// look like chained replication.
    fn link(
        &self,
        kind: Link,
        ends: [usize; 2],
        positions: &[NodePosition],
        disc: f64,
    ) -> Vec<Shape> {
        let [from, to] = ends.map(|it| positions[it].center);
        let is_between = |position: &NodePosition| {
            let it = position.center;
            it != from && it != to && from.distance(it) + it.distance(to) < from.distance(to) + 4.0
        };
        let mut bend = at(from.x.midpoint(to.x), from.y.midpoint(to.y));
        let (is_blocked, side) = (positions.iter().any(is_between), positions[ends[0]].side);
        if (from.x - to.x).abs() < 1.0 && (is_blocked || side == Side::Below && !self.has_role_rows)
        {
            let shift = self.nodes[ends[0]].mark.width(disc) + 2.0 * GAP;
            bend.x += if side == Side::Left { shift } else { -shift };
        } else if is_blocked {
            bend.y += (disc + GAP) * if side == Side::Above { 1.5 } else { -1.5 };
        }
        let end = to.step_to(bend, disc / 2.0 + 4.0);
        let path = |class: &str, end: Point| {
            Shape::Path(class.into(), format!("M{}Q{} {}", from.svg(), bend.svg(), end.svg()))
        };
        match kind {
            Link::Draft => vec![path("wire draft", to)],
            Link::Planned => vec![path("wire", to)],
            Link::Replicating => vec![path("replication", to), path("replication-gap", to)],
            Link::Broken => vec![path("replication cut", to), path("replication-gap", to)],
            Link::Meet => vec![path("wire", end), arrow("wire", end.step_to(bend, 8.0), end)],
        }
    }

    /// The frames of the zones. Each column is a host's index, its left edge and its width.
    fn zones(&self, columns: &[(usize, f64, f64)], bottom: f64) -> Vec<Shape> {
        let zone = |column: &(usize, f64, f64)| &self.hosts[column.0].zone;
        let groups = columns.chunk_by(|a, b| zone(a) == zone(b));
        let frame = |columns: &[(usize, f64, f64)]| {
            let (left, (_, x, width)) = (columns[0].1, columns[columns.len() - 1]);
            let size = (x + width - left + 6.0, bottom + 3.0);
            let name = fit(zone(&columns[0]), Typeface::SmallBold, size.0 - 12.0);
            [
                rounded("zone", at(left - 3.0, 1.0), size, 12.0),
                label("b", at(left + 6.0, 16.0), name),
            ]
        };
        groups.filter(|columns| !zone(&columns[0]).is_empty()).flat_map(frame).collect()
    }

    fn tiles(&self, frame: Frame) -> Diagram {
        let per_row = ((frame.width / 180.0) as usize).clamp(1, self.hosts.len().max(1));
        let width = (frame.width - MARGIN) / per_row as f64 - GAP;
        let dots_per_row = ((width - 2.0 * GAP) / DOT) as usize;
        let mut on_host: Vec<Vec<&NodeMark>> = vec![Vec::new(); self.hosts.len()];
        self.nodes.iter().for_each(|node| on_host[node.host].push(&node.mark));
        let max_nodes = on_host.iter().map(Vec::len).max().unwrap_or(0);
        let height = HEADER + 46.0 + DOT * max_nodes.div_ceil(dots_per_row) as f64;
        let mut diagram = Diagram::default();
        for (nth, index) in self.order().into_iter().enumerate() {
            let (host, marks) = (&self.hosts[index], &on_host[index]);
            let (x, y) = (
                MARGIN + (nth % per_row) as f64 * (width + GAP),
                2.0 + (nth / per_row) as f64 * (height + GAP),
            );
            let count = |role: &str| marks.iter().filter(|mark| mark.role == role).count();
            let down = marks.iter().filter(|mark| !mark.state.is_empty()).count();
            let args = [("masters", count("master").into()), ("replicas", count("replica").into())];
            let roles = text(frame.lang, "hosts-roles", &args);
            let down = (0 < down)
                .then(|| text(frame.lang, "hosts-unavailable", &[("count", down.into())]));
            let zone_and_state = format!("{} {}", host.zone, down.unwrap_or_default());
            let mut shapes = host_frame(host, at(x, y), (width, height));
            shapes.push(label("", at(x + GAP, y + HEADER + 16.0), &roles));
            shapes.push(label(
                "sec",
                at(x + GAP, y + HEADER + 32.0),
                fit(zone_and_state.trim(), Typeface::Small, width - GAP),
            ));
            for (nth, mark) in marks.iter().enumerate() {
                let (column, row) = ((nth % dots_per_row) as f64, (nth / dots_per_row) as f64);
                let center = at(x + GAP + DOT * (column + 0.4), y + HEADER + 46.0 + DOT * row);
                shapes.push(pill(&format!("mark small {}", mark.class()), center, 10.0, 10.0));
            }
            diagram.size = (frame.width, y + height + 2.0);
            let Some(first) = marks.first() else {
                diagram.shapes.extend(shapes);
                continue;
            };
            let aria_label = format!("{}: {roles} {zone_and_state}", host.name);
            let is_pressed = marks.iter().any(|mark| mark.is_selected);
            diagram.targets.push(Target {
                is_pressed,
                ..button("tile", aria_label, shapes, first.msg.clone())
            });
        }
        diagram
    }
}

fn host_frame(host: &GridHost, corner: Point, size: (f64, f64)) -> Vec<Shape> {
    let (y, right) = (corner.y + 18.0, corner.x + size.0);
    let class = if host.is_down { "machine down" } else { "machine" };
    let inset = if size.0 < 64.0 { 4.0 } else { 8.0 };
    let has_address = 176.0 < size.0 && !host.address.is_empty();
    let name = fit(
        &host.name,
        Typeface::SmallBold,
        size.0 - if has_address { 110.0 } else { 2.0 * inset - 4.0 },
    );
    let mut shapes = vec![
        rounded(class, corner, size, 10.0),
        line("rule", at(corner.x, corner.y + HEADER), at(right, corner.y + HEADER)),
        label(if host.is_down { "b bad" } else { "b" }, at(corner.x + inset, y), name),
    ];
    shapes.extend(host.is_highlighted.then(|| rounded("cursor", corner, size, 10.0)));
    shapes.extend(has_address.then(|| label("mono mut end", at(right - 8.0, y), &host.address)));
    shapes
}
