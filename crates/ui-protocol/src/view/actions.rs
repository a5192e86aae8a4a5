//! The buttons for actions on a node, and the advice shown when the cluster needs manual repair.

use crate::msg::Msg;
use crate::primitives::token::{self, Token};
use serde::{Deserialize, Serialize};

/// A button for an action on a node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeButton {
    /// Its keyboard shortcut while the node has the focus; empty if it has none.
    #[serde(with = "token")]
    pub key: Token,
    /// The button's label.
    pub label: String,
    /// The equivalent command for a real server.
    pub command: String,
    /// A description of its effect, or the reason why it is disabled.
    pub says: String,
    /// The message to send; `None` if the button is disabled.
    pub msg: Option<Msg>,
    /// Whether it causes a severe failure, and is styled as dangerous.
    pub danger: bool,
}

/// All actions on a node, grouped by prominence.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct NodeActions {
    /// The common actions. The first one kills the node, or starts it if it is down.
    pub first: Vec<NodeButton>,
    /// Further failures and repairs.
    pub more: Vec<NodeButton>,
    /// The actions that add a new node to the cluster; empty once it has a role.
    pub join: Vec<NodeButton>,
}

/// Advice on a problem that will not resolve itself and that the narration does not cover.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Advice {
    /// A description of the problem.
    pub says: String,
    /// The buttons that fix it.
    pub deeds: Vec<NodeButton>,
}

/// Whether a key is one of the shortcuts for nodes.
pub fn is_key(key: &str) -> bool {
    ["K", "P", "R", "I"].iter().any(|own| own.eq_ignore_ascii_case(key))
}

/// The message for a node's keyboard shortcut, if the key is one.
pub fn by_key(actions: &NodeActions, key: &str) -> Option<Msg> {
    let pressed =
        |action: &&NodeButton| !action.key.is_empty() && action.key.eq_ignore_ascii_case(key);
    actions.first.iter().chain(&actions.more).find(pressed)?.msg.clone()
}

#[doc(hidden)]
pub use self::NodeActions as Deeds;
