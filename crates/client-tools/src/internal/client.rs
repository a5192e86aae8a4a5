//! Re-exports the measurement status of client configurations, and the notes about it, for Slotlab's other crates.

pub use crate::action::notes::*;
pub use crate::client::config::{changed_options, requested_name};
pub use crate::client::presets::measured::Measurement;
pub use crate::client::snippet::notes::{notes, unmeasured_note, version_note};
