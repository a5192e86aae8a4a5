//! The file that goes back to the learning system: which scores it gets, and why it cannot be written yet.

use super::labels::{names, title, titles};
use crate::app::classroom::feedback::feedback_for;
use crate::app::classroom::gradebook::{
    ExportedScore, Grader, ScoreTable, StudentScores, exercise_key,
};
use crate::protocol::msg::roster::ScoreSource;
use crate::say::{Lang, text, word};

/// A score that can be exported: the mean of some columns of the gradebook.
#[derive(Clone)]
pub(super) struct ExportSource {
    pub(super) source: ScoreSource,
    pub(super) title: String,
    columns: Vec<usize>,
}

/// The roster as CSV, with each student's score and comment. With the page's address in `site`, their feedback link
/// follows the comment.
///
/// # Errors
/// A sentence, if there is no usable roster or a score is not known.
#[inline(never)]
pub fn upload_csv(lang: Lang, grader: &Grader, site: Option<&str>) -> Result<String, String> {
    let table = grader.table();
    let sources = sources(lang, grader, &table);
    let source = chosen(grader, &sources);
    if let Some(reason) = obstacle(lang, grader, &table, source) {
        return Err(reason);
    }
    let titles = titles(lang, grader, &table);
    let link = |student: &StudentScores<'_>| {
        Some(
            site?.to_owned() + &feedback_for(grader, student, &titles, &source.columns).into_link(),
        )
    };
    let score = |student: &StudentScores<'_>| ExportedScore {
        percent: student.mean(&source.columns),
        comment: student.comment.clone(),
        link: link(student),
    };
    let scores: Vec<_> = table.students.iter().filter(|it| it.is_on_roster).map(score).collect();
    let title = if source.source == ScoreSource::Average { "Slotlab" } else { &source.title };
    let feedback = text(lang, "roster-feedback-title", &[("title", title.into())]);
    Ok(grader.roster().export(&scores, [title, &feedback]))
}

/// A sentence that names the exercises without which some hand-ins have no score.
pub fn missing_exercises(lang: Lang, grader: &Grader) -> Option<String> {
    let table = grader.table();
    missing(lang, grader, &table, &(0..table.columns.len()).collect::<Vec<_>>())
}

fn missing(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    columns: &[usize],
) -> Option<String> {
    let unknown = columns.iter().filter(|it| table.columns[**it].1.is_none());
    let ungraded = unknown.filter(|column| grader.has_ungraded(table, **column));
    let titles: Vec<String> =
        ungraded.map(|column| title(lang, grader, table.columns[*column].0)).collect();
    let list = || names(titles.iter().map(String::as_str), titles.len());
    (!titles.is_empty()).then(|| text(lang, "roster-missing-exercises", &[("list", list().into())]))
}

/// Why the file cannot be written.
pub(super) fn obstacle(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    ExportSource { columns, .. }: &ExportSource,
) -> Option<String> {
    if !table.has_roster || !grader.roster().errors.is_empty() {
        Some(word(lang, "roster-export-unsettled"))
    } else if columns.is_empty() {
        Some(word(lang, "roster-export-empty"))
    } else {
        let is_pending = columns.iter().any(|column| grader.has_ungraded(table, *column));
        missing(lang, grader, table, columns)
            .or_else(|| is_pending.then(|| word(lang, "roster-export-pending")))
    }
}

/// The average, then each assignment that counts, then each exercise.
pub(super) fn sources(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> Vec<ExportSource> {
    let (title, columns) = (word(lang, "roster-average"), (0..table.columns.len()).collect());
    let mut all = vec![ExportSource { source: ScoreSource::Average, title, columns }];
    for (index, assignment) in grader.book.assignments.iter().enumerate() {
        let known = assignment.exercises.iter().filter(|key| grader.is_scored(key));
        let columns = known.filter_map(|key| {
            let column = table.position(grader.column(key));
            // An exercise that the teacher removed has no column and does not count.
            (column.is_some() || grader.catalog.find(key).is_some()).then_some(column)
        });
        let title = match assignment.title.trim() {
            "" => text(lang, "hand-out-untitled", &[("nth", (index + 1).into())]),
            title => title.to_owned(),
        };
        if let Some(columns) = columns.collect::<Option<Vec<_>>>().filter(|it| !it.is_empty()) {
            all.push(ExportSource { source: ScoreSource::Assignment(index), title, columns });
        }
    }
    for (column, title) in titles(lang, grader, table).into_iter().enumerate() {
        let (digest, exercise) = table.columns[column];
        let source = ScoreSource::Exercise(exercise.map_or(digest, exercise_key).to_owned());
        all.push(ExportSource { source, title, columns: vec![column] });
    }
    all
}

/// The teacher's choice, or else the only assignment, or else the average.
pub(super) fn chosen<'a>(grader: &Grader, sources: &'a [ExportSource]) -> &'a ExportSource {
    let is_chosen = |it: &&ExportSource| match (&it.source, &grader.book.roster_options.source) {
        (ScoreSource::Exercise(a), Some(ScoreSource::Exercise(b))) => {
            grader.column(a) == grader.column(b)
        }
        (a, b) => Some(a) == b.as_ref(),
    };
    let mut assignments =
        sources.iter().filter(|it| matches!(it.source, ScoreSource::Assignment(_)));
    let only = if grader.only.is_empty() {
        assignments.next().filter(|_| assignments.next().is_none())
    } else {
        // All that was selected on the command line, under its own title if it has one.
        sources[1..].iter().find(|it| it.columns.len() == sources[0].columns.len())
    };
    sources.iter().find(is_chosen).or(only).unwrap_or(&sources[0])
}
