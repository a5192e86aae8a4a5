//! State of the dialog for pasting a cluster's description: what was recognised in the text, and the lab generated from
//! it.

use slotlab_client_tools::paste::lab::PastedProject;
use slotlab_client_tools::paste::{self, Listing, PasteNote, Summary};
use slotlab_common::i18n::Lang;
use std::rc::Rc;

/// The result of parsing the text in the dialog.
#[derive(Clone, PartialEq, Debug)]
pub struct PasteDraft {
    /// The initial text of the dialog.
    pub initial_text: Rc<str>,
    /// A summary of the recognised cluster, if there is one.
    pub summary: Option<Summary>,
    /// Notes on the parts of the text that could not be parsed.
    pub notes: Vec<PasteNote>,
    /// Notes on contradictions between the views of several nodes.
    pub conflicts: Vec<PasteNote>,
    /// The lab project generated from the text.
    pub project: PastedProject,
}

impl PasteDraft {
    pub(crate) fn new(text: &str, listing: &Listing, lang: Lang) -> PasteDraft {
        let pasted = &listing.pasted;
        PasteDraft {
            initial_text: text.into(),
            summary: Summary::of(pasted),
            notes: pasted.notes.clone(),
            conflicts: paste::disagreements(pasted),
            project: listing.project(lang),
        }
    }
}
