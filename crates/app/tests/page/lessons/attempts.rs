//! A student's work is saved for each exercise and name, and survives a closed tab and a second tab.

use crate::browser::Browser;
use crate::classroom::gradable::Random;
use crate::classroom::hand_ins::{BACK, does, grade, grade_for, stage, student};
use crate::labs::storage::{Tab, events};
use crate::lessons::skipped::THREE_KEYS;
use crate::view;
use slotlab_app::Session;
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message};
use std::collections::BTreeSet;

fn begin(browser: &mut Browser, exercise: &str, name: &str) -> Session {
    browser.noted.clear();
    let mut session = browser.load_at(Some(exercise.into()));
    browser.wait(&mut session, 1);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Accept(name.into())));
    session
}

fn predict(browser: &mut Browser, session: &mut Session, choice: usize) {
    for step in [
        LessonsMessage::SelectPrediction(choice),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
        LessonsMessage::Next,
    ] {
        browser.send(session, Message::Lessons(step));
    }
}

fn solve(browser: &mut Browser, session: &mut Session) {
    does(browser, session, &["start 7001"]);
    browser.wait(session, 30);
    assert_eq!(stage(session), PartPhase::Solved);
    browser.send(session, BrowserMessage::Leave);
}

#[test]
fn another_exercise_or_student_does_not_erase_solved_work() {
    let (mut browser, mut session) = student(BACK, "Ada", Lang::En);
    predict(&mut browser, &mut session, 1);
    solve(&mut browser, &mut session);
    for (exercise, name) in [(BACK, "Grace"), ("#exercise=moved", "Ada")] {
        let mut other = begin(&mut browser, exercise, name);
        assert!(
            other
                .open_attempt()
                .expect("begun")
                .hand_in
                .parts
                .iter()
                .all(|work| work.actions.is_empty())
        );
        browser.send(&mut other, BrowserMessage::Leave);
    }
    let offer = view::of(&browser.window().load_at(Some(BACK.into()))).offer;
    assert!(offer.expect("it is offered").has_saved_work);
    let session = begin(&mut browser, BACK, "ada");
    assert_eq!(stage(&session), PartPhase::Solved);
    assert_eq!(session.open_attempt().expect("begun").hand_in.guesses, [(0, 1)]);
}

#[test]
fn a_closed_tab_resumes_within_the_part_and_the_result_can_be_graded() {
    let (mut browser, mut session) = student(BACK, "Ada", Lang::En);
    predict(&mut browser, &mut session, 1);
    does(&mut browser, &mut session, &["$ cluster failover"]);
    browser.send(&mut session, BrowserMessage::Leave);
    let mut session = begin(&mut browser, BACK, "Ada");
    does(&mut browser, &mut session, &["$ cluster failover force"]);
    solve(&mut browser, &mut session);
    let grade =
        grade(session.open_attempt().expect("begun").hand_in.clone()).expect("it can be played");
    assert!(
        grade.is_solved() && grade.tasks[0].matches_recording == Some(true),
        "{:?}",
        grade.tasks
    );
    assert_eq!(
        grade.tasks[0].actions,
        ["cluster failover", "cluster failover force", "start 7001"]
    );
}

#[test]
fn an_older_tab_does_not_overwrite_a_solved_part() {
    let (mut browser, mut one) = student(BACK, "Ada", Lang::En);
    let mut two = begin(&mut browser, BACK, "Ada");
    predict(&mut browser, &mut one, 1);
    solve(&mut browser, &mut one);
    // Each page has its own clock here.
    browser.wait(&mut two, 40);
    predict(&mut browser, &mut two, 0);
    browser.send(&mut two, BrowserMessage::Leave);
    let session = begin(&mut browser, BACK, "Ada");
    assert_eq!(stage(&session), PartPhase::Solved);
    assert_eq!(
        session.open_attempt().expect("begun").hand_in.guesses,
        [(0, 1)],
        "the first one counts"
    );
}

#[test]
fn the_attempt_that_the_released_page_saved_goes_on() {
    let session = begin(&mut crate::labs::storage::released(), "#exercise=crossslot", "Student D");
    assert_eq!(session.lessons.active.as_ref().map(|at| at.part), Some(1));
    let run = session.run.as_ref().expect("it runs");
    let saved = &session.open_attempt().expect("begun").hand_in.parts[0].actions;
    let replayed = run.timeline().actions().iter().rev().map(|(_, action)| action);
    assert!(
        !saved.is_empty() && saved.iter().rev().map(|(_, it)| it).eq(replayed.take(saved.len()))
    );
}

#[test]
fn the_attempt_that_the_released_page_saved_is_offered_to_continue() {
    let continues = |link: &str| {
        let mut browser = crate::labs::storage::released();
        let mut session = browser.load_at(Some(link.into()));
        browser.wait(&mut session, 1);
        view::of(&session).offer.expect("it is offered").has_saved_work
    };
    assert!(continues("#exercise=crossslot"));
    assert!(!continues("#exercise=moved"));
}

#[test]
fn the_panel_and_the_hand_in_say_when_work_is_not_saved() {
    for (room, reason) in [(Some(0), "storage is full"), (None, "blocks storage")] {
        let (mut browser, mut session) = student(THREE_KEYS, "Ada", Lang::En);
        assert!(view::of(&session).lesson_part.expect("open").warnings.is_empty());
        browser.quota = room;
        does(&mut browser, &mut session, &["$ set a 1"]);
        browser.send(&mut session, Message::Lessons(LessonsMessage::HandIn));
        let view = view::of(&session);
        for warnings in
            [view.lesson_part.expect("open").warnings, view.hand_in.expect("shown").warnings]
        {
            assert!(warnings.concat().contains(reason), "{warnings:?}");
        }
        browser.quota = Some(5_000_000);
        browser.send(&mut session, BrowserMessage::Leave);
        assert!(view::of(&session).hand_in.expect("shown").warnings.is_empty());
    }
}

/// Closes a tab, or reloads it, and comes back to the exercise.
fn reopen(browser: &mut Browser, session: &mut Session, reloads: bool) -> Session {
    for effect in session.last_effects() {
        browser.carry_out(session, effect);
    }
    if !reloads {
        browser.steps.clear();
        return begin(browser, THREE_KEYS, "Ada");
    }
    let mut session = browser.load();
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    session
}

#[test]
fn two_tabs_reloads_closes_and_a_full_quota_lose_no_solved_part_that_was_shown_as_saved() {
    let exercise = slotlab_app::formats::parse_exercise(THREE_KEYS).expect("it is one");
    let (mut confirmed, mut refused) = (0, 0);
    for seed in 1..=24 {
        let mut random = Random(seed);
        let mut tabs = [0, 500].map(|loads| {
            let mut browser = Browser { loads, ..Browser::new() };
            Tab { session: begin(&mut browser, THREE_KEYS, "Ada"), browser, events: Vec::new() }
        });
        let (mut stored, mut quota) = (tabs[0].browser.always.clone(), Some(5_000_000));
        let mut saved = BTreeSet::new();
        for _ in 0..16 {
            let nth = random.below(2);
            let Tab { browser, session, events: pending } = &mut tabs[nth];
            (browser.always, browser.quota) = (stored.clone(), quota);
            let part = session.lessons.active.as_ref().expect("it is open").part;
            match random.below(11) {
                0..=2 if stage(session) == PartPhase::Working => {
                    does(browser, session, &[["$ set a 1", "$ set b 1", "$ set c 1"][part]]);
                    assert_eq!(stage(session), PartPhase::Solved, "seed {seed}");
                    let is_saved = view::of(session).lesson_part.expect("open").warnings.is_empty();
                    *(if is_saved { &mut confirmed } else { &mut refused }) += 1;
                    saved.extend(is_saved.then_some(part));
                }
                0..=4 => browser
                    .send(session, Message::Lessons(LessonsMessage::GoToPart((part + 1) % 3))),
                5 => pending.drain(..).for_each(|event| browser.send(session, event)),
                // A page in the back-forward cache gets no events.
                6 => pending.clear(),
                step @ (7 | 8) => {
                    (*session, *pending) = (reopen(browser, session, step == 7), Vec::new());
                }
                _ => {
                    let used: usize = stored.values().map(String::len).sum();
                    quota = Some(used + [0, 100, 5_000_000][random.below(3)]);
                }
            }
            let after = browser.always.clone();
            tabs[1 - nth].events.extend(events(&stored, &after));
            stored = after;
        }
        let mut browser = Browser { always: stored, loads: 900, ..Browser::new() };
        let given = begin(&mut browser, THREE_KEYS, "Ada").open_attempt().expect("begun").clone();
        let grade = grade_for(&exercise, given.hand_in.clone()).expect("it can be played");
        for part in saved {
            assert!(given.has_solved(part) && grade.tasks[part].is_solved(), "seed {seed}: {part}");
        }
    }
    assert!(30 < confirmed && 5 < refused, "{confirmed} saved, {refused} refused");
}
