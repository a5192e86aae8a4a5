//! The stored form of an exercise that a teacher has written or imported.

use crate::labs::storage::{RecordKind, SavedRecord};
use serde::{Deserialize, Serialize};

/// A teacher's own exercise, as opposed to a built-in one.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OwnExercise {
    /// The digest by which hand-ins refer to the exercise.
    pub digest: String,
    /// The title that is shown.
    pub title: String,
    /// The text of the exercise file.
    pub text: String,
}

impl SavedRecord for OwnExercise {
    const KIND: RecordKind = RecordKind::Exercise;
}

/// Of two copies with one digest, which differ only in wording, the later counts.
pub(super) fn latest_wordings(copies: Vec<OwnExercise>) -> Vec<OwnExercise> {
    let mut exercises: Vec<OwnExercise> = Vec::new();
    for saved in copies {
        exercises.retain(|other| other.digest != saved.digest);
        exercises.push(saved);
    }
    exercises
}
