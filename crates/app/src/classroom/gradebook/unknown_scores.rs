//! Finds the students whose score is not known, because some of their work could not be read or is not due yet.
//!
//! Invariant: an unknown score is never exported as 0.

use super::{Grader, InputError, Owners, ScoreTable, StudentScores, receipt_for};

/// The extensions of image files, which are not treated as unread work when submitted with a hand-in.
const PICTURES: [&str; 6] = [".png", ".jpg", ".jpeg", ".gif", ".heic", ".webp"];

/// Why a score is not known.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum UnknownScore {
    /// The student submitted something, and no hand-in was read.
    Unread,
    /// Some of their work cannot be read or replayed.
    Incomplete,
    Extension,
    /// They have no hand-in, and the roster does not say whether they submitted one or have more time.
    NoHandIn,
}

/// An input that gave no hand-in.
pub(crate) struct UnreadInput<'a> {
    pub(crate) source: &'a str,
    error: &'a InputError,
    /// The rows of the students that it may belong to, judged by its name.
    pub(crate) rows: Vec<usize>,
    has_account: bool,
}

impl UnreadInput<'_> {
    fn may_hold_work(&self) -> bool {
        let name = self.source.to_lowercase();
        *self.error != InputError::NoHandIn && !PICTURES.iter().any(|it| name.ends_with(it))
    }

    fn is_line_of(&self, path: &str) -> bool {
        !path.is_empty() && self.source.strip_prefix(path).is_some_and(|it| it.starts_with(':'))
    }

    /// Whether its student still lacks a score, in which case their row names this input.
    pub(crate) fn is_outstanding(
        &self,
        table: &ScoreTable<'_>,
        unknown: &[Option<UnknownScore>],
    ) -> bool {
        self.rows.iter().any(|row| {
            let scores = &table.students[*row].scores;
            scores.is_empty() || scores.contains(&None) || unknown[*row].is_some()
        })
    }
}

impl Grader {
    /// One `UnreadInput` for each item in the gradebook's `unreadable`.
    pub(crate) fn unread_inputs(&self) -> Vec<UnreadInput<'_>> {
        let directory = &self.owners().directory;
        let inputs = self.book.unreadable.iter().map(|(source, error)| {
            // A line's number follows the path of a file with several links.
            let paths = [source, source.split(':').next().unwrap_or_default()];
            let submitter = paths
                .into_iter()
                .map(|it| receipt_for(it).submitter)
                .find(|it| it.account.is_some());
            let rows = match &submitter {
                _ if directory.students.is_empty() => Vec::new(),
                Some(identity) => directory.locate(identity).map_or_else(
                    || directory.roster.index().named(&identity.name),
                    |row| vec![row],
                ),
                None => directory.in_file_name(source, ""),
            };
            UnreadInput { source, error, rows, has_account: submitter.is_some() }
        });
        inputs.collect()
    }

    /// Forgets the unreadable inputs, except those that leave a student's score unknown.
    pub(crate) fn dismiss_unreadable(&mut self) {
        let table = self.table();
        let unknown = self.unknown_totals(&table);
        let is_needed = |it: &UnreadInput<'_>| {
            it.is_outstanding(&table, &unknown) || (it.has_account && !table.has_roster)
        };
        let needed = self.unread_inputs().into_iter().filter(is_needed);
        self.book.unreadable = needed.map(|it| (it.source.to_owned(), it.error.clone())).collect();
    }

    /// For each row, why its mean of all columns is not known.
    pub(crate) fn unknown_totals(&self, table: &ScoreTable<'_>) -> Vec<Option<UnknownScore>> {
        self.unknown_scores(table, &(0..table.columns.len()).collect::<Vec<_>>())
    }

    /// For each row, why its mean of these columns is not known.
    pub(crate) fn unknown_scores(
        &self,
        table: &ScoreTable<'_>,
        columns: &[usize],
    ) -> Vec<Option<UnknownScore>> {
        let (roster, owners, unread) = (self.roster(), self.owners(), self.unread_inputs());
        let reason = |(row, student): (usize, &StudentScores<'_>)| {
            let student_inputs: Vec<_> =
                unread.iter().filter(|it| it.rows.contains(&row)).collect();
            let has_work = columns.iter().any(|it| !student.entries[*it].is_empty())
                || self.has_withheld_work(&owners, table, columns, row);
            let is_decided = columns.iter().any(|it| student.overrides[*it].is_some())
                && columns.iter().all(|it| student.scores[*it].is_some());
            if is_decided || student.mean(columns) == Some(100) {
                None
            } else if roster.has_extension(row) && !(has_work && roster.is_final(row)) {
                Some(UnknownScore::Extension)
            } else if has_work {
                let receipts = owners.receipts[row].iter().map(|it| &self.book.receipts[it.0]);
                let entries = || columns.iter().flat_map(|it| &student.entries[*it]);
                let is_resent = receipts
                    .filter(|it| it.submitter.account.is_none())
                    .filter(|it| !student_inputs.iter().any(|input| input.is_line_of(&it.path)))
                    .any(|it| entries().any(|entry| it.entries.contains(&entry.id)));
                self.is_incomplete(student, columns, &student_inputs, is_resent)
                    .then_some(UnknownScore::Incomplete)
            } else {
                match roster.has_submitted(row) {
                    _ if !student_inputs.is_empty() => Some(UnknownScore::Unread),
                    Some(has_submitted) => has_submitted.then_some(UnknownScore::Unread),
                    None => Some(UnknownScore::NoHandIn),
                }
            }
        };
        table.students.iter().enumerate().map(reason).collect()
    }

    /// Whether the row submitted work for these columns that was read but may be a copy.
    fn has_withheld_work(
        &self,
        owners: &Owners,
        table: &ScoreTable<'_>,
        columns: &[usize],
        row: usize,
    ) -> bool {
        let row_questions = owners.questions.iter().filter(|it| it.submitters.contains(&row));
        row_questions
            .flat_map(|it| &it.exercises)
            .filter_map(|it| table.position(self.column(it)))
            .any(|it| columns.contains(&it))
    }

    /// Whether some of the student's work may be missing from the score. With `is_resent`, a hand-in for these columns
    /// was sent separately and replaces what was unreadable.
    fn is_incomplete(
        &self,
        student: &StudentScores<'_>,
        columns: &[usize],
        unread: &[&UnreadInput<'_>],
        is_resent: bool,
    ) -> bool {
        let mut imperfect_columns = columns.iter().filter(|it| student.scores[**it] != Some(100));
        let has_gap = columns.iter().any(|it| student.entries[*it].is_empty());
        let may_add_score = |it: &&UnreadInput<'_>| {
            let is_link = matches!(it.error, InputError::HandIn(_));
            it.may_hold_work()
                && if is_resent { has_gap && !it.has_account } else { has_gap || is_link }
        };
        unread.iter().any(may_add_score)
            || imperfect_columns.any(|column| {
                let score = student.best[*column].and_then(|it| self.score(it.entry));
                score.is_some_and(|it| it.parts.is_err() || it.has_omitted_part)
            })
    }
}
