//! Exports all saved records as one backup file, including unsaved and unreadable ones, and imports such a file.
//!
//! An import only adds. What differs from a record that is here becomes one more copy of it.

use crate::app::classroom::gradebook::Gradebook;
use crate::app::classroom::teacher_storage::{ClassFile, OwnExercise};
use crate::app::effects::Effect;
use crate::app::labs::storage::lab_records::SavedLab;
use crate::app::labs::storage::records::Records;
use crate::app::labs::storage::{ReadError, SavedRecord, Storage};
use crate::app::lessons::{StudentAttempt, saved_progress::SavedProgress};
use crate::primitives::from_json;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How the file begins, so that a truncated one is recognised too.
const START: &str = r#"{"slotlab":"backup""#;
const VERSION: u32 = 1;

#[derive(Serialize, Deserialize)]
struct Backup {
    slotlab: String,
    version: u32,
    /// Storage keys and their values.
    entries: BTreeMap<String, String>,
}

/// Whether a text is an export, also after an editor has reformatted it.
pub(crate) fn is_backup(text: &str) -> bool {
    let compact = text.chars().filter(|c| !c.is_whitespace() && *c != '\u{feff}');
    compact.take(START.len()).eq(START.chars())
}

/// The records in an export.
pub(crate) fn read(text: &str) -> Result<Storage, ReadError> {
    #[derive(Deserialize)]
    struct Versioned {
        version: u32,
    }
    let text = text.trim_start_matches('\u{feff}');
    let damaged = |error: serde_json::Error| ReadError::Damaged(error.to_string());
    match from_json::<Versioned>(text).map_err(damaged)?.version {
        ..=VERSION => Ok(Storage::new(&from_json::<Backup>(text).map_err(damaged)?.entries, 0)),
        newer => Err(ReadError::Newer(newer)),
    }
}

impl Records<'_> {
    pub(crate) fn export_records(&mut self) {
        let entries = self.storage.export();
        let backup = Backup { slotlab: "backup".into(), version: VERSION, entries };
        let text = serde_json::to_string(&backup).unwrap_or_default();
        self.effects.push(Effect::Save { name: "slotlab-backup.json".into(), text });
    }

    pub(crate) fn import_all(&mut self, mut backup: Storage) -> usize {
        let mut added = self.import_records::<SavedLab>(&mut backup)
            + self.import_records::<SavedProgress>(&mut backup)
            + self.import_records::<StudentAttempt>(&mut backup)
            + self.import_records::<OwnExercise>(&mut backup)
            + self.import_records::<ClassFile>(&mut backup)
            + self.import_records::<Gradebook>(&mut backup);
        for (key, _) in backup.unreadable() {
            let text = backup.text(key).unwrap_or_default();
            if let Some(write) = self.storage.import_unreadable(key, text) {
                self.effects.push(Effect::Store(write));
                added += 1;
            }
        }
        added
    }

    /// Adds the records of one kind that are not here yet, and returns how many it added.
    fn import_records<T: SavedRecord>(&mut self, backup: &mut Storage) -> usize {
        let present = self.storage.load::<T>();
        let mut added = 0;
        for copy in backup.copies(T::KIND) {
            let Some(value) = backup.read::<T>(&copy.key) else { continue };
            if !present.iter().any(|own| own.contains(&value)) {
                let json = serde_json::to_string(&value).unwrap_or_default();
                self.storage.needs_persistence = true;
                let write = self.storage.import(T::KIND, &copy, &json);
                self.effects.push(Effect::Store(write));
                added += 1;
            }
        }
        added
    }
}
