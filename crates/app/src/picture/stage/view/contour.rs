//! Traces the zero contour of a scalar field (marching squares), to draw the boundary between two groups of nodes.
//!
//! The field is sampled on a grid, and the line passes between neighbouring samples of opposite sign. The caller
//! defines the field from the nodes' positions.

use slotlab_ui_protocol::view::point::Point;
use std::collections::BTreeMap;
use std::fmt::Write;

/// An edge of the grid: from the point in this column and row to the right, or down.
type Edge = (i32, i32, bool);

/// The sampling grid.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Grid {
    /// The width and height, in pixels from the origin.
    pub size: (f64, f64),
    /// The margin that is also sampled beyond all four edges, in pixels.
    pub margin: f64,
    /// The side of a grid cell, in pixels. Finer details are missed.
    pub cell_size: f64,
}

/// Lines along which `field` is zero.
pub(crate) fn lines(grid: Grid, field: &dyn Fn(Point) -> Option<f64>) -> Vec<Vec<Point>> {
    let Grid { size, margin, cell_size } = grid;
    let count = |size: f64| ((size + 2.0 * margin) / cell_size).ceil() as i32;
    let (columns, rows) = (count(size.0), count(size.1));
    let coordinate = |nth: i32| f64::from(nth) * cell_size - margin;
    let corner = |x: i32, y: i32| Point { x: coordinate(x), y: coordinate(y) };
    let mut samples: BTreeMap<(i32, i32), Option<f64>> = BTreeMap::new();
    for y in 0..=rows {
        for x in 0..=columns {
            samples.insert((x, y), field(corner(x, y)));
        }
    }
    let at = |x: i32, y: i32| samples.get(&(x, y)).copied().flatten();
    // Where the line crosses an edge.
    let crossing = |edge: Edge| -> Option<Point> {
        let (x, y, is_horizontal) = edge;
        let end = if is_horizontal { (x + 1, y) } else { (x, y + 1) };
        let (a, b) = (at(x, y)?, at(end.0, end.1)?);
        ((a < 0.0) != (b < 0.0)).then(|| corner(x, y).lerp(corner(end.0, end.1), a / (a - b)))
    };
    let mut neighbours: BTreeMap<Edge, Vec<Edge>> = BTreeMap::new();
    for y in 0..rows {
        for x in 0..columns {
            let around = [(x, y, true), (x + 1, y, false), (x, y + 1, true), (x, y, false)];
            let crossed: Vec<Edge> =
                around.into_iter().filter(|edge| crossing(*edge).is_some()).collect();
            for pair in crossed.as_chunks::<2>().0 {
                neighbours.entry(pair[0]).or_default().push(pair[1]);
                neighbours.entry(pair[1]).or_default().push(pair[0]);
            }
        }
    }
    let to_points = |edges: Vec<Edge>| edges.into_iter().filter_map(&crossing).collect();
    trace(neighbours).into_iter().map(to_points).collect()
}

/// The edges in the order in which lines go through them: first lines with ends, then loops.
fn trace(mut neighbours: BTreeMap<Edge, Vec<Edge>>) -> Vec<Vec<Edge>> {
    let mut lines = Vec::new();
    for only_open_lines in [true, false] {
        while let Some(start) = neighbours
            .iter()
            .find(|(_, to)| !only_open_lines || to.len() == 1)
            .map(|(edge, _)| *edge)
        {
            let mut line = vec![start];
            let mut current = start;
            while let Some(to) = neighbours.get_mut(&current).and_then(Vec::pop) {
                if let Some(back) = neighbours.get_mut(&to) {
                    back.retain(|edge| *edge != current);
                }
                line.push(to);
                current = to;
            }
            neighbours.retain(|_, to| !to.is_empty());
            lines.push(line);
        }
    }
    lines
}

/// An SVG path through the points with rounded corners. It is closed if the first and last points are equal.
pub(crate) fn smooth(points: &[Point]) -> String {
    let [first, second, .., last] = points else { return String::new() };
    let is_closed = first == last;
    let begin = if is_closed { first.lerp(*second, 0.5) } else { *first };
    let mut path = format!("M{}", begin.svg());
    for pair in points[1..].windows(2) {
        let _ = write!(path, "Q{} {}", pair[0].svg(), pair[0].lerp(pair[1], 0.5).svg());
    }
    let _ = if is_closed {
        write!(path, "Q{} {}Z", last.svg(), begin.svg())
    } else {
        write!(path, "L{}", last.svg())
    };
    path
}

/// Smooths the points by moving each towards the midpoint of its neighbours, in `times` passes.
pub(crate) fn smooth_points(points: &[Point], times: usize) -> Vec<Point> {
    let mut points = points.to_vec();
    // Wrap a closed line around, so that no corner remains where its ends meet.
    let is_closed = points.first() == points.last() && 2 * times + 1 < points.len();
    if is_closed {
        points.extend_from_within(1..=2 * times);
    }
    for _ in 0..times {
        let before = points.clone();
        for (nth, three) in before.windows(3).enumerate() {
            points[nth + 1] = three[1].lerp(three[0].lerp(three[2], 0.5), 0.5);
        }
    }
    if is_closed { points[times..points.len() - times].to_vec() } else { points }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn grid(width: f64, height: f64) -> Grid {
        Grid { size: (width, height), margin: 0.0, cell_size: 14.0 }
    }

    #[test]
    fn the_line_runs_where_the_field_changes_its_sign() {
        let found = lines(grid(200.0, 100.0), &|at| Some(at.x - 75.0));
        assert_eq!(found.len(), 1);
        assert!(found[0].iter().all(|at| (at.x - 75.0).abs() < 0.1), "{found:?}");
        assert!(found[0].len() > 6);
    }

    #[test]
    fn an_enclosed_side_has_a_line_that_closes() {
        let center = Point { x: 100.0, y: 100.0 };
        let found = lines(grid(200.0, 200.0), &|at| Some(at.distance(center) - 50.0));
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].first(), found[0].last());
    }
}
