//! The view data of a figure: one picture, one caption and the author's buttons.

use super::button::Button;
use super::data::DataView;
use super::diagram::Diagram;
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

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FigureView {
    /// The picture's alternative text.
    pub description: String,
    /// The author's text. Its room stays reserved, so that a result does not change the picture's size.
    pub task: String,
    pub caption: FigureCaption,
    /// The labels of the author's buttons.
    pub buttons: Vec<String>,
    /// Whether Again follows those buttons, and whether there is something to take back.
    pub again: Option<bool>,
    pub player: Option<Player>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct FigureCaption {
    /// The result, in bold.
    pub title: String,
    pub text: String,
    /// Whether it says why an option or a press did not work.
    pub is_error: bool,
}

/// The controls of a replay.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Player {
    pub is_playing: bool,
    pub position: u32,
    /// The scrubber's last position.
    pub length: u32,
    /// The names of the phases. Their positions divide the scrubber evenly, between its two ends.
    pub phases: Vec<String>,
}

/// What the frames of an exported picture show besides their released fields.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ReelDetails {
    /// One for each frame.
    pub scenes: Vec<Scene>,
    /// Set if the frames are the drawings of a figure's still, in the order of [`STILL_SIZES`].
    pub still: Option<Still>,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Scene {
    /// The keys on the ring.
    pub data: DataView,
    /// The view that takes the ring's place.
    pub diagram: Option<Diagram>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Still {
    /// The name under which the dialog saves it.
    pub file: String,
    /// Its alternative text.
    pub description: String,
    /// Whether it follows the colour scheme of its page. Otherwise it has the theme of its frames.
    pub has_both_themes: bool,
}

/// The part of the embed dialog that belongs to figures.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct EmbedFormView {
    /// The choice between the figure and the playground. It is empty where there is no figure.
    pub forms: Vec<Button>,
    /// The text of the field for the buttons, while a figure is chosen.
    pub buttons: Option<String>,
    /// What is wrong with that text.
    pub error: Option<String>,
    /// Whether the hashing widget is chosen, which has no task.
    pub is_widget: bool,
}
