//! The buttons on the stage.

use crate::msg::Msg;
use crate::view::labels::Area;
use serde::{Deserialize, Serialize};

/// A button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Tool {
    /// Its icon.
    pub sign: ToolIcon,
    /// Its visible label.
    pub text: String,
    /// Whether the label is below the icon.
    pub below: bool,
    /// Its accessible name, which includes the label.
    pub says: String,
    /// Whether it is on, if it is a switch.
    pub on: Option<bool>,
    /// The message to send.
    pub msg: Msg,
    /// The area that it occupies, in pixels of the stage.
    pub area: Area,
}

/// The icon of a button, which shows its purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ToolIcon {
    /// Add a node.
    Add,
    /// Start an application that keeps writing.
    Write,
    /// Make a network partition.
    Cut,
    /// Heal the partition.
    Heal,
}

#[doc(hidden)]
pub use self::ToolIcon as ToolSign;
