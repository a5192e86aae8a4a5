//! Warnings that stay until they are dismissed, unlike a `Notice`, which is cleared when another run or part opens.

use slotlab_common::model::files::UploadError;

/// The state of the warnings about skipped uploads and unsaved work.
#[derive(Debug, Default)]
pub(crate) struct Warnings {
    /// The files of the last upload that were not opened, by path. Empty if it had no files at all.
    pub(crate) skipped: Option<Vec<(String, SkipReason)>>,
    /// Whether the reader has dismissed the warning that an embed's lab could not be saved.
    pub(crate) hides_unsaved: bool,
    /// Whether the host page stores the work and has named the student, who then cannot start again under another name.
    pub(crate) is_hosted: bool,
    /// Whether that page saves nothing in this visit.
    pub(crate) is_read_only: bool,
}

/// Why an uploaded file was not opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum SkipReason {
    Unreadable(UploadError),
    Duplicate,
    OutsideProject,
    ProjectFull,
}
