//! Converts a percentage into a grade in the learning system: points, or a level of a named scale.
//!
//! Invariant: no grade exceeds the maximum, and a full score is exactly the maximum.

use crate::formats::points::rounded;

/// The points for a full score.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct MaxPoints {
    value: f64,
    /// The decimal mark, if it was written with one.
    decimal_mark: Option<char>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum GradeScale {
    Points(MaxPoints),
    /// Each level with the percentage at which it begins, from 0 upwards.
    Levels(Vec<(usize, String)>),
}

impl MaxPoints {
    pub(super) const PERCENT: MaxPoints = MaxPoints { value: 100.0, decimal_mark: None };

    /// Parses a positive number in a learning system's file, which always has decimals: `20.000` is twenty.
    pub(super) fn parse_stated(text: &str) -> Option<MaxPoints> {
        let value = number(text)?;
        let decimal_mark = text.chars().rfind(|it| matches!(it, '.' | ','));
        (0.0 < value && value.is_finite()).then_some(MaxPoints { value, decimal_mark })
    }

    /// Parses a number that the teacher typed. `None` for `1,000`, which can be one or a thousand.
    pub(super) fn parse_typed(text: &str) -> Option<MaxPoints> {
        let is_unambiguous = text.trim().rsplit_once(['.', ',']).is_none_or(|it| it.1.len() != 3);
        MaxPoints::parse_stated(text).filter(|_| is_unambiguous)
    }

    /// These points with the maximum's decimal mark, unless they exceed it.
    pub(super) fn within(self, maximum: MaxPoints) -> Option<MaxPoints> {
        (self.value <= maximum.value)
            .then(|| MaxPoints { decimal_mark: maximum.decimal_mark.or(self.decimal_mark), ..self })
    }

    /// The points for this exact percentage, rounded to two decimals.
    pub(crate) fn points_for(self, percent: f64) -> String {
        let share = rounded(self.value * percent) / 100.0;
        let points = if percent < 100.0 { share.min(self.value) } else { self.value };
        points.to_string().replace('.', if self.decimal_mark == Some(',') { "," } else { "." })
    }
}

impl GradeScale {
    /// Creates a named scale. `None` unless each level but the first has a percentage, which is higher than the one
    /// before.
    pub(super) fn named(levels: &[String], thresholds: &[Option<usize>]) -> Option<GradeScale> {
        let starts: Vec<usize> =
            [Some(0)].iter().chain(thresholds).copied().collect::<Option<_>>()?;
        let is_ascending = starts.windows(2).all(|two| two[0] < two[1] && two[1] <= 100);
        (is_ascending && starts.len() == levels.len())
            .then(|| GradeScale::Levels(starts.into_iter().zip(levels.iter().cloned()).collect()))
    }

    /// Whether a cell holds no grade. Moodle writes `-` for that, but a named scale can have `-` as a level.
    pub(super) fn is_ungraded(&self, cell: &str) -> bool {
        matches!(cell, "" | "-")
            && !matches!(self, GradeScale::Levels(levels) if levels.iter().any(|it| it.1 == cell))
    }

    /// Whether a cell holds the grade for this percentage. A system writes `8.4` back as `8.40` or `8,40`.
    pub(super) fn is_grade_for(&self, cell: &str, percent: f64) -> bool {
        let grade = self.grade(percent);
        cell == grade
            || matches!(self, GradeScale::Points(_))
                && number(&super::clean_cell(cell)) == number(&grade)
    }

    /// A level goes by the whole percentage that the gradebook shows.
    pub(crate) fn grade(&self, percent: f64) -> String {
        match self {
            GradeScale::Points(maximum) => maximum.points_for(percent),
            GradeScale::Levels(levels) => levels
                .iter()
                .rfind(|it| it.0 <= rounded(percent) as usize)
                .map(|it| it.1.clone())
                .unwrap_or_default(),
        }
    }
}

/// The levels in a worksheet's cell. Moodle puts each on a line, and its export turns a line break into three spaces.
pub(super) fn level_names(cell: &str) -> Vec<String> {
    let names = cell.split(['\r', '\n']).flat_map(|line| line.split("   ")).map(str::trim);
    names.filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

/// Parses a number in which the last mark is the decimal mark and others group thousands: 1,000.00 or 1.000,00.
fn number(text: &str) -> Option<f64> {
    let (whole, fraction) = text.trim().rsplit_once(['.', ',']).unwrap_or((text.trim(), "0"));
    format!("{}.{fraction}", whole.replace(['.', ','], "")).parse().ok()
}
