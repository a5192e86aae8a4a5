//! The course as an assignment: handing it out, working through it, and grading it.

use super::{SHORT, Tab, course, library, steps};
use crate::view;
use slotlab_app::classroom::gradebook::Grader;
use slotlab_app::formats::{Assignment, ContentBlock, Course, Handout, Task};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, HandOutMessage};
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;

/// Assigns the course, does `work` in each step as a student, and returns the link and each step's exercise.
fn go_through(tab: &mut Tab, work: fn(&mut Tab)) -> (String, Vec<String>) {
    tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    (0..2).for_each(|_| {
        tab.send(Message::Classroom(ClassroomMessage::HandOut(HandOutMessage::Course)))
    });
    let classroom = view::of(&tab.session).classroom.expect("the teacher's dialog");
    assert_eq!(classroom.assignment.map(|form| form.saved.len()), Some(1));
    tab.send(ShareMessage::Open(classroom.handout.clone()));
    tab.class(LessonsMessage::Accept("Ada".into()));
    tab.class(LessonsMessage::Assignment(AssignmentMessage::Begin(0)));
    let mut visited = Vec::new();
    while view::of(&tab.session).hand_in.is_none() {
        visited.push(tab.session.lessons.active.as_ref().expect("a step").id.clone());
        assert!(visited.len() < 2 * steps().len(), "{visited:?}");
        work(tab);
        let panel = view::of(&tab.session).lesson_part.expect("a step");
        let mut buttons = panel
            .main_button
            .into_iter()
            .chain(panel.secondary_buttons)
            .filter_map(|it| it.message);
        let leads_on = |it: &Message| {
            matches!(it, Message::Lessons(LessonsMessage::Next | LessonsMessage::Assignment(_)))
        };
        tab.send(buttons.find(leads_on).unwrap_or_else(|| panic!("no way on: {visited:?}")));
    }
    assert!(tab.session.lessons.progress.0.is_empty(), "the next visitor may be another student");
    visited.dedup();
    let homework = Assignment::read(&classroom.handout).expect("a link").expect("an assignment");
    assert!(homework.withholds_solutions && homework.has_points);
    assert_eq!(Vec::from_iter(visited.iter().cloned().map(Handout::BuiltIn)), homework.exercises);
    (classroom.handout, visited)
}

fn solve(tab: &mut Tab) {
    for (index, answer) in tab.session.lessons.expected_answers().to_vec().iter().enumerate() {
        tab.send(Message::Answer(index, answer.to_string()));
    }
    if tab.phase() != PartPhase::Solved {
        tab.answer();
    }
}

/// Solves the assigned course, and returns its link and the hand-in.
fn hand_in(tab: &mut Tab) -> String {
    let (link, _) = go_through(tab, solve);
    let hand_in = view::of(&tab.session).hand_in.expect("the last step leads to the hand-in");
    assert!(hand_in.exercises.iter().all(|it| it.is_solved), "{:?}", hand_in.exercises);
    format!("{link}\n\n{}", hand_in.code)
}

/// Chooses the first answer, opens every hint and presses every button in the text.
fn click_through(tab: &mut Tab) {
    let (lesson, at) = tab.session.lessons.open_lesson().expect("a step");
    let part = lesson.parts[at.part].clone();
    if !matches!(part.task, Task::Exercise(_)) {
        return tab.answer();
    }
    (0..3).for_each(|_| tab.class(LessonsMessage::Hint));
    for piece in part.above_task {
        if let ContentBlock::Do(lines) = piece {
            lines.into_iter().for_each(|line| tab.class(LessonsMessage::RunLine(line)));
            tab.class(LessonsMessage::RunLine(LessonLine::Wait(20_000_000)));
        }
    }
}

#[test]
fn clicking_through_the_course_gives_a_low_score() {
    let mut tab = Tab::at("");
    let (_, visited) = go_through(&mut tab, click_through);
    let library = library(Lang::En);
    let individual = library.iter().filter(|it| it.is_individual() && visited.contains(&it.id));
    assert_eq!(individual.count(), 4);
    let (code, shown) = tab.scored_hand_in();
    assert!(shown.is_some_and(|it| it <= 10), "{shown:?}");
    assert_eq!(tab.average_with(&code), shown);
}

fn graded(course: &Course, code: String) -> Grader {
    let mut grader = Grader::of([library(Lang::En), course.excerpts.clone()].concat());
    grader.add(&[Upload { path: String::new(), text: Ok(code), encoding: None, modified: None }]);
    while let Some(job) = grader.next_job() {
        grader.finish_job(job.grade());
    }
    grader
}

#[test]
fn the_whole_course_is_assigned_and_gets_full_marks() {
    let course = course(Lang::En);
    let grader = graded(&course, hand_in(&mut Tab::at("")));
    let csv = slotlab_app::classroom::view::gradebook::csv(Lang::En, &grader);
    let row = csv.lines().nth(1).expect("Ada's row");
    let scores: Vec<usize> = row.split('"').filter_map(|cell| cell.parse().ok()).collect();
    let columns = course.excerpts.iter().filter(|it| it.is_exercise()).count();
    assert_eq!(scores, vec![100; columns + 4 + 1], "with four individual tasks: {csv}");
}

#[test]
fn only_the_steps_of_the_course_are_graded() {
    let course = Course::parse(SHORT, &library(Lang::En)).expect("a course");
    let grader = graded(&course, hand_in(&mut Tab::with_course(SHORT)));
    let graded_parts = |excerpt| {
        let grade = grader.results_of(excerpt).0.remove(0).result.expect("a grade");
        assert!(grade.is_solved() && !grade.has_borrowed_seed, "{grade:?}");
        grade
            .predictions
            .iter()
            .map(|it| it.part)
            .chain(grade.tasks.iter().map(|it| it.part))
            .collect()
    };
    let parts: Vec<Vec<usize>> = course.excerpts.iter().map(graded_parts).collect();
    assert_eq!(parts, [vec![1], vec![0], vec![0, 1]]);
}
