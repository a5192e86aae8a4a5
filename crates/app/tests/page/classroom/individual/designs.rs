//! The hand-ins for "A bad day" from which `cargo xtask measure --grading` makes its class. `REWRITE=1` records them.

use super::Student;
use crate::classroom::hand_ins::does;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::formats::{ExerciseAttempt, Handout, parse_exercise};
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};

const FILE: &str = "../../xtask/src/measure/design-hand-ins.txt";

/// Each design, and whether it survives.
const DESIGNS: [(&str, bool); 12] = [
    ("7001 7006>7003 | 7002 7004>7001 | 7003 7005>7002 7007>7001", true),
    ("7001 7006>7003 | 7002 7004>7001 | 7003 7005>7002", false),
    ("7001 7004>7002 7007>7003 | 7002 7005>7003 | 7003 7006>7001", true),
    ("7001 7006>7003 7008>7002 | 7002 7004>7001 7009>7003 | 7003 7005>7002 7007>7001", true),
    ("7001 7002>7003 | 7003 7004>7005 7007>7001 | 7005 7006>7001", true),
    ("7001 7004>7001 | 7002 7005>7002 | 7003 7006>7003", false),
    ("7001 7005>7002 7008>7003 | 7002 7006>7003 7007>7001 | 7003 7004>7001", true),
    ("7003 7004>7001 | 7001 7005>7002 7007>7003 | 7002 7006>7003", true),
    ("7001 7002 | 7003 7004>7001 7007>7002 | 7005>7002 7006>7003", false),
    ("7001 7004>7002 7005>7003 | 7002 7006>7001 7007>7003 | 7003 7008>7001 7009>7002", true),
    ("7001 7006>7003 7007>7002 | 7002 7004>7001 | 7003 7005>7002", true),
    ("7001 7004>7003 7007>7002 | 7002 7005>7001 | 7003 7006>7002 7008>7001", true),
];

fn record(design: &str) -> String {
    let mut ada = Student::new(&Handout::BuiltIn("challenge-bad-day".into()).to_link(), "Ada");
    does(&mut ada.browser, &mut ada.session, &[&format!("design {design}")]);
    ada.press([LessonsMessage::Next]);
    does(&mut ada.browser, &mut ada.session, &["lose-power host-1 host-2"]);
    ada.press([LessonsMessage::RunLine(LessonLine::Wait(10_000_000))]);
    ada.hand_in().hand_in.to_text() + "\n"
}

#[test]
fn the_designs_of_the_grading_benchmark_have_their_verdicts() {
    let rewrites = std::env::var_os("REWRITE").is_some();
    if rewrites {
        std::fs::write(FILE, DESIGNS.map(|it| record(it.0)).concat()).expect("it is writable");
    }
    let read = |path| std::fs::read_to_string(path).expect(path);
    let (lesson, hand_ins) = (read("../../www/lessons/en/challenge-bad-day.md"), read(FILE));
    let lesson = parse_exercise(&lesson).expect("it parses");
    assert_eq!(hand_ins.lines().count(), DESIGNS.len());
    let all = hand_ins.lines().zip(DESIGNS);
    for (text, (design, survives)) in all.take(if rewrites { DESIGNS.len() } else { 2 }) {
        let grading = Grading::of(&lesson, ExerciseAttempt::read(text).expect("a hand-in"));
        let tasks = grading.finish(1_500).expect("it can be played").0.tasks;
        assert_eq!((tasks[0].is_solved(), tasks[1].is_solved()), (survives, true), "{design}");
    }
}
