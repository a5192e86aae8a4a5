//! Tests that whatever the student's page shows as solved is also graded as solved, and that parts are graded
//! independently.

use crate::browser::{self, Browser};
use crate::classroom::hand_ins::{does, grade_for, stage, student};
use crate::lessons::skipped::THREE_KEYS;
use crate::view;
use slotlab_app::Session;
use slotlab_app::classroom::grading::{Grade, TaskResult};
use slotlab_app::formats::hand_in::MAX_PART_US;
use slotlab_app::formats::{HandIn, Lesson, PartError, bundle, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage, ProjectMessage, UndoMessage};

/// The first check holds before its part begins, and has to be made true again.
const RESTORE: &str = "---
title: Restore
lab: tutorial-6
---

```begin
$ set a 1
wait 2 s
$ del a
wait 1 s
```

## One

```check
- It is back => value(\"a\") == \"1\"
```

## Two

```check
- It is there => value(\"b\") == \"1\"
```
";

/// Counts as a command that fills memory, but its syntax error keeps the test small.
const HEAVY: &str = "$ setbit k 4000000000 7";

/// A seeded generator for property tests.
pub(crate) struct Random(pub(crate) u64);

impl Random {
    pub(crate) fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as usize % end
    }
}

pub(crate) fn built_in(id: &str) -> Lesson {
    let all = browser::lessons("en");
    let (_, text) = bundle(&all).find(|(name, _)| *name == id).expect("a lesson");
    Lesson::parse(id, text).expect("it is valid")
}

fn warning(session: &Session) -> String {
    view::of(session).lesson_part.expect("an exercise is open").warnings.concat()
}

/// Opens the hand-in, and returns which tasks it shows as solved and its grade.
fn hand_in(browser: &mut Browser, session: &mut Session, file: &str) -> (Vec<bool>, Grade) {
    browser.send(session, Message::Lessons(LessonsMessage::HandIn));
    let shown = view::of(session).hand_in.expect("it is shown");
    let hand = HandIn::read(&shown.code).expect("it can be read");
    let grade =
        grade_for(&parse_exercise(file).expect("it is one"), hand).expect("it can be played");
    (shown.tasks.iter().map(|task| task.return_message.is_none()).collect(), grade)
}

fn solved(grade: &Grade) -> Vec<bool> {
    grade.tasks.iter().map(TaskResult::is_solved).collect()
}

#[test]
fn the_released_hand_in_with_a_long_part_is_solved() {
    let text = include_str!("../../../../../tests/stored/741d0831/handin-crossslot-long.txt");
    let hand = HandIn::read(text).expect("it can be read");
    let grade = grade_for(&built_in("crossslot"), hand).expect("it can be played");
    assert_eq!(grade.hand_in.name, "<b>Kim</b>");
    assert!(
        grade.is_solved() && grade.tasks[0].matches_recording == Some(true),
        "{:?}",
        grade.tasks
    );
}

#[test]
fn a_refused_part_names_its_reason_and_the_others_are_graded() {
    let (mut browser, mut session) = student(THREE_KEYS, "Ada", Lang::En);
    for line in ["$ set a 1", "$ set b 1", "$ set c 1"] {
        does(&mut browser, &mut session, &["$ SETBIT k 1000000 1", line]);
        browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    }
    let (_, honest) = hand_in(&mut browser, &mut session, THREE_KEYS);
    assert_eq!(solved(&honest), [true; 3]);

    let shell = |line: &str| (0, Action::Shell { at: Place::Host, line: line.into() });
    let running = session.run.as_ref().expect("it runs").servers()[0];
    let end = honest.hand_in.parts[1].at;
    let cases = [
        (vec![], 7 * 3_600_000_000, PartError::TooLong),
        (vec![shell("true"); 2_001], end, PartError::TooLarge),
        (vec![(0, crate::simulation::traffic::add("user:1..200000"))], end, PartError::TooMuchData),
        (vec![shell("redis-cli debug populate 900000000")], end, PartError::TooMuchData),
        (vec![(end + 1, Action::Heal)], end, PartError::NotReplayable),
        (vec![(0, Action::Resume(running))], end, PartError::NotReplayable),
    ];
    for (acts, at, error) in cases {
        let mut hand = honest.hand_in.clone();
        (hand.parts[1].actions, hand.parts[1].at) = (acts, at);
        let hand = HandIn::read(&hand.to_text()).expect("it can be read");
        let grade =
            grade_for(&parse_exercise(THREE_KEYS).expect("it is one"), hand).expect("graded");
        let refusals: Vec<_> = grade.tasks.iter().map(TaskResult::refusal).collect();
        assert_eq!(refusals, [None, Some(error), None]);
        assert_eq!(solved(&grade), [true, false, true], "{error:?}");
        assert_eq!(grade.tasks[2].matches_recording, Some(true), "{error:?}");
    }
}

#[test]
fn a_heavy_command_is_warned_of_at_once_and_undo_makes_the_part_gradable() {
    let (mut browser, mut session) = student(RESTORE, "Ada", Lang::En);
    does(&mut browser, &mut session, &[HEAVY]);
    let said = warning(&session);
    assert!(said.contains("64 MB") && said.contains("Undo"), "{said}");
    does(&mut browser, &mut session, &["$ set a 1"]);
    assert_eq!(stage(&session), PartPhase::Working);
    (0..2).for_each(|_| browser.send(&mut session, UndoMessage::Undo));
    assert_eq!(warning(&session), "");
    does(&mut browser, &mut session, &["$ set a 1"]);
    let (shown, grade) = hand_in(&mut browser, &mut session, RESTORE);
    assert_eq!((shown, solved(&grade)), (vec![true, false], vec![true, false]));
}

#[test]
fn going_back_to_before_the_part_or_booting_again_solves_nothing() {
    for boots in [false, true] {
        let (mut browser, mut session) = student(RESTORE, "Ada", Lang::En);
        if boots {
            browser.send(&mut session, ProjectMessage::Boot);
            browser.send(&mut session, PlaybackMessage::SeekBy(30_000_000));
            does(&mut browser, &mut session, &["$ set a 1"]);
        } else {
            browser.send(&mut session, PlaybackMessage::SeekBy(-2_000_000));
        }
        assert_eq!(session.checks(), Some((vec![true], vec![])), "boots: {boots}");
        assert_eq!(stage(&session), PartPhase::Working);
        assert!(warning(&session).contains("does not follow from the start"));
        browser.send(&mut session, Message::Lessons(LessonsMessage::GoToPart(0)));
        assert_eq!(warning(&session), "");
        does(&mut browser, &mut session, &["$ set a 1"]);
        let (_, grade) = hand_in(&mut browser, &mut session, RESTORE);
        assert!(
            grade.tasks[0].is_solved() && grade.tasks[0].matches_recording == Some(true),
            "{grade:?}"
        );
    }
}

#[test]
fn whatever_a_student_does_the_hand_in_shows_what_the_grader_finds() {
    let (mut solved_parts, mut warned) = (0, 0);
    for seed in 1..=30 {
        let mut random = Random(seed);
        let (mut browser, mut session) = student(RESTORE, "Ada", Lang::En);
        for _ in 0..12 {
            let part = session.lessons.active.as_ref().expect("it is open").part;
            let line = |line: &str| {
                Message::Lessons(LessonsMessage::RunLine(LessonLine::Type(line.into())))
            };
            let msg = match random.below(14) {
                0..=3 => line(["set a 1", "set b 1"][part]),
                4 => line(&HEAVY[2..]),
                5 => line("setbit k 1000000 1"),
                6 => Message::Playback(PlaybackMessage::SeekBy(-1_500_000)),
                7 => Message::Playback(PlaybackMessage::SeekBy(20_000_000)),
                8 => Message::Undo(UndoMessage::Undo),
                9 => Message::Undo(UndoMessage::Redo),
                10 => Message::Project(ProjectMessage::Boot),
                11 => Message::Lessons(LessonsMessage::GoToPart(part)),
                _ => Message::Lessons(LessonsMessage::GoToPart(1 - part)),
            };
            browser.send(&mut session, msg);
            browser.settle(&mut session);
            browser.send(&mut session, PlaybackMessage::SeekBy(50_000));
            warned += usize::from(!warning(&session).is_empty());
        }
        let (shown, grade) = hand_in(&mut browser, &mut session, RESTORE);
        assert_eq!(shown, solved(&grade), "seed {seed}: {:?}", grade.hand_in);
        assert!(grade.tasks.iter().all(|task| task.refusal().is_none()), "seed {seed}");
        solved_parts += shown.iter().filter(|solved| **solved).count();
    }
    assert!(10 < solved_parts && 10 < warned, "{solved_parts} solved, {warned} warnings");
}

#[test]
fn a_part_that_runs_too_long_is_warned_of_and_can_be_rewound() {
    let (mut browser, mut session) = student(RESTORE, "Ada", Lang::En);
    browser.send(&mut session, PlaybackMessage::SeekBy(MAX_PART_US as i64 - 1_000_000));
    assert_eq!(warning(&session), "");
    browser.send(&mut session, PlaybackMessage::SeekBy(2_000_000));
    assert!(warning(&session).contains("more than 6 hours"), "{}", warning(&session));
    does(&mut browser, &mut session, &["$ set a 1"]);
    assert_eq!(stage(&session), PartPhase::Working);
    browser.send(&mut session, PlaybackMessage::SeekBy(-60_000_000));
    does(&mut browser, &mut session, &["$ set a 1"]);
    let (shown, grade) = hand_in(&mut browser, &mut session, RESTORE);
    assert_eq!((shown, solved(&grade)), (vec![true, false], vec![true, false]));
}

#[test]
fn the_event_budget_ends_one_part_and_the_next_is_graded() {
    let (mut browser, mut session) = student(RESTORE, "Ada", Lang::En);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    does(&mut browser, &mut session, &["$ set b 1"]);
    let template = session.run.as_ref().expect("it runs").servers()[0];
    let mut hand = hand_in(&mut browser, &mut session, RESTORE).1.hand_in;
    let work = hand.work_mut(0);
    (work.actions, work.at) = (vec![(0, Action::AddServer { template }); 40], MAX_PART_US);
    let grade = grade_for(&parse_exercise(RESTORE).expect("it is one"), hand).expect("graded");
    assert_eq!(grade.tasks[0].refusal(), Some(PartError::TooManyEvents));
    assert_eq!(solved(&grade), [false, true]);
}
