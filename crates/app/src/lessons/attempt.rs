//! A student's attempt at an exercise that a teacher handed out, and the recording of the work to hand in.
//!
//! The grader replays the attempt from the exercise file, the student's name and the recorded actions. Each part
//! therefore starts from the same state here as in the grader, whatever was done in earlier parts, so no student can
//! carry over an advantage. Grading is in `classroom::grading`, and the format is in `formats::hand_in`.

use super::PartPhase;
use crate::formats::omitted::AnswerVerdict;
use crate::formats::points::AttemptPoints;
use crate::formats::question::TypedQuestion;
use crate::formats::{
    AnswerLog, CUSTOM_ID, ExerciseAttempt, HandIn, Handout, Lesson, PartWork, Task, parse_exercise,
};
use crate::lessons::handler::LessonHandler;
use serde::{Deserialize, Serialize};
use slotlab_engine::script::fingerprint;
use slotlab_ui_protocol::effect::Effect;
use std::collections::BTreeMap;

/// A student's attempt at an exercise that was handed out.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StudentAttempt {
    /// The text of the exercise file. Empty for a built-in lesson.
    pub(crate) text: String,
    /// The hand-in: the student's name, predictions and work on each part.
    #[serde(rename = "hand")]
    pub hand_in: HandIn,
    #[serde(default, skip_serializing_if = "AnswerLog::is_empty")]
    pub(crate) log: AnswerLog,
    /// Copied from the assignment, so that it holds after the student has left that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) withholds_solutions: bool,
    /// The index of the open part.
    pub(crate) part: usize,
    /// The solved parts. Later work in one of them is handed in only if it scores better.
    pub(crate) solved: Vec<usize>,
    /// The score of the work on each solved part that has one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) scores: BTreeMap<usize, u64>,
    /// What the work on unsolved parts has earned, if the assignment gives points.
    #[serde(default, skip_serializing_if = "AttemptPoints::is_empty")]
    pub(crate) points: AttemptPoints,
    /// The verdicts on the long answers in `log`, whose text a saved state may omit, and on last tries. Only used in an
    /// embedded frame.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) long_answers: Vec<AnswerVerdict>,
    /// The last text in the field of each part and question, empty once it is recorded. It is not handed in.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) drafts: Vec<((usize, usize), String)>,
    /// Whether the student has reached the hand-in, and so can return to it without passing all parts again.
    #[serde(default)]
    pub was_at_end: bool,
    /// The time that the exercise has been on the screen, in microseconds.
    #[serde(rename = "micros")]
    pub(crate) time_spent_us: u64,
}

/// The most time counted for one frame, in microseconds. A longer frame means that the page was not visible.
const MAX_FRAME_US: u64 = 1_000_000;

impl StudentAttempt {
    /// The hand-in with its answers.
    pub fn attempt(&self) -> ExerciseAttempt {
        ExerciseAttempt::new(self.hand_in.clone(), self.log.clone())
    }
    /// Whether this part was solved.
    pub fn has_solved(&self, part: usize) -> bool {
        self.solved.contains(&part)
    }
    /// Whether a task is solved, or can no longer be solved although the student has done all of it.
    pub(crate) fn has_finished(&self, lesson: &Lesson, part: usize) -> bool {
        let tries = |question| {
            self.log.typed(part, question).count() + self.log.omitted.tries(part, question).0
        };
        let has_failed = |(index, question): (usize, &TypedQuestion)| {
            let verdicts = self.long_answers.iter().chain(&self.log.omitted.answers);
            let question_verdicts = verdicts.filter(|it| (it.part, it.question) == (part, index));
            question.tries <= tries(index)
                && question_verdicts.map(|it| it.is_right).max() == Some(false)
        };
        let has_open_goals =
            self.log.has_points && self.points.of(part).goals < lesson.parts[part].goal_points();
        let questions = lesson.questions(part);
        self.has_solved(part)
            || !has_open_goals
                && (0..questions.len()).all(|index| 0 < tries(index))
                && questions.iter().enumerate().any(has_failed)
    }
    pub(super) fn draft(&self, question: (usize, usize)) -> Option<&str> {
        self.drafts.iter().find(|it| it.0 == question).map(|it| it.1.as_str())
    }
    /// Makes this work the solution of a part.
    pub(super) fn solve(
        &mut self,
        part: usize,
        hints: usize,
        work: Option<PartWork>,
        score: Option<u64>,
    ) {
        if !self.has_solved(part) {
            self.solved.push(part);
        }
        self.scores.extend(score.map(|it| (part, it)));
        self.set_work(part, hints, work);
    }
    fn set_work(&mut self, part: usize, hints: usize, work: Option<PartWork>) {
        if work.as_ref().is_some_and(|it| !it.actions.is_empty() || self.has_solved(part)) {
            self.log.omitted.set_actions(part, false);
        }
        let recorded = self.hand_in.work_mut(part);
        let hints = hints.max(recorded.hints);
        *recorded = PartWork { part, hints, ..work.unwrap_or_else(|| recorded.clone()) };
    }
    /// Adds verdicts without duplicates. A verdict whose answer is missing from the log is listed as omitted.
    pub(super) fn add_verdicts(&mut self, mut verdicts: Vec<AnswerVerdict>) {
        verdicts.append(&mut self.log.omitted.answers);
        for verdict in verdicts {
            let AnswerVerdict { part, question, .. } = verdict;
            let has_text =
                self.log.typed(part, question).any(|it| verdict.is_for(part, question, it));
            let list =
                if has_text { &mut self.long_answers } else { &mut self.log.omitted.answers };
            if !list.contains(&verdict) {
                list.push(verdict);
            }
        }
    }
    /// Whether the attempt belongs to the student with this name, ignoring case.
    pub(crate) fn belongs_to(&self, name: &str) -> bool {
        self.hand_in.name.to_lowercase() == name.to_lowercase()
    }
}

impl LessonHandler<'_> {
    pub(crate) fn attempt_mut(&mut self) -> Option<&mut StudentAttempt> {
        self.visit.as_mut()?.attempt.as_deref_mut()
    }

    /// Adds `micros` to the time spent on the exercise.
    pub(crate) fn add_time_spent(&mut self, micros: u64) {
        if let Some(attempt) = self.attempt_mut() {
            attempt.time_spent_us += micros.min(MAX_FRAME_US);
            attempt.hand_in.seconds = attempt.time_spent_us / 1_000_000;
        }
    }

    /// Records the work on an unsolved part in the hand-in. Work that cannot be graded is not recorded, so the hand-in
    /// keeps the last gradable state.
    pub(crate) fn record_work(&mut self) {
        let Some(at) = self.lessons.active.as_ref().filter(|at| at.phase == PartPhase::Working)
        else {
            return;
        };
        let (part, hints) = (at.part, at.hints);
        let with_fingerprint = |work| PartWork {
            fingerprint: self.cx.run.as_ref().map(|run| fingerprint(run.world(), &[])),
            ..work
        };
        let work = self.lesson_state().current_work().and_then(Result::ok).map(with_fingerprint);
        let work = self.record_points(work);
        if let Some(attempt) = self.attempt_mut().filter(|attempt| !attempt.solved.contains(&part))
        {
            attempt.set_work(part, hints, work);
        }
    }

    /// Opens the next hint or the solution. The hand-in records it, however often the part is restarted.
    pub(crate) fn open_hint(&mut self) {
        let Some((lesson, at)) = self.lessons.open_lesson() else { return };
        let Some(Task::Exercise(exercise)) = lesson.parts.get(at.part).map(|it| &it.task) else {
            return;
        };
        let (part, hints) = (at.part, at.hints.saturating_add(1));
        let has_solution = !exercise.solution.is_empty() || !at.expected.is_empty();
        let is_solution = has_solution && exercise.hints_before_solution() < hints;
        if is_solution && self.lesson_state().withholds_solutions() {
            return;
        }
        let scroll = if at.presented.is_some() {
            Effect::ScrollIntoView("hints")
        } else {
            Effect::ScrollToTop("last-hint")
        };
        self.cx.effects.push(scroll);
        self.lessons.active.iter_mut().for_each(|at| at.hints = hints);
        let Some(attempt) = self.attempt_mut() else { return };
        let work = attempt.hand_in.work_mut(part);
        work.hints = work.hints.max(hints);
        if is_solution {
            attempt.log.record_solution(part);
            self.save_attempt();
        }
    }

    /// Downloads the hand-in as a file.
    pub(crate) fn save_hand_in(&mut self) {
        let submission = self
            .lesson_state()
            .submission()
            .map(|submission| (submission.hand_ins[0].name.clone(), submission.to_text()));
        let single = || {
            self.lesson_state()
                .open_attempt()
                .map(|attempt| (attempt.hand_in.name.clone(), attempt.attempt().to_text()))
        };
        let Some((name, link)) = submission.or_else(single) else { return };
        let file_name_char = |c: char| if c.is_alphanumeric() { c } else { '-' };
        let name: String = name.chars().map(file_name_char).collect();
        let text = link + "\n";
        self.cx.effects.push(Effect::DownloadText { name: format!("{name}.handin.txt"), text });
    }
}

impl super::Lessons {
    /// Parses an exercise that was handed out as a file, and stores the lesson or its error.
    pub(crate) fn set_custom_exercise(&mut self, handout: &Handout) {
        if let Handout::File(text) = handout {
            (self.custom_exercise, self.exercise_error) = match parse_exercise(text) {
                Ok(lesson) => (Some(lesson), None),
                Err(error) => (None, Some(error)),
            };
        }
    }
    /// Forgets the exercise file with this digest, unless it is open.
    pub(crate) fn forget_custom_exercise(&mut self, digest: &str) {
        let is_open = self.is_custom_exercise_open();
        self.custom_exercise.take_if(|it| it.digest == digest && !is_open);
    }
    pub(crate) fn is_custom_exercise_open(&self) -> bool {
        self.active.as_ref().is_some_and(|at| at.id == CUSTOM_ID)
    }
    /// The exercise that was handed out and not started yet, once its lesson is loaded.
    pub fn offered_lesson(&self) -> Option<&Lesson> {
        match self.offered.as_ref()? {
            Handout::BuiltIn(id) => self.assigned(id),
            Handout::File(_) => self.offered_file.as_ref(),
        }
    }
}
