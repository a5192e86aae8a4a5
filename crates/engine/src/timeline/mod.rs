//! Time travel for a simulation: stores the applied actions, and takes snapshots so that seeking is fast.
//!
//! A [`Timeline`] has a cursor on one of several branches. Applying an action before the end of a branch creates a new
//! branch; the old one is kept and can be switched to.
//!
//! Invariant: the state at any time depends only on the initial world and the actions before that time. Snapshots and
//! logs are derived, so dropping them changes how long a seek takes, never its result.
//!
//! Actions are executed in `sim`, and the timeline is displayed by `view`.

mod branch;
pub mod branches;
mod export;
mod find_world;
mod new_entries;
mod reuse;

pub use branches::Branches;
pub use new_entries::RecordedReply;
pub use reuse::clone_reusing;
pub use slotlab_client_tools::recording::{Recording, RecordingContext, check, context, link};
pub use slotlab_common::model::history::BranchId;
pub use slotlab_common::model::recording_error::RecordingError;

use crate::sim::history::History;
use crate::sim::{Action, ActionResult, Entry, Refusal, SlotAvailability, World};
use branch::{BranchPoint, BranchState};
use new_entries::NewEntries;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::{Millis, Time};

/// A summary of one branch of a timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BranchView {
    /// The branch's ID.
    pub id: BranchId,
    /// The branch that it forked from, and when. `None` for the first branch.
    pub forked_from: Option<(BranchId, Time)>,
    /// The time up to which the branch has been simulated.
    pub horizon: Time,
    /// How many actions it has.
    pub actions: usize,
}

/// A position in a timeline, taken just before an action is applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct HistoryMark {
    /// The branch.
    #[serde(rename = "lane")]
    pub branch: BranchId,
    /// The simulated time.
    pub at: Time,
    /// The number of the branch's actions that precede the position.
    #[serde(rename = "played")]
    pub applied: usize,
}

/// A simulation with its past and its branches, and a cursor that can move through them.
#[derive(Clone, Debug)]
pub struct Timeline {
    branches: Vec<BranchState>,
    current: BranchId,
    cursor: BranchPoint,
}

/// How far to look for the next event before giving up.
const LOOK_AHEAD: Millis = Millis(60_000);

impl Timeline {
    /// Creates a timeline that starts with the world `origin`.
    pub fn new(origin: World) -> Timeline {
        let cursor = BranchPoint { world: origin, applied: 0 };
        Timeline { branches: vec![BranchState::new(&cursor)], current: BranchId(0), cursor }
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World {
        &self.cursor.world
    }
    /// The time at the cursor.
    pub fn now(&self) -> Time {
        self.cursor.world.now()
    }
    /// The start time of the simulation.
    pub fn origin(&self) -> Time {
        self.cursor.world.spec().start
    }
    /// The time up to which the current branch has been simulated.
    pub fn horizon(&self) -> Time {
        self.branch_state().horizon
    }
    /// The log entries up to the cursor.
    pub fn log(&self) -> &[Entry] {
        self.branch_state().log_until(self.now())
    }
    /// The log entries up to the horizon, including those after the cursor.
    pub fn whole_log(&self) -> &[Entry] {
        &self.branch_state().log
    }
    /// Each change in slot availability up to the cursor, with its time.
    pub fn availability(&self) -> &[(Time, SlotAvailability)] {
        let samples = &self.branch_state().availability.list;
        &samples[..samples.partition_point(|(at, _)| *at <= self.now())]
    }
    /// Each change in slot availability in a branch, up to its horizon. Empty if there is no such branch.
    pub fn availability_of(&self, branch: BranchId) -> &[(Time, SlotAvailability)] {
        self.branches.get(branch.0).map_or(&[], |branch| &branch.availability.list)
    }
    /// The most recent replies to external clients, up to the cursor.
    pub fn external_replies(&self) -> &[RecordedReply] {
        self.branch_state().replies_until(self.now())
    }
    /// The log entries of a branch, up to its horizon. Empty if there is no such branch.
    pub fn log_of(&self, branch: BranchId) -> &[Entry] {
        self.branches.get(branch.0).map_or(&[], |branch| &branch.log)
    }
    /// The client operations of a branch, up to its horizon; those at the cursor if there is no such branch.
    pub fn history_of(&self, branch: BranchId) -> &History {
        match self.branches.get(branch.0) {
            Some(other) if branch != self.current || !self.is_at_horizon() => &other.history,
            _ => self.world().history(),
        }
    }
    /// The time at which two branches diverge. `None` if they are the same branch.
    pub fn fork_time(&self, a: BranchId, b: BranchId) -> Option<Time> {
        let (mut a, mut b, mut earliest) = (a, b, None::<Time>);
        while a != b {
            // A branch has a higher ID than the one that it forked from.
            let younger = if a < b { &mut b } else { &mut a };
            let (from, at) = self.branches.get(younger.0)?.forked_from?;
            *younger = from;
            earliest = Some(earliest.map_or(at, |known| known.min(at)));
        }
        earliest
    }
    /// All actions of the current branch, including those after the cursor.
    pub fn actions(&self) -> &[(Time, Action)] {
        &self.branch_state().actions
    }
    /// The actions before the cursor. Together with the spec and the seed, they determine the current state.
    pub fn applied_actions(&self) -> &[(Time, Action)] {
        &self.branch_state().actions[..self.cursor.applied]
    }
    /// The branch of the cursor.
    pub fn current_branch(&self) -> BranchId {
        self.current
    }
    /// All branches, in the order they were made.
    pub fn branch_views(&self) -> impl Iterator<Item = BranchView> {
        self.branches.iter().enumerate().map(|(ix, branch)| BranchView {
            id: BranchId(ix),
            forked_from: branch.forked_from,
            horizon: branch.horizon,
            actions: branch.actions.len(),
        })
    }
    /// How many snapshots are kept, and how many events a replay between two handles at most.
    pub fn snapshots(&self) -> (usize, u64) {
        (
            self.branches.iter().map(|branch| branch.snapshots.len()).sum(),
            self.branch_state().snapshot_spacing,
        )
    }

    /// Applies `action` at the cursor. If the cursor is not at the end of its branch, a new branch is created.
    pub fn act(&mut self, action: Action) -> Result<ActionResult, Refusal> {
        let (now, action) = (self.now(), action.as_replayed());
        let mut new_entries = NewEntries::default();
        let world = &mut self.cursor.world;
        // A refused action changes nothing, so no branch is created for it.
        let result = world.apply(&action, &mut new_entries)?;
        world.run_until(now, &mut new_entries);
        if !self.is_at_horizon() {
            let branch = self.branch_state().fork(self.current, now, self.cursor.applied);
            self.branches.push(branch);
            self.current = BranchId(self.branches.len() - 1);
        }
        self.cursor.applied += 1;
        let branch = &mut self.branches[self.current.0];
        branch.availability.sample(&self.cursor.world);
        branch.actions.push((now, action));
        branch.append_new(new_entries);
        Ok(result)
    }

    /// The cursor's current position.
    pub fn mark(&self) -> HistoryMark {
        HistoryMark { branch: self.current, at: self.now(), applied: self.cursor.applied }
    }
    /// Undoes everything from `mark` on: creates a branch that ends at the mark, and moves the cursor there. The undone
    /// actions stay in their own branch.
    pub fn undo_from(&mut self, mark: HistoryMark) {
        self.save_history();
        let Some(branch) = self.branches.get(mark.branch.0) else { return };
        let branch = branch.fork_before(mark.branch, mark.at, mark.applied);
        self.cursor = branch.origin().clone();
        self.branches.push(branch);
        self.current = BranchId(self.branches.len() - 1);
        self.seek(mark.at);
    }

    /// Moves the cursor to `to`, forwards or backwards; to the origin if `to` is before it.
    pub fn seek(&mut self, to: Time) {
        let to = to.max(self.origin());
        if to < self.now() {
            self.save_history();
        }
        let branch = &mut self.branches[self.current.0];
        branch.replay_to(&mut self.cursor, to);
    }

    /// Seeks to `at` and keeps a snapshot just before it, so that returning there or undoing an action there replays
    /// nothing earlier. Automatic snapshots go by event count, and creating a cluster is slow despite having few
    /// events.
    pub fn seek_and_snapshot(&mut self, at: Time) {
        self.seek(Time(at.0.saturating_sub(1)));
        self.branches[self.current.0].take_snapshot(&self.cursor);
        self.seek(at);
    }

    /// Advances the cursor towards `to`, which is beyond the horizon, handling at most `events` events and deducting
    /// them. Returns true on arrival. Until then, events due at the cursor may be pending, and no action may be
    /// applied.
    pub fn advance_towards(&mut self, to: Time, events: &mut u64) -> bool {
        let branch = &mut self.branches[self.current.0];
        branch.run_within(&mut self.cursor, to, events)
    }

    /// Moves the cursor to the next entry for which `predicate` is true. Returns false if there is none within a
    /// simulated minute beyond the horizon.
    pub fn next_event(&mut self, predicate: impl Fn(&Entry) -> bool) -> bool {
        let start = self.now();
        let known = self.whole_log().iter().find(|entry| start < entry.at && predicate(entry));
        if let Some(at) = known.map(|entry| entry.at) {
            self.seek(at);
            return true;
        }
        self.seek(start.max(self.branch_state().horizon));
        let limit = self.now() + LOOK_AHEAD;
        while let Some(at) = self.cursor.world.next_event_time().filter(|&at| at <= limit) {
            let log_len = self.whole_log().len();
            self.seek(at);
            if self.whole_log()[log_len..].iter().any(&predicate) {
                return true;
            }
        }
        self.seek(limit);
        false
    }

    /// Moves the cursor to the previous entry for which `predicate` is true. Returns false if there is none.
    pub fn previous_event(&mut self, predicate: impl Fn(&Entry) -> bool) -> bool {
        let now = self.now();
        let before = self.log().iter().rev().find(|entry| entry.at < now && predicate(entry));
        let Some(at) = before.map(|entry| entry.at) else { return false };
        self.seek(at);
        true
    }

    /// Moves the cursor to another branch, at the same time or at that branch's horizon.
    pub fn switch(&mut self, to: BranchId) -> bool {
        self.save_history();
        let Some(branch) = self.branches.get(to.0) else { return false };
        let at = self.now().min(branch.horizon);
        self.cursor = branch.origin().clone();
        self.current = to;
        self.seek(at);
        true
    }

    fn is_at_horizon(&self) -> bool {
        self.branch_state().horizon <= self.now()
            && self.cursor.applied == self.branch_state().actions.len()
    }

    /// Saves the branch's complete history of operations before the cursor moves back or to another branch.
    fn save_history(&mut self) {
        if self.is_at_horizon() {
            self.branches[self.current.0].history = self.cursor.world.history().clone();
        }
    }

    fn branch_state(&self) -> &BranchState {
        &self.branches[self.current.0]
    }
}
