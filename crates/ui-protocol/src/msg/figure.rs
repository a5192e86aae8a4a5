//! The messages of a figure, and of its part of the embed dialog.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FigureMessage {
    /// Runs the author's button with this index.
    Press(usize),
    /// Returns to the beginning. A replay plays again.
    Again,
    TogglePlay,
    /// Moves the scrubber to this position.
    Seek(u32),
}

/// A control of the embed dialog that chooses between a figure and the whole playground.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum EmbedFormMessage {
    /// Chooses the figure or the hashing widget, or else the playground.
    Compact(bool),
    /// Sets the figure's option `buttons`.
    Buttons(String),
    /// Asks for the frames of the figure's still.
    SaveStill,
}
