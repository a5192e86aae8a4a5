//! The view data of a figure: one picture, one caption and the author's buttons.

use serde::{Deserialize, Serialize};

/// The ids of the elements of the author's buttons. A figure has at most this many buttons.
pub const BUTTON_IDS: [&str; 8] = [
    "figure-button-0",
    "figure-button-1",
    "figure-button-2",
    "figure-button-3",
    "figure-button-4",
    "figure-button-5",
    "figure-button-6",
    "figure-button-7",
];
/// The id of the element of a replay's Play and Pause.
pub const PLAY_ID: &str = "figure-play";

/// The sizes of a still's two drawings, in pixels: for a blog's column, and for a phone.
pub const STILL_SIZES: [(f64, f64); 2] = [(680.0, 380.0), (388.0, 364.0)];

/// The caption and the controls of a figure, which is an embed without the playground's panels.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FigureView {
    /// The picture's alternative text.
    pub description: String,
    /// The author's text. Its room stays reserved, so that a result does not change the picture's size.
    pub task: String,
    /// The text that accompanies the picture now.
    pub caption: FigureCaption,
    /// The labels of the author's buttons.
    pub buttons: Vec<String>,
    /// Whether Again follows those buttons, and whether there is something to take back.
    pub restart: Option<bool>,
    /// The play button and the scrubber; `None` unless the figure is a replay.
    pub player: Option<Player>,
}

/// The text that accompanies a figure's picture.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct FigureCaption {
    /// The result, in bold.
    pub title: String,
    /// The plain text after the title.
    pub text: String,
    /// Whether it says why an option or a press did not work.
    pub is_error: bool,
}

/// The controls of a replay.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Player {
    /// Whether the replay is running rather than paused.
    pub is_playing: bool,
    /// The scrubber's current position, from 0 to `length`.
    pub position: u32,
    /// The scrubber's last position.
    pub length: u32,
    /// The names of the phases. Their positions divide the scrubber evenly, between its two ends.
    pub phases: Vec<String>,
}
