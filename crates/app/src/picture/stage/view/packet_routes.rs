//! Routes packet paths between nodes so that they cross a partition wall only when they have to.
//!
//! A path across a wall suggests that traffic gets through. So a path between the two sides crosses the wall once, and
//! a path within one side never does. A path depends only on its endpoints, so that a packet stays on it.

use super::contour;
use super::geometry::Chord;
use super::label_layout::LabelLayout;
use super::packet_path::{PacketPath, Polyline};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::partition_line::PartitionLine;
use slotlab_ui_protocol::view::point::Point;

/// The obstacles on the stage that packet paths and their captions must respect.
#[derive(Clone, Copy)]
pub struct PacketRouter<'a> {
    /// The centre of the ring.
    pub center: Point,
    /// The walls between the sides of partitions.
    pub walls: &'a [PartitionLine],
    /// The occupied areas, which captions avoid.
    pub labels: &'a LabelLayout,
}

/// The number of straight segments that approximate a curve for routing.
const CURVE_SEGMENTS: u32 = 20;
/// The number of segments used to locate wall crossings.
const FINE_SEGMENTS: usize = 100;
/// The distance at which a rerouted path runs alongside a wall, in pixels.
const WALL_OFFSET: f64 = 7.0;

/// A point where a path crosses a wall.
struct Crossing {
    at: Point,
    /// The indexes of the crossing segments in the path and in the wall.
    after: (usize, usize),
}

impl PacketRouter<'_> {
    /// The path from one node to another.
    pub fn route(&self, from: Point, to: Point) -> PacketPath {
        let direct = Chord::new(from, to, self.center);
        if self.walls.is_empty() {
            return PacketPath::Curve(direct);
        }
        // A chord that grazes a wall may still cross it twice. It is then bent more, or the other way.
        let middle = from.lerp(to, 0.5);
        let others = [3.0, 6.0, -2.0, 0.0, -5.0, 10.0]
            .map(|pull| Chord::new(from, to, middle.lerp(self.center, pull)));
        let mut paths = [direct].into_iter().chain(others).map(|chord| self.along_walls(chord));
        paths
            .find(|path| self.crossings(path) <= self.walls.len())
            .unwrap_or_else(|| self.along_walls(direct))
    }

    /// The curve, or a detour along each wall that it would cross and then cross back.
    fn along_walls(&self, direct: Chord) -> PacketPath {
        let at = |nth| direct.at(f64::from(nth) / f64::from(CURVE_SEGMENTS));
        let mut points: Vec<Point> = (0..=CURVE_SEGMENTS).map(at).collect();
        let mut has_detour = false;
        for line in self.walls.iter().flat_map(|wall| &wall.lines) {
            let crossings = crossings(&points, line);
            // With an odd number of crossings the last one stays, because it leads to the other side.
            if let [first, .., last] = &crossings[..crossings.len() / 2 * 2] {
                let detour_points = detour(line, first, last, points[first.after.0]);
                points.splice(first.after.0 + 1..=last.after.0, detour_points);
                has_detour = true;
            }
        }
        if has_detour {
            PacketPath::Detour(Polyline::new(contour::smooth_points(&points, 3)))
        } else {
            PacketPath::Curve(direct)
        }
    }

    /// The fraction of a path at which it first meets a wall.
    pub fn first_crossing(&self, path: &PacketPath) -> Option<f64> {
        self.crossing_segments(path).into_iter().min().map(|nth| nth as f64 / FINE_SEGMENTS as f64)
    }

    /// The number of times that a path crosses a wall.
    pub fn crossings(&self, path: &PacketPath) -> usize {
        self.crossing_segments(path).len()
    }

    /// The indexes of the path's segments, out of `FINE_SEGMENTS`, that cross a wall.
    fn crossing_segments(&self, path: &PacketPath) -> Vec<usize> {
        let points: Vec<Point> =
            (0..=FINE_SEGMENTS).map(|nth| path.at(nth as f64 / FINE_SEGMENTS as f64)).collect();
        let lines = self.walls.iter().flat_map(|wall| &wall.lines);
        lines.flat_map(|line| crossings(&points, line)).map(|crossing| crossing.after.0).collect()
    }
}

/// The crossings of two polylines, in their order along `path`.
fn crossings(path: &[Point], line: &[Point]) -> Vec<Crossing> {
    let mut found = Vec::new();
    for (nth, part) in path.windows(2).enumerate() {
        let wall = line.windows(2).enumerate();
        let here = wall.filter_map(|(along, wall)| {
            let share = segment_intersection((part[0], part[1]), (wall[0], wall[1]))?;
            Some((share, Crossing { at: part[0].lerp(part[1], share), after: (nth, along) }))
        });
        let mut here: Vec<(f64, Crossing)> = here.collect();
        here.arrange(|a, b| a.0.total_cmp(&b.0));
        found.extend(here.into_iter().map(|(_, crossing)| crossing));
    }
    found
}

/// The fraction of the segment from `a` to `b` at which it intersects the segment from `c` to `d`.
fn segment_intersection((a, b): (Point, Point), (c, d): (Point, Point)) -> Option<f64> {
    let (path, wall) = ((b.x - a.x, b.y - a.y), (d.x - c.x, d.y - c.y));
    let cross_product = path.0 * wall.1 - path.1 * wall.0;
    let off = (c.x - a.x, c.y - a.y);
    let path_share = (off.0 * wall.1 - off.1 * wall.0) / cross_product;
    let wall_share = (off.0 * path.1 - off.1 * path.0) / cross_product;
    let is_on_both = (0.0..1.0).contains(&path_share) && (0.0..1.0).contains(&wall_share);
    (cross_product != 0.0 && is_on_both).then_some(path_share)
}

/// The points of a detour along a wall from one crossing to another, on the side of `inner`.
fn detour(line: &[Point], first: &Crossing, last: &Crossing, inner: Point) -> Vec<Point> {
    let (one, other) = (first.after.1, last.after.1);
    let (low, high) = (one.min(other), one.max(other));
    let (mut middle, mut is_reversed) = (line[low + 1..=high].to_vec(), other < one);
    // If the wall is a loop, the other direction may be shorter.
    if line.first() == line.last() && line.len() < 2 * middle.len() {
        (middle, is_reversed) = ([&line[high + 1..], &line[1..=low]].concat(), !is_reversed);
    }
    if is_reversed {
        middle.reverse();
    }
    let path = [&[first.at][..], &middle, &[last.at]].concat();
    let side =
        |a: Point, b: Point, at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    let is_on_right = 0.0 < side(path[0], path[1], inner);
    let offset_point = |nth: usize| {
        let (a, b) = (path[nth.saturating_sub(1)], path[(nth + 1).min(path.len() - 1)]);
        let length = a.distance(b).max(0.1);
        let off = if is_on_right { WALL_OFFSET } else { -WALL_OFFSET } / length;
        Point { x: path[nth].x - (b.y - a.y) * off, y: path[nth].y + (b.x - a.x) * off }
    };
    (0..path.len()).map(offset_point).collect()
}
