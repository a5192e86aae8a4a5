//! The roster with scores in it, as a learning system imports it.
//!
//! Moodle refuses rows of different lengths and unknown users, so every row gets the header's length and no student is
//! added. Canvas takes each unknown column for an assignment, so it gets no feedback column.

use super::columns::maximum_column;
use super::sheet::cell_at;
use super::{ClassRoster, ColumnRole, vocabulary};
use crate::protocol::msg::feedback::FEEDBACK;

/// What is written into a student's row.
#[derive(Debug)]
pub(crate) struct ExportedScore {
    /// None if they have neither a hand-in nor an override.
    pub(crate) percent: Option<usize>,
    pub(crate) comment: String,
    pub(crate) link: Option<String>,
}

impl ClassRoster {
    /// Canvas's row with each assignment's maximum.
    fn points_row(&self) -> Option<usize> {
        let mut rows = self.skipped.iter().copied();
        rows.find(|row| self.sheet.rows[*row].iter().any(|it| vocabulary::is(it, "points")))
    }

    pub(crate) fn is_canvas(&self) -> bool {
        self.points_row().is_some()
    }

    /// The points for a full score in this column: the teacher's, or else the roster's, or else 100.
    pub(crate) fn maximum(&self, column: Option<usize>) -> String {
        let rows = &self.sheet.rows;
        let stated = column.and_then(|_| match self.points_row() {
            Some(row) => Some(cell_at(&rows[row], column)),
            None => {
                Some(cell_at(&rows[self.students.first()?.rows[0]], maximum_column(&self.sheet)))
            }
        });
        // A learning system always writes decimals, so its `20.000` is twenty.
        let has_three_decimals =
            |text: &str| text.rsplit_once(['.', ',']).is_some_and(|it| it.1.len() == 3);
        let stated = stated.map(|text| if has_three_decimals(&text) { text + "0" } else { text });
        let mut all = std::iter::once(self.options.points.trim().to_owned()).chain(stated);
        all.find(|text| parse_points(text).is_some()).unwrap_or_else(|| "100".into())
    }

    /// The CSV. `scores` has an item for each student; `titles` are for a new score and a new feedback column.
    pub(crate) fn export(&self, scores: &[ExportedScore], titles: [&str; 2]) -> String {
        let mut rows = self.sheet.rows.clone();
        rows.iter_mut().for_each(|row| row.resize(self.sheet.width, String::new()));
        // An earlier export may have become the roster.
        let existing = |role, title: &str| {
            let earlier = || self.sheet.titles().iter().position(|it| it == title);
            let is_free =
                |it: &usize| ColumnRole::ALL.iter().all(|r| self.columns.get(*r) != Some(*it));
            self.columns.get(role).or_else(|| earlier().filter(is_free))
        };
        let score_column = existing(ColumnRole::Score, titles[0]);
        let mut feedback_column = existing(ColumnRole::Feedback, titles[1]);
        let maximum = self.maximum(score_column);
        let score_column = score_column.unwrap_or_else(|| self.add_column(&mut rows, titles[0]));
        if !self.is_canvas() && scores.iter().any(|it| !it.comment.is_empty() || it.link.is_some())
        {
            feedback_column.get_or_insert_with(|| self.add_column(&mut rows, titles[1]));
        }
        for (student, score) in self.students.iter().zip(scores) {
            for &row in &student.rows {
                let is_kept = keeps_grade(&rows[row][score_column], score.percent);
                if !is_kept {
                    rows[row][score_column] = points(score.percent.unwrap_or(0), &maximum);
                }
                if let Some(column) = feedback_column {
                    // The link would show another score than the one that is kept.
                    let link = score.link.as_deref().filter(|_| !is_kept);
                    add_feedback(&mut rows[row][column], &score.comment, link);
                }
            }
        }
        if let Some(row) = self.points_row().filter(|_| score_column == self.sheet.width) {
            rows[row][score_column] = maximum;
        }
        rows.iter_mut().flatten().filter(|it| is_formula(it)).for_each(|it| it.insert(0, '\''));
        // Excel needs the byte order mark for Korean, but Canvas may read it as part of the first header.
        let mark = if self.is_canvas() { "" } else { "\u{feff}" };
        format!("{mark}{}", self.sheet.write(&rows, true))
    }

    fn add_column(&self, rows: &mut [Vec<String>], title: &str) -> usize {
        for (index, row) in rows.iter_mut().enumerate() {
            row.push(if self.sheet.header == Some(index) { title.into() } else { String::new() });
        }
        rows.first().map_or(0, |row| row.len() - 1)
    }
}

/// A positive number with a decimal point or a decimal comma.
pub(super) fn parse_points(text: &str) -> Option<f64> {
    // Before the last mark, the other one groups thousands: 1,000.00 and 1.000,00.
    let (whole, fraction) = text.trim().rsplit_once(['.', ',']).unwrap_or((text.trim(), "0"));
    let points: f64 = format!("{}.{fraction}", whole.replace(['.', ','], "")).parse().ok()?;
    (0.0 < points && points.is_finite() && fraction.len() != 3).then_some(points)
}

/// A student without a hand-in keeps a grade that they have, and one who is excused in Canvas stays excused.
fn keeps_grade(cell: &str, percent: Option<usize>) -> bool {
    cell.eq_ignore_ascii_case("EX") || (percent.is_none() && !matches!(cell.trim(), "" | "-"))
}

/// Appends to what the teacher wrote in the learning system. A new link replaces that of an earlier export.
fn add_feedback(cell: &mut String, comment: &str, link: Option<&str>) {
    // Moodle's comments are HTML.
    let mut words = cell.split(|it: char| it.is_whitespace() || "<>\"'()".contains(it));
    if let Some((old, new)) = words.find(|word| word.contains(FEEDBACK)).zip(link) {
        *cell = cell.replace(old, new);
    }
    for text in [comment.trim()].into_iter().chain(link) {
        if !cell.contains(text) {
            *cell = format!("{} {text}", cell.trim_end()).trim_start().to_owned();
        }
    }
}

fn points(percent: usize, maximum: &str) -> String {
    let hundredths = parse_points(maximum).unwrap_or(100.0) * percent as f64;
    let mark = maximum.matches(['.', ',']).next_back().unwrap_or(".");
    (hundredths.round() / 100.0).to_string().replace('.', mark)
}

/// Whether a spreadsheet would run it. Moodle's `-` for no grade, negative numbers and `="007"` must stay as they are.
fn is_formula(cell: &str) -> bool {
    let quoted = cell.strip_prefix("=\"").and_then(|it| it.strip_suffix('"'));
    let is_constant = match quoted {
        Some(text) => !text.contains(|it: char| it == '"' || it.is_alphabetic()),
        None => cell
            .strip_prefix(['+', '-', '\t'])
            .is_some_and(|rest| rest.chars().all(|it| it.is_ascii_digit() || ".,% ".contains(it))),
    };
    cell.starts_with(['=', '+', '-', '@', '\t']) && !is_constant
}
