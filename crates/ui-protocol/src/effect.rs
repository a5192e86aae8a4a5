//! The side effects that the session requests from the browser, and the stored data that it starts from.
//!
//! The session is pure: it cannot store, copy or focus anything. It returns an [`Effect`], which the page carries out
//! (`ui::browser`). Without a browser, effects can safely be ignored. Any result comes back as a message.

use crate::article::Article;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::token::{self, Token};
use crate::storage::StorageWrite;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A side effect that the browser carries out for the session.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Effect {
    /// Store a value in persistent storage.
    Keep {
        /// The key, without the `slotlab.` prefix that all of Slotlab's keys have.
        key: String,
        /// The value to store.
        value: String,
    },
    /// Remove this key from persistent storage.
    Forget(String),
    /// Store a value in this window's session storage, which survives a reload.
    Note {
        /// The key, without the `slotlab.` prefix.
        key: String,
        /// The value to store; `None` removes the key.
        value: Option<String>,
    },
    /// Download a text file.
    Save {
        /// Its name.
        name: String,
        /// Its content.
        text: String,
    },
    /// Give the user a transcript of the run, to paste elsewhere.
    Transcript,
    /// Copy a text to the clipboard, or download it as a file if there is no clipboard.
    HandOver {
        /// The file's name.
        name: String,
        /// The text.
        text: String,
    },
    /// Download these files as one archive, together with a transcript of the run and a picture of the stage.
    Pack {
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
    See(#[serde(with = "token")] Token),
    /// Scroll the element with this ID to the top, so that what follows it can be read.
    Read(#[serde(with = "token")] Token),
    /// Focus a node unless one has the focus: one behind the partition line being drawn, or the selected one.
    Nodes,
    /// Scroll the narration back to its beginning.
    Top,
    /// Record the lab with this ID in the browser's history, so that Back and Forward lead to it.
    Address(HistoryUpdate, u64),
    /// Apply the page's language and theme to the document.
    Dress,
    /// Open this address in a window of its own.
    Window(String),
    /// Fetch the lessons in this language.
    Lessons(Lang),
    /// Save or remove a record.
    Store(StorageWrite),
}

impl Effect {
    /// The storage key that this effect writes or removes, if any.
    pub fn key(&self) -> Option<&str> {
        match self {
            Effect::Keep { key, .. } | Effect::Forget(key) | Effect::Note { key, .. } => Some(key),
            Effect::Store(write) => Some(&write.key),
            _ => None,
        }
    }
}

/// How opening a lab changes the browser's history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HistoryUpdate {
    /// Add a history entry, so that Back leads to the previous lab.
    Step,
    /// Keep the current entry, and remove any run link from its address.
    Same,
    /// This link text was opened. If it came from the address, the entry exists already and keeps the link; otherwise
    /// this acts like [`HistoryUpdate::Step`].
    Opened(String),
}

/// The contents of the browser's storage, and other values that only the browser knows. Read once at startup.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct BrowserState {
    /// Persistent storage, by key without the `slotlab.` prefix.
    pub always: BTreeMap<String, String>,
    /// This window's session storage.
    pub noted: BTreeMap<String, String>,
    /// The ID of the lab that was open in this entry of the browser's history.
    pub lab: Option<u64>,
    /// The date, in milliseconds since 1970.
    pub date: u64,
    /// A random number that identifies this window.
    pub luck: u64,
    /// The run in the page's address, unless it was opened before a reload.
    pub link: Option<String>,
    /// The embed options, if an article shows the page in a frame.
    pub article: Option<Article>,
}

impl BrowserState {
    /// Applies an effect as the browser would, so that a restarted engine can continue from here even without storage.
    pub fn apply_effect(&mut self, effect: &Effect) {
        match effect {
            Effect::Keep { key, value } => _ = self.always.insert(key.clone(), value.clone()),
            Effect::Forget(key) => _ = self.always.remove(key),
            Effect::Note { key, value: Some(value) } => {
                _ = self.noted.insert(key.clone(), value.clone())
            }
            Effect::Note { key, value: None } => _ = self.noted.remove(key),
            Effect::Store(write) => _ = write.apply(&mut self.always),
            Effect::Address(_, lab) => (self.lab, self.link) = (Some(*lab), None),
            _ => {}
        }
    }
}
