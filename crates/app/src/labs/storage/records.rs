//! `Records`: the interface through which features save and delete records in the browser's storage.

use super::{RecordKind, SavedRecord};
use crate::effects::Effects;
use crate::labs::storage::Storage;
use slotlab_ui_protocol::effect::Effect;

/// The saved records, with the effect queue that writes them to the browser.
pub(crate) struct Records<'a> {
    pub(crate) storage: &'a mut Storage,
    pub(crate) effects: &'a mut Effects,
    /// Milliseconds since 1970.
    pub(crate) date: u64,
}

impl Records<'_> {
    /// Saves a record in the place of all its known copies, which the caller has merged into `value`. An id is made
    /// of letters and digits.
    pub(crate) fn save_record<T: SavedRecord>(&mut self, id: &str, value: &T) {
        let replaced = self.keys_of(T::KIND, id);
        self.save_copy(id, value, &replaced);
    }

    /// Saves a record in the place of the copies under these keys.
    pub(crate) fn save_copy<T: SavedRecord>(&mut self, id: &str, value: &T, replaced: &[String]) {
        let json = serde_json::to_string(value).unwrap_or_default();
        self.storage.needs_persistence = self.storage.needs_persistence || value.is_valuable();
        let write = self.storage.write((T::KIND, id), &json, replaced, self.date);
        self.effects.push(Effect::Store(write));
    }

    /// Removes the copies under these keys.
    pub(crate) fn delete_copies(&mut self, keys: &[String]) {
        self.effects.push(Effect::Store(self.storage.delete(keys)));
    }

    fn keys_of(&self, kind: RecordKind, id: &str) -> Vec<String> {
        let copies = self.storage.copies(kind).into_iter();
        copies.filter(|copy| copy.id == id).map(|copy| copy.key).collect()
    }

    pub(crate) fn retry_unsaved(&mut self) {
        for write in self.storage.retry() {
            self.effects.push(Effect::Store(write));
        }
    }
}
