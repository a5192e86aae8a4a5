//! The request `resume` and the events `save` and `leaving`, for a page that stores a student's work.

use crate::Session;
use crate::formats::hand_in::HandInError;
use crate::formats::points::{exercise_score, percent, tasks};
use crate::formats::{Lesson, Submission};
use crate::learning::flow::{drafts, resume};
use crate::lessons::StudentAttempt;
use crate::lessons::drafts::CheckedDrafts;
use crate::lessons::resume::state;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const MAX_ATTEMPT_CHARS: usize = 100;

/// A `resume` request: the student, and the saved work to continue from.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ResumeRequest {
    pub(super) name: String,
    #[serde(default)]
    pub(super) hand_in: String,
    pub(super) local_copy: Option<String>,
    pub(super) max_length: Option<usize>,
    #[serde(default)]
    pub(super) read_only: bool,
    /// Names the attempt, so that each one has its own values.
    pub(super) attempt: Option<String>,
}

/// The exercise or assignment that was resumed. Work on anything else that the student opens in the frame must not
/// replace it.
#[derive(Debug, Default)]
pub(super) struct ResumedWork {
    handout: Option<String>,
    max_length: Option<usize>,
    /// The open attempt's drafts when they were last reported.
    drafts: Vec<((usize, usize), String)>,
    /// The results for parts that are not open, by attempt and part, because each takes a replay.
    checked: BTreeMap<(String, usize), Option<CheckedDrafts>>,
}

/// The work so far. See `embed.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SaveEvent {
    event: &'static str,
    pub(super) solved: usize,
    #[serde(rename = "of")]
    pub(super) total: usize,
    pub(super) hand_in: String,
    score: Option<usize>,
    finished: bool,
    state: String,
    full_state: String,
    omitted: Vec<String>,
}

impl ResumeRequest {
    /// Starts the offered work. With `is_hosted`, the page around the frame stores it in place of the browser.
    #[inline(never)]
    pub(super) fn apply(
        self,
        session: &mut Session,
        is_hosted: bool,
    ) -> Result<ResumedWork, &'static str> {
        let seed = self.attempt.unwrap_or_default();
        if MAX_ATTEMPT_CHARS < seed.chars().count() || seed.contains(char::is_control) {
            return Err("`attempt` must be one line of at most 100 characters");
        }
        if resume::offered_exercises(session).is_empty() {
            return Err("there is no exercise in the frame's address");
        }
        let texts = [self.hand_in.as_str(), self.local_copy.as_deref().unwrap_or_default()];
        let attempts = resume::read(session, &texts).map_err(|error| match error {
            HandInError::NotFound => "the text holds no hand-in",
            HandInError::Damaged => "the hand-in is damaged or incomplete",
            HandInError::NewerVersion => "the hand-in is from a newer version of Slotlab",
            HandInError::TooLarge => "the hand-in is too long to replay",
            HandInError::Invalid => "the hand-in cannot be replayed",
            HandInError::WrongExercise => "the hand-in is for another exercise",
        })?;
        if is_hosted {
            session.storage.clear();
            (session.warnings.is_hosted, session.lessons.attempt_seed) = (true, seed);
        }
        resume::start(session, &self.name, &attempts);
        let handout = handout(session).cloned();
        Ok(ResumedWork { handout, max_length: self.max_length, ..ResumedWork::default() })
    }
}

/// The link of the open assignment, or the digest of the single exercise.
fn handout(session: &Session) -> Option<&String> {
    let link = session.lessons.assignment.as_ref().map(|it| &it.link);
    link.or(session.open_attempt().map(|it| &it.hand_in.exercise))
        .or(session.lessons.offered_lesson().map(|it| &it.digest))
}

impl ResumedWork {
    /// The work with its drafts checked, which the host stores if the student leaves now. `None` if the host has that
    /// already. `has_saved` is whether a `save` event was just sent, which replaces the previous result.
    pub(super) fn leaving_event(
        &mut self,
        session: &Session,
        has_saved: bool,
    ) -> Option<SaveEvent> {
        let open = session.open_attempt()?;
        if !has_saved && self.drafts == open.drafts {
            return None;
        }
        self.drafts.clone_from(&open.drafts);
        self.checked.remove(&(open.id(), open.part));
        let (mut exercises, mut has_drafts) = (exercises(session)?, false);
        for (lesson, work) in exercises.iter_mut().filter_map(|it| Some((it.0, it.1.as_mut()?))) {
            let before = work.clone();
            for part in before.parts_with_drafts(lesson.steps()) {
                let check = || drafts::check_part(session, (lesson, &before), part);
                let checked = if drafts::is_open(session, &before, part) {
                    check()
                } else {
                    self.checked.entry((before.id(), part)).or_insert_with(check).clone()
                };
                checked.into_iter().for_each(|it| work.add_checked(it));
                has_drafts = true;
            }
        }
        (has_drafts || !has_saved)
            .then(|| SaveEvent::new("leaving", session, &exercises, self.max_length))?
    }
}

impl SaveEvent {
    /// None until an exercise is begun.
    #[inline(never)]
    pub(super) fn of(session: &mut Session, resumed: Option<&ResumedWork>) -> Option<SaveEvent> {
        if resumed.is_some_and(|it| it.handout.as_ref() != handout(session)) {
            return None;
        }
        resume::update_attempt(session);
        SaveEvent::new("save", session, &exercises(session)?, resumed.and_then(|it| it.max_length))
    }

    fn new(
        event: &'static str,
        session: &Session,
        exercises: &[(&Lesson, Option<StudentAttempt>)],
        max_length: Option<usize>,
    ) -> Option<SaveEvent> {
        let counts = exercises.iter().map(|(lesson, work)| {
            exercise_score(lesson, work.as_ref().map_or(&[], |it| &it.solved), None)
        });
        let (solved, of) = counts.fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
        let finished = 0 < of
            && exercises.iter().all(|(lesson, work)| {
                tasks(lesson).all(|part| work.iter().any(|it| it.has_finished(lesson, part)))
            });
        let (lessons, mut attempts): (Vec<&Lesson>, Vec<StudentAttempt>) =
            exercises.iter().filter_map(|it| Some((it.0, it.1.clone()?))).unzip();
        let first = attempts.first()?;
        let (hand_in, score) = match &session.lessons.assignment {
            Some(assignment) => {
                let all = attempts.iter().map(StudentAttempt::attempt).collect();
                let submission = Submission::of_attempts(&assignment.title, all);
                let of = |lesson: &Lesson| {
                    exercises.iter().find(|it| it.0.digest == lesson.digest)?.1.as_ref()
                };
                (submission.to_text(), assignment.percent(&session.lessons, |_, lesson| of(lesson)))
            }
            None => (first.attempt().to_text(), Some(percent(first.score(lessons[0])))),
        };
        let score = score.filter(|_| 0 < of && attempts.iter().any(is_started));
        let full_state = state::to_text(&attempts);
        if let Some(max) = max_length.filter(|it| *it < full_state.len()) {
            let open = session.open_attempt().map(StudentAttempt::id);
            let open = attempts.iter().position(|it| Some(it.id()) == open);
            state::shorten(&mut attempts, open, max);
        }
        let omitted = lessons.iter().zip(&attempts).flat_map(|(lesson, work)| {
            let parts = tasks(lesson).filter(|part| work.log.omitted.affects(*part));
            parts.map(|part| task_title(lesson, part))
        });
        let (state, omitted) = (state::to_text(&attempts), omitted.collect());
        Some(SaveEvent {
            event,
            solved,
            total: of,
            hand_in,
            score,
            finished,
            state,
            full_state,
            omitted,
        })
    }
}

/// The distinct exercises of the assignment, or the single one, with the work on them.
fn exercises(session: &Session) -> Option<Vec<(&Lesson, Option<StudentAttempt>)>> {
    let Some(assignment) = &session.lessons.assignment else {
        return Some(vec![(session.lessons.open_lesson()?.0, session.open_attempt().cloned())]);
    };
    let open = session.assigned_position();
    if open.is_none() && session.open_attempt().is_some() {
        return None;
    }
    let mut distinct: Vec<(&Lesson, Option<StudentAttempt>)> = Vec::new();
    for (nth, assigned) in assignment.exercises.iter().enumerate() {
        let work =
            if open == Some(nth) { session.open_attempt() } else { assigned.attempt.as_ref() };
        let lesson = assigned.lesson(&session.lessons).ok();
        let lesson = lesson.filter(|new| distinct.iter().all(|it| it.0.digest != new.digest));
        distinct.extend(lesson.map(|it| (it, work.cloned())));
    }
    Some(distinct)
}

fn is_started(StudentAttempt { hand_in: hand, log, solved, .. }: &StudentAttempt) -> bool {
    let has_answered = !hand.guesses.is_empty() || !log.answers.is_empty();
    let has_acted = hand.parts.iter().any(|it| !it.actions.is_empty());
    has_answered || has_acted || !solved.is_empty() || !log.omitted.is_empty()
}

fn task_title(lesson: &Lesson, part: usize) -> String {
    match &lesson.parts[part].title {
        title if lesson.title.ends_with(title.as_str()) => lesson.title.clone(),
        title => format!("{} – {title}", lesson.title),
    }
}
