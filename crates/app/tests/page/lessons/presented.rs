//! Tests presenting lessons to a class: one key advances through them, and no answer is revealed before it is shown.

mod classes;

use crate::browser::{Browser, lessons};
use crate::parallel;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{CUSTOM_ID, Lesson, bundle};
use slotlab_app::lessons::PartPhase;
use slotlab_app::lessons::view::lesson_panel::presentation;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::lesson_part::{LessonPartView, PollChoice, TaskView};

fn all() -> Vec<Lesson> {
    bundle(&lessons("en")).map(|(id, text)| Lesson::parse(id, text).expect("a lesson")).collect()
}

/// A page on which the teacher is presenting this lesson.
fn presented(id: &str) -> (Browser, Session) {
    let mut browser = Browser::new();
    let mut session = browser.load();
    present_from_the_dialog(&mut browser, &mut session, id);
    (browser, session)
}

fn present_from_the_dialog(browser: &mut Browser, session: &mut Session, id: &str) {
    browser.send(session, PageMessage::Dialog(Some(Dialog::Classroom)));
    browser.send(session, Message::Classroom(ClassroomMessage::Choose(id.into())));
    let classroom = view::of(session).classroom.expect("it is open");
    browser.send(session, classroom.present.expect("a lesson is chosen"));
}

fn screen(session: &Session) -> LessonPartView {
    view::of(session).lesson_part.expect("a lesson is on the screen")
}

fn stage(session: &Session) -> PartPhase {
    session.lessons.active.as_ref().expect("a lesson is open").phase
}

/// Presses the presentation remote's forward or back button, and waits a second.
fn turn(browser: &mut Browser, session: &mut Session, forward: bool) {
    let msg = presentation::remote_message(session, forward).expect("it does something");
    browser.send(session, msg);
    assert_eq!(session.lessons.script_error, None);
    browser.wait(session, 1);
}

fn choices(session: &Session) -> Vec<PollChoice> {
    match screen(session).body {
        TaskView::Poll { choices, .. } => choices,
        body => panic!("a question is on the wall, not {body:?}"),
    }
}

/// Whether the presentation reveals the outcome of a prediction.
fn reveals_outcome(view: &LessonPartView) -> bool {
    match &view.body {
        TaskView::Poll { choices, is_other_outcome, moments, cause, .. } => {
            let marked = choices.iter().any(|choice| choice.is_outcome.is_some());
            marked
                || *is_other_outcome
                || !moments.is_empty()
                || !cause.is_empty()
                || !view.after.is_empty()
        }
        _ => false,
    }
}

#[test]
fn one_key_leads_a_class_through_every_lesson() {
    let exercises: Vec<_> = all().into_iter().filter(|it| it.is_exercise()).collect();
    parallel::map(&exercises, |lesson| {
        let (mut browser, mut session) = presented(&lesson.id);
        let mut solved = 0;
        for press in 0.. {
            assert!(press < 150, "{}: {:?}", lesson.id, screen(&session).main_button);
            if session.page.dialog == Some(Dialog::Lessons) {
                break;
            }
            let shown = session.lessons.presented().expect("it is on the wall").reveals_shown;
            if shown == 0 {
                let view = screen(&session);
                assert!(!reveals_outcome(&view), "{}: {}", lesson.id, view.title);
            }
            let before = stage(&session);
            turn(&mut browser, &mut session, true);
            solved +=
                usize::from(before == PartPhase::Working && stage(&session) == PartPhase::Solved);
        }
        assert_ne!(solved, 0, "{}: its answer was not shown", lesson.id);
        assert!(session.lessons.progress.of(&lesson.id).is_none(), "a class is not its teacher");
    });
}

#[test]
fn action_marks_stay_on_the_timeline_after_a_rewind() {
    let (mut browser, mut session) = presented("two-masters");
    while !matches!(stage(&session), PartPhase::Predicting { .. }) {
        turn(&mut browser, &mut session, true);
    }
    for (choice, hands) in [(0, 12), (1, 7)] {
        browser.send(&mut session, Message::Lessons(LessonsMessage::SetVoteCount(choice, hands)));
    }
    for _discuss_vote_and_run in 0..3 {
        turn(&mut browser, &mut session, true);
    }
    if matches!(stage(&session), PartPhase::Watching(_)) {
        turn(&mut browser, &mut session, true);
    }
    let shown = choices(&session);
    assert_eq!(shown.iter().filter(|choice| choice.is_outcome == Some(true)).count(), 1);
    assert_eq!(shown.iter().map(|choice| choice.votes).take(2).collect::<Vec<_>>(), [12, 7]);
    // The vote is closed, so further counts are ignored.
    browser.send(&mut session, Message::Lessons(LessonsMessage::SetVoteCount(0, 30)));
    assert_eq!(choices(&session), shown);

    turn(&mut browser, &mut session, false);
    assert!(matches!(stage(&session), PartPhase::Predicting { .. }), "it is asked again");
    assert_eq!(choices(&session)[0].votes, 12);
}

#[test]
fn hands_that_were_counted_outlive_a_reload() {
    let (mut browser, mut session) = presented("two-masters");
    browser.send(&mut session, Message::Lessons(LessonsMessage::SetVoteCount(1, 12)));
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    assert_eq!(choices(&session)[1].votes, 12);
}

#[test]
fn a_reload_keeps_the_presented_part() {
    let (mut browser, mut session) = presented("two-masters");
    let first = screen(&session).title;
    while screen(&session).title == first {
        turn(&mut browser, &mut session, true);
    }
    let second = screen(&session).title;
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    assert_eq!(screen(&session).title, second);
    assert!(session.lessons.presented().is_some());
    browser.send(&mut session, Message::Lessons(LessonsMessage::Leave));
    browser.settle(&mut session);
    assert!(session.lessons.presented().is_none(), "one's own lab is no wall");
    assert!(presentation::remote_message(&session, true).is_none());
    assert!(session.lessons.named(CUSTOM_ID).is_none());
}

#[test]
fn the_commands_for_one_slot_prepare_the_target_first() {
    let lesson = "=== t\n---\ntitle: One slot\nlab: tutorial-6\n---\n\n## Move it\n\nMove the slot.\n\n\
        ```check\n- It has moved => master_of(\"user:1\") == \"7003\"\n```\n\n\
        ```solution\nmove-slots 10778 to 7003\nwait 2 s\n```\n";
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(
        &mut session,
        Message::Lessons(LessonsMessage::Fetched(Lang::En, Some(lesson.into()))),
    );
    present_from_the_dialog(&mut browser, &mut session, "t");
    let shown = (0..5).find_map(|_| {
        turn(&mut browser, &mut session, true);
        Some(format!("{:?}", screen(&session))).filter(|it| it.contains("10778 MIGRATING"))
    });
    let shown = shown.expect("the solution is shown");
    let (before, _) = shown.split_once("10778 MIGRATING").expect("it was found");
    assert!(before.contains("CLUSTER SETSLOT 10778 IMPORTING <id of the source>"), "{shown}");
}
