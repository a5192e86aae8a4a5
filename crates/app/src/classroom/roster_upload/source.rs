//! Lists the scores that can be exported (the average, an assignment or an exercise), and guesses which one a roster is
//! for.

use crate::classroom::gradebook::scoring::Scoring;
use crate::classroom::gradebook::{Grader, ScoreTable, exercise_key};
use crate::classroom::labels::{assignment_titles, titles};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::roster::ScoreSource;

/// A score that can be exported: the mean of some columns of the gradebook.
#[derive(Clone)]
pub(crate) struct ExportSource {
    pub(crate) source: ScoreSource,
    pub(crate) title: String,
    pub(crate) columns: Vec<usize>,
}

/// The average, then each assignment that counts, then each exercise.
pub(super) fn sources(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> Vec<ExportSource> {
    let (title, columns) = (word(lang, "roster-average"), (0..table.columns.len()).collect());
    let mut all = vec![ExportSource { source: ScoreSource::Average, title, columns }];
    for (index, title) in assignment_titles(lang, grader).into_iter().enumerate() {
        let assignment = &grader.book.assignments[index];
        let scored = assignment.exercises.iter().filter(|key| grader.is_scored(key));
        let columns = scored.filter_map(|key| {
            let column = table.position(grader.column(key));
            // An exercise that the teacher removed has no column and does not count.
            (column.is_some() || grader.catalog.find(key).is_some()).then_some(column)
        });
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

/// The teacher's choice.
pub(super) fn chosen<'a>(grader: &Grader, sources: &'a [ExportSource]) -> Option<&'a ExportSource> {
    let is_chosen = |it: &&ExportSource| match (&it.source, &grader.book.roster_options.source) {
        (ScoreSource::Exercise(a), Some(ScoreSource::Exercise(b))) => {
            grader.column(a) == grader.column(b)
        }
        (a, b) => Some(a) == b.as_ref(),
    };
    sources.iter().find(is_chosen)
}

/// The assignment that the class handed in, or the average if there is none. An error, with a guess, if that is unclear.
pub(super) fn default_source<'a>(
    grader: &Grader,
    table: &ScoreTable<'_>,
    sources: &'a [ExportSource],
) -> Result<&'a ExportSource, &'a ExportSource> {
    let average = &sources[0];
    if !grader.selected_digests.is_empty() {
        // Export everything that was selected on the command line, under its own title if it has one.
        return Ok(sources[1..]
            .iter()
            .find(|it| it.columns.len() == average.columns.len())
            .unwrap_or(average));
    }
    let assignments = sources.iter().filter(
        |it| matches!(it.source, ScoreSource::Assignment(index) if !grader.is_unused(index)),
    );
    let assignments: Vec<_> = assignments.collect();
    let guess = if let [only] = assignments[..] { only } else { average };
    // A worksheet's participant numbers distinguish its hand-ins from those of other weeks.
    let submitted = grader.worksheet_entries();
    let count_students = |has_column: &dyn Fn(&usize) -> bool| {
        let rows = table.students.iter().filter(|row| {
            let columns = average.columns.iter().filter(|it| has_column(it));
            let mut entries = columns.flat_map(|it| &row.entries[*it]);
            entries.any(|entry| submitted.as_ref().is_none_or(|ids| ids.contains(&entry.id)))
        });
        rows.count()
    };
    // Tolerate a few students who handed in the wrong exercise.
    let fits = |source: &&ExportSource| {
        2 * count_students(&|it| !source.columns.contains(it))
            < count_students(&|it| source.columns.contains(it))
    };
    let is_submitted = |column: &usize| 0 < count_students(&|it| it == column);
    let mut found: Vec<_> = match (assignments.len(), &submitted) {
        (0, None) => vec![average],
        (0, Some(_)) if average.columns.iter().all(is_submitted) => vec![average],
        (0, Some(_)) => sources[1..].iter().filter(fits).collect(),
        (1, None) if guess.columns.len() == average.columns.len() => vec![guess],
        (1, None) | (_, Some(_)) => assignments.into_iter().filter(fits).collect(),
        (_, None) => Vec::new(),
    };
    // Assignments can share exercises.
    if let (Some(ids), [_, _, ..]) = (&submitted, &found[..]) {
        found.retain(|it| {
            let ScoreSource::Assignment(index) = it.source else { return true };
            let mut entries = grader.book.entries.iter().filter(|entry| ids.contains(&entry.id));
            entries.any(|entry| grader.counted(entry, Some(index)).scoring != Scoring::Outside)
        });
    }
    if let [only] = found[..] { Ok(only) } else { Err(guess) }
}
