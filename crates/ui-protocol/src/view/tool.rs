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
    /// Whether that stands below its sign.
    pub below: bool,
    /// Its name, which has its word in it.
    pub says: String,
    /// Whether it is on, if it is a switch.
    pub on: Option<bool>,
    /// What it does.
    pub msg: Msg,
    /// What it takes, in pixels of the stage.
    pub area: Area,
}

/// What a button is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ToolIcon {
    /// Add a node.
    Add,
    /// An application that keeps writing.
    Write,
    /// A cut through the network.
    Cut,
    /// The way back from one.
    Heal,
}

#[doc(hidden)]
pub use self::ToolIcon as ToolSign;
