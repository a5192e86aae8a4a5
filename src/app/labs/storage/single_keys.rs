//! Saving through a driver that only sets and removes single keys: [`Effect::Keep`] and [`Effect::Forget`].
//!
//! Such a driver reports failures but not successes, and would remove a replaced copy even after the write of its
//! replacement failed. So a copy is removed only when a replacement that came out of the storage is there. Until
//! the record is saved again in a later visit, the previous copy stays behind the current one.

use super::Storage;
use crate::app::effects::Effect;

impl Storage {
    /// Replaces each [`Effect::Store`] with single-key effects, unless the driver supports atomic writes.
    pub(crate) fn for_driver(&mut self, effects: Vec<Effect>) -> Vec<Effect> {
        if self.has_atomic_writes { effects } else { self.split_writes(effects) }
    }

    #[inline(never)] // The page never calls it, so it stays out of the first download.
    fn split_writes(&mut self, effects: Vec<Effect>) -> Vec<Effect> {
        let mut split = Vec::new();
        for effect in effects {
            let Effect::Store(write) = effect else {
                split.push(effect);
                continue;
            };
            let removed = write.remove.into_iter().map(|(key, _)| key);
            let Some(value) = write.value else {
                split.extend(removed.map(Effect::Forget));
                continue;
            };
            split
                .extend(removed.filter(|key| self.has_stored_replacement(key)).map(Effect::Forget));
            // It counts as saved until the driver says otherwise.
            if !self.is_preview {
                self.set_saved(&write.key, true);
            }
            split.push(Effect::Keep { key: write.key, value });
        }
        split
    }

    /// Whether a copy that another tab or an earlier visit stored replaces the one under `key`.
    pub(super) fn has_stored_replacement(&self, key: &str) -> bool {
        let mut others =
            self.entries.iter().filter(|(other, it)| !self.is_own(other) && it.error.is_none());
        others.any(|(_, entry)| self.ancestors(entry).any(|replaced| replaced == key))
    }
}
