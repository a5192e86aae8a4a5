//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod action;
pub mod duration;
pub mod variables;
