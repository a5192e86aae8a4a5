//! Working types that Slotlab's crates share. No part of the API: they can change in any release.

pub use crate::keyspace::KeyspaceExt;

pub mod key_tracking {
    pub use crate::key_tracking::*;
}
pub mod slot_table {
    pub use crate::slot_table::*;
}
