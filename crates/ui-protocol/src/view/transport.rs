//! The buttons of time.

use crate::msg::speed::{LADDER, Tempo};
use crate::say::{Lang, word};
use serde::{Deserialize, Serialize};

/// The buttons and the speed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Transport {
    /// Whether time runs.
    pub playing: bool,
    /// How fast.
    pub tempo: Tempo,
}

/// A speed as people write it: `Auto`, `0.001×`.
pub fn speed(lang: Lang, tempo: Tempo) -> String {
    match tempo {
        Tempo::Auto => word(lang, "speed-auto"),
        Tempo::Fixed(rung) => LADDER[rung].text(),
    }
}
