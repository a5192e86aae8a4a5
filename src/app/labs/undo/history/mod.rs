//! Undo and redo of whatever a person does.
//!
//! A step is what was done, and the way back. Who goes a way back gets the way forth again, so that undo and
//! redo are one function. Invariant: nothing is ever removed from a run's history. What was taken back can be
//! done again; once something else is done, it is a run beside this one.

pub(crate) mod saved;

use super::page_steps::PageSteps;
use super::user_action::UserAction;
use crate::app::controls::slot_migration::Arrival;
use crate::app::labs::editor::WorkbenchSnapshot;
use crate::app::labs::storage::lab_format::Lab;
use crate::app::simulation::ids::{LabId, RunRef};
use crate::app::simulation::run::Run;
use crate::app::simulation::run::branch_switch::RunMark;
use crate::timeline::BranchId;
use serde::{Deserialize, Serialize};

/// From one state of things to another.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum Transition {
    /// The run as if nothing had been done since.
    Without(RunMark),
    /// Another branch of a run.
    Lane {
        /// The run's number.
        life: u64,
        to: BranchId,
        /// Whether the branch that is left is put aside.
        aside: bool,
    },
    /// Open another run or another lab.
    Spot(RunRef),
    /// Restore the files.
    Files(Box<WorkbenchSnapshot>),
    /// Restore a lab's name.
    Name(LabId, String),
    /// Restore a lab in the lab store, or remove it if `lab` is `None`, and open the run `open`.
    Lab { id: LabId, lab: Option<Box<Lab>>, open: RunRef },
}

impl Transition {
    /// The branch of the run that it needs.
    pub(crate) fn branch_id(&self) -> Option<BranchId> {
        match self {
            Transition::Without(mark) => Some(mark.branch_id()),
            Transition::Lane { to, .. } => Some(*to),
            Transition::Spot(_)
            | Transition::Files(_)
            | Transition::Name(..)
            | Transition::Lab { .. } => None,
        }
    }
}

/// Something that was done, or taken back.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct UndoStep {
    pub(crate) deed: UserAction,
    pub(crate) way: Transition,
}

/// What the page says of the last step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UndoToast {
    /// It was done,
    Done,
    /// or taken back,
    Undone {
        /// and time could not go on to the moment that was shown.
        stays: bool,
    },
    /// or done again.
    Redone,
    /// Slots that were moved are with their new master.
    Arrived(Arrival),
    /// Somebody asked while time stands still, and nobody can answer.
    Asked,
    /// Somebody asked in the past: what had come after is in this branch.
    Parted(BranchId),
}

/// What was done in a lab, and what was taken back.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct UndoHistory {
    pub(crate) done: Vec<UndoStep>,
    pub(crate) undone: Vec<UndoStep>,
    /// The changes of topic, view and settings between those steps.
    pub(crate) page: PageSteps,
    /// The current toast, and when it appeared in wall-clock milliseconds.
    pub(crate) toast: Option<(UndoToast, u64)>,
    /// The branch that keeps the steps that had been undone when the last action was done.
    kept: Option<BranchId>,
}

#[doc(hidden)]
pub use self::UndoHistory as Past;

/// How long a toast is shown, in wall-clock milliseconds.
const TOAST_MS: u64 = 12_000;
/// The shorter duration for a small window, where the toast takes room from the narration. The Undo button stays
/// visible.
const SHORT_TOAST_MS: u64 = 5_000;
/// The maximum number of undo steps.
pub(crate) const MAX_STEPS: usize = 200;

impl UndoHistory {
    pub(crate) fn of(done: Vec<UndoStep>, undone: Vec<UndoStep>) -> UndoHistory {
        UndoHistory { done, undone, ..UndoHistory::default() }
    }
    /// What undo would take back.
    pub fn last(&self) -> Option<&UserAction> {
        self.done.last().map(|step| &step.deed)
    }
    /// What redo would do again.
    pub fn next(&self) -> Option<&UserAction> {
        self.undone.last().map(|step| &step.deed)
    }
    /// The branch that the action parted from which was just done, if that was in the past. What was done again has a
    /// branch to go back to as well, but that one was put aside.
    pub fn parted(&self) -> Option<BranchId> {
        match (self.toast()?, self.done.last()?) {
            (UndoToast::Done, UndoStep { deed: UserAction::Switched(_), .. }) => None,
            (UndoToast::Done, UndoStep { way: Transition::Lane { to, .. }, .. }) => Some(*to),
            _ => None,
        }
    }
    /// The branch of what had been taken back before the action that was just done.
    pub fn kept(&self) -> Option<BranchId> {
        self.kept.filter(|_| self.toast() == Some(UndoToast::Done))
    }
    /// Whether the last step may still grow: nothing was undone, and the page has not changed since.
    pub(crate) fn can_extend(&self) -> bool {
        self.undone.is_empty() && self.page.last((self.done.len(), 0)).is_none()
    }
    pub(crate) fn undo_transition(&self) -> Option<&Transition> {
        self.done.last().map(|step| &step.way)
    }
    pub(crate) fn redo_transition(&self) -> Option<&Transition> {
        self.undone.last().map(|step| &step.way)
    }
    /// The current toast. It lasts until it expires or the user does something else.
    pub fn toast(&self) -> Option<UndoToast> {
        self.toast.map(|(said, _)| said)
    }
    #[doc(hidden)]
    pub fn said(&self) -> Option<UndoToast> {
        self.toast()
    }
    /// Whether the user has sent a command in the past, and done nothing since.
    pub fn sent_command_in_past(&self) -> bool {
        matches!(self.toast(), Some(UndoToast::Parted(_)))
    }
    #[doc(hidden)]
    pub fn asks_back_then(&self) -> bool {
        self.sent_command_in_past()
    }
    /// What was done has come to its end.
    pub(crate) fn arrived(&mut self, arrival: Arrival, date: u64) {
        self.toast = Some((UndoToast::Arrived(arrival), date));
    }
    /// Called when the cursor moves. Hides the toast about an unanswered command, which does not apply to another
    /// moment.
    pub(crate) fn on_cursor_moved(&mut self) {
        self.toast = self.toast.filter(|(said, _)| *said != UndoToast::Asked);
    }
    /// Hides the toast.
    pub(crate) fn hide_toast(&mut self) {
        self.toast = None;
    }
    /// Whether something was done or asked of which nothing comes until time goes on.
    pub fn needs_time(&self) -> bool {
        match self.toast() {
            Some(UndoToast::Asked) => true,
            Some(UndoToast::Done) => {
                matches!(self.last(), Some(UserAction::Acted(_) | UserAction::Slots { .. }))
            }
            _ => false,
        }
    }
    /// Expires the toast. While time is paused (`still`), a toast that waits for time to advance stays, and so does the
    /// one that leads back from a command sent in the past. `tight` means that the window has little room.
    pub(crate) fn expire_toast(&mut self, date: u64, still: bool, tight: bool) {
        if still && (self.needs_time() || self.sent_command_in_past()) {
            self.toast = self.toast.map(|(said, _)| (said, date));
        }
        let long = if tight { SHORT_TOAST_MS } else { TOAST_MS };
        self.toast = self.toast.filter(|(_, since)| date < since + long);
    }
    /// A lab has another number now.
    pub(crate) fn renumber(&mut self, from: LabId, to: LabId) {
        for step in self.done.iter_mut().chain(&mut self.undone) {
            match &mut step.way {
                Transition::Spot(spot) | Transition::Lab { open: spot, .. } if spot.lab == from => {
                    spot.lab = to
                }
                Transition::Name(lab, _) if *lab == from => *lab = to,
                Transition::Spot(_)
                | Transition::Lab { .. }
                | Transition::Name(..)
                | Transition::Without(_)
                | Transition::Lane { .. }
                | Transition::Files(_) => {}
            }
        }
    }
}

impl UndoHistory {
    /// Adds a step. What was undone can no longer be redone.
    pub(crate) fn record(&mut self, step: UndoStep, run: Option<&mut Run>, date: u64) {
        self.kept = run.and_then(|run| self.keep_undone(run));
        self.undone.clear();
        self.done.push(step);
        let extra = self.done.len().saturating_sub(MAX_STEPS);
        self.done.drain(..extra);
        self.page.undone.clear();
        self.page.done.iter_mut().for_each(|it| it.depth.0 = it.depth.0.saturating_sub(extra));
        self.toast = Some((UndoToast::Done, date));
    }

    /// What was taken back first had the most in it. Redo leads there no more: it is a run like others now.
    fn keep_undone(&self, run: &mut Run) -> Option<BranchId> {
        self.undone.iter().find_map(|step| match step.way {
            Transition::Lane { life, to, .. } if life == run.instance_id() => {
                run.unhide_branch(to).then_some(to)
            }
            _ => None,
        })
    }
}
