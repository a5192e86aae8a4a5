//! The dialog into which a cluster is pasted: what was recognised, and what is otherwise in the lab.

pub use slotlab_protocol::view::paste::Paste;

use crate::app::Session;
use crate::paste::{PasteNote, Summary};
use crate::say::word;

/// What is shown of the text.
pub fn draw(session: &Session) -> Option<Paste> {
    let lang = session.page.lang;
    let draft = session.pasted.as_ref()?;
    let told = |notes: &[PasteNote]| notes.iter().map(|note| note.told(lang)).collect();
    // Whoever repairs slots here loses no keys, and would there.
    let opens = draft.project.files.is_some();
    let mut differs: Vec<String> = opens.then(|| word(lang, "paste-compose")).into_iter().collect();
    differs.extend(draft.project.notes.iter().map(|note| note.told(lang)));
    let says = draft.summary.as_ref().map(|summary| summary.told(lang));
    Some(Paste {
        given: draft.given.clone(),
        says: says.unwrap_or_else(|| Summary::nothing(lang)),
        flaws: told(&draft.notes),
        quarrels: told(&draft.quarrels),
        differs,
        opens,
    })
}
