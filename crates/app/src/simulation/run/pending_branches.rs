//! Restores the branches of a saved run in the background, after the branch that was open.
//!
//! They are replayed separately from the cursor, a few events per frame, so that the page stays responsive. Until then,
//! only the fork point and end time of each are known. If the user selects a pending branch, it is replayed next and
//! opened once it is ready.

use super::Run;
use super::branch_state::{BranchData, ClientPlaces};
use super::placement::ServerPlacement;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{NodeId, Time};
use slotlab_engine::sim::{Action, Refusal};
use slotlab_engine::timeline::branches::{Branch, BranchReplay};
use slotlab_engine::timeline::{BranchId, BranchView, Branches};
use std::collections::BTreeMap;

/// The number of events of pending branches that are replayed per frame. They take a few milliseconds.
pub(crate) const EVENTS_PER_FRAME: u64 = 1500;
/// The number of events per frame while the user waits for a branch.
const URGENT_EVENTS_PER_FRAME: u64 = 5000;

impl Run {
    /// Replays `actions` from index `played` within the budget `events`. Returns true when all are done.
    pub(crate) fn replay_actions(
        &mut self,
        actions: &[(Time, Action)],
        played: &mut usize,
        events: &mut u64,
    ) -> Result<bool, Refusal> {
        /// The cost of one action in the event budget.
        const ACTION: u64 = 10;
        while let Some((at, action)) = actions.get(*played) {
            if *events == 0 || !self.advance_towards(*at, events) {
                return Ok(false);
            }
            *played += 1;
            self.replay_action(action)?;
            *events = events.saturating_sub(ACTION);
        }
        Ok(true)
    }

    /// The branch numbers for a restored run. Older saves do not have one per branch; the visible branches are then
    /// numbered in order.
    pub(crate) fn restore_branch_numbers(&self, saved: &[usize]) -> Vec<usize> {
        if saved.len() == self.all_branch_data.len() {
            return saved.to_vec();
        }
        let mut next = 1;
        let mut assign_number = |branch: BranchView| {
            let number = next;
            next += usize::from(!self.undone_branches.contains(&branch.id));
            number
        };
        self.timeline.branch_views().map(&mut assign_number).collect()
    }
    /// Registers the saved branches, and marks all but the current one as pending.
    pub(crate) fn set_pending_branches(&mut self, branches: &Branches) {
        let current_data = self.all_branch_data.swap_remove(0);
        self.timeline.add_stored_branches(branches);
        let blank = |_| BranchData::new(self.initial_spec(), ServerPlacement::new(Vec::new()));
        self.all_branch_data = self.timeline.branch_views().map(blank).collect();
        *self.branch_data_mut() = current_data;
        self.pending_branches.branches = branches.others().to_vec();
        self.refresh_derived_state();
    }
    /// The number of branches that have not been restored yet.
    pub fn pending_branch_count(&self) -> usize {
        self.pending_branches.branches.len()
    }
    /// Moves this branch to the front of the restore queue. Returns whether it is still pending.
    pub(crate) fn request_branch(&mut self, branch: Option<BranchId>) -> bool {
        let is_pending = |branch: &BranchId| {
            self.pending_branches.branches.iter().any(|it| it.branch_id() == *branch)
        };
        self.pending_branches.requested = branch.filter(is_pending);
        self.pending_branches.requested.is_some()
    }

    /// Replays up to `events` events of a pending branch.
    pub(crate) fn catch_up(&mut self, events: u64) {
        let Some(mut pending) = self.pending_branches.playing.take().or_else(|| self.begin_next())
        else {
            return;
        };
        let mut events = if self.pending_branches.requested.is_some() {
            URGENT_EVENTS_PER_FRAME
        } else {
            events
        };
        let user_actions = self.user_action_count;
        self.swap_branch_state(&mut pending);
        let PendingReplay { actions, played, end, .. } = &mut *pending;
        let is_finished = self.replay_actions(actions, played, &mut events);
        let is_finished =
            is_finished.map(|is_finished| is_finished && self.advance_towards(*end, &mut events));
        if is_finished == Ok(true) {
            self.refresh_derived_state();
        }
        self.swap_branch_state(&mut pending);
        self.user_action_count = user_actions;
        self.refresh_derived_state();
        match is_finished {
            Ok(false) => self.pending_branches.playing = Some(pending),
            // A branch recorded by another version may contain an action that is refused here. Keep it up to that
            // point.
            Ok(true) | Err(_) => self.install_restored_branch(*pending),
        }
    }
    fn install_restored_branch(&mut self, pending: PendingReplay) {
        let branch_id = pending.replay.branch_id();
        self.timeline.finish_branch_replay(pending.replay);
        self.all_branch_data[branch_id.0] = pending.data;
        for (client, place) in pending.places {
            self.places.entry(client).or_insert(place);
        }
        self.pending_branches.branches.retain(|branch| branch.branch_id() != branch_id);
    }
    /// Starts replaying the requested branch, or else the next one. A pending branch that it is based on comes first.
    fn begin_next(&mut self) -> Option<Box<PendingReplay>> {
        let find = |branch_id| {
            self.pending_branches.branches.iter().find(|branch| branch.branch_id() == branch_id)
        };
        let wanted = self.pending_branches.requested.and_then(find);
        let mut next = wanted.or(self.pending_branches.branches.first())?;
        while let Some(base_branch) = find(next.base()) {
            next = base_branch;
        }
        let (replay, first) = self.timeline.start_branch_replay(next);
        let (actions, end) = self.timeline.remaining_actions(next);
        let base_data = &self.all_branch_data[next.base().0];
        let data = base_data.fork(
            self.timeline.world().spec(),
            base_data.placement.fork(replay.now()),
            first,
        );
        let (places, ids) = (self.places.clone(), self.ids.clone());
        Some(Box::new(PendingReplay { replay, data, places, ids, actions, played: 0, end }))
    }
    /// Swaps the state of the branch being replayed with the current one. A second call swaps it back.
    fn swap_branch_state(&mut self, pending: &mut PendingReplay) {
        self.timeline.swap_cursor(&mut pending.replay);
        std::mem::swap(&mut self.all_branch_data[pending.replay.branch_id().0], &mut pending.data);
        std::mem::swap(&mut self.places, &mut pending.places);
        std::mem::swap(&mut self.ids, &mut pending.ids);
    }
}

/// The saved branches that have not been restored yet.
#[derive(Debug, Default)]
pub(crate) struct PendingBranches {
    branches: Vec<Branch>,
    playing: Option<Box<PendingReplay>>,
    /// The branch that the user is waiting for.
    requested: Option<BranchId>,
}

/// A branch that is being replayed, with its own derived state.
#[derive(Debug)]
struct PendingReplay {
    replay: BranchReplay,
    data: BranchData,
    places: ClientPlaces,
    ids: BTreeMap<ContainerIx, NodeId>,
    actions: Vec<(Time, Action)>,
    played: usize,
    end: Time,
}
