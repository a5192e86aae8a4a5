//! A cluster that somebody pastes: what is recognised in the text while it is typed, and the lab that it becomes.

pub use slotlab_protocol::msg::paste::PasteMsg;

use crate::paste::lab::PastedProject;
use crate::paste::{self, Listing, PasteNote, Summary};
use crate::say::Lang;
use std::rc::Rc;

/// The text in the dialog, as far as it was understood.
#[derive(Clone, PartialEq, Debug)]
pub struct PasteDraft {
    /// The text that the dialog began with.
    pub given: Rc<str>,
    /// What was recognised.
    pub summary: Option<Summary>,
    /// What could not be read.
    pub notes: Vec<PasteNote>,
    /// Where several views disagree.
    pub quarrels: Vec<PasteNote>,
    /// What it becomes.
    pub project: PastedProject,
}

impl PasteDraft {
    pub(crate) fn new(given: &str, listing: &Listing, lang: Lang) -> PasteDraft {
        let pasted = &listing.pasted;
        PasteDraft {
            given: given.into(),
            summary: Summary::of(pasted),
            notes: pasted.notes.clone(),
            quarrels: paste::disagreements(pasted),
            project: listing.project(lang),
        }
    }
}
