//! Undo and redo of whatever a person does.
//!
//! A step is what was done, and the way back. Who goes a way back gets the way forth again, so that undo and
//! redo are one function. Invariant: nothing is ever removed from a run's history. What was taken back can be
//! done again; once something else is done, it is a run beside this one.

pub(crate) mod saved;

use super::page_steps::PageSteps;
use super::user_action::UserAction;
use crate::app::controls::slot_migration::Arrival;
use crate::app::labs::editor::BenchSnapshot;
use crate::app::labs::ids::{LabId, Spot};
use crate::app::run::Run;
use crate::app::run::branch_switch::RunMark;
use crate::app::storage::lab_format::Lab;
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
    /// Another run, or another lab.
    Spot(Spot),
    /// The files as they were.
    Files(Box<BenchSnapshot>),
    /// A lab's name as it was.
    Name(LabId, String),
    /// A lab as it was in the lab store, if it was there; and what was open then.
    Lab { id: LabId, lab: Option<Box<Lab>>, open: Spot },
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
pub struct Past {
    pub(crate) done: Vec<UndoStep>,
    pub(crate) undone: Vec<UndoStep>,
    /// The changes of topic, view and settings between those steps.
    pub(crate) page: PageSteps,
    /// What is said of it, since when, in milliseconds on the wall.
    pub(crate) said: Option<(UndoToast, u64)>,
    /// Where that is kept which was undone when the last action was done.
    kept: Option<BranchId>,
}

/// So long it is said, in milliseconds on the wall,
const SAID_MS: u64 = 12_000;
/// and where it takes room from what is told. The button for it stays in sight.
const SAID_SHORT_MS: u64 = 5_000;
/// So many steps can be taken back.
pub(crate) const MAX_STEPS: usize = 200;

impl Past {
    pub(crate) fn of(done: Vec<UndoStep>, undone: Vec<UndoStep>) -> Past {
        Past { done, undone, ..Past::default() }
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
        match (self.said()?, self.done.last()?) {
            (UndoToast::Done, UndoStep { deed: UserAction::Switched(_), .. }) => None,
            (UndoToast::Done, UndoStep { way: Transition::Lane { to, .. }, .. }) => Some(*to),
            _ => None,
        }
    }
    /// The branch of what had been taken back before the action that was just done.
    pub fn kept(&self) -> Option<BranchId> {
        self.kept.filter(|_| self.said() == Some(UndoToast::Done))
    }
    /// Whether the last step may still grow: nothing was undone, and the page has not changed since.
    pub(crate) fn can_extend(&self) -> bool {
        self.undone.is_empty() && self.page.last((self.done.len(), 0)).is_none()
    }
    pub(crate) fn way_back(&self) -> Option<&Transition> {
        self.done.last().map(|step| &step.way)
    }
    pub(crate) fn way_forth(&self) -> Option<&Transition> {
        self.undone.last().map(|step| &step.way)
    }
    /// What is said of the last step, for a while or until the learner does something else.
    pub fn said(&self) -> Option<UndoToast> {
        self.said.map(|(said, _)| said)
    }
    /// Whether the learner has asked in the past, and done nothing else since.
    pub fn asks_back_then(&self) -> bool {
        matches!(self.said(), Some(UndoToast::Parted(_)))
    }
    /// What was done has come to its end.
    pub(crate) fn arrived(&mut self, arrival: Arrival, date: u64) {
        self.said = Some((UndoToast::Arrived(arrival), date));
    }
    /// The learner looks at another moment: what was asked now is not missed there.
    pub(crate) fn travelled(&mut self) {
        self.said = self.said.filter(|(said, _)| *said != UndoToast::Asked);
    }
    /// Nothing is said any more.
    pub(crate) fn hush(&mut self) {
        self.said = None;
    }
    /// Whether something was done or asked of which nothing comes until time goes on.
    pub fn needs_time(&self) -> bool {
        match self.said() {
            Some(UndoToast::Asked) => true,
            Some(UndoToast::Done) => {
                matches!(self.last(), Some(UserAction::Acted(_) | UserAction::Slots { .. }))
            }
            _ => false,
        }
    }
    /// What was said long enough is said no more. `still`: time stands; what waits for it is said until it goes on,
    /// and so is the way out of the past for whoever reads an answer there.
    /// `tight`: the window has little room.
    pub(crate) fn pass(&mut self, date: u64, still: bool, tight: bool) {
        if still && (self.needs_time() || self.asks_back_then()) {
            self.said = self.said.map(|(said, _)| (said, date));
        }
        let long = if tight { SAID_SHORT_MS } else { SAID_MS };
        self.said = self.said.filter(|(_, since)| date < since + long);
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

impl Past {
    /// Adds a step. What was undone can no longer be redone.
    pub(crate) fn record(&mut self, step: UndoStep, run: Option<&mut Run>, date: u64) {
        self.kept = run.and_then(|run| self.keep_undone(run));
        self.undone.clear();
        self.done.push(step);
        let extra = self.done.len().saturating_sub(MAX_STEPS);
        self.done.drain(..extra);
        self.page.undone.clear();
        self.page.done.iter_mut().for_each(|it| it.depth.0 = it.depth.0.saturating_sub(extra));
        self.said = Some((UndoToast::Done, date));
    }

    /// What was taken back first had the most in it. Redo leads there no more: it is a run like others now.
    fn keep_undone(&self, run: &mut Run) -> Option<BranchId> {
        self.undone.iter().find_map(|step| match step.way {
            Transition::Lane { life, to, .. } if life == run.life() => run.show(to).then_some(to),
            _ => None,
        })
    }
}
