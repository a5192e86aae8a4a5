//! The undo and redo stacks of a lab, and the toast about the last step.
//!
//! A step holds an action and the transition that reverses it. Applying a transition yields its inverse, so undo and
//! redo are one function. Nothing is ever removed from a run's timeline: an undone action can be redone, and once the
//! user does something else, it remains as a separate branch.

pub(crate) mod saved;

use super::page_steps::PageSteps;
use super::user_action::UserAction;
use crate::controls::slot_migration::CompletedMigration;
use crate::labs::editor::EditorSnapshot;
use crate::labs::storage::lab_format::Lab;
use crate::simulation::run::Run;
use crate::simulation::run::branch_switch::RunMark;
use serde::{Deserialize, Serialize};
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};

/// A state change that undoes or redoes a step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum Transition {
    /// Continue the run without the actions since this mark.
    #[serde(rename = "Without")]
    RevertSince(RunMark),
    /// Switch to another branch of a run.
    #[serde(rename = "Lane")]
    SwitchBranch {
        /// The run's unique ID.
        #[serde(rename = "life")]
        run_instance_id: u64,
        to: BranchId,
        /// Whether to hide the branch that is left.
        #[serde(rename = "aside")]
        hides_previous: bool,
    },
    /// Open another run or another lab.
    #[serde(rename = "Spot")]
    OpenRun(RunRef),
    /// Restore the files.
    #[serde(rename = "Files")]
    RestoreFiles(Box<EditorSnapshot>),
    /// Restore a lab's name.
    #[serde(rename = "Name")]
    RestoreName(LabId, String),
    /// Restore a lab in the lab store, or remove it if `lab` is `None`, and open the run `open`.
    #[serde(rename = "Lab")]
    RestoreLab { id: LabId, lab: Option<Box<Lab>>, open: RunRef },
}

impl Transition {
    /// The branch of the run that it needs.
    pub(crate) fn branch_id(&self) -> Option<BranchId> {
        match self {
            Transition::RevertSince(mark) => Some(mark.branch_id()),
            Transition::SwitchBranch { to, .. } => Some(*to),
            Transition::OpenRun(_)
            | Transition::RestoreFiles(_)
            | Transition::RestoreName(..)
            | Transition::RestoreLab { .. } => None,
        }
    }
}

/// An entry of the undo or redo stack: the action and the transition that reverses it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct UndoStep {
    #[serde(rename = "deed")]
    pub(crate) action: UserAction,
    #[serde(rename = "way")]
    pub(crate) transition: Transition,
}

/// The kind of toast shown about the last step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UndoToast {
    /// An action was done.
    Done,
    /// An action was undone.
    Undone {
        /// Whether the simulation could not catch up to the moment that was shown.
        is_behind: bool,
    },
    /// An action was redone.
    Redone,
    /// Moved slots have reached their new master.
    SlotsMoved(CompletedMigration),
    /// A command was sent while time is paused, so no node can reply yet.
    SentWhilePaused,
    /// A command was sent in the past. The events that had followed are kept in this branch.
    Forked(BranchId),
}

/// The undo and redo history of a lab.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct UndoHistory {
    pub(crate) done: Vec<UndoStep>,
    pub(crate) undone: Vec<UndoStep>,
    /// The changes of topic, view and settings between those steps.
    pub(crate) page_steps: PageSteps,
    /// The current toast, and when it appeared in wall-clock milliseconds.
    pub(crate) toast: Option<(UndoToast, u64)>,
    /// The branch that keeps the steps that had been undone when the last action was done.
    undone_branch: Option<BranchId>,
}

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
    /// The action that undo would revert.
    pub fn last(&self) -> Option<&UserAction> {
        self.done.last().map(|step| &step.action)
    }
    /// The action that redo would repeat.
    pub fn next(&self) -> Option<&UserAction> {
        self.undone.last().map(|step| &step.action)
    }
    /// The branch that the latest action forked from, if it was just done in the past. A redone action also has a
    /// branch to return to, but that one is hidden.
    pub fn forked_from(&self) -> Option<BranchId> {
        match (self.toast()?, self.done.last()?) {
            (UndoToast::Done, UndoStep { action: UserAction::SwitchedBranch(_), .. }) => None,
            (UndoToast::Done, UndoStep { transition: Transition::SwitchBranch { to, .. }, .. }) => {
                Some(*to)
            }
            _ => None,
        }
    }
    /// The branch that keeps the steps that were undone before the action that was just done.
    pub fn undone_branch(&self) -> Option<BranchId> {
        self.undone_branch.filter(|_| self.toast() == Some(UndoToast::Done))
    }
    /// Whether the last step may still grow: nothing was undone, and the page has not changed since.
    pub(crate) fn can_extend(&self) -> bool {
        self.undone.is_empty() && self.page_steps.last((self.done.len(), 0)).is_none()
    }
    pub(crate) fn undo_transition(&self) -> Option<&Transition> {
        self.done.last().map(|step| &step.transition)
    }
    pub(crate) fn redo_transition(&self) -> Option<&Transition> {
        self.undone.last().map(|step| &step.transition)
    }
    /// The current toast. It lasts until it expires or the user does something else.
    pub fn toast(&self) -> Option<UndoToast> {
        self.toast.map(|(toast, _)| toast)
    }
    /// Whether the user has sent a command in the past, and done nothing since.
    pub(crate) fn sent_command_in_past(&self) -> bool {
        matches!(self.toast(), Some(UndoToast::Forked(_)))
    }
    /// Shows the toast for a finished slot move.
    pub(crate) fn show_slots_moved(&mut self, migration: CompletedMigration, date: u64) {
        self.toast = Some((UndoToast::SlotsMoved(migration), date));
    }
    /// Called when the cursor moves. Hides the toast about an unanswered command, which does not apply to another
    /// moment.
    pub(crate) fn on_cursor_moved(&mut self) {
        self.toast = self.toast.filter(|(toast, _)| *toast != UndoToast::SentWhilePaused);
    }
    /// Hides the toast.
    pub(crate) fn hide_toast(&mut self) {
        self.toast = None;
    }
    /// Whether the last action or command has no effect until time advances.
    pub(crate) fn needs_time(&self) -> bool {
        match self.toast() {
            Some(UndoToast::SentWhilePaused) => true,
            Some(UndoToast::Done) => {
                matches!(
                    self.last(),
                    Some(UserAction::RunAction(_) | UserAction::MovedSlots { .. })
                )
            }
            _ => false,
        }
    }
    /// Expires the toast. While time is paused, a toast that waits for time to advance stays, and so does the
    /// one that leads back from a command sent in the past. `is_small` means that the window has little room.
    pub(crate) fn expire_toast(&mut self, date: u64, is_paused: bool, is_small: bool) {
        if is_paused && (self.needs_time() || self.sent_command_in_past()) {
            self.toast = self.toast.map(|(toast, _)| (toast, date));
        }
        let duration_ms = if is_small { SHORT_TOAST_MS } else { TOAST_MS };
        self.toast = self.toast.filter(|(_, since)| date < since + duration_ms);
    }
    /// Updates the steps after a lab's ID has changed.
    pub(crate) fn renumber(&mut self, from: LabId, to: LabId) {
        for step in self.done.iter_mut().chain(&mut self.undone) {
            match &mut step.transition {
                Transition::OpenRun(run_ref) | Transition::RestoreLab { open: run_ref, .. }
                    if run_ref.lab == from =>
                {
                    run_ref.lab = to
                }
                Transition::RestoreName(lab, _) if *lab == from => *lab = to,
                Transition::OpenRun(_)
                | Transition::RestoreLab { .. }
                | Transition::RestoreName(..)
                | Transition::RevertSince(_)
                | Transition::SwitchBranch { .. }
                | Transition::RestoreFiles(_) => {}
            }
        }
    }
}

impl UndoHistory {
    /// Adds a step. What was undone can no longer be redone.
    pub(crate) fn record(&mut self, step: UndoStep, run: Option<&mut Run>, date: u64) {
        self.undone_branch = run.and_then(|run| self.preserve_undone(run));
        self.undone.clear();
        self.done.push(step);
        let extra = self.done.len().saturating_sub(MAX_STEPS);
        self.done.drain(..extra);
        self.page_steps.undone.clear();
        self.page_steps
            .done
            .iter_mut()
            .for_each(|it| it.depth.0 = it.depth.0.saturating_sub(extra));
        self.toast = Some((UndoToast::Done, date));
    }

    /// Makes the undone steps a visible branch, since redo cannot reach them after a new action. The branch that was
    /// undone first contains the most.
    fn preserve_undone(&self, run: &mut Run) -> Option<BranchId> {
        self.undone.iter().find_map(|step| match step.transition {
            Transition::SwitchBranch { run_instance_id, to, .. }
                if run_instance_id == run.instance_id() =>
            {
                run.unhide_branch(to).then_some(to)
            }
            _ => None,
        })
    }
}
