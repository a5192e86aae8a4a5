//! How features save records, and what happens when another tab writes one or the browser refuses one.
//!
//! When storage is full, space is freed in this order: legacy values that have a newer copy, the trash, and the
//! undo history of the lab being saved. Saved labs and runs are never removed; the new work is marked as not saved.

use super::lab_records::LabCopies;
use super::{RecordKind, SavedRecord};
use crate::app::effects::Wish;
use crate::app::lessons::Given;
use crate::app::{Notice, Session};
use crate::seam::msg::storage::StorageMsg;
use crate::seam::storage::StorageWrite;

impl Session {
    /// Saves a record in the place of all its known copies, which the caller has merged into `value`. An id is made
    /// of letters and digits.
    pub(crate) fn save_record<T: SavedRecord>(&mut self, id: &str, value: &T) {
        let replaced = self.keys_of(T::KIND, id);
        self.save_copy(id, value, &replaced);
    }
    /// Saves a record in the place of the copies under these keys.
    pub(crate) fn save_copy<T: SavedRecord>(&mut self, id: &str, value: &T, replaced: &[String]) {
        let json = serde_json::to_string(value).unwrap_or_default();
        let write = self.storage.write((T::KIND, id), &json, replaced, self.shelf.date());
        self.wish(Wish::Store(write));
    }
    /// Removes all known copies of a record.
    pub(crate) fn delete_record(&mut self, kind: RecordKind, id: &str) {
        let write = self.storage.delete(&self.keys_of(kind, id));
        self.wish(Wish::Store(write));
    }
    fn keys_of(&self, kind: RecordKind, id: &str) -> Vec<String> {
        let copies = self.storage.copies(kind).into_iter();
        copies.filter(|copy| copy.id == id).map(|copy| copy.key).collect()
    }

    /// Reads all records. Of the labs, only those that changed since `before`.
    pub(crate) fn load_records(&mut self, before: &LabCopies) {
        self.load_labs(before);
        self.load_progress();
        self.load_exercises();
        self.load_gradebooks();
        // Attempts are opened on demand; reading them here lists the damaged ones.
        self.storage.load::<Given>();
    }
    /// Another tab wrote or removed a key.
    pub(crate) fn hear_elsewhere(&mut self, key: &str, value: Option<&str>) {
        let before = self.lab_copies();
        if self.storage.apply_external(key, value).is_some() {
            self.load_records(&before);
        }
        if value.is_none() {
            self.retry_unsaved();
        }
    }

    pub(crate) fn on_storage(&mut self, msg: StorageMsg) {
        match msg {
            StorageMsg::Saved(key) => {
                self.storage.set_saved(&key, true);
                // Once everything is saved, a later failure must show the notice again.
                self.shelf.told &= self.storage.has_unsaved();
            }
            StorageMsg::Persistent(granted) => self.storage.is_persistent = granted,
            StorageMsg::Export => self.export_everything(),
            StorageMsg::Download(key) => {
                if let Some(text) = self.storage.text(&key).map(str::to_owned) {
                    self.wish(Wish::Save { name: format!("slotlab.{key}.json"), text });
                }
            }
            _ => {}
        }
    }

    /// The browser refused a write: it is full, or storage is forbidden.
    pub(crate) fn not_kept(&mut self, wish: &Wish, full: bool) {
        let (Wish::Store(StorageWrite { key, .. }) | Wish::Keep { key, .. }) = wish else { return };
        // A preference is no record, and no reason to free space.
        if self.storage.text(key).is_some() {
            self.storage.set_saved(key, false);
            self.storage.is_forbidden = !full;
            if full && self.free_space(key) {
                return self.retry_unsaved();
            }
        }
        if !std::mem::replace(&mut self.shelf.told, true) {
            self.notice = Some(Notice::NotKept { full });
        }
    }
    pub(crate) fn retry_unsaved(&mut self) {
        for write in self.storage.retry() {
            self.wish(Wish::Store(write));
        }
    }
    /// Frees some space for the record under `key`; whether anything was left to free.
    fn free_space(&mut self, key: &str) -> bool {
        if let Some(write) = self.storage.delete_migrated() {
            self.wish(Wish::Store(write));
            return true;
        }
        if self.empty_bin() {
            return true;
        }
        let lab = self.lab_copies().into_iter().find(|(_, copy)| copy.key == key);
        let Some((id, _)) = lab.filter(|(id, _)| self.shelf.drop_past(*id)) else { return false };
        self.keep_lab(id);
        true
    }
}
