//! Lessons for the command line: reading, grading and testing them.

pub use crate::teach::handout::parse_exercise;
pub use crate::teach::lesson::ParsedLesson;
pub use crate::teach::library::LessonLibrary;

use crate::app::classroom::{gradebook::Grader, view::results};
use crate::say::Lang;
use crate::verify::ExerciseReport;
use std::ops::Range;

/// An empty gradebook for the `selected` exercises, or for all `known` ones if none is selected.
pub fn grader(known: Vec<ParsedLesson>, selected: &[ParsedLesson]) -> Grader {
    let mut grader = Grader::of(known);
    selected.iter().for_each(|exercise| grader.restrict_to(exercise.clone()));
    grader
}

/// The detailed results of one exercise, as CSV or for a terminal.
pub fn results_table(lang: Lang, grader: &Grader, exercise: &ParsedLesson, is_csv: bool) -> String {
    let table = if is_csv { results::csv } else { results::told };
    table(lang, exercise, &grader.marks_of(exercise), &grader.task_scores(exercise))
}

/// Plays an exercise as each of these students.
pub fn verify(template: &ParsedLesson, students: Range<usize>) -> ExerciseReport {
    crate::verify::verify(template, students)
}
