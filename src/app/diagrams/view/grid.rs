//! Nodes in a grid with a column for each host, inside frames for the zones. Many nodes become a tile for each host.

use super::canvas::{
    Frame, MARGIN, MAX_DETAILED_NODES, NodeMark, arrow, at, button, label, line, pill, rounded,
};
use crate::app::view::text_width::{Typeface, fit};
use crate::protocol::view::curve::Point;
use crate::protocol::view::diagram::{Diagram, Shape, Target};
use crate::say::text;
use crate::words::order::Arrange;

pub(super) const GAP: f64 = 10.0;
/// The height of a host's name, and of a zone's.
pub(super) const HEADER: f64 = 26.0;
pub(super) const ZONE_HEADER: f64 = 20.0;
/// The widths of row headings: with a note, with the range alone, and without text.
const HEADINGS: [f64; 3] = [120.0, 60.0, 10.0];
/// The space of one node in a tile.
const DOT: f64 = 14.0;

#[derive(Clone, Debug, Default)]
pub(crate) struct GridHost {
    pub(crate) name: String,
    pub(crate) address: String,
    /// Empty if it has none.
    pub(crate) zone: String,
    pub(crate) is_down: bool,
}

/// A shard, or another group of nodes.
#[derive(Clone, Debug)]
pub(crate) struct GridRow {
    pub(crate) title: String,
    pub(crate) note: String,
    pub(crate) hue: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Link {
    Draft,
    Planned,
    Replicating,
    Broken,
    Meet,
}

#[derive(Clone, Debug)]
pub(crate) struct GridNode {
    pub(crate) mark: NodeMark,
    pub(crate) host: usize,
    pub(crate) row: usize,
    /// The node that a line leads to.
    pub(crate) link: Option<(usize, Link)>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Grid {
    pub(crate) hosts: Vec<GridHost>,
    pub(crate) rows: Vec<GridRow>,
    pub(crate) nodes: Vec<GridNode>,
    /// Whether nodes can be dragged to another host.
    pub(crate) is_editable: bool,
}

/// Where the columns and rows are.
struct Geometry {
    /// The hosts from left to right, each with its left edge and width.
    columns: Vec<(usize, f64, f64)>,
    /// The top of the hosts' frames.
    top: f64,
    row: f64,
    disc: f64,
    /// The width of the row headings.
    headings: f64,
}

impl Grid {
    pub(crate) fn is_aggregated(&self) -> bool {
        MAX_DETAILED_NODES < self.nodes.len()
    }

    /// The picture or the table, without a title.
    pub(crate) fn draw(&self, frame: Frame) -> Diagram {
        if frame.is_text {
            let row = |node: &GridNode| {
                let (host, mark) = (&self.hosts[node.host], &node.mark);
                vec![mark.name.clone(), format!("{} {}", host.name, host.zone), mark.spoken.clone()]
            };
            let rows = self.nodes.iter().map(row).collect();
            let table =
                frame.table("table-nodes", &["column-node", "table-host", "table-role"], rows);
            return Diagram { tables: vec![table], ..Diagram::default() };
        }
        if self.is_aggregated() { self.tiles(frame) } else { self.detailed(frame) }
    }

    /// The hosts of one zone stand side by side.
    pub(super) fn order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.hosts.len()).collect();
        order.arrange_by(|host| &self.hosts[*host].zone);
        order
    }

    pub(super) fn cell(&self, host: usize, row: usize) -> impl Iterator<Item = (usize, &GridNode)> {
        self.nodes.iter().enumerate().filter(move |(_, node)| (node.host, node.row) == (host, row))
    }

    fn geometry(&self, frame: Frame) -> Geometry {
        let has_zones = self.hosts.iter().any(|host| !host.zone.is_empty());
        let top = if has_zones { ZONE_HEADER } else { 0.0 } + 2.0;
        let notes =
            if self.nodes.iter().any(|node| !node.mark.note.is_empty()) { 16.0 } else { 0.0 };
        let row = ((frame.height - top - HEADER - GAP) / self.rows.len().max(1) as f64)
            .clamp(40.0 + notes, 96.0);
        let disc = (row - notes - 12.0).clamp(30.0, if frame.is_narrow() { 40.0 } else { 52.0 });
        let needed = |host: usize| {
            let cell = |row| {
                self.cell(host, row).map(|(_, node)| node.mark.width(disc) + GAP).sum::<f64>()
            };
            (0..self.rows.len()).map(cell).fold(64.0, f64::max) + GAP
        };
        let taken: f64 = (0..self.hosts.len()).map(needed).sum();
        // The row headings give way to the hosts, down to their colour.
        let widths = if frame.is_narrow() { &HEADINGS[1..] } else { &HEADINGS[..] };
        let fitting =
            widths.iter().find(|width| MARGIN + **width + taken <= frame.width + GAP / 2.0);
        let headings = *fitting.unwrap_or(&widths[0]);
        let mut x = MARGIN + headings;
        let extra = ((frame.width - x - taken) / self.hosts.len().max(1) as f64).clamp(0.0, 240.0);
        let column = |host: usize| {
            let left = x;
            x += needed(host) + extra;
            (host, left, x - left - GAP)
        };
        Geometry {
            columns: self.order().into_iter().map(column).collect(),
            top,
            row,
            disc,
            headings,
        }
    }

    fn detailed(&self, frame: Frame) -> Diagram {
        let geometry = self.geometry(frame);
        let Geometry { top, row: row_height, disc, .. } = geometry;
        let bottom = top + HEADER + row_height * self.rows.len() as f64;
        let mut shapes = self.zones(&geometry.columns, bottom);
        let mut centers = vec![Point::default(); self.nodes.len()];
        for &(host, left, width) in &geometry.columns {
            shapes.extend(host_frame(&self.hosts[host], at(left, top), (width, bottom - top)));
            for row in 0..self.rows.len() {
                let count = self.cell(host, row).count() as f64;
                let y =
                    top + HEADER + row_height * row as f64 + (row_height - disc) / 4.0 + disc / 2.0;
                for (nth, (node, _)) in self.cell(host, row).enumerate() {
                    centers[node] = at(left + width * (nth as f64 + 0.5) / count, y);
                }
            }
        }
        for (nth, row) in self.rows.iter().enumerate() {
            shapes.extend(row_heading(
                geometry.headings,
                row,
                top + HEADER + row_height * nth as f64,
                row_height,
            ));
        }
        for (node, &from) in self.nodes.iter().zip(&centers) {
            shapes.extend(
                node.link
                    .iter()
                    .flat_map(|&(to, kind)| link(kind, (from, centers[to]), &centers, &geometry)),
            );
        }
        let target = |(index, node): (usize, &GridNode)| Target {
            drag: self.is_editable.then_some(index),
            ..node.mark.target(centers[index], disc)
        };
        let drop_zones: Vec<_> = geometry
            .columns
            .iter()
            .map(|&(host, left, width)| (left, left + width + GAP, host))
            .collect();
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

    pub(super) fn zones(&self, columns: &[(usize, f64, f64)], bottom: f64) -> Vec<Shape> {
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
        let most = on_host.iter().map(Vec::len).max().unwrap_or(0);
        let height = HEADER + 46.0 + DOT * most.div_ceil(dots_per_row) as f64;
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
            let more = format!("{} {}", host.zone, down.unwrap_or_default());
            let mut shapes = host_frame(host, at(x, y), (width, height));
            shapes.push(label("", at(x + GAP, y + HEADER + 16.0), &roles));
            shapes.push(label(
                "sec",
                at(x + GAP, y + HEADER + 32.0),
                fit(more.trim(), Typeface::Small, width - GAP),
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
            let spoken = format!("{}: {roles} {more}", host.name);
            let is_pressed = marks.iter().any(|mark| mark.is_selected);
            diagram
                .targets
                .push(Target { is_pressed, ..button("tile", spoken, shapes, first.msg.clone()) });
        }
        diagram
    }
}

pub(super) fn host_frame(host: &GridHost, corner: Point, size: (f64, f64)) -> Vec<Shape> {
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
    shapes.extend(has_address.then(|| label("mono mut end", at(right - 8.0, y), &host.address)));
    shapes
}

fn row_heading(width: f64, row: &GridRow, top: f64, height: f64) -> [Shape; 3] {
    let is_narrow = width < HEADINGS[0];
    let (first, second) = match row.title.split_once('–') {
        Some((first, last)) if is_narrow => (format!("{first}–"), last),
        _ if is_narrow => (row.title.clone(), ""),
        _ => (row.title.clone(), row.note.as_str()),
    };
    let (x, y, room) = (MARGIN + 10.0, top + height / 2.0, width - 10.0);
    [
        rounded(&format!("solid {}", row.hue), at(MARGIN, top + 2.0), (6.0, height - 4.0), 3.0),
        label("b", at(x, y - 3.0), fit(&first, Typeface::SmallBold, room)),
        label("sec", at(x, y + 13.0), fit(second, Typeface::Small, room)),
    ]
}

fn link(
    kind: Link,
    (from, to): (Point, Point),
    nodes: &[Point],
    geometry: &Geometry,
) -> Vec<Shape> {
    let corners = route(from, to, nodes, geometry);
    let path = |class: &str, shift: f64| {
        let points: Vec<String> = corners.iter().map(|it| at(it.x, it.y + shift).svg()).collect();
        Shape::Path(class.into(), format!("M{}", points.join("L")))
    };
    let rails = |class: &str| vec![path(class, -2.5), path(class, 2.5)];
    match kind {
        Link::Draft => vec![path("wire draft", 0.0)],
        Link::Planned => vec![path("wire", 0.0)],
        Link::Replicating => rails("rails"),
        Link::Broken => rails("rails cut"),
        Link::Meet => vec![arrow("wire", from, to.step_to(from, geometry.disc / 2.0 + 8.0))],
    }
}

/// A link passes below the nodes between its ends. Through them it would look like a chain of replicas.
fn route(from: Point, to: Point, nodes: &[Point], geometry: &Geometry) -> Vec<Point> {
    let is_between = |node: &Point| {
        node.y == from.y && node.y == to.y && (node.x - from.x) * (node.x - to.x) < 0.0
    };
    if !nodes.iter().any(is_between) {
        return vec![from, to];
    }
    let depth = geometry.row / 2.0;
    let step = (geometry.disc / 2.0 + GAP / 2.0).copysign(to.x - from.x);
    vec![from, at(from.x + step, from.y + depth), at(to.x - step, to.y + depth), to]
}
