//! What was measured of a client configuration, and the notes that say so.

pub use crate::client::config::{changed_options, requested_name};
pub use crate::client::presets::measured::Measurement;
pub use crate::client::snippet::notes::{notes, unmeasured_note, version_note};

use super::action::SimAction;
use crate::say::Lang;
use crate::shapes::action::Action;

/// A line with the [`version_note`] of each application that a directive's actions start.
pub fn directive_notes(actions: &[Action]) -> String {
    let note = |action| {
        let SimAction::StartApplication { spec, .. } = SimAction::decode(action) else {
            return None;
        };
        Some(version_note(Lang::En, &spec.config)? + "\n")
    };
    actions.iter().filter_map(note).collect()
}
