//! Components that the page does not use, kept because they are part of the released API.

pub mod chapters;
pub(crate) mod class_panel;
pub mod course;
pub mod lead;
pub mod narration;
pub mod steps;
pub mod story_card;
pub mod symbol;
pub mod tour_bar;
