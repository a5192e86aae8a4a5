//! What the session wants from the browser, and what the browser has kept for it.
//!
//! The session is pure: it cannot keep, copy or focus anything. It leaves a [`Effect`], and whoever shows the
//! page carries it out; without a browser nobody does, and nothing breaks. An answer comes back as a
//! message. Absent: how (`ui::browser`).

use crate::article::Article;
use crate::say::Lang;
use crate::storage::StorageWrite;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Something that only a browser can do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Effect {
    /// Keep a text under a key, for this visit and the next ones.
    Keep {
        /// Without `slotlab.`, which stands before all keys of ours.
        key: String,
        /// What to keep.
        value: String,
    },
    /// Forget what is kept under this key.
    Forget(String),
    /// Keep a text for this window alone, until it is closed: it outlives a reload. None takes it away.
    Note {
        /// Without `slotlab.`.
        key: String,
        /// What to note.
        value: Option<String>,
    },
    /// Give the learner a file.
    Save {
        /// Its name.
        name: String,
        /// What is in it.
        text: String,
    },
    /// Give the learner the run as text, to paste it somewhere.
    Transcript,
    /// Put a text on the clipboard; where there is none, give it as a file.
    HandOver {
        /// The file's name.
        name: String,
        /// The text.
        text: String,
    },
    /// Give the learner these files as one, with the run as text and the stage as a picture among them.
    Pack {
        /// Its name.
        name: String,
        /// Paths and texts.
        files: Vec<(String, String)>,
    },
    /// Put a text on the clipboard.
    Copy(String),
    /// Put the focus on the element with this id, once it is there.
    Focus(#[serde(with = "token")] Token),
    /// The same for a field, with all of its text selected: what is typed takes its place.
    Select(#[serde(with = "token")] Token),
    /// Bring the element with this id into sight, once it is there.
    See(#[serde(with = "token")] Token),
    /// Bring it to the top: what follows is what one wants to read.
    Read(#[serde(with = "token")] Token),
    /// Put the focus on a node, unless one has it: one behind the line that is drawn, or the selected one.
    Nodes,
    /// Show what is told from its beginning, however far somebody has scrolled.
    Top,
    /// Record the lab with this ID in the browser's history, so that Back and Forward lead to it.
    Address(HistoryUpdate, u64),
    /// Apply the page's language and theme to the document.
    Dress,
    /// Open this address in a window of its own.
    Window(String),
    /// Fetch the lessons in this language.
    Lessons(Lang),
    /// Save or remove a record. Only for drivers that called `Session::enable_atomic_writes`.
    Store(StorageWrite),
}

impl Effect {
    /// The key under which it keeps or forgets something.
    pub fn key(&self) -> Option<&str> {
        match self {
            Effect::Keep { key, .. } | Effect::Forget(key) | Effect::Note { key, .. } => Some(key),
            Effect::Store(write) => Some(&write.key),
            _ => None,
        }
    }
}

/// What opening a lab is in the browser's history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HistoryUpdate {
    /// Add a history entry, so that Back leads to the previous lab.
    Step,
    /// The same step as before; its address is no link to a run any more.
    Same,
    /// This text was opened. If it came from the address, that made a step, and the link stays in it;
    /// otherwise as [`Visit::Step`].
    Opened(String),
}

#[doc(hidden)]
pub use self::HistoryUpdate as Visit;

/// The contents of the browser's storage, and other values that only the browser knows. Read once at startup.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct BrowserState {
    /// Persistent storage, by key without the `slotlab.` prefix.
    pub always: BTreeMap<String, String>,
    /// Of this window alone.
    pub noted: BTreeMap<String, String>,
    /// The number of the lab that this step of the browser's history had open.
    pub lab: Option<u64>,
    /// The date, in milliseconds since 1970.
    pub date: u64,
    /// A number that no other window has.
    pub luck: u64,
    /// The run in the page's address, unless it was opened before a reload.
    pub link: Option<String>,
    /// The article that shows the page in a frame, if one does.
    pub article: Option<Article>,
}

#[doc(hidden)]
pub use self::BrowserState as Kept;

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
    #[doc(hidden)]
    pub fn follow(&mut self, effect: &Effect) {
        self.apply_effect(effect)
    }
}

#[doc(hidden)]
pub use self::Effect as Wish;
