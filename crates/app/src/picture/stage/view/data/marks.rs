//! The path data of dots and bars.

use slotlab_ui_protocol::view::data::KeyMark;
use slotlab_ui_protocol::view::point::Point;

/// A dot's shape, relative to its centre.
pub(super) fn outline(mark: KeyMark, radius: f64) -> String {
    let rounded = |share: f64| (radius * share * 10.0).round() / 10.0;
    let circle = |r: f64| format!("m-{r} 0a{r} {r} 0 1 0 {0} 0a{r} {r} 0 1 0-{0} 0", 2.0 * r);
    match mark {
        KeyMark::Served => circle(rounded(1.0)),
        KeyMark::Unavailable | KeyMark::Preview => circle(rounded(0.88)),
        KeyMark::Moved => format!("m-{0} 0l{0}-{0} {0} {0}-{0} {0}z", rounded(1.3)),
        KeyMark::Lost => {
            format!("m-{0}-{0}l{1} {1}m0-{1}l-{1} {1}", rounded(0.85), 2.0 * rounded(0.85))
        }
    }
}

pub(crate) fn dot(mark: KeyMark, at: Point, radius: f64) -> String {
    format!("M{}{}", at.svg(), outline(mark, radius))
}

/// A bar between two points. That of lost keys is crossed, and that of moved keys has pointed ends.
pub(super) fn bar(mark: KeyMark, from: Point, to: Point, width: f64) -> String {
    let length = from.distance(to).max(0.1);
    let (x, y) = ((to.y - from.y) / length * width / 2.0, (from.x - to.x) / length * width / 2.0);
    let sides = |share: f64| {
        let at = from.lerp(to, share);
        [1.0, -1.0].map(|side| Point { x: at.x + side * x, y: at.y + side * y }.svg())
    };
    if mark == KeyMark::Moved {
        let point = (width / length).min(0.5);
        let ([a, b], [c, d]) = (sides(point), sides(1.0 - point));
        return format!("M{} {a} {c} {} {d} {b}z", from.svg(), to.svg());
    }
    let ([a, b], [c, d]) = (sides(0.0), sides(1.0));
    let mut path = format!("M{a} {c} {d} {b}z");
    if mark == KeyMark::Lost {
        let crosses = (length / 12.0).ceil() as u32;
        for cross in 0..crosses {
            let [[a, b], [c, d]] =
                [cross, cross + 1].map(|it| sides(f64::from(it) / f64::from(crosses)));
            path += &format!("M{a} {d}M{b} {c}");
        }
    }
    path
}
