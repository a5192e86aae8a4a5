//! Playback: whether and how fast simulated time runs, and moving along the timeline.

pub mod auto_speed;
mod even_speed;
pub mod handler;
pub(crate) mod lookahead;
mod pace;
pub(crate) mod scrubber;
pub mod state;
pub mod view;
pub mod zoom;
