//! The frames of a run that are exported as a picture or an animation.

use crate::page::Theme;
use crate::view::data::DataView;
use crate::view::diagram::Diagram;
use crate::view::packets::Packets;
use crate::view::stage::Stage;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;

/// The options of an exported picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct PictureOptions {
    /// The language of its text.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// Whether it is an animation of the last failure, chapter by chapter.
    pub is_animated: bool,
}

/// The options and frames of an exported picture.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PictureFrames {
    /// The options.
    pub options: PictureOptions,
    /// The frames; at least one.
    pub frames: Vec<PictureFrame>,
    /// Set if the frames are the drawings of a figure's still, in the order of `figure::STILL_SIZES`.
    pub still: Option<Still>,
}

/// How a figure's still is saved.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Still {
    /// The name under which the dialog saves it.
    pub file: String,
    /// Its alternative text.
    pub description: String,
    /// Whether it follows the colour scheme of its page. Otherwise it has the theme of its frames.
    pub has_both_themes: bool,
}

/// One frame of an exported picture.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PictureFrame {
    /// The ring.
    pub stage: Stage,
    /// The keys on the ring.
    pub data: DataView,
    /// The view that takes the ring's place.
    pub diagram: Option<Diagram>,
    /// The packets on it.
    pub packets: Packets,
    /// The headline below the ring.
    pub title: String,
    /// The sentence below the headline.
    pub description: String,
    /// How long it is shown, in milliseconds.
    pub duration_ms: u64,
}

/// The size of the stage in an exported picture, in pixels.
pub const STAGE_SIZE: (f64, f64) = (720.0, 420.0);
