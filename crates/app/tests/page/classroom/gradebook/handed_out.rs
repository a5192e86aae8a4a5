//! Tests that an assignment stays as the students got it.

use super::{Teacher, assigned, digest, file, hand};
use crate::browser::Browser;
use slotlab_app::formats::Assignment;
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, HandOutMessage};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::classes::ClassesMessage;
use slotlab_ui_protocol::view::presentation::{PresentationMessage, Subject};

fn read(link: &str) -> Assignment {
    Assignment::read(link).expect("a link").expect("it is valid")
}

fn change(teacher: &mut Teacher, msg: HandOutMessage) {
    teacher.classroom(ClassroomMessage::HandOut(msg));
}

/// A teacher whose first assignment has exercise 1, and its link.
fn week_1() -> (Teacher, String) {
    let mut teacher = Teacher::new();
    change(&mut teacher, HandOutMessage::Title("Week 1".into()));
    change(&mut teacher, HandOutMessage::Toggle(digest(&file(1))));
    let link = teacher.view().handout;
    (teacher, link)
}

fn titles(teacher: &mut Teacher) -> Vec<String> {
    change(teacher, HandOutMessage::Assignment(0));
    teacher.view().assignment.expect("a form").saved
}

fn homework(teacher: &mut Teacher) -> String {
    teacher.deliver(Message::Classes(ClassesMessage::Homework("class-slots".into())));
    teacher.view().handout
}

/// The messages that make an exercise of the present moment and hand it out.
pub(super) fn new_exercise() -> [Message; 4] {
    let check = DraftCheck {
        description: "Four".into(),
        condition: "masters == 4".into(),
        is_invariant: false,
    };
    [
        AuthorMessage::Open,
        AuthorMessage::Title("Grow".into()),
        AuthorMessage::Add(check),
        AuthorMessage::HandOut,
    ]
    .map(Message::Author)
}

#[test]
fn a_new_exercise_gets_its_own_assignment_even_before_the_lessons_have_loaded() {
    for reloads in [false, true] {
        let mut teacher = Teacher::of(Browser::new());
        let link = homework(&mut teacher);
        teacher.send(PageMessage::Dialog(None));
        if reloads {
            teacher.1 = teacher.0.reload(teacher.1);
        }
        new_exercise().into_iter().for_each(|msg| teacher.send(msg));
        assert_eq!(read(&teacher.view().handout).exercises.len(), 1);
        assert_eq!(homework(&mut teacher), link);
        teacher.paste(&link);
        assert_eq!(titles(&mut teacher), [&read(&link).title, "Grow"]);
    }
}

#[test]
fn every_way_of_handing_out_fixes_the_assignment_in_later_tabs_too() {
    let ways: [fn(&mut Teacher, &str); 4] = [
        |teacher, _| change(teacher, HandOutMessage::Shared),
        |teacher, _| {
            let start = PresentationMessage::Start(Subject::Assignment(0));
            teacher.deliver(Message::Presentation(start));
        },
        |teacher, link| teacher.paste(link),
        |teacher, link| teacher.paste(&assigned(link, hand("Ada", 1, true))),
    ];
    for (nth, way) in ways.into_iter().enumerate() {
        let (mut teacher, link) = week_1();
        way(&mut teacher, &link);
        let mut later = Teacher::of(teacher.0.window());
        change(&mut later, HandOutMessage::Assignment(0));
        change(&mut later, HandOutMessage::Toggle(digest(&file(2))));
        change(&mut later, HandOutMessage::Toggle(digest(&file(1))));
        change(&mut later, HandOutMessage::WithholdSolutions(!read(&link).withholds_solutions));
        assert_eq!(later.view().handout, link, "way {nth}");
    }
}

#[test]
fn a_new_assignment_withholds_solutions() {
    assert!(read(&week_1().1).withholds_solutions);
}

#[test]
fn a_copy_of_a_fixed_assignment_can_be_changed_and_deleted() {
    let (mut teacher, link) = week_1();
    change(&mut teacher, HandOutMessage::Shared);
    change(&mut teacher, HandOutMessage::Duplicate);
    change(&mut teacher, HandOutMessage::Toggle(digest(&file(2))));
    let copy = read(&teacher.view().handout);
    assert_eq!((&*copy.title, copy.exercises.len()), ("Week 1 (copy)", 2));
    assert_ne!(copy.id, read(&link).id);
    change(&mut teacher, HandOutMessage::Delete);
    assert_eq!(titles(&mut teacher), ["Week 1"]);
    assert_eq!(teacher.view().handout, link);
}

#[test]
fn an_assignment_from_an_earlier_version_counts_as_handed_out() {
    for stored in [
        include_str!("../../samples/gradebook-2.json"),
        include_str!("../../samples/gradebook-3.json"),
    ] {
        let mut browser = Browser::new();
        browser.always.insert("saved.gradebook.7.1".into(), stored.into());
        let mut teacher = Teacher::of(browser);
        change(&mut teacher, HandOutMessage::Assignment(0));
        let link = teacher.view().handout;
        change(&mut teacher, HandOutMessage::Toggle("crossslot".into()));
        assert_eq!(teacher.view().handout, link);
    }
}

#[test]
fn the_link_that_the_students_got_removes_an_exercise_that_joined_later() {
    for (is_handed_in, rows) in [(false, "Ada,100,100,"), (true, "Ada,100,0,50,")] {
        let (mut teacher, sent) = week_1();
        change(&mut teacher, HandOutMessage::Toggle(digest(&file(2))));
        teacher.paste(&assigned(&sent, hand("Ada", 1, true)));
        if is_handed_in {
            // So she got the longer link.
            teacher.paste(&assigned(&sent, hand("Ada", 2, false)));
        }
        teacher.paste(&sent);
        assert_eq!(titles(&mut teacher), ["Week 1"]);
        assert_eq!(teacher.rows(), [rows]);
    }
}

#[test]
fn a_backup_of_an_earlier_draft_adds_no_second_assignment() {
    let (mut teacher, _) = week_1();
    let backup = teacher.download(Message::Storage(StorageMessage::Export));
    change(&mut teacher, HandOutMessage::Title("First week".into()));
    change(&mut teacher, HandOutMessage::Toggle(digest(&file(2))));
    let link = teacher.view().handout;
    teacher.paste(&backup);
    teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    assert_eq!(titles(&mut teacher), ["First week"]);
    assert_eq!(teacher.view().handout, link);
}

#[test]
fn assignments_with_one_title_are_told_apart() {
    let (mut teacher, link) = week_1();
    let mut other = read(&link);
    other.id += 1;
    teacher.paste(&other.to_link());
    assert_eq!(titles(&mut teacher), ["Week 1", "Week 1 (2)"]);
}

#[test]
fn a_version_4_gradebook_keeps_its_drafts() {
    let mut browser = Browser::new();
    let stored = include_str!("../../samples/gradebook-4.json");
    browser.always.insert("saved.gradebook.7.1".into(), stored.into());
    let mut teacher = Teacher::of(browser);
    assert!(teacher.rows()[0].starts_with("Student C,1001,100,100,Comment: Late"));
    for (index, is_fixed) in [(0, true), (1, false)] {
        change(&mut teacher, HandOutMessage::Assignment(index));
        assert_eq!(teacher.view().assignment.expect("a form").is_fixed, is_fixed);
    }
}
