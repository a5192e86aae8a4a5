//! The working view of the event log.

pub use crate::sim::entry::kind::{EntryExt, EntryKind};
