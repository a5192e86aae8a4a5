//! The class's most common wrong answers, for the page and for a terminal.

use crate::classroom::feedback::columns_of;
use crate::classroom::feedback::export::{link_export_error, wrong_answer_row};
use crate::classroom::gradebook::{CommonMistake, Grader, exercise_key};
use crate::classroom::labels::assignment_titles;
use crate::classroom::labels::names;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::feedback::ClassFeedback;

/// The page and the terminal list this many wrong answers. The CSV has all.
const MAX_LISTED: usize = 10;

#[inline(never)]
pub(crate) fn draw(lang: Lang, grader: &Grader, assignment: Option<usize>) -> ClassFeedback {
    let table = grader.table_for(assignment);
    let is_pending = |it| grader.findings(it).is_none();
    let is_grading = grader.progress().is_some() && grader.book.entries.iter().any(is_pending);
    let mistakes = if is_grading { Vec::new() } else { grader.common_mistakes(assignment) };
    let titles = assignment_titles(lang, grader).into_iter().enumerate();
    let assignments = titles.filter(|(index, _)| {
        assignment == Some(*index) || !columns_of(grader, &table, Some(*index)).is_empty()
    });
    let row = |common: &CommonMistake<'_>| {
        let msg = FeedbackMessage::Present(exercise_key(common.exercise).to_owned(), common.part);
        let mut row = wrong_answer_row(lang, &table, common);
        row.present = Some(Button::new(word(lang, "feedback-present"), msg));
        row
    };
    ClassFeedback {
        assignments: assignments.collect(),
        assignment,
        wrong_answers: mistakes.iter().take(MAX_LISTED).map(row).collect(),
        summary: if is_grading {
            word(lang, "gradebook-pending")
        } else {
            summary(lang, mistakes.len())
        },
        export_error: link_export_error(
            lang,
            grader,
            &table,
            &columns_of(grader, &table, assignment),
        ),
    }
}

fn summary(lang: Lang, count: usize) -> String {
    let id = match count {
        0 => "feedback-no-wrong-answers",
        1..=MAX_LISTED => "feedback-all-listed",
        _ => "feedback-some-listed",
    };
    text(lang, id, &[("listed", MAX_LISTED.into()), ("count", count.into())])
}

/// The most common wrong answers, as a terminal shows them.
pub fn wrong_answers_text(lang: Lang, grader: &Grader) -> String {
    let view = draw(lang, grader, None);
    let mut lines = vec![word(lang, "feedback-wrong-answers"), view.summary];
    for row in view.wrong_answers {
        let args = [("count", row.students.len().into()), ("of", row.handed_in.into())];
        lines.push(format!("\n{}: {}", text(lang, "feedback-students", &args), row.answer));
        let students = names(row.students.iter().map(String::as_str), row.students.len());
        let details = [row.question, format!("{} · {}", row.exercise, row.part), students];
        lines.extend(details.iter().filter(|it| !it.is_empty()).map(|it| format!("  {it}")));
    }
    lines.join("\n") + "\n"
}
