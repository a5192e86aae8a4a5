//! The dialog in which a lab is made ready for an article.

use crate::view::article::Snippet;
use crate::view::partition::Choice;
use serde::{Deserialize, Serialize};

/// The dialog.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct EmbedView {
    /// The address of the frame that shows it; None in the page as one file, which can open no frame.
    pub preview: Option<String>,
    /// How high that is, in pixels.
    pub height: u32,
    /// Rows of which one is chosen, each with its name. The first says what it begins with.
    pub rows: Vec<(String, Vec<Choice>)>,
    /// What can be shown or left out.
    pub shows: Vec<Choice>,
    /// The lessons to choose from, if it is to be one: name, title, whether it is chosen.
    pub lessons: Vec<(String, String, bool)>,
    /// What the reader shall do; None in a lesson, which says so itself.
    pub task: Option<String>,
    /// What to paste, by the place where one writes; none if the run is too long for a link.
    pub ways: Vec<Snippet>,
    /// Why readers will not see it, if so.
    pub warning: Option<String>,
    /// Whether there is a failure for a picture that moves.
    pub moves: bool,
}
