//! What the help offers to do.

use crate::msg::Msg;
use serde::{Deserialize, Serialize};

/// Something to do, as a button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HelpButton {
    /// What it is.
    pub title: String,
    /// What there is to see.
    pub says: String,
    /// What the button does, in this order.
    pub does: Vec<Msg>,
}
