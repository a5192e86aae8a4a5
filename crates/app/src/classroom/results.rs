//! Collects the results of a class's hand-ins, and detects students who handed in the same run.
//!
//! A match is only a hint of copying, not a verdict: it is shown with its reason, and the teacher decides.

use super::grading::Grade;
use crate::formats::HandIn;
use crate::formats::hand_in::HandInError;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::storage::checksum;
use std::collections::{BTreeMap, BTreeSet};

/// One hand-in with its grading result.
#[derive(Clone, PartialEq, Debug)]
pub struct GradedHandIn {
    /// The student name in the hand-in, or a file name or line number if it cannot be read.
    pub source: String,
    /// The grade, or why the hand-in could not be graded.
    pub result: Result<Grade, HandInError>,
    /// The indexes of earlier hand-ins that have the same run under another name.
    pub same_run_as: Vec<usize>,
}

/// The graded hand-ins of a class, in the order in which they were received.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClassResults(pub Vec<GradedHandIn>);

impl ClassResults {
    /// Adds a result and finds the earlier hand-ins with the same run.
    pub fn add(&mut self, source: String, result: Result<Grade, HandInError>) {
        let grades = self.0.iter().enumerate();
        let same_run_as = grades.filter(|(_, other)| match (&result, &other.result) {
            (Ok(mine), Ok(theirs)) => is_same(mine, theirs),
            _ => false,
        });
        let same_run_as = same_run_as.map(|(nth, _)| nth).collect();
        self.0.push(GradedHandIn { source, result, same_run_as });
    }
    /// The indexes of all hand-ins, earlier or later, with the same run as hand-in `nth`.
    pub fn same_run_indexes(&self, nth: usize) -> Vec<usize> {
        let later =
            self.0.iter().enumerate().filter(|(_, graded)| graded.same_run_as.contains(&nth));
        self.0[nth].same_run_as.iter().copied().chain(later.map(|(other, _)| other)).collect()
    }
    /// The number of hand-ins that solve the exercise.
    pub fn solved(&self) -> usize {
        self.0.iter().filter(|graded| graded.result.as_ref().is_ok_and(Grade::is_solved)).count()
    }
}

/// Whether two students handed in the same run: both use the seed that belongs to one of them, or every action is at
/// the same microsecond.
fn is_same(mine: &Grade, theirs: &Grade) -> bool {
    let shares_seed = (mine.has_borrowed_seed || theirs.has_borrowed_seed)
        && mine.hand_in.seed == theirs.hand_in.seed;
    mine.hand_in.name != theirs.hand_in.name
        && (shares_seed || has_same_actions(&mine.hand_in, &theirs.hand_in))
}

/// Whether both hand-ins have identical actions and times. Actions taken while paused have the same time for everyone,
/// so they alone do not count.
fn has_same_actions(mine: &HandIn, theirs: &HandIn) -> bool {
    let mut works = mine.parts.iter().zip(&theirs.parts);
    is_timed(mine)
        && mine.parts.len() == theirs.parts.len()
        && works.all(|(a, b)| (a.part, &a.actions) == (b.part, &b.actions))
}

/// Whether any action was taken after simulated time had begun to advance.
fn is_timed(hand_in: &HandIn) -> bool {
    /// The time, in microseconds from its start, up to which a part counts as still paused.
    const STILL: u64 = 1_000;
    hand_in.parts.iter().flat_map(|work| &work.actions).any(|(at, _)| STILL < *at)
}

/// A checksum that is equal for hand-ins for which [`has_same_actions`] holds. `None` if all actions were taken while
/// paused.
pub(crate) fn timed_run(hand_in: &HandIn) -> Option<u64> {
    // Saved gradebooks hold this checksum, so the shape of its input must not change.
    let works: Vec<_> = hand_in.parts.iter().map(|it| (it.part, &it.actions, 0)).collect();
    is_timed(hand_in).then(|| serde_json::to_string(&works).ok().map(|json| checksum(&json)))?
}

/// An index of a [`ClassResults`], so that a new hand-in is compared only with those that can be the same run.
#[derive(Debug, Default)]
pub(crate) struct SameRuns {
    by_run: BTreeMap<u64, Vec<usize>>,
    /// By seed and by whether the seed is borrowed.
    by_seed: BTreeMap<(u64, bool), Vec<usize>>,
}

impl SameRuns {
    /// [`ClassResults::add`] in constant time, apart from the copies that it finds.
    pub(crate) fn add(
        &mut self,
        results: &mut ClassResults,
        source: String,
        result: Result<Grade, HandInError>,
    ) {
        let same_run_as =
            result.as_ref().map(|grade| self.insert(results, grade)).unwrap_or_default();
        results.0.push(GradedHandIn { source, result, same_run_as });
    }
    fn insert(&mut self, results: &ClassResults, grade: &Grade) -> Vec<usize> {
        let (run, seed) = (timed_run(&grade.hand_in), grade.hand_in.seed);
        let lists = [
            run.and_then(|run| self.by_run.get(&run)),
            self.by_seed.get(&(seed, true)),
            self.by_seed.get(&(seed, false)).filter(|_| grade.has_borrowed_seed),
        ];
        let candidates: BTreeSet<usize> = lists.into_iter().flatten().flatten().copied().gather();
        if let Some(run) = run {
            self.by_run.entry(run).or_default().push(results.0.len());
        }
        self.by_seed.entry((seed, grade.has_borrowed_seed)).or_default().push(results.0.len());
        let is_same_run =
            |nth: &usize| results.0[*nth].result.as_ref().is_ok_and(|it| is_same(grade, it));
        candidates.into_iter().filter(is_same_run).collect()
    }
}

impl Grade {
    /// The number of solved parts and the total number of parts.
    pub(crate) fn solved_parts(&self) -> (usize, usize) {
        (self.tasks.iter().filter(|task| task.is_solved()).count(), self.tasks.len())
    }
}
