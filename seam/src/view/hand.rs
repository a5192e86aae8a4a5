//! Slots in hand: where they can be taken, and where dropped.

use crate::msg::Msg;
use crate::msg::handful::SlotsMsg;
use crate::shapes::spec::ContainerIx;
use crate::view::curve::{Point, angle_of};
use crate::view::stage::Stage;
use serde::{Deserialize, Serialize};

/// Slots in hand.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Hand {
    /// They on the ring.
    pub path: String,
    /// What they are, and where they go: said while they are carried.
    pub says: String,
    /// The card, unless a pointer carries them.
    pub card: Option<MoveCard>,
}

/// The card that asks where they go.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MoveCard {
    /// `Slots 2400–2899`, or a key.
    pub title: String,
    /// Whose they are.
    pub sub: String,
    /// What comes of it, or why they cannot go.
    pub says: String,
    /// The masters that can have them.
    pub takers: Vec<(String, Msg)>,
    /// A piece or all of them: what each is called, whether it is so, and what makes it so.
    pub much: Vec<(String, bool, Msg)>,
    /// Its upper left corner, in pixels of the stage.
    pub at: (f64, f64),
}

/// Where slots can be taken.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grip {
    /// The slot there.
    pub slot: u16,
    /// The key there, if there is one.
    pub key: Option<String>,
}

impl Grip {
    /// Takes them: with a pointer, or to be asked where they go.
    pub fn take(self, carried: bool) -> Msg {
        Msg::Slots(SlotsMsg::Take { at: self.slot, key: self.key, carried })
    }
}

impl Stage {
    /// What can be taken at a point of the ring; nothing from under a node.
    pub fn grip_at(&self, at: Point) -> Option<Grip> {
        /// As near to a key, and to the band's edge, a finger means it, in pixels.
        const NEAR: f64 = 10.0;
        let ring = &self.ring;
        let off = at.distance(ring.center) - ring.radius;
        let covered = self.discs.iter().any(|disc| disc.at.distance(at) < disc.radius + 2.0);
        if ring.band / 2.0 + NEAR < off.abs() || covered {
            return None;
        }
        let degrees = (at.x - ring.center.x).atan2(ring.center.y - at.y).to_degrees();
        let away = |slot: u16| {
            let point = ring.center.polar(angle_of(slot), ring.radius + off);
            point.distance(at)
        };
        let keys = self.keys.iter().filter(|key| away(key.slot) < NEAR);
        let key = keys.min_by(|a, b| away(a.slot).total_cmp(&away(b.slot)));
        let slot = (degrees.rem_euclid(360.0) / angle_of(1)) as u16;
        Some(match key {
            Some(key) => Grip { slot: key.slot, key: Some(key.name.clone()) },
            None => Grip { slot, key: None },
        })
    }
    /// The server on which slots would be dropped there: a node, or whoever has the arc.
    pub fn under(&self, at: Point) -> Option<ContainerIx> {
        self.disc_at(at).map(|disc| disc.ix).or_else(|| {
            let slot = self.grip_at(at)?.slot;
            self.arcs.iter().find(|arc| (arc.first..=arc.last).contains(&slot))?.owner
        })
    }
}
