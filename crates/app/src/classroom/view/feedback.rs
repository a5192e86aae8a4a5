//! View data for one student's feedback report, and for the task that is shown beside a watched run.

use super::gradebook::feedback;
use super::results::part_refused;
use crate::Session;
use crate::classroom::feedback::export::link_export_error;
use crate::classroom::feedback::review::{ReviewedWork, WorkReview};
use crate::classroom::feedback::{FeedbackOrigin, FeedbackState, columns_of};
use crate::classroom::gradebook::{MistakeKind, StudentMistake};
use crate::classroom::grading::TaskResult;
use crate::formats::feedback_link::{ExerciseResult, FeedbackError};
use crate::formats::points::{exact_mean, exercise_score, percent, points_text, rounded};
use crate::links;
use crate::links::length_warning;
use slotlab_common::i18n::{Lang, moment, text, word};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::feedback::{
    ExerciseFeedback, FeedbackEditor, FeedbackReport, FeedbackView, TaskFeedback,
};

pub(crate) fn draw(session: &Session) -> FeedbackView {
    let (grader, state) = (&session.classroom.grader, &session.classroom.feedback);
    let shows_class =
        session.page.dialog == Some(Dialog::Classroom) && session.classroom.has_hand_ins();
    FeedbackView {
        class: shows_class
            .then(|| feedback::draw(session.page.lang, grader, state.assignment(grader))),
        report: state.is_shown.then(|| report(session)),
        watched: state.watched.and_then(|_| watched(session)),
    }
}

fn button(lang: Lang, id: &str, msg: impl Into<Message>) -> Button {
    Button::new(word(lang, id), msg)
}

#[inline(never)]
fn report(session: &Session) -> FeedbackReport {
    let (lang, state) = (session.page.lang, &session.classroom.feedback);
    if let Some(error) = state.error {
        let id = match error {
            FeedbackError::Damaged => "feedback-damaged",
            FeedbackError::NewerVersion => "feedback-newer",
        };
        return FeedbackReport {
            title: word(lang, "feedback-open"),
            summary: word(lang, id),
            ..FeedbackReport::default()
        };
    }
    let results = &state.report.exercises;
    let is_pending = results.iter().any(|it| it.score().is_none() && it.work.is_some());
    // The upload file has the same two decimals.
    let average = exact_mean(results.iter().map(ExerciseResult::exact_score)).unwrap_or(0.0);
    let average = (rounded(100.0 * average) / 100.0).to_string();
    FeedbackReport {
        title: text(lang, "feedback-title", &[("name", state.report.name.as_str().into())]),
        summary: if is_pending {
            word(lang, "gradebook-pending")
        } else {
            text(lang, "feedback-total", &[("score", average.into())])
        },
        comment: state.report.comment.clone(),
        exercises: (0..results.len()).map(|index| exercise(session, index)).collect(),
        editor: editor(session),
    }
}

fn editor(session: &Session) -> Option<FeedbackEditor> {
    let (grader, state) = (&session.classroom.grader, &session.classroom.feedback);
    let (lang, site, table) = (
        session.page.lang,
        links::prefix(&session.page),
        grader.table_for(state.assignment(grader)),
    );
    let (row, count) = (state.row(&table)?, table.students.len());
    let export_error = link_export_error(
        lang,
        grader,
        &table,
        &columns_of(grader, &table, state.assignment(grader)),
    );
    let link = export_error.is_none().then(|| site + &state.report.clone().into_link());
    let notes = [
        export_error.or_else(|| Some(word(lang, "feedback-link-note"))),
        link.as_ref().and_then(|link| length_warning(lang, link)),
        links::host_warning(&session.page),
        session.storage.has_unsaved().then(|| word(lang, "gradebook-not-saved")),
    ];
    let buttons = [
        Some(button(
            lang,
            "shared-run-to-classroom",
            Message::Page(PageMessage::Dialog(Some(Dialog::Classroom))),
        )),
        row.checked_sub(1).map(|row| button(lang, "feedback-previous", FeedbackMessage::Edit(row))),
        (row + 1 < count).then(|| button(lang, "feedback-next", FeedbackMessage::Edit(row + 1))),
    ];
    Some(FeedbackEditor {
        link,
        notes: notes.into_iter().flatten().collect(),
        buttons: buttons.into_iter().flatten().collect(),
    })
}

fn exercise(session: &Session, index: usize) -> ExerciseFeedback {
    let (lang, state) = (session.page.lang, &session.classroom.feedback);
    let (result, invalid) = (&state.report.exercises[index], state.invalid_scores.get(&index));
    let lesson = result.lesson.as_ref().and_then(|it| session.lessons.assigned(it));
    let mut view = ExerciseFeedback {
        title: lesson.map_or(&result.title, |it| &it.title).clone(),
        score: match result.score() {
            Some(score) => format!("{score} / 100"),
            None if result.work.is_some() => word(lang, "gradebook-pending"),
            None => word(lang, "gradebook-missing"),
        },
        override_text: invalid
            .cloned()
            .or(result.adjusted.map(|it| it.to_string()))
            .unwrap_or_default(),
        override_error: invalid.map(|_| word(lang, "feedback-invalid-score")),
        notes: Vec::from_iter(
            result.adjusted.map(|_| super::gradebook::override_note(lang, result.graded)),
        ),
        ..ExerciseFeedback::default()
    };
    view.notes.extend(result.points.map(|it| points_text(lang, it)));
    view.notes.extend(result.is_outside.then(|| word(lang, "points-not-counted")));
    let note = match state.reviews.get(index) {
        None | Some(WorkReview::AwaitsLessons | WorkReview::Running(_)) => {
            Some("feedback-replaying")
        }
        Some(WorkReview::Absent) => result.graded.map(|_| "feedback-no-work"),
        Some(WorkReview::Failed) => Some("feedback-no-replay"),
        Some(WorkReview::Done(work)) => {
            let ReviewedWork { wording, grade, findings, points } = &**work;
            // A built-in exercise has a title in the student's language.
            view.title.clone_from(&wording.lesson.title);
            view.tasks = grade.tasks.iter().map(|it| task(lang, state, work, index, it)).collect();
            for StudentMistake { part, kind, .. } in
                findings.mistakes.iter().filter(|it| !it.kind.is_in_task())
            {
                view.questions.push((
                    wording.question(*part, kind),
                    answered(lang, wording.mistake(lang, *part, kind)),
                ));
            }
            let score =
                exercise_score(&wording.lesson, &grade.solved(), result.points.and(Some(points)));
            result
                .graded
                .filter(|it| *it != percent(score) && !result.is_outside)
                .map(|_| "feedback-differs")
        }
    };
    view.notes.extend(note.map(|id| word(lang, id)));
    view
}

fn answered(lang: Lang, answer: String) -> String {
    text(lang, "feedback-answered", &[("answer", answer.into())])
}

/// A part's points, and why a goal or an answer that is met has earned none.
fn points_note(lang: Lang, work: &ReviewedWork, result: &TaskResult) -> String {
    let lesson = &work.wording.lesson;
    let points = work.points.in_part(lesson, result.part, result.is_solved());
    let (goals, conditions) =
        result.goals.split_at(lesson.goal_texts(result.part).len().min(result.goals.len()));
    let reason = match goals.iter().filter(|it| **it).count() {
        met if met <= points.0 => return points_text(lang, points),
        _ if result.rules.contains(&false) => "points-broken-rule",
        _ if conditions.contains(&false) => "points-conditions",
        _ => "points-unaided",
    };
    format!("{}. {}", points_text(lang, points), word(lang, reason))
}

fn task(
    lang: Lang,
    state: &FeedbackState,
    work: &ReviewedWork,
    exercise: usize,
    result: &TaskResult,
) -> TaskFeedback {
    let (ReviewedWork { wording, findings, .. }, part) = (work, result.part);
    let goals = wording.lesson.graded_goals(lang, part).into_iter().zip(&result.goals);
    let checks = goals.chain(wording.rules(part).into_iter().zip(&result.rules));
    let mistake = findings.first_mistake(part);
    let buttons = [
        mistake.map(|_| {
            button(lang, "feedback-show-mistake", FeedbackMessage::ShowMistake(exercise, part))
        }),
        (!result.actions.is_empty())
            .then(|| button(lang, "feedback-watch", FeedbackMessage::Watch(exercise, part))),
    ];
    let score = findings.scores.iter().find(|it| it.0 == part);
    let notes = [
        state.report.exercises[exercise].points.map(|_| points_note(lang, work, result)),
        score.and_then(|it| super::results::score_notes(lang, &wording.lesson, &[*it]).pop()),
        findings.solutions.contains(&part).then(|| word(lang, "feedback-solution-opened")),
        result.refusal().map(|why| part_refused(lang, part, why)),
    ];
    TaskFeedback {
        title: wording.title(lang, part),
        paragraphs: wording.paragraphs(part).iter().map(|it| wording.rich(part, it)).collect(),
        checks: checks.map(|(text, holds)| (wording.rich(part, &text), *holds)).collect(),
        mistake: mistake.map(|it| first_mistake(lang, work, it)),
        notes: notes.into_iter().flatten().collect(),
        buttons: buttons.into_iter().flatten().filter(|_| !result.link.is_empty()).collect(),
    }
}

fn first_mistake(lang: Lang, work: &ReviewedWork, mistake: &StudentMistake) -> String {
    let StudentMistake { part, at, ref kind, .. } = *mistake;
    let mut description = work.wording.mistake(lang, part, kind);
    if let MistakeKind::Answer(answer) = kind
        && let Some((question, _)) = work.wording.answer(part, answer)
    {
        description = format!("{question} {}", answered(lang, description));
    }
    let id = if matches!(kind, MistakeKind::UnmetGoal(_)) {
        "feedback-at-end"
    } else {
        "feedback-first-mistake"
    };
    let time = moment(lang, Time::default(), Time::default().plus_micros(at));
    text(lang, id, &[("time", time.into()), ("what", description.into())])
}

#[inline(never)]
fn watched(session: &Session) -> Option<TaskFeedback> {
    let (lang, state) = (session.page.lang, &session.classroom.feedback);
    let watched = state.watched.filter(|it| it.lab == Some(session.labs.open().lab))?;
    let (work, result) = state.reviews.get(watched.exercise)?.task(watched.part)?;
    let mut view = task(lang, state, work, watched.exercise, result);
    if state.origin != Some(FeedbackOrigin::Details) {
        view.buttons.push(button(lang, "feedback-return", FeedbackMessage::Return));
    }
    Some(view)
}
