//! The result of replaying a hand-in.

use crate::formats::course::LessonRef;
use crate::formats::{Exercise, HandIn, Lesson, PartError};
use serde::{Deserialize, Serialize};

/// The result of grading one hand-in.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Grade {
    /// The hand-in that was graded.
    #[serde(rename = "hand")]
    pub hand_in: HandIn,
    /// The result of each part that has an exercise.
    pub tasks: Vec<TaskResult>,
    /// The result of each prediction question.
    #[serde(rename = "guesses")]
    pub predictions: Vec<PredictionResult>,
    /// Whether the run's seed belongs to a different student name, which suggests copied work.
    #[serde(rename = "is_borrowed")]
    pub has_borrowed_seed: bool,
}

/// The result of replaying one exercise part.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TaskResult {
    /// The index of the part in the lesson.
    pub part: usize,
    /// Whether each goal is reached, followed by whether each graded question is answered correctly. The budget, the
    /// limits of a design and its failure tests follow, if the task has them.
    pub goals: Vec<bool>,
    /// Whether each rule (a condition that must stay true) holds.
    pub rules: Vec<bool>,
    /// A short description of each action that the student took.
    #[serde(rename = "way")]
    pub actions: Vec<String>,
    /// The first command that was rejected or action that broke a rule.
    #[serde(rename = "wrong")]
    pub mistake: Option<TaskMistake>,
    /// The simulated time that the part took, in microseconds.
    #[serde(rename = "took")]
    pub duration_us: u64,
    /// Whether the replay reached the same state that the student saw; `None` if that is not known.
    #[serde(rename = "same")]
    pub matches_recording: Option<bool>,
    /// A link for watching the replayed run.
    pub link: String,
    /// Why the part could not be graded. With an error, no goal is reached and `actions` and `link` are empty.
    #[serde(default)]
    pub error: Option<PartError>,
}

/// A student's mistake in an exercise part.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TaskMistake {
    /// A command that was rejected, and its error message.
    Refused(String, String),
    /// An action that broke a rule, and the index of that rule.
    #[serde(rename = "Broke")]
    BrokenRule(String, usize),
}

/// A student's prediction together with the actual outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PredictionResult {
    /// The index of the part in the lesson.
    pub part: usize,
    /// The index of the choice that the student predicted, if any.
    #[serde(rename = "guess")]
    pub predicted: Option<usize>,
    /// The index of the choice that came true in this run.
    #[serde(rename = "happened")]
    pub outcome: Option<usize>,
}

impl TaskResult {
    /// Whether there are goals, all of them are reached and all rules hold.
    pub fn is_solved(&self) -> bool {
        !self.goals.is_empty() && self.goals.iter().chain(&self.rules).all(|holds| *holds)
    }
    /// Why this part could not be graded. A refused part is not solved.
    pub fn refusal(&self) -> Option<PartError> {
        self.error
    }
    /// The result of a part that was not replayed, because it has no work or was refused.
    pub(super) fn unplayed(
        lesson: &Lesson,
        part: usize,
        exercise: &Exercise,
        error: Option<PartError>,
    ) -> TaskResult {
        let goals = lesson.goal_texts(part).len() + lesson.parts[part].conditions().count();
        let (goals, rules) = (vec![false; goals], vec![true; exercise.rules.len()]);
        TaskResult { part, goals, rules, error, ..TaskResult::default() }
    }
}

impl Grade {
    /// Whether every part is solved. Steps of the course without an exercise only ask for their predictions.
    pub fn is_solved(&self) -> bool {
        let has_predicted = LessonRef::decode(&self.hand_in.exercise).parts.is_some()
            && self.predictions.iter().all(|it| it.predicted.is_some());
        (!self.tasks.is_empty() || has_predicted) && self.tasks.iter().all(TaskResult::is_solved)
    }
    /// The indexes of the solved parts.
    pub(crate) fn solved(&self) -> Vec<usize> {
        self.tasks.iter().filter(|task| task.is_solved()).map(|task| task.part).collect()
    }
    /// How many hints were opened.
    pub fn hints(&self) -> usize {
        self.hand_in.parts.iter().map(|work| work.hints).fold(0, usize::saturating_add)
    }
    /// The first mistake in any part.
    pub fn first_mistake(&self) -> Option<&TaskMistake> {
        self.tasks.iter().find_map(|task| task.mistake.as_ref())
    }
}
