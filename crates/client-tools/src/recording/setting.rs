//! What lay around a run when it was told: the files it was built from, and how its teller's page stood.
//!
//! A moment does not depend on any of it. It travels so that whoever opens a link sees the sender's files,
//! and boots those. Invariant: what was read is bounded, and its paths are clean.

use crate::compose::Files;
pub use crate::shapes::history::MAX_FILES;
use crate::shapes::recording_error::RecordingError;
use serde::{Deserialize, Serialize};

/// What lay around a run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Setting {
    /// The lab's name, if somebody gave it one.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The ready lab whose files they are; empty if they are somebody's own.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub ready: String,
    /// The files, unless they are those of a ready lab.
    #[serde(skip_serializing_if = "Files::is_empty")]
    pub files: Files,
    /// The page's language, as a tag.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub lang: String,
    /// The panels that were open, by name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub panels: Vec<String>,
}

/// The most bytes in all files, with their paths.
pub const MAX_BYTES: usize = 2 << 20;
/// The maximum length of a name, in bytes.
const MAX_NAME_BYTES: usize = 400;
/// An upper bound on the number of panels.
const MAX_PANELS: usize = 16;

impl Setting {
    /// Whether it is such that a page can hold it.
    pub(super) fn check(&self) -> Result<(), RecordingError> {
        let bytes: usize = self.files.iter().map(|(path, text)| path.len() + text.len()).sum();
        if MAX_BYTES < bytes {
            return Err(RecordingError::TooLarge { most: MAX_BYTES });
        }
        let names = [&self.name, &self.ready, &self.lang].into_iter().chain(&self.panels);
        let fits = self.files.iter().count() <= MAX_FILES
            && self.panels.len() <= MAX_PANELS
            && names.map(String::len).all(|length| length <= MAX_NAME_BYTES);
        if fits { Ok(()) } else { Err(RecordingError::Impossible("setting".into())) }
    }
}

#[doc(hidden)]
pub use self::{MAX_BYTES as MOST_BYTES, MAX_FILES as MOST_FILES};
