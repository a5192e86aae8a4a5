//! The dialog in which a moment becomes an exercise.

use crate::msg::author::DraftCheck;
use serde::{Deserialize, Serialize};

/// The exercise on its way.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AuthorView {
    /// Its title.
    pub title: String,
    /// What is to be done.
    pub task: String,
    /// Its checks, and how each stands.
    pub checks: Vec<(DraftCheck, String)>,
    /// At which moment it begins, in a sentence.
    pub begins: String,
    /// What else can be checked here.
    pub offers: Vec<DraftCheck>,
    /// Whether it is false at its beginning, whether the author's own run makes it true, and what that means.
    pub lights: Vec<(bool, String)>,
    /// Whether it can be handed out.
    pub works: bool,
}
