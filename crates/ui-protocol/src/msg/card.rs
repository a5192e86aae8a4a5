//! The messages of the card.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum CardMessage {
    ShowDetails(bool),
    /// Closes the list of nodes or keys.
    CloseList,
}
