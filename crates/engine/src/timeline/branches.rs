//! The other branches of a history, to be kept beside the recording of one.
//!
//! Branches share most of their past, so each is told by how it differs from one that was told before it; the
//! first is the recorded one. Whoever reads them has at once where each branch parted and how far it was seen;
//! what happened in it is known when it was played, apart from the cursor and in pieces ([`Apart`]).
//! Invariant: a branch keeps its number. Absent: who plays them, and when.

use crate::sim::service::Samples;
use crate::sim::{Action, Entry, EntryId};
use crate::timeline::branch::{BranchPoint, BranchState};
use crate::timeline::link::{pack_version, unpack_version};
use crate::timeline::{BranchId, Timeline};
use crate::words::Time;
use serde::{Deserialize, Serialize};

/// All branches but one; times are microseconds since the start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Branches {
    /// Which branch is recorded.
    current: usize,
    /// From which branch each one parted, and when.
    parted: Vec<Option<(usize, u64)>>,
    /// The others: each after the one that it is like.
    others: Vec<Branch>,
}

/// A branch, as it differs from another.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Branch {
    /// Its number.
    lane: usize,
    /// The branch that it is like,
    like: usize,
    /// until then.
    until: u64,
    /// So many actions are the same.
    shared: usize,
    /// Those that follow.
    actions: Vec<(u64, Action)>,
    /// How far it was seen.
    end: u64,
}

/// A branch that is played apart from the cursor.
#[derive(Clone, Debug)]
pub struct BranchReplay {
    id: BranchId,
    lane: BranchState,
    cursor: (BranchId, BranchPoint),
}

#[doc(hidden)]
pub use self::BranchReplay as Apart;

impl Branches {
    /// The newest version of its text that this build reads.
    pub const VERSION: u32 = 1;

    /// As text that is kept.
    pub fn to_text(&self) -> String {
        pack_version(Branches::VERSION, &serde_json::to_string(self).unwrap_or_default())
    }
    /// Reads what was kept; None if it is damaged, or of another Slotlab.
    pub fn read(text: &str) -> Option<Branches> {
        let (_, json) = unpack_version(text, Branches::VERSION).ok()?;
        let read: Branches = serde_json::from_slice(&json).ok()?;
        read.is_whole().then_some(read)
    }
    /// How many actions it has beside those of the recording.
    pub fn actions(&self) -> usize {
        self.others.iter().map(|branch| branch.actions.len()).sum()
    }
    /// The branches that have to be played, in an order in which that is possible.
    pub fn others(&self) -> &[Branch] {
        &self.others
    }
    /// Whether each branch is there once, after the one that it is like, and parted from an older one.
    fn is_whole(&self) -> bool {
        let mut told = vec![false; self.parted.len()];
        let first = told.get_mut(self.current).map(|told| *told = true);
        let others = self.others.iter().all(|branch| {
            told.get(branch.like) == Some(&true)
                && told.get_mut(branch.lane).is_some_and(|told| !std::mem::replace(told, true))
        });
        let older = |(branch_id, from): (usize, &Option<(usize, u64)>)| match from {
            Some((from, _)) => *from < branch_id,
            None => branch_id == 0,
        };
        first.is_some()
            && others
            && told.iter().all(|told| *told)
            && self.parted.iter().enumerate().all(older)
    }
}

impl BranchReplay {
    /// The ID of the branch being replayed.
    pub fn branch_id(&self) -> BranchId {
        self.id
    }
    #[doc(hidden)]
    pub fn lane(&self) -> BranchId {
        self.branch_id()
    }
    /// How far it is.
    pub fn now(&self) -> Time {
        self.cursor.1.world.now()
    }
}

impl Branch {
    /// Its number.
    pub fn branch_id(&self) -> BranchId {
        BranchId(self.lane)
    }
    #[doc(hidden)]
    pub fn lane(&self) -> BranchId {
        self.branch_id()
    }
    /// The branch that has to be there before.
    pub fn like(&self) -> BranchId {
        BranchId(self.like)
    }
}

impl Timeline {
    /// The branches beside the cursor's; None if there are none.
    pub fn branches(&self) -> Option<Branches> {
        let since = |at: Time| at.micros_since(self.origin());
        let parted =
            self.branches.iter().map(|branch| branch.parted.map(|(from, at)| (from.0, since(at))));
        // From the cursor's branch up to the first: each is told by the one that parted from it.
        let mut others = Vec::new();
        let mut known = vec![self.current];
        let mut branch = self.current;
        while let Some((from, at)) = self.branches[branch.0].parted {
            others.push(self.branch(from, branch, at));
            known.push(from);
            branch = from;
        }
        for (id, branch) in self.branches.iter().enumerate() {
            let parted = branch.parted.filter(|_| !known.contains(&BranchId(id)));
            others.extend(parted.map(|(from, at)| self.branch(BranchId(id), from, at)));
        }
        let branches = Branches { current: self.current.0, parted: parted.collect(), others };
        (!branches.others.is_empty()).then_some(branches)
    }
    fn branch(&self, id: BranchId, like: BranchId, until: Time) -> Branch {
        let (branch, other) = (&self.branches[id.0], &self.branches[like.0]);
        let same = |(a, b): &(&(Time, Action), &(Time, Action))| a == b && a.0 < until;
        let shared = branch.actions.iter().zip(&other.actions).take_while(same).count();
        let since = |at: Time| at.micros_since(self.origin());
        let own = branch.actions[shared..].iter().map(|(at, action)| (since(*at), action.clone()));
        Branch {
            lane: id.0,
            like: like.0,
            until: since(until),
            shared,
            actions: own.collect(),
            end: since(branch.horizon),
        }
    }

    /// Takes in the branches that were kept beside the one that is there. Of each it is known what was done in
    /// it and how far it was seen, but not yet what happened.
    pub fn lay_out(&mut self, branches: &Branches) {
        let start = self.origin();
        let origin = self.state().origin().clone();
        let mut states = vec![BranchState::new(&origin); branches.parted.len()];
        states[branches.current] = self.branches.swap_remove(self.current.0);
        for branch in &branches.others {
            let like = &states[branch.like].actions;
            let shared = like[..branch.shared.min(like.len())].iter().cloned();
            states[branch.lane].actions = shared.chain(self.timed(branch)).collect();
            states[branch.lane].horizon = start.plus_micros(branch.end);
            states[branch.lane].services = Samples::default();
        }
        for (state, parted) in states.iter_mut().zip(&branches.parted) {
            state.parted = parted.map(|(from, at)| (BranchId(from), start.plus_micros(at)));
        }
        (self.branches, self.current) = (states, BranchId(branches.current));
    }
    /// What was done in a branch after the other one, and how far it was seen.
    pub fn rest(&self, branch: &Branch) -> (Vec<(Time, Action)>, Time) {
        (self.timed(branch).collect(), self.origin().plus_micros(branch.end))
    }
    fn timed<'a>(&self, branch: &'a Branch) -> impl Iterator<Item = (Time, Action)> + use<'a> {
        let start = self.origin();
        branch.actions.iter().map(move |(at, action)| (start.plus_micros(*at), action.clone()))
    }

    /// Starts replaying a branch whose base has been replayed. Also returns the ID of the first log entry that may
    /// differ from the base.
    pub fn part_again(&self, branch: &Branch) -> (BranchReplay, EntryId) {
        let (id, until) = (branch.branch_id(), self.origin().plus_micros(branch.until));
        let like = &self.branches[branch.like];
        let mut state = like.fork_before(branch.like(), until, branch.shared);
        state.parted = self.branches[id.0].parted;
        let same = like.log.partition_point(|entry: &Entry| entry.at < until);
        let first = like.log[..same].last().map_or(0, |entry| entry.id.0) + 1;
        let mut moment = state.origin().clone();
        state.replay_to(&mut moment, until);
        (BranchReplay { id, lane: state, cursor: (id, moment) }, EntryId(first))
    }
    /// Swaps the cursor onto the branch being replayed. A second call swaps it back.
    pub fn exchange(&mut self, apart: &mut BranchReplay) {
        self.save_history();
        std::mem::swap(&mut self.branches[apart.id.0], &mut apart.lane);
        std::mem::swap(&mut self.current, &mut apart.cursor.0);
        std::mem::swap(&mut self.present, &mut apart.cursor.1);
    }
    /// Stores a fully replayed branch in the timeline.
    pub fn take_in(&mut self, apart: BranchReplay) {
        self.branches[apart.id.0] = apart.lane;
    }
}
