//! The open lab and its run, converted to and from their stored form.

use super::lab_format::{Lab, SavedRun};
use crate::labs::sharing::guest::Guest;
use crate::simulation::ids::RunRef;
use crate::simulation::run::Run;
use slotlab_engine::timeline::Branches;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The lab and run that a window has open, saved for its next load.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Open {
    pub(crate) spot: RunRef,
    /// The lab itself, if it is unused and therefore not in the list of labs.
    pub(crate) lab: Option<Lab>,
    /// The origin of the run, if another person shared it.
    #[serde(default)]
    pub(crate) guest: Option<Guest>,
}

/// A run with more actions is not saved, because saving it repeatedly takes too long.
pub(crate) const MAX_ACTIONS: usize = 20_000;

/// The stored form of a run; None if it has too many actions.
pub(crate) fn to_saved_run(run: &Run, nth: u32, date: u64) -> Option<SavedRun> {
    let count = run.timeline().actions().len();
    let now = run.world().now();
    let others = run.timeline().branches();
    // If the other branches have too many actions, only this branch is saved, and the undo history starts afresh.
    let fit = others.as_ref().is_none_or(|others| count + others.actions() <= MAX_ACTIONS);
    (count <= MAX_ACTIONS).then(|| SavedRun {
        lanes: others.filter(|_| fit).map(|others| others.to_text()).unwrap_or_default(),
        aside: if fit { run.undone_branches.clone() } else { BTreeSet::new() },
        numbers: if fit { run.numbers.clone() } else { Vec::new() },
        life: if fit { run.instance_id() } else { 0 },
        nth,
        link: run.whole_recording().to_link(),
        at: now.micros_since(run.start()),
        clock: now.0 as i64 - run.zero().0 as i64,
        acts: run.user_actions(),
        date,
        stopped: false,
    })
}

impl Run {
    /// Restores the saved run's other branches, their numbers and its ID, after the current branch has been replayed.
    pub(crate) fn restore_branches(&mut self, saved: &SavedRun) {
        if saved.lanes.is_empty() {
            self.instance_id = saved.life;
        } else if let Some(branches) = Branches::read(&saved.lanes) {
            self.set_pending_branches(&branches);
            (self.undone_branches, self.instance_id) = (saved.aside.clone(), saved.life);
            self.numbers = self.recall_numbers(&saved.numbers);
        }
    }
}
