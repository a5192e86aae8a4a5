//! Slots in hand, and the card that asks where they go.

use crate::msg::Msg;
use crate::msg::slot_selection::SlotsMsg;
use serde::{Deserialize, Serialize};

/// Slots in hand.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SlotSelectionView {
    /// The SVG path of their outline on the ring.
    pub path: String,
    /// What they are, and where they go: said while they are carried.
    pub says: String,
    /// The card, unless a pointer carries them.
    pub card: Option<MoveCard>,
}

#[doc(hidden)]
pub use self::SlotSelectionView as Hand;

/// The card that asks which master gets the selected slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MoveCard {
    /// `Slots 2400–2899`, or a key.
    pub title: String,
    /// The key by which the slot was taken, if any.
    pub key: Option<String>,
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
