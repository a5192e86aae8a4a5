//! The view data of the inspector's Keys tab: the keys of a node.

use crate::messages::Message;
use serde::{Deserialize, Serialize};

/// The tab of keys.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeysListing {
    /// Keys of the server, the newest first.
    pub rows: Vec<KeyRow>,
    /// A note on the keys that are omitted, or on why the list is empty.
    pub note: String,
    /// The key whose value is open.
    pub open: Option<ValueView>,
}

/// A key in the list.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyRow {
    /// The key.
    pub key: String,
    /// `5176`
    pub slot: String,
    /// Its type, such as `string`, and its time to live.
    pub kind: String,
    /// Whether its value is open.
    pub open: bool,
}

/// The value of an open key.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ValueView {
    /// The key.
    pub key: String,
    /// Its type, size and time to live.
    pub summary: String,
    /// Its items: each index, field or score with its value.
    pub lines: Vec<(String, String)>,
    /// A note on the items that are omitted; empty if there are none.
    pub omitted_note: String,
    /// Other masters that its slot can move to.
    pub move_targets: Vec<(String, Message)>,
}
