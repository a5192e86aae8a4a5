//! The panel with a project's files and the diagnostics on them.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// The Files panel.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FilesPanelView {
    /// The files.
    pub files: Vec<FileTab>,
    /// The path of the open file.
    pub open: String,
    /// Its text.
    pub text: String,
    /// Its lines, as they are drawn under the text.
    pub lines: Vec<SourceLine>,
    /// Which servers read this file when they start, and which do not; empty if none does.
    pub readers_note: String,
    /// All diagnostics.
    pub diagnostics: Vec<DiagnosticView>,
    /// The index of the most severe diagnostic.
    pub most_severe: Option<usize>,
    /// The line to jump to, from 1; 0 if there is none.
    pub line: u32,
    /// An offer to make the same change in the other servers' files, if there is one to make.
    pub apply_to_others: Option<ApplyToOthersView>,
    /// The label of the button that starts the lab.
    pub boot_label: String,
    /// A description of what that button does.
    pub boot_description: String,
}

/// A change that can be made in more files.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ApplyToOthersView {
    /// `Same change in all 6 files`
    pub label: String,
    /// `cluster-node-timeout 2000`
    pub settings: String,
}

/// A file.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FileTab {
    /// Its path.
    pub path: String,
    /// Whether it is open.
    pub open: bool,
    /// The number of its diagnostics, and the highest severity among them.
    #[serde(with = "token")]
    pub diagnostics: Option<(usize, Token)>,
}

/// A line of the open file.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct SourceLine {
    /// Its pieces and their classes: `key`, `cm`, or none.
    #[serde(with = "token")]
    pub spans: Vec<(Token, String)>,
    /// The severity of its diagnostic: `error`, `warning`, `hint`, or empty.
    #[serde(with = "token")]
    pub severity: Token,
}

/// A diagnostic.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DiagnosticView {
    /// `error`, `warning`, `hint`.
    #[serde(with = "token")]
    pub severity: Token,
    /// The diagnostic's message.
    pub message: String,
    /// An explanation, and how to fix it.
    pub help: String,
    /// `docker-compose.yml:11`
    pub location: String,
    /// The file that is missing, and the label of the button that creates it.
    pub missing_file: Option<(String, String)>,
    /// The file that it refers to.
    pub file: String,
    /// The line that it refers to, from 1; 0 for the whole file.
    pub line: u32,
}
