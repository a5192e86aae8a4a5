//! Builds the dialog for pasting a cluster: what was recognised, and how the simulated lab differs from the real
//! cluster.

use crate::Session;
use slotlab_client_tools::paste::{PasteNote, Summary};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::view::paste::Paste;

/// Builds the dialog, if it is open.
pub fn draw(session: &Session) -> Option<Paste> {
    let lang = session.page.lang;
    let draft = session.import.pasted.as_ref()?;
    let messages = |notes: &[PasteNote]| notes.iter().map(|note| note.message(lang)).collect();
    // List the differences, which matter: repairing slots loses no keys here, but would in the real cluster.
    let can_open = draft.project.files.is_some();
    let mut differences: Vec<String> =
        can_open.then(|| word(lang, "paste-compose")).into_iter().collect();
    differences.extend(draft.project.notes.iter().map(|note| note.message(lang)));
    let description = draft.summary.as_ref().map(|summary| summary.message(lang));
    Some(Paste {
        initial_text: draft.initial_text.clone(),
        summary: description.unwrap_or_else(|| Summary::empty_message(lang)),
        errors: messages(&draft.notes),
        conflicts: messages(&draft.conflicts),
        differences,
        can_open,
    })
}
