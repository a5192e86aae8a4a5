//! My labs: every project of the learner's with its files and its runs, kept by itself.
//!
//! What is open is written here when it changed, and whole runs that were just left wait here to be gone back
//! to. Invariants: no lab is lost or replaced by opening, booting or reloading anything; two windows never
//! write the same lab. Absent: where it is kept (`storage`), and going from one to another (`session::opening`).

pub use slotlab_protocol::msg::lab_store::LabStoreMsg;

use super::editor::Workbench;
use super::ids::{LabId, Spot};
use crate::app::effects::{Effects, Kept};
use crate::app::run::Run;
use crate::app::sharing::guest::Guest;
use crate::app::storage::lab_format::{KeptRun, Lab};
use crate::app::storage::part_snapshots::PartSnapshots;
use crate::app::undo::history::Past;
use crate::compose::Files;
use crate::shapes::spec::ContainerIx;
use crate::words::order::Arrange;
use std::collections::BTreeMap;

/// A run that was left, whole, with all that belongs to it.
#[derive(Debug)]
pub(crate) struct Away {
    pub(crate) spot: Spot,
    pub(crate) bench: Workbench,
    pub(crate) run: Run,
    pub(crate) guest: Option<Guest>,
    pub(crate) asked: Option<ContainerIx>,
}

/// So many runs are kept whole; older ones are played again.
const MAX_AWAY: usize = 3;
/// So many runs of a lab are kept.
const MAX_RUNS: usize = 6;

/// All labs.
#[derive(Debug, Default)]
pub struct LabStore {
    labs: BTreeMap<LabId, Lab>,
    /// What is open.
    pub(crate) spot: Spot,
    /// Whether the list is shown.
    pub listed: bool,
    pub(crate) away: Vec<Away>,
    pub(crate) snapshots: PartSnapshots,
    /// The next new lab's number.
    fresh: u64,
    /// The date, in milliseconds since 1970, and what is left of a millisecond.
    date: (u64, u64),
    /// Whether the browser's refusal to keep anything was told.
    pub(crate) told: bool,
    /// The lab that was open when the browser had no room for what undo needs. That is not written down again until a
    /// lab goes: it would be refused, taken away and written without end.
    cramped: Option<LabId>,
    /// When what was done is kept, as a date.
    due: Option<u64>,
    /// When something was kept last, as a date.
    kept: u64,
}

/// Keeping rests so long in between, in milliseconds: typing and dragging do a hundred things a second.
const REST_MS: u64 = 1000;
/// Numbers stay below this, so that JavaScript can hold them.
const MAX_LABS: u64 = 1 << 53;

impl LabStore {
    /// Without labs; `storage::lab_records` reads them.
    pub(crate) fn new(kept: &Kept) -> LabStore {
        LabStore {
            fresh: kept.luck % MAX_LABS,
            date: (kept.date, 0),
            snapshots: PartSnapshots::restore(kept),
            ..LabStore::default()
        }
    }
    /// The labs in which somebody did something, the last one first.
    pub fn used(&self) -> Vec<(LabId, &Lab)> {
        let labs = self.labs.iter().map(|(&id, lab)| (id, lab));
        let mut used: Vec<(LabId, &Lab)> = labs.filter(|(_, lab)| lab.is_used()).collect();
        used.arrange_by(|(id, lab)| (std::cmp::Reverse(lab.date), *id));
        used
    }
    /// The last run of the lab in which something was done last.
    pub(crate) fn latest(&self) -> Option<Spot> {
        self.used().iter().find_map(|(lab, _)| self.last_run(*lab))
    }
    /// The labs with an unfinished part of this lesson, one for each tab that had it open. The furthest comes last.
    pub(crate) fn unfinished(&self, lesson: &str) -> Vec<LabId> {
        let progress = |lab: &Lab| {
            let part = lab.lesson.as_ref().filter(|visit| visit.id == lesson)?.unfinished_part()?;
            Some((part, lab.runs.last().map(|run| run.acts), lab.date))
        };
        let mut labs: Vec<_> =
            self.labs.iter().filter_map(|(id, lab)| Some((progress(lab)?, *id))).collect();
        labs.arrange_by(|it| *it);
        labs.into_iter().map(|(_, id)| id).collect()
    }
    /// Saves a lesson's lab for Back and Forward.
    pub(crate) fn save_snapshot(&mut self, id: LabId, effects: &mut Effects) {
        if let Some(lab) = self.labs.get(&id) {
            self.snapshots.save(lab, effects);
        }
    }
    /// A lab.
    pub fn get(&self, lab: LabId) -> Option<&Lab> {
        self.labs.get(&lab)
    }
    /// The lab and the run that are open.
    pub fn open(&self) -> Spot {
        self.spot
    }
    /// The date, in milliseconds since 1970.
    pub fn date(&self) -> u64 {
        self.date.0
    }
    pub(crate) fn pass(&mut self, micros: u64) {
        let rest = self.date.1 + micros;
        self.date = (self.date.0 + rest / 1000, rest % 1000);
    }
    /// A number for a new lab.
    pub(crate) fn number(&mut self) -> LabId {
        self.fresh = (self.fresh + 1) % MAX_LABS;
        // An engine that is restarted in the same tab counts from the same number.
        if self.labs.contains_key(&LabId(self.fresh)) { self.number() } else { LabId(self.fresh) }
    }
    /// The place of a new run of the lab that is open.
    pub(crate) fn next_run(&self) -> Spot {
        let lab = self.spot.lab;
        let kept = self.get(lab).into_iter().flat_map(|lab| lab.runs.iter().map(|run| run.nth));
        let away = self.away.iter().map(|away| away.spot).filter(|spot| spot.lab == lab);
        let known = kept.chain(away.map(|spot| spot.run)).chain([self.spot.run]);
        Spot { lab, run: known.max().unwrap_or(0) + 1 }
    }
    /// Something was done: it is kept with the next frame, unless something was kept just now. A browser that
    /// crashes tells nobody before.
    pub(crate) fn touch(&mut self) {
        self.due.get_or_insert(self.date.0.max(self.kept + REST_MS));
    }
    /// Whether what was done shall be kept now; told once.
    pub(crate) fn is_due(&mut self) -> bool {
        let now = self.date.0;
        let is_due = self.due.take_if(|due| *due <= now).is_some();
        if is_due {
            self.kept = now;
        }
        is_due
    }
    /// A lab of this window has another number now.
    pub(crate) fn renumber(&mut self, from: LabId, to: LabId) {
        let away = self.away.iter_mut().map(|away| &mut away.spot);
        for spot in away.chain([&mut self.spot]).filter(|spot| spot.lab == from) {
            spot.lab = to;
        }
    }
    /// Gives a lab a name; the one it had, if there is such a lab.
    pub(crate) fn christen(&mut self, id: LabId, name: String) -> Option<String> {
        let lab = Lab { name, ..self.labs.get(&id)?.clone() };
        let nth = self.namesakes(id, &lab);
        let own = self.labs.get_mut(&id)?;
        own.nth = nth;
        Some(std::mem::replace(&mut own.name, lab.name))
    }
    /// How many labs of one's own there were under the name of this one before it.
    pub(crate) fn namesakes(&self, id: LabId, lab: &Lab) -> u32 {
        let same = |other: &Lab| {
            other.name == lab.name && (!lab.name.is_empty() || other.ready == lab.ready)
        };
        let others = self.labs.iter().filter(|(own, other)| **own != id && other.is_used());
        others.filter(|(_, other)| same(other)).map(|(_, other)| other.nth + 1).max().unwrap_or(0)
    }
    /// Puts a lab in the lab store, or takes it away; what was there.
    pub(crate) fn put(&mut self, id: LabId, lab: Option<Lab>) -> Option<Lab> {
        match lab {
            Some(lab) => self.labs.insert(id, lab),
            None => self.labs.remove(&id).inspect(|_| self.cramped = None),
        }
    }
    pub(crate) fn get_mut(&mut self, lab: LabId) -> Option<&mut Lab> {
        self.labs.get_mut(&lab)
    }
    /// Writes down the files, what was done, and a run of a lab, if it is still there. Of runs in which nothing
    /// was done only the last one stays, and of the others the last ones.
    pub(crate) fn write(&mut self, id: LabId, files: &Files, past: String, run: Option<KeptRun>) {
        let date = self.date();
        let Some(lab) = self.labs.get_mut(&id) else { return };
        (lab.files, lab.date, lab.past) = (files.clone(), date, past);
        if let Some(run) = run {
            lab.runs.retain(|old| old.nth != run.nth && 0 < old.acts);
            lab.runs.push(run);
            let extra = lab.runs.len().saturating_sub(MAX_RUNS);
            lab.runs.drain(..extra);
        }
        if self.cramped == Some(id) {
            lab.forget_past();
        }
    }
    /// Takes away a lab that is the same as the open one, to the letter, and in which nobody did anything: a link
    /// was opened again.
    pub(crate) fn drop_twin(&mut self) -> Option<LabId> {
        let open = self.get(self.spot.lab)?;
        let told =
            |lab: &Lab| -> Vec<String> { lab.runs.iter().map(|run| run.link.clone()).collect() };
        let same = |lab: &Lab| {
            (&lab.name, &lab.files) == (&open.name, &open.files)
                && told(lab) == told(open)
                && !Past::read(&lab.past).has_work()
        };
        let twin = |(id, lab): (&LabId, &Lab)| (*id != self.spot.lab && same(lab)).then_some(*id);
        let twin = self.labs.iter().find_map(twin)?;
        self.labs.remove(&twin);
        Some(twin)
    }
    /// Keeps a run whole for a while.
    pub(crate) fn leave(&mut self, away: Away) {
        self.away.push(away);
        if MAX_AWAY < self.away.len() {
            // A lesson's run is short, while the user's own may be too long to be saved.
            let is_lesson =
                |it: &Away| self.get(it.spot.lab).is_some_and(|lab| lab.lesson.is_some());
            let oldest = self.away[..MAX_AWAY].iter().position(is_lesson).unwrap_or(0);
            self.away.remove(oldest);
        }
    }
    /// Takes back a run that was kept whole.
    pub(crate) fn fetch(&mut self, spot: Spot) -> Option<Away> {
        let at = self.away.iter().position(|away| away.spot == spot)?;
        Some(self.away.remove(at))
    }
    /// The last run of a lab, unless the page stopped in it.
    pub(crate) fn last_run(&self, lab: LabId) -> Option<Spot> {
        let run = self.get(lab)?.runs.last();
        let stopped = run.is_some_and(|run| run.stopped);
        (!stopped).then(|| Spot { lab, run: run.map_or(0, |run| run.nth) })
    }
    /// The page stopped in this run.
    pub(crate) fn stop(&mut self, spot: Spot) {
        let runs = self.labs.get_mut(&spot.lab).map(|lab| &mut lab.runs);
        for run in runs.into_iter().flatten().filter(|run| run.nth == spot.run) {
            run.stopped = true;
        }
    }
    /// Leaves out what only undo needs of a lab, to free space; whether there was any.
    pub(crate) fn drop_past(&mut self, id: LabId) -> bool {
        let has_history = |lab: &&mut Lab| {
            !lab.past.is_empty() || lab.runs.iter().any(|run| !run.lanes.is_empty())
        };
        let Some(lab) = self.labs.get_mut(&id).filter(has_history) else { return false };
        lab.forget_past();
        if id == self.spot.lab {
            self.cramped = Some(id);
        }
        true
    }
}

#[doc(hidden)]
pub use self::{LabStore as Shelf, LabStoreMsg as ShelfMsg};
