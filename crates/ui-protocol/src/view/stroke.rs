//! A line that was drawn across the stage with a pointer or a finger: whom it puts on its other side.

use crate::shapes::spec::ContainerIx;
use crate::view::curve::Point;
use crate::view::stage::{Seated, Stage};

/// Who is behind a line that was drawn across the stage: those within it if it closes, else the fewer of
/// the two sides.
pub fn behind(stage: &Stage, line: &[Point]) -> Vec<ContainerIx> {
    /// Farther than any stage, in pixels.
    const FAR: f64 = 100_000.0;
    let [first, .., last] = line else { return Vec::new() };
    let length: f64 = line.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let closes = first.distance(*last) < length * 0.35;
    let mut line = line.to_vec();
    if closes {
        line.push(*first);
    } else {
        // An open line goes on to the edge in the direction that it has at its ends.
        let near = (line.len() / 5).max(1);
        let (start, end) = (line[near], line[line.len() - 1 - near]);
        line.insert(0, start.step_to(*first, FAR));
        line.push(end.step_to(*last, FAR));
    }
    let outside = Point { x: -FAR * 0.71, y: -FAR * 0.37 };
    let crossings = |at: Point| line.windows(2).filter(|pair| cross(outside, at, pair)).count();
    let (within, without): (Vec<&Seated>, Vec<&Seated>) =
        stage.seats.iter().partition(|(_, at, _)| crossings(*at) % 2 == 1);
    let behind = if closes || within.len() <= without.len() { within } else { without };
    behind.into_iter().map(|(ix, ..)| *ix).collect()
}

/// Whether the line from `a` to `b` crosses this piece of another.
fn cross(a: Point, b: Point, piece: &[Point]) -> bool {
    let [c, d] = *piece else { return false };
    let left =
        |a: Point, b: Point, c: Point| 0.0 < (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
    left(a, b, c) != left(a, b, d) && left(c, d, a) != left(c, d, b)
}
