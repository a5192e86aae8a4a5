//! The strip of pinned keys.

pub use crate::messages::pins::PinsMessage;

use super::button::Button;
use crate::view::hashing::MasterTag;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// The id of the selected key's menu button.
pub const SELECTED_KEY_ID: &str = "pinned-key";

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PinsView {
    /// The oldest comes first.
    pub keys: Vec<PinnedKeyView>,
    /// The text of the field "Value".
    pub value: String,
    pub write: Option<Button>,
    /// Reads from the selected copy.
    pub read: Option<Button>,
    /// The copies that a narrow strip offers to read from.
    pub read_choices: Vec<Button>,
    /// The result of the last request for a screen reader, unless the card announces it.
    pub announcement: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PinnedKeyView {
    pub key: Vec<u8>,
    pub name: String,
    pub slot: String,
    pub is_selected: bool,
    pub rows: Vec<CopyRow>,
    pub menu: Vec<Button>,
}

/// The value on a master, or on replicas that agree.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CopyRow {
    pub nodes: Vec<CopyNode>,
    pub is_replica: bool,
    pub value: String,
    /// What a lost write had stored; otherwise empty.
    pub lost_value: String,
    /// Such as "stale"; empty for a current copy.
    pub state: String,
    /// Shown if there is no state.
    pub role: String,
    pub tone: Tone,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CopyNode {
    pub ix: ContainerIx,
    pub tag: MasterTag,
    /// Whether Read asks this node.
    pub is_selected: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub enum Tone {
    #[default]
    Normal,
    Warning,
    Lost,
}

impl Tone {
    pub const fn class(self) -> &'static str {
        match self {
            Tone::Normal => "",
            Tone::Warning => "wrn",
            Tone::Lost => "bad",
        }
    }
}
