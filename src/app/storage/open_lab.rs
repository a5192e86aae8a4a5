//! Keeping: what is open is written on the shelf, and the shelf into the browser.
//!
//! A deed is kept with the next frame, or a second after the last one; the moment that is shown, when the page
//! is left. Absent: the stored form (`saved_labs`), and a full browser (`saving`).

use super::lab_format::{KeptRun, Lab};
use crate::app::effects::{Kept, Visit, Wish};
use crate::app::labs::ids::{LabId, Spot};
use crate::app::labs::store::ShelfMsg;
use crate::app::run::Run;
use crate::app::sharing::guest::Guest;
use crate::app::undo::history::{Past, Transition};
use crate::app::undo::user_action::Deed;
use crate::app::{Notice, Session};
use crate::compose::labs::LABS;
use crate::say::text;
use crate::words::from_json;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// What a window has open, for its next load.
#[derive(Debug, Serialize, Deserialize)]
struct Open {
    spot: Spot,
    /// The lab, if it is in no list: nobody did anything in it.
    lab: Option<Lab>,
    /// Whose run it is, if it came from somebody else.
    #[serde(default)]
    guest: Option<Guest>,
}

/// A run with more actions takes too long to be written down again and again.
pub(crate) const MOST_ACTIONS: usize = 20_000;

fn told(run: &Run, nth: u32, date: u64) -> Option<KeptRun> {
    let count = run.timeline().actions().len();
    let now = run.world().now();
    let others = run.timeline().branches();
    // With too many of them this lane is kept alone, and undo begins anew.
    let fit = others.as_ref().is_none_or(|others| count + others.actions() <= MOST_ACTIONS);
    (count <= MOST_ACTIONS).then(|| KeptRun {
        lanes: others.filter(|_| fit).map(|others| others.to_text()).unwrap_or_default(),
        aside: if fit { run.aside.clone() } else { BTreeSet::new() },
        numbers: if fit { run.numbers.clone() } else { Vec::new() },
        life: if fit { run.life() } else { 0 },
        nth,
        link: run.whole_recording().to_link(),
        at: now.micros_since(run.start()),
        clock: now.0 as i64 - run.zero().0 as i64,
        acts: run.deeds(),
        date,
        stopped: false,
    })
}

impl Session {
    /// What this window had open; else the lab that was open last, anywhere. A run in which the page stopped
    /// is not opened by itself again.
    pub(crate) fn last_open(&mut self, kept: &Kept) -> Option<Spot> {
        let noted = |key: &str| kept.noted.contains_key(key);
        for key in ["trial", "fresh"].into_iter().filter(|key| noted(key)) {
            self.wish(Wish::Note { key: key.into(), value: None });
        }
        let open: Option<Open> = kept.noted.get("open").and_then(|it| from_json(it).ok());
        let mut spot = None;
        if let Some(Open { spot: open, lab, guest }) = open {
            self.kept_guest = guest.map(|guest| (open, guest));
            if let Some(lab) = lab {
                self.shelf.put(open.lab, Some(lab));
            }
            // A step of the browser's history knows its lab.
            spot = Some(open).filter(|open| kept.lab.is_none_or(|lab| LabId(lab) == open.lab));
        }
        self.recall_shown(kept);
        let of_step = || self.shelf.last_run(LabId(kept.lab?));
        let known = |spot: &Spot| self.shelf.get(spot.lab).is_some();
        let spot = spot.filter(known).or_else(of_step).or_else(|| self.shelf.latest())?;
        if noted("trial") {
            self.notice = Some(Notice::Stopped);
            self.shelf.stop(spot);
            self.keep_lab(spot.lab);
        }
        (!noted("trial") && !noted("fresh")).then_some(spot)
    }

    /// Whether a run of this visit, with its branches, has too many actions to be saved.
    pub(crate) fn has_unsaved_run(&self) -> bool {
        let is_own_lab =
            |spot: &Spot| self.shelf.get(spot.lab).is_some_and(|lab| lab.lesson.is_none());
        self.storage.long_runs.iter().any(is_own_lab)
    }
    /// Writes down what is open.
    pub(crate) fn write_down(&mut self) {
        self.set_bookmark();
        let (spot, date) = (self.shelf.open(), self.shelf.date());
        let told = self.run.as_ref().and_then(|run| told(run, spot.run, date));
        if let Some(run) = &self.run {
            let lost_lanes =
                |told: &KeptRun| told.lanes.is_empty() && 1 < run.timeline().lanes().count();
            self.storage.long_runs.retain(|other| *other != spot);
            self.storage.long_runs.extend(told.as_ref().is_none_or(lost_lanes).then_some(spot));
        }
        let past = self.past_in(spot.lab).map(Past::to_text).unwrap_or_default();
        self.shelf.write(spot.lab, self.bench.files(), past, told);
    }
    /// Keeps what is open, for good if somebody did anything in it.
    pub(crate) fn keep_open(&mut self) {
        let spot = self.shelf.open();
        if self.is_opening() {
            // Whoever leaves now was not stopped by what is being opened.
            self.wish(Wish::Note { key: "trial".into(), value: None });
        }
        if self.shelf.get(spot.lab).is_none() {
            return;
        }
        self.keep_given();
        self.write_down();
        self.keep_lab(spot.lab);
        let unused = self.shelf.get(spot.lab).filter(|lab| !lab.is_used()).cloned();
        let guest = self.guest.clone();
        let open = serde_json::to_string(&Open { spot, lab: unused, guest }).ok();
        self.wish(Wish::Note { key: "open".into(), value: open });
        self.note_shown().into_iter().for_each(|wish| self.wish(wish));
    }

    /// What the learner asks of the shelf.
    pub(crate) fn ask(&mut self, ask: ShelfMsg) {
        match ask {
            ShelfMsg::List(listed) => (self.shelf.listed, self.storage.imported) = (listed, None),
            ShelfMsg::Go(lab) => self.go_to_lab(lab, Visit::Step),
            ShelfMsg::Return(lab) if self.shelf.get(lab).is_none() => {
                // Nobody had done anything in it, or it was deleted: a fresh one is as good.
                self.begin(&LABS[0]);
                self.wish(Wish::Address(Visit::Same, self.shelf.open().lab.0));
            }
            ShelfMsg::Return(lab) => self.go_to_lab(lab, Visit::Same),
            ShelfMsg::Run(spot) => self.go_from(spot, Visit::Step),
            ShelfMsg::Name(id, name) => {
                let name = name.trim().to_owned();
                if let Some(before) = self.rename_lab(id, name.clone()) {
                    self.did(Deed::Named(name), Transition::Name(id, before));
                }
            }
            ShelfMsg::Delete(id) => self.delete_lab(id),
            ShelfMsg::Restore(id) => self.restore_lab(id),
            ShelfMsg::Copy(id) => self.copy_lab(id),
        }
    }

    fn go_to_lab(&mut self, lab: LabId, visit: Visit) {
        let away = self.shelf.away.iter().rev().find(|away| away.spot.lab == lab);
        let last = self.shelf.get(lab).and_then(|lab| lab.runs.last());
        let run = away.map(|away| away.spot.run).or(last.map(|run| run.nth)).unwrap_or(0);
        self.go_from(Spot { lab, run }, visit);
    }
    fn go_from(&mut self, spot: Spot, visit: Visit) {
        self.shelf.listed = false;
        let before = self.shelf.open();
        if spot == before || self.shelf.get(spot.lab).is_none() {
            return;
        }
        self.go_to(spot);
        self.wish(Wish::Focus("stage"));
        if spot.lab == before.lab {
            self.did(Deed::Opened, Transition::Spot(before));
        } else {
            self.came_from(before);
        }
        if visit == Visit::Step {
            self.wish(Wish::Address(visit, spot.lab.0));
        }
    }

    /// Gives a lab a name; the one it had, if that was another.
    pub(crate) fn rename_lab(&mut self, id: LabId, name: String) -> Option<String> {
        self.shelf.get(id).filter(|lab| lab.name != name)?;
        let before = self.shelf.christen(id, name);
        self.keep_lab(id);
        before
    }
    fn delete_lab(&mut self, id: LabId) {
        let open = self.shelf.open();
        let Some(lab) = self.shelf.get(id) else { return };
        let name = lab.title(self.page.lang);
        if open.lab == id {
            self.begin(&LABS[0]);
        }
        let lab = self.shelve(id, None);
        self.did(Deed::Deleted(name), Transition::Lab { id, lab: lab.map(Box::new), open });
    }
    /// A lab is on the shelf or in the bin, never in both; what was on the shelf.
    fn shelve(&mut self, id: LabId, lab: Option<Lab>) -> Option<Lab> {
        let comes_back = lab.is_some();
        if comes_back {
            self.bin.remove(id);
        }
        let before = self.shelf.put(id, lab);
        if let Some(gone) = before.as_ref().filter(|_| !comes_back) {
            self.throw_away(id, gone);
        }
        self.keep_lab(id);
        self.retry_unsaved();
        before
    }
    fn restore_lab(&mut self, id: LabId) {
        let Some(lab) = self.bin.remove(id) else { return };
        let name = lab.title(self.page.lang);
        self.shelve(id, Some(lab));
        self.did(Deed::Restored(name), Transition::Lab { id, lab: None, open: self.shelf.open() });
    }
    fn copy_lab(&mut self, id: LabId) {
        self.write_down();
        let Some(mut lab) = self.shelf.get(id).cloned() else { return };
        let name = lab.title(self.page.lang);
        lab.name = text(self.page.lang, "lab-copy-of", &[("name", name.as_str().into())]);
        lab.is_hand_in = false;
        let copy = self.shelf.number();
        lab.nth = self.shelf.namesakes(copy, &lab);
        let mut past = Past::read(&lab.past);
        past.renumber(id, copy);
        lab.past = past.to_text();
        self.shelf.put(copy, Some(lab));
        self.keep_lab(copy);
        let open = self.shelf.open();
        self.did(Deed::Copied(name), Transition::Lab { id: copy, lab: None, open });
    }
    /// Puts a lab on the shelf, or takes it away, with what was open then; what was there before.
    pub(crate) fn replace_lab(&mut self, id: LabId, lab: Option<Lab>, open: Spot) -> Option<Lab> {
        if lab.is_none() && open != self.shelf.open() {
            self.go_to(open);
        }
        // Another tab may have restored and changed it since.
        let lab = lab.map(|lab| self.shelf.get(id).cloned().unwrap_or(lab));
        let comes_back = lab.is_some();
        let before = self.shelve(id, lab);
        if comes_back && open != self.shelf.open() {
            self.go_to(open);
        }
        before
    }
}
