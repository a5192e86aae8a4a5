//! The paths along which packets are drawn: a simple curve, or a polyline that leads around a partition wall.

use super::contour::smooth;
use super::geometry::Chord;
use slotlab_ui_protocol::view::point::Point;

/// The path of a packet from one node to another.
#[derive(Clone, PartialEq, Debug)]
pub enum PacketPath {
    /// A simple curve, when nothing is in the way.
    Curve(Chord),
    /// A polyline around an obstacle.
    Detour(Polyline),
}

/// A polyline.
#[derive(Clone, PartialEq, Debug)]
pub struct Polyline {
    points: Vec<Point>,
}

impl PacketPath {
    /// The path shortened at both ends by these distances in pixels, to leave out the parts under the nodes' discs.
    #[must_use]
    pub fn trimmed(self, at_start: f64, at_end: f64) -> PacketPath {
        match self {
            PacketPath::Curve(chord) => PacketPath::Curve(chord.trimmed(at_start, at_end)),
            PacketPath::Detour(polyline) => PacketPath::Detour(polyline.trimmed(at_start, at_end)),
        }
    }
    /// The point at the fraction `share` of the path.
    pub fn at(&self, share: f64) -> Point {
        match self {
            PacketPath::Curve(chord) => chord.at(share),
            PacketPath::Detour(polyline) => polyline.locate(share).0,
        }
    }
    /// The direction at the fraction `share` of the path, in degrees clockwise from the right.
    pub fn direction(&self, share: f64) -> f64 {
        match self {
            PacketPath::Curve(chord) => chord.direction(share),
            PacketPath::Detour(polyline) => polyline.direction(share),
        }
    }
    /// The SVG path data of the whole path.
    pub fn path(&self) -> String {
        match self {
            PacketPath::Curve(chord) => chord.path(),
            PacketPath::Detour(polyline) => line(&polyline.points),
        }
    }
    /// The SVG path data of the parts before and after the fraction `share`.
    pub fn split(&self, share: f64) -> (String, String) {
        match self {
            PacketPath::Curve(chord) => chord.split(share),
            PacketPath::Detour(polyline) => {
                let (here, next) = polyline.locate(share);
                let (behind, ahead) = polyline.points.split_at(next);
                (line(&[behind, &[here]].concat()), line(&[&[here], ahead].concat()))
            }
        }
    }
}

impl Polyline {
    /// A polyline through these points, of which there must be at least two.
    pub fn new(points: Vec<Point>) -> Polyline {
        debug_assert!(2 <= points.len(), "a polyline has two ends");
        Polyline { points }
    }

    fn length(&self) -> f64 {
        self.points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
    }

    /// The point at the fraction `share` of the length, and the index of the next vertex.
    fn locate(&self, share: f64) -> (Point, usize) {
        let mut remaining = share.clamp(0.0, 1.0) * self.length();
        for (nth, pair) in self.points.windows(2).enumerate() {
            let segment_length = pair[0].distance(pair[1]);
            if remaining <= segment_length {
                return (pair[0].step_to(pair[1], remaining), nth + 1);
            }
            remaining -= segment_length;
        }
        let last = self.points.len() - 1;
        (self.points[last], last)
    }

    fn direction(&self, share: f64) -> f64 {
        let next = self.locate(share).1;
        let (a, b) = (self.points[next - 1], self.points[next]);
        (b.y - a.y).atan2(b.x - a.x).to_degrees()
    }

    fn trimmed(self, at_start: f64, at_end: f64) -> Polyline {
        let length = self.length().max(f64::MIN_POSITIVE);
        // If the discs touch, only the midpoint is left.
        let (start, end) = (at_start / length, 1.0 - at_end / length);
        let (start, end) = if start < end { (start, end) } else { (0.5, 0.5) };
        let ((first, next), (last, after)) = (self.locate(start), self.locate(end));
        let between = self.points.get(next..after).unwrap_or_default();
        Polyline { points: [&[first], between, &[last]].concat() }
    }
}

fn line(points: &[Point]) -> String {
    match points {
        [from, to] => format!("M{}L{}", from.svg(), to.svg()),
        _ => smooth(points),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_polyline_is_measured_by_length_and_split_at_the_packet() {
        let at = |x, y| Point { x, y };
        let way =
            PacketPath::Detour(Polyline::new(vec![at(0.0, 0.0), at(100.0, 0.0), at(100.0, 100.0)]));
        assert_eq!(way.at(0.25), at(50.0, 0.0));
        assert_eq!((way.at(0.75), way.direction(0.75)), (at(100.0, 50.0), 90.0));
        assert_eq!(way.split(0.25).0, "M0.0 0.0L50.0 0.0");
        let trimmed = way.trimmed(10.0, 20.0);
        assert_eq!((trimmed.at(0.0), trimmed.at(1.0)), (at(10.0, 0.0), at(100.0, 80.0)));
    }
}
