//! Project messages.

use super::lab::FileChange;
use super::paste::PasteMessage;
use serde::{Deserialize, Serialize};
use slotlab_common::model::files::Upload;

/// Editing, replacing and starting the lab's files.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum ProjectMessage {
    /// Start the lab from its files.
    Boot,
    /// Show a file in the editor.
    OpenFile(String),
    /// Show a line of a file.
    ShowDiagnostic { file: String, line: u32 },
    /// The text of a file was edited.
    Edit { file: String, text: String },
    /// Open and start the built-in lab with this name.
    OpenLab(String),
    /// Do something to the project's files.
    Files(FileChange),
    /// A text was pasted onto the page. It is opened if it is a run or a project.
    Paste(String),
    /// A text was pasted into the prompt, which had another line `before`. It is taken out again if it is a cluster.
    PasteInPrompt { text: String, before: String },
    /// An action in the dialog for pasting a cluster.
    PasteDialog(PasteMessage),
    /// Starts the lab again on the server version with this name, or sets the version in the builder.
    SetServerVersion(String),
    /// Files were chosen or dropped, readable or not.
    Uploads(Vec<Upload>),
    /// Creates the missing configuration files as copies of an existing one, each with its own port.
    CopyConf,
}
