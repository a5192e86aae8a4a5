//! A run as pictures, to be kept.

use crate::page::Theme;
use crate::say::Lang;
use crate::view::packets::Packets;
use crate::view::stage::Stage;
use serde::{Deserialize, Serialize};

/// How a run is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Look {
    /// The language of its words.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// Whether it moves: the last failure, chapter by chapter.
    pub moves: bool,
}

/// All that a picture shows.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Reel {
    /// How it is drawn.
    pub look: Look,
    /// One at least.
    pub shots: Vec<Shot>,
}

/// What is seen for a while.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Shot {
    /// The ring.
    pub stage: Stage,
    /// The packets on it.
    pub packets: Packets,
    /// The headline below it,
    pub title: String,
    /// and its sentence.
    pub says: String,
    /// In milliseconds.
    pub lasts: u64,
}

/// The stage of a picture, in pixels.
pub const STAGE: (f64, f64) = (720.0, 420.0);
