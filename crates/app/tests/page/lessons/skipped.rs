//! Tests that a skipped exercise does not look solved, and that the learner can return to it.

use crate::browser::Browser;
use crate::classroom::hand_ins::{does, stage, student};
use crate::view;
use slotlab_app::Session;
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::page::Dialog;

pub(crate) const THREE_KEYS: &str = "---
title: Three keys
lab: tutorial-6
---

## One

```check
- It is there => value(\"a\") == \"1\"
```

## Two

```check
- It is there => value(\"b\") == \"1\"
```

## Three

```check
- It is there => value(\"c\") == \"1\"
```
";

fn skipped(session: &Session) -> Vec<bool> {
    let class = view::of(session).lesson_part.expect("a lesson is open");
    class.parts.iter().map(|part| part.is_skipped).collect()
}

fn ways_back(session: &Session) -> Vec<Option<Message>> {
    let hand = view::of(session).hand_in.expect("it is shown");
    hand.tasks.into_iter().map(|task| task.return_message).collect()
}

#[test]
fn a_student_goes_from_the_hand_in_to_each_unsolved_task_and_straight_back() {
    let (mut browser, mut session) = student(THREE_KEYS, "Ada", Lang::En);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    does(&mut browser, &mut session, &["$ set b 1"]);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    assert_eq!(skipped(&session), [true, false, false]);
    browser.send(&mut session, Message::Lessons(LessonsMessage::HandIn));
    for (task, line) in [(0, "$ set a 1"), (2, "$ set c 1")] {
        let back = ways_back(&session).swap_remove(task).expect("it is unsolved");
        browser.send(&mut session, back);
        assert_eq!((session.page.dialog, stage(&session)), (None, PartPhase::Working));
        does(&mut browser, &mut session, &[line]);
        let on = view::of(&session)
            .lesson_part
            .and_then(|class| class.main_button)
            .expect("it is solved");
        browser.send(&mut session, on.message.expect("it is enabled"));
    }
    assert_eq!(ways_back(&session), [None, None, None]);
    let exercise = slotlab_app::formats::parse_exercise(THREE_KEYS).expect("it is one");
    let hand = session.open_attempt().expect("it is open").hand_in.clone();
    let grade = crate::classroom::hand_ins::grade_for(&exercise, hand).expect("it can be played");
    assert!(grade.is_solved(), "{grade:?}");
}

#[test]
fn a_learners_skipped_part_has_no_tick_until_it_is_solved() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Lessons)));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Enter("spare".into())));
    for step in [
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
        LessonsMessage::Next,
        LessonsMessage::Next,
        LessonsMessage::Leave,
    ] {
        browser.send(&mut session, Message::Lessons(step));
    }
    browser.send(&mut session, Message::Lessons(LessonsMessage::Enter("spare".into())));
    assert_eq!(skipped(&session), [false, true, false]);
    for step in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd] {
        browser.send(&mut session, Message::Lessons(step));
    }
    let back = view::of(&session)
        .lesson_part
        .and_then(|class| class.main_button)
        .expect("it is at its end");
    assert_eq!(back.label, "Back to the exercise");
    browser.send(&mut session, back.message.expect("it is enabled"));
    let ahead = view::of(&session).lesson_part.expect("it is open").parts.remove(2);
    assert!(ahead.is_visited && ahead.message.is_some(), "what was finished keeps its tick");
    let line = "$ redis-cli --cluster call 127.0.0.1:7001 config set cluster-migration-barrier 1";
    does(&mut browser, &mut session, &[line]);
    browser.send(&mut session, PlaybackMessage::SeekBy(20_000_000));
    let on =
        view::of(&session).lesson_part.and_then(|class| class.main_button).expect("it is solved");
    assert_eq!(on.label, "All lessons", "nothing is gone through twice");
    // Revisiting a solved part and moving on leaves it solved.
    for step in [
        LessonsMessage::GoToPart(0),
        LessonsMessage::GoToPart(1),
        LessonsMessage::Next,
        LessonsMessage::GoToPart(0),
        LessonsMessage::GoToPart(2),
    ] {
        browser.send(&mut session, Message::Lessons(step));
    }
    assert_eq!(session.lessons.active.as_ref().map(|at| at.part), Some(2));
    assert_eq!(skipped(&session), [false, false, false]);
}

#[test]
fn a_shell_command_is_one_undo_step() {
    let line = "docker start redis-master-1";
    let hand = crate::classroom::hand_ins::hand_in("Ada", Lang::En, &[&format!("$ {line}")], 1);
    let grade = crate::classroom::hand_ins::grade(hand).expect("it can be played");
    assert_eq!(grade.tasks[0].actions, [line]);
}
