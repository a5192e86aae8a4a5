//! The view data of the slot ring: its arcs, their labels, and the marks for keys and migrations.

use crate::view::labels::Area;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::token::{self, Token};

/// A range of slots, drawn as an arc.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Arc {
    /// The first slot.
    pub first: u16,
    /// The last slot.
    pub last: u16,
    /// The master that owns the slots.
    pub owner: Option<ContainerIx>,
    /// The CSS class of the shard's colour, such as `sh-a`.
    #[serde(with = "token")]
    pub hue: Token,
    /// How requests for these slots are answered.
    pub service: ArcService,
    /// Its path.
    pub path: String,
    /// The paths of its inner and outer edge, drawn when no node answers for it.
    pub edges: [String; 2],
    /// Its tooltip text.
    pub tooltip: String,
    /// The centre of the tooltip's top edge.
    pub tip_at: (f64, f64),
}

/// How requests for a range of slots are answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ArcService {
    /// They are served normally.
    Served,
    /// They are served with a delay, because the owner has paused writes.
    Delayed,
    /// No answer: the owner is gone, silent or out of reach.
    Silent,
    /// They get an error, although the owner is running.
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
    /// The small squares that together cover the text.
    pub areas: Vec<Area>,
}

/// A key on the ring.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyTick {
    /// The key.
    pub name: String,
    /// Its slot.
    pub slot: u16,
    /// The tick through the band.
    pub path: String,
    /// Its tooltip text.
    pub tooltip: String,
    /// The centre of the tooltip's top edge.
    pub tip_at: (f64, f64),
}

/// A range of slots that is being migrated to another master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MigrationArc {
    /// The CSS class of the target's colour.
    #[serde(with = "token")]
    pub hue: Token,
    /// Their path, at the outer edge of the band.
    pub path: String,
    /// Its tooltip text.
    pub tooltip: String,
    /// The centre of the tooltip's top edge.
    pub tip_at: (f64, f64),
}
