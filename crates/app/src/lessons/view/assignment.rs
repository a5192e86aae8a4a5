//! Builds the student's views of an assignment: the name form, the list of exercises, the navigation between them, and
//! the hand-in.

use super::attempt_warnings;
use crate::Session;
use crate::formats::Submission;
use crate::formats::assignment::{AssignmentError, MAX_EXERCISES, MAX_POINTS_EXERCISES};
use crate::formats::points::points_text;
use crate::lessons::assignment::{AssignedExercise, OpenAssignment, UnavailableExercise};
use crate::links;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::exercise::{ExerciseList, ExerciseOffer, ExerciseRow, HandInView};
use slotlab_ui_protocol::view::lesson_part::AssignmentNav;

/// The dialog of an assignment; None if it is about a single exercise.
pub(crate) fn offer(session: &Session) -> Option<ExerciseOffer> {
    let (lesson_state, lang) = (&session.lessons, session.page.lang);
    let message = |title: &str, description| ExerciseOffer {
        title: word(lang, title),
        description,
        ..ExerciseOffer::default()
    };
    if lesson_state.offered.is_some() {
        return None;
    }
    if let Some(error) = lesson_state.assignment_error {
        return Some(message("assignment-error", link_error(lang, error)));
    }
    let assignment = lesson_state.assignment.as_ref()?;
    if lesson_state.assignment_lacks_lessons() && lesson_state.has_load_failed {
        let failed = message("assignment-error", word(lang, "map-failed"));
        return Some(ExerciseOffer { can_retry: true, ..failed });
    }
    if lesson_state.assignment_lacks_lessons() {
        return Some(message("assignment-title", word(lang, "map-loading")));
    }
    let name = assignment.student.as_ref().unwrap_or(&lesson_state.student);
    let lessons = || assignment.exercises.iter().filter_map(|it| it.lesson(lesson_state).ok());
    let mut description =
        text(lang, "assignment-intro", &[("count", assignment.exercises.len().into())]);
    if assignment.has_points {
        description = format!("{description} {}", word(lang, "points-intro"));
    }
    Some(ExerciseOffer {
        title: title(lang, assignment),
        description,
        name: name.clone(),
        is_own_run: lessons().any(|lesson| lesson.run.is_none() && lesson.seed.is_none()),
        can_begin: true,
        has_saved_work: lessons().any(|lesson| session.has_attempt(name, lesson)),
        can_retry: false,
        list: (!assignment.asks_name).then(|| ExerciseList {
            student: text(lang, "assignment-student", &[("name", name.as_str().into())]),
            exercises: rows(session, assignment),
            can_hand_in: assignment.exercises.iter().any(|it| it.attempt.is_some()),
            warnings: attempt_warnings::unsaved(session).into_iter().collect(),
        }),
    })
}

/// Prefixes a sentence with the score so far, if the assignment gives points.
fn with_score(session: &Session, assignment: &OpenAssignment, sentence: String) -> String {
    match session.lesson_state().assignment_percent().filter(|_| assignment.has_points) {
        Some(score) => {
            text(session.page.lang, "points-so-far", &[("score", score.into())]) + " " + &sentence
        }
        None => sentence,
    }
}

fn link_error(lang: Lang, error: AssignmentError) -> String {
    let id = match error {
        AssignmentError::Damaged => "assignment-damaged",
        AssignmentError::NewerVersion => "assignment-newer",
        AssignmentError::TooLarge => "assignment-too-large",
    };
    text(lang, id, &[("max", MAX_EXERCISES.into()), ("more", MAX_POINTS_EXERCISES.into())])
}

fn title(lang: Lang, assignment: &OpenAssignment) -> String {
    match assignment.title.trim() {
        "" => word(lang, "assignment-title"),
        title => title.to_owned(),
    }
}

fn button(label: String, msg: AssignmentMessage) -> Button {
    Button::new(label, Message::Lessons(LessonsMessage::Assignment(msg)))
}

fn rows(session: &Session, assignment: &OpenAssignment) -> Vec<ExerciseRow> {
    let exercises = assignment.exercises.iter().enumerate();
    exercises.map(|(nth, assigned)| row(session, nth, assigned)).collect()
}

fn row(session: &Session, nth: usize, assigned: &AssignedExercise) -> ExerciseRow {
    let lang = session.page.lang;
    let lesson = match assigned.lesson(&session.lessons) {
        Ok(lesson) => lesson,
        Err(reason) => return unavailable(lang, nth, &reason),
    };
    let is_solved = assigned.is_finished(lesson);
    let (state, action) = match (&assigned.attempt, assigned.score(lesson)) {
        (None, _) => (word(lang, "assignment-not-begun"), "map-begin"),
        _ if is_solved => (word(lang, "grade-solved"), "assignment-review"),
        (Some(attempt), (_, 1..)) if attempt.log.has_points => {
            (points_text(lang, attempt.score(lesson)), "exercise-continue")
        }
        (_, (solved, total)) => {
            let args = [("solved", Arg::from(solved)), ("of", total.into())];
            (text(lang, "assignment-parts-solved", &args), "exercise-continue")
        }
    };
    let open = Some(button(word(lang, action), AssignmentMessage::Begin(nth)));
    ExerciseRow { title: lesson.title.clone(), state, is_solved, open }
}

fn unavailable(lang: Lang, nth: usize, reason: &UnavailableExercise<'_>) -> ExerciseRow {
    let state = match reason {
        UnavailableExercise::UnknownLesson(id) => {
            text(lang, "assignment-unknown-lesson", &[("id", (*id).into())])
        }
        UnavailableExercise::BadFile(error) => {
            text(lang, "assignment-bad-file", &[("reason", error.description(lang).into())])
        }
    };
    let title = text(lang, "assignment-exercise", &[("nth", (nth + 1).into())]);
    ExerciseRow { title, state, is_solved: false, open: None }
}

/// Builds the navigation bar for the open exercise, if it belongs to an assignment.
pub(crate) fn nav(session: &Session) -> Option<AssignmentNav> {
    let (lang, nth) = (session.page.lang, session.assigned_position()?);
    let total = session.lessons.assignment.as_ref()?.exercises.len();
    let args = [("nth", Arg::from(nth + 1)), ("of", total.into())];
    let next = next(session, false);
    Some(AssignmentNav {
        position: text(lang, "assignment-position", &args),
        list: button(word(lang, "assignment-list"), AssignmentMessage::List),
        next: next.unwrap_or_else(|| button(word(lang, "hand-in"), AssignmentMessage::HandIn)),
    })
}

/// The button for the next unfinished exercise, if there is one. With `has_title`, its label includes the exercise's
/// title.
pub(crate) fn next(session: &Session, has_title: bool) -> Option<Button> {
    let (nth, lesson) = session.next_assigned()?;
    let id = if has_title { "assignment-next-titled" } else { "assignment-next" };
    let label = text(session.page.lang, id, &[("title", lesson.title.as_str().into())]);
    Some(button(label, AssignmentMessage::Begin(nth)))
}

/// The hand-in for the whole assignment; None if the dialog is about a single exercise.
pub(crate) fn hand_in(session: &Session) -> Option<HandInView> {
    let (lang, code) = (session.page.lang, session.submission()?.to_text());
    let assignment = session.lessons.assignment.as_ref()?;
    let mut exercises = rows(session, assignment);
    let mut warnings: Vec<String> = attempt_warnings::unsaved(session).into_iter().collect();
    for exercise in &assignment.exercises {
        if let (Some(attempt), Ok(lesson)) = (&exercise.attempt, exercise.lesson(&session.lessons))
        {
            warnings.extend(attempt_warnings::unreadable(lang, attempt, lesson));
        }
    }
    let mut attempts = assignment.exercises.iter().filter_map(|it| it.attempt.as_ref());
    let lacks_work = attempts.any(|it| !it.log.omitted.is_empty());
    warnings.extend(lacks_work.then(|| word(lang, "scorm-hand-in-incomplete")));
    if Submission::read(&code).is_err() {
        warnings.push(word(lang, "hand-in-too-large"));
        for row in exercises.iter_mut().filter(|row| row.is_solved) {
            (row.is_solved, row.state) = (false, word(lang, "grade-refused"));
        }
    }
    exercises.iter_mut().filter(|row| row.is_solved).for_each(|row| row.open = None);
    let unbegun = assignment.exercises.iter().filter(|it| it.attempt.is_none()).count();
    let unfinished = exercises.iter().filter(|row| !row.is_solved).count();
    let counts = [("unsolved", Arg::from(unfinished - unbegun)), ("unbegun", unbegun.into())];
    let summary_id =
        if unfinished == 0 { "assignment-all-solved" } else { "assignment-unfinished" };
    let name = assignment.student.as_deref()?;
    let title_args = [("name", Arg::from(name)), ("title", title(lang, assignment).into())];
    Some(HandInView {
        title: text(lang, "hand-in-whose", &title_args),
        tasks: Vec::new(),
        exercises,
        summary: with_score(session, assignment, text(lang, summary_id, &counts)),
        link: format!("{}#{code}", links::short_prefix(&session.page)),
        code,
        warnings,
    })
}
