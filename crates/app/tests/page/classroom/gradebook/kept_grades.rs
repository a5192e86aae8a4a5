//! Tests which existing grades the page leaves unchanged. `crates/cli/tests/grade/kept_grades.rs` covers more kinds of
//! input.

use super::downloads::roster_message;
use super::{Teacher, set};
use crate::view;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::roster::RosterMessage;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;

fn add(teacher: &mut Teacher, path: &str, text: &str) {
    teacher.classroom(ClassroomMessage::Files(slotlab_upload_reader::read(path, text.as_bytes())));
}

/// Ann and Bob have this grade in Canvas, and Ann's work earns 5.
fn class(grade: &str) -> Teacher {
    let mut teacher = Teacher::new();
    let roster = format!(
        "Student,ID,SIS User ID,Week 1 (9)\nPoints Possible,,,10\nAnn,11,,{grade}\nBob,12,,{grade}"
    );
    add(&mut teacher, "grades.csv", &roster);
    add(&mut teacher, "ann_11_text.html", &set("Ann", &[true, false]));
    teacher
}

/// What the file writes for Ann and Bob. `None` if it lacks their row, so that Canvas keeps the grade.
fn grades(teacher: &mut Teacher) -> [Option<u32>; 2] {
    let csv = teacher.download(Message::Classroom(roster_message(RosterMessage::Download)));
    ["Ann", "Bob"].map(|name| {
        let row = csv.lines().find(|it| it.starts_with(name))?;
        Some(row.rsplit(',').next()?.parse().expect("a whole number"))
    })
}

/// The text beside "Save file for upload".
fn summary(teacher: &Teacher) -> String {
    view::of(&teacher.1).roster.export.expect("a roster").target_summary
}

#[test]
fn a_different_grade_is_kept_until_the_teacher_replaces_it() {
    let mut teacher = class("7.00");
    add(&mut teacher, "bob_12_text.html", &set("Bob", &[true, true]));
    assert!(
        teacher.open_prompts()[1]
            .starts_with("Ann already has the grade 7.00, but the work earns 5.")
    );
    assert_eq!(grades(&mut teacher), [None, None]);
    teacher.answer_prompt("2 grades", "Replace all");
    teacher.answer_prompt("Bob", "Keep");
    assert_eq!(grades(&mut teacher), [Some(5), None]);
    assert!(teacher.open_prompts().is_empty());
    add(&mut teacher, "ann_11_text.html", &set("Ann", &[true, true]));
    assert_eq!(grades(&mut teacher), [None, None], "the answer was for another score");
}

#[test]
fn unread_work_has_no_score_until_it_is_read() {
    let (mut teacher, link) = (class(""), set("Bob", &[false, true]));
    add(&mut teacher, "bob_12_text.html", &link[..link.len() - 12]);
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::DismissProblems));
    let mut teacher = Teacher::of(teacher.0.window());
    assert_eq!(grades(&mut teacher), [Some(5), None]);
    let book = teacher.view().gradebook;
    assert!(
        book.problems.is_empty()
            && book.rows[1].total.is_none()
            && book.csv.contains("bob_12_text.html")
    );
    add(&mut teacher, "bob_12_text.html", &link);
    assert_eq!(grades(&mut teacher), [Some(5), Some(5)]);
}

#[test]
fn a_student_without_a_file_is_listed_and_gets_no_grade() {
    let mut teacher = class("");
    assert_eq!(grades(&mut teacher), [Some(5), None]);
    assert!(summary(&teacher).contains("No hand-in was found for these students: Bob."));
}

#[test]
fn an_unanswered_different_grade_is_named_beside_save_and_again_after_a_reload() {
    let is_asked = |teacher: &Teacher| summary(teacher).contains("“Replace grade” above: 1.");
    let mut teacher = class("7.00");
    assert!(is_asked(&teacher));
    teacher.answer_prompt("Ann", "Replace");
    assert!(!is_asked(&teacher));
    let mut teacher = Teacher::of(teacher.0.window());
    assert_eq!(grades(&mut teacher), [None, None]);
    assert!(is_asked(&teacher));
}

#[test]
fn a_group_s_work_counts_for_no_student_and_stops_the_upload_until_it_is_removed() {
    let mut teacher = class("");
    add(&mut teacher, "teamb_12_text.html", &set("Dee", &[true, true]));
    let export = view::of(&teacher.1).roster.export.expect("a roster");
    assert!(export.export_error.expect("a reason").starts_with("Group submissions cannot"));
    assert!(teacher.view().gradebook.rows[1].handed_in_as.is_empty());
    teacher.deliver(Message::Submitters(SubmittersMessage::RemoveRow(2)));
    assert_eq!(grades(&mut teacher), [Some(5), None]);
}

#[test]
fn a_damaged_link_beside_a_good_one_holds_back_the_grade_until_it_is_resent() {
    let (mut teacher, link) = (class(""), set("Bob", &[false, true]));
    add(&mut teacher, "bob_12_90_a.txt", &set("Bob", &[false, false]));
    add(&mut teacher, "bob_12_91_b.txt", &link[..link.len() - 12]);
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::DismissProblems));
    assert!(teacher.view().gradebook.problems.is_empty());
    assert_eq!(grades(&mut teacher), [Some(5), None]);
    teacher.paste(&link);
    assert_eq!(grades(&mut teacher), [Some(5), Some(5)]);
}
