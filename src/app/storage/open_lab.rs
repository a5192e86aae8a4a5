//! The open lab and its run, converted to and from their stored form.

use super::lab_format::{KeptRun, Lab};
use crate::app::labs::ids::Spot;
use crate::app::run::Run;
use crate::app::sharing::guest::Guest;
use crate::timeline::Branches;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What a window has open, for its next load.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Open {
    pub(crate) spot: Spot,
    /// The lab, if it is in no list: nobody did anything in it.
    pub(crate) lab: Option<Lab>,
    /// Whose run it is, if it came from somebody else.
    #[serde(default)]
    pub(crate) guest: Option<Guest>,
}

/// A run with more actions takes too long to be written down again and again.
pub(crate) const MAX_ACTIONS: usize = 20_000;

/// The stored form of a run; None if it has too many actions.
pub(crate) fn told(run: &Run, nth: u32, date: u64) -> Option<KeptRun> {
    let count = run.timeline().actions().len();
    let now = run.world().now();
    let others = run.timeline().branches();
    // With too many of them this branch is kept alone, and undo begins anew.
    let fit = others.as_ref().is_none_or(|others| count + others.actions() <= MAX_ACTIONS);
    (count <= MAX_ACTIONS).then(|| KeptRun {
        lanes: others.filter(|_| fit).map(|others| others.to_text()).unwrap_or_default(),
        aside: if fit { run.aside.clone() } else { BTreeSet::new() },
        numbers: if fit { run.numbers.clone() } else { Vec::new() },
        life: if fit { run.life() } else { 0 },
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
    /// What was kept of the run beside the branch that was played.
    pub(crate) fn recall_branches(&mut self, told: &KeptRun) {
        if told.lanes.is_empty() {
            self.life = told.life;
        } else if let Some(branches) = Branches::read(&told.lanes) {
            self.owe(&branches);
            (self.aside, self.life) = (told.aside.clone(), told.life);
            self.numbers = self.recall_numbers(&told.numbers);
        }
    }
}
