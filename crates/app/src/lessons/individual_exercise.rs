//! Instantiates an individual exercise, whose values differ from student to student, from its template.

use super::{Lessons, StudentAttempt};
use crate::formats::Lesson;
use crate::formats::values::SAMPLE;
use serde::{Deserialize, Serialize};
use slotlab_what_if::checks::LessonError;

/// The student's name and the variant from which the values are derived.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct ValueSource {
    /// For a built-in incident outside an assignment, its number.
    pub(crate) name: String,
    variant: String,
}

impl Lessons {
    /// Instantiates the lesson `id` for a new start. A learner without an assignment gets the sample values first, and
    /// different ones at each restart. A presentation always has the sample values.
    pub(crate) fn instantiate(
        &self,
        id: &str,
        attempt: Option<&StudentAttempt>,
        is_presented: bool,
    ) -> Option<Result<(Lesson, Option<ValueSource>), LessonError>> {
        let template = self.named(id)?;
        if !template.is_individual() {
            return Some(Ok((template.clone(), None)));
        }
        let (name, variant) = match (attempt, self.progress.of(id)) {
            (Some(attempt), _) => (attempt.hand_in.name.clone(), attempt.log.value_seed()),
            (None, _) if let Some(number) = self.number_to_start(id).filter(|_| !is_presented) => {
                (number.to_string(), String::new())
            }
            (None, Some(progress)) if !is_presented => (progress.date.to_string(), SAMPLE.1.into()),
            (None, _) => (SAMPLE.0.into(), SAMPLE.1.into()),
        };
        let lesson = template.for_student(&name, &variant);
        Some(lesson.map(|lesson| (lesson, Some(ValueSource { name, variant }))))
    }

    /// Instantiates the open lesson from its template again, after a reload or a change of language.
    pub(crate) fn reinstantiate(&mut self) {
        self.instantiated = self.active.as_ref().and_then(|at| {
            let ValueSource { name, variant } = at.values.as_ref()?;
            self.named(&at.id)?.for_student(name, variant).ok()
        });
    }
}
