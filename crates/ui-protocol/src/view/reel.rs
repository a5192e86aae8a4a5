//! The frames of a run that are exported as a picture or an animation.

use crate::i18n::Lang;
use crate::page::Theme;
use crate::view::packets::Packets;
use crate::view::stage::Stage;
use serde::{Deserialize, Serialize};

/// The options of an exported picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct PictureOptions {
    /// The language of its text.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// Whether it is an animation of the last failure, chapter by chapter.
    pub moves: bool,
}

/// The options and frames of an exported picture.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PictureFrames {
    /// The options.
    pub look: PictureOptions,
    /// The frames; at least one.
    pub shots: Vec<PictureFrame>,
}

/// One frame of an exported picture.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PictureFrame {
    /// The ring.
    pub stage: Stage,
    /// The packets on it.
    pub packets: Packets,
    /// The headline below the ring.
    pub title: String,
    /// The sentence below the headline.
    pub says: String,
    /// How long it is shown, in milliseconds.
    pub lasts: u64,
}

/// The size of the stage in an exported picture, in pixels.
pub const STAGE: (f64, f64) = (720.0, 420.0);
