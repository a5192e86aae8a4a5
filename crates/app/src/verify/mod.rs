//! Tests an exercise file by running it as many different students, as `slotlab test` does.
//!
//! Each task must be unsolved at the start, after waiting and after its `wrong` block, and solved by its solution,
//! at par and without a mistake. An incident may be solved by waiting, if that is its solution.
//! The nodes, hosts and zones that a task names must exist.
//! In an individual exercise, each student also tries another's answers.

mod blocks;
mod controls;
mod names;
mod report;
mod run;

pub use report::{ExerciseFinding, ExerciseReport};
pub use run::ExerciseRun;

use crate::formats::part_view::Control;
use crate::formats::{Exercise, Lesson, Task};
use report::Problem;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use std::ops::Range;

/// How many students `slotlab test` tries by default.
pub const DEFAULT_STUDENTS: usize = 20;

/// How long a task must stay unsolved beyond the duration of its solution, in microseconds.
const EXTRA_WAIT_MICROS: u64 = 20_000_000;

/// One student's typed answers and solution lines for one part, which another student could copy.
struct Answers {
    typed: Vec<String>,
    lines: Vec<LessonLine>,
}

/// Plays `template` as each of these students. The reports of adjacent ranges [merge](ExerciseReport::merge) into that
/// of the whole range.
pub fn verify_exercise(template: &Lesson, students: Range<usize>) -> ExerciseReport {
    let mut report = ExerciseReport::default();
    let mut previous_answers = Vec::new();
    if template.is_individual() {
        previous_answers = answers_of(template, &student_name(students.start));
    }
    for student in students {
        let name = student_name(student + 1);
        let mut student_report = ExerciseReport { students: 1, ..ExerciseReport::default() };
        match ExerciseRun::start(template, &name) {
            Ok(mut run) => {
                previous_answers = verify_student(&mut run, &previous_answers, &mut student_report)
            }
            Err(finding) => student_report.findings.push(finding),
        }
        report = report.merge(student_report);
    }
    report
}

fn student_name(number: usize) -> String {
    format!("Student {number}")
}

fn answers_of(template: &Lesson, name: &str) -> Vec<Answers> {
    let Ok(mut run) = ExerciseRun::start(template, name) else { return Vec::new() };
    let of_part = |part| {
        run.go_to(part);
        answers(&run)
    };
    (0..template.parts.len()).map(of_part).collect()
}

fn answers(run: &ExerciseRun) -> Answers {
    let lines = run.exercise().map(|it| it.solution.clone()).unwrap_or_default();
    Answers { typed: run.expected_answers(), lines }
}

/// Returns the student's answers to each part, if the exercise is individual.
fn verify_student(
    run: &mut ExerciseRun,
    copied: &[Answers],
    report: &mut ExerciseReport,
) -> Vec<Answers> {
    for problem in blocks::ignored(&run.lesson.text) {
        report.add(run.finding(problem));
    }
    let mut own_answers = Vec::new();
    for (nth, part) in run.lesson.parts.clone().iter().enumerate() {
        run.go_to(nth);
        own_answers.extend(run.is_individual().then(|| answers(run)));
        let mut problems: Vec<_> =
            run.take_error().map(|it| Problem::Line("begin", it)).into_iter().collect();
        problems.extend(run.failed_setup().into_iter().map(Problem::FailedCommand));
        let uses_random =
            |it: &LessonLine| matches!(it, LessonLine::Type(line) if line.contains("$RANDOM"));
        if part.setup.iter().chain(&run.lesson.setup).any(uses_random) {
            problems.push(Problem::ShellRandom);
        }
        match &part.task {
            Task::Read => {}
            Task::Predict(_) => {
                problems.extend((!run.predict()).then_some(Problem::NoOutcome));
                problems.extend(run.take_error().map(|it| Problem::Line("predict", it)));
            }
            Task::Exercise(exercise) => {
                if let Some(copied) = copied.get(nth) {
                    *report.copies.entry(nth).or_default() +=
                        usize::from(is_solved_by(run, copied));
                }
                // A part with the prompt or a replayed solution allows any action, so it is not restricted.
                let is_restricted = !part.view.offers(Control::Prompt) && part.design.is_none();
                if part.score.is_some() && is_restricted && exercise.rules.is_empty() {
                    problems.push(Problem::NoRule);
                }
                for name in controls::missing(part, exercise) {
                    report.warn(run.finding(Problem::NoControl(name)));
                }
                problems.extend(run.unmarked_evidence().into_iter().map(Problem::NoEvidence));
                names::allow_next_node(run, exercise);
                problems.extend(verify_start(run, exercise));
                problems.extend(verify_solution(run, exercise));
            }
        }
        for problem in names::unknown(run, nth).into_iter().chain(problems) {
            report.add(run.finding(problem));
        }
    }
    own_answers
}

fn is_solved_by(run: &mut ExerciseRun, copied: &Answers) -> bool {
    if !run.accepts(&copied.typed) {
        return false;
    }
    // A line that fails in this student's cluster is no error in the file.
    let is_solved = run.play(&copied.lines).unwrap_or(false);
    run.restart();
    is_solved
}

/// Verifies that the checks are unmet at the start, after waiting and after the `wrong` block. Typed answers are left
/// out, as they would hide checks that are too weak.
fn verify_start(run: &mut ExerciseRun, exercise: &Exercise) -> Option<Problem> {
    let unmet = run.unmet();
    if let Some((rule, _)) = exercise.rules.iter().find(|(text, _)| unmet.contains(text)) {
        return Some(Problem::BrokenRule(rule.clone()));
    }
    if unmet.is_empty() {
        return (!exercise.goals.is_empty()).then_some(Problem::SolvedAtStart);
    }
    let span =
        exercise.solution.iter().map(run::duration).fold(EXTRA_WAIT_MICROS, u64::saturating_add);
    let (wait, is_incident) = ([LessonLine::Wait(span)], run.is_incident());
    let mut try_lines = |lines: &[LessonLine], problem| {
        let result = run.play(&[lines, &wait].concat());
        run.restart();
        result
            .map_or_else(|it| Some(Problem::Line("wrong", it)), |is_met| is_met.then_some(problem))
    };
    let is_wait = |it: &LessonLine| matches!(it, LessonLine::Wait(_));
    let may_wait = is_incident && exercise.solution.iter().all(is_wait);
    let waiting = if may_wait { None } else { try_lines(&[], Problem::SolvedByWaiting) };
    if waiting.is_some() || exercise.wrong_solution.is_empty() {
        return waiting;
    }
    try_lines(&exercise.wrong_solution, Problem::SolvedByWrong)
}

fn verify_solution(run: &mut ExerciseRun, exercise: &Exercise) -> Option<Problem> {
    if let Some(line) = run.unanswerable_question() {
        return Some(Problem::NoAnswer(line));
    }
    if exercise.solution.is_empty() && (!exercise.goals.is_empty() || !run.unmet().is_empty()) {
        return Some(Problem::NoSolution);
    }
    run.answer(&run.expected_answers());
    match run.play(&exercise.solution) {
        Err(error) => Some(Problem::Line("solution", error)),
        Ok(_) if run.is_solved() => match run.score().filter(|it| Some(*it) != run.par()) {
            Some(score) => Some(Problem::NotPar(score)),
            None => run.first_mistake().map(Problem::FalseMistake),
        },
        Ok(_) if run.exceeds_limits() => Some(Problem::Ungradable),
        Ok(_) => Some(Problem::Unsolved(run.unmet().join("; "))),
    }
}
