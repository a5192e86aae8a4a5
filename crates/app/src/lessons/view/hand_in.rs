//! Builds the student's dialogs for an exercise that was handed out: the one that asks for their name, and the hand-in.

use super::{assignment, attempt_warnings};
use crate::Session;
use crate::formats::points::points_text;
use crate::formats::{Part, Submission, Task};
use crate::lessons::StudentAttempt;
use crate::links;
use slotlab_common::i18n::{Arg, text, word};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::exercise::{ExerciseOffer, HandInTask, HandInView};

/// Builds the dialog for an exercise that was opened but not started, while it is shown.
pub fn offer(session: &Session) -> Option<ExerciseOffer> {
    if session.page.dialog != Some(Dialog::Exercise) {
        return None;
    }
    assignment::offer(session).or_else(|| single_offer(session))
}

fn single_offer(session: &Session) -> Option<ExerciseOffer> {
    let lang = session.page.lang;
    let lessons = &session.lessons;
    let name = lessons.student.clone();
    let message_only = |title: &str, description: String| ExerciseOffer {
        title: word(lang, title),
        description,
        name: name.clone(),
        ..ExerciseOffer::default()
    };
    if let Some(error) = &lessons.exercise_error {
        return Some(message_only("exercise-wrong", error.description(lang)));
    }
    let Some(lesson) = lessons.offered_lesson() else {
        let (title, description) = match (lessons.library().is_empty(), lessons.has_load_failed) {
            (true, false) => ("exercise-title", "map-loading"),
            (true, true) => ("exercise-wrong", "map-failed"),
            (false, _) => ("exercise-wrong", "exercise-unknown"),
        };
        let can_retry = lessons.library().is_empty() && lessons.has_load_failed;
        return Some(ExerciseOffer { can_retry, ..message_only(title, word(lang, description)) });
    };
    let parts = lesson.parts[lesson.steps()].iter().map(|part| part.title.as_str());
    let description = parts.filter(|title| *title != lesson.title).collect::<Vec<_>>().join(" → ");
    let is_own_run = lesson.is_individual() || (lesson.run.is_none() && lesson.seed.is_none());
    let has_saved_work = session.has_attempt(&name, lesson);
    let title = lesson.title.clone();
    Some(ExerciseOffer {
        title,
        description,
        name,
        is_own_run,
        can_begin: true,
        has_saved_work,
        ..ExerciseOffer::default()
    })
}

/// Builds the hand-in dialog, while it is shown.
pub fn hand_in(session: &Session) -> Option<HandInView> {
    if session.page.dialog != Some(Dialog::HandIn) || session.classroom.feedback.is_shown {
        return None;
    }
    assignment::hand_in(session).or_else(|| single_hand_in(session))
}

fn single_hand_in(session: &Session) -> Option<HandInView> {
    let (attempt, (lesson, at)) = (session.open_attempt()?, session.lessons.open_lesson()?);
    let code = attempt.attempt().to_text();
    let fits = Submission::read(&code).is_ok();
    let args = [
        ("name", Arg::from(attempt.hand_in.name.as_str())),
        ("title", lesson.title.as_str().into()),
    ];
    let tasks = lesson.parts.iter().enumerate().skip(lesson.steps().start);
    let tasks = tasks.filter(|(_, part)| matches!(part.task, Task::Exercise(_)));
    let task = |(nth, part): (usize, &Part)| {
        // For the open part, only close the dialog, so that the student continues where they were.
        let back = if nth == at.part {
            Message::Page(PageMessage::Dialog(None))
        } else {
            Message::Lessons(LessonsMessage::GoToPart(nth))
        };
        let is_solved = fits && attempt.has_solved(nth);
        HandInTask { title: part.title.clone(), return_message: (!is_solved).then_some(back) }
    };
    let mut warnings = attempt_warnings::for_exercise(session);
    warnings.extend(attempt_warnings::unreadable(session.page.lang, attempt, lesson));
    warnings.extend((!fits).then(|| word(session.page.lang, "hand-in-too-large")));
    Some(HandInView {
        title: text(session.page.lang, "hand-in-whose", &args),
        tasks: tasks.map(task).collect(),
        exercises: Vec::new(),
        summary: String::new(),
        link: format!("{}#{code}", links::short_prefix(&session.page)),
        code,
        warnings,
    })
}

/// The heading above a part: the student's name, and their points once they have any.
pub(crate) fn part_heading(session: &Session, attempt: &StudentAttempt) -> String {
    let args = [("name", attempt.hand_in.name.as_str().into())];
    let student = text(session.page.lang, "exercise-of", &args);
    let open = session.lessons.open_lesson().filter(|_| attempt.log.has_points);
    match open.map(|it| attempt.score(it.0)).filter(|it| it.0 != 0) {
        Some(points) => format!("{student} · {}", points_text(session.page.lang, points)),
        None => student,
    }
}
