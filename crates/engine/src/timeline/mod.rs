//! History: what was done, and snapshots that only make looking back fast.
//!
//! A [`Timeline`] is a cursor on one of several branches. Acting where a branch already goes on makes a
//! new branch; the old one stays and can be returned to.
//!
//! Invariant: a moment depends on the origin and on the actions before it, on nothing else.
//! Snapshots and logs are derived; dropping them changes how long a seek takes, never its result.
//! Absent: what actions do (`sim`) and how history is shown (`view`).

mod branch;
pub mod branches;
mod export;
mod new_entries;
mod past;

pub use crate::recording::{Recording, Setting, check, link, setting};
pub use crate::shapes::history::BranchId;
pub use crate::shapes::recording_error::RecordingError;
pub use branches::Branches;
pub use new_entries::Answered;

use crate::sim::history::History;
use crate::sim::{Action, Done, Entry, Refusal, Service, World};
use crate::words::{Millis, Time};
use branch::{BranchPoint, BranchState};
use new_entries::NewEntries;
use serde::{Deserialize, Serialize};

/// One line of history, as one sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BranchView {
    /// Which.
    pub id: BranchId,
    /// From which branch it parted, and when; None for the first.
    pub parted: Option<(BranchId, Time)>,
    /// How far it was seen.
    pub horizon: Time,
    /// How many actions it has.
    pub actions: usize,
}

/// A place in history at which something is about to be done.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct HistoryMark {
    /// On this branch,
    pub lane: BranchId,
    /// at this moment,
    pub at: Time,
    /// after so many actions of the branch.
    pub played: usize,
}

/// History with a cursor on it.
#[derive(Clone, Debug)]
pub struct Timeline {
    branches: Vec<BranchState>,
    current: BranchId,
    present: BranchPoint,
}

/// How far to look for the next event before giving up.
const LOOK_AHEAD: Millis = Millis(60_000);

impl Timeline {
    /// A history that starts at `origin`.
    pub fn new(origin: World) -> Timeline {
        let present = BranchPoint { world: origin, played: 0 };
        Timeline { branches: vec![BranchState::new(&present)], current: BranchId(0), present }
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World {
        &self.present.world
    }
    /// The cursor.
    pub fn now(&self) -> Time {
        self.present.world.now()
    }
    /// When history begins.
    pub fn origin(&self) -> Time {
        self.present.world.spec().start
    }
    /// How far the cursor's branch was seen.
    pub fn horizon(&self) -> Time {
        self.state().horizon
    }
    /// What has become true up to the cursor.
    pub fn log(&self) -> &[Entry] {
        self.state().log_until(self.now())
    }
    /// What has become true up to the horizon: the cursor's future is in it.
    pub fn whole_log(&self) -> &[Entry] {
        &self.state().log
    }
    /// What clients got, from each moment on at which that changed, up to the cursor.
    pub fn services(&self) -> &[(Time, Service)] {
        let services = &self.state().services.list;
        &services[..services.partition_point(|(at, _)| *at <= self.now())]
    }
    /// What clients got in a branch, up to its horizon; nothing if there is no such branch.
    pub fn services_of(&self, branch: BranchId) -> &[(Time, Service)] {
        self.branches.get(branch.0).map_or(&[], |branch| &branch.services.list)
    }
    /// What programs outside were answered last, up to the cursor.
    pub fn answers(&self) -> &[Answered] {
        self.state().answers_until(self.now())
    }
    /// What has become true in a branch, up to its horizon; nothing if there is no such branch.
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
    /// Until when two branches share their past; None if they are one.
    pub fn parting(&self, a: BranchId, b: BranchId) -> Option<Time> {
        let (mut a, mut b, mut parting) = (a, b, None::<Time>);
        while a != b {
            // A branch is younger than the one it parted from.
            let younger = if a < b { &mut b } else { &mut a };
            let (from, at) = self.branches.get(younger.0)?.parted?;
            *younger = from;
            parting = Some(parting.map_or(at, |known| known.min(at)));
        }
        parting
    }
    /// The actions of the cursor's branch, those of its future too.
    pub fn actions(&self) -> &[(Time, Action)] {
        &self.state().actions
    }
    /// The actions before the cursor: with the spec and the seed they are this moment.
    pub fn actions_played(&self) -> &[(Time, Action)] {
        &self.state().actions[..self.present.played]
    }
    /// The branch of the cursor.
    pub fn current_branch(&self) -> BranchId {
        self.current
    }
    #[doc(hidden)]
    pub fn current_lane(&self) -> BranchId {
        self.current_branch()
    }
    /// All branches, in the order they were made.
    pub fn branch_views(&self) -> impl Iterator<Item = BranchView> {
        self.branches.iter().enumerate().map(|(ix, branch)| BranchView {
            id: BranchId(ix),
            parted: branch.parted,
            horizon: branch.horizon,
            actions: branch.actions.len(),
        })
    }
    #[doc(hidden)]
    pub fn lanes(&self) -> impl Iterator<Item = BranchView> {
        self.branch_views()
    }
    /// How many snapshots are kept, and how many events a replay between two handles at most.
    pub fn snapshots(&self) -> (usize, u64) {
        (self.branches.iter().map(|branch| branch.snapshots.len()).sum(), self.state().spacing)
    }

    /// Does `action` at the cursor. Where the branch already goes on, a new branch begins.
    pub fn act(&mut self, action: Action) -> Result<Done, Refusal> {
        let now = self.now();
        let mut fresh = NewEntries::default();
        let world = &mut self.present.world;
        // One that is refused changes nothing.
        let done = world.apply(&action, &mut fresh)?;
        world.run_until(now, &mut fresh);
        if !self.is_at_horizon() {
            let branch = self.state().fork(self.current, now, self.present.played);
            self.branches.push(branch);
            self.current = BranchId(self.branches.len() - 1);
        }
        self.present.played += 1;
        let branch = &mut self.branches[self.current.0];
        branch.services.look(&self.present.world);
        branch.actions.push((now, action));
        branch.remember(fresh);
        Ok(done)
    }

    /// The place of the cursor.
    pub fn mark(&self) -> HistoryMark {
        HistoryMark { lane: self.current, at: self.now(), played: self.present.played }
    }
    /// Makes a branch that goes on from `mark` as if nothing had been done there or later, and moves the
    /// cursor to its end, which is the mark. What was done stays in its own branch.
    pub fn go_without(&mut self, mark: HistoryMark) {
        self.save_history();
        let Some(branch) = self.branches.get(mark.lane.0) else { return };
        let branch = branch.fork_before(mark.lane, mark.at, mark.played);
        self.present = branch.origin().clone();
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
        branch.replay_to(&mut self.present, to);
    }

    /// Seeks a moment to which one will come back often, also to go on without what was done there: nothing before
    /// it is played again then. Making a cluster takes few events and much time, which their count does not tell.
    pub fn anchor(&mut self, at: Time) {
        self.seek(Time(at.0.saturating_sub(1)));
        self.branches[self.current.0].keep(&self.present);
        self.seek(at);
    }

    /// Moves the cursor on to `to`, which is beyond the horizon, handling at most so many events; true
    /// when it is there. Until then not all that is due at the cursor may be done, and nobody may act.
    pub fn approach(&mut self, to: Time, events: &mut u64) -> bool {
        let branch = &mut self.branches[self.current.0];
        branch.run_within(&mut self.present, to, events)
    }

    /// Moves the cursor to the next entry that `matters`; false if a minute brings none.
    pub fn next_event(&mut self, matters: impl Fn(&Entry) -> bool) -> bool {
        let start = self.now();
        let known = self.whole_log().iter().find(|entry| start < entry.at && matters(entry));
        if let Some(at) = known.map(|entry| entry.at) {
            self.seek(at);
            return true;
        }
        self.seek(start.max(self.state().horizon));
        let limit = self.now() + LOOK_AHEAD;
        while let Some(at) = self.present.world.next_event_time().filter(|&at| at <= limit) {
            let seen = self.whole_log().len();
            self.seek(at);
            if self.whole_log()[seen..].iter().any(&matters) {
                return true;
            }
        }
        self.seek(limit);
        false
    }

    /// Moves the cursor to the entry before it that `matters`; false if there is none.
    pub fn previous_event(&mut self, matters: impl Fn(&Entry) -> bool) -> bool {
        let now = self.now();
        let before = self.log().iter().rev().find(|entry| entry.at < now && matters(entry));
        let Some(at) = before.map(|entry| entry.at) else { return false };
        self.seek(at);
        true
    }

    /// Moves the cursor to another branch, at the same time or at that branch's horizon.
    pub fn switch(&mut self, to: BranchId) -> bool {
        self.save_history();
        let Some(branch) = self.branches.get(to.0) else { return false };
        let at = self.now().min(branch.horizon);
        self.present = branch.origin().clone();
        self.current = to;
        self.seek(at);
        true
    }

    fn is_at_horizon(&self) -> bool {
        self.state().horizon <= self.now() && self.present.played == self.state().actions.len()
    }

    /// The cursor is about to go back, or to another branch.
    fn save_history(&mut self) {
        if self.is_at_horizon() {
            self.branches[self.current.0].history = self.present.world.history().clone();
        }
    }

    fn state(&self) -> &BranchState {
        &self.branches[self.current.0]
    }
}

// Names from the first release.
#[doc(hidden)]
pub mod flaw {
    pub use super::RecordingError as Flaw;
}

#[doc(hidden)]
pub use self::{BranchId as LaneId, BranchView as LaneView, RecordingError as Flaw};
