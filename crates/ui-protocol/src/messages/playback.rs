//! Playback messages.

use super::speed::PlaybackSpeed;
use super::zoom::Zoom;
use crate::page::NarrationPace;
use serde::{Deserialize, Serialize};
use slotlab_common::model::history::BranchId;
use slotlab_common::primitives::Time;

/// Playing, pausing and moving through simulated time.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PlaybackMessage {
    /// Play or pause.
    TogglePlay,
    /// Go to the next chapter of a failure's story.
    Next,
    /// Go to the beginning of this chapter, or to the previous one.
    Back,
    /// Go to a chapter that has already been simulated: the story's index, then the chapter's.
    Chapter(usize, usize),
    /// Go to the next log entry (true) or the previous one (false).
    Event(bool),
    /// Play a story again from its beginning.
    Watch(usize),
    /// Pause time while the user reads something (true), or release it again (false).
    Hold(bool),
    /// Zoom or pan the timeline.
    Zoom(Zoom),
    /// Go to the latest simulated moment, and continue from there.
    Now,
    /// Go to the first moment.
    Start,
    /// Go to this moment.
    Seek(Time),
    /// Switch to another branch of the timeline, at the same moment.
    SwitchBranch(BranchId),
    /// Move forwards or backwards by this many virtual microseconds.
    SeekBy(i64),
    /// Set the playback speed, or Auto.
    SetSpeed(PlaybackSpeed),
    /// Go one speed step faster (true) or slower (false).
    StepSpeed(bool),
    /// Goes on from the chapter on the screen to the next one.
    Continue,
    /// Chooses how long chapters stay on the screen, and plays.
    Pace(NarrationPace),
}
