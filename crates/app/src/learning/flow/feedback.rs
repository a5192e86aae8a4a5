//! Handles a teacher's feedback on a student's work: opens it, applies the teacher's edits, and opens the student's run
//! or a presentation from it.

use crate::Session;
use crate::classroom::feedback::export::{feedback_csv, wrong_answers_csv};
use crate::classroom::feedback::{
    FEEDBACK_KEY, FeedbackOrigin, WatchedTask, columns_of, feedback_for, work_of,
};
use crate::classroom::gradebook::AdjustedValue;
use crate::classroom::labels::titles;
use crate::formats::feedback_link::{ExerciseResult, StudentFeedback};
use crate::labs::sharing::article_script::REPLY_TIMEOUT_US;
use crate::links;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::PlaybackMessage;
use slotlab_ui_protocol::messages::feedback::{FeedbackMessage, MAX_COMMENT_CHARS};
use slotlab_ui_protocol::page::{Dialog, Topic};

#[inline(never)]
pub(crate) fn update(session: &mut Session, msg: FeedbackMessage) {
    session.classroom.change.typed_in =
        session.page.dialog.filter(|_| matches!(msg, FeedbackMessage::Score(..)));
    let (lang, grader, state) =
        (session.page.lang, &session.classroom.grader, &mut session.classroom.feedback);
    match msg {
        FeedbackMessage::Assignment(index) => state.scope = index.map(|it| (grader.book.id, it)),
        FeedbackMessage::SaveWrongAnswers => {
            let csv = wrong_answers_csv(lang, grader, state.assignment(grader));
            session.classroom_handler().download_csv("slotlab-wrong-answers", csv);
        }
        FeedbackMessage::SaveLinks => {
            if let Ok(csv) =
                feedback_csv(lang, grader, state.assignment(grader), &links::prefix(&session.page))
            {
                session.classroom_handler().download_grades("slotlab-feedback", csv);
            }
        }
        FeedbackMessage::Present(key, part) => present(session, &key, part),
        FeedbackMessage::Edit(row) => {
            let Some(key) = grader.table().students.get(row).map(|it| it.key.clone()) else {
                return;
            };
            state.open(FeedbackOrigin::Student(key), StudentFeedback::default());
            show_report(session);
        }
        FeedbackMessage::Comment(text) => {
            adjust(session, AdjustedValue::Comment(text.chars().take(MAX_COMMENT_CHARS).collect()))
        }
        FeedbackMessage::Score(exercise, text) => override_score(session, exercise, text),
        FeedbackMessage::Watch(exercise, part) => watch(session, exercise, part, false),
        FeedbackMessage::ShowMistake(exercise, part) => watch(session, exercise, part, true),
        FeedbackMessage::Return if state.origin.is_some() => show_report(session),
        _ => {}
    }
}

pub(crate) fn open_link(session: &mut Session, text: &str) {
    let parsed = StudentFeedback::read(text);
    let error = parsed.as_ref().err().copied();
    session.classroom.feedback.open(FeedbackOrigin::Link, parsed.unwrap_or_default());
    session.classroom.feedback.error = error;
    show_report(session);
}

fn show_report(session: &mut Session) {
    session.playback.pause();
    session.show_dialog(Some(Dialog::HandIn));
    session.classroom.feedback.is_shown = true;
}

fn present(session: &mut Session, key: &str, part: usize) {
    let found = session.classroom.grader.catalog.find(key).filter(|it| it.steps().contains(&part));
    let Some(lesson) = found.cloned() else { return };
    super::presentation::present_lesson(session, &lesson, part);
}

fn adjust(session: &mut Session, value: AdjustedValue) {
    if let Some(FeedbackOrigin::Student(key)) = &session.classroom.feedback.origin
        && session.classroom.grader.adjust(key, value, session.labs.date())
    {
        session.classroom_handler().save_gradebook();
    }
}

/// Overrides an exercise's score. Invalid text removes the override, so that typing 150 does not leave 15.
fn override_score(session: &mut Session, index: usize, text: String) {
    let (grader, state) = (&session.classroom.grader, &mut session.classroom.feedback);
    let table = grader.table();
    let Some(&column) = columns_of(grader, &table, state.assignment(grader)).get(index) else {
        return;
    };
    let percent = text.trim().parse().ok().filter(|it| *it <= 100);
    state.invalid_scores.remove(&index);
    if percent.is_none() && !text.trim().is_empty() {
        state.invalid_scores.insert(index, text);
    }
    let exercise = table.columns[column].0.to_owned();
    adjust(session, AdjustedValue::Score { exercise, percent });
}

/// Plays the student's run of a task; with `stops`, it pauses at the first mistake. The run is opened again each time,
/// because the viewer may have changed the one on the stage.
fn watch(session: &mut Session, exercise: usize, part: usize, stops: bool) {
    let state = &mut session.classroom.feedback;
    let found = state.reviews.get(exercise).and_then(|it| it.task(part));
    let Some((work, task)) = found.filter(|(_, task)| !task.link.is_empty()) else { return };
    // The reply to a wrong command arrives a moment after it.
    let mistake = work.findings.first_mistake(part).filter(|_| stops);
    let stop_at = mistake.map(|it| (it.at + REPLY_TIMEOUT_US).min(task.duration_us));
    let (link, student) =
        (task.link.clone(), (work.grade.hand_in.name.clone(), task.actions.clone()));
    state.watched = Some(WatchedTask { exercise, part, stop_at, lab: None });
    session.watch_hand_in(&link);
    session.classroom.watched_student = Some(student);
}

/// Plays a run of the teacher's detailed table beside its task.
pub(crate) fn watch_details(session: &mut Session, link: &str) {
    session.watch_hand_in(link);
    let (grader, state) = (&session.classroom.grader, &mut session.classroom.feedback);
    let Some((entry, part)) = grader.origin_of(link) else { return };
    let exercises =
        vec![ExerciseResult { work: work_of(grader, entry), ..ExerciseResult::default() }];
    state
        .open(FeedbackOrigin::Details, StudentFeedback { exercises, ..StudentFeedback::default() });
    state.watched = Some(WatchedTask { exercise: 0, part, stop_at: None, lab: None });
}

/// Runs after every message while feedback is shown or one of its runs is watched.
#[inline(never)]
pub(crate) fn sync(session: &mut Session) {
    session.classroom.feedback.is_shown &= session.page.dialog == Some(Dialog::HandIn);
    if session.classroom.feedback.is_editing() {
        sync_gradebook(session);
    }
    if let Some(watched) = session.classroom.feedback.watched.filter(|_| session.opening.is_none())
    {
        sync_run(session, watched);
    }
    session.classroom.feedback.replay(&session.lessons);
}

fn sync_gradebook(session: &mut Session) {
    let (grader, state) = (&session.classroom.grader, &mut session.classroom.feedback);
    let table = grader.table_for(state.assignment(grader));
    // Another tab may have removed the student.
    let Some(row) = state.row(&table) else { return session.show_dialog(Some(Dialog::Classroom)) };
    let columns = columns_of(grader, &table, state.assignment(grader));
    state.update(feedback_for(
        grader,
        &table,
        &table.students[row],
        &titles(session.page.lang, grader, &table),
        &columns,
    ));
}

/// Attaches the task to its run once that is open, and forgets it when another lab opens.
fn sync_run(session: &mut Session, watched: WatchedTask) {
    let (lab, state) = (Some(session.labs.open().lab), &mut session.classroom.feedback);
    if watched.lab == lab {
        return;
    }
    let has_opened = watched.lab.is_none() && session.classroom.watched_student.take().is_none();
    state.watched = has_opened.then_some(WatchedTask { lab, ..watched });
    let value = state.watched.and_then(|_| serde_json::to_string(state).ok());
    session.effects.push(Effect::SetTabValue { key: FEEDBACK_KEY.into(), value });
    let (true, Some(shared), Some(run)) =
        (has_opened, &mut session.sharing.shared_run, &session.run)
    else {
        return;
    };
    // The banner of a watched run leads to the teacher's dialog, so show it only for runs opened from there.
    shared.shows_notice = state.origin == Some(FeedbackOrigin::Details);
    session.navigation.open(Topic::Failover);
    if let Some(moment) = watched.stop_at.map(|at| run.zero().plus_micros(at)) {
        session.route(PlaybackMessage::Seek(moment).into());
        session.playback.pause();
    }
    session.undo.history.hide_toast();
}
