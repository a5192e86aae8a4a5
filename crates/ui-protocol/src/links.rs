//! Recognises the links that the page can open.

use super::view::challenges::CHALLENGE;
use crate::msg::class::{ASSIGNMENT, EXERCISE, HAND_IN};
use crate::msg::feedback::FEEDBACK;
use crate::shapes::history::MARK;

/// The prefixes that mark each kind of link.
pub const LINK_MARKS: [&str; 6] = [MARK, EXERCISE, ASSIGNMENT, HAND_IN, FEEDBACK, CHALLENGE];

/// Whether a text contains such a link.
pub fn has_link(text: &str) -> bool {
    LINK_MARKS.iter().any(|mark| text.contains(mark))
}
