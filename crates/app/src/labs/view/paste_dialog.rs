//! Builds the dialog for pasting a cluster: what was recognised, and how the simulated lab differs from the real
//! cluster.

pub use slotlab_ui_protocol::view::paste::Paste;

use crate::Session;
use slotlab_common::i18n::word;
use slotlab_client_tools::paste::{PasteNote, Summary};

/// Builds the dialog, if it is open.
pub fn draw(session: &Session) -> Option<Paste> {
    let lang = session.page.lang;
    let draft = session.pasted.as_ref()?;
    let messages = |notes: &[PasteNote]| notes.iter().map(|note| note.message(lang)).collect();
    // List the differences, which matter: repairing slots loses no keys here, but would in the real cluster.
    let opens = draft.project.files.is_some();
    let mut differs: Vec<String> = opens.then(|| word(lang, "paste-compose")).into_iter().collect();
    differs.extend(draft.project.notes.iter().map(|note| note.message(lang)));
    let says = draft.summary.as_ref().map(|summary| summary.message(lang));
    Some(Paste {
        given: draft.given.clone(),
        says: says.unwrap_or_else(|| Summary::nothing(lang)),
        flaws: messages(&draft.notes),
        quarrels: messages(&draft.quarrels),
        differs,
        opens,
    })
}
