//! The teacher's decision about work that was done outside an assignment.

use serde::{Deserialize, Serialize};

/// Accepts or declines the exercises of one hand-in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AcceptWork {
    /// The assignment's id.
    pub assignment: u32,
    /// The ids of the gradebook's entries.
    pub entries: Vec<u64>,
    /// True to accept the exercises, false to decline them.
    pub is_accepted: bool,
}
