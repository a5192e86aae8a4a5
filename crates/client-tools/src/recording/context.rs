//! The context that is shared with a recording: the project's files, and the state of the sender's page.
//!
//! Replaying does not depend on it. It lets the recipient of a link see and start the sender's files.
//!
//! Invariant: a context that was read is bounded in size, and its paths are normalized.

use crate::compose::Files;
use serde::{Deserialize, Serialize};
pub use slotlab_common::model::history::MAX_FILES;
use slotlab_common::model::recording_error::RecordingError;

/// The project files and page state that accompany a recording.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct RecordingContext {
    /// The lab's name; empty if it has none.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The name of the built-in lab that the files are from; empty for the user's own files.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[serde(rename = "ready")]
    pub built_in_lab: String,
    /// The files, unless they are those of a built-in lab.
    #[serde(skip_serializing_if = "Files::is_empty")]
    pub files: Files,
    /// The page's language, as a tag.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub lang: String,
    /// The panels that were open, by name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub panels: Vec<String>,
}

/// The limit on the total size of the files and their paths, in bytes.
pub const MAX_BYTES: usize = 2 << 20;
/// The maximum length of a name, in bytes.
const MAX_NAME_BYTES: usize = 400;
/// An upper bound on the number of panels.
const MAX_PANELS: usize = 16;

impl RecordingContext {
    /// Checks its size limits.
    pub(super) fn check(&self) -> Result<(), RecordingError> {
        let bytes: usize = self.files.iter().map(|(path, text)| path.len() + text.len()).sum();
        if MAX_BYTES < bytes {
            return Err(RecordingError::TooLarge { max: MAX_BYTES });
        }
        let names = [&self.name, &self.built_in_lab, &self.lang].into_iter().chain(&self.panels);
        let fits = self.files.iter().count() <= MAX_FILES
            && self.panels.len() <= MAX_PANELS
            && names.map(String::len).all(|length| length <= MAX_NAME_BYTES);
        if fits { Ok(()) } else { Err(RecordingError::InvalidValue("setting".into())) }
    }
}
