//! The view data of the explanation that the "Why?" button beside an output line opens.

use crate::view::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// An explanation with the values of the open cluster.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Explanation {
    /// Its heading.
    pub title: String,
    /// The line that it is about.
    pub line: String,
    /// What the line means.
    pub paragraphs: Vec<Rich>,
    /// The fields of a `CLUSTER NODES` line: name, value and meaning.
    pub fields: Vec<(String, String, Rich)>,
    /// Where to see more: the lesson, and the view that shows it.
    pub links: Vec<Button>,
}
