//! The view data of the slots that the user has selected on the ring to move, and the card that asks for their target.

use crate::messages::Message;
use crate::messages::slot_selection::SlotsMessage;
use serde::{Deserialize, Serialize};

/// The selected slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SlotSelectionView {
    /// The SVG path of their outline on the ring.
    pub path: String,
    /// The text shown while they are dragged: which slots they are, and their target.
    pub drag_label: String,
    /// The card for choosing a target; `None` while they are dragged.
    pub card: Option<MoveCard>,
}

/// The card that asks which master gets the selected slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MoveCard {
    /// `Slots 2400–2899`, or a key.
    pub title: String,
    /// The key by which the slot was taken, if any.
    pub key: Option<String>,
    /// A subtitle that names their owner.
    pub subtitle: String,
    /// What the move does, or why it is not possible.
    pub description: String,
    /// The masters that can receive them, each with the message that moves them there.
    pub targets: Vec<(String, Message)>,
    /// The choice between a part of the range and all of it: label, whether it is chosen, and the message that chooses
    /// it.
    pub range_choices: Vec<(String, bool, Message)>,
    /// Its upper left corner, in pixels of the stage.
    pub at: (f64, f64),
}

/// A point on the ring at which slots can be picked up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SlotHandle {
    /// The slot there.
    pub slot: u16,
    /// The key there, if there is one.
    pub key: Option<String>,
}

impl SlotHandle {
    /// The message that selects the slots, for dragging if `carried` is set, and otherwise to open the card.
    pub fn select_message(self, is_dragged: bool) -> Message {
        Message::Slots(SlotsMessage::Select { at: self.slot, key: self.key, is_dragged })
    }
}
