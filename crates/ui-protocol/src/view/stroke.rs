//! Determines which nodes a freehand line across the stage cuts off, for drawing a partition.

use crate::view::point::Point;
use crate::view::stage::{NodePlacement, Stage};
use slotlab_common::model::spec::ContainerIx;

/// The nodes behind a freehand line: those inside it if it is closed, and otherwise those on the side with fewer nodes.
pub fn nodes_behind(stage: &Stage, line: &[Point]) -> Vec<ContainerIx> {
    /// Farther than any stage, in pixels.
    const FAR: f64 = 100_000.0;
    let [first, .., last] = line else { return Vec::new() };
    let length: f64 = line.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let is_closed = first.distance(*last) < length * 0.35;
    let mut line = line.to_vec();
    if is_closed {
        line.push(*first);
    } else {
        // Extend an open line beyond the stage, in the direction that it has at each end.
        let end_span = (line.len() / 5).max(1);
        let (start, end) = (line[end_span], line[line.len() - 1 - end_span]);
        line.insert(0, start.step_to(*first, FAR));
        line.push(end.step_to(*last, FAR));
    }
    let outside = Point { x: -FAR * 0.71, y: -FAR * 0.37 };
    let crossings =
        |at: Point| line.windows(2).filter(|pair| segments_intersect(outside, at, pair)).count();
    let (odd_side, even_side): (Vec<&NodePlacement>, Vec<&NodePlacement>) =
        stage.positions.iter().partition(|(_, at, _)| crossings(*at) % 2 == 1);
    let behind = if is_closed || odd_side.len() <= even_side.len() { odd_side } else { even_side };
    behind.into_iter().map(|(ix, ..)| *ix).collect()
}

/// Whether the segment from `a` to `b` crosses the segment `piece`.
fn segments_intersect(a: Point, b: Point, piece: &[Point]) -> bool {
    let [c, d] = *piece else { return false };
    let is_left_of =
        |a: Point, b: Point, c: Point| 0.0 < (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
    is_left_of(a, b, c) != is_left_of(a, b, d) && is_left_of(c, d, a) != is_left_of(c, d, b)
}
