//! The strip of pinned keys.

pub use crate::messages::pins::PinsMessage;

use super::button::Button;
use crate::view::hashing::MasterTag;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// The id of the selected key's menu button.
pub const SELECTED_KEY_ID: &str = "pinned-key";

/// The strip of pinned keys, which shows their values on masters and replicas.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PinsView {
    /// The oldest comes first.
    pub keys: Vec<PinnedKeyView>,
    /// The text of the field "Value".
    pub value: String,
    /// Writes `value` to the selected key; `None` where writing is not offered.
    pub write: Option<Button>,
    /// Reads from the selected copy.
    pub read: Option<Button>,
    /// The copies that a narrow strip offers to read from.
    pub read_choices: Vec<Button>,
    /// The result of the last request for a screen reader, unless the card announces it.
    pub announcement: String,
}

/// One pinned key, with its value on each node that has a copy.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PinnedKeyView {
    /// The key as raw bytes, for messages.
    pub key: Vec<u8>,
    /// The key as it would be typed in a command.
    pub name: String,
    /// The text that names its slot; empty while the slot is hidden.
    pub slot: String,
    /// Whether Read and Write act on this key.
    pub is_selected: bool,
    /// Its value on the master and on the replicas.
    pub rows: Vec<CopyRow>,
    /// The entries of the key's menu.
    pub menu: Vec<Button>,
}

/// The value on a master, or on replicas that agree.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CopyRow {
    /// The nodes that hold this value: one master, or one or more replicas.
    pub nodes: Vec<CopyNode>,
    /// Whether those nodes are replicas.
    pub is_replica: bool,
    /// A summary of the value; `(nil)` if the key is missing there, and `?` if it is unknown.
    pub value: String,
    /// What a lost write had stored; otherwise empty.
    pub lost_value: String,
    /// Such as "stale"; empty for a current copy.
    pub state: String,
    /// Shown if there is no state.
    pub role: String,
    /// How strongly the row is highlighted.
    pub tone: Tone,
}

/// A node that holds a copy of a pinned key.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CopyNode {
    /// The container in which the node runs.
    pub ix: ContainerIx,
    /// The node's name and its shard's colour.
    pub tag: MasterTag,
    /// Whether Read asks this node.
    pub is_selected: bool,
}

/// How a copy of a key or a hop of a request is highlighted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub enum Tone {
    /// Nothing is wrong, so it has no highlight.
    #[default]
    Normal,
    /// Drawn in the warning colour, for example for a stale copy.
    Warning,
    /// Drawn in the error colour, for example for a lost write.
    Lost,
}

impl Tone {
    /// The CSS class for this tone; empty for `Normal`.
    pub const fn class(self) -> &'static str {
        match self {
            Tone::Normal => "",
            Tone::Warning => "wrn",
            Tone::Lost => "bad",
        }
    }
}
