//! Hand-ins that wait for their marks. Other threads may grade copies of them.
//!
//! Invariants: marks come in the order of the hand-ins, whoever was quicker; nothing waits for a copy to come back, for
//! when all else is done it is graded here as well.

use super::grade::{Grade, Grading};
use super::marks::ClassMarks;
use crate::teach::hand_in::Trouble;
use crate::teach::{HandIn, Lesson, OWN, read};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// What is not among the marks yet.
#[derive(Debug, Default)]
pub(in crate::session) struct Pile {
    papers: VecDeque<Paper>,
    /// How many there ever were: what comes back for a pile that was cleared finds no paper.
    numbered: u64,
    /// The one that is played here, by its number.
    playing: Option<(u64, Box<Grading>)>,
}

#[derive(Debug)]
struct Paper {
    number: u64,
    /// Whose it says it is, or where it came from.
    from: String,
    hand: Option<HandIn>,
    /// Whether somebody has begun with it, here or elsewhere.
    is_taken: bool,
    came: Option<Result<Grade, Trouble>>,
}

/// All that another thread needs to grade a hand-in.
#[derive(Debug, Serialize, Deserialize)]
pub struct LentPaper {
    number: u64,
    /// The exercise's file.
    exercise: String,
    hand: HandIn,
}

/// What came of it there.
#[derive(Debug, Serialize, Deserialize)]
pub struct GradedPaper {
    number: u64,
    came: Result<Grade, Trouble>,
}

/// Events that are played before somebody looks at the clock again.
const PIECE: u64 = 1_500;
/// So many are graded before another thread has started.
const FEW: usize = 6;

impl LentPaper {
    /// Plays it to its end.
    pub fn grade(self) -> GradedPaper {
        let exercise = read(OWN, &self.exercise).expect("it was read before it was lent");
        GradedPaper { number: self.number, came: Grading::new(&exercise, self.hand).finish(PIECE) }
    }
}

impl Pile {
    pub(in crate::session) fn len(&self) -> usize {
        self.papers.len()
    }
    /// The digest of the exercise that the first hand-in is for.
    pub(in crate::session) fn exercise(&self) -> Option<&str> {
        self.papers.iter().find_map(|paper| Some(paper.hand.as_ref()?.exercise.as_str()))
    }
    /// Adds a hand-in, or why what came `from` there is none.
    pub(in crate::session) fn add(&mut self, from: String, hand: Result<HandIn, Trouble>) {
        let (from, hand, came) = match hand {
            Ok(hand) => (hand.name.clone(), Some(hand), None),
            Err(trouble) => (from, None, Some(Err(trouble))),
        };
        self.numbered += 1;
        self.papers.push_back(Paper {
            number: self.numbered,
            from,
            is_taken: hand.is_none(),
            hand,
            came,
        });
    }
    pub(in crate::session) fn clear(&mut self) {
        *self = Pile { numbered: self.numbered, ..Pile::default() };
    }

    /// Plays a piece of what is next, and gives `marks` what is finished.
    pub(in crate::session) fn go_on(&mut self, exercise: &Lesson, marks: &mut ClassMarks) {
        if let Some((number, grading)) = &mut self.playing {
            let number = *number;
            if let Some(came) = grading.go_on(PIECE) {
                self.take_back(GradedPaper { number, came });
            }
        } else if let Some((number, hand)) = self.take() {
            self.playing = Some((number, Box::new(Grading::new(exercise, hand))));
        }
        while let Some(came) = self.papers.front_mut().and_then(|paper| paper.came.take())
            && let Some(paper) = self.papers.pop_front()
        {
            marks.add(paper.from, came);
        }
    }
    pub(in crate::session) fn lend(&mut self, exercise: &Lesson) -> Option<LentPaper> {
        self.papers.iter().filter(|paper| !paper.is_taken).nth(FEW)?;
        let (number, hand) = self.take()?;
        Some(LentPaper { number, exercise: exercise.text.clone(), hand })
    }
    pub(in crate::session) fn take_back(&mut self, GradedPaper { number, came }: GradedPaper) {
        self.playing.take_if(|(own, _)| *own == number);
        if let Some(paper) = self.papers.iter_mut().find(|paper| paper.number == number) {
            paper.came = Some(came);
        }
    }
    /// The first that nobody has; else the first that has not come back.
    fn take(&mut self) -> Option<(u64, HandIn)> {
        let open = self.papers.iter_mut().filter(|paper| paper.came.is_none());
        let paper = open.min_by_key(|paper| paper.is_taken)?;
        paper.is_taken = true;
        Some((paper.number, paper.hand.clone()?))
    }
}
