//! Writes the roster with scores as a CSV file that a learning system can import.
//!
//! Moodle refuses rows of different lengths and unknown users, so every row gets the header's length and no student is
//! added. Canvas takes each unknown column for an assignment, so it gets no feedback column. It also takes
//! each cell that differs from its present grade for a change, so it gets no cell that Slotlab did not change.

use super::feedback_cell::{ExportedFeedback, FeedbackFormat, FeedbackWording};
use super::sheet::cell_at;
use super::system::canvas_identity_width;
use super::{ClassRoster, ColumnRole, GradeScale, RosterSystem, vocabulary};

/// The score and feedback to write into a student's rows.
#[derive(Debug)]
pub(crate) struct ExportedScore {
    /// None if nothing of theirs has a score. The grade is then 0.
    pub(crate) percent: Option<f64>,
    /// Their rows whose grade stays as it is.
    pub(crate) kept_rows: Vec<usize>,
    pub(crate) feedback: ExportedFeedback,
}

/// The content of a row's grade cell, compared with the student's score.
pub(crate) enum GradeCell<'a> {
    /// No grade, or the same one.
    Writable,
    /// It is locked in Moodle, or the student is excused or not assigned in Canvas.
    Locked,
    Different(&'a str),
}

/// Where scores and feedback are written, and how.
pub(crate) struct ExportLayout<'a> {
    /// The score column; `None` to add a new one.
    pub(crate) column: Option<usize>,
    pub(crate) scale: &'a GradeScale,
    /// The titles for a new score column and a new feedback column.
    pub(crate) titles: [&'a str; 2],
    pub(crate) wording: &'a FeedbackWording,
}

impl ClassRoster {
    pub(crate) fn grade_cell(
        &self,
        row: usize,
        column: Option<usize>,
        scale: &GradeScale,
        percent: Option<f64>,
    ) -> GradeCell<'_> {
        let cell = column.and_then(|it| self.sheet.rows[row].get(it)).map_or("", |it| it.trim());
        if self.is_locked(row, column) {
            GradeCell::Locked
        } else if scale.is_ungraded(cell) || percent.is_some_and(|it| scale.is_grade_for(cell, it))
        {
            GradeCell::Writable
        } else {
            GradeCell::Different(cell)
        }
    }

    fn is_locked(&self, row: usize, column: Option<usize>) -> bool {
        let cell = |column| cell_at(&self.sheet.rows[row], column).to_lowercase();
        let can_change = cell(self.system.worksheet().and_then(|it| it.can_change));
        can_change == "no"
            || vocabulary::is_kind(&can_change, "locked")
            || cell(column) == "ex"
            || (self.is_canvas() && cell(column) == "n/a")
    }

    /// Whether a feedback column can be added. Canvas gets none, and Moodle ignores one that is added to a worksheet.
    pub(crate) fn can_add_feedback(&self) -> bool {
        !self.is_canvas() && !self.has_participants()
    }

    fn has_participants(&self) -> bool {
        self.system.worksheet().is_some_and(|it| it.participant.is_some())
    }

    /// The CSV. `scores` has an item for each student.
    pub(crate) fn export(&self, scores: &[ExportedScore], layout: &ExportLayout<'_>) -> String {
        let ExportLayout { column, scale, titles, wording } = *layout;
        let mut rows = self.sheet.rows.clone();
        rows.iter_mut().for_each(|row| row.resize(self.sheet.width, String::new()));
        let score_column = column.unwrap_or_else(|| self.add_column(&mut rows, titles[0]));
        let earlier_column =
            self.columns_titled(&titles[1..], |_| None).pop().filter(|it| *it != score_column);
        let mut feedback_column = self.columns.get(ColumnRole::Feedback).or(earlier_column);
        let has_text =
            |it: &ExportedScore| !it.feedback.comment.is_empty() || it.feedback.link.is_some();
        if self.can_add_feedback() && scores.iter().any(has_text) {
            feedback_column.get_or_insert_with(|| self.add_column(&mut rows, titles[1]));
        }
        let is_html = self.has_participants() || matches!(self.system, RosterSystem::MoodleExport);
        let format = FeedbackFormat { is_html, wording };
        let (mut omitted_rows, mut graded_rows) = (Vec::new(), Vec::new());
        for (student, ExportedScore { percent, kept_rows, feedback }) in
            self.students.iter().zip(scores)
        {
            for &row in &student.rows {
                let cells = &mut rows[row];
                let is_kept = kept_rows.contains(&row);
                let score = percent.unwrap_or(0.0);
                if !is_kept {
                    let old = cells[score_column].trim();
                    if scale.is_ungraded(old) || !scale.is_grade_for(old, score) {
                        graded_rows.push(row);
                    }
                    cells[score_column] = scale.grade(score);
                }
                let has_same_grade = scale.is_grade_for(cells[score_column].trim(), score);
                let Some(cell) = feedback_column.and_then(|it| cells.get_mut(it)) else { continue };
                // Moodle's download has lost the link of an earlier result, so that is written again.
                *cell = match (is_kept, format.has_result(cell)) {
                    (true, false) => format.with_comment(cell, &feedback.comment),
                    (true, true) if percent.is_none() && !has_same_grade => {
                        // There is nothing to make a link from. Moodle leaves a row alone that the file lacks.
                        let is_unchanged = format.has_comment(cell, &feedback.comment);
                        omitted_rows
                            .extend((is_unchanged && self.has_participants()).then_some(row));
                        format.with_comment(cell, &feedback.comment)
                    }
                    (true, true) if !has_same_grade => {
                        format.with_result(cell, &wording.kept_grade, feedback)
                    }
                    _ => format.with_result(cell, &feedback.result, feedback),
                };
            }
        }
        if let Some(row) = self.system.points_row().filter(|_| column.is_none()) {
            rows[row][score_column] = scale.grade(100.0);
        }
        for (cells, _) in rows.iter_mut().zip(&self.sheet.rows).filter(|(new, old)| new != old) {
            self.date_row(cells);
        }
        if self.is_canvas() {
            let columns = [Some(score_column), feedback_column];
            return self.write(self.canvas_rows(&rows, &graded_rows, columns));
        }
        let written_rows = rows.into_iter().enumerate().filter(|it| !omitted_rows.contains(&it.0));
        self.write(written_rows.map(|it| it.1).collect())
    }

    fn write(&self, mut rows: Vec<Vec<String>>) -> String {
        rows.iter_mut().flatten().filter(|it| is_formula(it)).for_each(|it| it.insert(0, '\''));
        // Excel needs the byte order mark for Korean, but Canvas may read it as part of the first header.
        let byte_order_mark = if self.is_canvas() { "" } else { "\u{feff}" };
        format!("{byte_order_mark}{}", self.sheet.write(&rows, true))
    }

    /// The header, the row of points and the `graded` rows, each with the student's identity and the `written` columns.
    fn canvas_rows(
        &self,
        rows: &[Vec<String>],
        graded: &[usize],
        written: [Option<usize>; 2],
    ) -> Vec<Vec<String>> {
        let identity = canvas_identity_width(self.sheet.titles());
        let cells = |row: &usize| {
            let cells = rows[*row].iter().enumerate();
            cells
                .filter(|it| it.0 < identity || written.contains(&Some(it.0)))
                .map(|it| it.1.clone())
                .collect()
        };
        self.sheet.header.iter().chain(&self.system.points_row()).chain(graded).map(cells).collect()
    }

    fn add_column(&self, rows: &mut [Vec<String>], title: &str) -> usize {
        for (index, row) in rows.iter_mut().enumerate() {
            row.push(if self.sheet.header == Some(index) { title.into() } else { String::new() });
        }
        rows.first().map_or(0, |row| row.len() - 1)
    }
}

/// Whether a spreadsheet could run the cell as a formula. `-`, negative numbers, phone numbers, `@name` and `="007"`
/// must stay as they are.
fn is_formula(cell: &str) -> bool {
    let cell = cell.trim_start_matches(['\t', '\r']);
    if let Some(text) = cell.strip_prefix("=\"").and_then(|it| it.strip_suffix('"')) {
        return text.contains(|it: char| it == '"' || it.is_alphabetic());
    }
    let Some(rest) = cell.strip_prefix(['+', '-', '@']) else { return cell.starts_with('=') };
    let has_call = rest.rsplit_once('(').is_some_and(|it| it.0.contains(char::is_alphabetic));
    let has_operator = rest.trim_end_matches(['!', '+']).contains(|it| "=+*&^|![\\".contains(it));
    let reference = rest.replace('$', "");
    let row = reference.trim_start_matches(|it: char| it.is_ascii_alphabetic());
    let is_reference = !cell.starts_with('@')
        && (1..=3).contains(&(reference.len() - row.len()))
        && row.starts_with(char::is_numeric);
    (has_call || has_operator || is_reference) && rest.parse::<f64>().is_err()
}
