//! Saves the open lab, handles the list of labs, and reacts to other browser tabs and to full storage.
//!
//! A change is saved with the next frame, or one second after the previous save. The cursor's position is saved when
//! the page is left. When storage is full, space is freed in this order: legacy values that have a newer copy, the
//! trash, and the undo history of the lab being saved. Saved labs and runs are never removed; the new work is marked as
//! not saved.

use crate::labs::storage::lab_format::{Lab, SavedRun};
use crate::labs::storage::lab_records::{LabCopies, SavedLab, has_same_work};
use crate::labs::storage::open_lab::{OpenLab, to_saved_run};
use crate::labs::storage::records::Records;
use crate::labs::undo::history::{Transition, UndoHistory};
use crate::labs::undo::user_action::UserAction;
use crate::lessons::StudentAttempt;
use crate::lessons::bookmark::Bookmark;
use crate::{Notice, Session};
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::i18n::text;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lab_store::{LabId, LabStoreMessage, RunRef};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::storage::{CACHE_KEY, StorageWrite};

impl Session {
    /// Copies the open lab's files, run and undo history into the in-memory lab store.
    pub(crate) fn update_lab_store(&mut self) {
        self.set_bookmark();
        let (run_ref, date) = (self.labs.open(), self.labs.date());
        let run = self.simulation.replays.hidden_original().or(self.run.as_ref());
        let saved = run.and_then(|run| to_saved_run(run, run_ref.run, date));
        if let Some(run) = run {
            let lost_branches = |saved: &SavedRun| {
                saved.branches.is_empty() && 1 < run.timeline().branch_views().count()
            };
            self.storage.long_runs.retain(|other| *other != run_ref);
            self.storage
                .long_runs
                .extend(saved.as_ref().is_none_or(lost_branches).then_some(run_ref));
        }
        let undo_text = self
            .undo
            .other_labs
            .get(&self.undo.history, run_ref.lab)
            .map(UndoHistory::to_text)
            .unwrap_or_default();
        self.labs.write(run_ref.lab, self.editor.files(), undo_text, saved);
    }

    fn set_bookmark(&mut self) {
        let Some((lesson, at)) =
            self.lessons.open_lesson().filter(|(_, at)| at.presented.is_none())
        else {
            return;
        };
        let screen = Some(crate::learning::flow::screen::save(self));
        if let Some(visit) = self.labs.get_mut(at.lab).and_then(|lab| lab.lesson.as_mut()) {
            visit.bookmark = Some(Box::new(Bookmark {
                digest: lesson.digest.clone(),
                active: at.clone(),
                console_node: self.console.node,
                screen,
            }));
        }
    }

    /// Saves the open lab: permanently if the user has done anything in it, otherwise only for this tab's next reload.
    pub(crate) fn save_open_lab(&mut self) {
        let run_ref = self.labs.open();
        if self.is_opening() {
            // The page still responds, so clear the flag that marks the opening run as having hung it.
            self.effects.push(Effect::SetTabValue {
                key: super::opening::REPLAYING_KEY.into(),
                value: None,
            });
        }
        if self.labs.get(run_ref.lab).is_none() {
            return;
        }
        self.lesson_handler().save_attempt();
        self.update_lab_store();
        self.persist_lab(run_ref.lab);
        // If a "What if" copy is open, a reload opens the lab that it was copied from.
        let is_copy = self.labs.get(run_ref.lab).is_some_and(|lab| lab.is_hand_in);
        let (run_ref, shared_run) = match self.tools.what_if.watching.as_ref().filter(|_| is_copy) {
            Some(watching) => (watching.return_to, None),
            None => (run_ref, self.sharing.shared_run.clone()),
        };
        let unused = self.labs.get(run_ref.lab).filter(|lab| !lab.is_used()).cloned();
        let open = serde_json::to_string(&OpenLab { run_ref, lab: unused, shared_run }).ok();
        self.effects.push(Effect::SetTabValue { key: "open".into(), value: open });
        self.save_cursor_effect().into_iter().for_each(|effect| self.effects.push(effect));
    }

    /// Writes a lab's current state, including its deletion, to the browser's storage.
    pub(crate) fn persist_lab(&mut self, id: LabId) {
        let mut records = Records {
            storage: &mut self.storage,
            effects: &mut self.effects,
            date: self.labs.date(),
        };
        if let Some(before) = records.save_lab(id, &self.labs, &self.trash) {
            // Another copy may have taken over the id.
            self.load_labs(&before);
        }
    }

    /// Loads all stored records. Labs are only loaded if they changed since `before`.
    pub(super) fn load_records(&mut self, before: &LabCopies) {
        self.load_labs(before);
        self.lesson_handler().load_progress();
        self.classroom_handler().load_exercises();
        self.classroom_handler().load_classes();
        self.classroom_handler().load_gradebooks();
        // Attempts are opened on demand; reading them here lists the damaged ones.
        self.storage.load::<StudentAttempt>();
    }

    /// Handles a storage key that another browser tab wrote or removed.
    pub(super) fn on_external_storage_change(&mut self, key: &str, value: Option<&str>) {
        if !self.stores(key) {
            return;
        }
        self.tools.what_if.scripts.load(key, value);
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
        if id == self.labs.open().lab && self.labs.get(id).is_some() {
            self.update_lab_store();
            let stored = saved.as_ref().filter(|saved| saved.deleted_at.is_none());
            let pair = stored.zip(self.labs.get(id));
            if pair.is_some_and(|(stored, in_memory)| has_same_work(&stored.lab, in_memory)) {
                return;
            }
            self.fork_open_lab();
        }
        // Runs and undo steps in memory belong to the previous copy, and would overwrite this one.
        self.undo.other_labs.remove(id);
        self.labs.parked_runs.retain(|parked| parked.run_ref.lab != id);
        self.labs.put(id, None);
        self.trash.remove(id);
        match saved {
            Some(SavedLab { lab, deleted_at: Some(date) }) => self.trash.insert(id, date, lab),
            Some(SavedLab { lab, deleted_at: None }) => _ = self.labs.put(id, Some(lab)),
            None => {}
        }
        self.labs.distinguish_open_lab_from(id);
        if let Some(opening_run) =
            self.opening_run_ref().filter(|opening_run| opening_run.lab == id)
        {
            self.close_opening();
            self.go_to(opening_run);
        }
    }

    /// Moves the open lab to a new id, because another browser tab has changed the lab under the old one.
    fn fork_open_lab(&mut self) {
        let (id, new_id) = (self.labs.open().lab, self.labs.allocate_id());
        let open_lab = self.labs.get(id).cloned();
        self.labs.put(new_id, open_lab);
        self.labs.renumber(id, new_id);
        self.undo.other_labs.renumber(&mut self.undo.history, id, new_id);
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, new_id.0));
    }

    pub(super) fn on_storage(&mut self, msg: StorageMessage) {
        match msg {
            StorageMessage::Saved(key) => {
                self.storage.set_saved(&key, true);
                // Once everything is saved, a later failure must show the notice again.
                self.labs.is_save_failure_reported &= self.storage.has_unsaved();
            }
            StorageMessage::Persistent(granted) => self.storage.is_persistent = granted,
            StorageMessage::FrameSaved(is_saved) => self.embed.frame.is_unsaved = !is_saved,
            StorageMessage::Export => {
                self.save_open_lab();
                self.records().export_records();
            }
            StorageMessage::Download(key) => {
                if let Some(text) = self.storage.text(&key).map(str::to_owned) {
                    self.effects
                        .push(Effect::DownloadText { name: format!("slotlab.{key}.json"), text });
                }
            }
        }
    }

    /// Handles a write that the browser refused because storage is full or blocked.
    pub(super) fn on_save_failed(&mut self, effect: &Effect, is_full: bool) {
        let (Effect::Store(StorageWrite { key, .. }) | Effect::SetPreference { key, .. }) = effect
        else {
            return;
        };
        if key == CACHE_KEY {
            return;
        }
        // Only a record is marked as unsaved, and is worth freeing space for. A preference is not.
        if self.storage.text(key).is_some() {
            self.storage.set_saved(key, false);
            self.storage.is_forbidden = !is_full;
            if is_full && self.free_space(key) {
                return self.records().retry_unsaved();
            }
        }
        // An embed stores only attempts, which have their own warning.
        if self.embed.article.is_none()
            && !std::mem::replace(&mut self.labs.is_save_failure_reported, true)
        {
            self.notice = Some(Notice::SaveFailed { is_full });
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
        let Some((id, _)) = lab.filter(|(id, _)| self.labs.drop_undo_history(*id)) else {
            return false;
        };
        self.persist_lab(id);
        true
    }

    /// Removes the lab that has been in the trash longest. Returns false if the trash is empty.
    fn empty_trash(&mut self) -> bool {
        let Some(oldest) = self.trash.labs().last().map(|(id, _)| *id) else { return false };
        self.trash.remove(oldest);
        self.persist_lab(oldest);
        true
    }

    /// Handles a message from the list of labs.
    pub(crate) fn on_lab_store_message(&mut self, msg: LabStoreMessage) {
        match msg {
            LabStoreMessage::List(is_open) => {
                (self.labs.is_list_open, self.storage.imported) = (is_open, None)
            }
            LabStoreMessage::Open(lab) => self.go_to_lab(lab, HistoryUpdate::Push),
            LabStoreMessage::Return(lab) if self.labs.get(lab).is_none() => {
                // The lab was unused and so never saved, or it was deleted. Open a fresh one instead.
                self.begin_built_in_lab(&LABS[0]);
                self.effects
                    .push(Effect::UpdateHistory(HistoryUpdate::Replace, self.labs.open().lab.0));
            }
            LabStoreMessage::Return(lab) => self.go_to_lab(lab, HistoryUpdate::Replace),
            LabStoreMessage::OpenRun(run_ref) => self.go_to_run(run_ref, HistoryUpdate::Push),
            LabStoreMessage::Rename(id, name) => {
                let name = name.trim().to_owned();
                if let Some(before) = self.rename_lab(id, name.clone()) {
                    self.record_undo_step(
                        UserAction::RenamedLab(name),
                        Transition::RestoreName(id, before),
                    );
                }
            }
            LabStoreMessage::Delete(id) => self.delete_lab(id),
            LabStoreMessage::Restore(id) => self.restore_lab(id),
            LabStoreMessage::Copy(id) => self.copy_lab(id),
        }
    }

    fn go_to_lab(&mut self, lab: LabId, history_update: HistoryUpdate) {
        let parked = self.labs.parked_runs.iter().rev().find(|parked| parked.run_ref.lab == lab);
        let last = self.labs.get(lab).and_then(|lab| lab.runs.last());
        let run =
            parked.map(|parked| parked.run_ref.run).or(last.map(|run| run.number)).unwrap_or(0);
        self.go_to_run(RunRef { lab, run }, history_update);
        crate::learning::flow::design::prepare_saved(self, lab);
    }

    fn go_to_run(&mut self, run_ref: RunRef, history_update: HistoryUpdate) {
        self.labs.is_list_open = false;
        self.leave_builder();
        let before = self.labs.open();
        if run_ref == before || self.labs.get(run_ref.lab).is_none() {
            return;
        }
        self.go_to(run_ref);
        self.effects.push(Effect::Focus("stage"));
        if run_ref.lab == before.lab {
            self.record_undo_step(UserAction::OpenedLab, Transition::OpenRun(before));
        } else if !self.is_watching_remedy() {
            self.record_lab_switch(before);
        }
        if history_update == HistoryUpdate::Push {
            self.effects.push(Effect::UpdateHistory(history_update, run_ref.lab.0));
        }
    }

    /// Renames a lab. Returns the previous name, or `None` if nothing changed.
    pub(super) fn rename_lab(&mut self, id: LabId, name: String) -> Option<String> {
        self.labs.get(id).filter(|lab| lab.name != name)?;
        let before = self.labs.rename(id, name);
        self.persist_lab(id);
        before
    }

    fn delete_lab(&mut self, id: LabId) {
        let open = self.labs.open();
        let Some(lab) = self.labs.get(id) else { return };
        let name = lab.title(self.page.lang);
        if open.lab == id {
            self.begin_built_in_lab(&LABS[0]);
        }
        let lab = self.store_lab(id, None);
        self.record_undo_step(
            UserAction::DeletedLab(name),
            Transition::RestoreLab { id, lab: lab.map(Box::new), open },
        );
    }

    /// Puts a lab in the lab store, or with `None` moves it to the trash; it is never in both. Returns what the lab
    /// store held before.
    fn store_lab(&mut self, id: LabId, lab: Option<Lab>) -> Option<Lab> {
        let is_restored = lab.is_some();
        if is_restored {
            self.trash.remove(id);
        }
        let before = self.labs.put(id, lab);
        if let Some(deleted) = before.as_ref().filter(|_| !is_restored)
            && self.trash.add(id, deleted, self.labs.date())
        {
            self.empty_trash();
        }
        self.persist_lab(id);
        self.records().retry_unsaved();
        before
    }

    fn restore_lab(&mut self, id: LabId) {
        let Some(lab) = self.trash.remove(id) else { return };
        let name = lab.title(self.page.lang);
        self.store_lab(id, Some(lab));
        self.record_undo_step(
            UserAction::RestoredLab(name),
            Transition::RestoreLab { id, lab: None, open: self.labs.open() },
        );
    }

    fn copy_lab(&mut self, id: LabId) {
        self.update_lab_store();
        let Some(mut lab) = self.labs.get(id).cloned() else { return };
        let name = lab.title(self.page.lang);
        lab.name = text(self.page.lang, "lab-copy-of", &[("name", name.as_str().into())]);
        lab.is_hand_in = false;
        let copy = self.labs.allocate_id();
        lab.name_ordinal = self.labs.name_ordinal(copy, &lab);
        let mut history = UndoHistory::read(&lab.undo_history);
        history.renumber(id, copy);
        lab.undo_history = history.to_text();
        self.labs.put(copy, Some(lab));
        self.persist_lab(copy);
        let open = self.labs.open();
        self.record_undo_step(
            UserAction::CopiedLab(name),
            Transition::RestoreLab { id: copy, lab: None, open },
        );
    }

    /// For undo and redo: restores or removes a lab, and goes to the run `open`. Returns what the lab store held
    /// before.
    pub(super) fn replace_lab(&mut self, id: LabId, lab: Option<Lab>, open: RunRef) -> Option<Lab> {
        if lab.is_none() && open != self.labs.open() {
            self.go_to(open);
        }
        // Another tab may have restored and changed it since.
        let lab = lab.map(|lab| self.labs.get(id).cloned().unwrap_or(lab));
        let is_restored = lab.is_some();
        let before = self.store_lab(id, lab);
        if is_restored && open != self.labs.open() {
            self.go_to(open);
        }
        before
    }

    /// Whether leaving the page would lose work: the browser has refused a record, or a run is too long to be saved.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        self.storage.has_unsaved() || self.embed.article.is_none() && self.has_unsaved_run()
    }

    /// The effects that [`BrowserMessage::Leave`](slotlab_ui_protocol::messages::BrowserMessage::Leave) would produce at this moment.
    pub fn last_effects(&mut self) -> Vec<Effect> {
        let before = self.effects.0.len();
        self.storage.is_preview = true;
        if self.embed.article.is_none() {
            self.save_open_lab();
        } else {
            self.lesson_handler().save_attempt();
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
