//! Each exercise accepts another correct solution, and refuses near misses and output that only looks right.
//!
//! The answers are in `answers/<lesson>.txt`; `docs/contribute/lessons.md` describes the format.

use super::{all, is_challenge};
use crate::parallel;
use slotlab_app::formats::{Exercise, Lesson, Task, parse_article_line};
use slotlab_app::verify::ExerciseRun;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::{CheckValue, Expression};

pub(crate) struct Answer {
    pub(crate) part: usize,
    pub(crate) title: String,
    /// The text of a check that refuses it; None for a correct solution.
    pub(crate) refused_by: Option<String>,
    /// The score of a correct solution.
    pub(crate) score: Option<u64>,
    pub(crate) lines: Vec<LessonLine>,
}

pub(crate) fn answers(lesson: &Lesson) -> Vec<Answer> {
    let path = format!("tests/page/lessons/answers/{}.txt", lesson.id);
    let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let (mut answers, mut part) = (Vec::new(), None);
    for block in text.split("\n\n") {
        let (heading, lines) = block.split_once('\n').unwrap_or((block, ""));
        if let Some(title) = heading.strip_prefix("## ") {
            part = lesson.parts.iter().position(|part| part.title == title);
            continue;
        }
        let (title, refused_by, score) = match heading.split_once(" => ") {
            Some((title, check)) if title.starts_with("wrong: ") => {
                (title, Some(check.into()), None)
            }
            Some((title, score)) if title.starts_with("right: ") => {
                (title, None, Some(score.parse().expect(heading)))
            }
            None if heading.starts_with("right: ") => (heading, None, None),
            _ => panic!("{path}: {heading}"),
        };
        let part = part.unwrap_or_else(|| panic!("{path}: no part for {heading}"));
        let lines = lines.lines().map(parse_article_line).collect();
        answers.push(Answer { part, title: title.into(), refused_by, score, lines });
    }
    answers
}

pub(crate) fn exercises(lesson: &Lesson) -> impl Iterator<Item = (usize, &Exercise)> {
    lesson.parts.iter().enumerate().filter_map(|(nth, part)| match &part.task {
        Task::Exercise(exercise) => Some((nth, exercise)),
        Task::Read | Task::Predict(_) => None,
    })
}

fn open(lesson: &Lesson, part: usize) -> ExerciseRun {
    let mut run = ExerciseRun::start(lesson, "Ada").expect("it starts");
    run.go_to(part);
    run
}

/// Runs `check` on each exercise, and fails with all the errors that it returns.
fn check_each(check: impl Fn(&Lesson, usize, &Exercise) -> Vec<String> + Sync) {
    let only = std::env::var("ONLY").unwrap_or_default();
    let mut lessons = all(Lang::En);
    lessons.retain(|lesson| lesson.id.contains(&only));
    let errors = parallel::map(&lessons, |lesson| {
        let errors = exercises(lesson).flat_map(|(part, exercise)| check(lesson, part, exercise));
        errors.map(|error| format!("{}: {error}", lesson.id)).collect::<Vec<_>>()
    });
    let errors = errors.concat();
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}

#[test]
fn every_exercise_has_a_second_solution_and_a_near_miss() {
    let actions = |lines: &[LessonLine]| -> Vec<LessonLine> {
        lines.iter().filter(|line| !matches!(line, LessonLine::Wait(_))).cloned().collect()
    };
    check_each(|lesson, part, exercise| {
        let known = [Vec::new(), actions(&exercise.solution), actions(&exercise.wrong_solution)];
        let mut answers = answers(lesson);
        answers.retain(|it| it.part == part && !known.contains(&actions(&it.lines)));
        let lacks = |is_right| answers.iter().all(|it| it.refused_by.is_none() != is_right);
        let kinds = [(true, "no second solution"), (false, "no near miss")];
        kinds.iter().filter(|(is_right, _)| lacks(*is_right)).map(|it| it.1.into()).collect()
    });
}

#[test]
fn correct_solutions_are_accepted_and_near_misses_are_refused() {
    check_each(|lesson, part, _| {
        // `crate::learning::challenges` plays those, with their scores.
        if is_challenge(lesson) {
            return Vec::new();
        }
        let mut attempt = open(lesson, part);
        let mut errors = Vec::new();
        for answer in answers(lesson).iter().filter(|answer| answer.part == part) {
            attempt.restart();
            attempt.play(&answer.lines).expect("the lines run");
            let (solved, unmet) = (attempt.is_solved(), attempt.unmet());
            if !answer.refused_by.as_ref().map_or(solved, |it| !solved && unmet.contains(it)) {
                errors.push(format!("{} (solved: {solved}, unmet: {unmet:?})", answer.title));
            }
        }
        errors
    });
}

/// Output of correct solutions that no check spells out.
const OUTPUT: &str = "MOVED 10778 192.168.0.10:7002 smessage [OK] New node added correctly.";

/// Every text and reply that the goals name.
fn expected_texts(exercise: &Exercise) -> Vec<&str> {
    let mut texts = vec![OUTPUT];
    for term in exercise.goals.iter().flat_map(|(_, check)| check.subexpressions()) {
        match term {
            Expression::Answered(text) | Expression::Literal(CheckValue::Text(text)) => {
                texts.push(text)
            }
            _ => {}
        }
    }
    texts.sort_unstable();
    texts.dedup();
    texts
}

/// Lines that show a text. Most exercises are about `user:1`, so they go to its master and its replica.
fn imitations(text: &str) -> Vec<LessonLine> {
    let commands = [
        format!("echo '{text}'"),
        format!("ping '{text}'"),
        format!("set {{user:1}}:note '{text}'"),
        "get {user:1}:note".into(),
        "del {user:1}:note".into(),
        format!("eval \"return '{text}'\" 1 user:1"),
        format!("eval \"return {{'smessage','news','{text}'}}\" 0"),
        format!("eval \"return redis.error_reply('{text} x')\" 1 user:1"),
        format!("eval \"return redis.error_reply('{text} x')\" 0"),
    ];
    let sent = |port| commands.iter().map(move |it| format!("redis-cli -p {port} {it}"));
    let shell = [format!("echo '{text}'"), format!("echo '(error) {text}' | cat")];
    shell.into_iter().chain(sent(7005)).chain(sent(7002)).map(LessonLine::Type).collect()
}

#[test]
fn printing_or_storing_the_expected_text_reaches_no_goal() {
    check_each(|lesson, part, exercise| {
        let mut attempt = open(lesson, part);
        let mut reached = attempt.unmet();
        for text in expected_texts(exercise) {
            attempt.play(&imitations(text)).expect("the lines run");
        }
        let unmet = attempt.unmet();
        reached.retain(|goal| attempt.is_solved() || !unmet.contains(goal));
        reached
    });
}

#[test]
fn no_exercise_checks_printed_text() {
    let is_printed =
        |it: &&Expression| matches!(it, Expression::Call(word, _) if word.name == "printed");
    check_each(|_, _, exercise| {
        let checks = exercise.goals.iter().chain(&exercise.rules);
        checks
            .filter(|(_, it)| it.subexpressions().iter().any(is_printed))
            .map(|it| it.0.clone())
            .collect()
    });
}
