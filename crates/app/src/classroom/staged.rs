//! Changes to gradebooks and exercises that are not saved yet, because they may lower a grade.
//!
//! Invariant: these records reach the browser's storage only through [`Staged::commit`], which `change_review` calls.

use crate::labs::storage::records::Records;
use crate::labs::storage::{SavedRecord, Storage};
use serde::{Deserialize, Serialize};

/// The staged writes of one kind of record, the latest last.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Staged<T>(Vec<StagedWrite<T>>);

#[derive(Debug, Serialize, Deserialize)]
struct StagedWrite<T> {
    id: String,
    /// `None` deletes the record.
    value: Option<T>,
    /// The revisions of the stored copies that it replaces. A copy that another tab saves later is not among them.
    replaces: Vec<u64>,
}

impl<T> Default for Staged<T> {
    fn default() -> Staged<T> {
        Staged(Vec::new())
    }
}

impl<T: SavedRecord + Clone> Staged<T> {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn has(&self, id: &str) -> bool {
        self.0.iter().any(|it| it.id == id)
    }

    /// Writes or deletes a record, in the place of its known copies and those of the record `earlier`.
    pub(super) fn put(
        &mut self,
        storage: &Storage,
        id: &str,
        value: Option<T>,
        earlier: Option<&str>,
    ) {
        let is_replaced = |other: &str| other == id || Some(other) == earlier;
        let copies = storage.copies(T::KIND).into_iter().filter(|it| is_replaced(&it.id));
        let mut replaces: Vec<u64> = copies.map(|it| it.revision).collect();
        for write in self.0.iter().filter(|it| is_replaced(&it.id)) {
            replaces.retain(|it| !write.replaces.contains(it));
            replaces.extend(&write.replaces);
        }
        self.0.retain(|it| !is_replaced(&it.id));
        self.0.push(StagedWrite { id: id.to_owned(), value, replaces });
    }

    /// What [`Storage::load`] would give after the commit.
    pub(super) fn load(&self, storage: &mut Storage) -> Vec<T> {
        let stored = storage.load::<T>().into_iter().zip(storage.copies(T::KIND));
        let unreplaced = stored
            .filter(|(_, copy)| self.0.iter().all(|it| !it.replaces.contains(&copy.revision)));
        unreplaced.map(|it| it.0).chain(self.0.iter().filter_map(|it| it.value.clone())).collect()
    }

    pub(super) fn commit(self, records: &mut Records<'_>) {
        for StagedWrite { id, value, replaces } in self.0 {
            let copies = records.storage.copies(T::KIND).into_iter();
            let keys: Vec<String> =
                copies.filter(|it| replaces.contains(&it.revision)).map(|it| it.key).collect();
            match value {
                Some(value) => records.save_copy(&id, &value, &keys),
                None => {
                    records.delete_copies(&keys);
                    records.retry_unsaved();
                }
            }
        }
    }
}
