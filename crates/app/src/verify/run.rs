//! Plays an exercise as one student in a headless session, so that the exercise can be tested.

use super::report::{ExerciseFinding, Problem};
use crate::Session;
use crate::api::sleep_us;
use crate::formats::condition::Condition;
use crate::formats::{CUSTOM_ID, Exercise, HandIn, Lesson, TEST_LINE, Task};
use crate::labs::store::LabStore;
use crate::learning::flow::evidence;
use crate::lessons::{PartPhase, StudentAttempt};
use crate::simulation::console::failure::{Failure, failures};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::page::Page;
use slotlab_what_if::analysis::failure_test::FailureTest;
use slotlab_what_if::checks::NameKind;
use std::collections::BTreeSet;

/// How often the checks are evaluated. A single moment at which they all hold solves a task.
const STEP_MICROS: u64 = 100_000;

/// An exercise that is open for one student. Its parts begin as they do when a hand-in is graded.
#[derive(Debug)]
pub struct ExerciseRun {
    session: Session,
    template: Lesson,
    /// The exercise with this student's values.
    pub lesson: Lesson,
    student: String,
    part: usize,
    /// The lowest score of this try.
    score: Option<u64>,
    /// The failure that the last test did not survive.
    failure: Option<String>,
    /// The names that existed in earlier tries of this part, which may have added nodes.
    earlier_names: BTreeSet<(NameKind, String)>,
}

/// The simulated time that a line takes, in microseconds.
pub(super) fn duration(line: &LessonLine) -> u64 {
    match line {
        LessonLine::Wait(span) => *span,
        LessonLine::Type(text) if text.starts_with("sleep ") => {
            sleep_us(text).unwrap_or(0).saturating_add(STEP_MICROS)
        }
        _ => STEP_MICROS,
    }
}

impl ExerciseRun {
    /// Opens the first part, with this student's values and seed.
    pub fn start(template: &Lesson, student: &str) -> Result<ExerciseRun, ExerciseFinding> {
        let template = template.to_own();
        let finding = |problem| ExerciseFinding::new(&template, 0, student, problem);
        let lesson =
            template.for_student(student, "").map_err(|it| finding(Problem::File(it.into())))?;
        let mut session = Session::empty(Page::default(), LabStore::default());
        (session.lessons.custom_exercise, session.lessons.is_headless) =
            (Some(template.clone()), true);
        let hand_in =
            HandIn { name: student.into(), seed: template.seed_for(student), ..HandIn::default() };
        session.start_lesson(
            CUSTOM_ID,
            Some(StudentAttempt { hand_in, ..StudentAttempt::default() }),
            None,
        );
        if session.lessons.active.is_none() {
            return Err(finding(Problem::NoStart));
        }
        Ok(ExerciseRun {
            session,
            template,
            lesson,
            student: student.into(),
            part: 0,
            score: None,
            failure: None,
            earlier_names: BTreeSet::new(),
        })
    }

    /// Goes on to the start of a later part.
    pub fn go_to(&mut self, part: usize) {
        if self.part < part && part < self.lesson.parts.len() {
            self.session.replay_to_part(&self.lesson, part);
            (self.part, self.score, self.failure) = (part, None, None);
            self.earlier_names.clear();
        }
    }

    /// Returns to the start of the open part.
    pub fn restart(&mut self) {
        (self.earlier_names, self.score, self.failure) = (self.names(), None, None);
        self.send(Message::Lessons(LessonsMessage::GoToPart(self.part)));
    }

    /// Plays lines until all checks hold, and returns whether they did. A scored task can improve, so all lines are
    /// played. An error says why a line was refused.
    pub fn play(&mut self, lines: &[LessonLine]) -> Result<bool, String> {
        let has_failures = self.lesson.parts[self.part].failures.is_some();
        let test = LessonLine::Directive(TEST_LINE.into());
        let final_test = (has_failures && !lines.contains(&test)).then_some(&test);
        for line in lines.iter().chain(final_test) {
            if has_failures && *line == test {
                self.test_failures();
            } else if !matches!(line, LessonLine::Wait(_)) {
                self.send(Message::Lessons(LessonsMessage::RunLine(line.clone())));
                self.take_error().map_or(Ok(()), Err)?;
            }
            let mut remaining_us = duration(line);
            while 0 < remaining_us && !self.exceeds_limits() {
                remaining_us -= self.wait_for_event(remaining_us);
                if self.meets_checks() && !self.session.lesson_state().is_scored() {
                    return Ok(true);
                }
            }
        }
        Ok(self.meets_checks() || self.score.is_some())
    }

    /// Runs the part's failure test, up to the first failure that is not survived, and reports the result to the
    /// lesson.
    fn test_failures(&mut self) {
        let candidate = self.session.lesson_state().candidate();
        let Some(run) = &self.session.run else {
            return;
        };
        let Some(failures) = self.lesson.parts[self.part].failures.as_ref() else { return };
        let mut test = FailureTest::new(run.world(), &run.hosts(), failures);
        while !test.is_done() && test.first_failure().is_none() {
            test.advance(u32::MAX);
        }
        self.failure = test.first_failure().map(|it| test.results()[it].0.label(Lang::En));
        match candidate.filter(|_| test.passed()) {
            Some(solution) => self.session.lesson_handler().accept(solution),
            None => self.session.lesson_handler().reject(),
        }
    }

    /// Lets time pass in steps until the session has something to check, and returns how much has passed.
    fn wait_for_event(&mut self, limit: u64) -> u64 {
        let Some(run) = &mut self.session.run else { return limit };
        let before = (run.log().len(), run.timeline().availability().len());
        let (limit, mut passed) = (limit.min(100 * STEP_MICROS), 0);
        while passed < limit && before == (run.log().len(), run.timeline().availability().len()) {
            let step = STEP_MICROS.min(limit - passed);
            run.seek(run.world().now().plus_micros(step));
            passed += step;
            if run.world().applications().any(|it| it.waiting.is_some()) {
                break;
            }
        }
        self.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(0))));
        passed
    }

    /// Whether this try has solved the open part.
    pub fn is_solved(&self) -> bool {
        self.score.is_some()
            || self.session.lessons.active.as_ref().is_some_and(|at| at.phase == PartPhase::Solved)
    }

    /// The lowest score with which this try has solved the task.
    pub fn score(&self) -> Option<u64> {
        self.score
    }

    /// The par of the open part.
    pub fn par(&self) -> Option<u64> {
        Some(self.lesson.parts[self.part].score.as_ref()?.par)
    }

    /// The `mistake` lines that are shown.
    pub fn mistakes(&self) -> Vec<String> {
        self.session.lesson_state().mistakes().into_iter().map(str::to_owned).collect()
    }

    /// The first `mistake` line that was shown in this try, except for those that say how to go on.
    pub(super) fn first_mistake(&self) -> Option<String> {
        let shown = self.session.lessons.active.as_ref()?.mistakes.iter();
        let mut lines = shown.map(|it| &self.lesson.parts[self.part].mistakes[*it]);
        Some(lines.find(|it| !it.is_progress)?.text.clone())
    }

    /// The texts of the goals and rules that do not hold, the label of a score over its budget, and the first failure
    /// that was not survived.
    pub fn unmet(&self) -> Vec<String> {
        let checks = self.exercise().into_iter().flat_map(|it| it.goals.iter().chain(&it.rules));
        let unmet = self.session.lesson_state().with_check_context(|context| {
            let checks = checks.filter(|(_, check)| !check.holds(context)).map(|it| it.0.clone());
            let conditions = self.lesson.parts[self.part].conditions();
            let conditions =
                conditions.filter(|it| !it.holds(context, self.is_solved())).map(|it| match it {
                    Condition::Budget(score) => score.label.clone(),
                    Condition::Design(_) | Condition::Failures => it.text(Lang::En),
                });
            checks.chain(conditions).chain(self.failure.clone()).collect()
        });
        unmet.unwrap_or_default()
    }

    /// The right answer to each question of the open part.
    pub fn expected_answers(&self) -> Vec<String> {
        self.session.lessons.expected_answers().iter().map(ToString::to_string).collect()
    }

    pub(super) fn accepts(&self, typed: &[String]) -> bool {
        let expected = self.session.lessons.expected_answers();
        expected.iter().zip(typed).all(|(expected, typed)| expected.accepts(typed) == Some(true))
    }

    pub(super) fn answer(&mut self, typed: &[String]) {
        for (question, text) in typed.iter().enumerate() {
            self.session.update(Message::Answer(question, text.clone()));
        }
    }

    /// The line of a question whose answer is empty, or is none of its choices.
    pub(super) fn unanswerable_question(&self) -> Option<usize> {
        let mut questions =
            self.lesson.questions(self.part).iter().zip(self.session.lessons.expected_answers());
        questions.find_map(|(question, expected)| {
            let only_expected = [expected.to_string()];
            let offered =
                if question.choices.is_empty() { &only_expected[..] } else { &question.choices };
            let is_right = |it: &String| !it.is_empty() && expected.accepts(it) == Some(true);
            let value = self
                .session
                .with_check_context(|context| question.value.defined_value(context))
                .flatten();
            (value.is_none() || !offered.iter().any(is_right)).then_some(question.line)
        })
    }

    /// Runs the open prediction, and returns whether one of its choices came true.
    pub(super) fn predict(&mut self) -> bool {
        self.session.run_prediction();
        let phase = self.session.lessons.active.as_ref().map(|at| at.phase);
        matches!(phase, Some(PartPhase::Watching(watching)) if watching.outcome.is_some())
    }

    pub(super) fn exercise(&self) -> Option<&Exercise> {
        match &self.lesson.parts.get(self.part)?.task {
            Task::Exercise(exercise) => Some(exercise),
            Task::Read | Task::Predict(_) => None,
        }
    }

    pub(super) fn is_incident(&self) -> bool {
        self.session.lessons.is_in_incident()
    }

    /// The `evidence` commands of the open part whose output has no line to mark.
    pub(super) fn unmarked_evidence(&self) -> Vec<String> {
        let commands = &self.lesson.parts[self.part].evidence;
        let outputs =
            if commands.is_empty() { Vec::new() } else { evidence::outputs(&self.session) };
        let unmarked = commands.iter().zip(outputs).filter(|it| it.1.iter().all(|line| !line.1));
        unmarked.map(|it| it.0.command.clone()).collect()
    }

    pub(super) fn is_individual(&self) -> bool {
        self.template.is_individual()
    }

    pub(super) fn exceeds_limits(&self) -> bool {
        self.session.lessons.active.as_ref().is_some_and(|at| at.error.is_some())
    }

    /// The setup commands of the open part that failed. Errors such as `MOVED` are left out, because the part may be
    /// about them.
    pub(super) fn failed_setup(&self) -> Vec<String> {
        let Some(run) = &self.session.run else { return Vec::new() };
        let is_setup = |text: &str| {
            let line = LessonLine::Type(text.into());
            self.lesson.parts[self.part].setup.contains(&line)
                || self.part == 0 && self.lesson.setup.contains(&line)
        };
        let mut failed = failures(run, 0);
        failed.retain(|(line, failure)| {
            matches!(failure, Failure::ExitStatus | Failure::Rejected(Some("ERR")))
                && is_setup(line)
                && !line.ends_with("|| true")
        });
        failed.into_iter().map(|(line, _)| line.to_owned()).collect()
    }

    pub(super) fn take_error(&mut self) -> Option<String> {
        self.session.lessons.script_error.take()
    }

    /// The nodes, hosts and zones that have existed in the open part.
    pub(super) fn names(&self) -> BTreeSet<(NameKind, String)> {
        let present = self.session.lesson_state().with_check_context(|context| context.names());
        present.into_iter().flatten().chain(self.earlier_names.iter().cloned()).collect()
    }

    pub(super) fn finding(&self, problem: Problem) -> ExerciseFinding {
        ExerciseFinding::new(&self.template, self.part, &self.student, problem)
    }

    fn meets_checks(&self) -> bool {
        let has_questions = !self.session.lessons.expected_answers().is_empty();
        self.is_solved() || has_questions && self.unmet().is_empty()
    }

    fn send(&mut self, msg: impl Into<Message>) {
        self.session.update(msg);
        self.score = self.score.into_iter().chain(self.session.lesson_state().solved_score()).min();
    }
}
