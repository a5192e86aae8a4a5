//! Tests the `view` block of a lesson's part, which chooses the diagram and the key to follow.

mod pictures;
mod positions;

use super::begin;
use crate::classroom::hand_ins::student;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::Lesson;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::StageKind;

/// An exercise whose second part has this `view` block.
fn exercise(block: &str) -> String {
    format!(
        "---\ntitle: Views\nview: slots\n---\n## One\nText.\n## Two\n```view\n{block}\n```\n\
         ## Three\n```check\n- Done => promotions == 1\n```\n"
    )
}

/// All that the diagram draws, announces and lists.
fn picture(session: &Session) -> String {
    format!("{:?}", view::of(session).diagram.expect("a diagram"))
}

#[test]
fn a_part_can_choose_any_view_and_the_next_one_has_the_lessons_view_again() {
    for kind in StageKind::ALL {
        let text = exercise(&format!("view: {}", kind.name()));
        let (mut browser, mut session) = student(&text, "Ada", Lang::En);
        for (msg, expected) in [
            (LessonsMessage::Next, *kind),
            (LessonsMessage::Next, StageKind::Slots),
            (LessonsMessage::GoToPart(1), *kind),
        ] {
            browser.send(&mut session, Message::Lessons(msg));
            assert_eq!(view::of(&session).navigation.view, expected);
        }
    }
}

#[test]
fn the_followed_key_is_drawn_after_a_reload_too() {
    let text = exercise("view: requests\nfollow: cart:7").replace('\n', " \r\n");
    let (mut browser, mut session) = student(&text, "Ada", Lang::En);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    assert!(picture(&session).contains("cart:7"));
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    assert!(picture(&session).contains("cart:7"));
}

#[test]
fn a_wrong_view_block_names_its_line_and_the_nearest_word() {
    let error =
        |block| Lesson::parse("one", &exercise(block)).expect_err("it is wrong").to_string();
    assert_eq!(
        error("view: request"),
        "line 9: there is no view \"request\"; did you mean requests?"
    );
    assert_eq!(error("folow: a"), "line 9: there is no name \"folow\"; did you mean follow?");
    for (block, expected) in [
        ("hide: slot", "did you mean slots?"),
        ("controls: nodes promt", "did you mean prompt?"),
        ("step: last", "\"last\" is not a value of step (masters, slots, draft"),
        ("highlight: 7001 slot 16384", "from 0 to 16383 after slot, but found \"16384\""),
    ] {
        assert!(
            error(block).starts_with("line 9") && error(block).contains(expected),
            "{}",
            error(block)
        );
    }
}

#[test]
fn the_picture_shows_the_answer_only_after_the_prediction() {
    for (id, answer) in [
        ("moved", "MOVED"),
        ("ask", "ASK"),
        ("errors-after-failover", "No periodic reload"),
        ("frozen-master", "waiting"),
        ("incr-twice", "twice"),
    ] {
        let (mut browser, mut session) = begin(Lang::En, id);
        assert_eq!(view::of(&session).navigation.view, StageKind::Requests, "{id}");
        assert!(!picture(&session).contains(answer), "{id}: {}", picture(&session));
        for msg in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd] {
            browser.send(&mut session, Message::Lessons(msg));
        }
        assert!(picture(&session).contains(answer), "{id}: {}", picture(&session));
    }
}

#[test]
fn both_values_are_drawn_before_an_acknowledged_write_is_lost() {
    let (mut browser, mut session) = begin(Lang::En, "acknowledged");
    let values = |it: &Session| [r#"\"old\""#, r#"\"new\""#].map(|text| picture(it).contains(text));
    assert_eq!(values(&session), [true, false]);
    let after_write = session.run.as_ref().expect("it runs").world().now().plus_micros(2_000_000);
    browser.send(&mut session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    browser.send(&mut session, PlaybackMessage::Seek(after_write));
    assert_eq!(values(&session), [true, true]);
}

#[test]
fn the_slot_bar_hides_what_the_step_hides() {
    let mut tab = crate::tab::Tab::at("lesson=exercise-missing-slots");
    tab.browser.settle(&mut tab.session);
    tab.send(BrowserMessage::Resized {
        window: (390.0, 664.0),
        stage: (390.0, 96.0),
        track: 390.0,
    });
    let bar = tab.diagram();
    assert_eq!((bar.shapes.len(), bar.targets.len()), (0, 3));
}
