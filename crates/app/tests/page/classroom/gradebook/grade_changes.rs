//! Tests that no change lowers a saved grade before the teacher has seen that and confirmed it.

mod random;

use super::{Teacher, digest, file, set};
use crate::view;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, GradebookMessage,
};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message};

impl Teacher {
    /// Sends a message and waits for the replays, but answers no question.
    fn ask(&mut self, msg: ClassroomMessage) {
        self.send(Message::Classroom(msg));
        self.finish_replays();
    }
    /// The rows of the question, as `student, grade: before > after`.
    fn lowered(&self) -> Vec<String> {
        let books = view::of(&self.1).grade_changes.into_iter().flat_map(|it| it.gradebooks);
        let rows = books.flat_map(|it| it.1);
        rows.map(|it| format!("{}, {}: {} > {}", it.student, it.grade, it.before, it.after))
            .collect()
    }
    fn saved_rows(&self) -> Vec<String> {
        let mut other = Teacher::of(self.0.window());
        other.finish_replays();
        other.rows()
    }
}

fn graded() -> Teacher {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true, true]));
    teacher
}

fn break_exercise_1(teacher: &mut Teacher) {
    teacher.ask(ClassroomMessage::Choose(digest(&file(1))));
    let text = ExerciseEditorMessage::Text(file(1).replace("!= gone", "== gone"));
    for msg in [ExerciseEditorMessage::Open, text, ExerciseEditorMessage::Save] {
        teacher.ask(ClassroomMessage::Editor(msg));
    }
}

const BROKEN: [&str; 2] = ["Ada, Start 1: 100 > 0", "Ada, Average: 100 > 50"];

#[test]
fn a_corrected_check_is_saved_only_once_the_lower_grades_are_confirmed() {
    let mut teacher = graded();
    break_exercise_1(&mut teacher);
    assert_eq!(teacher.saved_rows(), ["Ada,100,100,100,"]);
    assert_eq!(teacher.lowered(), BROKEN);
    assert_eq!(teacher.view().gradebook.csv, "", "nothing can be exported meanwhile");
    teacher.ask(ClassroomMessage::CancelChange);
    assert_eq!(teacher.rows(), ["Ada,100,100,100,"]);
    assert!(teacher.view().editor.is_some_and(|it| it.0.contains("== gone")), "the text is kept");
    teacher.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Save));
    assert_eq!(teacher.saved_rows(), ["Ada,0,100,50,"]);
}

#[test]
fn the_question_covers_closed_gradebooks_and_returns_after_a_reload() {
    let mut teacher = graded();
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::New));
    break_exercise_1(&mut teacher);
    assert_eq!(teacher.lowered(), BROKEN);
    teacher.1 = teacher.0.reload(teacher.1);
    teacher.send(Message::Frame { elapsed: 0 });
    teacher.finish_replays();
    assert_eq!(teacher.lowered(), BROKEN);
}

#[test]
fn a_confirmation_covers_only_the_grades_that_were_shown() {
    let mut teacher = graded();
    break_exercise_1(&mut teacher);
    let confirm = view::of(&teacher.1).grade_changes.expect("a question").confirm;
    teacher.ask(ClassroomMessage::Gradebook(GradebookMessage::Delete));
    teacher.send(confirm);
    assert_eq!(teacher.saved_rows(), ["Ada,100,100,100,"]);
}

#[test]
fn a_lower_override_is_asked_about_once_it_is_typed() {
    let mut teacher = graded();
    teacher.deliver(Message::Feedback(FeedbackMessage::Edit(0)));
    for text in ["8", "85"] {
        teacher.deliver(Message::Feedback(FeedbackMessage::Score(0, text.into())));
        assert_eq!(teacher.saved_rows(), ["Ada,100,100,100,"]);
        assert!(teacher.lowered().is_empty());
    }
    teacher.ask(ClassroomMessage::EndTyping);
    assert_eq!(teacher.lowered(), ["Ada, Start 1: 100 > 85", "Ada, Average: 100 > 93"]);
}

#[test]
fn a_roster_that_renames_students_and_better_work_ask_nothing() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("ada lovelace", &[true, false]));
    teacher.ask(ClassroomMessage::Gradebook(GradebookMessage::Roster(
        "\"Lovelace, Ada\"\t1001".into(),
    )));
    teacher.ask(ClassroomMessage::ImportText(set("Bob", &[false, false])));
    teacher.ask(ClassroomMessage::ImportText(set("ada lovelace", &[true, true])));
    assert!(teacher.lowered().is_empty());
    assert!(teacher.saved_rows()[0].contains("100,100,100"));
}

#[test]
fn what_another_tab_saves_during_the_question_is_kept() {
    let mut first = graded();
    let mut second = Teacher::of(first.0.window());
    break_exercise_1(&mut first);
    second.paste(&set("Bob", &[false, true]));
    first.0.always.clone_from(&second.0.always);
    for (key, value) in second.0.always {
        first.send(BrowserMessage::StorageChanged { key, value: Some(value) });
    }
    first.settle();
    assert_eq!(first.saved_rows(), ["Ada,0,100,50,", "Bob,100,100,100,"]);
}
