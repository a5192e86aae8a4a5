//! The keys of a node, and the form that writes some.

use crate::msg::Msg;
use crate::msg::keys::KeySpread;
use serde::{Deserialize, Serialize};

/// The tab of keys.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeysListing {
    /// The form.
    pub form: FormView,
    /// Keys of the server, the newest first.
    pub rows: Vec<KeyRow>,
    /// What is left out, or why there is nothing.
    pub note: String,
    /// The key that is looked at.
    pub open: Option<ValueView>,
}

/// The form that writes keys.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FormView {
    /// The key, or what many begin with.
    pub name: String,
    /// The value, where one is asked for.
    pub value: Option<String>,
    /// How many, where that is asked for.
    pub count: Option<u32>,
    /// The ways to spread keys: which, its name, whether it is chosen.
    pub spreads: Vec<(KeySpread, String, bool)>,
    /// Where it will go.
    pub goes: String,
    /// The button: its words.
    pub send: String,
    /// Whether there is anything to send.
    pub ready: bool,
}

/// A key in the list.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyRow {
    /// The key.
    pub key: String,
    /// `5176`
    pub slot: String,
    /// `string`, and how long it lives.
    pub kind: String,
    /// Whether it is the one that is looked at.
    pub open: bool,
}

/// A key that is looked at.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ValueView {
    /// The key.
    pub key: String,
    /// Type, size, and how long it lives.
    pub facts: String,
    /// What it holds: place, field or score; and value.
    pub lines: Vec<(String, String)>,
    /// What is left out; empty if nothing is.
    pub rest: String,
    /// Other masters that its slot can move to.
    pub moves: Vec<(String, Msg)>,
}
