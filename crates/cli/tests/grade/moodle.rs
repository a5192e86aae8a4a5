//! Grades the class in `tests/cases/moodle`, to test each row of its README and the options that a refusal suggests.

use super::{Action, ContainerIx, grade_with_status, hand_in};
use slotlab_app::formats::{AnswerLog, Assignment, ExerciseAttempt, HandIn, Handout, Submission};
use std::path::Path;

const SCORES: [&str; 6] = ["10", "0", "1.67", "5", "10", "0"];

fn read(name: &str) -> Vec<u8> {
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/moodle");
    std::fs::read(cases.join(name)).expect(name)
}

fn text(name: &str) -> String {
    String::from_utf8(read(name)).expect("UTF-8")
}

/// `slotlab grade assignment.txt --upload WORDS`, with this roster in `r.csv`; stdout and stderr.
fn upload(status: i32, roster: &str, words: &str) -> (String, String) {
    let names = ["assignment.txt", "submissions.zip", "canvas-submissions.zip"];
    let mut files = Vec::from(names.map(|it| (it, read(it))));
    files.push(("r.csv", roster.into()));
    let words: Vec<_> =
        ["assignment.txt", "--upload"].into_iter().chain(words.split(' ')).collect();
    grade_with_status(status, &format!("{:?}", std::thread::current().id()), &files, &words)
}

/// The cells without their quotes. None of them has a line break.
pub(super) fn cells(csv: &str) -> Vec<Vec<String>> {
    let row = |line: &str| {
        let mut is_quoted = false;
        let is_end = move |it| {
            is_quoted ^= it == '"';
            it == ',' && !is_quoted
        };
        line.split(is_end).map(|it| it.replace(['"', '\u{feff}'], "")).collect()
    };
    csv.lines().map(row).collect()
}

/// Removes a column, and returns its cells for the six students.
fn take(rows: &mut [Vec<String>], header: &str) -> Vec<String> {
    let column = rows[0].iter().position(|it| it == header).expect(header);
    let mut all: Vec<_> = rows.iter_mut().map(|row| row.remove(column)).collect();
    all.split_off(all.len() - SCORES.len())
}

#[test]
fn each_worksheet_gets_scores_of_10_and_feedback_and_nothing_else() {
    let english = ["Grade", "Feedback comments", "."];
    for (name, inputs, [grade, feedback, mark]) in [
        ("worksheet.csv", "submissions.zip --roster r.csv", english),
        ("worksheet.csv", "--roster r.csv", english),
        ("worksheet-anonymous.csv", "submissions.zip r.csv", english),
        (
            "worksheet-german.csv",
            "submissions.zip --roster r.csv",
            ["Bewertung", "Feedback als Kommentar", ","],
        ),
    ] {
        let (csv, report) =
            upload(0, &text(name), &format!("{inputs} --site https://example.org/"));
        let [mut rows, mut own] = [cells(&csv), cells(&text(name))];
        let scores = SCORES.map(|it| it.replace('.', mark));
        assert_eq!(take(&mut rows, grade), scores, "{name} {inputs}: {report}");
        for (cell, score) in take(&mut rows, feedback).iter().zip(scores) {
            assert!(cell.contains(&format!("You scored {score} out of 10.")), "{cell}");
            assert!(cell.contains("<a href=https://example.org/#feedback="), "{cell}");
        }
        _ = [grade, feedback].map(|it| take(&mut own, it));
        let date = own[0].last().expect("the grade's date").clone();
        assert!(take(&mut rows, &date).iter().all(|it| it.ends_with('Z')), "{csv}");
        take(&mut own, &date);
        assert_eq!(rows, own);
        let is_beta = |it: &&str| it.starts_with("Beta Two") || it.starts_with("Participant 102");
        assert!(report.lines().filter(is_beta).any(|it| it.contains("copy")), "{report}");
    }
}

#[test]
fn canvas_gets_scores_of_10_in_its_own_column() {
    let roster = text("canvas-gradebook.csv");
    let (csv, report) = upload(0, &roster, "canvas-submissions.zip --roster r.csv");
    // The last student has no hand-in, and the last column is Canvas's own.
    let grades = ["Week 2 (902)", "10.00", "10", "0", "1.67", "5", "10"];
    let own = cells(&roster).into_iter().zip(grades);
    let expected = own.map(|(row, grade)| [&row[..5], &[grade.to_owned()]].concat());
    assert_eq!(cells(&csv), expected.collect::<Vec<_>>());
    assert!(
        report.lines().any(|it| it.contains("Delta") && it.to_lowercase().contains("late")),
        "{report}"
    );
}

#[test]
fn a_grade_export_gets_a_new_column_of_percentages() {
    let roster = text("grade-export.csv");
    let (csv, report) = upload(0, &roster, "submissions.zip --roster r.csv");
    let mut rows = cells(&csv);
    assert_eq!(take(&mut rows, "Week 2"), ["100", "0", "16.67", "50", "100", ""]);
    assert_eq!(rows, cells(&roster));
    assert!(report.contains("new grade item") && report.contains("--points"), "{report}");
}

#[test]
fn a_refusal_names_the_option_that_settles_it() {
    let renamed = text("canvas-gradebook.csv").replace("Week 2", "Homework");
    let named = text("worksheet-german.csv").replace("10,00", "Nein\nJa");
    for (roster, words, option, value, written) in [
        (renamed, "canvas-submissions.zip", "--column", "score=6", "s3,CS,5\r"),
        (
            text("grade-export.csv"),
            "submissions.zip --column score=7",
            "--points",
            "20",
            "s3@example.org,10,",
        ),
        (
            named,
            "submissions.zip",
            "--thresholds",
            "50",
            "s3@example.org,Zur Bewertung abgegeben,Ja,",
        ),
    ] {
        let (csv, error) = upload(1, &roster, &format!("r.csv {words}"));
        assert!(
            csv.is_empty() && error.lines().last().is_some_and(|it| it.contains(option)),
            "{error}"
        );
        let (csv, _) = upload(0, &roster, &format!("r.csv {words} {option} {value}"));
        assert!(csv.contains(written), "{csv}");
    }
    assert!(upload(1, &text("worksheet.csv"), "r.csv --points 100").1.contains("maximum of 10"));
    assert!(upload(1, "", "submissions.zip").1.contains("--roster"));
}

#[test]
fn unpacked_folders_decide_whose_work_it_is_and_match_settles_the_rest() {
    let folder = "in/Ada_7_assignsubmission_file";
    let path = format!("{folder}/a.txt");
    let link = hand_in("Addie", Some(Action::Start(ContainerIx(0)))).into_bytes();
    let roster = "Identifier,Full name,Grade,Maximum Grade\nParticipant 7,Ada,,10.00";
    let files = [(&*path, link.clone()), ("mail.txt", link), ("r.csv", roster.into())];
    let run = |status, words: &str| {
        let words = format!("--upload --roster r.csv {words}");
        grade_with_status(status, "match", &files, &words.split(' ').collect::<Vec<_>>())
    };
    for words in [folder, &path, "mail.txt --match Addie=7"] {
        assert!(run(0, words).0.contains("Ada,10,10.00"), "{words}");
    }
    for option in ["", " --match Eve=Ada", " --match Addie=Eve"] {
        let (csv, error) = run(1, &format!("mail.txt{option}"));
        assert!(csv.is_empty() && error.contains("--match") && error.contains(option), "{error}");
    }
}

/// The grades in the first week's worksheet, and stderr. The folders `1` and `2` hold two weeks with the same exercise.
/// In the first, only Ada worked in the assignment.
fn first_week(status: i32, words: &str) -> (String, String) {
    let assignment = |id| {
        let mut homework =
            Assignment::new(format!("Week {id}"), vec![Handout::BuiltIn("two-masters".into())]);
        (homework.id, homework.has_points) = (id, true);
        homework.to_link().into_bytes()
    };
    let solved = |name, id: &str| {
        let hand = HandIn::read(&hand_in(name, Some(Action::Start(ContainerIx(0)))));
        let mut log = AnswerLog::default();
        (log.variant, log.has_points) = (id.into(), !id.is_empty());
        let attempt = ExerciseAttempt::new(hand.expect("it is one"), log);
        Submission::of_attempts(format!("Week {id}"), vec![attempt]).to_text().into_bytes()
    };
    let roster = "Identifier,Full name,Grade,Maximum Grade\n\
        Participant 11,Ada,,10\nParticipant 12,Bob,,10\nParticipant 13,Cy,,10";
    let files = [
        ("r.csv", roster.into()),
        ("1/assignment.txt", assignment(1)),
        ("1/Ada_11_assignsubmission_file/a.txt", solved("Ada", "1")),
        ("1/Bob_12_assignsubmission_file/a.txt", solved("Bob", "3")),
        ("1/Cy_13_assignsubmission_file/a.txt", solved("Cy", "")),
        ("2/assignment.txt", assignment(2)),
        ("2/Bob_22_assignsubmission_file/a.txt", solved("Bob", "2")),
    ];
    let words: Vec<_> = ["r.csv", "--upload"].into_iter().chain(words.split(' ')).collect();
    let test = format!("{:?}", std::thread::current().id());
    let (csv, report) = grade_with_status(status, &test, &files, &words);
    (cells(&csv).iter().skip(1).map(|row| &*row[2]).collect::<Vec<_>>().join(" "), report)
}

#[test]
fn outside_work_counts_only_for_the_accepted_students() {
    let (grades, report) = first_week(0, "1");
    assert!(grades == "10 0 0" && report.contains("--accept-outside"), "{grades}: {report}");
    assert_eq!(first_week(0, "1 --accept-outside Cy").0, "10 0 10");
    assert_eq!(first_week(0, "1 --accept-outside all").0, "10 10 10");
    let (grades, error) = first_week(1, "1 --accept-outside Eve");
    assert!(grades.is_empty() && error.contains("Eve"), "{error}");
}

#[test]
fn the_link_of_another_assignment_is_refused_instead_of_giving_everybody_0() {
    let inputs = "2/assignment.txt 1/Ada_11_assignsubmission_file";
    let (grades, error) = first_week(1, inputs);
    assert!(grades.is_empty() && error.contains("Everybody would get 0"), "{error}");
    assert_eq!(first_week(0, &format!("{inputs} --accept-outside all")).0, "10  ");
    assert_eq!(first_week(0, "2/assignment.txt 1/Cy_13_assignsubmission_file").0, "  0");
}

#[test]
fn a_worksheet_finds_its_week_among_assignments_with_the_same_exercise() {
    assert_eq!(first_week(0, "2 1").0, "10 0 0");
}
