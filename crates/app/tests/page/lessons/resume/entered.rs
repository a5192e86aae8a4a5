//! Answers that were typed or selected, but not checked, count when the work is handed in.

use super::Frame;
use crate::learning::course::Tab;
use crate::view;
use serde_json::{Value, json};
use slotlab_app::formats::{Assignment, HandIn, Handout, Submission};
use slotlab_app::lessons::PartPhase;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};

const TWO_PARTS: &str = r#"---
title: Two parts
lab: three-masters
---
## Write and answer
```check
- a is 1 => value("a") == "1"
```
```answer
- Hashed? => hashed_part("{x}")
tries: 2
```
```solution
$ set a 1
```
## Count
```answer
- Slot? => slot("foo")
tries: 1
```
"#;

const CHOICE: &str = r#"---
title: A choice
lab: three-masters
---
## Choose
```answer
- Hashed? => hashed_part("{y}z")
  * y
  * z
tries: 1
```
"#;

fn assignment(has_points: bool) -> String {
    let files = [TWO_PARTS, CHOICE].map(|it| Handout::File(it.into()));
    let mut homework = Assignment::new("Week 3", files.to_vec());
    (homework.id, homework.has_points) = (9, has_points);
    homework.to_link()
}

impl Frame {
    fn enter(&mut self, text: &str) {
        self.session.update(Message::DraftAnswer(0, text.into()));
        self.send(Message::Frame { elapsed: 0 });
    }
    fn assignment(&mut self, msg: AssignmentMessage) {
        self.class([LessonsMessage::Assignment(msg)]);
    }
}

/// Reaches the goal, and enters an answer in each of the three tasks without checking it.
fn entered(has_points: bool, [first, second, third]: [&str; 3]) -> Frame {
    let request = json!({ "id": 1, "do": "resume", "name": "Ada" });
    let mut frame = Frame::at(&assignment(has_points), &request);
    frame.assignment(AssignmentMessage::Begin(0));
    frame.run("set a 1");
    frame.enter(first);
    frame.class([LessonsMessage::Next]);
    frame.enter(second);
    frame.assignment(AssignmentMessage::Begin(1));
    frame.enter(third);
    frame
}

fn grade(has_points: bool, hand_in: &str) -> Option<usize> {
    Tab::at("").average_with(&format!("{}\n\n{hand_in}", assignment(has_points)))
}

fn answer_count(hand_in: &str) -> usize {
    let attempts = Submission::read(hand_in).expect("a hand-in").attempts();
    attempts.iter().map(|it| it.log.answers.len()).sum()
}

#[test]
fn hand_in_checks_the_entered_answers_of_every_part_and_exercise() {
    let buttons = [
        LessonsMessage::HandIn,
        LessonsMessage::Next,
        LessonsMessage::Assignment(AssignmentMessage::HandIn),
    ];
    for (button, has_points) in buttons.into_iter().zip([true, false, true]) {
        let mut frame = entered(has_points, ["x", "12182", "y"]);
        assert_eq!(answer_count(&frame.saved()), 0, "moving on uses no try");
        frame.class([button]);
        let dialog = view::of(&frame.session).hand_in.expect("the dialog");
        assert_eq!(grade(has_points, &dialog.code), Some(100));
        assert!(dialog.exercises.iter().all(|it| it.is_solved) && dialog.warnings.is_empty());
        assert_eq!([frame.last("score"), frame.last("finished")], [&json!(100), &json!(true)]);
        assert_eq!(frame.place().1, PartPhase::Solved);
    }
}

#[test]
fn leaving_an_exercise_for_another_file_keeps_its_points() {
    let request = json!({ "id": 1, "do": "resume", "name": "Ada" });
    for steps in [vec![], vec![LessonsMessage::Next]] {
        let mut frame = Frame::at(&assignment(true), &request);
        frame.assignment(AssignmentMessage::Begin(0));
        frame.run("set a 1");
        frame.class(steps);
        let before = frame.last("score").clone();
        frame.assignment(AssignmentMessage::Begin(1));
        assert_eq!([&before, frame.last("score")], [17, 17]);
    }
}

#[test]
fn the_host_hears_of_answers_that_were_checked_outside_the_open_exercise() {
    let mut frame = entered(true, ["x", "12182", ""]);
    frame.assignment(AssignmentMessage::HandIn);
    assert_eq!(frame.last("score"), 50);
}

#[test]
fn a_wrong_answer_uses_one_try_and_an_unreadable_one_none() {
    let mut frame = entered(true, ["wrong", "a large number", "z"]);
    for _ in 0..2 {
        frame.assignment(AssignmentMessage::HandIn);
        let dialog = view::of(&frame.session).hand_in.expect("the dialog");
        assert_eq!(answer_count(&dialog.code), 2);
        assert!(matches!(&dialog.warnings[..], [only] if only.contains("“Count”")), "{dialog:?}");
        assert_eq!(json!(grade(true, &dialog.code)), *frame.last("score"));
    }
}

#[test]
fn the_host_gets_the_state_to_store_if_the_student_leaves_without_checking() {
    let on_leaving = |frame: &Frame| -> Value {
        (*frame.events("leaving").last().expect("a state for leaving")).clone()
    };
    let mut frame = entered(true, ["x", "12182", "y"]);
    let last = on_leaving(&frame);
    assert_eq!([&last["score"], &last["finished"]], [&json!(100), &json!(true)]);
    assert_eq!(grade(true, last["state"].as_str().expect("a text")), Some(100));
    assert_eq!(answer_count(&frame.saved()), 0, "until then the answers can be changed");

    let saves = frame.events("save").len();
    frame.enter("z");
    let last = on_leaving(&frame);
    assert_eq!([&last["score"], &last["finished"]], [&json!(50), &json!(true)]);
    frame.enter("");
    assert_eq!(on_leaving(&frame)["finished"], false);
    assert_eq!(frame.events("save").len(), saves, "typing is no step");
}

#[test]
fn a_single_exercise_is_handed_in_with_its_entered_answers() {
    let link = Handout::File(CHOICE.into()).to_link();
    let mut frame = Frame::at(&link, &json!({ "id": 1, "do": "begin", "name": "Ada" }));
    frame.enter("y");
    frame.class([LessonsMessage::HandIn]);
    let dialog = view::of(&frame.session).hand_in.expect("the dialog");
    assert!(dialog.tasks.iter().all(|it| it.return_message.is_none()), "{dialog:?}");
    assert_eq!(Tab::at("").average_with(&format!("{link}\n\n{}", dialog.code)), Some(100));
}

#[test]
fn a_selected_prediction_is_handed_in() {
    let mut frame = Frame::resume("two-masters", "");
    frame.class([LessonsMessage::SelectPrediction(1), LessonsMessage::HandIn]);
    let dialog = view::of(&frame.session).hand_in.expect("the dialog");
    assert_eq!(HandIn::read(&dialog.code).expect("a hand-in").guesses, [(0, 1)]);
}
