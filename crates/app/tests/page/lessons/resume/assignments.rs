//! An assignment in a frame whose state has a length limit, as in a SCORM package.

use super::Frame;
use crate::learning::course::Tab;
use crate::view;
use serde_json::{Value, json};
use slotlab_app::formats::{Assignment, Handout, Submission, Task};
use slotlab_app::lessons::PartPhase;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, HandOutMessage};
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ShareMessage,
};
use slotlab_ui_protocol::page::Dialog;

const LIMIT: usize = 4095;
/// Four points: two goals and two questions.
const EXERCISE: &str = r#"---
title: Two keys
lab: three-masters
---
## Write them
```check
- a is 1 => value("a") == "1"
- b is 2 => value("b") == "2"
```
```answer
- First? => hashed_part("{a rather long hash tag}")
- Second? => hashed_part("{x}")
tries: 2
```
```solution
$ set a 1
$ set b 2
```
"#;

fn assignment(id: u32) -> String {
    let mut homework = Assignment::new("Week 2", vec![Handout::File(EXERCISE.into())]);
    (homework.id, homework.has_points, homework.withholds_solutions) = (id, true, true);
    homework.to_link()
}

fn teacher() -> Tab {
    let mut tab = Tab::at("");
    tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    tab
}

impl Frame {
    /// The name changes after the first visit, which must not change the tasks.
    fn launch(link: &str, limit: usize, state: &str, local: &str) -> Frame {
        let name = if state.is_empty() { "Byron, Ada" } else { "Lovelace, Ada" };
        let request = json!({
            "id": 1, "do": "resume", "name": name, "handIn": state, "localCopy": local, "maxLength": limit
        });
        Frame::at(link, &request)
    }
    pub(super) fn last(&self, field: &str) -> &Value {
        &self.events("save").last().unwrap_or_else(|| panic!("{:?}", self.told))[field]
    }
    pub(super) fn text(&self, field: &str) -> &str {
        self.last(field).as_str().expect("a text")
    }
    pub(super) fn answer(&mut self, question: usize, text: &str) {
        self.send(Message::Answer(question, text.into()));
    }
    pub(super) fn run(&mut self, line: &str) {
        self.send(ConsoleMessage::RunLine(line.into()));
        self.send(PlaybackMessage::SeekBy(500_000));
    }
    fn solve_part(&mut self) {
        let (lesson, at) = self.session.lessons.open_lesson().expect("it has begun");
        let Task::Exercise(task) = lesson.parts[at.part].task.clone() else {
            return self.finish_part();
        };
        for (index, answer) in self.session.lessons.expected_answers().to_vec().iter().enumerate() {
            self.answer(index, &answer.to_string());
        }
        for line in task.solution {
            self.class([line, LessonLine::Wait(400_000)].map(LessonsMessage::RunLine));
        }
        // The test of a design takes frames.
        for _ in 0..2000 {
            if self.place().1 == PartPhase::Working {
                self.send(Message::Frame { elapsed: 0 });
            }
        }
        assert_eq!(self.place().1, PartPhase::Solved);
    }
}

/// One goal, one right answer and one of two tries at the other question.
fn half_done(limit: usize) -> Frame {
    let mut frame = Frame::launch(&assignment(7), limit, "", "");
    assert_eq!(frame.last("score"), &Value::Null);
    frame.answer(1, "a-long-answer-that-is-wrong");
    assert_eq!(frame.last("score"), 0);
    frame.answer(0, "a rather long hash tag");
    frame.run("set a 1");
    assert_eq!(frame.last("score"), 50);
    frame
}

/// The average that a teacher gets for this state, and whether the gradebook says that some of it is not verified.
fn graded(state: &str) -> (Option<usize>, bool) {
    let mut tab = teacher();
    let average = tab.average_with(&format!("{}\n\n{state}", assignment(7)));
    let shown = format!("{:?}", view::of(&tab.session).classroom);
    (average, shown.contains("not verified"))
}

#[test]
fn the_score_is_the_gradebooks_and_the_teacher_is_told_what_was_omitted() {
    let frame = half_done(0);
    assert_eq!(frame.last("omitted"), &json!(["Two keys – Write them"]));
    assert_eq!(graded(frame.text("fullState")), (Some(50), false));
    assert_eq!(graded(frame.text("state")), (None, true));
    let elsewhere = Frame::launch(&assignment(7), LIMIT, frame.text("state"), "");
    assert_eq!(graded(&elsewhere.saved()), (None, true));
}

#[test]
fn another_browser_keeps_the_points_and_gives_no_tries_back() {
    let sample = include_str!("../../../../../../tests/samples/scorm-5.txt");
    for state in [half_done(LIMIT).text("state"), half_done(0).text("state"), sample] {
        for (answers, score) in [(&["x"][..], 100), (&["y", "x"], 75)] {
            let mut frame = Frame::launch(&assignment(7), LIMIT, state, "");
            frame.run("get b");
            assert!(frame.events("save").iter().all(|it| it["score"] == 50));
            answers.iter().for_each(|it| frame.answer(1, it));
            frame.run("set a 1");
            frame.run("set b 2");
            assert_eq!(frame.last("score"), score);
        }
    }
}

#[test]
fn a_student_who_has_done_everything_is_finished_even_without_tries_left() {
    for (last_try, score) in [("x", 100), ("y", 75)] {
        let mut frame = half_done(LIMIT);
        frame.answer(1, last_try);
        assert_eq!(frame.last("finished"), false, "a goal is still open");
        for limit in [LIMIT, 0] {
            let mut later = Frame::launch(&assignment(7), limit, frame.text("state"), "");
            later.run("set b 2");
            assert_eq!(
                [later.last("score"), later.last("finished")],
                [&json!(score), &json!(true)]
            );
            let again = Frame::launch(&assignment(7), limit, later.text("state"), "");
            assert_eq!(again.last("finished"), true);
        }
    }
    let mut frame = half_done(LIMIT);
    frame.run("set b 2");
    assert_eq!(frame.last("finished"), false, "a try is left");
}

#[test]
fn a_local_copy_fills_in_what_was_omitted_and_replaces_nothing_newer() {
    let (link, laptop) = (assignment(7), half_done(0));
    let mut phone = Frame::launch(&link, 0, laptop.text("state"), "");
    phone.answer(1, "x");
    let mut merged = Frame::launch(&link, LIMIT, phone.text("state"), laptop.text("fullState"));
    assert_eq!((merged.last("score"), merged.last("omitted")), (&json!(75), &json!([])));
    merged.run("set b 2");
    assert_eq!(graded(merged.text("state")), (Some(100), false));
    for (server, local) in [(&merged, &laptop), (&laptop, &merged)] {
        let frame = Frame::launch(&link, LIMIT, server.text("state"), local.text("fullState"));
        assert_eq!(frame.last("score"), 100);
    }
}

#[test]
fn work_on_anything_else_is_neither_resumed_nor_saved() {
    let mut frame = half_done(LIMIT);
    let retake = Frame::launch(&assignment(8), LIMIT, frame.text("state"), "");
    assert!(retake.events("save").is_empty() && retake.session.open_attempt().is_none());
    let (saves, place) = (frame.events("save").len(), frame.session.lessons.active.clone());
    for link in ["#exercise=moved".into(), assignment(8)] {
        frame.send(ShareMessage::Open(link));
        assert_eq!(frame.session.page.dialog, None);
    }
    assert_eq!(frame.events("save").len(), saves);
    assert_eq!(frame.session.lessons.active, place);
}

#[test]
fn a_released_package_of_one_exercise_resumes_without_solutions() {
    let mut tab = teacher();
    tab.send(Message::Classroom(ClassroomMessage::ImportText(
        "#exercise=exercise-hash-tags".into(),
    )));
    let exercise = tab.session.classroom.chosen.as_ref().expect("it is chosen");
    let mut alone = Assignment::new(&exercise.title, vec![Handout::BuiltIn(exercise.key().into())]);
    alone.withholds_solutions = true;
    let link = alone.to_link();
    let released = include_str!("../../../../../../tests/stored/c3ae1202/scorm-suspend-data.txt");
    for (state, score) in [("", Value::Null), (released, json!(50))] {
        let mut frame = Frame::launch(&link, LIMIT, state, "");
        frame.class([LessonsMessage::Hint, LessonsMessage::Hint, LessonsMessage::Hint]);
        assert_eq!((frame.place().2, frame.last("score")), (2, &score));
    }
}

#[test]
fn the_course_reaches_100_across_browsers_within_the_limit() {
    let mut tab = teacher();
    tab.send(Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Course)));
    let link = view::of(&tab.session).classroom.expect("the dialog").handout;
    let count = Assignment::read(&link).expect("a link").expect("the course").exercises.len();
    let mut frame = Frame::launch(&link, LIMIT, "", "");
    for nth in 0..count {
        frame.class([LessonsMessage::Assignment(AssignmentMessage::Begin(nth))]);
        let parts = frame.session.lessons.open_lesson().expect("it has begun").0.parts.len();
        frame.solve_part();
        while frame.place().0 + 1 < parts {
            frame.class([LessonsMessage::Next]);
            frame.solve_part();
        }
        assert!(frame.text("state").len() <= LIMIT);
        if (count - nth) % 6 == 1 {
            let next = Frame::launch(&link, LIMIT, frame.text("state"), "");
            assert_eq!(next.last("score"), frame.last("score"));
            assert!(next.session.open_attempt().is_some(), "an exercise is behind the list");
            frame = next;
        }
    }
    assert_eq!((frame.last("score"), frame.last("solved")), (&json!(100), frame.last("of")));
    let kept = Submission::read(frame.text("state")).expect("a hand-in").hand_ins;
    let replayable =
        kept.iter().flat_map(|it| &it.parts).filter(|it| !it.actions.is_empty()).count();
    let omitted = frame.last("omitted").as_array().expect("a list").len();
    assert!(0 < omitted && omitted < replayable, "{omitted} omitted, {replayable} kept");
}

#[test]
fn a_released_package_of_challenges_resumes_with_its_score() {
    for (release, score) in [("3257ff94", 33), ("d2e998d6", 50)] {
        let read = |name| {
            std::fs::read_to_string(format!("../../tests/stored/{release}/{name}")).expect(name)
        };
        let (link, state) = (read("challenges-assignment.txt"), read("scorm-suspend-data.txt"));
        let mut frame = Frame::launch(link.trim(), LIMIT, state.trim(), "");
        frame.run("get a");
        assert_eq!(frame.last("score"), score, "{release}");
    }
}

#[test]
fn a_released_local_copy_resumes_with_its_score() {
    let link = include_str!("../../../../../../tests/stored/d2e998d6/challenges-assignment.txt");
    let database = include_str!("../../../../../../tests/stored/d2e998d6/scorm-local-copy.json");
    let database: serde_json::Value = database.parse().expect("JSON");
    let work = &database["slotlab-scorm"]["stores"]["copies"][0]["value"]["work"];
    let mut frame = Frame::launch(link.trim(), LIMIT, "", work.as_str().expect("a text"));
    frame.run("get a");
    assert_eq!(frame.last("score"), 50);
}
