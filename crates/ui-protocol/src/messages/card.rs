//! The messages of the card.

use serde::{Deserialize, Serialize};

/// A user action on the card that describes the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum CardMessage {
    /// Opens (true) or closes the card's Details.
    ShowDetails(bool),
    /// Closes the list of nodes or keys.
    CloseList,
    /// Opens or closes the card on how the lab was built.
    ShowSetup(bool),
    /// Opens the console at the log of the service that created the cluster.
    ShowCreateLog,
}
