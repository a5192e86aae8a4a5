//! A button that can send any message.

use crate::messages::Message;
use serde::{Deserialize, Serialize};

/// A button, a link or a choice, wherever the page shows it.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Button {
    /// The visible text, in the page's language.
    pub label: String,
    /// None while it is disabled.
    pub message: Option<Message>,
    /// Whether it is the chosen one of a group, or a switch that is on.
    pub is_on: bool,
    /// Whether it breaks something, and is drawn as a warning.
    pub is_destructive: bool,
    /// Why it is disabled; otherwise empty.
    pub reason: String,
    /// What it does, or why it cannot, for a list that has room for it.
    pub description: String,
    /// The real commands that it stands for.
    pub commands: Vec<String>,
}

impl Button {
    /// An enabled button without commands.
    pub fn new(label: String, message: impl Into<Message>) -> Button {
        Button { label, message: Some(message.into()), ..Button::default() }
    }

    /// The same button, disabled for this reason.
    #[must_use]
    pub fn disabled(self, reason: String) -> Button {
        Button { message: None, description: reason.clone(), reason, ..self }
    }
}
