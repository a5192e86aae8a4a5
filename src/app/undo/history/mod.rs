//! Undo and redo of whatever a person does.
//!
//! A step is what was done, and the way back. Who goes a way back gets the way forth again, so that undo and
//! redo are one function. Invariant: nothing is ever removed from a run's history. What was taken back can be
//! done again; once something else is done, it is a run beside this one.

mod saved;

use super::user_action::Deed;
use crate::app::Session;
use crate::app::controls::slot_migration::{Arrival, Moving};
use crate::app::effects::Wish;
use crate::app::labs::editor::{BenchSnapshot, Workbench};
use crate::app::labs::ids::{LabId, Spot};
use crate::app::run::branch_switch::RunMark;
use crate::app::storage::lab_format::Lab;
use crate::seam::msg::Msg;
use crate::timeline::LaneId;
use serde::{Deserialize, Serialize};

/// From one state of things to another.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum Transition {
    /// The run as if nothing had been done since.
    Without(RunMark),
    /// Another lane of a run.
    Lane {
        /// The run's number.
        life: u64,
        to: LaneId,
        /// Whether the lane that is left is put aside.
        aside: bool,
    },
    /// Another run, or another lab.
    Spot(Spot),
    /// The files as they were.
    Files(Box<BenchSnapshot>),
    /// A lab's name as it was.
    Name(LabId, String),
    /// A lab as it was on the shelf, if it was there; and what was open then.
    Lab { id: LabId, lab: Option<Box<Lab>>, open: Spot },
}

impl Transition {
    /// The lane of the run that it needs.
    pub(crate) fn lane(&self) -> Option<LaneId> {
        match self {
            Transition::Without(mark) => Some(mark.lane()),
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
    pub(crate) deed: Deed,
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
    /// Somebody asked in the past: what had come after is in this lane.
    Parted(LaneId),
}

/// What was done in a lab, and what was taken back.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Past {
    pub(crate) done: Vec<UndoStep>,
    pub(crate) undone: Vec<UndoStep>,
    /// What is said of it, since when, in milliseconds on the wall.
    said: Option<(UndoToast, u64)>,
    /// Where that is kept which was undone when the last deed was done.
    kept: Option<LaneId>,
}

/// So long it is said, in milliseconds on the wall,
const SAID_MS: u64 = 12_000;
/// and where it takes room from what is told. The button for it stays in sight.
const SAID_SHORT_MS: u64 = 5_000;
/// So many steps can be taken back.
const MOST_STEPS: usize = 200;

impl Past {
    pub(crate) fn of(done: Vec<UndoStep>, undone: Vec<UndoStep>) -> Past {
        Past { done, undone, ..Past::default() }
    }
    /// What undo would take back.
    pub fn last(&self) -> Option<&Deed> {
        self.done.last().map(|step| &step.deed)
    }
    /// What redo would do again.
    pub fn next(&self) -> Option<&Deed> {
        self.undone.last().map(|step| &step.deed)
    }
    /// The lane that the deed parted from which was just done, if that was in the past. What was done again has a
    /// lane to go back to as well, but that one was put aside.
    pub fn parted(&self) -> Option<LaneId> {
        match (self.said()?, self.done.last()?) {
            (UndoToast::Done, UndoStep { deed: Deed::Switched(_), .. }) => None,
            (UndoToast::Done, UndoStep { way: Transition::Lane { to, .. }, .. }) => Some(*to),
            _ => None,
        }
    }
    /// The lane of what had been taken back before the deed that was just done.
    pub fn kept(&self) -> Option<LaneId> {
        self.kept.filter(|_| self.said() == Some(UndoToast::Done))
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
                matches!(self.last(), Some(Deed::Acted(_) | Deed::Slots { .. }))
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

impl Session {
    /// What runs, before a message; frames are no deed.
    pub(crate) fn mark(&self, msg: &Msg) -> Option<RunMark> {
        let may = !matches!(msg, Msg::Frame { .. } | Msg::Resized { .. } | Msg::Undo | Msg::Redo);
        let may = may && !matches!(msg, Msg::Class(step) if !step.is_deed());
        self.run.as_ref().filter(|_| may).map(|run| run.mark())
    }
    /// Notes what a message did to the run, so that it can be taken back.
    pub(crate) fn note(&mut self, before: Option<RunMark>) {
        let (Some(mark), Some(run)) = (before, &self.run) else { return };
        let Some((entry, parted)) = run.done_since(&mark) else { return };
        let life = run.life();
        let back = |to| Transition::Lane { life, to, aside: true };
        let way = parted.map_or(Transition::Without(mark), back);
        let entry = entry.map(|entry| Deed::Acted(Box::new(entry.clone())));
        let begun = self.moving.as_mut().and_then(Moving::begun);
        match entry.map(|entry| begun.map_or(entry, |(slots, to)| Deed::Slots { slots, to })) {
            Some(deed) => self.did(deed, way),
            // Who only looked has nothing to take back.
            None => {
                // Who asks once more in the past still needs the way out of it.
                let stays = self.past.said().filter(|_| self.past.asks_back_then());
                let waits = self.is_busy().then_some(UndoToast::Asked);
                let said = parted.map(UndoToast::Parted).or(stays).or(waits);
                self.past.said = said.map(|said| (said, self.shelf.date()));
                self.shelf.touch();
            }
        }
        // The first act lets time run.
        self.playback.playing |= std::mem::take(&mut self.waits);
        // Where www/broken.js finds it when the page has stopped.
        let value = self.report();
        self.wish(Wish::Note { key: "report".into(), value });
    }
    /// Notes a deed, and the way back.
    pub(crate) fn did(&mut self, deed: Deed, way: Transition) {
        self.later = None;
        if let Some(guest) = self.guest.as_mut().filter(|_| deed != Deed::Opened) {
            guest.greets = false;
        }
        self.past.kept = self.keep_undone();
        self.past.undone.clear();
        self.past.done.push(UndoStep { deed, way });
        let extra = self.past.done.len().saturating_sub(MOST_STEPS);
        self.past.done.drain(..extra);
        self.past.said = Some((UndoToast::Done, self.shelf.date()));
        self.shelf.touch();
    }
    /// Notes that the learner went over from one lane to another. It is a step like others, or undo would take
    /// back what was done in a run that is not on the screen. Who looks at one run after the other takes one step.
    pub(crate) fn switched(&mut self, to: LaneId, from: LaneId, life: u64) {
        let before = match self.past.done.last() {
            Some(UndoStep { deed: Deed::Switched(_), way: Transition::Lane { to, .. } })
                if self.past.undone.is_empty() =>
            {
                Some(*to)
            }
            _ => None,
        };
        if before.is_some() {
            self.past.done.pop();
        }
        let from = before.unwrap_or(from);
        if from != to {
            self.did(Deed::Switched(to), Transition::Lane { life, to: from, aside: false });
        }
        // What was said was said of the other run.
        if self.past.kept().is_none() {
            self.past.hush();
        }
    }
    /// What was taken back first had the most in it. Redo leads there no more: it is a run like others now.
    fn keep_undone(&mut self) -> Option<LaneId> {
        let run = self.run.as_mut()?;
        self.past.undone.iter().find_map(|step| match step.way {
            Transition::Lane { life, to, .. } if life == run.life() => run.show(to).then_some(to),
            _ => None,
        })
    }
    /// Notes that the files are no longer `before`. What is written into one file in one go is one deed.
    pub(crate) fn changed_files(&mut self, deed: Deed, before: Workbench) {
        let goes_on = matches!(deed, Deed::Edited(_)) && self.past.last() == Some(&deed);
        if goes_on && self.past.undone.is_empty() {
            return self.shelf.touch();
        }
        self.did(deed, Transition::Files(Box::new(before.desk())));
    }

    pub(crate) fn undo(&mut self) {
        let Some(UndoStep { deed, way }) = self.past.done.pop() else { return };
        let ran = self.playback.playing;
        let Some((way, stays)) = self.go(way) else { return self.past.done.clear() };
        self.playback.playing |= ran;
        self.past.undone.push(UndoStep { deed, way });
        self.past.said = Some((UndoToast::Undone { stays }, self.shelf.date()));
        self.look_around();
    }
    pub(crate) fn redo(&mut self) {
        let Some(UndoStep { deed, way }) = self.past.undone.pop() else { return };
        let ran = self.playback.playing;
        let Some((way, _)) = self.go(way) else { return self.past.undone.clear() };
        self.playback.playing |= ran;
        self.past.done.push(UndoStep { deed, way });
        self.past.said = Some((UndoToast::Redone, self.shelf.date()));
        self.look_around();
    }
    /// The run goes on from another past: what is told of it begins there.
    pub(crate) fn look_around(&mut self) {
        if let Some(run) = &self.run {
            self.playback.director.follow(0, run.beats());
            self.lens.follow(run.world().now());
        }
        self.pass_over_return();
        self.card.leave();
        self.shelf.touch();
        self.wish(Wish::Top);
    }

    /// Goes a way; the way back, and whether time stayed behind. None if there is no way any more: the run
    /// has too many lanes to be kept, or another Slotlab kept it.
    fn go(&mut self, way: Transition) -> Option<(Transition, bool)> {
        let open = self.shelf.open();
        Some(match way {
            Transition::Without(mark) => {
                let run = self.run.as_mut().filter(|run| run.life() == mark.life())?;
                let (life, to) = (run.life(), run.timeline().current_lane());
                let arrived = run.without(&mark);
                (Transition::Lane { life, to, aside: true }, !arrived)
            }
            Transition::Lane { life, to, aside } => {
                let run = self.run.as_mut().filter(|run| run.life() == life)?;
                let here = run.timeline().current_lane();
                if !aside && !run.aside.contains(&to) {
                    run.switch(to);
                    return Some((Transition::Lane { life, to: here, aside }, false));
                }
                let (arrived, aside) = run.cross(to, aside);
                (Transition::Lane { life, to: here, aside }, !arrived)
            }
            Transition::Spot(spot) => {
                self.go_back_to(spot);
                (Transition::Spot(open), false)
            }
            Transition::Files(desk) => {
                let now = self.bench.desk();
                self.bench = self.bench.replaced_by(Workbench::of(*desk));
                (Transition::Files(Box::new(now)), false)
            }
            Transition::Name(id, name) => (Transition::Name(id, self.rename_lab(id, name)?), false),
            Transition::Lab { id, lab, open: to } => {
                let before = self.replace_lab(id, lab.map(|lab| *lab), to);
                (Transition::Lab { id, lab: before.map(Box::new), open }, false)
            }
        })
    }
}
