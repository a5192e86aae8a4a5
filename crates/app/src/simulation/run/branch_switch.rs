//! Switches between the branches of a run, and implements undo and redo with them.
//!
//! An action in the past creates a branch, and is undone by returning to the previous branch. An action at the horizon
//! is undone by creating a branch without it and simulating that up to the current moment: undo removes the action, not
//! the elapsed time. Undone branches are hidden and kept for redo.
//!
//! The branch that an undo creates takes the displayed number of the hidden one. If the user then does something else,
//! the current branch keeps that number and the undone one gets the next free number.

use super::{Run, action_impact};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, Entry, EntryId, EntryKind, EntrySource};
use slotlab_engine::timeline::{self, BranchId};

/// A position in a run, recorded before an action so that the action can be undone.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct RunMark {
    #[serde(rename = "place")]
    history_mark: timeline::HistoryMark,
    /// The last log entry before the mark.
    #[serde(rename = "last")]
    last_entry: EntryId,
    /// The number of user actions before the mark.
    #[serde(rename = "done")]
    action_count: usize,
    /// The unique ID of the run.
    #[serde(rename = "life")]
    run_instance_id: u64,
}

impl RunMark {
    pub(crate) fn run_instance_id(&self) -> u64 {
        self.run_instance_id
    }
    pub(crate) fn user_actions(&self) -> usize {
        self.action_count
    }
    pub(crate) fn branch_id(&self) -> BranchId {
        self.history_mark.branch
    }
}

/// The maximum number of events simulated to catch up after a branch switch. They take a fraction of a second.
const MAX_EVENTS: u64 = 150_000;

impl Run {
    pub(crate) fn mark(&self) -> RunMark {
        RunMark {
            history_mark: self.timeline.mark(),
            last_entry: self.log().last().map_or(EntryId(0), |entry| entry.id),
            action_count: self.user_action_count,
            run_instance_id: self.instance_id(),
        }
    }
    /// A mark before all the actions at time `at`.
    pub(crate) fn mark_before(&self, at: Time) -> RunMark {
        let applied = self.timeline.actions().partition_point(|(time, _)| *time < at);
        let last = self.timeline.whole_log().iter().rfind(|entry| entry.at < at);
        RunMark {
            history_mark: timeline::HistoryMark {
                branch: self.timeline.current_branch(),
                at,
                applied,
            },
            last_entry: last.map_or(EntryId(0), |entry| entry.id),
            ..self.mark()
        }
    }
    /// The actions played after `mark`, whose time is `at`. `None` if the current branch does not descend from that
    /// point.
    pub(crate) fn played_actions_since(
        &self,
        mark: &RunMark,
        at: Time,
    ) -> Option<&[(Time, Action)]> {
        let forked_at = self.timeline.fork_time(mark.branch_id(), self.timeline.current_branch());
        let actions = self.timeline.applied_actions().get(mark.history_mark.applied..)?;
        forked_at.is_none_or(|forked_at| at <= forked_at).then_some(actions)
    }
    /// The main action that changed something since `mark`, if any, and the mark's branch if the run has left it.
    /// `None` if the user has not acted since, or if the mark belongs to another run.
    pub(crate) fn change_since(
        &self,
        mark: &RunMark,
    ) -> Option<(Option<&Entry>, Option<BranchId>)> {
        if self.user_action_count == mark.action_count || self.instance_id() != mark.run_instance_id
        {
            return None;
        }
        let actions = self.actions_since(mark);
        let is_change = |entry: &&Entry| entry.action().is_some_and(action_impact::changes);
        let action = if actions.iter().any(is_change) {
            action_impact::most_significant_action(&actions)
        } else {
            None
        };
        let current = self.timeline.current_branch();
        let left_branch = (current != mark.history_mark.branch).then_some(mark.history_mark.branch);
        Some((action, left_branch))
    }
    /// The user's own actions since `mark`.
    pub(crate) fn actions_since(&self, mark: &RunMark) -> Vec<&Entry> {
        let log = self.timeline.whole_log();
        // A lesson's form may have gone back before `mark`, to act in a new branch.
        let forked_at = self.timeline.fork_time(mark.branch_id(), self.timeline.current_branch());
        let since = &log[match forked_at.filter(|at| *at < mark.history_mark.at) {
            Some(at) => log.partition_point(|entry| entry.at <= at),
            None => log.partition_point(|entry| entry.id <= mark.last_entry),
        }..];
        since
            .iter()
            .filter(|entry| {
                entry.source == EntrySource::User && matches!(entry.kind, EntryKind::Action(_))
            })
            // Skip actions caused by a script: they may fail, and the script's output reports that.
            .filter(|entry| entry.cause.is_none())
            .collect()
    }
    /// Undoes everything since `mark` and simulates up to the current moment. Returns false if that takes too many
    /// events, in which case the cursor stays at the new branch's horizon.
    pub(crate) fn undo_since(&mut self, mark: &RunMark) -> bool {
        let now = self.world().now();
        self.rewind_to_mark(mark);
        self.catch_up_to(now)
    }
    /// Returns to `mark` in a new branch without the later actions, and hides the branch that has them.
    pub(crate) fn rewind_to_mark(&mut self, mark: &RunMark) {
        let end = (self.timeline.horizon(), self.timeline.actions().len());
        if mark.history_mark == self.timeline.mark()
            && (mark.history_mark.at, mark.history_mark.applied) == end
        {
            return;
        }
        let from = self.timeline.current_branch();
        self.timeline.undo_from(mark.history_mark);
        let first = EntryId(mark.last_entry.0 + 1);
        let server_placement = self.all_branch_data[mark.history_mark.branch.0].placement.clone();
        let data = self.all_branch_data[mark.history_mark.branch.0].fork(
            self.initial_spec(),
            server_placement,
            first,
        );
        self.all_branch_data.push(data);
        self.branch_numbers.push(self.number_of(from));
        self.undone_branches.insert(from);
    }
    /// The next unused branch number.
    pub(crate) fn next_number(&self) -> usize {
        self.branch_numbers.iter().max().map_or(1, |last| last + 1)
    }
    /// Lets `branch` keep its number: another visible branch with the same number gets a new one.
    fn claim_branch_number(&mut self, branch: BranchId) {
        if let Some(other) = self.branch_with_same_number(branch) {
            self.branch_numbers[other.0] = self.next_number();
        }
    }
    /// Another visible branch with the same number.
    fn branch_with_same_number(&self, branch: BranchId) -> Option<BranchId> {
        let number = self.number_of(branch);
        let has_same_number =
            |other: &BranchId| *other != branch && self.number_of(*other) == number;
        self.branch_views().map(|other| other.id).find(has_same_number)
    }
    /// Switches to branch `to` at the current time, hiding the branch that is left with `hides_left`. Returns whether
    /// the current time was reached, as in [`Run::undo_since`], and whether `to` had been hidden.
    pub(crate) fn switch_at_current_time(
        &mut self,
        to: BranchId,
        hides_left: bool,
    ) -> (bool, bool) {
        let (now, from) = (self.world().now(), self.timeline.current_branch());
        let was_hidden = self.undone_branches.remove(&to);
        if hides_left {
            self.undone_branches.insert(from);
        }
        self.claim_branch_number(to);
        self.timeline.switch(to);
        (self.catch_up_to(now), was_hidden)
    }
    /// Makes a hidden branch visible again; false if it was not hidden. If a visible branch has the same number, that
    /// one keeps it, because the user may already know it by that number.
    pub(crate) fn unhide_branch(&mut self, branch: BranchId) -> bool {
        let was_hidden = self.undone_branches.remove(&branch);
        if was_hidden && self.branch_with_same_number(branch).is_some() {
            self.branch_numbers[branch.0] = self.next_number();
        }
        was_hidden
    }
    /// Moves the cursor to `now`, simulating beyond the horizon if needed. Returns false if that exceeds `MAX_EVENTS`.
    fn catch_up_to(&mut self, now: Time) -> bool {
        let horizon = self.timeline.horizon();
        self.seek(now.min(horizon));
        let mut events = MAX_EVENTS;
        let arrived = now <= horizon || self.advance_towards(now, &mut events);
        self.seek(if arrived { now } else { horizon });
        arrived
    }
}
