//! Saving through a driver that only sets and removes single keys: [`Wish::Keep`] and [`Wish::Forget`].
//!
//! Such a driver reports failures but not successes, and would remove a replaced copy even after the write of its
//! replacement failed. So a copy is removed only when a replacement that came out of the storage is there. Until
//! the record is saved again in a later visit, the previous copy stays behind the current one.

use super::Storage;
use crate::app::effects::Wish;

impl Storage {
    /// The same wishes without [`Wish::Store`], unless the driver asked for it.
    pub(crate) fn for_driver(&mut self, wishes: Vec<Wish>) -> Vec<Wish> {
        if self.has_atomic_writes { wishes } else { self.split_writes(wishes) }
    }

    #[inline(never)] // The page never calls it, so it stays out of the first download.
    fn split_writes(&mut self, wishes: Vec<Wish>) -> Vec<Wish> {
        let mut split = Vec::new();
        for wish in wishes {
            let Wish::Store(write) = wish else {
                split.push(wish);
                continue;
            };
            let removed = write.remove.into_iter().map(|(key, _)| key);
            let Some(value) = write.value else {
                split.extend(removed.map(Wish::Forget));
                continue;
            };
            split.extend(removed.filter(|key| self.has_stored_replacement(key)).map(Wish::Forget));
            // It counts as saved until the driver says otherwise.
            if !self.is_preview {
                self.set_saved(&write.key, true);
            }
            split.push(Wish::Keep { key: write.key, value });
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
