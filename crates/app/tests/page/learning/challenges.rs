//! Every challenge, with its solutions and its mistakes, under several seeds.
//!
//! `SLOTLAB_SEEDS=20` plays more seeds, and `ONLY` selects a challenge.

mod controls;
mod counts;

use crate::lessons::answers::{answers, exercises};
use crate::lessons::{built_in, is_challenge};
use crate::parallel;
use slotlab_app::formats::{Exercise, Lesson, parse_article_line};
use slotlab_app::verify::ExerciseRun;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonLine;

const DEFAULT_SEEDS: u64 = 1;

fn challenges() -> Vec<Lesson> {
    built_in(Lang::En).into_iter().filter(is_challenge).collect()
}

/// Plays everything that is written down for a part, and returns what went wrong.
fn play_part(run: &mut ExerciseRun, lesson: &Lesson, part: usize, task: &Exercise) -> Vec<String> {
    let mut errors = Vec::new();
    let mut expect = |title: &str, lines: &[LessonLine], holds: &dyn Fn(&ExerciseRun) -> bool| {
        run.restart();
        let result = run.play(lines);
        if result.is_err() || !holds(run) {
            let (score, unmet, mistakes) = (run.score(), run.unmet(), run.mistakes());
            errors.push(format!(
                "{title}: {result:?}, score {score:?}, unmet {unmet:?}, {mistakes:?}"
            ));
        }
    };
    expect("solution", &task.solution, &|it| {
        it.is_solved() && it.score() == it.par() && it.mistakes().is_empty()
    });
    // A failure that is tried on a copy explains itself.
    let is_tested = lesson.text.contains("```failures");
    expect("tempting mistake", &task.wrong_solution, &|it| {
        !it.is_solved() && (is_tested || !it.mistakes().is_empty())
    });
    for answer in answers(lesson).iter().filter(|it| it.part == part) {
        expect(&answer.title, &answer.lines, &|it| match &answer.refused_by {
            Some(check) => !it.is_solved() && it.unmet().contains(check),
            None => it.is_solved() && it.score() == answer.score && it.par() <= it.score(),
        });
    }
    errors
}

fn play(lesson: &Lesson, seed: usize) -> Vec<String> {
    let mut run = ExerciseRun::start(lesson, &format!("Student {seed}")).expect("it starts");
    let mut errors = Vec::new();
    for (part, task) in exercises(lesson) {
        run.go_to(part);
        errors.extend(play_part(&mut run, lesson, part, task));
    }
    errors.iter().map(|error| format!("{}, seed {seed}: {error}", lesson.id)).collect()
}

#[test]
fn eight_are_listed_and_none_depends_on_one_seed() {
    let course = std::fs::read_to_string("../../www/lessons/en/course.md").expect("a file");
    let is_listed = |it: &&Lesson| course.split([' ', ',', '\n']).any(|word| word == it.id);
    let mut all: Vec<_> =
        challenges().iter().filter(is_listed).map(|it| (it.order, it.seed)).collect();
    all.sort_unstable();
    assert_eq!(all, [1, 2, 3, 5, 6, 9, 10, 12].map(|order| (order, None)));
}

#[test]
fn solutions_get_their_scores_and_mistakes_are_refused() {
    let seeds = crate::seeds::count(DEFAULT_SEEDS) as usize;
    let (all, only) = (challenges(), std::env::var("ONLY").unwrap_or_default());
    let chosen = all.iter().filter(|it| it.id.contains(&only));
    let cases: Vec<_> = chosen.flat_map(|it| (0..seeds).map(move |seed| (it, seed))).collect();
    assert!(!cases.is_empty(), "no challenge matches {only}");
    let errors = parallel::map(&cases, |(lesson, seed)| play(lesson, *seed)).concat();
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}

#[test]
fn a_reconnected_replica_is_not_blamed_for_a_later_outage() {
    let lesson = challenges().into_iter().find(|it| it.id == "challenge-broken-promise");
    let mut run = ExerciseRun::start(&lesson.expect("it exists"), "Ada").expect("it starts");
    let lines = [
        "partition 7004 | rest",
        "wait 12 s",
        "heal",
        "wait 5 s",
        "partition 7001 7002 | rest",
        "wait 12 s",
    ];
    assert_eq!(run.play(&lines.map(parse_article_line)), Ok(false));
    assert_eq!(run.mistakes(), [""; 0]);
}
