//! Each attempt in a learning system has its own values, which it keeps.

use super::Frame;
use crate::learning::course::Tab;
use serde_json::json;
use slotlab_app::formats::{Assignment, Handout};
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use std::collections::BTreeSet;

fn assignment() -> String {
    let file = |title: &str, first: u32| {
        let values = format!("```values\nn = random({first}, 1000000)\n```");
        let answer = "```answer\n- Slot of k${n}? => slot(\"k${n}\")\ntries: 1\n```";
        let header = format!("---\ntitle: {title}\nlab: three-masters\n---");
        Handout::File(format!("{header}\n{values}\n## Slot\n{answer}\n"))
    };
    let mut homework = Assignment::new("Quiz", vec![file("One", 1), file("Two", 2)]);
    (homework.id, homework.has_points) = (7, true);
    homework.to_link()
}

fn launch(attempt: &str, state: &str, local: &str) -> Frame {
    let request = json!({
        "id": 1, "do": "resume", "name": "Ada", "handIn": state, "localCopy": local, "attempt": attempt
    });
    Frame::at(&assignment(), &request)
}

impl Frame {
    /// Opens an exercise, and returns the right answer to its question.
    fn right_answer(&mut self, exercise: usize) -> String {
        self.class([LessonsMessage::Assignment(AssignmentMessage::Begin(exercise))]);
        self.session.lessons.expected_answers()[0].to_string()
    }
}

#[test]
fn a_new_attempt_has_new_values_in_every_exercise() {
    for exercise in 0..2 {
        let answers = ["", "1-2", "3-4"].map(|it| launch(it, "", "").right_answer(exercise));
        assert_eq!(BTreeSet::from(answers).len(), 3);
    }
}

#[test]
fn begun_work_keeps_its_values_whatever_the_attempt_is_called_later() {
    for attempt in ["", "1-2"] {
        let mut frame = launch(attempt, "", "");
        let (answer, state) = (frame.right_answer(0), frame.text("state"));
        assert_eq!(launch("3-4", state, "").right_answer(0), answer);
        assert_eq!(launch("3-4", "", state).right_answer(0), answer);
    }
}

#[test]
fn a_local_copy_with_other_values_adds_nothing() {
    let (stored, mut local) = (launch("1-2", "", ""), launch("3-4", "", ""));
    let answer = local.right_answer(0);
    local.answer(0, &answer);
    let merged = launch("1-2", stored.text("state"), local.text("fullState"));
    assert_eq!(merged.last("solved"), 0);
}

#[test]
fn the_teacher_replays_an_attempt_with_its_values() {
    let mut frame = launch("1-2", "", "");
    let answer = frame.right_answer(0);
    frame.answer(0, &answer);
    frame.right_answer(1);
    frame.answer(0, &launch("", "", "").right_answer(1));
    assert_eq!(frame.last("score"), 50);
    if std::env::var_os("SAMPLE").is_some() {
        std::fs::write("../../tests/samples/scorm-6.txt", format!("{}\n", frame.text("state")))
            .unwrap();
    }
    let sample = &std::fs::read_to_string("../../tests/samples/scorm-6.txt").expect("a sample");
    for text in [frame.text("state"), frame.text("handIn"), sample] {
        assert!(text.starts_with("handin=6."), "an older grader must refuse it: {text}");
        assert_eq!(Tab::at("").average_with(&format!("{}\n\n{text}", assignment())), Some(50));
    }
    assert_eq!(launch("", sample.trim(), "").last("score"), 50);
}
