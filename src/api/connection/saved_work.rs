//! The request `resume` and the event `save`, for a page that stores a student's work.

use crate::api::ApiEvent;
use crate::app::Session;
use crate::app::learning::flow::resume;
use crate::app::lessons::StudentAttempt;
use crate::app::lessons::resume::state;
use crate::teach::hand_in::HandInError;
use crate::teach::points::{exercise_score, percent, tasks};
use crate::teach::{ParsedLesson, Submission};
use serde::{Deserialize, Serialize};

/// `ApiCommand::Resume` with extra fields, which that exhaustive type cannot get.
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
}

/// The exercise or assignment that was resumed. Work on anything else that the student opens in the frame must not
/// replace it.
#[derive(Debug)]
pub(super) struct Resumed {
    handout: Option<String>,
    max_length: Option<usize>,
}

/// `ApiEvent::Save` with extra fields, which that exhaustive type cannot get. See `embed.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SaveEvent {
    #[serde(flatten)]
    pub(super) event: ApiEvent,
    score: Option<usize>,
    finished: bool,
    state: String,
    full_state: String,
    omitted: Vec<String>,
}

impl ResumeRequest {
    #[inline(never)]
    pub(super) fn apply(self, session: &mut Session) -> Result<Resumed, &'static str> {
        if resume::offered(session).is_empty() {
            return Err("there is no exercise in the frame's address");
        }
        let texts = [self.hand_in.as_str(), self.local_copy.as_deref().unwrap_or_default()];
        resume::resume(session, &self.name, &texts).map_err(|error| match error {
            HandInError::None => "the text holds no hand-in",
            HandInError::Damaged => "the hand-in is damaged or incomplete",
            HandInError::OtherForm => "the hand-in is from a newer version of Slotlab",
            HandInError::TooMuch => "the hand-in is too long to replay",
            HandInError::Impossible => "the hand-in cannot be replayed",
            HandInError::OtherExercise => "the hand-in is for another exercise",
        })?;
        Ok(Resumed { handout: handout(session).cloned(), max_length: self.max_length })
    }
}

/// The link of the open assignment, or the digest of the single exercise.
fn handout(session: &Session) -> Option<&String> {
    let link = session.class.assignment.as_ref().map(|it| &it.link);
    link.or(session.open_attempt().map(|it| &it.hand.exercise))
        .or(session.class.offered_lesson().map(|it| &it.digest))
}

impl SaveEvent {
    /// None until an exercise is begun.
    #[inline(never)]
    pub(super) fn of(session: &mut Session, resumed: Option<&Resumed>) -> Option<SaveEvent> {
        if resumed.is_some_and(|it| it.handout.as_ref() != handout(session)) {
            return None;
        }
        resume::update_attempt(session);
        let exercises = exercises(session)?;
        let counts = exercises.iter().map(|(lesson, given)| {
            exercise_score(lesson, given.map_or(&[], |it| &it.solved), None)
        });
        let (solved, of) = counts.fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
        let finished = 0 < of
            && exercises.iter().all(|(lesson, given)| {
                tasks(lesson).all(|part| given.is_some_and(|it| it.has_finished(lesson, part)))
            });
        let (lessons, mut attempts): (Vec<&ParsedLesson>, Vec<StudentAttempt>) =
            exercises.iter().filter_map(|it| Some((it.0, it.1?.clone()))).unzip();
        let first = attempts.first()?;
        let (hand_in, score) = match &session.class.assignment {
            Some(assignment) => {
                let all = attempts.iter().map(StudentAttempt::attempt).collect();
                let submission = Submission::of_attempts(&assignment.title, all);
                (submission.to_text(), session.lesson_state().assignment_percent())
            }
            None => (first.attempt().to_text(), Some(percent(first.score(lessons[0])))),
        };
        let score = score.filter(|_| 0 < of && attempts.iter().any(is_started));
        let full_state = state::to_text(&attempts);
        if let Some(max) = resumed.and_then(|it| it.max_length).filter(|it| *it < full_state.len())
        {
            let open = attempts.iter().position(|it| Some(it) == session.open_attempt());
            state::shorten(&mut attempts, open, max);
        }
        let omitted = lessons.iter().zip(&attempts).flat_map(|(lesson, given)| {
            let parts = tasks(lesson).filter(|part| given.log.omitted.affects(*part));
            parts.map(|part| task_title(lesson, part))
        });
        let (event, state) = (ApiEvent::Save { solved, of, hand_in }, state::to_text(&attempts));
        Some(SaveEvent { event, score, finished, state, full_state, omitted: omitted.collect() })
    }
}

/// The distinct exercises of the assignment, or the single one, with the work on them.
fn exercises(session: &Session) -> Option<Vec<(&ParsedLesson, Option<&StudentAttempt>)>> {
    let Some(assignment) = &session.class.assignment else {
        return Some(vec![(session.class.open_lesson()?.0, session.open_attempt())]);
    };
    let open = session.assigned_position();
    if open.is_none() && session.open_attempt().is_some() {
        return None;
    }
    let mut all: Vec<(&ParsedLesson, Option<&StudentAttempt>)> = Vec::new();
    for (nth, assigned) in assignment.exercises.iter().enumerate() {
        let given =
            if open == Some(nth) { session.open_attempt() } else { assigned.attempt.as_ref() };
        let lesson = assigned.lesson(&session.class).ok();
        let lesson = lesson.filter(|new| all.iter().all(|it| it.0.digest != new.digest));
        all.extend(lesson.map(|it| (it, given)));
    }
    Some(all)
}

fn is_started(StudentAttempt { hand, log, solved, .. }: &StudentAttempt) -> bool {
    let has_answered = !hand.guesses.is_empty() || !log.answers.is_empty();
    let has_acted = hand.works.iter().any(|it| !it.acts.is_empty());
    has_answered || has_acted || !solved.is_empty() || !log.omitted.is_empty()
}

fn task_title(lesson: &ParsedLesson, part: usize) -> String {
    match &lesson.parts[part].title {
        title if lesson.title.ends_with(title.as_str()) => lesson.title.clone(),
        title => format!("{} – {title}", lesson.title),
    }
}
