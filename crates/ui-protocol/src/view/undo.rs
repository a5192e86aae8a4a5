//! The view data of the Undo and Redo buttons, and of the toast about the last action.

use crate::messages::Message;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// Undo and redo.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Undo {
    /// What undo would take back: `You killed 7001.`; None if there is nothing.
    pub undo: Option<String>,
    /// What redo would do again.
    pub redo: Option<String>,
    /// The toast about the last action, shown until the user does something else.
    pub toast: Option<Toast>,
}

/// A sentence with a button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Toast {
    /// `You killed 7001.`
    pub text: String,
    /// `Undo`; empty if there is no button.
    pub button: String,
    /// `Ctrl Z`
    #[serde(with = "token")]
    pub keys: Token,
    /// What the button does.
    pub msg: Message,
}
