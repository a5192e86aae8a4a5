//! Warnings that stay until they are dismissed. A `Notice` is cleared when another run or part opens.

use crate::shapes::files::UploadError;

/// The state of these warnings.
#[derive(Debug, Default)]
pub(crate) struct Warnings {
    /// The files of the last upload that were not opened, by path. Empty if it had no files at all.
    pub(crate) skipped: Option<Vec<(String, SkipReason)>>,
    /// Whether the page around the frame saves the exercise, or the student has been told that nobody does.
    pub(crate) hides_unsaved: bool,
}

/// Why an uploaded file was not opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum SkipReason {
    Unreadable(UploadError),
    Duplicate,
    OutsideProject,
    ProjectFull,
}

impl crate::app::Session {
    /// Whether the student is to be told that the exercise in this frame is not saved.
    pub(crate) fn warns_unsaved(&self) -> bool {
        self.article.is_some() && self.given().is_some() && !self.warnings.hides_unsaved
    }
    /// Whether there is a notice or a warning to dismiss.
    pub(crate) fn has_warning(&self) -> bool {
        self.notice.is_some() || self.warnings.skipped.is_some() || self.warns_unsaved()
    }
    /// Dismisses the notice and the warnings that are shown with it.
    pub(crate) fn dismiss_warnings(&mut self) {
        self.warnings.hides_unsaved |= self.warns_unsaved();
        (self.notice, self.warnings.skipped) = (None, None);
    }
}
