//! Released components that the card has replaced. The page does not use them.

pub mod chapters;
pub(crate) mod class_panel;
pub mod course;
pub mod lead;
pub mod steps;
pub mod story_card;
pub mod tour_bar;
