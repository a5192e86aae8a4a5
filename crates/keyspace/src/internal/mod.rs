//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub mod key_tracking;
pub mod slot_table;

pub use crate::keyspace::KeyspaceExt;
