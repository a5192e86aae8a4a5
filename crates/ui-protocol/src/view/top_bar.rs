//! The bar at the top.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// The top bar.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TopBar {
    /// `pill`, `pill idle`, `pill down`, `pill warn`.
    #[serde(with = "token")]
    pub tone: Token,
    /// `Cluster ok`
    pub state: String,
    /// `5461 slots`
    pub detail: String,
    /// Whether the log is open.
    pub is_log_open: bool,
}
