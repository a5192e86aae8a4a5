//! Exports a class's wrong answers and its feedback links as CSV.

use super::wording::LessonWording;
use super::{columns_of, feedback_for};
use crate::classroom::gradebook::scoring::Scoring;
use crate::classroom::gradebook::{CommonMistake, Grader, ScoreTable, StudentScores};
use crate::classroom::labels::titles;
use crate::classroom::owner_prompts::group_export_error;
use crate::formats::answer_log::value_seed;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::feedback::WrongAnswerRow;
use slotlab_what_if::table_text::csv_of;

pub(crate) fn wrong_answer_row(
    lang: Lang,
    table: &ScoreTable<'_>,
    common: &CommonMistake<'_>,
) -> WrongAnswerRow {
    let CommonMistake {
        exercise,
        part,
        handed_in,
        example,
        variant_source: (name, variant, attempt_seed),
        ..
    } = *common;
    let wording = LessonWording::new(
        exercise
            .for_student(name, &value_seed(variant, attempt_seed))
            .unwrap_or_else(|_| exercise.clone()),
    );
    let (mut question, answer) =
        (wording.question(part, example), wording.mistake(lang, part, example));
    if exercise.is_individual() && 1 < common.students.len() {
        question = text(lang, "feedback-one-example", &[("question", question.into())]);
    }
    let mut row = WrongAnswerRow::default();
    row.students.extend(common.students.iter().map(|it| table.students[*it].name.clone()));
    (row.exercise, row.part) = (exercise.title.clone(), wording.title(lang, part));
    (row.handed_in, row.question, row.answer) = (handed_in, question, answer);
    row
}

/// Every wrong answer in the assignment with this index, or in all exercises, the most common first.
pub fn wrong_answers_csv(lang: Lang, grader: &Grader, assignment: Option<usize>) -> String {
    let head = [
        "feedback-column-count",
        "feedback-column-handed-in",
        "grade-exercise",
        "feedback-column-part",
        "feedback-column-question",
        "feedback-column-answer",
        "feedback-column-names",
    ];
    let table = grader.table();
    let mut lines = vec![head.map(|id| word(lang, id)).to_vec()];
    for common in grader.common_mistakes(assignment) {
        let WrongAnswerRow { students, handed_in, exercise, part, question, answer, .. } =
            wrong_answer_row(lang, &table, &common);
        let [count, total] = [students.len(), handed_in].map(|it| it.to_string());
        lines.push(vec![count, total, exercise, part, question, answer, students.join("; ")]);
    }
    csv_of(&lines)
}

/// The reason why feedback links for these columns would have wrong scores, if any.
pub(crate) fn link_export_error(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    columns: &[usize],
) -> Option<String> {
    if columns.is_empty() {
        return Some(word(lang, "feedback-no-scores"));
    }
    let is_ungraded =
        grader.is_provisional || columns.iter().any(|it| grader.has_ungraded(table, *it));
    group_export_error(lang, grader)
        .or_else(|| missing_assignment(lang, grader, table, columns))
        .or_else(|| is_ungraded.then(|| word(lang, "feedback-ungraded")))
}

/// The message for the teacher if a score in these columns is unknown because the gradebook lacks an assignment.
pub(crate) fn missing_assignment(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    columns: &[usize],
) -> Option<String> {
    let entries = table.students.iter().flat_map(|student| {
        let not_overridden = columns.iter().filter(|it| student.overrides[**it].is_none());
        not_overridden.flat_map(|it| &student.entries[*it])
    });
    let mut scorings = entries.map(|it| grader.counted(it, table.assignment).scoring);
    scorings
        .any(|it| matches!(it, Scoring::MissingAssignment(_)))
        .then(|| word(lang, "points-add-assignment"))
}

/// A student's result in these columns, for the feedback cell of a learning system.
pub(crate) fn result_sentence(
    lang: Lang,
    student: &StudentScores<'_>,
    columns: &[usize],
) -> String {
    if student.mean(columns).is_none() {
        return word(lang, "points-no-result");
    }
    let solved = columns.iter().filter(|it| student.scores[**it] == Some(100)).count();
    let args = [("solved", solved.into()), ("of", columns.len().into())];
    let not_overridden = columns.iter().filter(|it| student.overrides[**it].is_none());
    let result = text(lang, "points-result", &args);
    if not_overridden.filter_map(|it| student.best[*it]).any(|it| it.scoring == Scoring::Outside) {
        format!("{result} {}", word(lang, "points-not-counted"))
    } else {
        result
    }
}

/// Each student's score, comment and feedback link for the assignment with this index, or for all exercises. `site` is
/// the address of the page that opens the links. A student whose score is unknown has neither score nor link.
///
/// # Errors
/// Returns a message for the teacher if a score is not known.
pub fn feedback_csv(
    lang: Lang,
    grader: &Grader,
    assignment: Option<usize>,
    site: &str,
) -> Result<String, String> {
    let table = grader.table_for(assignment);
    let (titles, columns) = (titles(lang, grader, &table), columns_of(grader, &table, assignment));
    if let Some(reason) = link_export_error(lang, grader, &table, &columns) {
        return Err(reason);
    }
    let head = [
        "grade-name",
        "gradebook-id",
        "feedback-column-email",
        "grade-score",
        "feedback-comment",
        "feedback-link",
    ];
    let (roster, unknown) = (grader.roster(), grader.unknown_scores(&table, &columns));
    let line = |(row, student): (usize, &StudentScores<'_>)| {
        let email = roster.students.get(row).map(|it| it.email.clone()).unwrap_or_default();
        let score = student.mean(&columns).unwrap_or(0).to_string();
        let link =
            site.to_owned() + &feedback_for(grader, &table, student, &titles, &columns).into_link();
        let (score, link) = if unknown[row].is_some() { Default::default() } else { (score, link) };
        vec![student.name.clone(), student.id.clone(), email, score, student.comment.clone(), link]
    };
    let mut lines = vec![head.map(|id| word(lang, id)).to_vec()];
    lines.extend(table.students.iter().enumerate().map(line));
    Ok(csv_of(&lines))
}
