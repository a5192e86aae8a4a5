//! Resumes a student's work from the state that the host page of an embedded exercise has stored.

use crate::Session;
use crate::classroom::score_replay::regraded;
use crate::formats::Lesson;
use crate::formats::hand_in::HandInError;
use crate::lessons::StudentAttempt;
use crate::lessons::resume::state;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};

/// The exercises that wait for a student's name, each with its variant.
pub(crate) fn offered_exercises(session: &Session) -> Vec<(&Lesson, String)> {
    let library = &session.lessons;
    let Some(assignment) = library.assignment.as_ref().filter(|it| it.student.is_none()) else {
        return library.offered_lesson().map(|it| (it, String::new())).into_iter().collect();
    };
    let lessons = assignment.exercises.iter().filter_map(|it| it.lesson(library).ok());
    lessons.map(|it| (it, assignment.variant(it))).collect()
}

/// Merges the stored work in `texts`, of which the server's copy comes first.
pub(crate) fn read(session: &Session, texts: &[&str]) -> Result<Vec<StudentAttempt>, HandInError> {
    let mut attempts: Vec<StudentAttempt> = Vec::new();
    for text in texts.iter().filter(|it| !it.trim().is_empty()) {
        for attempt in read_attempts(session, text)? {
            match attempts.iter_mut().find(|it| it.id() == attempt.id()) {
                // Its answers are for other values.
                Some(stored) if stored.log.attempt_id != attempt.log.attempt_id => {}
                Some(stored) => stored.merge_local(attempt),
                None => attempts.push(attempt),
            }
        }
    }
    Ok(attempts)
}

/// Starts the offered exercises with stored work. The student name in that work replaces `name`, because the exercise's
/// values were generated from it.
pub(crate) fn start(session: &mut Session, name: &str, attempts: &[StudentAttempt]) {
    attempts.iter().for_each(|attempt| session.records().save_copy(&attempt.id(), attempt, &[]));
    let name = attempts.first().map_or(name, |it| &it.hand_in.name);
    session.update(Message::Lessons(LessonsMessage::Accept(name.to_owned())));
    let Some(assignment) = &session.lessons.assignment else { return };
    let unfinished = assignment.exercises.iter().position(|assigned| {
        assigned.lesson(&session.lessons).is_ok_and(|lesson| !assigned.is_finished(lesson))
    });
    // Closing the list must lead to an exercise, not to the playground.
    let list = (1 < assignment.exercises.len()).then_some(AssignmentMessage::List);
    for msg in [AssignmentMessage::Begin(unfinished.unwrap_or(0))].into_iter().chain(list) {
        session.update(Message::Lessons(LessonsMessage::Assignment(msg)));
    }
}

/// Reads the stored attempts at the offered exercises. It skips others, which a teacher may have removed from the
/// assignment.
fn read_attempts(session: &Session, text: &str) -> Result<Vec<StudentAttempt>, HandInError> {
    let (offered, (stored, has_results)) = (offered_exercises(session), state::read(text)?);
    let mut attempts = Vec::new();
    for mut attempt in stored {
        let found = offered.iter().find(|(lesson, variant)| {
            *variant == attempt.log.variant
                && lesson.versions().any(|it| it == attempt.hand_in.exercise)
        });
        let Some((lesson, _)) = found else { continue };
        if !has_results {
            let predicted = attempt.hand_in.guesses.iter().map(|it| it.0);
            let worked = attempt.hand_in.parts.iter().map(|it| it.part);
            attempt.part = worked.chain(predicted).max().unwrap_or(0);
        }
        if !has_results || lesson.digest != attempt.hand_in.exercise {
            attempt = regraded(lesson, attempt)?;
            attempt.hand_in.exercise.clone_from(&lesson.digest);
        }
        let has_predicted = attempt.hand_in.guesses.iter().any(|it| it.0 == attempt.part);
        attempt.was_at_end |= has_predicted && attempt.part == lesson.steps().end - 1;
        attempt.part =
            attempt.part.saturating_add(has_predicted.into()).min(lesson.steps().end - 1);
        attempts.push(attempt);
    }
    if attempts.is_empty() { Err(HandInError::WrongExercise) } else { Ok(attempts) }
}

/// Adds the unfinished work in the open part to its attempt.
pub(crate) fn update_attempt(session: &mut Session) {
    session.lesson_handler().record_work();
    session.lesson_handler().record_verdicts();
}
