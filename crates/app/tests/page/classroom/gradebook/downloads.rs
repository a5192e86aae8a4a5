//! Tests turning downloads from a learning management system into the grade file to upload, with `tests/cases/moodle`
//! and generated classes in the same formats.

use super::{Teacher, set};
use crate::browser::Browser;
use slotlab_common::model::files::{Upload, zip};
use slotlab_common::primitives::{Rng, Seed};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::roster::{RosterChoice, RosterMessage};

fn case(names: &[&str]) -> Vec<Upload> {
    let read = |name| std::fs::read(format!("../../tests/cases/moodle/{name}")).expect("it exists");
    names.iter().flat_map(|name| slotlab_upload_reader::read(name, &read(name))).collect()
}

fn graded(drops: &[&[&str]]) -> Teacher {
    let mut teacher = Teacher::of(Browser::new());
    teacher.classroom(ClassroomMessage::Files(case(&["assignment.txt"])));
    drops.iter().for_each(|names| teacher.classroom(ClassroomMessage::Files(case(names))));
    teacher
}

pub(super) fn roster_message(msg: RosterMessage) -> ClassroomMessage {
    ClassroomMessage::Gradebook(GradebookMessage::RosterTable(msg))
}

/// The students' scores in this column of the file for upload; None if no file is saved.
pub(super) fn uploaded(teacher: &mut Teacher, column: &str) -> Option<Vec<String>> {
    teacher.send(Message::Classroom(roster_message(RosterMessage::Download)));
    let (_, text) = teacher.0.files.pop_first()?;
    let mut reader = csv::Reader::from_reader(text.as_bytes());
    let header = reader.headers().expect("a header");
    assert!(
        header.iter().all(|it| it == column || !["Week 2", "Slotlab"].contains(&it)),
        "a new column: {header:?}"
    );
    let column = header.iter().position(|it| it == column).expect(column);
    let rows = reader.records().flatten().filter(|row| !row[0].contains("Points Possible"));
    Some(rows.map(|row| row[column].replace(',', ".")).collect())
}

fn check(teacher: &mut Teacher, column: &str) {
    // Only a worksheet says that the last student submitted nothing. Canvas's file lacks their row.
    let mut expected = vec!["10", "0", "1.67", "5", "10"];
    match column {
        "Grade" | "Bewertung" => expected.push("0"),
        "Week 2" => expected.push(""),
        _ => {}
    }
    let scores = uploaded(teacher, column).unwrap_or_default();
    assert_eq!(scores, expected, "{:#?}", teacher.open_prompts());
    let book = teacher.view().gradebook;
    assert_eq!(book.summary, "6 on the roster, 1 with nothing handed in");
    assert_eq!((book.rows.len(), book.problems), (6, vec![]));
    assert!(book.rows[1].notes.starts_with("Submitted a copy of a hand-in by Alpha One"));
    assert!(!book.rows[0].notes.contains("copy") && !book.rows[0].notes.contains("Same run"));
    assert_eq!(book.rows[5].notes, "Nothing handed in.");
}

#[test]
fn moodle_downloads_give_the_same_scores_in_any_order() {
    let [zip, sheet] = ["submissions.zip", "worksheet.csv"];
    check(&mut graded(&[&[zip, sheet]]), "Grade");
    let mut teacher = graded(&[]);
    teacher.classroom(roster_message(RosterMessage::Files(case(&[sheet]))));
    check(&mut teacher, "Grade");
    let mut teacher = graded(&[&[sheet]]);
    check(&mut teacher, "Grade");
    teacher.classroom(ClassroomMessage::Files(case(&[zip])));
    check(&mut teacher, "Grade");
}

#[test]
fn a_zip_is_graded_without_a_roster_and_with_every_moodle_export() {
    let mut teacher = graded(&[&["submissions.zip"]]);
    let rows = teacher.view().gradebook.rows;
    let rows: Vec<_> = rows.iter().map(|it| format!("{} {}", it.name, it.total.unwrap())).collect();
    assert_eq!(
        rows,
        ["Alpha One 100", "Beta Two 0", "Delta Four 50", "Écho Five 100", "나다 가 17"]
    );
    teacher.classroom(ClassroomMessage::Files(case(&["grade-export.csv"])));
    teacher.classroom(roster_message(RosterMessage::Choose(RosterChoice::Points("10".into()))));
    check(&mut teacher, "Week 2");
    for (sheet, column) in [
        ("worksheet-anonymous.csv", "Grade"),
        ("worksheet-german.csv", "Bewertung"),
        ("worksheet.csv", "Grade"),
    ] {
        teacher.classroom(ClassroomMessage::Files(case(&[sheet])));
        check(&mut teacher, column);
    }
}

#[test]
fn canvas_downloads_fill_their_column_and_late_is_noted() {
    let mut teacher = graded(&[&["canvas-submissions.zip", "canvas-gradebook.csv"]]);
    check(&mut teacher, "Week 2 (902)");
    let rows = teacher.view().gradebook.rows;
    let late = rows.iter().filter(|it| it.notes.contains("Submitted late."));
    assert_eq!(late.map(|it| &it.name).collect::<Vec<_>>(), ["Four, Delta"]);
}

#[test]
fn an_anonymous_zip_asks_only_who_did_the_shared_work() {
    let mut files = case(&["submissions.zip"]);
    for file in &mut files {
        file.path = format!("Participant_{}", file.path.split_once('_').expect("a number").1);
    }
    let mut teacher = graded(&[&["worksheet-anonymous.csv"]]);
    teacher.classroom(ClassroomMessage::Files(files));
    assert_eq!((teacher.open_prompts().len(), uploaded(&mut teacher, "Grade")), (1, None));
    assert_eq!(teacher.view().gradebook.rows[0].total, None);
    teacher.answer_prompt("Alpha One", "Participant 101");
    check(&mut teacher, "Grade");
    teacher.answer_prompt("Participant 101", "Undo");
    teacher.classroom(ClassroomMessage::Files(case(&["worksheet-german.csv"])));
    check(&mut teacher, "Bewertung");
}

/// The students' names. The first two are identical.
const NAMES: [(&str, &str); 8] = [
    ("Min", "Kim"),
    ("Min", "Kim"),
    ("Zoé", "O'Neil"),
    ("하늘", "강"),
    ("Ann Marie", "Lee"),
    ("Su-min", "Park"),
    ("Bob", "van Dijk"),
    ("Cy", "Ray"),
];
const SHAPES: u64 = 9;

/// Each student's link, if any, and score of 10.
fn seeded_class(rng: &mut Rng) -> Vec<(Option<String>, f64)> {
    let mut class = vec![
        (Some(set("Min Kim", &[true, false])), 5.0),
        (Some(set("Min Kim", &[false, true])), 5.0),
    ];
    for (nth, (first, last)) in NAMES.iter().enumerate().skip(2) {
        let typed = match rng.below(if nth == 2 { 3 } else { 5 }) {
            0 => format!("{first} {last}"),
            1 => format!("{last} {first} 2026000{nth}").to_lowercase(),
            2 => (*first).to_owned(),
            3 => format!("2026000{nth}"),
            _ => format!("shadow{nth}"),
        };
        class.push(match rng.below(if nth == 2 { 2 } else { 4 }) {
            0 => (Some(set(&typed, &[true, true])), 10.0),
            1 => (Some(set(&typed, &[true, false])), 5.0),
            2 => (class[rng.below(3) as usize].0.clone(), 0.0),
            _ => (None, 0.0),
        });
    }
    class
}

/// The path of a student's file, and their row of the roster. An account is a classmate's student ID.
fn shaped(shape: u64, nth: usize, link: &str) -> (String, String) {
    let ((first, last), account) = (NAMES[nth], 20_260_007 - nth);
    let name = format!("{first} {last}").replace('\'', "").replace('é', "e\u{301}");
    let canvas = format!("{last}{first}").to_lowercase().replace(['\'', ' ', '-'], "");
    let path = match shape {
        0 => format!("{name}_{account}_assignsubmission_onlinetext/onlinetext.html"),
        1 => format!("{name}_{account}_assignsubmission_file_Cy-Ray.handin.txt"),
        2 => format!("Week 1/{name}_{account}_assignsubmission_file_/work.zip"),
        3 => format!("Deelnemer_{account}_assignsubmission_file/a.txt"),
        4 | 5 => format!("week1_2026000{nth}.txt"),
        6 => format!("2026000{nth} {name}/handin.txt"),
        7 => format!("{canvas}_{account}_text.html"),
        _ => format!("{canvas}_LATE_{account}_90{nth}_hand_in.txt"),
    };
    let text = if shape == 4 { link } else { "" };
    let row = match shape {
        ..7 => format!("Participant {account},{first} {last},2026000{nth},,10.00,<p>{text}</p>\n"),
        _ => format!("\"{last}, {first}\",{account},2026000{nth},\n"),
    };
    (path, row)
}

/// `SLOTLAB_SEEDS=500` tries more.
#[test]
fn seeded_classes_get_their_scores_in_every_shape() {
    let mut teacher = Teacher::new();
    for seed in 0..crate::seeds::count(SHAPES) {
        let (mut rng, shape) = (Rng::new(Seed(seed), 0), seed % SHAPES);
        let class = seeded_class(&mut rng);
        let mut roster = String::from(match shape {
            ..7 => "Identifier,Full name,ID number,Grade,Maximum Grade,Online text\n",
            _ => "Student,ID,SIS User ID,Week 1 (902)\nPoints Possible,,,10.00\n",
        });
        let mut files = Vec::new();
        for (nth, (link, _)) in class.iter().enumerate() {
            let (path, row) = shaped(shape, nth, link.as_deref().unwrap_or_default());
            roster += &row;
            if let Some(link) = link.clone().filter(|_| shape != 4) {
                let bytes = if shape == 2 { zip(&[("a.txt".into(), link)]) } else { link.into() };
                files.insert(rng.below(files.len() as u64 + 1) as usize, (path, bytes));
            }
        }
        let mut drops = [
            slotlab_upload_reader::read("all.zip", &zip(&files)),
            slotlab_upload_reader::read("a.csv", roster.as_bytes()),
        ];
        drops.rotate_left(rng.below(2) as usize);
        teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Delete));
        drops.into_iter().for_each(|files| teacher.classroom(ClassroomMessage::Files(files)));
        let rows = teacher.view().gradebook.rows;
        let found = rows.iter().map(|it| (it.total, it.notes.contains("Submitted a copy")));
        let expected =
            class.iter().map(|it| (Some(it.1 as usize * 10), it.0.is_some() && it.1 < 1.0));
        assert!(found.eq(expected), "seed {seed}: {rows:#?}");
    }
}
