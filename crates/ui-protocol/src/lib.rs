//! The protocol between the page and the backend, which are two programs.
//!
//! Each `Request` is answered by exactly one `Update`, in order. Both are sent as bytes. The two
//! programs come from the same build, so the bytes have no version and are trusted: outside input is a text within
//! them. The page knows this package and nothing of the engine. `www/wire.js` is the transport.

pub mod article;
pub mod effect;
pub mod links;
pub mod messages;
mod packed;
pub mod page;
pub mod scorm;
pub mod storage;
mod unload;
pub mod update;
pub mod view;
mod wire_format;

pub use packed::Packed;
pub use unload::{UnloadEffects, UnloadUpdate};
pub use wire_format::{WireFormat, pack, try_unpack, unpack};

use crate::effect::BrowserState;
use crate::page::Page;
use serde::{Deserialize, Serialize};

/// The page's first message to the backend, from which the session starts.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Hello {
    /// The contents of the browser's storage.
    pub browser_state: BrowserState,
    /// The page's language, theme and sizes.
    pub page: Page,
}

/// How soon the engine needs the next frame message.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum FrameCadence {
    /// Occasionally, while the page is visible. Simulated time is paused.
    #[default]
    Idle,
    /// About every fourth screen frame. Time runs, but only the clock changes.
    Throttled,
    /// On every screen frame, while the page is visible.
    EveryFrame,
    /// Immediately, even if the page is hidden: a recording, grading or a reply is being waited for.
    Immediate,
}

wire_format::impl_wire_format!(Hello);
