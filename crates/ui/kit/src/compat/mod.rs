//! Released types, and their conversions to and from the working types in `internal`.

pub mod parts;
pub mod wire;
