//! Grades the files in `tests/cases/moodle-real`, which a real Moodle wrote before and after a first upload.

use super::grade_with_status;
use super::moodle::cells;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

const SITE: &str = "--site https://example.org/";
const LINK: &str = "<a href=https://example.org/#feedback=";

fn read(name: &str) -> Vec<u8> {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/moodle-real");
    std::fs::read(cases.join(name)).expect(name)
}

/// The upload's rows by email address, each with its grade and feedback, and the report.
fn upload(round: &str, words: &str) -> (Vec<[String; 3]>, String) {
    upload_edited(round, words, ["", ""])
}

/// The same after the teacher has replaced a text in Moodle.
fn upload_edited(round: &str, words: &str, [old, new]: [&str; 2]) -> (Vec<[String; 3]>, String) {
    let worksheet = read(&format!("{round}/Grades-DS-Class 1 homework-3.csv"));
    let worksheet = String::from_utf8(worksheet).expect("UTF-8").replace(old, new);
    let files = [
        ("assignment.txt", read("assignment.txt")),
        ("all.zip", read(&format!("{round}/DS-Class 1 homework-3.zip"))),
        ("r.csv", worksheet.into()),
    ];
    let mut all = vec!["assignment.txt", "all.zip", "r.csv", "--upload"];
    all.extend(words.split_whitespace());
    if round == "second" {
        all.extend(["--match", "Sam Same=s4@example.com"]);
    }
    let name = format!("{:?}", std::thread::current().id());
    let (csv, report) = grade_with_status(0, &name, &files, &all);
    let rows = cells(&csv);
    let columns = ["Email address", "Grade", "Feedback comments"]
        .map(|name| rows[0].iter().position(|it| it == name).expect(name));
    (rows[1..].iter().map(|row| columns.map(|it| row[it].clone())).collect(), report)
}

fn row(rows: &[[String; 3]], student: u8) -> Option<&[String; 3]> {
    rows.iter().find(|it| it[0] == format!("s{student}@example.com"))
}

#[test]
fn a_grade_is_rounded_once() {
    // 20 * (3/4 + 2/3 + 1/2) / 3, 20 * (2/4 + 1/3 + 1/2) / 3 and 20 * (3/4 + 3/3 + 0/2) / 3.
    let [first, second] = ["first", "second"].map(|it| upload(it, SITE).0);
    let grades = [row(&first, 2), row(&first, 3), row(&second, 4)].map(|it| &it.expect("a row")[1]);
    assert_eq!(grades, ["12.78", "8.89", "11.67"]);
}

#[test]
fn a_regrade_keeps_every_link_and_the_teachers_sentence() {
    let (rows, _) = upload("second", SITE);
    for [student, _, feedback] in &rows {
        assert_eq!(feedback.matches(LINK).count(), 1, "{student}: {feedback}");
    }
    let [_, grade, feedback] = row(&rows, 2).expect("Beta Two");
    assert!(feedback.contains("Late, so 11."), "{feedback}");
    assert!(grade.starts_with("11") && !feedback.contains("You scored"), "{grade}: {feedback}");
}

#[test]
fn an_empty_online_text_is_not_reported() {
    let (_, report) = upload("first", SITE);
    assert!(report.contains("1 unreadable") && !report.contains("onlinetext.html"), "{report}");
}

#[test]
fn an_edited_result_gets_its_link_and_keeps_the_teachers_words() {
    for edit in [
        ["12.8 out of 20.", "12.8 out of 20 minus 1.8 for lateness."],
        ["Late, so 11.", "Last week: https://example.org/#feedback=1.OLD"],
        ["See your feedback         Late, so 11.", "See your feedback and come to my office."],
    ] {
        let (rows, _) = upload_edited("second", SITE, edit);
        let feedback = &row(&rows, 2).expect("Beta Two")[2];
        assert!(feedback.contains(edit[1]) && feedback.matches(LINK).count() == 1, "{feedback}");
    }
}

#[test]
fn a_korean_worksheet_is_dated_by_its_download() {
    let path = std::env::temp_dir().join(format!("slotlab-korean-{}.csv", std::process::id()));
    std::fs::write(&path, read("korean/worksheet.csv")).expect("it is written");
    let file = std::fs::File::options().write(true).open(&path).expect("it exists");
    // 2027-01-06 07:00:30 UTC. Moodle adds a minute to the date in the file.
    file.set_modified(UNIX_EPOCH + Duration::from_secs(1_799_218_830)).expect("its time is set");
    let (files, name) = ([("assignment.txt", read("assignment.txt"))], path.to_string_lossy());
    for roster in [&[&*name][..], &["--roster", &name]] {
        let words = [&["assignment.txt", "--upload", "--overwrite"], roster].concat();
        let rows = cells(&grade_with_status(0, "korean", &files, &words).0);
        assert_eq!([&rows[1][4], &rows[1][9]], ["20", "2027-01-06T06:59:30Z"]);
    }
    std::fs::remove_file(&path).expect("it was written");
}
