//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod lesson;
pub mod prompt;

pub use slotlab_engine::internal::*;
