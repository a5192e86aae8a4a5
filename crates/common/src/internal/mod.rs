//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod duration;
pub mod event;
pub mod variables;
