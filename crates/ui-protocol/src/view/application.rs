//! The application panel, and the controls that lead to it.

use crate::view::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The panel, which takes the place of the narration.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ApplicationView {
    /// The state of the cluster and the application at the playhead.
    pub title: String,
    /// The reason for that state.
    pub explanation: Rich,
    /// The libraries that this run can use.
    pub libraries: Vec<Button>,
    /// Stops the application, or starts it again.
    pub keep_writing: Option<Button>,
    /// Whether the options' lists change the replay instead of this run.
    pub has_replay_column: bool,
    /// The library's options.
    pub options: Vec<OptionRow>,
    /// The errors that the caller saw, each with its count.
    pub errors: Vec<(String, String)>,
    /// Duplicated writes, and actions that could not be repeated.
    pub notes: Vec<String>,
    /// The configuration to copy; `None` if the client is no real library.
    pub snippet: Option<SnippetView>,
    /// How the library behaves, and what the model was compared with.
    pub model: Vec<Rich>,
    /// The next steps.
    pub actions: Vec<Button>,
}

/// One option of a library.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct OptionRow {
    /// The library's name for it.
    pub name: String,
    /// What it does.
    pub help: String,
    /// Its value in this run.
    pub current: String,
    /// The values to choose from.
    pub choices: Vec<Button>,
    /// Whether the chosen value differs from this run's.
    pub is_changed: bool,
}

/// Code that configures a library.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct SnippetView {
    /// A heading that says which settings the code has.
    pub title: String,
    /// The available formats.
    pub formats: Vec<Button>,
    /// The code.
    pub code: String,
    /// Whether such code was run against real servers.
    pub status: String,
}

/// The controls beside the narration that lead to the panel and to a replay.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ApplicationOffers {
    /// The libraries, while an application writes and the panel is closed.
    pub libraries: Vec<Button>,
    /// The next step of a project without a cluster, below its editor.
    pub in_files: Vec<Button>,
    /// After a switch of the server version: replays the previous run's incident on it.
    pub on_new_version: Option<Button>,
}
