//! The course as an assignment: handing it out, working through it, and grading it.

use super::{SHORT, Tab, course, library, steps};
use slotlab::protocol::msg::class::AssignmentMsg;
use slotlab::protocol::msg::classroom::{ClassroomMsg, HandOutMsg};
use slotlab::protocol::page::Dialog;
use slotlab::say::Lang;
use slotlab::session::Msg;
use slotlab::session::class::ClassMsg;
use slotlab::session::gradebook::Grader;
use slotlab::shapes::files::Upload;
use slotlab::teach::Course;
use slotlab::view;

/// Assigns the course, answers this many steps as a student, and returns the hand-in.
fn hand_in(tab: &mut Tab, steps: usize) -> String {
    tab.send(Msg::Dialog(Some(Dialog::Desk)));
    (0..2).for_each(|_| tab.send(Msg::Desk(ClassroomMsg::HandOut(HandOutMsg::Course))));
    let classroom = view::of(&tab.session).desk.expect("the teacher's dialog");
    assert_eq!(classroom.assignment.map(|form| form.saved.len()), Some(1));
    tab.send(Msg::Open(classroom.handout));
    tab.class(ClassMsg::Accept("Ada".into()));
    tab.class(ClassMsg::Assignment(AssignmentMsg::Begin(0)));
    for _ in 0..steps {
        tab.answer();
        tab.class(ClassMsg::Next);
    }
    assert!(tab.session.class.progress.0.is_empty(), "the next visitor may be another student");
    let hand_in = view::of(&tab.session).hand_in.expect("the last step leads to the hand-in");
    assert!(hand_in.exercises.iter().all(|it| it.is_solved), "{:?}", hand_in.exercises);
    hand_in.code
}

fn graded(course: &Course, code: String) -> Grader {
    let mut grader = Grader::new([&library(Lang::En), course.excerpts()].concat());
    grader.add(&[Upload { path: "ada.txt".into(), text: Ok(code) }]);
    while let Some(job) = grader.next_job() {
        grader.take_back(job.grade());
    }
    grader
}

#[test]
fn the_whole_course_is_assigned_and_gets_full_marks() {
    let course = course(Lang::En);
    let grader = graded(&course, hand_in(&mut Tab::at(""), steps().len()));
    let csv = view::gradebook::csv(Lang::En, &grader);
    let row = csv.lines().nth(1).expect("Ada's row");
    let scores: Vec<usize> = row.split('"').filter_map(|cell| cell.parse().ok()).collect();
    let columns = course.excerpts().iter().filter(|it| it.is_exercise()).count();
    assert_eq!(scores, vec![100; columns + 1], "{csv}");
}

#[test]
fn only_the_steps_of_the_course_are_graded() {
    let course = Course::read(SHORT, &library(Lang::En)).expect("a course");
    let grader = graded(&course, hand_in(&mut Tab::with_course(SHORT), 4));
    let graded_parts = |excerpt| {
        let grade = grader.marks(excerpt).0.remove(0).came.expect("a grade");
        assert!(grade.is_solved() && !grade.is_borrowed, "{grade:?}");
        grade.guesses.iter().map(|it| it.part).chain(grade.tasks.iter().map(|it| it.part)).collect()
    };
    let parts: Vec<Vec<usize>> = course.excerpts().iter().map(graded_parts).collect();
    assert_eq!(parts, [vec![1], vec![0], vec![0, 1]]);
}
