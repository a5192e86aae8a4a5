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

/// Whether a key is one of the shortcuts for nodes.
pub fn is_key(key: &str) -> bool {
    ["K", "P", "R", "I"].iter().any(|own| own.eq_ignore_ascii_case(key))
}
