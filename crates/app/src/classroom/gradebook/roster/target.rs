//! Chooses the roster column and the scale for exported scores, from the teacher's choice or else from the learning
//! system's file.
//!
//! Invariant: an existing column is never filled on an assumed scale. Only a new one holds percentages by default.

use super::scale::{GradeScale, MaxPoints, level_names};
use super::system::{RosterSystem, canvas_title, moodle_title};
use super::{ClassRoster, ColumnRole, composed, vocabulary};

/// The header of a new column for the average.
pub(crate) const AVERAGE_TITLE: &str = "Slotlab";

/// An open question that the teacher has to answer before scores are written.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum TargetError {
    /// It is unclear which of several assignments the file is for.
    Source,
    /// It is unclear which of these columns gets the scores.
    Column(Vec<usize>),
    /// Canvas computes this column, so it cannot be written.
    ReadOnly(usize),
    /// The maximum of this column is unknown.
    Maximum(usize),
    /// The teacher's points exceed this maximum.
    AboveMaximum(MaxPoints),
    /// The percentages at which these levels begin are missing or invalid.
    Thresholds(Vec<String>),
    /// This column has a named scale whose levels cannot be told apart.
    Levels(usize),
}

impl ClassRoster {
    /// The column for a score with one of these titles; None for a new one.
    pub(crate) fn score_column(&self, titles: &[&str]) -> Result<Option<usize>, TargetError> {
        match (self.columns.get(ColumnRole::Score), self.options.column(ColumnRole::Score)) {
            (Some(column), _) => Ok(Some(column)),
            // An earlier export may have become the roster.
            (None, Some(_)) => {
                Ok(self.columns_titled(&[&self.new_title(titles[0])], |_| None).pop())
            }
            (None, None) => self.default_score_column(titles),
        }
    }

    /// The column that the file alone suggests.
    pub(crate) fn default_score_column(
        &self,
        titles: &[&str],
    ) -> Result<Option<usize>, TargetError> {
        let found = match &self.system {
            RosterSystem::Worksheet(columns) => columns.grade.into_iter().collect(),
            RosterSystem::Canvas { .. } => self.columns_titled(titles, canvas_title),
            RosterSystem::Plain | RosterSystem::MoodleExport => {
                self.columns_titled(&titles[..1], |_| None)
            }
        };
        let needs_column =
            self.is_worksheet() || (self.is_canvas() && !self.score_candidates().is_empty());
        match found[..] {
            [column] => Ok(Some(column)),
            [] if needs_column => Err(TargetError::Column(self.score_candidates())),
            [] => Ok(None),
            _ => Err(TargetError::Column(found)),
        }
    }

    /// The columns that can take scores.
    pub(crate) fn score_candidates(&self) -> Vec<usize> {
        let is_assignment = |column: &usize| {
            let header = self.sheet.titles().get(*column);
            header.is_some_and(|it| canvas_title(it).is_some())
                || self.stated_maximum(*column).is_some()
        };
        let free = (0..self.sheet.width).filter(|it| self.is_free(*it));
        free.filter(|it| !self.is_canvas() || is_assignment(it)).collect()
    }

    /// The assignment's own column in Moodle's grade export, which needs the teacher's points.
    pub(crate) fn moodle_item(&self, titles: &[&str]) -> Option<usize> {
        let found = self.columns_titled(titles, moodle_title).first().copied();
        found.filter(|_| matches!(self.system, RosterSystem::MoodleExport))
    }

    /// The header of a new column. Canvas would put a bare title into the assignment that has it.
    pub(crate) fn new_title(&self, title: &str) -> String {
        let mut assignments = self.sheet.titles().iter().filter_map(|it| canvas_title(it));
        if self.is_canvas() && assignments.any(|it| title_words(it) == title_words(title)) {
            return format!("{title} ({AVERAGE_TITLE})");
        }
        title.to_owned()
    }

    pub(crate) fn scale(&self, column: Option<usize>) -> Result<GradeScale, TargetError> {
        let typed_points = MaxPoints::parse_typed(&self.options.points);
        let Some(column) = column else {
            return Ok(GradeScale::Points(typed_points.unwrap_or(MaxPoints::PERCENT)));
        };
        if self.is_canvas() && self.scale_cells(column).iter().any(|it| it.trim().starts_with('('))
        {
            return Err(TargetError::ReadOnly(column));
        }
        if let Some(levels) = self.levels(column) {
            let scale = GradeScale::named(&levels, &self.options.thresholds);
            return scale.ok_or(TargetError::Thresholds(levels));
        }
        let scale_column = self.system.worksheet().and_then(|it| it.scale);
        if let Some(levels_column) =
            self.sheet.column_of("scale").filter(|it| Some(*it) == scale_column)
        {
            return Err(TargetError::Levels(levels_column));
        }
        let Some(mut points) = typed_points.or_else(|| self.stated_maximum(column)) else {
            return Err(TargetError::Maximum(column));
        };
        for maximum in self.scale_cells(column).into_iter().filter_map(MaxPoints::parse_stated) {
            points = points.within(maximum).ok_or(TargetError::AboveMaximum(maximum))?;
        }
        Ok(GradeScale::Points(points))
    }

    /// The column's maximum, if the file has one and the same for all students.
    pub(crate) fn stated_maximum(&self, column: usize) -> Option<MaxPoints> {
        let mut maximums = self.scale_cells(column).into_iter().map(MaxPoints::parse_stated);
        match maximums.next() {
            Some(first) => first.filter(|_| maximums.all(|it| it == first)),
            None => self.holds_percentages(column).then_some(MaxPoints::PERCENT),
        }
    }

    /// The levels of the column's named scale, from the lowest.
    pub(crate) fn levels(&self, column: usize) -> Option<Vec<String>> {
        self.scale_cells(column).into_iter().map(level_names).find(|it| 1 < it.len())
    }

    /// The cells in which the system states this column's scale.
    fn scale_cells(&self, column: usize) -> Vec<&str> {
        let cell =
            |row: usize, column: usize| self.sheet.rows[row].get(column).map_or("", String::as_str);
        match self.system.worksheet().and_then(|it| it.scale) {
            Some(scale) => self.students.iter().map(|it| cell(it.rows[0], scale)).collect(),
            None => self.system.points_row().map(|row| cell(row, column)).into_iter().collect(),
        }
    }

    /// Whether the column's header marks it as holding percentages. A number there, as in `Quiz (20%)`, is a weight.
    fn holds_percentages(&self, column: usize) -> bool {
        let header = self.sheet.titles().get(column).map_or("", |it| it.trim());
        let unit = header.rsplit(['(', '[']).next().unwrap_or_default();
        let is_marked = vocabulary::is_kind(unit, "percentage")
            || (unit.contains('%') && !unit.contains(char::is_numeric));
        is_marked || header == AVERAGE_TITLE
    }

    /// The columns without another role that have one of these titles. `title_in` extracts the title from a system's
    /// header.
    pub(super) fn columns_titled(
        &self,
        titles: &[&str],
        title_in: fn(&str) -> Option<&str>,
    ) -> Vec<usize> {
        let wanted: Vec<_> = titles.iter().map(|it| title_words(it)).collect();
        let headers = self.sheet.titles().iter().enumerate().filter(|(column, header)| {
            let words = title_words(title_in(header).unwrap_or(header));
            !words.is_empty() && wanted.contains(&words) && self.is_free(*column)
        });
        headers.map(|(column, _)| column).collect()
    }

    fn is_free(&self, column: usize) -> bool {
        let mut roles = ColumnRole::ALL.iter().filter(|it| **it != ColumnRole::Score);
        roles.all(|it| self.columns.get(*it) != Some(column)) && !self.system.needs(column)
    }
}

/// Splits a title into lowercase words without punctuation, so that `Week 1.2` still differs from `Week 12`.
fn title_words(title: &str) -> Vec<String> {
    let title = composed(title).to_lowercase();
    title
        .split(|it: char| !it.is_alphanumeric())
        .filter(|it| !it.is_empty())
        .map(str::to_owned)
        .collect()
}
