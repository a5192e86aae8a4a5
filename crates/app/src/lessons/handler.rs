//! The handler for changes that affect only the lesson state: loading the library, starting a part, and evaluating its
//! checks.

use crate::formats::library::{LessonLibrary, course_files};
use crate::formats::question::names::ServerNames;
use crate::formats::{AnswerLog, ExpectedAnswer, Lesson, Task, bundled_files};
use crate::labs::storage::Storage;
use crate::labs::storage::records::Records;
use crate::lessons::query::LessonState;
use crate::lessons::{LessonVisit, Lessons, PartPhase, PartStart, Presented, with_check_context};
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Millis;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::effect::Effect;

/// Mutable access to the lesson state. Its methods for progress and attempts are in the modules of those names.
pub(crate) struct LessonHandler<'a> {
    pub(crate) lessons: &'a mut Lessons,
    /// Present if the open lab belongs to a lesson.
    pub(crate) visit: Option<&'a mut LessonVisit>,
    pub(crate) storage: &'a mut Storage,
    /// Milliseconds since 1970.
    pub(crate) date: u64,
    /// Whether the commands that move a range of slots have not all been sent.
    pub(crate) is_moving_range: bool,
    pub(crate) cx: Context<'a>,
}

/// The gap between the start of a part and its first action, so that the learner can rewind to before that action.
pub(crate) const PART_START_GAP: Millis = Millis(1);
/// The time between two lines of a solution, in microseconds: enough for a reply.
pub(crate) const REPLY_US: u64 = 400_000;
/// The time for which the undisturbed cluster is shown before a lesson's script acts.
const LEAD_IN: Millis = Millis(300);

impl LessonHandler<'_> {
    pub(super) fn lesson_state(&self) -> LessonState<'_> {
        LessonState {
            lessons: self.lessons,
            visit: self.visit.as_deref(),
            run: self.cx.run,
            storage: self.storage,
            is_moving_range: self.is_moving_range,
        }
    }

    pub(super) fn records(&mut self) -> Records<'_> {
        Records { storage: self.storage, effects: self.cx.effects, date: self.date }
    }

    /// Loads the lessons of a language. `text` is `None` if fetching them failed.
    pub(crate) fn load_library(&mut self, lang: Lang, text: Option<&str>) {
        self.lessons.requested_lang = None;
        self.lessons.has_load_failed = text.is_none();
        let Some(text) = text else {
            // Leave the request marked as made, so that it is only repeated when the user asks again.
            self.lessons.requested_lang = Some(lang);
            return;
        };
        let LessonLibrary { lessons, course, retired } = LessonLibrary::parse(bundled_files(text));
        (self.lessons.course, self.lessons.retired) = (course, retired);
        self.lessons.course_files = course_files(text);
        self.lessons.loaded_library = Some((lang, lessons));
        self.lessons.refresh_progress();
        self.lessons.reinstantiate();
    }

    pub(crate) fn set_stage(&mut self, phase: PartPhase) {
        if let Some(at) = &mut self.lessons.active {
            at.phase = phase;
        }
    }

    /// Makes the moment at the cursor the beginning of a part.
    pub(crate) fn begin_part(&mut self, lesson: &Lesson, part: usize) -> Option<PartPhase> {
        if let Some(attempt) = self.attempt_mut() {
            attempt.part = part;
        }
        if let Some((presented, visit)) = self.lessons.presented_mut().zip(self.visit.as_mut()) {
            (*presented, visit.presented_part) = (Presented::default(), Some(part));
        }
        let run = self.cx.run.as_mut()?;
        // A part that is restarted on another branch gets a new start.
        let begin = PartStart { mark: run.mark(), at: run.world().now(), log_len: run.log().len() };
        let events_before = run.world().events_handled();
        let questions = lesson.questions(part).iter();
        let expected: Vec<_> = questions
            .map(|it| {
                it.expected(with_check_context(run, begin, |context| it.value.value(context)))
            })
            .collect();
        let servers = server_names(run, begin, &expected);
        if !self.lessons.is_headless {
            run.seek(begin.at + PART_START_GAP);
        }
        let at = self.lessons.active.as_mut()?;
        at.part_starts.truncate(part);
        at.part_starts.push(begin);
        // A learner who restarts the part keeps the hints already opened.
        let hints = if at.part == part && at.presented.is_none() { at.hints } else { 0 };
        (at.part, at.hints, at.follow_up_answer, at.has_timed_out) = (part, hints, None, false);
        (at.expected, at.servers, at.answers) = (expected, servers, AnswerLog::default());
        at.parts_passed = at.parts_passed.max(part);
        (at.events_before, at.error) = (events_before, None);
        at.checked_at = (BranchId(0), 0, 0);
        at.phase = match lesson.parts[part].task {
            Task::Read => PartPhase::Reading,
            Task::Predict(_) => PartPhase::Predicting { guess: None },
            Task::Exercise(_) => PartPhase::Working,
        };
        (at.solved_try, at.mistakes, at.design) = (None, Vec::new(), None);
        (at.test_mistakes, at.result, at.debrief) = (Vec::new(), None, None);
        let is_over_budget = self.lesson_state().is_over_budget();
        let at = self.lessons.active.as_mut()?;
        at.starts_over_budget = is_over_budget;
        Some(at.phase)
    }

    /// Evaluates the part's checks if the run has changed, and records a solution.
    pub(crate) fn check_work(&mut self) {
        let (Some(run), Some(at)) = (&self.cx.run, &self.lessons.active) else { return };
        let run_state =
            (run.timeline().current_branch(), run.log().len(), run.timeline().availability().len());
        // Check again while a call is waiting: it logs nothing, but the application's downtime grows.
        if at.checked_at == run_state && run.world().applications().all(|it| it.waiting.is_none()) {
            return;
        }
        let is_timed_out = self.lesson_state().took_too_long().unwrap_or(false);
        // The end of a slot migration logs nothing either, so keep checking until then.
        let is_final = !self.lesson_state().is_between_slots();
        let Some(at) = &mut self.lessons.active else { return };
        if is_final {
            at.checked_at = run_state;
        }
        if !std::mem::replace(&mut at.has_timed_out, is_timed_out) && is_timed_out {
            self.cx.effects.push(Effect::ScrollToTop("checks"));
        }
        self.evaluate();
    }

    /// Advances the run by `LEAD_IN`.
    pub(crate) fn advance_lead_in(&mut self) {
        if let Some(run) = &mut self.cx.run {
            run.seek(run.world().now() + LEAD_IN);
        }
    }
}

/// The servers' names at the cursor, if one of the expected answers may be a name.
pub(crate) fn server_names(
    run: &Run,
    begin: PartStart,
    expected: &[ExpectedAnswer],
) -> Vec<ServerNames> {
    let has_text = expected.iter().any(|it| matches!(it, ExpectedAnswer::Text(_)));
    if has_text { with_check_context(run, begin, ServerNames::all) } else { Vec::new() }
}
