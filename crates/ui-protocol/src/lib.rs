//! The protocol between the page and the backend, which are two programs.
//!
//! Each `internal::Request` is answered by exactly one `internal::Update`, in order. Both are sent as bytes. The two
//! programs come from the same build, so the bytes have no version and are trusted: outside input is a text within
//! them. The page knows this package and nothing of the engine. `www/wire.js` is the transport.

pub mod article;
mod compat;
mod crossing;
pub mod effect;
mod farewell;
#[doc(hidden)]
pub mod internal;
pub mod msg;
mod packed;
pub mod page;
pub mod request;
pub mod scorm;
pub mod storage;
pub mod view;
pub mod workbook;

pub use compat::message::Down;
pub use compat::view::{Changes, ExtraChanges, ExtraView, Response, Up};
pub use crossing::{Crossing, pack, unpack};
pub use farewell::{Farewell, Parting};
pub use packed::Packed;
pub use slotlab_common::{say, shapes, words};

use crate::effect::Kept;
use crate::page::Page;
use serde::{Deserialize, Serialize};

/// What the page says first.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Hello {
    /// What the browser has kept.
    pub kept: Kept,
    /// Language, theme, sizes.
    pub page: Page,
}

/// When the engine wants the next frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Cadence {
    /// Now and then, while somebody sees the page: time stands still.
    #[default]
    Rests,
    /// With every fourth frame or so: time runs, but nothing moves except the clock.
    Drifts,
    /// With each frame of the screen, while somebody sees the page.
    Plays,
    /// At once, seen or not: somebody waits for a recording, for marks or for an answer.
    Works,
}

crossing::crossing!(Hello);

#[doc(hidden)]
pub use self::effect as wish;
