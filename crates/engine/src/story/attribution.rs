//! Assigns the failed and lost writes of the history to the failures that caused them.
//!
//! Servers that failed together are one incident, and their stories have the same counts.

use super::reader::Stories;
use super::{Fault, Story};
use crate::sim::history::{Change, ChangeKind, ClientKind, History, Operation};
use slotlab_common::primitives::{Millis, Slot, Time};
use std::sync::Arc;

/// The number of recent stories that a write can be attributed to.
const RECENT_STORIES: usize = 16;
/// The maximum number of writes of each kind that a story counts. It bounds the story's memory under `slotlab serve`.
const MAX_COUNTED: usize = 1_000_000;
/// A master that was in a minority refuses commands for at most this long afterwards.
const REJOIN_DELAY: Millis = Millis(5000);
/// The errors that a failure can cause. Others, such as WRONGTYPE, are the command's own.
const FAILURE_ERRORS: [&str; 6] =
    ["CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOREPLICAS", "READONLY", "UNBLOCKED"];

impl Stories {
    /// Counts the changes that happened before `end` and were not read yet.
    pub(super) fn count_writes(&mut self, history: &History, end: Time) {
        while let Some((change, next)) =
            history.next_change(self.next_change).filter(|(change, _)| change.at < end)
        {
            self.next_change = next;
            let Some(write) = history.get(change.operation) else { continue };
            let Some(cause) = self.cause_of(&change, write) else { continue };
            let (failed_node, began, also_failed) =
                (cause.node, cause.began, cause.also_failed.clone());
            let is_same_incident = |story: &&mut Arc<Story>| {
                story.began == began
                    && (story.node == failed_node
                        || also_failed.contains(&story.node) && !story.slots.is_empty())
            };
            for story in self.list.iter_mut().filter(is_same_incident) {
                Arc::make_mut(story).count(&change, write);
            }
        }
        if history.is_partial() {
            for story in
                self.list.iter_mut().filter(|story| !story.is_complete && !story.is_partial)
            {
                Arc::make_mut(story).is_partial = true;
            }
        }
    }

    fn cause_of(&self, change: &Change, write: &Operation) -> Option<&Story> {
        let has_begun = |story: &&Story| story.chapters[0].entry <= change.after;
        let latest_story = |is_cause: &dyn Fn(&Story) -> bool| {
            self.all().rev().take(RECENT_STORIES).filter(has_begun).find(|story| is_cause(story))
        };
        let (slot, sent_at, error) = (write.slot(), write.started_at, write.error_code());
        match change.kind {
            ChangeKind::Lost => latest_story(&|story| story.has_lost(write, slot, change.at)),
            ChangeKind::Recovered { lost_at } => {
                latest_story(&|story| story.writes.lost.binary_search(&lost_at).is_ok())
            }
            _ if error.is_some_and(|code| !FAILURE_ERRORS.contains(&code))
                && write.kind != ClientKind::Application =>
            {
                None
            }
            ChangeKind::Rejected | ChangeKind::Unanswered => {
                // A client notices a closed connection only with its next command, which may be much later.
                let is_about_node = |story: &Story| {
                    write.node() == Some(story.node)
                        && (story.is_active_at(sent_at) || error.is_none())
                };
                let affects_others = |story: &Story| {
                    matches!(story.fault, Fault::CutOff | Fault::Unreachable)
                        || error == Some("NOREPLICAS")
                };
                latest_story(&|story| story.has_slot(slot) && story.blocked_slot_write(sent_at))
                    .or_else(|| latest_story(&|story| story.blocked_other_write(sent_at)))
                    .or_else(|| {
                        latest_story(&|story| story.is_active_at(sent_at) && is_about_node(story))
                    })
                    .or_else(|| {
                        latest_story(&|story| story.is_active_at(sent_at) && affects_others(story))
                    })
                    .or_else(|| {
                        latest_story(&|story| {
                            error == Some("CLUSTERDOWN") && story.may_be_flagged(sent_at)
                        })
                    })
                    .or_else(|| latest_story(&is_about_node))
            }
        }
    }
}

impl Story {
    fn has_slot(&self, slot: Option<Slot>) -> bool {
        slot.is_some_and(|slot| self.slots.iter().any(|range| (range.0..=range.1).contains(&slot)))
    }

    /// Whether a write to one of the story's slots, sent at `sent`, can have failed because of this failure.
    fn blocked_slot_write(&self, sent: Time) -> bool {
        self.outage.is_some_and(|outage| outage.to.is_none_or(|to| sent <= to))
    }

    /// Whether a write to another shard, sent at `sent`, can have failed because of this failure.
    fn blocked_other_write(&self, sent: Time) -> bool {
        self.cluster_outage.is_some_and(|down| down.to.is_none_or(|to| sent <= to))
    }

    /// Whether the story was still in progress at `at`.
    fn is_active_at(&self, at: Time) -> bool {
        !self.is_complete || self.chapters.last().is_some_and(|chapter| at <= chapter.at)
    }

    /// Whether some nodes may still refuse commands because of it. They clear FAIL after twice the node timeout.
    fn may_be_flagged(&self, at: Time) -> bool {
        let lag = Millis(2 * self.node_timeout.0 + REJOIN_DELAY.0);
        !self.slots.is_empty() && self.chapters.last().is_some_and(|last| at <= last.at + lag)
    }

    /// Whether the write was lost when its slots got an owner again, or was accepted by its server after that.
    fn has_lost(&self, write: &Operation, slot: Option<Slot>, at: Time) -> bool {
        let is_own = write.loss().map(|loss| loss.node).or(write.node()) == Some(self.node);
        let is_unsettled = self.settled_at().map_or(!self.is_complete, |settled| at <= settled);
        (is_own || self.has_slot(slot)) && is_unsettled
            || is_own && !self.agreeing_masters.is_empty() && self.may_be_flagged(at)
            || is_own && write.ended_at == Some(at) && self.is_active_at(write.started_at)
    }

    fn count(&mut self, change: &Change, write: &Operation) {
        let writes = &mut self.writes;
        let is_failure = matches!(change.kind, ChangeKind::Rejected | ChangeKind::Unanswered);
        if is_failure || write.kind == ClientKind::Application {
            writes.observed_since.get_or_insert(change.at);
        }
        let list = match change.kind {
            ChangeKind::Rejected => &mut writes.refused,
            ChangeKind::Unanswered => &mut writes.unanswered,
            ChangeKind::Lost => {
                if write.node() == Some(self.node) && Some(self.began) <= write.ended_at {
                    self.first_late_loss.get_or_insert(change.at);
                }
                &mut writes.lost
            }
            ChangeKind::Recovered { lost_at } => {
                if let Some(index) = writes.lost.iter().rposition(|at| *at == lost_at) {
                    writes.lost.remove(index);
                    self.recovered.push((lost_at, change.at));
                }
                return;
            }
        };
        if list.len() < MAX_COUNTED {
            list.push(change.at);
        } else {
            self.is_partial = true;
        }
    }
}
