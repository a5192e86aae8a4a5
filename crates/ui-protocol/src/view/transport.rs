//! The view data of the playback controls.

use crate::messages::speed::{FIXED_SPEEDS, PlaybackSpeed};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, word};

/// The buttons and the speed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Transport {
    /// Whether time runs.
    pub playing: bool,
    /// The playback speed.
    pub speed: PlaybackSpeed,
}

/// A speed as text, such as `Auto` or `0.001×`.
pub fn speed_text(lang: Lang, speed: PlaybackSpeed) -> String {
    match speed {
        PlaybackSpeed::Auto => word(lang, "speed-auto"),
        PlaybackSpeed::Fixed(index) => FIXED_SPEEDS[index].text(),
    }
}
