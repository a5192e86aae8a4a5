//! The side effects that the session requests from the browser, and the stored data that it starts from.
//!
//! The session is pure: it cannot store, copy or focus anything. It returns an [`Effect`], which the page carries out
//! (`ui::browser`). Without a browser, effects can safely be ignored. Any result comes back as a message.

use crate::article::Article;
use crate::storage::StorageWrite;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::token::{self, Token};
use std::collections::BTreeMap;

/// A side effect that the browser carries out for the session.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Effect {
    /// Store a value in persistent storage.
    SetPreference {
        /// The key, without the `slotlab.` prefix that all of Slotlab's keys have.
        key: String,
        /// The value to store.
        value: String,
    },
    /// Remove this key from persistent storage.
    RemovePreference(String),
    /// Store a value in this window's session storage, which survives a reload.
    SetTabValue {
        /// The key, without the `slotlab.` prefix.
        key: String,
        /// The value to store; `None` removes the key.
        value: Option<String>,
    },
    /// Download a text file.
    DownloadText {
        /// Its name.
        name: String,
        /// Its content.
        text: String,
    },
    /// Give the user a transcript of the run, to paste elsewhere.
    CopyTranscript,
    /// Copy a text to the clipboard, or download it as a file if there is no clipboard.
    CopyOrDownload {
        /// The file's name.
        name: String,
        /// The text.
        text: String,
    },
    /// Download these files as one archive, together with a transcript of the run and a picture of the stage.
    DownloadArchive {
        /// Its name.
        name: String,
        /// Paths and texts.
        files: Vec<(String, String)>,
    },
    /// Put a text on the clipboard.
    Copy(String),
    /// Focus the element with this ID once it is rendered.
    Focus(#[serde(with = "token")] Token),
    /// Focus the field with this ID and select all of its text.
    Select(#[serde(with = "token")] Token),
    /// Scroll the element with this ID into view once it is rendered.
    ScrollIntoView(#[serde(with = "token")] Token),
    /// Scroll the element with this ID to the top, so that what follows it can be read.
    ScrollToTop(#[serde(with = "token")] Token),
    /// Focus a node unless one has the focus: one behind the partition line being drawn, or the selected one.
    FocusNode,
    /// Scroll the narration back to its beginning.
    ResetTextScroll,
    /// Record the lab with this ID in the browser's history, so that Back and Forward lead to it.
    UpdateHistory(HistoryUpdate, u64),
    /// Apply the page's language and theme to the document.
    ApplyTheme,
    /// Open this address in a window of its own.
    OpenWindow(String),
    /// Fetch the lessons in this language.
    FetchLessons(Lang),
    /// Save or remove a record.
    Store(StorageWrite),
}

impl Effect {
    /// The storage key that this effect writes or removes, if any.
    pub fn key(&self) -> Option<&str> {
        match self {
            Effect::SetPreference { key, .. }
            | Effect::RemovePreference(key)
            | Effect::SetTabValue { key, .. } => Some(key),
            Effect::Store(write) => Some(&write.key),
            _ => None,
        }
    }
}

/// How opening a lab changes the browser's history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HistoryUpdate {
    /// Add a history entry, so that Back leads to the previous lab.
    Push,
    /// Keep the current entry, and remove any run link from its address.
    Replace,
    /// This link text was opened. If it came from the address, the entry exists already and keeps the link; otherwise
    /// this acts like [`HistoryUpdate::Push`].
    LinkOpened(String),
}

/// The contents of the browser's storage, and other values that only the browser knows. Read once at startup.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct BrowserState {
    /// Persistent storage, by key without the `slotlab.` prefix.
    pub local_storage: BTreeMap<String, String>,
    /// This window's session storage.
    pub session_storage: BTreeMap<String, String>,
    /// The ID of the lab that was open in this entry of the browser's history.
    pub lab: Option<u64>,
    /// The date, in milliseconds since 1970.
    pub date: u64,
    /// A random number that identifies this window.
    pub tab_id: u64,
    /// Identifies the published build. `None` in development and in the single file, which have no list of files.
    pub build: Option<u64>,
    /// The run in the page's address, unless it was opened before a reload.
    pub link: Option<String>,
    /// The embed options, if an article shows the page in a frame.
    pub article: Option<Article>,
}

impl BrowserState {
    /// Applies an effect as the browser would, so that a restarted engine can continue from here even without storage.
    pub fn apply_effect(&mut self, effect: &Effect) {
        match effect {
            Effect::SetPreference { key, value } => {
                _ = self.local_storage.insert(key.clone(), value.clone())
            }
            Effect::RemovePreference(key) => _ = self.local_storage.remove(key),
            Effect::SetTabValue { key, value: Some(value) } => {
                _ = self.session_storage.insert(key.clone(), value.clone())
            }
            Effect::SetTabValue { key, value: None } => _ = self.session_storage.remove(key),
            Effect::Store(write) => _ = write.apply(&mut self.local_storage),
            Effect::UpdateHistory(_, lab) => (self.lab, self.link) = (Some(*lab), None),
            _ => {}
        }
    }
}
