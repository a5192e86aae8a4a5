//! Released components that the card has replaced. The page does not use them.

pub mod chapters;
pub mod lead;
pub mod steps;
pub mod story_card;
pub mod tour_bar;
