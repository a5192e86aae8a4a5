//! Stores a teacher's data in the browser, apart from gradebooks.
//!
//! The teacher's own classes and exercises are saved permanently, because a hand-in cannot be graded without its
//! exercise. An exercise draft and removed hand-ins last as long as the browser tab.

use super::draft::ExerciseDraft;
use super::saved_exercise::{OwnExercise, latest_wordings};
use crate::classroom::handler::ClassroomHandler;
use crate::formats::{CUSTOM_ID, Lesson};
use crate::labs::storage::{RecordKind, SavedRecord};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::{BrowserState, Effect};

const HAND_INS: &str = "hand-ins";
const DRAFT: &str = "draft";

/// The teacher's saved exercises and classes, and the last removal.
#[derive(Debug, Default)]
pub struct TeacherStorage {
    /// The exercises that were authored in this browser, or imported for grading.
    pub exercises: Vec<OwnExercise>,
    /// The teacher's own classes, the most recently changed first.
    pub(crate) classes: Vec<OwnClass>,
    /// Hand-ins that Slotlab 0.1.0 kept for this tab, until they are moved into a gradebook.
    pub(crate) hand_ins: Vec<(String, String)>,
    /// The exercise or hand-ins that were removed last. They can be restored until the browser tab is closed.
    pub last_removed: Option<RemovedWork>,
}

/// A removed exercise or student with the hand-ins, kept so that the removal can be undone.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RemovedWork {
    /// The exercise's title or the student's name; empty if it was not known.
    pub title: String,
    /// The exercise's file, unless it is built in.
    pub(crate) text: Option<String>,
    /// The student name and the text of each removed hand-in.
    pub hand_ins: Vec<(String, String)>,
}

impl RemovedWork {
    pub(crate) fn of(exercise: Option<&Lesson>, hand_ins: Vec<(String, String)>) -> RemovedWork {
        let title = exercise.map(|lesson| lesson.title.clone()).unwrap_or_default();
        let text =
            exercise.filter(|lesson| lesson.id == CUSTOM_ID).map(|lesson| lesson.text.clone());
        RemovedWork { title, text, hand_ins }
    }
}

/// The stored form of a teacher's own class.
#[derive(PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct ClassFile {
    pub(crate) text: String,
}

impl SavedRecord for ClassFile {
    const KIND: RecordKind = RecordKind::Class;
}

/// One stored copy of a class.
#[derive(Clone, Debug)]
pub(crate) struct OwnClass {
    pub(crate) id: String,
    /// Its key in the storage.
    pub(crate) key: String,
    pub(crate) text: String,
}

impl TeacherStorage {
    pub(crate) fn of(browser: &BrowserState) -> TeacherStorage {
        let (hand_ins, last_removed) = read_tab_value(browser, HAND_INS);
        TeacherStorage { hand_ins, last_removed, ..TeacherStorage::default() }
    }
    pub(crate) fn class(&self, id: &str) -> Option<&OwnClass> {
        self.classes.iter().find(|class| class.id == id)
    }
    pub(crate) fn save_hand_ins(&self) -> Effect {
        let value = serde_json::to_string(&(&self.hand_ins, &self.last_removed)).ok();
        Effect::SetTabValue { key: HAND_INS.into(), value }
    }
}

impl ClassroomHandler<'_> {
    pub(crate) fn load_classes(&mut self) {
        self.classroom.teacher_storage.classes.clear();
        if !self.storage.copies(RecordKind::Class).is_empty() {
            self.read_classes();
        }
    }

    /// Conflicting copies of a class, from two tabs or a backup, are listed side by side.
    #[inline(never)]
    fn read_classes(&mut self) {
        let files = self.storage.load::<ClassFile>();
        for (copy, file) in self.storage.copies(RecordKind::Class).into_iter().zip(files).rev() {
            let is_taken = self.classroom.teacher_storage.class(&copy.id).is_some();
            let id = if is_taken { format!("{:x}", copy.revision) } else { copy.id };
            self.classroom.teacher_storage.classes.push(OwnClass {
                id,
                key: copy.key,
                text: file.text,
            });
        }
    }

    pub(crate) fn load_exercises(&mut self) {
        let exercises = latest_wordings(self.classroom.change.exercises.load(self.storage));
        if self.classroom.teacher_storage.exercises != exercises {
            self.classroom.change.restart_review();
            self.classroom.teacher_storage.exercises = exercises;
            self.classroom.catalog_source = None;
        }
    }

    /// Saves an exercise, in one write with the removal of the version with the digest `earlier`.
    pub(super) fn store_exercise(&mut self, lesson: &Lesson, earlier: Option<&str>) {
        let Lesson { digest, title, text, .. } = lesson.clone();
        self.stage_exercise(&lesson.digest, Some(OwnExercise { digest, title, text }), earlier);
    }

    /// Saves or deletes an exercise, once `change_review` allows it.
    pub(super) fn stage_exercise(
        &mut self,
        digest: &str,
        exercise: Option<OwnExercise>,
        earlier: Option<&str>,
    ) {
        self.classroom.change.exercises.put(self.storage, digest, exercise, earlier);
        self.load_exercises();
    }
}

impl ExerciseDraft {
    pub(crate) fn of(browser: &BrowserState) -> Option<ExerciseDraft> {
        read_tab_value(browser, DRAFT)
    }
    pub(crate) fn save_effect(&self) -> Effect {
        Effect::SetTabValue { key: DRAFT.into(), value: serde_json::to_string(self).ok() }
    }
}

/// Reads the JSON value that this browser tab saved under `key`, or the default.
pub(crate) fn read_tab_value<T: DeserializeOwned + Default>(
    browser: &BrowserState,
    key: &str,
) -> T {
    browser.session_storage.get(key).and_then(|json| from_json(json).ok()).unwrap_or_default()
}
