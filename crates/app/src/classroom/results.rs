//! Collects the results of a class's hand-ins, and detects students who handed in the same run.
//!
//! A match is only a hint of copying, not a verdict: it is shown with its reason, and the teacher decides.

use super::grading::Grade;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::storage::checksum;
use crate::formats::HandIn;
use crate::formats::hand_in::HandInError;
use std::collections::{BTreeMap, BTreeSet};

/// One hand-in with its grading result.
#[derive(Clone, PartialEq, Debug)]
pub struct GradedHandIn {
    /// The student name in the hand-in, or a file name or line number if it cannot be read.
    pub from: String,
    /// The grade, or why the hand-in could not be graded.
    pub came: Result<Grade, HandInError>,
    /// The indexes of earlier hand-ins that have the same run under another name.
    pub like: Vec<usize>,
}

/// The graded hand-ins of a class, in the order in which they were received.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClassMarks(pub Vec<GradedHandIn>);

impl ClassMarks {
    /// Adds a result and finds the earlier hand-ins with the same run.
    pub fn add(&mut self, from: String, came: Result<Grade, HandInError>) {
        let grades = self.0.iter().enumerate();
        let like = grades.filter(|(_, other)| match (&came, &other.came) {
            (Ok(mine), Ok(theirs)) => is_same(mine, theirs),
            _ => false,
        });
        let like = like.map(|(nth, _)| nth).collect();
        self.0.push(GradedHandIn { from, came, like });
    }
    /// The indexes of all hand-ins, earlier or later, with the same run as hand-in `nth`.
    pub fn like(&self, nth: usize) -> Vec<usize> {
        let later = self.0.iter().enumerate().filter(|(_, own)| own.like.contains(&nth));
        self.0[nth].like.iter().copied().chain(later.map(|(other, _)| other)).collect()
    }
    /// The number of hand-ins that solve the exercise.
    pub fn solved(&self) -> usize {
        self.0.iter().filter(|own| own.came.as_ref().is_ok_and(Grade::is_solved)).count()
    }
}

/// Whether two students handed in the same run: both use the seed that belongs to one of them, or every action is at
/// the same microsecond.
fn is_same(mine: &Grade, theirs: &Grade) -> bool {
    let borrowed = (mine.is_borrowed || theirs.is_borrowed) && mine.hand.seed == theirs.hand.seed;
    mine.hand.name != theirs.hand.name && (borrowed || did_the_same(&mine.hand, &theirs.hand))
}

/// Whether both hand-ins have identical actions and times. Actions taken while paused have the same time for everyone,
/// so they alone do not count.
fn did_the_same(mine: &HandIn, theirs: &HandIn) -> bool {
    let mut works = mine.works.iter().zip(&theirs.works);
    is_timed(mine)
        && mine.works.len() == theirs.works.len()
        && works.all(|(a, b)| (a.part, &a.acts) == (b.part, &b.acts))
}

/// Whether any action was taken after simulated time had begun to advance.
fn is_timed(hand: &HandIn) -> bool {
    /// The time, in microseconds from its start, up to which a part counts as still paused.
    const STILL: u64 = 1_000;
    hand.works.iter().flat_map(|work| &work.acts).any(|(at, _)| STILL < *at)
}

/// A checksum that is equal for hand-ins for which [`did_the_same`] holds. `None` if all actions were taken while
/// paused.
pub(crate) fn timed_run(hand: &HandIn) -> Option<u64> {
    // Saved gradebooks hold this checksum, so the shape of its input must not change.
    let works: Vec<_> = hand.works.iter().map(|it| (it.part, &it.acts, 0)).collect();
    is_timed(hand).then(|| serde_json::to_string(&works).ok().map(|json| checksum(&json)))?
}

/// An index of a [`ClassMarks`], so that a new hand-in is compared only with those that can be the same run.
#[derive(Debug, Default)]
pub(crate) struct SameRuns {
    by_run: BTreeMap<u64, Vec<usize>>,
    /// By seed and by whether the seed is borrowed.
    by_seed: BTreeMap<(u64, bool), Vec<usize>>,
}

impl SameRuns {
    /// [`ClassMarks::add`] in constant time, apart from the copies that it finds.
    pub(crate) fn add(
        &mut self,
        marks: &mut ClassMarks,
        from: String,
        came: Result<Grade, HandInError>,
    ) {
        let like = came.as_ref().map(|grade| self.insert(marks, grade)).unwrap_or_default();
        marks.0.push(GradedHandIn { from, came, like });
    }
    fn insert(&mut self, marks: &ClassMarks, grade: &Grade) -> Vec<usize> {
        let (run, seed) = (timed_run(&grade.hand), grade.hand.seed);
        let lists = [
            run.and_then(|run| self.by_run.get(&run)),
            self.by_seed.get(&(seed, true)),
            self.by_seed.get(&(seed, false)).filter(|_| grade.is_borrowed),
        ];
        let candidates: BTreeSet<usize> = lists.into_iter().flatten().flatten().copied().gather();
        if let Some(run) = run {
            self.by_run.entry(run).or_default().push(marks.0.len());
        }
        self.by_seed.entry((seed, grade.is_borrowed)).or_default().push(marks.0.len());
        let is_like = |nth: &usize| marks.0[*nth].came.as_ref().is_ok_and(|it| is_same(grade, it));
        candidates.into_iter().filter(is_like).collect()
    }
}

impl Grade {
    /// The number of solved parts and the total number of parts.
    pub(crate) fn solved_parts(&self) -> (usize, usize) {
        (self.tasks.iter().filter(|task| task.is_solved()).count(), self.tasks.len())
    }
}
