//! Tests that a saved grade file changes only what it should in the learning system, and comes with a backup.

use super::downloads::roster_message;
use super::{Teacher, assigned, digest, file, hand, set};
use crate::browser::Browser;
use crate::view;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, GradebookMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::roster::{RosterChoice, RosterMessage, ScoreSource};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;

/// 2027-01-06 07:00:30 UTC.
const DOWNLOADED: u64 = 1_799_218_830_000;

fn add(teacher: &mut Teacher, path: &str, text: &str, modified: Option<u64>) {
    let upload = Upload { path: path.into(), text: Ok(text.into()), encoding: None, modified };
    teacher.classroom(ClassroomMessage::Files(vec![upload]));
}

fn upload(teacher: &mut Teacher) -> String {
    teacher.download(Message::Classroom(roster_message(RosterMessage::Download)))
}

#[test]
fn the_canvas_file_has_only_our_column_and_the_students_whose_grade_it_sets() {
    let mut teacher = Teacher::new();
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section,Notes,Quiz (8),Week 1 (9),Current Score\n\
        ,,,,,,Manual Posting,,\n    Points Possible,,,,,,5.00,10.00,(read only)\n\
        Ann,11,,ann,A,shy,4.00,,80\nBob,12,,bob,A,,3.00,,60\nCy,13,,cy,A,,,7.00,70\n\
        Dee,14,,dee,A,,,10.00,100\nEve,15,,eve,A,,,EX,\n\"Student, Test\",16,,x,A,,,1.00,10";
    add(&mut teacher, "grades.csv", roster, None);
    for (name, id) in [("Ann", 11), ("Cy", 13), ("Dee", 14), ("Eve", 15)] {
        add(
            &mut teacher,
            &format!("{}_{id}_text.html", name.to_lowercase()),
            &set(name, &[true]),
            None,
        );
    }
    let mut lines = vec![
        "Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (9)",
        "    Points Possible,,,,,10.00",
        "Ann,11,,ann,A,10",
    ];
    assert_eq!(upload(&mut teacher).lines().collect::<Vec<_>>(), lines);
    teacher.answer_prompt("Cy", "Replace");
    lines.push("Cy,13,,cy,A,10");
    assert_eq!(upload(&mut teacher).lines().collect::<Vec<_>>(), lines);
}

/// A worksheet in which Ann has a 0 from this date, and Bob has no grade.
fn worksheet(date: &str) -> String {
    format!(
        "식별자,이름,상태,성적,최고 성적,성적 변경 가능,마지막 수정 (제출),마지막 수정 (성적),피드백 코멘트\n\
        참가자 11,Ann,제출 완료,0.00,10.00,예,\"{date}\",\"{date}\",\n\
        참가자 12,Bob,제출 완료,,10.00,예,\"{date}\",-,\n"
    )
}

fn regraded(date: &str, modified: Option<u64>) -> Teacher {
    let mut teacher = Teacher::new();
    add(&mut teacher, "grades.csv", &worksheet(date), modified);
    teacher.paste(&[set("Ann", &[true]), set("Bob", &[true])].join("\n"));
    teacher.answer_prompt("Ann", "Replace");
    teacher
}

fn grade_dates(teacher: &mut Teacher) -> Vec<String> {
    let text = upload(teacher);
    csv::Reader::from_reader(text.as_bytes()).records().flatten().map(|it| it[7].into()).collect()
}

#[test]
fn a_worksheet_gets_a_date_that_moodle_can_read() {
    // Moodle adds a minute to it.
    let (limit, english) = ("2027-01-06T06:59:30Z", "Wednesday, 6 January 2027, 5:55 AM");
    for (date, written) in [
        ("수요일, 6 1월 2027, 5:55 AM", limit),
        ("Mittwoch, 6. Januar 2027, 05:55", limit),
        (english, english),
    ] {
        assert_eq!(grade_dates(&mut regraded(date, Some(DOWNLOADED))), [written, limit]);
    }
}

#[test]
fn a_translated_worksheet_of_unknown_age_is_asked_for_again() {
    let date = "수요일, 6 1월 2027, 5:55 AM";
    let mut teacher = regraded(date, None);
    let obstacle = view::of(&teacher.1).roster.export.expect("a roster").export_error;
    assert!(obstacle.is_some_and(|it| it.contains("as a file")));
    add(&mut teacher, "grades.csv", &worksheet(date), Some(DOWNLOADED));
    assert_eq!(grade_dates(&mut Teacher::of(teacher.0.window()))[1], "2027-01-06T06:59:30Z");
}

#[test]
fn each_grade_file_comes_with_a_backup_of_its_gradebook_unless_storage_is_persistent() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Zed", &[true]));
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::New));
    teacher.paste(&set("Ada", &[true, false]));
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster("Ada".into())));
    for save in [
        Message::Classroom(roster_message(RosterMessage::Download)),
        Message::Classroom(ClassroomMessage::Gradebook(GradebookMessage::Download("a".into()))),
        Message::Classroom(ClassroomMessage::Save("a".into())),
        Message::Feedback(FeedbackMessage::SaveLinks),
    ] {
        teacher.send(Message::Storage(StorageMessage::Persistent(true)));
        teacher.deliver(save.clone());
        assert_eq!(std::mem::take(&mut teacher.0.files).len(), 1, "{save:?}");
        teacher.send(Message::Storage(StorageMessage::Persistent(false)));
        teacher.deliver(save.clone());
        let files = std::mem::take(&mut teacher.0.files);
        assert_eq!(files.len(), 2, "{save:?}");
        let backup = &files["slotlab-gradebook-backup.json"];
        assert!(!backup.contains("Zed") && !backup.contains("Start 3"), "it has other data");
        let mut emptied = Teacher::of(Browser::new());
        emptied.paste(backup);
        emptied.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        assert_eq!(
            (emptied.rows(), emptied.1.classroom.teacher_storage.exercises.len()),
            (teacher.rows(), 2)
        );
    }
}

#[test]
fn work_on_an_unknown_exercise_gives_no_average() {
    let mut teacher = Teacher::new();
    teacher.paste(&set("Ada", &[true, true, true, true]));
    assert_eq!(teacher.view().gradebook.rows[0].total, None);
}

#[test]
fn a_comment_is_not_sent_with_a_later_assignment() {
    let mut teacher = Teacher::new();
    for n in [1, 2] {
        teacher.classroom(ClassroomMessage::HandOut(HandOutMessage::Assignment(n - 1)));
        teacher
            .classroom(ClassroomMessage::HandOut(HandOutMessage::Toggle(digest(&file(n as u16)))));
        teacher.paste(&assigned(&teacher.view().handout, hand("Ada", n as u16, true)));
        if n == 1 {
            teacher.deliver(Message::Feedback(FeedbackMessage::Edit(0)));
            teacher.deliver(Message::Feedback(FeedbackMessage::Comment("See me".into())));
            teacher.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        }
    }
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster("Ada".into())));
    for (index, is_sent) in [(0, true), (1, false)] {
        let source = RosterChoice::Source(ScoreSource::Assignment(index));
        teacher.classroom(roster_message(RosterMessage::Choose(source)));
        assert_eq!(upload(&mut teacher).contains("See me"), is_sent);
    }
}
