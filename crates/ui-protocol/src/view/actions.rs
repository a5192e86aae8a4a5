//! What can be done to a node, and what is advised.

use crate::msg::Msg;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// Something that can be done to a node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeButton {
    /// The key that does it while the node has the focus; empty if none does.
    #[serde(with = "token")]
    pub key: Token,
    /// What it is called.
    pub label: String,
    /// The command that does it to a real server.
    pub command: String,
    /// What comes of it; if it cannot be done, why.
    pub says: String,
    /// What it does; None if it cannot be done.
    pub msg: Option<Msg>,
    /// Whether it is a failure of the worst kind.
    pub danger: bool,
}

/// All that can be done to a node: what one reaches for, and what is one step away.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct NodeActions {
    /// The usual ones. The first is what one came for: it kills, or starts what is dead.
    pub first: Vec<NodeButton>,
    /// Other ways to fail, and to repair.
    pub more: Vec<NodeButton>,
    /// What brings a fresh node into the cluster; empty once it has its part.
    pub join: Vec<NodeButton>,
}

/// Something that will not come right by itself, and that no story tells.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Advice {
    /// How it stands.
    pub says: String,
    /// What brings it on.
    pub deeds: Vec<NodeButton>,
}

/// Whether a key is one of those that a node can have.
pub fn is_key(key: &str) -> bool {
    ["K", "P", "R", "I"].iter().any(|own| own.eq_ignore_ascii_case(key))
}

/// What a key does to a node, if it does anything.
pub fn by_key(actions: &NodeActions, key: &str) -> Option<Msg> {
    let pressed =
        |action: &&NodeButton| !action.key.is_empty() && action.key.eq_ignore_ascii_case(key);
    actions.first.iter().chain(&actions.more).find(pressed)?.msg.clone()
}

#[doc(hidden)]
pub use self::NodeActions as Deeds;
