//! Prepares a gradebook, and prints the results of an exercise.

use crate::classroom::gradebook::Grader;
use crate::classroom::view::results;
use crate::formats::lesson::Lesson;
use slotlab_common::i18n::{Lang, text};

/// An empty gradebook for the `selected` exercises, or for all `known` ones if none is selected.
pub fn grader(known: Vec<Lesson>, selected: &[Lesson]) -> Grader {
    let mut grader = Grader::of(known);
    selected.iter().for_each(|exercise| grader.restrict_to(exercise.clone()));
    grader
}

/// The detailed results of one exercise, as CSV or for a terminal.
pub fn results_table(lang: Lang, grader: &Grader, exercise: &Lesson, is_csv: bool) -> String {
    let class_results = grader.results_of(exercise);
    if is_csv {
        return results::graded_csv(lang, exercise, &class_results, grader);
    }
    results::results_text(lang, exercise, &class_results, &grader.task_scores(exercise))
}

/// Accepts the graded outside work of these students, each given as a name, an ID or `all`.
///
/// # Errors
/// A sentence, if a student has no such work.
pub fn accept_outside(lang: Lang, grader: &mut Grader, students: &[String]) -> Result<(), String> {
    let (table, mut decisions) = (grader.table(), Vec::new());
    for student in students {
        let mut works = grader.outside_work(&table);
        if student != "all" {
            let student_entries =
                table.find(student).map(|row| table.students[row].entries.concat());
            let is_students = |id| student_entries.iter().flatten().any(|it| it.id == id);
            works.iter_mut().for_each(|work| work.entries.retain(|it| is_students(it.id)));
            if works.iter().all(|work| work.entries.is_empty()) {
                return Err(text(
                    lang,
                    "points-option-unknown",
                    &[("who", student.as_str().into())],
                ));
            }
        }
        decisions.extend(works.iter().map(|work| work.decide(true)));
    }
    decisions.iter().for_each(|it| grader.accept(it, 0));
    Ok(())
}
