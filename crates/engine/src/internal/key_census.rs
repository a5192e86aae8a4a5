//! Re-exports the key census, which tells which keys are served, unavailable or lost, for Slotlab's other crates.

pub use crate::sim::history::expected_keys::SlotMove;
pub use crate::sim::key_census::status::{KeyCounts, KeyDetails, KeyState, KeyStatus, NodeKeys};
pub use crate::sim::key_census::{KeyCensus, Viewpoint, find_key, migrated_keys};
