//! Exercises with different values for each student. Parsing the file gives a template with sample values, from which
//! each student's lesson is made.

use super::digest::seed_of;
use super::read::parse_substituted;
use super::student_name::canonical_name;
use super::values::substitute;
use super::{Lesson, Part};
use slotlab_what_if::checks::error::LessonError;

impl Lesson {
    /// Whether it draws values for each student.
    pub fn is_individual(&self) -> bool {
        !self.values.is_empty()
    }

    /// This lesson with the values of a student. `variant` tells assignments apart, and is empty outside of one.
    #[inline(never)]
    pub fn for_student(&self, name: &str, variant: &str) -> Result<Lesson, LessonError> {
        let Some(text) = substitute(&self.text, &self.values, (name, variant))? else {
            return Ok(self.clone());
        };
        let mut lesson = parse_substituted(&self.id, &text)?;
        if self.is_excerpt() {
            lesson.parts.truncate(self.parts.len());
        }
        let kind = |part: &Part| std::mem::discriminant(&part.task);
        if lesson.parts.iter().map(kind).ne(self.parts.iter().map(kind)) {
            return Err(LessonError::new(1, "wrong-values-parts"));
        }
        Ok(Lesson {
            digest: self.digest.clone(),
            title: self.title.clone(),
            values: self.values.clone(),
            excerpt: self.excerpt.clone(),
            source: self.source.clone(),
            edition_key: self.edition_key.clone(),
            ..lesson
        })
    }

    /// The seed of a student's run. In an individual exercise it stays the same when a check is corrected.
    pub fn seed_for(&self, name: &str) -> u64 {
        match self.seed {
            Some(seed) => seed,
            None if self.is_individual() => seed_of(&canonical_name(name), ""),
            None => seed_of(name, &self.digest),
        }
    }

    /// Whether every student gets the same values in both lessons.
    pub(super) fn has_same_values(&self, other: &Lesson) -> bool {
        self.values.iter().map(|it| &it.1).eq(other.values.iter().map(|it| &it.1))
    }
}
