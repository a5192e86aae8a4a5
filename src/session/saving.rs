//! How features save records, and how they learn of another tab's changes.

use crate::session::Session;
use crate::session::storage::{Record, RecordKind, Storage};
use crate::session::wish::Wish;

impl Session {
    /// Saves a record in the place of all its known copies, which the caller has merged into `value`. An id is made
    /// of letters, digits and hyphens.
    pub(super) fn save_record<T: Record>(&mut self, id: &str, value: &T) {
        let replaced = self.keys_of(T::KIND, id);
        self.save_copy(id, value, &replaced);
    }
    /// Saves a record in the place of the copies under these keys.
    pub(super) fn save_copy<T: Record>(&mut self, id: &str, value: &T, replaced: &[String]) {
        let json = serde_json::to_string(value).unwrap_or_default();
        let write = self.storage.write((T::KIND, id), &json, replaced, self.shelf.date());
        self.wish(Wish::Store(write));
    }
    /// Removes all known copies of a record.
    pub(super) fn delete_record(&mut self, kind: RecordKind, id: &str) {
        let write = self.storage.delete(&self.keys_of(kind, id));
        self.wish(Wish::Store(write));
    }
    /// Adds the records of a backup that are not here yet, each as one more copy; how many.
    pub(super) fn import_records<T: Record>(&mut self, backup: &mut Storage) -> usize {
        let present = self.storage.load::<T>();
        let mut added = 0;
        for copy in backup.copies(T::KIND) {
            let Some(value) = backup.read::<T>(&copy.key) else { continue };
            if !present.iter().any(|(_, own)| own.contains(&value)) {
                let json = serde_json::to_string(&value).unwrap_or_default();
                let write = self.storage.import(T::KIND, &copy, &json);
                self.wish(Wish::Store(write));
                added += 1;
            }
        }
        added
    }
    fn keys_of(&self, kind: RecordKind, id: &str) -> Vec<String> {
        let copies = self.storage.copies(kind).into_iter();
        copies.filter(|copy| copy.id == id).map(|copy| copy.key).collect()
    }

    /// Another tab wrote or removed a key.
    pub(super) fn hear_storage(&mut self, key: &str, value: Option<&str>) {
        if let Some(RecordKind::Exercise | RecordKind::Gradebook) = self.storage.hear(key, value) {
            self.load_desk();
        }
    }
}
