//! What the browser keeps for a teacher.
//!
//! Exercises of one's own are kept for good: without its exercise no hand-in can be graded. Hand-ins have names in
//! them and the computer may be a school's, so they last as long as the window does; and so does a draft.

use super::author::ExerciseDraft;
use crate::session::Session;
use crate::session::storage::{RecordKind, SavedRecord};
use crate::session::wish::{Kept, Wish};
use crate::teach::{Lesson, OWN};
use crate::words::from_json;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

const HAND_INS: &str = "hand-ins";
const DRAFT: &str = "draft";

/// What is kept.
#[derive(Debug, Default)]
pub struct Drawer {
    /// The exercises that were made here, or brought here to be graded.
    pub exercises: Vec<OwnExercise>,
    /// Where each hand-in on the desk came from, and its letters.
    pub(in crate::session) hand_ins: Vec<(String, String)>,
    /// What was taken off the desk last. It lasts as long as hand-ins do.
    pub taken: Option<TakenAway>,
}

/// An exercise with its hand-ins, until somebody wants them back.
#[derive(Debug, Serialize, Deserialize)]
pub struct TakenAway {
    /// The exercise's title; empty if it was not known.
    pub title: String,
    /// Its file, unless every page has it.
    pub(in crate::session) text: Option<String>,
    /// As in [`Drawer`].
    pub hand_ins: Vec<(String, String)>,
}

impl TakenAway {
    pub(in crate::session) fn of(
        exercise: Option<&Lesson>,
        hand_ins: Vec<(String, String)>,
    ) -> TakenAway {
        let title = exercise.map(|own| own.title.clone()).unwrap_or_default();
        let text = exercise.filter(|own| own.id == OWN).map(|own| own.text.clone());
        TakenAway { title, text, hand_ins }
    }
}

/// An exercise that not every page has.
#[derive(PartialEq, Debug, Serialize, Deserialize)]
pub struct OwnExercise {
    /// As hand-ins name it,
    pub digest: String,
    /// and as people do.
    pub title: String,
    /// Its file.
    pub text: String,
}

impl SavedRecord for OwnExercise {
    const KIND: RecordKind = RecordKind::Exercise;
}

impl Drawer {
    pub(in crate::session) fn of(kept: &Kept) -> Drawer {
        let (hand_ins, taken) = noted(kept, HAND_INS);
        Drawer { exercises: Vec::new(), hand_ins, taken }
    }
    pub(in crate::session) fn note_hand_ins(&self) -> Wish {
        let value = serde_json::to_string(&(&self.hand_ins, &self.taken)).ok();
        Wish::Note { key: HAND_INS.into(), value }
    }
}

impl Session {
    /// Reads the saved exercises. Of two copies with one digest, which differ only in wording, the later counts.
    pub(in crate::session) fn load_exercises(&mut self) {
        let mut exercises: Vec<OwnExercise> = Vec::new();
        for saved in self.storage.load::<OwnExercise>() {
            exercises.retain(|other| other.digest != saved.digest);
            exercises.push(saved);
        }
        self.desk.drawer.exercises = exercises;
    }
    pub(in crate::session) fn keep_exercise(&mut self, lesson: &Lesson) {
        let Lesson { digest, title, text, .. } = lesson.clone();
        self.save_record(&lesson.digest, &OwnExercise { digest, title, text });
        self.load_exercises();
    }
    pub(in crate::session) fn forget_exercise(&mut self, digest: &str) {
        self.delete_record(RecordKind::Exercise, digest);
        self.load_exercises();
    }
}

impl ExerciseDraft {
    pub(in crate::session) fn of(kept: &Kept) -> Option<ExerciseDraft> {
        noted(kept, DRAFT)
    }
    pub(super) fn note(&self) -> Wish {
        Wish::Note { key: DRAFT.into(), value: serde_json::to_string(self).ok() }
    }
}

fn noted<T: DeserializeOwned + Default>(kept: &Kept, key: &str) -> T {
    kept.noted.get(key).and_then(|json| from_json(json).ok()).unwrap_or_default()
}
