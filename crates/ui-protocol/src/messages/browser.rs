//! Browser messages.

use crate::effect::Effect;
use serde::{Deserialize, Serialize};

/// Events of the window and its storage.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum BrowserMessage {
    /// The page is being closed or hidden, so unsaved data must be saved now.
    Leave,
    /// Another window stored or removed the value under this key.
    StorageChanged { key: String, value: Option<String> },
    /// The browser refused the storage effect `wish`, because its storage is `full` or else forbidden.
    SaveFailed { effect: Effect, is_full: bool },
    /// The sizes of the window and the stage, and the timeline's width, in pixels.
    Resized { window: (f64, f64), stage: (f64, f64), track: f64 },
}
