//! The view data of the dialog that configures a lab for embedding in an article.

use crate::view::article::Snippet;
use crate::view::button::Button;
use serde::{Deserialize, Serialize};

/// The dialog.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct EmbedView {
    /// The URL of the preview frame; `None` in the single-file page, which cannot open a frame.
    pub preview: Option<String>,
    /// The frame's height, in pixels.
    pub height: u32,
    /// The choice between the figure and the playground. It is empty where there is no figure.
    pub embed_kinds: Vec<Button>,
    /// The text of the field for the buttons, while a figure is chosen.
    pub buttons: Option<String>,
    /// What is wrong with that text.
    pub buttons_error: Option<String>,
    /// Whether the hashing widget is chosen, which has no task.
    pub is_widget: bool,
    /// A switch for each tab, while the embed has the bar.
    pub tabs: Vec<Button>,
    /// Groups of exclusive options, each with its label. The first one chooses how the embed starts.
    pub rows: Vec<(String, Vec<Button>)>,
    /// Switches for the parts that can be shown or hidden.
    pub part_toggles: Vec<Button>,
    /// If a lesson is embedded, the lessons to choose from: name, title, and whether it is chosen.
    pub lessons: Vec<(String, String, bool)>,
    /// The instructions for the reader; `None` for a lesson, which has its own.
    pub task: Option<String>,
    /// The snippet for each publishing platform; empty if the run is too long for a link.
    pub snippets: Vec<Snippet>,
    /// A warning if readers will not be able to see the embed.
    pub warning: Option<String>,
    /// Whether the run has a failure from which an animated picture can be made.
    pub can_animate: bool,
}
