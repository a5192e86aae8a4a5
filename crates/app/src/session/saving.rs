//! Saves the open lab, handles the list of labs, and reacts to other browser tabs and to full storage.
//!
//! A change is saved with the next frame, or one second after the previous save. The cursor's position is saved when
//! the page is left. When storage is full, space is freed in this order: legacy values that have a newer copy, the
//! trash, and the undo history of the lab being saved. Saved labs and runs are never removed; the new work is marked as
//! not saved.

use crate::effects::{Effect, HistoryUpdate};
use crate::labs::storage::lab_format::{Lab, SavedRun};
use crate::labs::storage::lab_records::{LabCopies, SavedLab, has_same_work};
use crate::labs::storage::open_lab::{Open, to_saved_run};
use crate::labs::storage::records::Records;
use crate::labs::store::LabStoreMsg;
use crate::labs::undo::history::{Transition, UndoHistory};
use crate::labs::undo::user_action::UserAction;
use crate::lessons::StudentAttempt;
use crate::lessons::bookmark::Bookmark;
use crate::simulation::ids::{LabId, RunRef};
use crate::{Notice, Session};
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::i18n::text;
use slotlab_ui_protocol::msg::storage::StorageMsg;
use slotlab_ui_protocol::storage::StorageWrite;

impl Session {
    /// Copies the open lab's files, run and undo history into the in-memory lab store.
    pub(crate) fn update_lab_store(&mut self) {
        self.set_bookmark();
        let (spot, date) = (self.shelf.open(), self.shelf.date());
        let run = self.replays.hidden_original().or(self.run.as_ref());
        let saved = run.and_then(|run| to_saved_run(run, spot.run, date));
        if let Some(run) = run {
            let lost_branches = |saved: &SavedRun| {
                saved.lanes.is_empty() && 1 < run.timeline().branch_views().count()
            };
            self.storage.long_runs.retain(|other| *other != spot);
            self.storage.long_runs.extend(saved.as_ref().is_none_or(lost_branches).then_some(spot));
        }
        let past =
            self.histories.get(&self.past, spot.lab).map(UndoHistory::to_text).unwrap_or_default();
        self.shelf.write(spot.lab, self.bench.files(), past, saved);
    }

    fn set_bookmark(&mut self) {
        let Some((lesson, at)) = self.class.open_lesson().filter(|(_, at)| at.presented.is_none())
        else {
            return;
        };
        let screen = Some(crate::learning::flow::screen::save(self));
        if let Some(visit) = self.shelf.get_mut(at.lab).and_then(|lab| lab.lesson.as_mut()) {
            visit.bookmark = Some(Box::new(Bookmark {
                digest: lesson.digest.clone(),
                at: at.clone(),
                asked: self.asked,
                screen,
            }));
        }
    }

    /// Saves the open lab: permanently if the user has done anything in it, otherwise only for this tab's next reload.
    pub(crate) fn save_open_lab(&mut self) {
        let spot = self.shelf.open();
        if self.is_opening() {
            // The page still responds, so clear the flag that marks the opening run as having hung it.
            self.effects
                .push(Effect::Note { key: super::opening::REPLAYING_KEY.into(), value: None });
        }
        if self.shelf.get(spot.lab).is_none() {
            return;
        }
        self.lessons().save_attempt();
        self.update_lab_store();
        self.persist_lab(spot.lab);
        // If a "What if" copy is open, a reload opens the lab that it was copied from.
        let is_copy = self.shelf.get(spot.lab).is_some_and(|lab| lab.is_hand_in);
        let (spot, guest) = match self.what_if.watching.as_ref().filter(|_| is_copy) {
            Some(watching) => (watching.back, None),
            None => (spot, self.guest.clone()),
        };
        let unused = self.shelf.get(spot.lab).filter(|lab| !lab.is_used()).cloned();
        let open = serde_json::to_string(&Open { spot, lab: unused, guest }).ok();
        self.effects.push(Effect::Note { key: "open".into(), value: open });
        self.save_cursor_effect().into_iter().for_each(|effect| self.effects.push(effect));
    }

    /// Writes a lab's current state, including its deletion, to the browser's storage.
    pub(crate) fn persist_lab(&mut self, id: LabId) {
        let mut records = Records {
            storage: &mut self.storage,
            effects: &mut self.effects,
            date: self.shelf.date(),
        };
        if let Some(before) = records.save_lab(id, &self.shelf, &self.bin) {
            // Another copy may have taken over the id.
            self.load_labs(&before);
        }
    }

    /// Loads all stored records. Labs are only loaded if they changed since `before`.
    pub(super) fn load_records(&mut self, before: &LabCopies) {
        self.load_labs(before);
        self.lessons().load_progress();
        self.classroom().load_exercises();
        self.classroom().load_classes();
        self.classroom().load_gradebooks();
        // Attempts are opened on demand; reading them here lists the damaged ones.
        self.storage.load::<StudentAttempt>();
    }

    /// Handles a storage key that another browser tab wrote or removed.
    pub(super) fn on_external_storage_change(&mut self, key: &str, value: Option<&str>) {
        if !self.stores(key) {
            return;
        }
        self.what_if.scripts.load(key, value);
        let before = self.storage.lab_copies();
        if self.storage.apply_external(key, value).is_some() {
            self.load_records(&before);
        }
        if value.is_none() {
            self.records().retry_unsaved();
        }
    }

    /// Brings the list and the trash up to date with the copies that changed since `before`.
    fn load_labs(&mut self, before: &LabCopies) {
        for (id, saved) in self.storage.changed_labs(before) {
            self.load_lab(id, saved);
        }
    }

    fn load_lab(&mut self, id: LabId, saved: Option<SavedLab>) {
        if id == self.shelf.open().lab && self.shelf.get(id).is_some() {
            self.update_lab_store();
            let theirs = saved.as_ref().filter(|saved| saved.deleted.is_none());
            let pair = theirs.zip(self.shelf.get(id));
            if pair.is_some_and(|(theirs, mine)| has_same_work(&theirs.lab, mine)) {
                return;
            }
            self.fork_open_lab();
        }
        // Runs and undo steps in memory belong to the previous copy, and would overwrite this one.
        self.histories.remove(id);
        self.shelf.parked_runs.retain(|away| away.spot.lab != id);
        self.shelf.put(id, None);
        self.bin.remove(id);
        match saved {
            Some(SavedLab { lab, deleted: Some(date) }) => self.bin.insert(id, date, lab),
            Some(SavedLab { lab, deleted: None }) => _ = self.shelf.put(id, Some(lab)),
            None => {}
        }
        self.shelf.distinguish_open_lab_from(id);
        if let Some(spot) = self.opening_spot().filter(|spot| spot.lab == id) {
            self.close_opening();
            self.go_to(spot);
        }
    }

    /// Moves the open lab to a new id, because another browser tab has changed the lab under the old one.
    fn fork_open_lab(&mut self) {
        let (id, own) = (self.shelf.open().lab, self.shelf.allocate_id());
        let mine = self.shelf.get(id).cloned();
        self.shelf.put(own, mine);
        self.shelf.renumber(id, own);
        self.histories.renumber(&mut self.past, id, own);
        self.effects.push(Effect::Address(HistoryUpdate::Same, own.0));
    }

    pub(super) fn on_storage(&mut self, msg: StorageMsg) {
        match msg {
            StorageMsg::Saved(key) => {
                self.storage.set_saved(&key, true);
                // Once everything is saved, a later failure must show the notice again.
                self.shelf.is_save_failure_reported &= self.storage.has_unsaved();
            }
            StorageMsg::Persistent(granted) => self.storage.is_persistent = granted,
            StorageMsg::FrameSaved(is_saved) => self.frame.is_unsaved = !is_saved,
            StorageMsg::Export => {
                self.save_open_lab();
                self.records().export_records();
            }
            StorageMsg::Download(key) => {
                if let Some(text) = self.storage.text(&key).map(str::to_owned) {
                    self.effects.push(Effect::Save { name: format!("slotlab.{key}.json"), text });
                }
            }
        }
    }

    /// Handles a write that the browser refused because storage is full or blocked.
    pub(super) fn on_save_failed(&mut self, effect: &Effect, full: bool) {
        let (Effect::Store(StorageWrite { key, .. }) | Effect::Keep { key, .. }) = effect else {
            return;
        };
        // Only a record is marked as unsaved, and is worth freeing space for. A preference is not.
        if self.storage.text(key).is_some() {
            self.storage.set_saved(key, false);
            self.storage.is_forbidden = !full;
            if full && self.free_space(key) {
                return self.records().retry_unsaved();
            }
        }
        // An embed stores only attempts, which have their own warning.
        if self.article.is_none()
            && !std::mem::replace(&mut self.shelf.is_save_failure_reported, true)
        {
            self.notice = Some(Notice::NotKept { full });
        }
    }

    /// Frees some space for the record under `key`. Returns false if nothing was left to free.
    fn free_space(&mut self, key: &str) -> bool {
        if let Some(write) = self.storage.delete_migrated() {
            self.effects.push(Effect::Store(write));
            return true;
        }
        if self.empty_trash() {
            return true;
        }
        let lab = self.storage.lab_copies().into_iter().find(|(_, copy)| copy.key == key);
        let Some((id, _)) = lab.filter(|(id, _)| self.shelf.drop_past(*id)) else { return false };
        self.persist_lab(id);
        true
    }

    /// Removes the lab that has been in the trash longest. Returns false if the trash is empty.
    fn empty_trash(&mut self) -> bool {
        let Some(oldest) = self.bin.labs().last().map(|(id, _)| *id) else { return false };
        self.bin.remove(oldest);
        self.persist_lab(oldest);
        true
    }

    /// Handles a message from the list of labs.
    pub(crate) fn on_lab_store_message(&mut self, msg: LabStoreMsg) {
        match msg {
            LabStoreMsg::List(listed) => {
                (self.shelf.listed, self.storage.imported) = (listed, None)
            }
            LabStoreMsg::Go(lab) => self.go_to_lab(lab, HistoryUpdate::Step),
            LabStoreMsg::Return(lab) if self.shelf.get(lab).is_none() => {
                // The lab was unused and so never saved, or it was deleted. Open a fresh one instead.
                self.begin_built_in_lab(&LABS[0]);
                self.effects.push(Effect::Address(HistoryUpdate::Same, self.shelf.open().lab.0));
            }
            LabStoreMsg::Return(lab) => self.go_to_lab(lab, HistoryUpdate::Same),
            LabStoreMsg::Run(spot) => self.go_from(spot, HistoryUpdate::Step),
            LabStoreMsg::Name(id, name) => {
                let name = name.trim().to_owned();
                if let Some(before) = self.rename_lab(id, name.clone()) {
                    self.record_undo_step(UserAction::Named(name), Transition::Name(id, before));
                }
            }
            LabStoreMsg::Delete(id) => self.delete_lab(id),
            LabStoreMsg::Restore(id) => self.restore_lab(id),
            LabStoreMsg::Copy(id) => self.copy_lab(id),
        }
    }

    fn go_to_lab(&mut self, lab: LabId, visit: HistoryUpdate) {
        let away = self.shelf.parked_runs.iter().rev().find(|away| away.spot.lab == lab);
        let last = self.shelf.get(lab).and_then(|lab| lab.runs.last());
        let run = away.map(|away| away.spot.run).or(last.map(|run| run.nth)).unwrap_or(0);
        self.go_from(RunRef { lab, run }, visit);
        crate::learning::flow::design::prepare_saved(self, lab);
    }

    fn go_from(&mut self, spot: RunRef, visit: HistoryUpdate) {
        self.shelf.listed = false;
        self.leave_builder();
        let before = self.shelf.open();
        if spot == before || self.shelf.get(spot.lab).is_none() {
            return;
        }
        self.go_to(spot);
        self.effects.push(Effect::Focus("stage"));
        if spot.lab == before.lab {
            self.record_undo_step(UserAction::Opened, Transition::Spot(before));
        } else if !self.is_watching_remedy() {
            self.came_from(before);
        }
        if visit == HistoryUpdate::Step {
            self.effects.push(Effect::Address(visit, spot.lab.0));
        }
    }

    /// Renames a lab. Returns the previous name, or `None` if nothing changed.
    pub(super) fn rename_lab(&mut self, id: LabId, name: String) -> Option<String> {
        self.shelf.get(id).filter(|lab| lab.name != name)?;
        let before = self.shelf.rename(id, name);
        self.persist_lab(id);
        before
    }

    fn delete_lab(&mut self, id: LabId) {
        let open = self.shelf.open();
        let Some(lab) = self.shelf.get(id) else { return };
        let name = lab.title(self.page.lang);
        if open.lab == id {
            self.begin_built_in_lab(&LABS[0]);
        }
        let lab = self.store_lab(id, None);
        self.record_undo_step(
            UserAction::Deleted(name),
            Transition::Lab { id, lab: lab.map(Box::new), open },
        );
    }

    /// Puts a lab in the lab store, or with `None` moves it to the trash; it is never in both. Returns what the lab
    /// store held before.
    fn store_lab(&mut self, id: LabId, lab: Option<Lab>) -> Option<Lab> {
        let comes_back = lab.is_some();
        if comes_back {
            self.bin.remove(id);
        }
        let before = self.shelf.put(id, lab);
        if let Some(gone) = before.as_ref().filter(|_| !comes_back)
            && self.bin.add(id, gone, self.shelf.date())
        {
            self.empty_trash();
        }
        self.persist_lab(id);
        self.records().retry_unsaved();
        before
    }

    fn restore_lab(&mut self, id: LabId) {
        let Some(lab) = self.bin.remove(id) else { return };
        let name = lab.title(self.page.lang);
        self.store_lab(id, Some(lab));
        self.record_undo_step(
            UserAction::Restored(name),
            Transition::Lab { id, lab: None, open: self.shelf.open() },
        );
    }

    fn copy_lab(&mut self, id: LabId) {
        self.update_lab_store();
        let Some(mut lab) = self.shelf.get(id).cloned() else { return };
        let name = lab.title(self.page.lang);
        lab.name = text(self.page.lang, "lab-copy-of", &[("name", name.as_str().into())]);
        lab.is_hand_in = false;
        let copy = self.shelf.allocate_id();
        lab.nth = self.shelf.name_ordinal(copy, &lab);
        let mut past = UndoHistory::read(&lab.past);
        past.renumber(id, copy);
        lab.past = past.to_text();
        self.shelf.put(copy, Some(lab));
        self.persist_lab(copy);
        let open = self.shelf.open();
        self.record_undo_step(
            UserAction::Copied(name),
            Transition::Lab { id: copy, lab: None, open },
        );
    }

    /// For undo and redo: restores or removes a lab, and goes to the run `open`. Returns what the lab store held
    /// before.
    pub(super) fn replace_lab(&mut self, id: LabId, lab: Option<Lab>, open: RunRef) -> Option<Lab> {
        if lab.is_none() && open != self.shelf.open() {
            self.go_to(open);
        }
        // Another tab may have restored and changed it since.
        let lab = lab.map(|lab| self.shelf.get(id).cloned().unwrap_or(lab));
        let comes_back = lab.is_some();
        let before = self.store_lab(id, lab);
        if comes_back && open != self.shelf.open() {
            self.go_to(open);
        }
        before
    }

    /// Whether leaving the page would lose work: the browser has refused a record, or a run is too long to be saved.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        self.storage.has_unsaved() || self.article.is_none() && self.has_unsaved_run()
    }

    /// The effects that [`BrowserMessage::Leave`](slotlab_ui_protocol::msg::BrowserMessage::Leave) would produce at this moment.
    pub fn last_effects(&mut self) -> Vec<Effect> {
        let before = self.effects.0.len();
        self.storage.is_preview = true;
        if self.article.is_none() {
            self.save_open_lab();
        } else {
            self.lessons().save_attempt();
        }
        let effects = self.take_effects_from(before);
        self.storage.is_preview = false;
        effects
    }

    /// Takes the pending effects. The caller must perform them in this order.
    pub fn take_effects(&mut self) -> Vec<Effect> {
        self.take_effects_from(0)
    }
    fn take_effects_from(&mut self, index: usize) -> Vec<Effect> {
        let mut effects = self.effects.0.split_off(index);
        effects.retain(|effect| self.performs(effect));
        effects
    }
}
