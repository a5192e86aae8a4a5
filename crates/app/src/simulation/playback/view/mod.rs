//! View data for the timeline, its buttons and each frame.

pub mod buttons;
pub mod magnifier;
pub mod time_format;
pub mod timeline;
