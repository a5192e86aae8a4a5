//! The panel with a project's files and the diagnostics on them.

use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// The rail.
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
    pub readers: String,
    /// All diagnostics.
    pub remarks: Vec<DiagnosticView>,
    /// Which of them is the gravest.
    pub gravest: Option<usize>,
    /// The line that was asked for, from 1; 0 if none was.
    pub line: u32,
    /// The same change in the other servers' files, if there is one to make.
    pub spread: Option<SpreadView>,
    /// What the button that boots says,
    pub boot: String,
    /// and what comes of it.
    pub boot_says: String,
}

#[doc(hidden)]
pub use self::FilesPanelView as Rail;

/// A change that can be made in more files.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SpreadView {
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
    /// How many diagnostics it has, and how grave the gravest is.
    #[serde(with = "token")]
    pub remarks: Option<(usize, Token)>,
}

/// A line of the open file.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct SourceLine {
    /// Its pieces and their classes: `key`, `cm`, or none.
    #[serde(with = "token")]
    pub pieces: Vec<(Token, String)>,
    /// `error`, `warning`, `hint`, or nothing.
    #[serde(with = "token")]
    pub remark: Token,
}

/// A diagnostic.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DiagnosticView {
    /// `error`, `warning`, `hint`.
    #[serde(with = "token")]
    pub severity: Token,
    /// What is wrong.
    pub says: String,
    /// What it means, and how to mend it.
    pub more: String,
    /// `docker-compose.yml:11`
    pub place: String,
    /// The file that is missing, and the words of the button that makes it.
    pub make: Option<(String, String)>,
    /// Where it leads.
    pub file: String,
    /// From 1; 0 for the whole file.
    pub line: u32,
}

#[doc(hidden)]
pub use self::DiagnosticView as RemarkView;
