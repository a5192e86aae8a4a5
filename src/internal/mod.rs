//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod diagnostic;
pub mod lesson;
pub mod page;

pub use slotlab_engine::internal::*;
