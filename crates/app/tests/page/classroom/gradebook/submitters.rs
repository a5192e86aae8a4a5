//! Tests matching hand-ins to students when names, numbers and files disagree, and the teacher's decisions. The
//! students are invented.

use super::downloads::{roster_message, uploaded};
use super::{Teacher, file, hand, set};
use crate::browser::Browser;
use slotlab_app::formats::HandIn;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::roster::{RosterChoice, RosterMessage, ScoreSource};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;

const CLASS: [&str; 4] = [
    "Ann Lee,a@example.org",
    "Bob Ray,b@example.org",
    "Min Kim,m@example.org",
    "Min Kim,n@example.org",
];

fn upload(path: &str, text: &str) -> Upload {
    Upload { path: path.into(), text: Ok(text.into()), encoding: None, modified: None }
}

/// These students of the class, numbered from `first`, before any has submitted.
fn worksheet(first: usize, students: &[usize]) -> Upload {
    let row = |(number, nth): (usize, &usize)| {
        format!("Participant {number},{},No submission,,10.00", CLASS[*nth])
    };
    let rows = (first..).zip(students).map(row).collect::<Vec<_>>().join("\n");
    upload(
        "sheet.csv",
        &format!("Identifier,Full name,Email address,Status,Grade,Maximum Grade\n{rows}"),
    )
}

fn folder(submitter: &str, text: &str) -> Upload {
    upload(&format!("{submitter}_assignsubmission_file/a.txt"), text)
}

fn solved(typed: &str) -> String {
    set(typed, &[true])
}

fn add(teacher: &mut Teacher, files: &[Upload]) {
    teacher.classroom(ClassroomMessage::Files(files.into()));
}

fn class(files: &[Upload]) -> Teacher {
    let mut teacher = Teacher::new();
    add(&mut teacher, &[files, &[worksheet(101, &[0, 1, 2, 3])]].concat());
    teacher
}

/// The uploaded scores, or `asks`.
fn scores(teacher: &mut Teacher) -> String {
    // A worksheet with other participant numbers does not say which score it is for.
    teacher.classroom(roster_message(RosterMessage::Choose(RosterChoice::Source(
        ScoreSource::Average,
    ))));
    uploaded(teacher, "Grade").map_or("asks".into(), |all| all.join(" "))
}

#[test]
fn evidence_decides_in_either_order_and_without_it_the_teacher_is_asked() {
    let by = |submitter, typed| folder(submitter, &solved(typed));
    let named = |path, typed| upload(path, &solved(typed));
    let later = HandIn { seconds: 9, ..hand("Shadow", 1, true) }.to_text();
    let form = format!("Name,Email,Link\nBob Ray,b@example.org,{}", solved("Shadow"));
    let chat = [solved("Ann Lee"), solved("Bob Ray")].join("\n");
    let mut teacher = Teacher::new();
    for (mut files, expected) in [
        (vec![by("Bob Ray_102", "Ann Lee")], "0 0 0 0"),
        (vec![by("Bob Ray_102", "Ann Lee"), named("", "Ann Lee")], "10 0 0 0"),
        (vec![by("Bob Ray_102", "Shadow"), named("", "Shadow")], "0 10 0 0"),
        (vec![by("Bob Ray_102", "Ann"), by("Ann Lee_101", "Ann")], "10 0 0 0"),
        (vec![by("Bob Ray_102", "Ann")], "asks"),
        (vec![by("Bob Ray_102", "Ann Marie Lee")], "asks"),
        (vec![by("Bob Ray_102", "CS/LeeAnn")], "asks"),
        (vec![by("Min Kim_103", "Ann Min Lee")], "asks"),
        (vec![by("Min Kim_103", "Ann Min Lee"), by("Ann Lee_101", "Ann Min Lee")], "10 0 0 0"),
        (vec![by("Bob Ray_102", "Ann"), by("Ann Lee_101", "Bob")], "asks"),
        (vec![by("Bob Ray_102", "Bob Lee Ray")], "0 10 0 0"),
        (vec![by("Bob Ray_102", "Shadow"), folder("Ann Lee_101", &later)], "asks"),
        (vec![by("Min Kim_103", "Min Kim"), by("Min Kim_104", "Min Kim")], "asks"),
        (vec![by("Min Kim_104", "Min Kim")], "0 0 0 10"),
        (vec![by("Min Kim_104", "Min Kim m@example.org")], "asks"),
        (vec![by("Ann Lee_999", "Ann Lee"), by("Bob Ray_102", "Bob Ray")], "asks"),
        (vec![by("Ann Lee_102", "Ann Lee")], "10 0 0 0"),
        (vec![named("raybob_101_link.html", "Shadow")], "0 10 0 0"),
        (vec![named("102.txt", "Ann Lee")], "10 0 0 0"),
        (vec![named("week 1/hw1_ray-bob.txt", "Shadow")], "0 10 0 0"),
        (vec![named("Bob Ray/Ann-Lee.handin.txt", "Ann Lee")], "0 0 0 0"),
        (vec![named("Mary-Ann-Lee.handin.txt", "Mary Ann Lee")], "asks"),
        (vec![upload("Chat with Ann Lee.txt", &chat)], "10 10 0 0"),
        (vec![upload("form.csv", &form)], "0 10 0 0"),
    ] {
        for _ in 0..files.len() {
            files.rotate_left(1);
            teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Delete));
            add(&mut teacher, &[&[worksheet(101, &[0, 1, 2, 3])], &files[..]].concat());
            assert_eq!(scores(&mut teacher), expected, "{files:?} {:?}", teacher.open_prompts());
        }
    }
}

#[test]
fn a_choice_survives_a_fresh_roster_a_reload_and_a_backup_until_it_is_undone() {
    let mut teacher = class(&[upload("", &solved("Shadow"))]);
    assert_eq!(scores(&mut teacher), "asks");
    teacher.answer_prompt("Shadow", "n@example.org");
    assert_eq!(scores(&mut teacher), "0 0 0 10");
    add(&mut teacher, &[worksheet(201, &[3, 2, 1, 0])]);
    assert!(teacher.view().gradebook.input_summary.contains("sheet.csv replaced the roster"));
    assert_eq!(scores(&mut Teacher::of(teacher.0.window())), "10 0 0 0");

    let backup = teacher.download(Message::Storage(StorageMessage::Export));
    teacher.answer_prompt("Shadow", "Undo");
    for (mut page, expected) in [(Teacher::of(Browser::new()), "10 0 0 0"), (teacher, "asks")] {
        page.paste(&backup);
        page.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        assert_eq!(scores(&mut page), expected);
    }
}

#[test]
fn the_pasted_links_of_namesakes_are_matched_one_by_one() {
    let mut teacher = class(&[upload("", &solved("Min Kim"))]);
    teacher.answer_prompt("Min Kim", "m@example.org");
    teacher.paste(&set("Min Kim", &[false]));
    assert_eq!(scores(&mut teacher), "asks");
    teacher.leave_out_unmatched();
    assert_eq!(scores(&mut teacher), "0 0 10 0");
}

#[test]
fn work_comments_and_overrides_follow_a_namesake_to_other_participant_numbers() {
    let mut teacher = class(&[folder("Min Kim_103", &solved("Min Kim"))]);
    let edits = [
        FeedbackMessage::Edit(3),
        FeedbackMessage::Comment("Ill".into()),
        FeedbackMessage::Score(0, "40".into()),
    ];
    edits.into_iter().for_each(|msg| teacher.send(msg));
    teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    add(&mut teacher, &[worksheet(103, &[0, 3, 2])]);
    assert_eq!(scores(&mut teacher), "0 4 10");
    assert!(teacher.view().gradebook.rows[1].notes.contains("Ill"));
    add(&mut teacher, &[worksheet(301, &[0, 2])]);
    assert_eq!(scores(&mut teacher), "0 10", "the override is not the namesake's");
    add(&mut teacher, &[worksheet(401, &[0, 3])]);
    assert_eq!(scores(&mut teacher), "asks", "nor is the work");
}

#[test]
fn a_decision_does_not_bind_an_author_who_submits_later() {
    let mut teacher = class(&[folder("Bob Ray_102", &solved("Ann"))]);
    teacher.answer_prompt("Bob Ray", "Nobody");
    add(&mut teacher, &[folder("Ann Lee_101", &solved("Ann"))]);
    assert_eq!(scores(&mut teacher), "10 0 0 0");
    teacher.answer_prompt("Bob Ray", "Each");
    assert_eq!(scores(&mut teacher), "10 10 0 0");
}

#[test]
fn removing_a_row_spares_the_author_and_the_namesake_and_can_be_undone() {
    let mut teacher = class(&[
        folder("Bob Ray_102", &solved("Min Kim")),
        folder("Min Kim_103", &solved("Min Kim")),
        folder("Min Kim_104", &set("Min Kim", &[false])),
    ]);
    let before = teacher.rows();
    for row in [1, 3] {
        teacher.deliver(Message::Submitters(SubmittersMessage::RemoveRow(row)));
        assert_eq!(scores(&mut teacher), "0 0 10 0");
        assert!(teacher.rows()[row].ends_with("Nothing handed in."));
        teacher.classroom(ClassroomMessage::Restore);
        assert_eq!(teacher.rows(), before);
    }
}

#[test]
fn a_submitted_file_changes_neither_the_roster_nor_an_exercise() {
    let mut teacher = class(&[folder("Ann Lee_101", &solved("Ann Lee"))]);
    let texts = [worksheet(101, &[1]).text.expect("text"), file(1).replace("!= gone", "== gone")];
    add(&mut teacher, &texts.map(|text| folder("Bob Ray_102", &text)));
    let rows = teacher.view().gradebook.rows;
    assert!(rows.iter().map(|it| it.total).eq([Some(100), None, Some(0), Some(0)]));
    assert!(teacher.open_prompts()[0].contains("no hand-in of theirs was read: Bob Ray."));
}

#[test]
fn a_worksheet_tells_who_was_late_and_whose_file_is_missing() {
    let sheet = "Identifier,Full name,Status,Grade,Maximum Grade\n\
        Participant 1,Ann Lee,Submitted for grading - 2 hours 5 mins late,,10\n\
        Participant 2,Bob Ray,Submitted for grading,,10\nParticipant 3,Cy Late,No submission,,10";
    let mut teacher = Teacher::new();
    add(&mut teacher, &[upload("a.csv", sheet), folder("Ann Lee_1", &solved("Ann Lee"))]);
    let notes: Vec<String> = teacher.view().gradebook.rows.into_iter().map(|it| it.notes).collect();
    assert_eq!(
        notes,
        ["Submitted late.", "Submitted something, but no hand-in was read.", "Nothing handed in."]
    );
    let sheet = sheet.replace("Maximum Grade", "Maximum Grade,Feedback comments");
    add(&mut teacher, &[upload("a.csv", &sheet.replace(",10", ",10,"))]);
    teacher.send(Message::Classroom(roster_message(RosterMessage::Download)));
    let (_, saved) = teacher.0.files.pop_first().expect("the file");
    assert!(saved.lines().nth(3).is_some_and(|it| it.contains("send its whole link")), "{saved}");
}

#[test]
fn a_version_3_gradebook_keeps_its_submitters_and_choices() {
    let mut browser = Browser::new();
    let stored = include_str!("../../samples/gradebook-3.json");
    browser.always.insert("saved.gradebook.7.1".into(), stored.into());
    let mut teacher = Teacher::of(browser);
    assert_eq!((&*scores(&mut teacher), teacher.open_prompts()), ("10 4", vec![]));
    assert!(teacher.rows()[0].contains("late") && teacher.rows()[1].contains("copy"));
}
