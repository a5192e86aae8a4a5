//! Finds room for a label beside a line.

use crate::picture::stage::view::label_layout::LabelPosition;
use slotlab_ui_protocol::view::labels::Anchor;
use slotlab_ui_protocol::view::point::Point;

/// The point that is `by` pixels to the right of the way from `from` to `to`, measured from `at`.
pub(super) fn offset_right(at: Point, (from, to): (Point, Point), by: f64) -> Point {
    let length = from.distance(to).max(0.1);
    Point { x: at.x - (to.y - from.y) / length * by, y: at.y + (to.x - from.x) / length * by }
}

/// Positions for a label of this size to the right of a line, or to its left if `side` is -1. The nearest come first.
pub(super) fn label_positions(
    line: (Point, Point),
    side: f64,
    gap: f64,
    (width, height): (f64, f64),
) -> Vec<LabelPosition> {
    let normal = offset_right(Point::default(), line, 1.0);
    let reach = gap + (normal.x.abs() * width + normal.y.abs() * height) / 2.0;
    let position = |(farther, fraction): (f64, f64)| LabelPosition {
        at: offset_right(line.0.lerp(line.1, fraction), line, side * (reach + farther)),
        anchor: Anchor::Middle,
        anchor_y: 0.5,
    };
    let fractions = [0.5, 0.62, 0.38, 0.75, 0.25, 0.88, 0.12];
    [0.0, 8.0, 18.0, 30.0]
        .into_iter()
        .flat_map(|farther| fractions.map(|fraction| position((farther, fraction))))
        .collect()
}
