//! Grades the recorded answers of a hand-in, part by part.

use super::grade::{Grade, TaskResult};
use crate::formats::points::{AttemptPoints, PartPoints, Points, exercise_score};
use crate::formats::{AnswerLog, AnswerValue, HandIn, Lesson, RecordedAnswer, Task};
use crate::lessons::PartStart;
use crate::simulation::run::Run;
use serde::{Deserialize, Serialize};

/// The findings of grading besides the score: answers, opened solutions and the times of mistakes.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct GradeDetails {
    /// The assignment for which the student's individual values were generated.
    pub variant: String,
    /// See [`AnswerLog::attempt_id`].
    #[serde(default)]
    #[serde(rename = "draw")]
    pub(crate) scorm_attempt: String,
    /// Every answer, by part and then in the order in which they were given.
    pub answers: Vec<GradedAnswer>,
    /// The parts whose solution was opened.
    pub solutions: Vec<usize>,
    /// Each part with a refused command or a broken rule, and the microseconds from its start to that action.
    pub mistakes: Vec<(usize, u64)>,
    /// Each solved part that has a `score` block, and its score. Lower is better.
    #[serde(default)]
    pub scores: Vec<(usize, u64)>,
    #[serde(default)]
    pub(crate) points: AttemptPoints,
    /// See [`AnswerLog::has_points`].
    #[serde(default)]
    pub(crate) needs_assignment: bool,
}

/// An answer with its verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct GradedAnswer {
    /// The index of its part.
    pub part: usize,
    /// The student's answer.
    pub response: AnswerValue,
    /// The right answer; None if no choice of a prediction happened.
    pub expected: Option<AnswerValue>,
    /// Whether the answer is right.
    pub is_right: bool,
    /// The normalized form of a typed answer, so that different spellings compare equal.
    #[serde(default)]
    #[serde(rename = "named")]
    pub(crate) normalized: Option<String>,
    /// The simulated microseconds since the part began.
    pub at: u64,
}

impl GradeDetails {
    pub(super) fn new(lesson: &Lesson, hand_in: &HandIn, log: &AnswerLog) -> GradeDetails {
        let was_opened = |part: &usize| match &lesson.parts[*part].task {
            // Hand-ins without a log count the solution as the last hint.
            Task::Exercise(exercise) if log.is_empty() && !exercise.solution.is_empty() => {
                let hints = exercise.hints_before_solution();
                hand_in.parts.iter().any(|work| work.part == *part && hints < work.hints)
            }
            _ => log.solutions.contains(part),
        };
        let solutions = lesson.steps().filter(was_opened).collect();
        let (variant, needs_assignment) = (log.variant.clone(), log.has_points);
        GradeDetails {
            variant,
            scorm_attempt: log.attempt_id.clone(),
            solutions,
            needs_assignment,
            ..GradeDetails::default()
        }
    }

    /// Records the partial points that an unsolved part has earned at the end of its replay.
    pub(super) fn add_points(
        &mut self,
        lesson: &Lesson,
        result: &TaskResult,
        (run, begin): (&Run, PartStart),
        survives: bool,
    ) {
        let Task::Exercise(exercise) = &lesson.parts[result.part].task else { return };
        if !result.is_solved() {
            let answers = result.goals.iter().skip(exercise.goals.len());
            let answers =
                answers.take(lesson.questions(result.part).len()).filter(|it| **it).count();
            let known = PartPoints { answers, survives, ..PartPoints::default() };
            let points = self.points.assess((lesson, result.part), run, begin, known);
            self.points.parts.insert(result.part, points);
        }
    }

    /// The exercise's score in an assignment with points.
    pub(crate) fn total_points(&self, lesson: &Lesson, grade: &Grade) -> Points {
        exercise_score(lesson, &grade.solved(), Some(&self.points))
    }

    /// Grades the answers to a question with `choices` choices. `kind` converts a choice's index into an answer.
    pub(super) fn add_choices<'a>(
        &mut self,
        answers: impl Iterator<Item = &'a RecordedAnswer>,
        kind: fn(usize) -> AnswerValue,
        choices: usize,
        right: Option<usize>,
    ) {
        let expected = right.map(kind);
        for answer in answers.filter(|it| (0..choices).any(|choice| kind(choice) == it.response)) {
            self.add(answer, expected.clone(), expected.as_ref() == Some(&answer.response));
        }
    }

    fn add(&mut self, answer: &RecordedAnswer, expected: Option<AnswerValue>, is_right: bool) {
        let RecordedAnswer { part, response, at } = answer.clone();
        self.answers.push(GradedAnswer {
            part,
            response,
            expected,
            is_right,
            normalized: None,
            at,
        });
    }
}
