//! Copies a timeline in a time that does not depend on the length of its past, by reusing an earlier copy.
//!
//! A log entry is allocated once, so two timelines that hold the same allocation have the same past up to it.

use super::{BranchState, Timeline};
use crate::sim::EntryData;
use crate::sim::availability::AvailabilitySamples;

/// A copy of `source` that keeps the first `shared` items of `spare`, which must equal its own.
pub fn clone_reusing<T: Clone>(source: &[T], mut spare: Vec<T>, shared: usize) -> Vec<T> {
    spare.truncate(shared);
    spare.extend_from_slice(&source[spare.len()..]);
    spare
}

impl Timeline {
    /// A clone that takes from `spare` what both have in common, and the log position of their last common entry.
    /// `None` unless they have a common past and neither has branched.
    pub fn clone_reusing(&self, mut spare: Timeline) -> Option<(Timeline, usize)> {
        let ([own], Some(spare), []) =
            (&self.branches[..], spare.branches.pop(), &spare.branches[..])
        else {
            return None;
        };
        let mut pairs = own.log.iter().zip(&spare.log);
        let last = pairs.rposition(|(a, b)| std::ptr::eq::<EntryData>(&**a, &**b))?;
        // What happened at the time of that entry may already differ.
        let diverged_at = own.log[last].at;
        let actions = own.actions.partition_point(|(at, _)| *at < diverged_at);
        let samples = own.availability.list.partition_point(|(at, _)| *at < diverged_at);
        let list = clone_reusing(&own.availability.list, spare.availability.list, samples);
        let branch = BranchState {
            log: clone_reusing(&own.log, spare.log, last),
            actions: clone_reusing(&own.actions, spare.actions, actions),
            availability: AvailabilitySamples { list, ..own.availability },
            snapshots: own.snapshots.clone(),
            external_replies: own.external_replies.clone(),
            history: own.history.clone(),
            ..*own
        };
        Some((Timeline { branches: vec![branch], cursor: self.cursor.clone(), ..*self }, last))
    }
}
