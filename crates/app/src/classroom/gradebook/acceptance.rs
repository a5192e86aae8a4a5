//! The teacher's decisions on whether work done outside an assignment counts for it. Field names are part of the saved
//! gradebook.

use serde::{Deserialize, Serialize};

/// Whether an entry counts for an assignment in which it was not done. A reversed decision is kept, so that merging an
/// older copy does not bring it back.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Acceptance {
    pub(super) entry: u64,
    /// The assignment's id.
    pub(super) assignment: u32,
    pub(super) is_accepted: bool,
    /// In milliseconds since 1970.
    pub(super) date: u64,
}

/// Keeps the later of two decisions about the same work.
pub(super) fn merge_acceptances(list: &mut Vec<Acceptance>, more: &[Acceptance]) {
    for new in more {
        match list.iter_mut().find(|it| (it.entry, it.assignment) == (new.entry, new.assignment)) {
            Some(old) if old.date < new.date => *old = *new,
            Some(_) => {}
            None => list.push(*new),
        }
    }
}
