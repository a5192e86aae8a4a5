//! Released protocol types, and their conversions to and from the working types in `internal`.

mod menu;
pub(crate) mod message;
pub(crate) mod view;
