//! The messages about saved data: the user's requests, and the browser's reports.

use serde::{Deserialize, Serialize};

/// A message about saved data.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum StorageMessage {
    /// A write that asked for confirmation succeeded.
    Saved(String),
    /// Whether the browser granted persistent storage.
    Persistent(bool),
    /// Downloads everything as one file.
    Export,
    /// Downloads the unreadable data under this key.
    Download(String),
    /// Whether the browser has stored an embed's lab.
    FrameSaved(bool),
}
