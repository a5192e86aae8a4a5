//! The mistakes and opened solutions of a hand-in. They are saved with its score, so listing them needs no replay.
//! Field and variant names are part of the saved gradebook.

use super::queue::job_key;
use super::{GradebookEntry, Grader};
use crate::classroom::grading::{Grade, GradeDetails, TaskMistake, TaskResult};
use crate::formats::hand_in::MAX_PART_US;
use crate::formats::{AnswerValue, Lesson, Task};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::order::Arrange;

/// The length at which commands and errors are truncated, because the browser's storage is small.
const MAX_QUOTE_CHARS: usize = 160;

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct HandInFindings {
    /// The assignment for which the student's individual values were generated.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) variant: String,
    /// The SCORM attempt for which they were generated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[serde(rename = "draw")]
    pub(crate) scorm_attempt: String,
    /// The parts whose solution was opened.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) solutions: Vec<usize>,
    /// Ordered by part and time.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) mistakes: Vec<StudentMistake>,
    /// See [`GradeDetails::scores`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) scores: Vec<(usize, u64)>,
    /// The points earned and possible. None in a score from a gradebook before version 3.
    pub(crate) points: Option<(usize, usize)>,
    /// See `AnswerLog::has_points`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) needs_assignment: bool,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct StudentMistake {
    pub(crate) part: usize,
    /// In microseconds since the part began.
    pub(crate) at: u64,
    pub(crate) kind: MistakeKind,
    /// The normalized form of a typed answer, so that different spellings compare equal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "named")]
    pub(crate) normalized: Option<String>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum MistakeKind {
    Answer(AnswerValue),
    Refused {
        command: String,
        error: String,
    },
    BrokenRule {
        action: String,
        rule: usize,
    },
    /// The first goal that the student's actions did not reach.
    UnmetGoal(usize),
}

impl MistakeKind {
    /// Whether the mistake is in a graded task. Predictions and `why` questions do not affect the score.
    pub(crate) fn is_in_task(&self) -> bool {
        !matches!(self, MistakeKind::Answer(AnswerValue::Prediction(_) | AnswerValue::Why(_)))
    }
}

impl HandInFindings {
    pub(crate) fn new(exercise: &Lesson, grade: &Grade, details: &GradeDetails) -> HandInFindings {
        let wrong = details.answers.iter().filter(|it| !it.is_right && it.expected.is_some());
        let answers = wrong.map(|it| StudentMistake {
            part: it.part,
            at: it.at.min(MAX_PART_US),
            kind: MistakeKind::Answer(it.response.clone()),
            normalized: it.normalized.clone(),
        });
        let actions = grade.tasks.iter().filter_map(|task| wrong_action(task, details));
        let goals = grade.tasks.iter().filter_map(|task| unmet_goal(task, exercise));
        let mut mistakes: Vec<_> = answers.chain(actions).chain(goals).collect();
        mistakes.arrange_by(|it| (it.part, it.at));
        HandInFindings {
            variant: details.variant.clone(),
            scorm_attempt: details.scorm_attempt.clone(),
            solutions: details.solutions.clone(),
            mistakes,
            scores: details.scores.clone(),
            points: Some(details.total_points(exercise, grade)),
            needs_assignment: details.needs_assignment,
        }
    }

    pub(crate) fn first_mistake(&self, part: usize) -> Option<&StudentMistake> {
        self.mistakes.iter().find(|it| it.part == part && it.kind.is_in_task())
    }
}

fn wrong_action(task: &TaskResult, details: &GradeDetails) -> Option<StudentMistake> {
    let &(part, at) = details.mistakes.iter().find(|it| it.0 == task.part)?;
    let kind = match task.mistake.as_ref()? {
        TaskMistake::Refused(command, error) => {
            MistakeKind::Refused { command: excerpt(command), error: excerpt(error) }
        }
        TaskMistake::BrokenRule(action, rule) => {
            MistakeKind::BrokenRule { action: excerpt(action), rule: *rule }
        }
    };
    Some(StudentMistake { part, at, kind, normalized: None })
}

fn unmet_goal(task: &TaskResult, exercise: &Lesson) -> Option<StudentMistake> {
    let Task::Exercise(definition) = &exercise.parts.get(task.part)?.task else { return None };
    let goal = task.goals.iter().take(definition.goals.len()).position(|holds| !holds)?;
    let kind = MistakeKind::UnmetGoal(goal);
    (!task.actions.is_empty()).then_some(StudentMistake {
        part: task.part,
        at: task.duration_us,
        kind,
        normalized: None,
    })
}

/// The start of a text, in one line.
pub(crate) fn excerpt(text: &str) -> String {
    let more = text.chars().nth(MAX_QUOTE_CHARS).map(|_| '…');
    text.replace(char::is_control, " ").chars().take(MAX_QUOTE_CHARS).chain(more).collect()
}

impl Grader {
    pub(crate) fn findings<'a>(&self, entry: &'a GradebookEntry) -> Option<&'a HandInFindings> {
        self.score(entry)?.findings.as_ref()
    }

    /// The hand-in and the part whose replay gave this run link.
    pub(crate) fn origin_of(&self, link: &str) -> Option<(&GradebookEntry, usize)> {
        self.book.entries.iter().find_map(|entry| {
            let graded = self.grades.get(&job_key(entry.id, self.column(&entry.exercise)))?;
            let task = graded.result.as_ref().ok()?.tasks.iter().find(|task| task.link == link)?;
            Some((entry, task.part))
        })
    }
}
