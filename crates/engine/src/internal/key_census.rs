//! Which keys are served, unavailable or lost.

pub use crate::sim::history::expected_keys::SlotMove;
pub use crate::sim::key_census::status::{KeyCounts, KeyDetails, KeyState, KeyStatus, NodeKeys};
pub use crate::sim::key_census::{KeyCensus, find_key, migrated_keys};
