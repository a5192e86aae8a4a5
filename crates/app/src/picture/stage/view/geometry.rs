//! Geometry and SVG paths for the ring: arcs, bands, curved lines between nodes, and convex hulls.
//!
//! Angles are in degrees, 0 at the top, clockwise, as slots run. Coordinates are pixels; the drawing
//! is never scaled.

use slotlab_ui_protocol::view::point::Point;

/// An arc around `center` from one angle clockwise to another (a whole circle takes two).
pub fn arc(center: Point, radius: f64, from: f64, to: f64) -> String {
    if to - from >= 359.9 {
        let (a, b) = (center.polar(from, radius), center.polar(from + 180.0, radius));
        return format!(
            "M{0}A{r:.1} {r:.1} 0 0 1 {1}A{r:.1} {r:.1} 0 0 1 {0}",
            a.svg(),
            b.svg(),
            // The ends are rounded. SVG enlarges a radius that is too small for them, but a larger one gives a lens.
            r = radius - 0.1
        );
    }
    let large = u8::from(to - from > 180.0);
    let (start, end) = (center.polar(from, radius), center.polar(to, radius));
    format!("M{}A{radius:.1} {radius:.1} 0 {large} 1 {}", start.svg(), end.svg())
}

/// Like `arc`, but drawn counterclockwise, so that text along it is upright in the lower half of the ring.
pub(crate) fn arc_back(center: Point, radius: f64, from: f64, to: f64) -> String {
    let large = u8::from(to - from > 180.0);
    let (start, end) = (center.polar(to, radius), center.polar(from, radius));
    format!("M{}A{radius:.1} {radius:.1} 0 {large} 0 {}", start.svg(), end.svg())
}

/// The outline of a part of a band that reaches `half` to either side of `radius`.
pub(crate) fn band(center: Point, radius: f64, half: f64, (from, to): (f64, f64)) -> String {
    let outer = arc(center, radius + half, from, to);
    let inner = arc_back(center, radius - half, from, to);
    format!("{outer}L{}Z", &inner[1..])
}

/// A quadratic Bézier curve between two nodes, along which packets travel.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Chord {
    from: Point,
    bend: Point,
    to: Point,
}

impl Chord {
    /// The curve bends to its right, so that the two directions between a pair do not overlap. It also bends a little
    /// towards `center`, so that curves between neighbours stay clear of the ring.
    pub fn new(from: Point, to: Point, center: Point) -> Chord {
        let middle = from.lerp(to, 0.5).lerp(center, 0.18);
        let side = Point { x: from.y - to.y, y: to.x - from.x };
        let bend = Point { x: middle.x + side.x * 0.08, y: middle.y + side.y * 0.08 };
        Chord::through(from, bend, to).around(center)
    }
    pub(crate) fn through(from: Point, bend: Point, to: Point) -> Chord {
        Chord { from, bend, to }
    }
    /// The curve bent outwards as far as it takes to pass the client in `center`.
    pub(crate) fn around(self, center: Point) -> Chord {
        let clearance = 0.36 * self.from.distance(center).min(self.to.distance(center));
        let middle = self.at(0.5);
        let distance = middle.distance(center);
        if clearance <= distance || distance < 0.1 {
            return self;
        }
        // The middle of the curve moves half as far as its control point.
        let by = 2.0 * (clearance / distance - 1.0);
        let bend = Point {
            x: self.bend.x + (middle.x - center.x) * by,
            y: self.bend.y + (middle.y - center.y) * by,
        };
        Chord { bend, ..self }
    }
    /// The curve shortened at both ends by these distances, to leave out the parts under the nodes' discs.
    #[must_use]
    pub fn trimmed(self, at_start: f64, at_end: f64) -> Chord {
        let from = self.from.step_to(self.bend, at_start);
        let to = self.to.step_to(self.bend, at_end);
        Chord { from, bend: self.bend, to }
    }
    /// The point at the fraction `share` of the curve.
    pub fn at(&self, share: f64) -> Point {
        let (a, b) = (self.from.lerp(self.bend, share), self.bend.lerp(self.to, share));
        a.lerp(b, share)
    }
    /// The direction at the fraction `share` of the curve, in degrees clockwise from the right.
    pub fn direction(&self, share: f64) -> f64 {
        let (a, b) = (self.from.lerp(self.bend, share), self.bend.lerp(self.to, share));
        (b.y - a.y).atan2(b.x - a.x).to_degrees()
    }
    /// The SVG path of the whole curve.
    pub fn path(&self) -> String {
        format!("M{}Q{} {}", self.from.svg(), self.bend.svg(), self.to.svg())
    }
    /// The SVG paths of the parts before and after the fraction `share`.
    pub fn split(&self, share: f64) -> (String, String) {
        let bend_behind = self.from.lerp(self.bend, share);
        let bend_ahead = self.bend.lerp(self.to, share);
        let here = self.at(share);
        let part = |a: Point, b: Point, c: Point| format!("M{}Q{} {}", a.svg(), b.svg(), c.svg());
        (part(self.from, bend_behind, here), part(here, bend_ahead, self.to))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slot_zero_is_at_the_top_and_slots_run_clockwise() {
        let center = Point { x: 100.0, y: 100.0 };
        assert_eq!(center.polar(0.0, 50.0).svg(), "100.0 50.0");
        assert_eq!(center.polar(90.0, 50.0).svg(), "150.0 100.0");
        assert_eq!(center.polar(180.0, 50.0).svg(), "100.0 150.0");
    }

    #[test]
    fn the_two_directions_between_a_pair_are_two_lines() {
        let (a, b) = (Point { x: 0.0, y: 0.0 }, Point { x: 100.0, y: 0.0 });
        let center = Point { x: 50.0, y: 0.0 };
        let there = Chord::new(a, b, center).at(0.5);
        let back = Chord::new(b, a, center).at(0.5);
        assert!(there.distance(back) > 5.0, "{there:?} {back:?}");
    }
}
