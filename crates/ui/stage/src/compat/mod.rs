//! Components that the page does not use, kept because they are part of the released API.

pub mod menu;
pub mod tools;
