//! A student's work is saved for each exercise and name, and survives a closed tab and a second tab.

use crate::browser::Browser;
use crate::classroom::{BACK, does, grade, stage, student};
use slotlab::say::Lang;
use slotlab::session::class::{ClassMsg, PartPhase};
use slotlab::session::{Msg, Session};
use slotlab::view;

fn begin(browser: &mut Browser, exercise: &str, name: &str) -> Session {
    browser.noted.clear();
    let mut session = browser.load_at(Some(exercise.into()));
    browser.wait(&mut session, 1);
    browser.send(&mut session, Msg::Class(ClassMsg::Accept(name.into())));
    session
}

fn predict(browser: &mut Browser, session: &mut Session, choice: usize) {
    for step in [ClassMsg::Guess(choice), ClassMsg::Lock, ClassMsg::End, ClassMsg::Next] {
        browser.send(session, Msg::Class(step));
    }
}

fn solve(browser: &mut Browser, session: &mut Session) {
    does(browser, session, &["start 7001"]);
    browser.wait(session, 30);
    assert_eq!(stage(session), PartPhase::Solved);
    browser.send(session, Msg::Leave);
}

#[test]
fn another_exercise_or_student_does_not_erase_solved_work() {
    let (mut browser, mut session) = student(BACK, "Ada", Lang::En);
    predict(&mut browser, &mut session, 1);
    solve(&mut browser, &mut session);
    for (exercise, name) in [(BACK, "Grace"), ("#exercise=moved", "Ada")] {
        let mut other = begin(&mut browser, exercise, name);
        assert!(other.given().expect("begun").hand.works.iter().all(|work| work.acts.is_empty()));
        browser.send(&mut other, Msg::Leave);
    }
    let offer = view::of(&browser.window().load_at(Some(BACK.into()))).offer;
    assert!(offer.expect("it is offered").continues);
    let session = begin(&mut browser, BACK, "ada");
    assert_eq!(stage(&session), PartPhase::Solved);
    assert_eq!(session.given().expect("begun").hand.guesses, [(0, 1)]);
}

#[test]
fn a_closed_tab_resumes_within_the_part_and_the_result_can_be_graded() {
    let (mut browser, mut session) = student(BACK, "Ada", Lang::En);
    predict(&mut browser, &mut session, 1);
    does(&mut browser, &mut session, &["$ cluster failover"]);
    browser.send(&mut session, Msg::Leave);
    let mut session = begin(&mut browser, BACK, "Ada");
    does(&mut browser, &mut session, &["$ cluster failover force"]);
    solve(&mut browser, &mut session);
    let grade = grade(session.given().expect("begun").hand.clone()).expect("it can be played");
    assert!(grade.is_solved() && grade.tasks[0].same == Some(true), "{:?}", grade.tasks);
    assert_eq!(grade.tasks[0].way, ["cluster failover", "cluster failover force", "start 7001"]);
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
    browser.send(&mut two, Msg::Leave);
    let session = begin(&mut browser, BACK, "Ada");
    assert_eq!(stage(&session), PartPhase::Solved);
    assert_eq!(session.given().expect("begun").hand.guesses, [(0, 1)], "the first one counts");
}

#[test]
fn the_attempt_that_the_released_page_saved_goes_on() {
    let session = begin(&mut crate::storage::released(), "#exercise=crossslot", "Student D");
    assert_eq!(session.class.at.as_ref().map(|at| at.part), Some(1));
    let run = session.run.as_ref().expect("it runs");
    let saved = &session.given().expect("begun").hand.works[0].acts;
    let replayed = run.timeline().actions().iter().rev().map(|(_, action)| action);
    assert!(
        !saved.is_empty() && saved.iter().rev().map(|(_, it)| it).eq(replayed.take(saved.len()))
    );
}
