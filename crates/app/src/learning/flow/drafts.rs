//! Checks a student's entered answers when the work is handed in, also those in parts and exercises that are not open.

use crate::Session;
use crate::formats::{CUSTOM_ID, Lesson};
use crate::labs::store::LabStore;
use crate::lessons::drafts::CheckedDrafts;
use crate::lessons::{PartPhase, StudentAttempt};
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::page::Page;

/// Whether this part of an attempt is on the screen.
pub(crate) fn is_open(session: &Session, attempt: &StudentAttempt, part: usize) -> bool {
    session.open_attempt().is_some_and(|open| open.id() == attempt.id() && open.part == part)
}

/// Checks the drafts of a part. Unless it is open, its work is replayed in a hidden session.
pub(crate) fn check_part(
    session: &Session,
    (lesson, attempt): (&Lesson, &StudentAttempt),
    part: usize,
) -> Option<CheckedDrafts> {
    if is_open(session, attempt, part) {
        return session.lesson_state().check_drafts();
    }
    // The open lesson has the student's values already, and only its template can be started.
    let open = session.lessons.active.as_ref().and_then(|at| session.lessons.named(&at.id));
    let template = open.filter(|it| it.digest == lesson.digest).unwrap_or(lesson);
    let mut hidden = Session::empty(Page::default(), LabStore::default());
    hidden.lessons.custom_exercise = Some(template.to_own());
    hidden.start_lesson(CUSTOM_ID, Some(StudentAttempt { part, ..attempt.clone() }), None);
    if let Some(work) = attempt.hand_in.parts.iter().find(|it| it.part == part) {
        hidden.resume_part(work);
    }
    hidden.lesson_state().check_drafts()
}

/// The attempt with all its drafts checked; `None` if it has none.
fn checked_attempt(
    session: &Session,
    lesson: &Lesson,
    attempt: &StudentAttempt,
) -> Option<StudentAttempt> {
    let parts = attempt.parts_with_drafts(lesson.steps());
    let mut checked = (!parts.is_empty()).then(|| attempt.clone())?;
    let results = parts.into_iter().filter_map(|part| check_part(session, (lesson, attempt), part));
    results.for_each(|it| checked.add_checked(it));
    Some(checked)
}

/// Checks what was entered in the open exercise. A selected prediction is recorded too.
pub(super) fn check_open_exercise(session: &mut Session) {
    let Some(at) = &session.lessons.active else { return };
    if let (part, PartPhase::Predicting { guess: Some(choice) }) = (at.part, at.phase) {
        session.lesson_handler().record_prediction(part, choice);
    }
    // Another tab may have used tries.
    session.lesson_handler().save_attempt();
    let (Some((lesson, _)), Some(unchecked)) =
        (session.lessons.open_lesson(), session.open_attempt())
    else {
        return;
    };
    let Some(checked) = checked_attempt(session, lesson, unchecked) else { return };
    let mut lessons = session.lesson_handler();
    let Some(attempt) = lessons.attempt_mut() else { return };
    *attempt = checked;
    session.lessons.screen.submitted = None;
    let Some(at) = &mut session.lessons.active else { return };
    at.checked_at = (BranchId(0), 0, 0);
}

/// Checks what was entered in the exercises of the assignment that are not open.
pub(super) fn check_other_exercises(session: &mut Session) {
    let Some(assignment) = &mut session.lessons.assignment else { return };
    assignment.has_attempts = false;
    session.refresh_assignment();
    let open_id = session.open_attempt().map(StudentAttempt::id);
    let Some(assignment) = &session.lessons.assignment else { return };
    let exercises = assignment.exercises.iter();
    let checked = exercises.filter_map(|assigned| {
        let work = assigned.attempt.as_ref().filter(|it| Some(it.id()) != open_id)?;
        checked_attempt(session, assigned.lesson(&session.lessons).ok()?, work)
    });
    for work in checked.collect::<Vec<_>>() {
        session.records().save_record(&work.id(), &work);
    }
}
