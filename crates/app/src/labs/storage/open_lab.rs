//! The open lab and its run, converted to and from their stored form.

use super::lab_format::{Lab, SavedRun};
use crate::labs::sharing::shared_run::SharedRun;
use crate::simulation::run::Run;
use serde::{Deserialize, Serialize};
use slotlab_engine::timeline::Branches;
use slotlab_ui_protocol::messages::lab_store::RunRef;
use std::collections::BTreeSet;

/// The lab and run that a window has open, saved for its next load.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct OpenLab {
    #[serde(rename = "spot")]
    pub(crate) run_ref: RunRef,
    /// The lab itself, if it is unused and therefore not in the list of labs.
    pub(crate) lab: Option<Lab>,
    /// The origin of the run, if another person shared it.
    #[serde(default)]
    #[serde(rename = "guest")]
    pub(crate) shared_run: Option<SharedRun>,
}

/// A run with more actions is not saved, because saving it repeatedly takes too long.
pub(crate) const MAX_ACTIONS: usize = 20_000;

/// The stored form of a run; None if it has too many actions.
pub(crate) fn to_saved_run(run: &Run, number: u32, date: u64) -> Option<SavedRun> {
    let count = run.timeline().actions().len();
    let now = run.world().now();
    let other_branches = run.timeline().branches();
    // If the other branches have too many actions, only this branch is saved, and the undo history starts afresh.
    let branches_fit = other_branches
        .as_ref()
        .is_none_or(|other_branches| count + other_branches.actions() <= MAX_ACTIONS);
    (count <= MAX_ACTIONS).then(|| SavedRun {
        branches: other_branches
            .filter(|_| branches_fit)
            .map(|other_branches| other_branches.to_text())
            .unwrap_or_default(),
        undone_branches: if branches_fit { run.undone_branches.clone() } else { BTreeSet::new() },
        branch_numbers: if branches_fit { run.branch_numbers.clone() } else { Vec::new() },
        instance_id: if branches_fit { run.instance_id() } else { 0 },
        number,
        link: run.whole_recording().to_link(),
        at: now.micros_since(run.start()),
        clock_us: now.0 as i64 - run.zero().0 as i64,
        action_count: run.user_actions(),
        date,
        has_crashed: false,
    })
}

impl Run {
    /// Restores the saved run's other branches, their numbers and its ID, after the current branch has been replayed.
    pub(crate) fn restore_branches(&mut self, saved: &SavedRun) {
        if saved.branches.is_empty() {
            self.instance_id = saved.instance_id;
        } else if let Some(branches) = Branches::read(&saved.branches) {
            self.set_pending_branches(&branches);
            (self.undone_branches, self.instance_id) =
                (saved.undone_branches.clone(), saved.instance_id);
            self.branch_numbers = self.restore_branch_numbers(&saved.branch_numbers);
        }
    }
}
