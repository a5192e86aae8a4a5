//! Released components that the page does not use.

mod course_outline;
pub mod drill;
pub mod help;
pub mod map;
