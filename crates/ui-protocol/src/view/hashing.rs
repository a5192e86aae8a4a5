//! The topic "Hash a key": the steps from a key to its master, and the distribution of a key list.

use crate::view::point::Point;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// The steps from a key to its master.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HashView {
    /// Each field's text and slot.
    pub keys: Vec<(String, u16)>,
    /// The index of the key that the steps explain.
    pub selected: usize,
    /// Whether another field can be added.
    pub can_add: bool,
    /// With several keys: whether one command may use them together, and why.
    pub multi_key_note: Option<(bool, String)>,
    /// The key before, in and after its hashed part.
    pub parts: [String; 3],
    /// Why that part is hashed.
    pub tag_note: String,
    /// The first bytes of the hashed part.
    pub bytes: Vec<HashedByte>,
    /// A further note on the bytes.
    pub bytes_note: String,
    /// The CRC16 of the hashed part.
    pub checksum: u16,
    /// The key's slot.
    pub slot: u16,
    /// The master that owns the slot.
    pub master: Option<MasterTag>,
    /// The master's range, or why nobody serves the slot.
    pub master_note: String,
    /// The result in one sentence, for a screen reader.
    pub aria_label: String,
    /// The label of the button that opens the key list.
    pub list_button: String,
    /// The marks on the ring.
    pub marks: RingMarks,
}

/// One byte of the hashed part.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct HashedByte {
    /// The character that begins at this byte; None for a continuation byte.
    pub character: Option<char>,
    /// Its value.
    pub value: u8,
    /// The CRC16 up to and including it.
    pub checksum: u16,
}

/// A master's name and colour.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct MasterTag {
    /// Its name.
    pub name: String,
    /// The class of its shard's hue.
    #[serde(with = "token")]
    pub hue: Token,
}

/// The marks on the ring, as SVG paths in the stage's pixels.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct RingMarks {
    /// A line across the band at each field's slot.
    pub pointers: String,
    /// The ring's centre.
    pub center: Point,
    /// The text there.
    pub label: String,
    /// The list's keys, inside the ring.
    pub ticks: Vec<(MasterTag, String)>,
}

/// The panel with the key list.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct KeyListView {
    /// The text; None if it is too long to edit.
    pub text: Option<String>,
    /// How many keys there are.
    pub count: String,
    /// What was skipped, and whether the list is saved.
    pub notes: Vec<String>,
    /// Each master's part. Empty without keys.
    pub masters: Vec<MasterShare>,
    /// An equal share, from 0 to 1 on the scale of the bars.
    pub equal_share: f64,
    /// The slots with the most keys.
    pub fullest: Vec<FullSlot>,
    /// What the fullest slot means for its master.
    pub fullest_note: String,
    /// What happens when a master joins; None unless all slots are assigned.
    pub growth: Option<Growth>,
    /// The label of the button that writes the keys; None if it cannot.
    pub write: Option<String>,
}

/// The keys of one master, or of the unassigned slots.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MasterShare {
    /// The master that owns the keys.
    pub master: MasterTag,
    /// How many keys.
    pub keys: String,
    /// Their percentage of the list.
    pub percent: String,
    /// The bar's length, from 0 to 1.
    pub length: f64,
}

/// A slot with several keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FullSlot {
    /// Its number.
    pub slot: u16,
    /// The hash tag that most of its keys share, in braces; else one of its keys.
    pub label: String,
    /// A key to explain; None if it is not text.
    pub key: Option<String>,
    /// Its master.
    pub master: MasterTag,
    /// How many keys.
    pub keys: String,
}

/// How many keys move when a master joins.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Growth {
    /// The question.
    pub title: String,
    /// The slots before and after rebalancing: each range's owner and its part of all slots.
    pub ranges: [Vec<(MasterTag, f64)>; 2],
    /// How many slots the new master gets.
    pub slots_note: String,
    /// With hash slots, and with hash mod N.
    pub schemes: [MovedKeys; 2],
    /// What evenly distributed keys would give.
    pub even_note: String,
}

/// The keys that move under one scheme.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MovedKeys {
    /// The scheme.
    pub name: String,
    /// How many keys move.
    pub moved: String,
    /// The part of the list that moves to the new master, and between the existing ones.
    pub parts: (f64, f64),
}
