//! Share messages.

use super::embedding::EmbedMessage;
use serde::{Deserialize, Serialize};
use slotlab_common::model::recording_error::RecordingError;

/// Sharing a run, and opening a shared one.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum ShareMessage {
    /// Put a text on the clipboard.
    Copy(String),
    /// Open this moment in a window of its own.
    OpenInWindow,
    /// Open a recording: the text of a link or of a file.
    Open(String),
    /// Opening a recording failed with this error.
    Fail(RecordingError),
    /// Cancel opening a recording, or dismiss its error.
    CloseOpening,
    /// Change an option in the embed dialog.
    Embed(EmbedMessage),
    /// Render this moment for a picture, or the last failure as an animation if `moves` is set.
    ExportPicture { is_animated: bool },
    /// Download this moment as a recording file.
    Save,
    /// Download this lab as a project for real containers.
    Export,
    /// Copy a readable transcript of the run to the clipboard.
    Transcript,
    /// Render a figure's still.
    SaveStill,
}
