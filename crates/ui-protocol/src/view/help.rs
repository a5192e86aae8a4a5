//! The view data of the buttons in the help dialog that suggest things to try.

use crate::msg::Msg;
use serde::{Deserialize, Serialize};

/// A button that carries out a suggestion.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HelpButton {
    /// The button's title.
    pub title: String,
    /// A description of what the user will see.
    pub says: String,
    /// The messages that the button sends, in order.
    pub does: Vec<Msg>,
}
