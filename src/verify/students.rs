//! Tests an exercise for `slotlab test`.

use super::ExerciseReport;
use crate::teach::lesson::ParsedLesson;
use std::ops::Range;

/// Plays an exercise as each of these students.
pub fn verify(template: &ParsedLesson, students: Range<usize>) -> ExerciseReport {
    crate::verify::verify(template, students)
}
