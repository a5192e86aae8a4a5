//! The messages of a figure.

use serde::{Deserialize, Serialize};

/// A user action in a figure, which is an embed with only a picture, a caption and buttons.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FigureMessage {
    /// Runs the author's button with this index.
    Press(usize),
    /// Returns to the beginning. A replay plays again.
    Restart,
    /// Pauses or continues a replay.
    TogglePlay,
    /// Moves the scrubber to this position.
    Seek(u32),
}
