//! Saves and merges students' attempts. There is one record for each exercise and name, and for an individual exercise
//! also for each assignment.
//!
//! Copies from other tabs are merged, so a solved part stays solved, and the best score and the first prediction count.

use super::StudentAttempt;
use crate::formats::Lesson;
use crate::labs::storage::{RecordKind, SavedRecord, data, legacy};
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use slotlab_ui_protocol::storage::checksum;
use std::cmp::Reverse;

impl SavedRecord for StudentAttempt {
    const KIND: RecordKind = RecordKind::Attempt;

    /// Version 1 has no recorded answers.
    fn read_older(_version: u32, text: &str) -> serde_json::Result<StudentAttempt> {
        data(text)
    }
    fn is_valuable(&self) -> bool {
        0 < self.part || !self.solved.is_empty()
    }
}

fn attempt_id(name: &str, exercise: &str, variant: &str) -> String {
    format!("{:x}", checksum(&format!("{exercise}{variant}\n{}", name.to_lowercase())))
}

impl StudentAttempt {
    pub(crate) fn id(&self) -> String {
        attempt_id(&self.hand_in.name, &self.hand_in.exercise, &self.log.variant)
    }
    /// Marks parts that exceed the grader's limits as unsolved. Slotlab 0.1.0 saved such parts as solved.
    fn unsolve_ungradable(&mut self) {
        let refused = self.hand_in.parts.iter().filter(|work| work.check_limits(0).is_err());
        refused.for_each(|work| self.solved.retain(|part| *part != work.part));
    }
    /// Orders copies of a part whose actions cannot be compared, because one omits them.
    fn rank(&self, part: usize) -> (usize, Reverse<Option<u64>>, bool) {
        let goals = if self.has_solved(part) { usize::MAX } else { self.points.of(part).goals };
        (goals, Reverse(self.scores.get(&part).copied()), !self.log.omitted.actions.contains(&part))
    }
    /// Adds a browser's copy to that of a server, whose answers and predictions count first.
    pub(crate) fn merge_local(&mut self, mut local: StudentAttempt) {
        std::mem::swap(&mut self.log.answers, &mut local.log.answers);
        std::mem::swap(&mut self.hand_in.guesses, &mut local.hand_in.guesses);
        self.merge(local);
    }
    /// Adds another copy's work. Where both have different unsolved work on a part, this copy's stays.
    fn merge(&mut self, other: StudentAttempt) {
        for theirs in &other.hand_in.parts {
            let solved = (self.has_solved(theirs.part), other.has_solved(theirs.part));
            let ranks = (self.rank(theirs.part), other.rank(theirs.part));
            let omits = [&*self, &other].map(|it| it.log.omitted.actions.contains(&theirs.part));
            let mine = self.hand_in.work_mut(theirs.part);
            let hints = mine.hints.max(theirs.hints);
            let is_further = mine.actions.len() < theirs.actions.len()
                && theirs.actions.starts_with(&mine.actions);
            let score = other.scores.get(&theirs.part);
            let is_better = score.is_some() && score < self.scores.get(&theirs.part);
            let earns_more = !mine.actions.starts_with(&theirs.actions)
                && self.points.of(theirs.part).goals < other.points.of(theirs.part).goals;
            let takes_theirs = match omits {
                [false, false] => is_better || !solved.0 && (solved.1 || is_further || earns_more),
                _ => ranks.0 < ranks.1 || mine.actions.is_empty() && ranks.0.0 == 0,
            };
            if takes_theirs {
                self.log.omitted.set_actions(theirs.part, omits[1]);
                mine.clone_from(theirs);
                self.points.parts.extend(other.points.parts.get_key_value(&theirs.part));
                self.solved.extend((solved.1 && !solved.0).then_some(theirs.part));
                self.scores.extend(score.map(|it| (theirs.part, *it)));
            }
            mine.hints = hints;
            if let Some(earned) = other.points.parts.get(&theirs.part) {
                let own_points = self.points.parts.entry(theirs.part).or_insert(*earned);
                own_points.answers = own_points.answers.max(earned.answers);
            }
        }
        // The other copy was saved first, so its predictions were made first.
        let later_guesses = std::mem::replace(&mut self.hand_in.guesses, other.hand_in.guesses);
        later_guesses.into_iter().for_each(|(part, choice)| self.hand_in.guess(part, choice));
        let verdicts = [&other.long_answers[..], &other.log.omitted.answers[..]].concat();
        self.log.merge(other.log);
        self.add_verdicts(verdicts);
        for draft in other.drafts {
            if self.draft(draft.0).is_none() {
                self.drafts.push(draft);
            }
        }
        self.part = self.part.max(other.part);
        self.was_at_end |= other.was_at_end;
        self.time_spent_us = self.time_spent_us.max(other.time_spent_us);
        self.hand_in.seconds = self.hand_in.seconds.max(other.hand_in.seconds);
    }
}

impl LessonState<'_> {
    /// Whether this student has saved work on any version of the exercise.
    pub(crate) fn has_attempt(self, name: &str, exercise: &Lesson) -> bool {
        let copies = self.storage.copies(RecordKind::Attempt);
        let assignment =
            self.lessons.assignment.as_ref().filter(|_| self.lessons.offered.is_none());
        let variant = assignment.map(|it| it.variant(exercise)).unwrap_or_default();
        exercise.versions().map(|digest| attempt_id(name, digest, &variant)).any(|id| {
            self.lessons.legacy_attempts.contains(&id) || copies.iter().any(|copy| copy.id == id)
        })
    }
}

impl LessonHandler<'_> {
    /// Finds the record IDs of the attempts that Slotlab 0.1.0 saved, for [`LessonState::has_attempt`].
    pub(crate) fn find_legacy_attempts(&mut self) {
        let copies = self.storage.copies(RecordKind::Attempt).into_iter();
        let legacy = copies.filter(|copy| copy.id == legacy::ATTEMPT_ID);
        let attempts = legacy.filter_map(|copy| self.storage.read::<StudentAttempt>(&copy.key));
        self.lessons.legacy_attempts = attempts.map(|attempt| attempt.id()).collect();
    }

    /// All saved copies of a student's attempt at an exercise, merged into one. `None` if there are none.
    pub(crate) fn merged_attempt(
        &mut self,
        name: &str,
        digest: &str,
        variant: &str,
    ) -> Option<StudentAttempt> {
        let copies = self.attempt_copies(&attempt_id(name, digest, variant)).into_iter().rev();
        copies.map(|(_, attempt)| attempt).reduce(|mut newer, older| {
            newer.merge(older);
            newer
        })
    }

    /// Saves the work on the open exercise, merged with what other tabs have saved.
    pub(crate) fn save_attempt(&mut self) {
        self.record_work();
        let Some(mut attempt) = self.lesson_state().open_attempt().cloned() else { return };
        attempt.unsolve_ungradable();
        let (id, mut replaced) = (attempt.id(), Vec::new());
        // The oldest is merged last, so that its predictions count.
        for (key, other) in self.attempt_copies(&id).into_iter().rev() {
            if !self.storage.is_own(&key) {
                attempt.merge(other);
            }
            replaced.push(key);
        }
        self.records().save_copy(&id, &attempt, &replaced);
        if let Some(open) = self.attempt_mut() {
            *open = StudentAttempt { part: open.part, ..attempt };
        }
    }

    /// Reads all saved copies of an attempt, with their storage keys. Slotlab 0.1.0 saved one attempt under the ID
    /// `last`, so copies are matched by their content.
    fn attempt_copies(&mut self, id: &str) -> Vec<(String, StudentAttempt)> {
        let copies = self.storage.copies(RecordKind::Attempt).into_iter();
        let copies = copies.filter(|copy| copy.id == id || copy.id == legacy::ATTEMPT_ID);
        let attempts = copies.filter_map(|copy| {
            let mut attempt: StudentAttempt = self.storage.read(&copy.key)?;
            attempt.unsolve_ungradable();
            Some((copy.key, attempt))
        });
        attempts.filter(|(_, attempt)| attempt.id() == id).collect()
    }
}
