//! The messages of a figure.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FigureMessage {
    /// Runs the author's button with this index.
    Press(usize),
    /// Returns to the beginning. A replay plays again.
    Restart,
    TogglePlay,
    /// Moves the scrubber to this position.
    Seek(u32),
}
