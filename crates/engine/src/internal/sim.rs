//! The working view of the event log and the history, and changes to a copy that are no actions.

pub use crate::sim::access::*;
pub use crate::sim::entry::kind::{EntryExt, EntryKind};
