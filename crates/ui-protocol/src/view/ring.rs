//! The ring of slots: arcs, their words, keys.

use crate::shapes::spec::ContainerIx;
use crate::view::labels::Area;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// A run of slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Arc {
    /// The first of its slots,
    pub first: u16,
    /// and the last.
    pub last: u16,
    /// Who has them.
    pub owner: Option<ContainerIx>,
    /// `sh-a`, ...
    #[serde(with = "token")]
    pub hue: Token,
    /// What a client gets there.
    pub service: ArcService,
    /// Its path.
    pub path: String,
    /// Its inner and outer edge, drawn when nobody answers for it.
    pub edges: [String; 2],
    /// What it says of itself.
    pub says: String,
    /// Where that stands: the upper middle of its tip.
    pub tip_at: (f64, f64),
}

/// What a client gets for a run of slots.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ArcService {
    /// Its answer.
    Served,
    /// Its answer, but later: the owner has writes wait.
    Held,
    /// No answer: the owner is gone, silent or out of reach.
    Silent,
    /// An error, though the owner lives.
    Refused,
    /// Nobody owns them.
    Unowned,
}

/// Text along a curve.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CurvedText {
    /// The element ID by which the text refers to its path.
    pub id: String,
    /// The curve.
    pub path: String,
    /// The text.
    pub text: String,
    /// Its class.
    #[serde(with = "token")]
    pub class: Token,
    /// What it takes, piece by piece.
    pub areas: Vec<Area>,
}

#[doc(hidden)]
pub use self::CurvedText as Curved;

/// A key on the ring.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyTick {
    /// The key.
    pub name: String,
    /// Its slot.
    pub slot: u16,
    /// The tick through the band.
    pub path: String,
    /// What it says of itself.
    pub says: String,
    /// Where that stands: the upper middle of its tip.
    pub tip_at: (f64, f64),
}

/// Slots on their way to another master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MigrationArc {
    /// The CSS class of the target's colour.
    #[serde(with = "token")]
    pub hue: Token,
    /// Their path, at the outer edge of the band.
    pub path: String,
    /// What is said of them.
    pub says: String,
    /// Where that stands: the upper middle of its tip.
    pub tip_at: (f64, f64),
}

#[doc(hidden)]
pub use self::MigrationArc as OnTheWay;
