//! The view data that changes with every frame: the clock, the playhead and the packets.

use crate::view::loupe::Loupe;
use crate::view::packets::Packets;
use serde::{Deserialize, Serialize};

/// The per-frame part of the view.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Moment {
    /// The clock.
    pub clock: String,
    /// A description of the current playback speed.
    pub speed_text: String,
    /// Whether the cursor is before the latest simulated moment.
    pub is_in_past: bool,
    /// The magnified piece of the timeline, while packets decide what happens next.
    pub loupe: Option<Loupe>,
    /// The playhead, in pixels of the track.
    pub playhead: f64,
    /// The packets.
    pub packets: Packets,
}
