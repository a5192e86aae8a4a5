//! Computes the shape of the boundary line between the two sides of a network partition.
//!
//! The line stays as far from both sides as it can. If other nodes stand between the isolated ones, that would give
//! several separate lines. It then follows the isolated nodes and free corridors between them closely, so that they
//! read as one group. The caller draws what the partition blocks, and its labels.

use super::contour;
use super::contour::Grid;
use super::geometry::Point;
use super::layout::{Layout, Ring, Seat};
use crate::primitives::order::Arrange;

/// The boundary line around a subset of the nodes.
pub(crate) struct PartitionBoundary<'a> {
    layout: &'a Layout,
    /// Whether each seat is inside.
    inside: &'a [bool],
    /// Its lines, the longest first.
    pub(crate) lines: Vec<Vec<Point>>,
    /// Set if the line follows the group closely.
    close: Option<TightOutline>,
}

/// The parameters of a boundary that follows a group closely.
struct TightOutline {
    /// The corridors that connect the nodes of the group.
    ways: Vec<Segment>,
    /// The line's distance from the nodes and corridors, in pixels.
    off: f64,
}

/// A straight line segment.
type Segment = (Point, Point);

/// The minimum and maximum distance between a group and its boundary, in pixels.
const OFF: (f64, f64) = (14.0, 24.0);
/// How round the line is, in pixels.
const ROUND: f64 = 14.0;

impl<'a> PartitionBoundary<'a> {
    /// Computes the boundary for a stage of this size in pixels.
    pub(crate) fn new(
        layout: &'a Layout,
        inside: &'a [bool],
        size: (f64, f64),
    ) -> PartitionBoundary<'a> {
        let far = PartitionBoundary { layout, inside, lines: Vec::new(), close: None }.drawn(size);
        if far.lines.len() < 2 {
            return far;
        }
        let off = (layout.ring.radius * 0.11).clamp(OFF.0, OFF.1);
        let close = Some(TightOutline { ways: ways(layout, inside), off });
        let close = PartitionBoundary { layout, inside, lines: Vec::new(), close }.drawn(size);
        if close.lines.len() < far.lines.len() { close } else { far }
    }

    fn drawn(mut self, size: (f64, f64)) -> PartitionBoundary<'a> {
        // On a small stage nodes stand at the edge, so a loop may leave the stage and come back.
        let beyond = self.close.as_ref().map_or(0.0, |close| 2.0 * close.off);
        let square = if 0.0 < beyond && self.layout.ring.radius < 150.0 { 7.0 } else { 14.0 };
        let grid = Grid { size, beyond, square };
        let mut lines = contour::lines(grid, &|at| self.value(at));
        lines.retain(|line| 2 < line.len());
        lines.arrange_by(|line| std::cmp::Reverse(line.len()));
        self.lines = lines.iter().map(|line| contour::smooth_points(line, 3)).collect();
        self
    }

    /// Whether a point is on the inner side.
    pub(crate) fn holds(&self, at: Point) -> bool {
        self.value(at).is_some_and(|value| value < 0.0)
    }
    /// How far a sign at the fence may reach to both sides, in pixels.
    pub(crate) fn room(&self) -> f64 {
        self.close.as_ref().map_or(44.0, |close| close.off * 0.9)
    }

    /// The nodes that the line follows closely: each one's centre, and a radius in pixels that reaches beyond the line.
    pub(crate) fn rounds(&self) -> Vec<(Point, f64)> {
        let Some(close) = &self.close else { return Vec::new() };
        let inside = self.layout.seats.iter().zip(self.inside).filter(|(_, inside)| **inside);
        inside.map(|(seat, _)| (seat.at, seat.radius + close.off + 6.0)).collect()
    }

    /// The field whose zero contour is the boundary. It is negative inside, and `None` where no line is needed.
    fn value(&self, at: Point) -> Option<f64> {
        let ring = &self.layout.ring;
        let rim = ring.radius + ring.out + ring.replica + 24.0;
        if self.close.is_none() && rim < ring.center.distance(at) {
            return None;
        }
        let pull = |off: f64| (-off / ROUND).exp();
        let (mut near, mut far) = (0.0, 0.0);
        for (seat, inside) in self.layout.seats.iter().zip(self.inside) {
            let side = if *inside { &mut near } else { &mut far };
            *side += pull(seat.at.distance(at) - seat.radius);
        }
        if let Some(close) = &self.close {
            near += close
                .ways
                .iter()
                .map(|way| pull(distance_to_segment(*way, at)))
                .fold(0.0, f64::max);
            far += pull(close.off);
        }
        Some(f64::ln(far) - f64::ln(near)).filter(|value| value.is_finite())
    }
}

/// The distance from a point to a segment, in pixels.
fn distance_to_segment((a, b): Segment, at: Point) -> f64 {
    let (x, y) = (b.x - a.x, b.y - a.y);
    let along = ((at.x - a.x) * x + (at.y - a.y) * y) / (x * x + y * y).max(1.0);
    a.toward(b, along.clamp(0.0, 1.0)).distance(at)
}

/// The shortest unobstructed corridors that connect all the inner nodes.
fn ways(layout: &Layout, inside: &[bool]) -> Vec<Segment> {
    let side = |which: bool| {
        let seats = layout.seats.iter().zip(inside);
        seats.filter(move |(_, inside)| **inside == which).map(|(seat, _)| seat)
    };
    let (group, others): (Vec<&Seat>, Vec<&Seat>) = (side(true).collect(), side(false).collect());
    // Kruskal's algorithm: take the corridors from the shortest on, if they join two groups that are not connected yet.
    let pairs = (0..group.len()).flat_map(|a| (0..a).map(move |b| (a, b)));
    let found = pairs.filter_map(|(a, b)| {
        let ways = way(&layout.ring, group[a].at, group[b].at, &others)?;
        Some((length(&ways), (a, b), ways))
    });
    let mut found: Vec<_> = found.collect();
    found.arrange(|a, b| a.0.total_cmp(&b.0));
    let mut parts: Vec<usize> = (0..group.len()).collect();
    let mut taken = Vec::new();
    for (_, (a, b), ways) in found {
        let (one, other) = (parts[a], parts[b]);
        if one != other {
            parts.iter_mut().filter(|part| **part == one).for_each(|part| *part = other);
            taken.extend(ways);
        }
    }
    taken
}

fn length(ways: &[Segment]) -> f64 {
    ways.iter().map(|(a, b)| a.distance(*b)).sum()
}

/// The shortest corridor between two nodes that avoids `others`: straight, or with one bend inside the ring.
fn way(ring: &Ring, from: Point, to: Point, others: &[&Seat]) -> Option<Vec<Segment>> {
    let clear = (ring.radius * 0.07).clamp(8.0, 16.0);
    let free = |way: &Segment| {
        others.iter().all(|seat| seat.radius + clear < distance_to_segment(*way, seat.at))
    };
    let around = (0..12).map(|hour| ring.center.polar(f64::from(hour) * 30.0, ring.radius * 0.6));
    let bent = around.chain([ring.center]).map(|over| vec![(from, over), (over, to)]);
    let ways = [vec![(from, to)]].into_iter().chain(bent);
    let free = ways.filter(|ways| ways.iter().all(free));
    free.min_by(|a, b| length(a).total_cmp(&length(b)))
}
