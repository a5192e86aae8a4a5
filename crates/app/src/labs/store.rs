//! The in-memory store behind My labs: each of the user's projects, with its files and runs.
//!
//! The open lab is written here when it changes. Recently left runs stay in memory, so that returning to them needs no
//! replay. Persistence is in `storage`, and switching between labs is in `session::opening`.
//!
//! Invariants: opening, booting or reloading never loses or replaces a lab, and two windows never write the same lab.

use super::editor::Editor;
use crate::effects::Effects;
use crate::labs::sharing::shared_run::SharedRun;
use crate::labs::storage::lab_format::{Lab, SavedRun};
use crate::labs::storage::part_snapshots::PartSnapshots;
use crate::labs::undo::history::UndoHistory;
use crate::simulation::run::Run;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use std::collections::BTreeMap;

/// A run that the user has left, kept in memory together with its editor state.
#[derive(Debug)]
pub(crate) struct ParkedRun {
    pub(crate) run_ref: RunRef,
    pub(crate) editor: Editor,
    pub(crate) run: Run,
    pub(crate) shared_run: Option<SharedRun>,
    pub(crate) console_node: Option<ContainerIx>,
}

/// The number of left runs kept in memory. Older ones are replayed when they are reopened.
const MAX_PARKED_RUNS: usize = 3;
/// The maximum number of saved runs per lab.
const MAX_RUNS: usize = 6;

/// All of the user's labs, which of them is open, and when to save next.
#[derive(Debug, Default)]
pub struct LabStore {
    labs: BTreeMap<LabId, Lab>,
    /// The open lab and run.
    pub(crate) open_run: RunRef,
    /// Whether the list of labs is shown.
    pub is_list_open: bool,
    pub(crate) parked_runs: Vec<ParkedRun>,
    pub(crate) snapshots: PartSnapshots,
    /// The counter from which new lab numbers are taken.
    last_id: u64,
    /// The current date in milliseconds since 1970, and the remaining microseconds.
    date: (u64, u64),
    /// Whether the user has been notified that the browser refuses to save.
    pub(crate) is_save_failure_reported: bool,
    /// The lab that was open when the browser ran out of space for the undo history. Its history is not saved again
    /// until a lab is removed, since it would be refused, dropped and rewritten endlessly.
    without_history: Option<LabId>,
    /// The date at which pending changes are to be saved.
    save_due_at: Option<u64>,
    /// The date of the last save.
    saved_at: u64,
}

/// The minimum time between two saves, in milliseconds. Typing and dragging cause a hundred changes a second.
const MIN_SAVE_INTERVAL_MS: u64 = 1000;
/// Numbers stay below this, so that JavaScript can hold them.
const MAX_LABS: u64 = 1 << 53;

impl LabStore {
    /// Creates an empty store. `storage::lab_records` loads the labs into it.
    pub(crate) fn new(browser: &BrowserState) -> LabStore {
        LabStore {
            last_id: browser.tab_id % MAX_LABS,
            date: (browser.date, 0),
            snapshots: PartSnapshots::restore(browser),
            ..LabStore::default()
        }
    }
    /// The labs that the user has worked in, most recent first.
    pub fn used_labs(&self) -> Vec<(LabId, &Lab)> {
        let labs = self.labs.iter().map(|(&id, lab)| (id, lab));
        let mut used: Vec<(LabId, &Lab)> = labs.filter(|(_, lab)| lab.is_used()).collect();
        used.arrange_by(|(id, lab)| (std::cmp::Reverse(lab.date), *id));
        used
    }
    /// The last run of the most recently used lab.
    pub(crate) fn latest_run(&self) -> Option<RunRef> {
        self.used_labs().iter().find_map(|(lab, _)| self.last_run(*lab))
    }
    /// The labs with an unfinished part of this lesson, one for each tab that had it open. The furthest comes last.
    pub(crate) fn unfinished(&self, lesson: &str) -> Vec<LabId> {
        let progress = |lab: &Lab| {
            let part = lab.lesson.as_ref().filter(|visit| visit.id == lesson)?.unfinished_part()?;
            Some((part, lab.runs.last().map(|run| run.action_count), lab.date))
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
    /// The lab with this ID.
    pub fn get(&self, lab: LabId) -> Option<&Lab> {
        self.labs.get(&lab)
    }
    /// The lab and the run that are open.
    pub fn open(&self) -> RunRef {
        self.open_run
    }
    /// The date, in milliseconds since 1970.
    pub fn date(&self) -> u64 {
        self.date.0
    }
    pub(crate) fn advance_date(&mut self, micros: u64) {
        let rest = self.date.1 + micros;
        self.date = (self.date.0 + rest / 1000, rest % 1000);
    }
    /// Allocates an unused ID for a new lab.
    pub(crate) fn allocate_id(&mut self) -> LabId {
        self.last_id = (self.last_id + 1) % MAX_LABS;
        // An engine that is restarted in the same tab counts from the same number.
        if self.labs.contains_key(&LabId(self.last_id)) {
            self.allocate_id()
        } else {
            LabId(self.last_id)
        }
    }
    /// The identifier for a new run of the open lab.
    pub(crate) fn next_run(&self) -> RunRef {
        let lab = self.open_run.lab;
        let saved_numbers =
            self.get(lab).into_iter().flat_map(|lab| lab.runs.iter().map(|run| run.number));
        let parked = self
            .parked_runs
            .iter()
            .map(|parked| parked.run_ref)
            .filter(|parked_ref| parked_ref.lab == lab);
        let numbers =
            saved_numbers.chain(parked.map(|parked_ref| parked_ref.run)).chain([self.open_run.run]);
        RunRef { lab, run: numbers.max().unwrap_or(0) + 1 }
    }
    /// Schedules a save for the next frame, or `MIN_SAVE_INTERVAL_MS` after the previous save if that is later.
    /// Saving cannot wait until the page closes, since a browser that crashes gives no warning.
    pub(crate) fn schedule_save(&mut self) {
        self.save_due_at.get_or_insert(self.date.0.max(self.saved_at + MIN_SAVE_INTERVAL_MS));
    }
    /// Whether a scheduled save is due. Returns true only once for each.
    pub(crate) fn take_due_save(&mut self) -> bool {
        let now = self.date.0;
        let is_due = self.save_due_at.take_if(|due| *due <= now).is_some();
        if is_due {
            self.saved_at = now;
        }
        is_due
    }
    /// Updates this window's references to a lab whose ID has changed.
    pub(crate) fn renumber(&mut self, from: LabId, to: LabId) {
        let parked = self.parked_runs.iter_mut().map(|parked| &mut parked.run_ref);
        for reference in
            parked.chain([&mut self.open_run]).filter(|reference| reference.lab == from)
        {
            reference.lab = to;
        }
    }
    /// Renames a lab. Returns its previous name, or `None` if there is no such lab.
    pub(crate) fn rename(&mut self, id: LabId, name: String) -> Option<String> {
        let lab = Lab { name, ..self.labs.get(&id)?.clone() };
        let ordinal = self.name_ordinal(id, &lab);
        let stored = self.labs.get_mut(&id)?;
        stored.name_ordinal = ordinal;
        Some(std::mem::replace(&mut stored.name, lab.name))
    }
    /// The number that distinguishes `lab` from other used labs with the same name. It is 0 if there are none.
    pub(crate) fn name_ordinal(&self, id: LabId, lab: &Lab) -> u32 {
        let has_same_name = |other: &Lab| {
            other.name == lab.name
                && (!lab.name.is_empty() || other.built_in_name == lab.built_in_name)
        };
        let others =
            self.labs.iter().filter(|(other_id, other)| **other_id != id && other.is_used());
        others
            .filter(|(_, other)| has_same_name(other))
            .map(|(_, other)| other.name_ordinal + 1)
            .max()
            .unwrap_or(0)
    }
    /// Numbers the open lab's name if another browser tab has saved `other` under the same one. Only the tab with the
    /// higher id does so, so that both agree.
    pub(crate) fn distinguish_open_lab_from(&mut self, other: LabId) {
        let id = self.open().lab;
        let (Some(open_lab), Some(other_lab)) = (self.get(id), self.get(other)) else { return };
        let is_same = (&open_lab.name, &open_lab.built_in_name, open_lab.name_ordinal)
            == (&other_lab.name, &other_lab.built_in_name, other_lab.name_ordinal);
        if is_same && other_lab.is_used() && (other < id || other != id && !open_lab.is_used()) {
            let ordinal = self.name_ordinal(id, open_lab);
            self.get_mut(id).into_iter().for_each(|lab| lab.name_ordinal = ordinal);
            self.schedule_save();
        }
    }
    /// Inserts a lab, or removes it if `lab` is `None`. Returns the previous one.
    pub(crate) fn put(&mut self, id: LabId, lab: Option<Lab>) -> Option<Lab> {
        match lab {
            Some(lab) => self.labs.insert(id, lab),
            None => self.labs.remove(&id).inspect(|_| self.without_history = None),
        }
    }
    pub(crate) fn get_mut(&mut self, lab: LabId) -> Option<&mut Lab> {
        self.labs.get_mut(&lab)
    }
    /// Updates a lab's files, undo history and one of its runs, if the lab still exists. Earlier runs without actions
    /// are dropped, and only the last `MAX_RUNS` are kept.
    pub(crate) fn write(
        &mut self,
        id: LabId,
        files: &Files,
        history: String,
        run: Option<SavedRun>,
    ) {
        let date = self.date();
        let Some(lab) = self.labs.get_mut(&id) else { return };
        (lab.files, lab.date, lab.undo_history) = (files.clone(), date, history);
        if let Some(run) = run {
            lab.runs.retain(|old| old.number != run.number && 0 < old.action_count);
            lab.runs.push(run);
            let extra = lab.runs.len().saturating_sub(MAX_RUNS);
            lab.runs.drain(..extra);
        }
        if self.without_history == Some(id) {
            lab.clear_undo_history();
        }
    }
    /// Removes a lab that is identical to the open one and has no work in it, which happens when a link is opened
    /// again.
    pub(crate) fn drop_duplicate(&mut self) -> Option<LabId> {
        let open = self.get(self.open_run.lab)?;
        let saved_runs =
            |lab: &Lab| -> Vec<String> { lab.runs.iter().map(|run| run.link.clone()).collect() };
        let is_unused_copy = |lab: &Lab| {
            (&lab.name, &lab.files) == (&open.name, &open.files)
                && saved_runs(lab) == saved_runs(open)
                && !UndoHistory::read(&lab.undo_history).has_work()
        };
        let duplicate = |(id, lab): (&LabId, &Lab)| {
            (*id != self.open_run.lab && is_unused_copy(lab)).then_some(*id)
        };
        let duplicate = self.labs.iter().find_map(duplicate)?;
        self.labs.remove(&duplicate);
        Some(duplicate)
    }
    /// Keeps a run that the user leaves in memory, evicting an older one if there are too many.
    pub(crate) fn park_run(&mut self, parked: ParkedRun) {
        self.parked_runs.push(parked);
        if MAX_PARKED_RUNS < self.parked_runs.len() {
            // A lesson's run is short, while the user's own may be too long to be saved.
            let is_lesson =
                |it: &ParkedRun| self.get(it.run_ref.lab).is_some_and(|lab| lab.lesson.is_some());
            let oldest =
                self.parked_runs[..MAX_PARKED_RUNS].iter().position(is_lesson).unwrap_or(0);
            self.parked_runs.remove(oldest);
        }
    }
    /// Removes and returns a run that was kept in memory.
    pub(crate) fn take_parked_run(&mut self, wanted: RunRef) -> Option<ParkedRun> {
        let at = self.parked_runs.iter().position(|parked| parked.run_ref == wanted)?;
        Some(self.parked_runs.remove(at))
    }
    /// The last run of a lab, unless the page stopped unexpectedly in it.
    pub(crate) fn last_run(&self, lab: LabId) -> Option<RunRef> {
        let run = self.get(lab)?.runs.last();
        let is_crashed = run.is_some_and(|run| run.has_crashed);
        (!is_crashed).then(|| RunRef { lab, run: run.map_or(0, |run| run.number) })
    }
    /// Marks the run in which the page stopped unexpectedly.
    pub(crate) fn mark_crashed(&mut self, run_ref: RunRef) {
        let runs = self.labs.get_mut(&run_ref.lab).map(|lab| &mut lab.runs);
        for run in runs.into_iter().flatten().filter(|run| run.number == run_ref.run) {
            run.has_crashed = true;
        }
    }
    /// Drops a lab's undo history to free space. Returns whether it had any.
    pub(crate) fn drop_undo_history(&mut self, id: LabId) -> bool {
        let has_history = |lab: &&mut Lab| {
            !lab.undo_history.is_empty() || lab.runs.iter().any(|run| !run.branches.is_empty())
        };
        let Some(lab) = self.labs.get_mut(&id).filter(has_history) else { return false };
        lab.clear_undo_history();
        if id == self.open_run.lab {
            self.without_history = Some(id);
        }
        true
    }
}
