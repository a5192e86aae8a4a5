//! The score of an exercise and of an assignment, for the gradebook, feedback, the student's page and SCORM.
//!
//! An assignment of version 3 gives a point for each goal and question. Elsewhere only solved tasks count.

use super::{Lesson, Part, Task};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, text};
use std::collections::BTreeMap;

/// The earned points and the possible points.
pub(crate) type Points = (usize, usize);

/// The progress on an unsolved part, for partial credit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PartPoints {
    pub(crate) goals: usize,
    pub(crate) answers: usize,
    pub(crate) breaks_rule: bool,
    /// Whether the work has passed the part's failure test.
    pub(crate) survives: bool,
}

/// The partial credit of an attempt, by the index of the part. Field names are part of a saved attempt.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct AttemptPoints {
    pub(crate) parts: BTreeMap<usize, PartPoints>,
    /// Which goals and conditions hold without any action. A cache, because finding out takes a simulation.
    #[serde(rename = "unaided")]
    pub(crate) initially_met: BTreeMap<usize, Vec<bool>>,
}

impl PartPoints {
    pub(crate) fn earned(self) -> usize {
        if self.breaks_rule { 0 } else { self.goals.saturating_add(self.answers) }
    }
}

impl AttemptPoints {
    pub(crate) fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }

    pub(crate) fn of(&self, part: usize) -> PartPoints {
        self.parts.get(&part).copied().unwrap_or_default()
    }

    pub(crate) fn in_part(&self, lesson: &Lesson, part: usize, is_solved: bool) -> Points {
        let possible = lesson.parts.get(part).map_or(0, |it| it.goal_points() + it.questions.len());
        // Only a solved part has all its points.
        let partial = self.of(part).earned().min(possible.saturating_sub(1));
        (if is_solved { possible } else { partial }, possible)
    }
}

impl Part {
    /// A task without goals has one point for its budget, design limits and failures.
    pub(crate) fn goal_points(&self) -> usize {
        let Task::Exercise(exercise) = &self.task else { return 0 };
        exercise.goals.len().max(usize::from(self.conditions().next().is_some()))
    }
}

/// The parts of a lesson that are graded.
pub(crate) fn tasks(lesson: &Lesson) -> impl Iterator<Item = usize> {
    lesson.steps().filter(|part| matches!(lesson.parts[*part].task, Task::Exercise(_)))
}

/// The points of an exercise, or without `points` its solved tasks.
pub(crate) fn exercise_score(
    lesson: &Lesson,
    solved: &[usize],
    points: Option<&AttemptPoints>,
) -> Points {
    let of_part = |part| match points {
        Some(points) => points.in_part(lesson, part, solved.contains(&part)),
        None => (usize::from(solved.contains(&part)), 1),
    };
    tasks(lesson).map(of_part).fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1))
}

/// The mean of the exercises' exact percentages, with 0 for a missing one. None if all are missing.
pub(crate) fn exact_mean(scores: impl Iterator<Item = Option<f64>>) -> Option<f64> {
    let mut count = 0;
    let sum = scores.inspect(|_| count += 1).flatten().reduce(|a, b| a + b)?;
    Some(sum / f64::from(count))
}

/// That mean as a whole percentage.
pub(crate) fn assignment_score(scores: impl Iterator<Item = Option<f64>>) -> Option<usize> {
    exact_mean(scores).map(|it| rounded(it) as usize)
}

/// The points as a percentage that is not rounded.
pub(crate) fn exact_percent((earned, possible): Points) -> f64 {
    if possible == 0 { 0.0 } else { 100.0 * earned as f64 / possible as f64 }
}

/// Rounds half up, also where floating-point arithmetic has given slightly less than the half.
pub(crate) fn rounded(value: f64) -> f64 {
    (value + 1e-7).round()
}

/// "2 of 3 points"
pub(crate) fn points_text(lang: Lang, (earned, possible): Points) -> String {
    text(lang, "points-earned", &[("earned", earned.into()), ("of", possible.into())])
}

/// The points as a percentage, rounded to a whole number.
pub(crate) fn percent((earned, possible): Points) -> usize {
    (earned * 100 + possible / 2).checked_div(possible).unwrap_or(0)
}
