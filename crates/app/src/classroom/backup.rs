//! Exports all saved records as one backup file, including unsaved and unreadable ones, and imports such a file.
//!
//! An import only adds. What differs from a record that is here becomes one more copy of it, except that gradebooks and
//! exercises are merged as a change that `change_review` checks.

use crate::classroom::handler::ClassroomHandler;
use crate::classroom::saved_exercise::OwnExercise;
use crate::classroom::saved_gradebooks::{merged, record_id};
use crate::classroom::teacher_storage::ClassFile;
use crate::labs::storage::lab_records::SavedLab;
use crate::labs::storage::records::Records;
use crate::labs::storage::{ReadError, RecordKind, SavedRecord, Storage};
use crate::lessons::StudentAttempt;
use crate::lessons::saved_progress::SavedProgress;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::Effect;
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
        newer => Err(ReadError::NewerVersion(newer)),
    }
}

fn download(name: String, storage: &Storage) -> Effect {
    let backup = Backup { slotlab: "backup".into(), version: VERSION, entries: storage.export() };
    Effect::DownloadText { name, text: serde_json::to_string(&backup).unwrap_or_default() }
}

impl ClassroomHandler<'_> {
    /// Downloads a backup of only the open gradebook and the teacher's exercises that it uses.
    pub(super) fn download_backup(&mut self) {
        let (grader, mut storage) = (&self.classroom.grader, Storage::default());
        let (effects, date) = (&mut Default::default(), self.lab_store.date());
        let mut records = Records { storage: &mut storage, effects, date };
        records.save_record(&record_id(&grader.book), &grader.book);
        let assigned = grader.book.assignments.iter().flat_map(|it| &it.exercises);
        let used = assigned.chain(grader.book.entries.iter().map(|it| &it.exercise));
        for exercise in &self.classroom.teacher_storage.exercises {
            if used.clone().any(|key| grader.column(key) == exercise.digest) {
                records.save_record(&exercise.digest, exercise);
            }
        }
        self.cx
            .effects
            .push(download(self.file_stem("slotlab-gradebook-backup") + ".json", &storage));
    }

    /// Returns how many records the backup added or changed.
    pub(crate) fn import_all(&mut self, mut backup: Storage) -> usize {
        let added = self.import_exercises(&mut backup) + self.import_gradebooks(&mut backup);
        added + self.records().import_others(backup)
    }

    fn import_exercises(&mut self, backup: &mut Storage) -> usize {
        let (present, mut added) = (self.storage.copies(RecordKind::Exercise), 0);
        for (exercise, copy) in
            backup.load::<OwnExercise>().into_iter().zip(backup.copies(RecordKind::Exercise))
        {
            let is_outdated = present.iter().any(|it| it.id == copy.id && copy.date <= it.date);
            if !is_outdated && !self.classroom.teacher_storage.exercises.contains(&exercise) {
                self.stage_exercise(&copy.id, Some(exercise), None);
                added += 1;
            }
        }
        added
    }

    fn import_gradebooks(&mut self, backup: &mut Storage) -> usize {
        let (present, mut added) = (self.saved_gradebooks(), 0);
        for copy in merged(backup.load()).into_iter().rev() {
            let existing = present.iter().find(|it| it.id == copy.id);
            let book = merged([copy].into_iter().chain(existing.cloned()).collect()).remove(0);
            if existing != Some(&book) {
                self.stage_gradebook(&record_id(&book), Some(book));
                added += 1;
            }
        }
        if 0 < added {
            self.reload_gradebooks();
        }
        added
    }
}

impl Records<'_> {
    pub(crate) fn export_records(&mut self) {
        self.effects.push(download("slotlab-backup.json".into(), self.storage));
    }

    fn import_others(&mut self, mut backup: Storage) -> usize {
        let mut added = self.import_records::<SavedLab>(&mut backup)
            + self.import_records::<SavedProgress>(&mut backup)
            + self.import_records::<StudentAttempt>(&mut backup)
            + self.import_records::<ClassFile>(&mut backup);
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
            if !present.iter().any(|existing| existing.contains(&value)) {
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
