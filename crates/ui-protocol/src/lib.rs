//! The seam: all that crosses between the page and the engine, which are two programs.
//!
//! [`Down`] goes to the engine; each is answered by exactly one [`Response`], in order. Both cross as one array of
//! bytes. They come from the same build, so the bytes have no version and are trusted: what comes from outside is a
//! text within them. The page knows this package and nothing of the engine. Absent: who carries them (`www/wire.js`; in
//! tests, a call), and who answers (`slotlab::backstage`).

pub mod article;
mod crossing;
mod farewell;
pub mod msg;
pub mod page;
mod parts;
pub mod request;
pub mod scorm;
pub mod storage;
pub mod view;
pub mod wish;
pub mod workbook;

pub use crossing::{Crossing, pack, unpack};
pub use farewell::{Farewell, Parting};
pub use parts::{Changes, ExtraChanges, ExtraView, Packed};
pub use slotlab_common::{say, shapes, words};

use crate::msg::Msg;
use crate::page::Page;
use crate::wish::{Kept, Wish};
use serde::{Deserialize, Serialize};

/// What the page says first.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Hello {
    /// What the browser has kept.
    pub kept: Kept,
    /// Language, theme, sizes.
    pub page: Page,
}

/// What the page says from then on.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Down {
    /// The learner did something, or the browser reports it.
    Msg(Msg),
    /// A key was pressed on a node.
    NodeKey {
        /// The node's name.
        node: String,
        /// As browsers name it.
        key: String,
    },
    /// The article around the page wants to talk.
    Door,
    /// It said something.
    Asked(String),
}

/// What the engine answers.
#[derive(Debug, Serialize, Deserialize)]
pub struct Up {
    /// What looks different.
    pub changes: Changes,
    /// What the browser has to do now.
    pub wishes: Vec<Wish>,
    /// What it has to do if the page is left, as far as that has changed.
    pub parting: Option<Parting>,
    /// What the article is told.
    pub told: Vec<String>,
    /// When the engine wants the next frame.
    pub cadence: Cadence,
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

/// An [`Up`] with the parts that [`Changes`] has no field for. Its bytes begin with those of the `Up`.
#[derive(Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Response {
    /// The answer.
    pub up: Up,
    /// The extra parts that are new.
    pub extra: ExtraChanges,
}

impl From<Up> for Response {
    fn from(up: Up) -> Response {
        Response { up, extra: ExtraChanges::default() }
    }
}

crossing::crossing!(Hello, Down, Up, Response);
