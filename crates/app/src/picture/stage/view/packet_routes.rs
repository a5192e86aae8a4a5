//! Routes packet paths between nodes so that they cross a partition wall only when they have to.
//!
//! A path across a wall suggests that traffic gets through. So a path between the two sides crosses the wall once, and
//! a path within one side never does. A path depends only on its endpoints, so that a packet stays on it.

use super::contour;
use super::geometry::{Chord, Point};
use super::label_layout::LabelLayout;
use super::network_rules::PartitionLine;
use super::packet_path::{PacketPath, Polyline};
use slotlab_common::primitives::order::Arrange;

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
        let plain = Chord::new(from, to, self.center);
        if self.walls.is_empty() {
            return PacketPath::Curve(plain);
        }
        // A chord that grazes a wall may still cross it twice. It is then bent more, or the other way.
        let middle = from.lerp(to, 0.5);
        let others = [3.0, 6.0, -2.0, 0.0, -5.0, 10.0]
            .map(|pull| Chord::new(from, to, middle.lerp(self.center, pull)));
        let mut ways = [plain].into_iter().chain(others).map(|chord| self.along_walls(chord));
        ways.find(|way| self.crossings(way) <= self.walls.len())
            .unwrap_or_else(|| self.along_walls(plain))
    }

    fn along_walls(&self, plain: Chord) -> PacketPath {
        let at = |nth| plain.at(f64::from(nth) / f64::from(CURVE_SEGMENTS));
        let mut points: Vec<Point> = (0..=CURVE_SEGMENTS).map(at).collect();
        let mut led = false;
        for line in self.walls.iter().flat_map(|wall| &wall.lines) {
            let crossings = crossings(&points, line);
            // With an odd number of crossings the last one stays, because it leads to the other side.
            if let [first, .., last] = &crossings[..crossings.len() / 2 * 2] {
                let along = detour(line, first, last, points[first.after.0]);
                points.splice(first.after.0 + 1..=last.after.0, along);
                led = true;
            }
        }
        if led {
            PacketPath::Detour(Polyline::new(contour::smooth_points(&points, 3)))
        } else {
            PacketPath::Curve(plain)
        }
    }

    /// The fraction of a path at which it first meets a wall.
    pub fn first_crossing(&self, way: &PacketPath) -> Option<f64> {
        self.crossing_segments(way).into_iter().min().map(|nth| nth as f64 / FINE_SEGMENTS as f64)
    }

    /// The number of times that a path crosses a wall.
    pub fn crossings(&self, way: &PacketPath) -> usize {
        self.crossing_segments(way).len()
    }

    /// The indexes of the path's segments, out of `FINE_SEGMENTS`, that cross a wall.
    fn crossing_segments(&self, way: &PacketPath) -> Vec<usize> {
        let points: Vec<Point> =
            (0..=FINE_SEGMENTS).map(|nth| way.at(nth as f64 / FINE_SEGMENTS as f64)).collect();
        let lines = self.walls.iter().flat_map(|wall| &wall.lines);
        lines.flat_map(|line| crossings(&points, line)).map(|met| met.after.0).collect()
    }
}

/// The crossings of two polylines, in their order along `way`.
fn crossings(way: &[Point], line: &[Point]) -> Vec<Crossing> {
    let mut found = Vec::new();
    for (nth, part) in way.windows(2).enumerate() {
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
    let (way, wall) = ((b.x - a.x, b.y - a.y), (d.x - c.x, d.y - c.y));
    let across = way.0 * wall.1 - way.1 * wall.0;
    let off = (c.x - a.x, c.y - a.y);
    let on_way = (off.0 * wall.1 - off.1 * wall.0) / across;
    let on_wall = (off.0 * way.1 - off.1 * way.0) / across;
    let both = (0.0..1.0).contains(&on_way) && (0.0..1.0).contains(&on_wall);
    (across != 0.0 && both).then_some(on_way)
}

/// The points of a detour along a wall from one crossing to another, on the side of `inner`.
fn detour(line: &[Point], first: &Crossing, last: &Crossing, inner: Point) -> Vec<Point> {
    let (one, other) = (first.after.1, last.after.1);
    let (low, high) = (one.min(other), one.max(other));
    let (mut middle, mut falls) = (line[low + 1..=high].to_vec(), other < one);
    // If the wall is a loop, the other direction may be shorter.
    if line.first() == line.last() && line.len() < 2 * middle.len() {
        (middle, falls) = ([&line[high + 1..], &line[1..=low]].concat(), !falls);
    }
    if falls {
        middle.reverse();
    }
    let path = [&[first.at][..], &middle, &[last.at]].concat();
    let side =
        |a: Point, b: Point, at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    let right = 0.0 < side(path[0], path[1], inner);
    let aside = |nth: usize| {
        let (a, b) = (path[nth.saturating_sub(1)], path[(nth + 1).min(path.len() - 1)]);
        let length = a.distance(b).max(0.1);
        let off = if right { WALL_OFFSET } else { -WALL_OFFSET } / length;
        Point { x: path[nth].x - (b.y - a.y) * off, y: path[nth].y + (b.x - a.x) * off }
    };
    (0..path.len()).map(aside).collect()
}
