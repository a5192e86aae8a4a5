//! What was measured of a client configuration, and the notes that say so.

pub use crate::action::notes::*;
pub use crate::client::config::{changed_options, requested_name};
pub use crate::client::presets::measured::Measurement;
pub use crate::client::snippet::notes::{notes, unmeasured_note, version_note};
