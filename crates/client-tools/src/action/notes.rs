//! Notes about the client libraries that a directive starts.

use crate::action::SimAction;
use crate::client::snippet::notes::version_note;
use crate::i18n::Lang;
use crate::model::action::Action;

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
