//! Released types with their conversions to the working types in `internal`, and components that the page does not use.

pub mod actions;
pub mod parts;
pub mod wire;
