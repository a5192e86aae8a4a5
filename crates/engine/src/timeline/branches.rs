//! Saves and restores a timeline's other branches. A recording stores only the current one.
//!
//! Branches share most of their past, so each is stored as its difference from a branch stored before it, starting from
//! the recorded one. After loading, each branch's fork point and horizon are known at once. Its log is known only after
//! it has been replayed, which is done incrementally and separately from the cursor ([`BranchReplay`]).
//!
//! Invariant: a branch keeps its number. The caller decides when branches are replayed.

use crate::sim::availability::AvailabilitySamples;
use crate::sim::{Action, Entry, EntryId};
use crate::timeline::branch::{BranchPoint, BranchState};
use crate::timeline::link::{pack_version, unpack_version};
use crate::timeline::{BranchId, Timeline};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// The stored form of all branches except the recorded one. Times are microseconds since the start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Branches {
    /// The number of the recorded branch.
    current: usize,
    /// For each branch, the branch that it forked from, and when.
    #[serde(rename = "parted")]
    forked_from: Vec<Option<(usize, u64)>>,
    /// The other branches, each listed after its base branch.
    others: Vec<Branch>,
}

/// A branch, stored as its difference from a base branch.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Branch {
    /// The branch's number.
    #[serde(rename = "lane")]
    number: usize,
    /// The number of the base branch.
    #[serde(rename = "like")]
    base: usize,
    /// The time up to which it equals the base branch.
    until: u64,
    /// The number of leading actions that it shares with the base branch.
    shared: usize,
    /// The actions after the shared ones.
    actions: Vec<(u64, Action)>,
    /// The time up to which it was simulated.
    end: u64,
}

/// A branch that is being replayed separately from the timeline's cursor.
#[derive(Clone, Debug)]
pub struct BranchReplay {
    id: BranchId,
    branch: BranchState,
    cursor: (BranchId, BranchPoint),
}

impl Branches {
    /// The newest version of the stored format that this build reads.
    pub const VERSION: u32 = 1;

    /// Serializes the branches for storage.
    pub fn to_text(&self) -> String {
        pack_version(Branches::VERSION, &serde_json::to_string(self).unwrap_or_default())
    }
    /// Parses stored branches. `None` if the text is damaged or has an unsupported version.
    pub fn read(text: &str) -> Option<Branches> {
        let (_, json) = unpack_version(text, Branches::VERSION).ok()?;
        let branches: Branches = serde_json::from_slice(&json).ok()?;
        branches.is_valid().then_some(branches)
    }
    /// The number of actions that it stores in addition to those of the recording.
    pub fn actions(&self) -> usize {
        self.others.iter().map(|branch| branch.actions.len()).sum()
    }
    /// The branches to replay, each listed after its base branch.
    pub fn others(&self) -> &[Branch] {
        &self.others
    }
    /// Whether each branch occurs once, is listed after its base branch, and forked from an older one.
    fn is_valid(&self) -> bool {
        let mut is_listed = vec![false; self.forked_from.len()];
        let first = is_listed.get_mut(self.current).map(|is_listed| *is_listed = true);
        let others = self.others.iter().all(|branch| {
            is_listed.get(branch.base) == Some(&true)
                && is_listed
                    .get_mut(branch.number)
                    .is_some_and(|is_listed| !std::mem::replace(is_listed, true))
        });
        let has_older_parent = |(branch_id, from): (usize, &Option<(usize, u64)>)| match from {
            Some((from, _)) => *from < branch_id,
            None => branch_id == 0,
        };
        first.is_some()
            && others
            && is_listed.iter().all(|is_listed| *is_listed)
            && self.forked_from.iter().enumerate().all(has_older_parent)
    }
}

impl BranchReplay {
    /// The ID of the branch being replayed.
    pub fn branch_id(&self) -> BranchId {
        self.id
    }
    /// The time up to which it has been replayed.
    pub fn now(&self) -> Time {
        self.cursor.1.world.now()
    }
}

impl Branch {
    /// The branch's ID.
    pub fn branch_id(&self) -> BranchId {
        BranchId(self.number)
    }
    /// The base branch, which must be replayed first.
    pub fn base(&self) -> BranchId {
        BranchId(self.base)
    }
}

impl Timeline {
    /// The stored form of all branches except the current one. `None` if there are no others.
    pub fn branches(&self) -> Option<Branches> {
        let since = |at: Time| at.micros_since(self.origin());
        let fork = self
            .branches
            .iter()
            .map(|branch| branch.forked_from.map(|(from, at)| (from.0, since(at))));
        // Walk from the current branch up to the first, storing each ancestor relative to its child.
        let mut others = Vec::new();
        let mut known = vec![self.current];
        let mut branch = self.current;
        while let Some((from, at)) = self.branches[branch.0].forked_from {
            others.push(self.branch(from, branch, at));
            known.push(from);
            branch = from;
        }
        for (id, branch) in self.branches.iter().enumerate() {
            let fork = branch.forked_from.filter(|_| !known.contains(&BranchId(id)));
            others.extend(fork.map(|(from, at)| self.branch(BranchId(id), from, at)));
        }
        let branches = Branches { current: self.current.0, forked_from: fork.collect(), others };
        (!branches.others.is_empty()).then_some(branches)
    }
    /// The stored form of branch `id`, as its difference from `base`, which it equals before `until`.
    fn branch(&self, id: BranchId, base: BranchId, until: Time) -> Branch {
        let (branch, other) = (&self.branches[id.0], &self.branches[base.0]);
        let is_shared = |(a, b): &(&(Time, Action), &(Time, Action))| a == b && a.0 < until;
        let shared = branch.actions.iter().zip(&other.actions).take_while(is_shared).count();
        let since = |at: Time| at.micros_since(self.origin());
        let own_actions =
            branch.actions[shared..].iter().map(|(at, action)| (since(*at), action.clone()));
        Branch {
            number: id.0,
            base: base.0,
            until: since(until),
            shared,
            actions: own_actions.collect(),
            end: since(branch.horizon),
        }
    }

    /// Adds stored branches beside the current one. Each gets its actions and its horizon, but has no log until it is
    /// replayed.
    pub fn add_stored_branches(&mut self, branches: &Branches) {
        let start = self.origin();
        let origin = self.branch_state().origin().clone();
        let mut states = vec![BranchState::new(&origin); branches.forked_from.len()];
        states[branches.current] = self.branches.swap_remove(self.current.0);
        for branch in &branches.others {
            let base = &states[branch.base].actions;
            let shared = base[..branch.shared.min(base.len())].iter().cloned();
            states[branch.number].actions = shared.chain(self.timed_actions(branch)).collect();
            states[branch.number].horizon = start.plus_micros(branch.end);
            states[branch.number].availability = AvailabilitySamples::default();
        }
        for (state, fork) in states.iter_mut().zip(&branches.forked_from) {
            state.forked_from = fork.map(|(from, at)| (BranchId(from), start.plus_micros(at)));
        }
        (self.branches, self.current) = (states, BranchId(branches.current));
    }
    /// A stored branch's actions after the shared ones, and its horizon.
    pub fn remaining_actions(&self, branch: &Branch) -> (Vec<(Time, Action)>, Time) {
        (self.timed_actions(branch).collect(), self.origin().plus_micros(branch.end))
    }
    fn timed_actions<'a>(
        &self,
        branch: &'a Branch,
    ) -> impl Iterator<Item = (Time, Action)> + use<'a> {
        let start = self.origin();
        branch.actions.iter().map(move |(at, action)| (start.plus_micros(*at), action.clone()))
    }

    /// Starts replaying a branch whose base has been replayed. Also returns the ID of the first log entry that may
    /// differ from the base.
    pub fn start_branch_replay(&self, branch: &Branch) -> (BranchReplay, EntryId) {
        let (id, until) = (branch.branch_id(), self.origin().plus_micros(branch.until));
        let base = &self.branches[branch.base];
        let mut state = base.fork_before(branch.base(), until, branch.shared);
        state.forked_from = self.branches[id.0].forked_from;
        let shared_len = base.log.partition_point(|entry: &Entry| entry.at < until);
        let first = base.log[..shared_len].last().map_or(0, |entry| entry.id.0) + 1;
        let mut point = state.origin().clone();
        state.replay_to(&mut point, until);
        (BranchReplay { id, branch: state, cursor: (id, point) }, EntryId(first))
    }
    /// Swaps the cursor onto the branch being replayed. A second call swaps it back.
    pub fn swap_cursor(&mut self, replay: &mut BranchReplay) {
        self.save_history();
        std::mem::swap(&mut self.branches[replay.id.0], &mut replay.branch);
        std::mem::swap(&mut self.current, &mut replay.cursor.0);
        std::mem::swap(&mut self.cursor, &mut replay.cursor.1);
    }
    /// Stores a fully replayed branch in the timeline.
    pub fn finish_branch_replay(&mut self, replay: BranchReplay) {
        self.branches[replay.id.0] = replay.branch;
    }
}
