//! Computes the outline around one side of a network partition.
//!
//! It surrounds the client, and has an arm to each node on the client's side. If the client reaches both sides, it
//! surrounds the smaller one, and free corridors join its nodes. The caller draws what the partition blocks.

use super::contour;
use super::contour::Grid;
use super::layout::{DiscPosition, Layout};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Ring;

/// The outline around a subset of the nodes.
pub(crate) struct PartitionBoundary<'a> {
    layout: &'a Layout,
    /// Whether each node is inside.
    inside: &'a [bool],
    /// The radius of the client's disc, if it is inside.
    client: Option<f64>,
    /// The corridors that connect what is inside.
    corridors: Vec<Segment>,
    /// The line's distance from the nodes and corridors, in pixels.
    offset: f64,
    /// Its lines, the longest first.
    pub(crate) lines: Vec<Vec<Point>>,
}

/// A straight line segment.
type Segment = (Point, Point);

/// The minimum and maximum distance between a group and its outline, in pixels.
const OFFSET_RANGE: (f64, f64) = (11.0, 18.0);
/// How round the line is, in pixels.
const ROUNDING: f64 = 9.0;

impl<'a> PartitionBoundary<'a> {
    /// Computes the outline for a stage of this size in pixels.
    pub(crate) fn new(
        layout: &'a Layout,
        inside: &'a [bool],
        client: Option<f64>,
        size: (f64, f64),
    ) -> PartitionBoundary<'a> {
        let offset = (layout.ring.radius * 0.08).clamp(OFFSET_RANGE.0, OFFSET_RANGE.1);
        let segments = corridors(layout, inside, client.is_some());
        let mut outline = PartitionBoundary {
            layout,
            inside,
            client,
            corridors: segments,
            offset,
            lines: Vec::new(),
        };
        // On a small stage nodes stand at the edge, so a loop may leave the stage and come back.
        let grid = Grid {
            size,
            margin: 3.0 * offset,
            cell_size: if layout.ring.radius < 150.0 { 7.0 } else { 10.0 },
        };
        let mut lines = contour::lines(grid, &|at| outline.field_at(at));
        // A gap between two arms that has no node in it separates nothing.
        lines.retain(|line| {
            2 < line.len()
                && layout.positions.iter().any(|position| surrounds(line, position.center))
                || surrounds(line, layout.ring.center) && client.is_some()
        });
        lines.arrange_by(|line| std::cmp::Reverse(line.len()));
        outline.lines = lines.iter().map(|line| contour::smooth_points(line, 2)).collect();
        outline
    }
    /// Whether a point is on the inner side.
    pub(crate) fn contains(&self, at: Point) -> bool {
        self.field_at(at).is_some_and(|value| value < 0.0)
    }
    /// How far a sign at the line may reach to both sides, in pixels.
    pub(crate) fn sign_clearance(&self) -> f64 {
        self.offset * 1.1
    }
    /// The nodes inside: each one's centre, and a radius in pixels that reaches beyond the line.
    pub(crate) fn inner_circles(&self) -> Vec<(Point, f64)> {
        let inside = self.layout.positions.iter().zip(self.inside).filter(|(_, inside)| **inside);
        inside.map(|(position, _)| (position.center, position.radius + self.offset + 2.0)).collect()
    }
    /// The field whose zero contour is the outline. It is negative inside.
    fn field_at(&self, at: Point) -> Option<f64> {
        let (mut to_inside, mut to_outside) = (f64::MAX, f64::MAX);
        for (position, inside) in self.layout.positions.iter().zip(self.inside) {
            let side = if *inside { &mut to_inside } else { &mut to_outside };
            *side = side.min(position.center.distance(at) - position.radius);
        }
        let arm = self
            .corridors
            .iter()
            .map(|segment| distance_to_segment(*segment, at) - self.offset * 0.7)
            .fold(to_inside, f64::min);
        let client =
            self.client.map_or(f64::MAX, |radius| self.layout.ring.center.distance(at) - radius);
        // A smooth minimum rounds the corners between the client and its arms.
        let overlap = (2.0 * ROUNDING - (arm - client).abs()).max(0.0);
        let to_inside = arm.min(client) - overlap * overlap / (8.0 * ROUNDING);
        Some(to_inside - to_outside.min(self.offset))
    }
}

/// Whether a point lies within a closed line.
fn surrounds(line: &[Point], at: Point) -> bool {
    let crosses = |pair: &&[Point]| {
        let (a, b) = (pair[0], pair[1]);
        (a.y < at.y) != (b.y < at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)
    };
    line.windows(2).filter(crosses).count() % 2 == 1
}

/// The distance from a point to a segment, in pixels.
fn distance_to_segment((a, b): Segment, at: Point) -> f64 {
    let (x, y) = (b.x - a.x, b.y - a.y);
    let along = ((at.x - a.x) * x + (at.y - a.y) * y) / (x * x + y * y).max(1.0);
    a.lerp(b, along.clamp(0.0, 1.0)).distance(at)
}

/// The shortest unobstructed corridors that connect all the inner nodes. The client has its own to each on the ring.
fn corridors(layout: &Layout, inside: &[bool], has_client: bool) -> Vec<Segment> {
    let side = |is_inside: bool| {
        let discs = layout.positions.iter().zip(inside);
        discs.filter(move |(_, inside)| **inside == is_inside).map(|(position, _)| position)
    };
    let center =
        DiscPosition { center: layout.ring.center, radius: 0.0, angle: 0.0, on_ring: false };
    let mut group: Vec<&DiscPosition> =
        has_client.then_some(&center).into_iter().chain(side(true)).collect();
    let others: Vec<&DiscPosition> = side(false).collect();
    // The nodes of a shard that is drawn as a tick share one position.
    group.arrange_by(|it| (it.center != center.center, it.center.x as u32, it.center.y as u32));
    group.dedup_by(|a, b| a.center == b.center);
    // Kruskal's algorithm: take the corridors from the shortest on, if they join two groups that are not connected yet.
    let pairs = (0..group.len()).flat_map(|a| (0..a).map(move |b| (a, b)));
    let candidates = pairs.filter_map(|(a, b)| {
        let segments = shortest_corridor(&layout.ring, group[a].center, group[b].center, &others)?;
        let is_arm = has_client && b == 0 && group[a].on_ring;
        Some((if is_arm { 0.0 } else { length(&segments) }, (a, b), segments))
    });
    let mut candidates: Vec<_> = candidates.collect();
    candidates.arrange(|a, b| a.0.total_cmp(&b.0));
    let mut components: Vec<usize> = (0..group.len()).collect();
    let mut chosen = Vec::new();
    for (_, (a, b), segments) in candidates {
        let (one, other) = (components[a], components[b]);
        if one != other {
            components
                .iter_mut()
                .filter(|component| **component == one)
                .for_each(|component| *component = other);
            chosen.extend(segments);
        }
    }
    chosen
}

fn length(segments: &[Segment]) -> f64 {
    segments.iter().map(|(a, b)| a.distance(*b)).sum()
}

/// The shortest corridor between two nodes that avoids `others`: straight, or with one bend inside the ring.
fn shortest_corridor(
    ring: &Ring,
    from: Point,
    to: Point,
    others: &[&DiscPosition],
) -> Option<Vec<Segment>> {
    let clearance = (ring.radius * 0.07).clamp(8.0, 16.0);
    let free = |segment: &Segment| {
        others.iter().all(|position| {
            position.radius + clearance < distance_to_segment(*segment, position.center)
        })
    };
    let around = (0..12).map(|hour| ring.center.polar(f64::from(hour) * 30.0, ring.radius * 0.6));
    let bent = around.chain([ring.center]).map(|bend| vec![(from, bend), (bend, to)]);
    let segments = [vec![(from, to)]].into_iter().chain(bent);
    let free = segments.filter(|segments| segments.iter().all(free));
    free.min_by(|a, b| length(a).total_cmp(&length(b)))
}
