//! Points on the stage and their geometry. Lengths are pixels; angles are degrees, from 0 at the top and clockwise like
//! the slots.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Slot;

/// A place on the stage, in pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Downwards.
    pub y: f64,
}

impl Point {
    /// The point `distance` from `self` in the direction of `angle`.
    #[must_use]
    pub fn polar(self, angle: f64, distance: f64) -> Point {
        let radians = angle.to_radians();
        Point { x: self.x + distance * radians.sin(), y: self.y - distance * radians.cos() }
    }
    /// The point `share` of the way from `self` to `other`.
    #[must_use]
    pub fn lerp(self, other: Point, share: f64) -> Point {
        Point { x: self.x + (other.x - self.x) * share, y: self.y + (other.y - self.y) * share }
    }
    /// How far `other` is, in pixels.
    pub fn distance(self, other: Point) -> f64 {
        // `hypot` guards against overflow, which cannot occur on a stage, and takes twenty times as long.
        let (x, y) = (other.x - self.x, other.y - self.y);
        (x * x + y * y).sqrt()
    }
    /// The point at a distance of `pixels` from `self` towards `other`.
    #[must_use]
    pub fn step_to(self, other: Point, pixels: f64) -> Point {
        let distance = self.distance(other);
        if distance == 0.0 { self } else { self.lerp(other, pixels / distance) }
    }
    /// The point as `x y`, for SVG path data.
    pub fn svg(self) -> String {
        format!("{:.1} {:.1}", self.x, self.y)
    }
    /// `translate(x y)`.
    pub fn translate(self) -> String {
        format!("translate({:.1} {:.1})", self.x, self.y)
    }
}

/// A slot's angle: the left edge of its part of the ring.
pub fn angle_of(slot: u16) -> f64 {
    f64::from(slot) * 360.0 / f64::from(Slot::COUNT)
}
