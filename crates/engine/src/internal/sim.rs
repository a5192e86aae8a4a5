//! The working view of the event log and the history.

use crate::sim::history::History;

pub use crate::sim::entry::kind::{EntryExt, EntryKind};

/// Whether writes were dropped or not recorded, so that counts of all clients' writes are lower bounds.
pub fn lacks_writes(history: &History) -> bool {
    history.is_partial()
}
