//! The built-in exercises that draw values for each student.

use super::built_in;
use super::verifier::{messages, students, wanted};
use crate::parallel;
use slotlab_app::formats::{Lesson, Task, parse_article_line};
use slotlab_app::verify::{ExerciseRun, verify_exercise};
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonLine;

fn exercises() -> Vec<Lesson> {
    built_in(Lang::En).into_iter().filter(|it| it.id.starts_with("exercise-")).collect()
}

#[test]
fn each_student_has_a_solvable_task_that_copied_answers_rarely_solve() {
    assert_eq!(exercises().len(), 8);
    let errors = parallel::map(&wanted(exercises()), |lesson| {
        let report = verify_exercise(lesson, 0..students(24));
        println!("{}: {:?} of {}", lesson.id, report.copies, report.students);
        let mut errors = messages(lesson, &report);
        assert_eq!(report.copies.len(), lesson.parts.len(), "{errors:?}");
        if report.copies.values().any(|copies| report.students <= 10 * copies) {
            errors.push(format!("{}: {}", lesson.id, report.summary(Lang::En)));
        }
        errors
    });
    assert!(errors.concat().is_empty(), "{}", errors.concat().join("\n"));
}

/// Whether a part's checks are met by Ada's solution after `change` has rewritten each typed line.
fn accepts(id: &str, part: usize, change: impl Fn(&str) -> String) -> bool {
    let lesson = exercises().into_iter().find(|it| it.id == id).expect(id);
    let mut run = ExerciseRun::start(&lesson, "Ada").expect("it starts");
    run.go_to(part);
    let Task::Exercise(exercise) = run.lesson.parts[part].task.clone() else { panic!("{id}") };
    let changed = |line: &LessonLine| match line {
        LessonLine::Type(text) => change(text).lines().map(parse_article_line).collect(),
        other => vec![other.clone()],
    };
    let lines: Vec<_> = exercise.solution.iter().flat_map(changed).collect();
    assert_ne!(lines, exercise.solution, "{id}");
    run.play(&lines).expect("the lines run")
}

#[test]
fn other_correct_solutions_are_accepted() {
    for id in ["exercise-hash-tags", "exercise-key-placement"] {
        assert!(accepts(id, 1, |it| it.replace('{', "item:{")), "{id}");
    }
    assert!(accepts("exercise-create-order", 0, |it| {
        let mut words: Vec<&str> = it.split(' ').collect();
        words[6..9].rotate_left(1);
        words.join(" ")
    }));
    // One takeover restores the majority, which elects the other replica.
    let is_first = std::cell::Cell::new(true);
    assert!(accepts("exercise-lost-majority", 0, |it| {
        if is_first.replace(false) { it } else { "wait 20 s" }.into()
    }));
}

#[test]
fn near_misses_are_refused() {
    for (id, part, right, wrong) in [
        ("exercise-hash-tags", 1, "{", "{x}{"),
        ("exercise-slot-ranges", 1, "range 0", "range 1"),
        ("exercise-missing-slots", 0, "addslotsrange", "addslots"),
        ("exercise-create-order", 0, "replicas 1", "replicas 0"),
        ("exercise-lost-majority", 0, " takeover", ""),
        ("exercise-planned-failover", 0, "failover", "failover force"),
    ] {
        assert!(!accepts(id, part, |it| it.replace(right, wrong)), "{id}");
    }
}
