//! A student's saved work on an exercise: one record for each exercise and name.
//!
//! Copies from other tabs are merged, so a solved part stays solved and the first prediction counts.

use super::Given;
use super::resume::solved_parts;
use crate::app::Session;
use crate::app::storage::{RecordKind, SavedRecord};
use crate::seam::storage::checksum;
use crate::teach::{HandIn, Lesson, Work};

/// The id under which Slotlab 0.1.0 saved its one attempt.
const LEGACY_ID: &str = "last";

impl SavedRecord for Given {
    const KIND: RecordKind = RecordKind::Attempt;
}

fn attempt_id(name: &str, exercise: &str) -> String {
    format!("{:x}", checksum(&format!("{exercise}\n{}", name.to_lowercase())))
}

impl Given {
    fn id(&self) -> String {
        attempt_id(&self.hand.name, &self.hand.exercise)
    }
    /// Slotlab 0.1.0 called parts solved that exceed the grader's limits. They have to be done again.
    fn unsolve_ungradable(&mut self) {
        let refused = self.hand.works.iter().filter(|work| work.check_limits(0).is_err());
        refused.for_each(|work| self.solved.retain(|part| *part != work.part));
    }
    /// Adds another copy's work. Where both have different unsolved work on a part, this copy's stays.
    fn merge(&mut self, other: Given) {
        for theirs in &other.hand.works {
            let solved = (self.has_solved(theirs.part), other.has_solved(theirs.part));
            let mine = self.hand.work_mut(theirs.part);
            let hints = mine.hints.max(theirs.hints);
            let is_further =
                mine.acts.len() < theirs.acts.len() && theirs.acts.starts_with(&mine.acts);
            if !solved.0 && (solved.1 || is_further) {
                mine.clone_from(theirs);
                self.solved.extend(solved.1.then_some(theirs.part));
            }
            mine.hints = hints;
        }
        // The other copy was saved first, so its predictions were made first.
        let later = std::mem::replace(&mut self.hand.guesses, other.hand.guesses);
        later.into_iter().for_each(|(part, choice)| self.hand.guess(part, choice));
        self.part = self.part.max(other.part);
        self.was_at_end |= other.was_at_end;
        self.micros = self.micros.max(other.micros);
        self.hand.seconds = self.hand.seconds.max(other.hand.seconds);
    }
}

impl Session {
    /// Whether this student has saved work on any version of the exercise.
    pub(crate) fn has_attempt(&self, name: &str, exercise: &Lesson) -> bool {
        let copies = self.storage.copies(RecordKind::Attempt);
        exercise.versions().map(|digest| attempt_id(name, digest)).any(|id| {
            self.class.legacy_attempts.contains(&id) || copies.iter().any(|copy| copy.id == id)
        })
    }
    /// Reads whose the attempts of Slotlab 0.1.0 are, for [`Session::has_attempt`].
    pub(crate) fn find_legacy_attempts(&mut self) {
        let copies = self.storage.copies(RecordKind::Attempt).into_iter();
        let legacy = copies.filter(|copy| copy.id == LEGACY_ID);
        let read = legacy.filter_map(|copy| self.storage.read::<Given>(&copy.key));
        self.class.legacy_attempts = read.map(|given| given.id()).collect();
    }
    /// The saved work of this student on an exercise.
    pub(crate) fn saved_attempt(&mut self, name: &str, exercise: &Lesson) -> Option<Given> {
        self.merged_attempt(name, &exercise.digest).or_else(|| self.migrate_attempt(name, exercise))
    }
    /// Copies the work on the latest earlier version of a corrected exercise. The new checks decide what is solved.
    fn migrate_attempt(&mut self, name: &str, exercise: &Lesson) -> Option<Given> {
        let versions: Vec<&str> = exercise.replaces().collect();
        let earlier = versions.into_iter().rev().find_map(|it| self.merged_attempt(name, it))?;
        let hand = HandIn { exercise: exercise.digest.clone(), ..earlier.hand };
        let solved = solved_parts(exercise, &hand).ok()?;
        let part = earlier.part.min(exercise.parts.len() - 1);
        let given = Given { text: exercise.text.clone(), hand, part, solved, ..earlier };
        self.save_copy(&given.id(), &given, &[]);
        Some(given)
    }
    fn merged_attempt(&mut self, name: &str, digest: &str) -> Option<Given> {
        let copies = self.attempt_copies(&attempt_id(name, digest)).into_iter().rev();
        copies.map(|(_, given)| given).reduce(|mut newer, older| {
            newer.merge(older);
            newer
        })
    }
    /// Saves the work on the open exercise, merged with what other tabs have saved.
    pub(crate) fn keep_given(&mut self) {
        self.note_work(false);
        let Some(mut given) = self.given().cloned() else { return };
        given.unsolve_ungradable();
        let (id, mut replaced) = (given.id(), Vec::new());
        // The oldest is merged last, so that its predictions count.
        for (key, other) in self.attempt_copies(&id).into_iter().rev() {
            if !self.storage.is_own(&key) {
                given.merge(other);
            }
            replaced.push(key);
        }
        self.save_copy(&id, &given, &replaced);
        if let Some(open) = self.given_mut() {
            *open = Given { part: open.part, ..given };
        }
    }
    /// Slotlab 0.1.0 saved one attempt under the id `last`, so the content says whose a copy is.
    fn attempt_copies(&mut self, id: &str) -> Vec<(String, Given)> {
        let copies = self.storage.copies(RecordKind::Attempt).into_iter();
        let copies = copies.filter(|copy| copy.id == id || copy.id == LEGACY_ID);
        let read = copies.filter_map(|copy| {
            let mut given: Given = self.storage.read(&copy.key)?;
            given.unsolve_ungradable();
            Some((copy.key, given))
        });
        read.filter(|(_, given)| given.id() == id).collect()
    }

    /// Replays saved work in the part that has just begun.
    pub(crate) fn resume_part(&mut self, work: &Work) -> Option<()> {
        let at = self.class.at.as_mut().filter(|at| at.part == work.part)?;
        at.hints = work.hints;
        let (begin, run) = (at.begin()?, self.run.as_mut()?);
        if work.acts.is_empty() || work.validate(run.world().spec(), 0).is_err() {
            return None;
        }
        for (at, action) in &work.acts {
            run.seek(begin.at.plus_micros(*at));
            if run.repeat(action).is_err() {
                break;
            }
        }
        run.seek(begin.at.plus_micros(work.at));
        run.repeated();
        self.playback.director.follow(0, run.beats());
        self.lens.follow(run.world().now());
        Some(())
    }
}
