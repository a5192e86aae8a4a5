//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod limits;
pub mod sim;

pub use slotlab_tools::internal::*;
