//! The hand-ins of a class, each as it came out, and whose runs are the same.
//!
//! "The same" is a reason to ask, not a verdict: it is said with its reason, and the teacher judges.

use super::grade::Grade;
use crate::teach::HandIn;
use crate::teach::hand_in::Trouble;

/// A hand-in and what came of it.
#[derive(Clone, PartialEq, Debug)]
pub struct Marked {
    /// Whose it says it is; a file's name or a line's number if it cannot be read.
    pub from: String,
    /// What came of it.
    pub came: Result<Grade, Trouble>,
    /// Those before it that are the same run under another name.
    pub like: Vec<usize>,
}

/// All of them, in the order in which they came.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ClassMarks(pub Vec<Marked>);

impl ClassMarks {
    /// Adds one.
    pub fn add(&mut self, from: String, came: Result<Grade, Trouble>) {
        let grades = self.0.iter().enumerate();
        let like = grades.filter(|(_, other)| match (&came, &other.came) {
            (Ok(mine), Ok(theirs)) => is_same(mine, theirs),
            _ => false,
        });
        let like = like.map(|(nth, _)| nth).collect();
        self.0.push(Marked { from, came, like });
    }
    /// All whose run is the same as this one's, those after it, too.
    pub fn like(&self, nth: usize) -> Vec<usize> {
        let later = self.0.iter().enumerate().filter(|(_, own)| own.like.contains(&nth));
        self.0[nth].like.iter().copied().chain(later.map(|(other, _)| other)).collect()
    }
    /// How many are solved.
    pub fn solved(&self) -> usize {
        self.0.iter().filter(|own| own.came.as_ref().is_ok_and(Grade::is_solved)).count()
    }
}

/// Whether two people handed in one run: with the luck that belongs to one of them, or with every act at the same
/// moment to the microsecond.
fn is_same(mine: &Grade, theirs: &Grade) -> bool {
    let borrowed = (mine.is_borrowed || theirs.is_borrowed) && mine.hand.seed == theirs.hand.seed;
    mine.hand.name != theirs.hand.name && (borrowed || did_the_same(&mine.hand, &theirs.hand))
}

/// What is done while time stands still is done at the same moment by everybody, and says nothing by itself.
fn did_the_same(mine: &HandIn, theirs: &HandIn) -> bool {
    /// Where a part stands still until somebody does something, in microseconds.
    const STILL: u64 = 1_000;
    let acts = |hand: &HandIn| hand.works.iter().any(|work| !work.acts.is_empty());
    let works = mine.works.iter().zip(&theirs.works);
    let same = mine.works.len() == theirs.works.len()
        && works.clone().all(|(a, b)| (a.part, &a.acts) == (b.part, &b.acts));
    let moved = mine.works.iter().flat_map(|work| &work.acts).any(|(at, _)| STILL < *at);
    same && acts(mine) && (moved || works.clone().all(|(a, b)| a.at == b.at))
}
