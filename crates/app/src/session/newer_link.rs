//! Recognizes a link that a newer release may have made, so that the page looks for an update (`www/update.js`).

use crate::Session;
use crate::classroom::gradebook::{InputError, InputOutcome};
use crate::formats::assignment::AssignmentError;
use crate::formats::feedback_link::FeedbackError;
use crate::formats::hand_in::HandInError;
use crate::labs::opening::Opening;
use crate::learning::challenges::received::{LinkError, Received};
use crate::lessons::Lessons;
use crate::lessons::course_progress::ChallengeScreen;
use slotlab_engine::timeline::RecordingError;
use slotlab_ui_protocol::page::Dialog;
use std::mem::{replace, take};

/// Whether such a link was opened since the last call.
pub(crate) fn take_request(session: &mut Session) -> bool {
    let is_shown = shows_error(session);
    let was_shown = replace(&mut session.navigation.showed_link_error, is_shown);
    take(&mut session.navigation.needs_update) || is_shown && !was_shown
}

/// Whether the page shows an error that a newer link could cause. It is read from the state, because a lesson's name
/// turns out to be unknown only after the lessons have loaded.
fn shows_error(session: &Session) -> bool {
    use RecordingError::{NewerVersion, NotARecording, Refused};
    let (lessons, challenges, classroom) =
        (&session.lessons, &session.learning.challenges, &session.classroom);
    if let Some(Opening::Failed(error)) = &session.opening {
        return matches!(error, NewerVersion { .. } | NotARecording(_) | Refused { .. });
    }
    match session.page.dialog {
        Some(Dialog::Exercise) => is_unknown_exercise(lessons),
        Some(Dialog::HandIn) => {
            classroom.feedback.is_shown
                && classroom.feedback.error == Some(FeedbackError::NewerVersion)
        }
        Some(Dialog::Classroom) => {
            classroom.grader.report.items.iter().any(|it| is_newer_input(&it.1))
        }
        Some(Dialog::Lessons) if challenges.screen == Some(ChallengeScreen::Received) => {
            challenges.received.as_ref().is_some_and(|it| is_unknown_challenge(it, lessons))
        }
        _ => false,
    }
}

/// A file that does not parse may use a newer lab or directive.
fn is_unknown_exercise(lessons: &Lessons) -> bool {
    let has_parse_error = lessons.exercise_error.is_some();
    if has_parse_error || lessons.assignment_error == Some(AssignmentError::NewerVersion) {
        return true;
    }
    let mut assigned = lessons.assignment.iter().flat_map(|it| &it.exercises);
    lessons.loaded_library.is_some()
        && match lessons.offered {
            Some(_) => lessons.offered_lesson().is_none(),
            None => assigned.any(|it| it.lesson(lessons).is_err()),
        }
}

/// `HandInError::NewerVersion` means a newer version of the format.
fn is_newer_input(outcome: &InputOutcome) -> bool {
    matches!(
        outcome,
        InputOutcome::Unreadable(InputError::HandIn(HandInError::NewerVersion))
            | InputOutcome::BadAssignment(AssignmentError::NewerVersion)
    )
}

fn is_unknown_challenge(received: &Received, lessons: &Lessons) -> bool {
    match received.challenge(lessons) {
        Ok(_) => matches!(received.replayed, Some(Err(HandInError::WrongExercise))),
        Err(LinkError::Unreadable(error)) => error == HandInError::NewerVersion,
        Err(LinkError::InvalidFile(_)) => true,
        Err(LinkError::NoChallenge) => lessons.loaded_library.is_some(),
    }
}
