//! Internal access to the event log and the history of operations, and changes to a copy of a world that are not
//! recorded as actions.

pub use crate::sim::access::*;
pub use crate::sim::entry::kind::{EntryExt, EntryKind};
