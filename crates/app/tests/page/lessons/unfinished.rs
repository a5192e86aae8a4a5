//! An unfinished part of a lesson continues where it was left.

use super::stage;
use crate::browser::Browser;
use crate::classroom::hand_ins::does;
use slotlab_app::Session;
use slotlab_app::lessons::PartPhase;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;

fn enter(browser: &mut Browser, session: &mut Session, lesson: &str) {
    browser.send(session, PageMessage::Dialog(Some(Dialog::Lessons)));
    browser.send(session, Message::Lessons(LessonsMessage::Enter(lesson.into())));
    browser.settle(session);
    browser.wait(session, 1);
}

/// Two of the three keys that the exercise asks for are written.
fn half_solved() -> (Browser, Session) {
    let mut browser = Browser::new();
    let mut session = browser.load();
    enter(&mut browser, &mut session, "crossslot");
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    does(&mut browser, &mut session, &["$ set {a}1 1", "$ set {a}2 2"]);
    (browser, session)
}

fn finish(browser: &mut Browser, session: &mut Session) {
    enter(browser, session, "crossslot");
    assert_eq!(stage(session), PartPhase::Working);
    does(browser, session, &["$ set {a}3 3"]);
    assert_eq!(stage(session), PartPhase::Solved);
}

fn new_tab(browser: &mut Browser, session: &mut Session) -> (Browser, Session) {
    browser.send(session, BrowserMessage::Leave);
    let mut browser = browser.window();
    let session = browser.load();
    (browser, session)
}

#[test]
fn it_continues_after_the_tab_was_closed_and_is_removed_once_solved() {
    let (mut browser, mut session) = half_solved();
    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    assert!(session.labs.used_labs().is_empty(), "a lesson's lab is not listed");
    finish(&mut browser, &mut session);

    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    enter(&mut browser, &mut session, "crossslot");
    assert_eq!(stage(&session), PartPhase::Predicting { guess: None });
}

#[test]
fn it_continues_after_the_playground_or_another_lesson() {
    for away in [LessonsMessage::Leave, LessonsMessage::Enter("moved".into())] {
        let (mut browser, mut session) = half_solved();
        let playground = session.lessons.active.as_ref().and_then(|at| at.return_to);
        browser.send(&mut session, Message::Lessons(away));
        finish(&mut browser, &mut session);
        browser.send(&mut session, Message::Lessons(LessonsMessage::Leave));
        browser.settle(&mut session);
        assert_eq!(Some(session.labs.open()), playground);
    }
}

#[test]
fn a_resumed_exercise_can_be_started_again() {
    let (mut browser, mut session) = half_solved();
    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    enter(&mut browser, &mut session, "crossslot");
    browser.send(&mut session, Message::Lessons(LessonsMessage::GoToPart(1)));
    does(&mut browser, &mut session, &["$ set {a}3 3"]);
    assert_eq!(stage(&session), PartPhase::Working);
}

#[test]
fn an_idle_tab_that_is_closed_last_does_not_hide_the_work_of_another() {
    let (mut idle_browser, mut idle) = half_solved();
    let (mut browser, mut session) = new_tab(&mut idle_browser, &mut idle);
    enter(&mut browser, &mut session, "crossslot");
    does(&mut browser, &mut session, &["$ mset {b}1 1 {b}2 2"]);
    browser.send(&mut session, BrowserMessage::Leave);
    idle_browser.always.clone_from(&browser.always);
    idle_browser.wait(&mut idle, 60);
    idle_browser.loads += browser.loads;

    let (mut browser, mut session) = new_tab(&mut idle_browser, &mut idle);
    enter(&mut browser, &mut session, "crossslot");
    assert!(session.labs.used_labs().is_empty(), "the idle tab has no work of its own");
    does(&mut browser, &mut session, &["$ set {b}3 3"]);
    assert_eq!(stage(&session), PartPhase::Solved);
    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    enter(&mut browser, &mut session, "crossslot");
    assert_eq!(stage(&session), PartPhase::Predicting { guess: None });
}

#[test]
fn a_prediction_is_kept_until_its_part_is_over() {
    let (mut browser, mut session) = half_solved();
    for msg in [
        LessonsMessage::Next,
        LessonsMessage::SelectPrediction(1),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
    ] {
        browser.send(&mut session, Message::Lessons(msg));
    }
    let seen = stage(&session);
    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    enter(&mut browser, &mut session, "crossslot");
    assert_eq!(stage(&session), seen);

    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    enter(&mut browser, &mut session, "crossslot");
    assert_eq!(stage(&session), PartPhase::Working, "the skipped exercise comes next");
}

#[test]
fn different_work_of_another_tab_becomes_a_lab_in_the_list() {
    let (mut first_browser, mut first) = half_solved();
    let (mut browser, mut session) = new_tab(&mut first_browser, &mut first);
    enter(&mut browser, &mut session, "crossslot");
    does(&mut browser, &mut session, &["$ set other 1"]);
    browser.send(&mut session, BrowserMessage::Leave);
    first_browser.always.clone_from(&browser.always);
    first_browser.loads += browser.loads;
    does(&mut first_browser, &mut first, &["$ set x 1", "$ set y 1"]);
    let (mut browser, mut session) = new_tab(&mut first_browser, &mut first);
    finish(&mut browser, &mut session);

    let (mut browser, mut session) = new_tab(&mut browser, &mut session);
    let [(id, lab)] = session.labs.used_labs()[..] else { panic!("one lab is listed") };
    assert_eq!(lab.name, "CROSSSLOT: several keys at once");
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Open(id)));
    browser.settle(&mut session);
    let world = session.run.as_ref().expect("it runs").world();
    assert!(world.nodes().any(|(_, node)| node.keyspace().get(b"other").is_some()));
}
