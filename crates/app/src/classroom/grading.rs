//! Grades a hand-in by replaying its actions from the start of the exercise and evaluating the checks on the result.
//!
//! A hand-in makes no claims about success, so none are trusted. The replay runs in pieces, in a hidden session.
//! Invariants: grading always terminates, because each part has an event budget; and a part that is refused does not
//! affect the others. The text of the results is in `classroom::view::results`.
//!
//! The page also grades on additional workers, and `slotlab grade` on all cores. Both judge typed answers with
//! `formats::question`, and compute scores with `lessons::points` and `formats::points`. An individual exercise's
//! values are drawn again from the student's name, so the order of the draws is part of the hand-in format.

pub use super::grade::{Grade, PredictionResult, TaskMistake, TaskResult};
pub use super::grade_details::{GradeDetails, GradedAnswer};

use super::action_summary::{describe_action, describe_actions, first_failure_with, first_refusal};
use crate::Session;
use crate::formats::hand_in::HandInError;
use crate::formats::limits::MAX_PART_EVENTS;
use crate::formats::question::key::AnswerKey;
use crate::formats::{
    AnswerLog, AnswerValue, CUSTOM_ID, Exercise, ExerciseAttempt, HandIn, Lesson, PartError,
    PartWork, RecordedAnswer, Task, seed_of,
};
use crate::labs::store::LabStore;
use crate::lessons::{PartPhase, PartStart, StudentAttempt, with_check_context};
use crate::simulation::run::Run;
use slotlab_common::primitives::Time;
use slotlab_engine::script::fingerprint;
use slotlab_engine::timeline::{Recording, RecordingContext};
use slotlab_ui_protocol::page::Page;
use slotlab_what_if::analysis::failure_test::FailureTest;
use slotlab_what_if::checks::{CheckContext, Expression};

/// The state of one hand-in's replay.
#[derive(Debug)]
pub struct Grading {
    exercise: Lesson,
    session: Session,
    grade: Grade,
    log: AnswerLog,
    details: GradeDetails,
    /// The index of the next part to grade; `None` before grading has started.
    next: Option<usize>,
    playing: Option<ActiveReplay>,
    replayed: Option<FinishedReplay>,
    /// The grade with the current version, while work that was carried over is replayed in the archived one.
    current_grade: Option<(Grade, GradeDetails)>,
}

/// A part whose actions are being replayed.
#[derive(Debug)]
struct ActiveReplay {
    work: PartWork,
    begin: PartStart,
    /// The world's count of handled events at which the part's budget ends.
    last_event: u64,
    played: usize,
    /// The description of the last action. It and `mistake` are paired with the microseconds since the part began.
    last_action: Option<(String, u64)>,
    mistake: Option<(TaskMistake, u64)>,
    /// Which graded questions are answered correctly.
    answers: Vec<bool>,
}

/// A part whose actions have been replayed, while its failures are tried.
#[derive(Debug)]
struct FinishedReplay {
    result: TaskResult,
    begin: PartStart,
    test: Option<Box<FailureTest>>,
}

impl Grading {
    /// Prepares the grading of a hand-in and its answers.
    pub fn of(exercise: &Lesson, attempt: impl Into<ExerciseAttempt>) -> Grading {
        let ExerciseAttempt { hand_in, log } = attempt.into();
        let mut session = Session::empty(Page::default(), LabStore::default());
        // An archived version has no hints or solutions, so the current one tells which were opened.
        let details = GradeDetails::new(exercise, &hand_in, &log);
        let exercise = exercise.archived(&hand_in.exercise).as_ref().unwrap_or(exercise).to_own();
        (session.lessons.custom_exercise, session.lessons.is_headless) =
            (Some(exercise.clone()), true);
        // Work that began in an earlier version keeps that version's seed.
        let seed = |digest| exercise.seed.unwrap_or_else(|| seed_of(&hand_in.name, digest));
        let has_borrowed_seed = exercise.seed_for(&hand_in.name) != hand_in.seed
            && exercise.replaces().all(|digest| seed(digest) != hand_in.seed);
        let grade = Grade { hand_in, has_borrowed_seed, ..Grade::default() };
        Grading {
            exercise,
            session,
            grade,
            log,
            details,
            next: None,
            playing: None,
            replayed: None,
            current_grade: None,
        }
    }

    /// Grades to the end without yielding, in pieces of `piece` events. Also returns the graded answers.
    pub fn finish(mut self, piece: u64) -> Result<(Grade, GradeDetails), HandInError> {
        loop {
            if let Some(result) = self.advance(piece) {
                return Ok((result?, self.details));
            }
        }
    }

    /// The graded answers, once [`Grading::advance`] has returned the grade.
    pub(crate) fn take_details(&mut self) -> GradeDetails {
        std::mem::take(&mut self.details)
    }

    /// Replays about `events` more events. Returns the result once grading is complete.
    pub fn advance(&mut self, events: u64) -> Option<Result<Grade, HandInError>> {
        if let Some(replayed) = self.replayed.take() {
            self.finish_part(replayed, events);
            return None;
        }
        if let Some(playing) = self.playing.take() {
            let part = playing.work.part;
            if let Err(error) = self.play(playing, events) {
                self.refuse(part, error);
            }
            return None;
        }
        let Some(part) = self.next else { return self.start().err().map(Err) };
        let Some(lesson_part) = self.exercise.parts[..self.exercise.steps().end].get(part).cloned()
        else {
            return self.conclude().map(Ok);
        };
        self.next = Some(part + 1);
        match &lesson_part.task {
            Task::Read => {}
            Task::Predict(predict) => self.predict(part, predict.choices.len()),
            Task::Exercise(exercise) => {
                if let Err(error) = self.begin(part, exercise) {
                    self.refuse(part, error);
                }
            }
        }
        if let Some(why) = lesson_part.why_question() {
            let answers = self.log.answers.iter().filter(|it| it.part == part);
            self.details.add_choices(
                answers,
                AnswerValue::Why,
                why.choices.len(),
                Some(why.correct_index),
            );
        }
        None
    }

    /// Opens the exercise. In an individual one, the name decides the values and the seed, whatever the hand-in claims.
    fn start(&mut self) -> Result<(), HandInError> {
        let HandIn { name, exercise, seed, .. } = &self.grade.hand_in;
        if self.exercise.versions().all(|digest| digest != exercise) {
            return Err(HandInError::WrongExercise);
        }
        let seed = if self.exercise.is_individual() { self.exercise.seed_for(name) } else { *seed };
        let hand_in = HandIn { name: name.clone(), seed, ..HandIn::default() };
        let (variant, attempt_id) = (self.log.variant.clone(), self.log.attempt_id.clone());
        let log = AnswerLog { variant, attempt_id, ..AnswerLog::default() };
        self.session.start_lesson(
            CUSTOM_ID,
            Some(StudentAttempt { hand_in, log, ..StudentAttempt::default() }),
            None,
        );
        // An exercise that cannot begin is its author's mistake.
        self.exercise = self.session.lessons.open_lesson().ok_or(HandInError::Invalid)?.0.clone();
        self.next = Some(self.exercise.steps().start);
        Ok(())
    }

    fn predict(&mut self, part: usize, choices: usize) {
        self.session.replay_to_part(&self.exercise, part);
        self.session.run_prediction();
        let outcome = match self.session.lessons.active.as_ref().map(|at| at.phase) {
            Some(PartPhase::Watching(watching)) => watching.outcome,
            _ => None,
        };
        let predicted =
            self.grade.hand_in.guesses.iter().find(|(guessed_part, _)| *guessed_part == part);
        let predicted = predicted.map(|(_, choice)| *choice);
        self.grade.predictions.push(PredictionResult { part, predicted, outcome });
        let first = predicted.map(|it| RecordedAnswer::new(part, AnswerValue::Prediction(it)));
        let answers = first.iter().chain(&self.log.answers).filter(|it| it.part == part);
        self.details.add_choices(answers, AnswerValue::Prediction, choices, outcome);
    }

    /// The grade after the last part, or None if another replay begins. Work that was carried over from an archived
    /// version may have been done in either version, so each part gets the better of the two results.
    fn conclude(&mut self) -> Option<Grade> {
        let archived = self.earlier_version().and_then(|digest| self.exercise.archived(digest));
        let grade = std::mem::take(&mut self.grade);
        if let Some((mut current, mut details)) = self.current_grade.take() {
            let rank = |task: &TaskResult| (task.is_solved(), task.matches_recording);
            for (task, earlier) in current.tasks.iter_mut().zip(grade.tasks) {
                if rank(task) < rank(&earlier) {
                    details.mistakes.retain(|it| it.0 != task.part);
                    details
                        .mistakes
                        .extend(self.details.mistakes.iter().filter(|it| it.0 == task.part));
                    *task = earlier;
                }
            }
            self.details = details;
            return Some(current);
        }
        let Some(archived) = archived else { return Some(grade) };
        let work_hand_in = HandIn { exercise: archived.digest.clone(), ..grade.hand_in.clone() };
        let current_grade = Some((grade, self.take_details()));
        *self = Grading {
            current_grade,
            ..Grading::of(&archived, ExerciseAttempt::new(work_hand_in, AnswerLog::default()))
        };
        None
    }

    /// The earlier version that the work began in. Work that was carried over has this version's digest, but still the
    /// earlier seed.
    fn earlier_version(&self) -> Option<&str> {
        let work_hand_in = &self.grade.hand_in;
        self.exercise.replaces().find(|old| {
            *old == work_hand_in.exercise || seed_of(&work_hand_in.name, old) == work_hand_in.seed
        })
    }

    /// The lesson as far as it has been replayed.
    pub(crate) fn lesson_state(&self) -> crate::lessons::query::LessonState<'_> {
        self.session.lesson_state()
    }

    fn refuse(&mut self, part: usize, error: PartError) {
        if let Task::Exercise(exercise) = &self.exercise.parts[part].task {
            self.grade.tasks.push(TaskResult::unplayed(
                &self.exercise,
                part,
                exercise,
                Some(error),
            ));
        }
    }

    fn begin(&mut self, part: usize, exercise: &Exercise) -> Result<(), PartError> {
        let checks_actions = 0 < self.exercise.parts[part].goal_points() + exercise.rules.len();
        if self.log.omitted.prevents_grading(part, checks_actions) {
            return Err(PartError::Omitted);
        }
        let work = self.grade.hand_in.parts.iter().find(|work| work.part == part).cloned();
        let answers = || self.log.answers.iter().filter(|it| it.part == part);
        let Some(work) =
            work.or_else(|| answers().next().map(|_| PartWork { part, ..PartWork::default() }))
        else {
            self.grade.tasks.push(TaskResult::unplayed(&self.exercise, part, exercise, None));
            return Ok(());
        };
        self.session.replay_to_part(&self.exercise, part);
        let answers =
            grade_typed(&self.log, part, &self.session.lessons.answer_keys(), &mut self.details);
        let begin = self.session.lessons.active.as_ref().and_then(|at| at.part_start());
        let (Some(begin), Some(run)) = (begin, &mut self.session.run) else {
            return Err(PartError::NotReplayable);
        };
        work.validate(run.world().spec(), 0)?;
        run.rewind_to_mark(&begin.mark);
        let last_event = run.world().events_handled() + MAX_PART_EVENTS;
        self.playing = Some(ActiveReplay {
            work,
            begin,
            last_event,
            played: 0,
            last_action: None,
            mistake: None,
            answers,
        });
        Ok(())
    }

    /// Continues the part's failure test. Once its verdict is known, it adds the part's conditions and score.
    fn finish_part(&mut self, mut finished: FinishedReplay, events: u64) {
        if let Some(test) =
            finished.test.as_mut().filter(|it| !it.is_done() && it.first_failure().is_none())
        {
            test.advance(u32::try_from(events).unwrap_or(u32::MAX));
            self.replayed = Some(finished);
            return;
        }
        let FinishedReplay { mut result, begin, test } = finished;
        let Some(run) = &self.session.run else { return };
        let (part, survives) =
            (&self.exercise.parts[result.part], test.is_some_and(|it| it.passed()));
        with_check_context(run, begin, |check_context| {
            result.goals.extend(part.conditions().map(|it| it.holds(check_context, survives)));
            let score = part.score.as_ref().filter(|_| result.is_solved());
            self.details
                .scores
                .extend(score.and_then(|it| Some((result.part, it.of(check_context)?))));
        });
        self.details.add_points(&self.exercise, &result, (run, begin), survives);
        self.grade.tasks.push(result);
    }

    /// Replays about `events` events of the student's actions in a part.
    fn play(&mut self, mut replay: ActiveReplay, mut events: u64) -> Result<(), PartError> {
        let Some(Task::Exercise(exercise)) =
            self.exercise.parts.get(replay.work.part).map(|part| &part.task)
        else {
            return Err(PartError::NotReplayable);
        };
        let former_goal_check =
            self.exercise.former_goal.as_ref().filter(|_| self.earlier_version().is_some());
        let Some(run) = &mut self.session.run else { return Err(PartError::NotReplayable) };
        // A caller's piece may be larger than the whole budget.
        events = events.min(MAX_PART_EVENTS);
        while events != 0 {
            let next = replay.work.actions.get(replay.played);
            let at = replay.begin.at.plus_micros(next.map_or(replay.work.at, |(at, _)| *at));
            let has_arrived = run.advance_towards(at, &mut events);
            if replay.last_event < run.world().events_handled() {
                return Err(PartError::TooManyEvents);
            }
            if !has_arrived {
                break;
            }
            run.refresh_derived_state();
            if replay.mistake.is_none() {
                replay.mistake =
                    first_broken_rule(run, replay.begin, exercise, replay.last_action.as_ref());
            }
            let Some((time, action)) = next else {
                let setting = setting(&self.exercise, &self.grade.hand_in.name);
                let (part, begin) = (&self.exercise.parts[replay.work.part], replay.begin);
                let (result, mistake) =
                    evaluate_part(run, replay, exercise, former_goal_check, setting);
                self.details.mistakes.extend(mistake.map(|at| (result.part, at)));
                // This also bounds the size of the cluster that is copied.
                let is_allowed = part.design.iter().all(|it| it.check_world(run.world()).is_ok());
                let failures = part.failures.as_ref().filter(|_| is_allowed);
                let test = failures
                    .map(|it| Box::new(FailureTest::interleaved(run.world(), &run.hosts(), it)));
                self.finish_part(FinishedReplay { result, begin, test }, events);
                return Ok(());
            };
            let action_text = describe_action(run, action);
            run.replay_action(action).map_err(|_| PartError::NotReplayable)?;
            replay.last_action =
                action_text.map(|action_text| (action_text, *time)).or(replay.last_action);
            replay.played += 1;
            events = events.saturating_sub(10);
        }
        self.playing = Some(replay);
        Ok(())
    }
}

/// Adds a part's typed answers to the details, and returns for each question whether one within its tries is right.
fn grade_typed(
    log: &AnswerLog,
    part: usize,
    keys: &[AnswerKey<'_>],
    details: &mut GradeDetails,
) -> Vec<bool> {
    let by_question = keys.iter().enumerate().map(|(index, key)| {
        let omitted = log.omitted.tries(part, index).0;
        key.judge(log.typed(part, index), key.question.tries.saturating_sub(omitted))
    });
    let mut verdicts: Vec<_> = by_question.map(Vec::into_iter).collect();
    let mut solved = vec![false; keys.len()];
    for answer in log.answers.iter().filter(|it| it.part == part) {
        if let AnswerValue::Typed(index, _) = answer.response
            && let Some(verdict) = verdicts.get_mut(index).and_then(Iterator::next)
        {
            solved[index] |= verdict.is_right;
            details.answers.push(GradedAnswer {
                part,
                response: answer.response.clone(),
                expected: Some(AnswerValue::Typed(index, keys[index].expected.to_string())),
                is_right: verdict.is_right,
                normalized: verdict.canonical,
                at: answer.at,
            });
        }
    }
    solved
}

/// The lab in which a student's run is watched.
fn setting(exercise: &Lesson, student: &str) -> Box<RecordingContext> {
    let mut setting = match exercise.run.as_ref().and_then(|run| run.context.clone()) {
        Some(setting) => setting,
        None if exercise.server.is_some() || exercise.starts_empty() => {
            Box::new(RecordingContext {
                files: exercise.lab_files(slotlab_common::i18n::Lang::En).unwrap_or_default(),
                ..RecordingContext::default()
            })
        }
        None => Box::new(RecordingContext {
            built_in_lab: exercise.lab.clone(),
            ..RecordingContext::default()
        }),
    };
    // Name the lab after the student, so that a viewer sees whose run it is.
    setting.name = format!("{student}: {}", exercise.title);
    (setting.lang, setting.panels) = (String::new(), Vec::new());
    setting
}

fn evaluate_checks(check_context: &CheckContext<'_>, list: &[(String, Expression)]) -> Vec<bool> {
    list.iter().map(|(_, expression)| expression.holds(check_context)).collect()
}

/// The first broken rule, attributed to the command that got a forbidden error or else to the last action.
fn first_broken_rule(
    run: &Run,
    begin: PartStart,
    exercise: &Exercise,
    last: Option<&(String, u64)>,
) -> Option<(TaskMistake, u64)> {
    let rules = with_check_context(run, begin, |check_context| {
        evaluate_checks(check_context, &exercise.rules)
    });
    let broken = rules.iter().position(|holds| !holds)?;
    let log = run.log();
    let failed =
        exercise.rules[broken].1.subexpressions().into_iter().find_map(|term| match term {
            Expression::Answered(code) => first_failure_with(run, log.get(begin.log_len..)?, code),
            _ => None,
        });
    let failed = failed.map(|(command, at)| (command, at.micros_since(begin.at)));
    failed
        .as_ref()
        .or(last)
        .map(|(action_text, at)| (TaskMistake::BrokenRule(action_text.clone(), broken), *at))
}

/// The part's result, and the time of its mistake.
fn evaluate_part(
    run: &mut Run,
    replay: ActiveReplay,
    exercise: &Exercise,
    former: Option<&Expression>,
    setting: Box<RecordingContext>,
) -> (TaskResult, Option<u64>) {
    run.finish_replay();
    let begin = replay.begin;
    let (mut goals, rules) = with_check_context(run, begin, |check_context| {
        (
            evaluate_checks(check_context, &exercise.goals),
            evaluate_checks(check_context, &exercise.rules),
        )
    });
    if former.is_some_and(|goal| {
        with_check_context(run, begin, |check_context| goal.holds(check_context))
    }) {
        goals.fill(true);
    }
    goals.extend(replay.answers);
    let log = run.log();
    let refused = first_refusal(run, &log[begin.log_len.min(log.len())..]);
    let refused = refused.map(|(action_text, description, at)| {
        (TaskMistake::Refused(action_text, description), at.micros_since(begin.at))
    });
    // If one action is both, the broken rule explains the grade.
    let (task_mistake, mistake) =
        replay.mistake.into_iter().chain(refused).min_by_key(|it| it.1).unzip();
    let actions = describe_actions(run, &replay.work.actions);
    let result = TaskResult {
        part: replay.work.part,
        goals,
        rules,
        actions,
        mistake: task_mistake,
        duration_us: replay.work.at,
        matches_recording: replay
            .work
            .fingerprint
            .map(|check_context| check_context == fingerprint(run.world(), &[])),
        link: link(run, begin.at, setting),
        error: None,
    };
    (result, mistake)
}

/// A link for watching the run, with its clock starting where the part begins.
fn link(run: &Run, clock_origin: Time, context: Box<RecordingContext>) -> String {
    let recording = run.timeline().recording();
    let clock_origin = clock_origin.micros_since(run.start());
    let context = Some(context);
    Recording { clock_origin, context, ..recording }.to_link()
}
