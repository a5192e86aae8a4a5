//! What changes with every frame: the clock, the playhead, the packets.

use crate::view::loupe::Loupe;
use crate::view::packets::Packets;
use serde::{Deserialize, Serialize};

/// A frame.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Moment {
    /// The clock.
    pub clock: String,
    /// How time passes.
    pub pace: String,
    /// Whether somebody stands in the past.
    pub past: bool,
    /// How much of the chapter on the screen is over, of 1.
    pub bar: f64,
    /// The loupe, while packets decide.
    pub loupe: Option<Loupe>,
    /// The playhead, in pixels of the track.
    pub head: f64,
    /// The packets.
    pub packets: Packets,
}
