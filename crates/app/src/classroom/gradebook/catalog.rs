//! The catalog of exercises that hand-ins can be graded against, looked up by name or by the digest of any version.

use crate::formats::{CUSTOM_ID, Lesson};
use std::collections::BTreeMap;

/// The key of an exercise in saved data: a built-in lesson's name, or the digest of a teacher's own exercise.
pub(crate) fn exercise_key(exercise: &Lesson) -> &str {
    if exercise.id == CUSTOM_ID { &exercise.digest } else { exercise.key() }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Catalog {
    exercises: Vec<Lesson>,
    /// The index in `exercises` for each name and digest.
    by_key: BTreeMap<String, usize>,
    /// The index in `exercises` for the digest of each earlier version.
    by_replaced: BTreeMap<String, usize>,
}

impl Catalog {
    pub(crate) fn new(exercises: Vec<Lesson>) -> Catalog {
        let mut catalog = Catalog::default();
        let is_assignable = |it: &Lesson| it.is_exercise() || it.is_excerpt();
        exercises.into_iter().filter(is_assignable).for_each(|it| catalog.insert(it));
        catalog
    }
    /// Whether no built-in lesson has this name. False until they are loaded.
    pub(crate) fn lacks_lesson(&self, name: &str) -> bool {
        self.find(name).is_none() && self.exercises.iter().any(|it| it.id != CUSTOM_ID)
    }
    /// Adds an exercise; it takes precedence over one with the same digest.
    pub(crate) fn insert(&mut self, exercise: Lesson) {
        let index = self.exercises.len();
        // A teacher's copy of a built-in lesson stays theirs when the lesson is corrected. If a correction was
        // reverted, the two versions name each other, and the later one counts.
        let successor_yields = |successor: &Lesson| {
            successor.id != CUSTOM_ID || exercise.replaces().any(|it| it == successor.digest)
        };
        if self.find(&exercise.digest).is_some_and(successor_yields) {
            self.by_replaced.remove(&exercise.digest);
        }
        self.by_replaced.extend(exercise.replaces().map(|digest| (digest.to_owned(), index)));
        for key in [exercise_key(&exercise), &exercise.digest] {
            self.by_key.insert(key.to_owned(), index);
        }
        self.exercises.push(exercise);
    }
    /// The current version of the exercise with this name or digest.
    pub(crate) fn find(&self, key: &str) -> Option<&Lesson> {
        let found = &self.exercises[*self.by_key.get(key).or_else(|| self.by_replaced.get(key))?];
        Some(self.by_replaced.get(&found.digest).map_or(found, |index| &self.exercises[*index]))
    }
    /// All exercises, in the order in which they were added.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Lesson> {
        let is_current = |it: &&Lesson| {
            self.find(exercise_key(it)).is_some_and(|found| std::ptr::eq(found, *it))
        };
        self.exercises.iter().filter(is_current)
    }
}
