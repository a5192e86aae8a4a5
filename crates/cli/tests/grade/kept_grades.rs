//! Tests the cases in which `slotlab grade --upload` leaves a cell unchanged or refuses: unknown scores, different
//! grades, unreadable scales and groups.

use super::moodle::cells;
use super::{Action, ContainerIx, grade_with_status, hand_in};

const CANVAS: &str = "Student,ID,SIS User ID,Week (9)\nPoints Possible,,,10.00\n\
    \"Lee, Ada\",11,,\n\"Ray, Bob\",12,,";
const BOB: &str = "Bob Ray_12_assignsubmission_file/a.txt";

fn solved(name: &str) -> String {
    hand_in(name, Some(Action::Start(ContainerIx(0))))
}

/// A Moodle worksheet with this status and grade for Bob.
fn worksheet(status: &str, grade: &str) -> String {
    format!(
        "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Submitted,Graded,Feedback comments\n\
        Participant 11,Ada Lee,Submitted for grading,,10.00,Yes,4 May 2027 9:15,-,\n\
        Participant 12,Bob Ray,{status},{grade},10.00,Yes,-,-,"
    )
}

/// Runs `--upload`, and returns Bob's row, which is empty if the file lacks it, and stderr. Ada's hand-in is always included.
fn upload(
    status: i32,
    roster: &str,
    work: &[(&str, &str)],
    words: &[&str],
) -> (Vec<String>, String) {
    let mut files = vec![("r.csv", roster.into()), ("mail.txt", solved("Ada Lee").into_bytes())];
    files.extend(work.iter().map(|(path, text)| (*path, text.as_bytes().to_vec())));
    let words = [
        &[".", "--roster", "r.csv", "--upload", "--column", "score=4", "--exercise", "two-masters"],
        words,
    ]
    .concat();
    let (csv, report) =
        grade_with_status(status, &format!("{:?}", std::thread::current().id()), &files, &words);
    (cells(&csv).pop().filter(|row| !row[0].contains("Ada")).unwrap_or_default(), report)
}

/// Whether the learning system keeps Bob's grade. Canvas does so only without his row.
fn is_left_alone(roster: &str, row: &[String]) -> bool {
    if roster.starts_with("Student") {
        row.is_empty()
    } else {
        cells(roster).last().is_some_and(|it| it == row)
    }
}

fn assert_left_alone(roster: &str, work: &[(&str, &str)], reason: &str) {
    let (row, report) = upload(0, roster, work, &["--overwrite"]);
    assert!(is_left_alone(roster, &row), "{row:?}: {report}");
    let is_list =
        |line: &str| ["Bob", reason, "leaves their grades"].iter().all(|it| line.contains(it));
    assert!(report.lines().any(is_list), "{report}");
}

#[test]
fn unread_and_damaged_work_leaves_its_cell_alone() {
    let link = solved("Bob Ray");
    let cut = &link[..link.len() - 12];
    for (roster, path) in [
        (&*worksheet("No submission", ""), BOB),
        (&*worksheet("Submitted for grading", "7.00"), BOB),
        (CANVAS, "raybob_12_90_work.docx"),
        (CANVAS, "raybob_LATE_12_text.html"),
        (CANVAS, "Bob Ray.txt"),
    ] {
        for text in ["\0\u{1}\u{2}", "See my email.", "", cut] {
            assert_left_alone(roster, &[(path, text)], "no hand-in of theirs");
        }
    }
    assert!(upload(0, CANVAS, &[("chat.txt", cut)], &[]).0.is_empty());
    let earlier = hand_in("Bob Ray", None);
    assert_left_alone(
        CANVAS,
        &[("raybob_12_90_a.txt", &earlier), ("raybob_12_91_b.txt", cut)],
        "Some work",
    );
    let with_picture = [("raybob_12_90_a.txt", &*earlier), ("raybob_12_91_b.png", "\0\u{1}")];
    assert_eq!(upload(0, CANVAS, &with_picture, &[]).0[3], "0");
}

#[test]
fn a_worksheet_gets_0_only_where_nothing_was_submitted_or_is_due() {
    for (status, reason) in [
        ("Submitted for grading - 2 hours late", "no hand-in"),
        ("Draft (not submitted)", "no hand-in"),
        ("No submission - Extension granted until: Friday", "extension"),
        ("Geen inzending - Extra tijd gegeven tot: 8 mei 2027 09:00", "extension"),
        ("Geen inzending - Extra tijd gegeven tot: 8 mei 2027", "extension"),
        ("未提出 - 27/05/08", "extension"),
    ] {
        assert_left_alone(&worksheet(status, ""), &[], reason);
        assert_left_alone(&worksheet(status, "").replace("Status", "状態"), &[], reason);
    }
    assert_left_alone(
        &worksheet("Ingestuurd", "").replace("Yes,-", "Yes,5 mei 2027 09:00"),
        &[],
        "no hand-in",
    );
    for status in [
        "No submission - Assignment is overdue by: 2 days",
        "Geen inzending",
        "Geen inzending - 364 dagen 23 uren te laat",
    ] {
        assert_eq!(upload(0, &worksheet(status, ""), &[], &[]).0[3], "0");
    }
}

#[test]
fn a_different_grade_is_kept_without_overwrite() {
    let link = solved("Bob Ray");
    for (grade, differs) in [
        ("7.50", true),
        ("0", true),
        ("B+", true),
        ("10.00", false),
        ("\"10,00\"", false),
        ("-", false),
    ] {
        for (roster, path) in [
            (worksheet("Submitted for grading", grade), BOB),
            (format!("{CANVAS}{grade}"), "raybob_12_text.html"),
        ] {
            let (row, report) = upload(0, &roster, &[(path, &link)], &[]);
            // Canvas is not sent a grade that it has.
            let is_omitted = roster.starts_with("Student") && grade.contains("10");
            let seen = [is_left_alone(&roster, &row), report.contains("--overwrite")];
            assert_eq!(seen, [differs || is_omitted, differs], "{report}");
            let (row, _) = upload(0, &roster, &[(path, &link)], &["--overwrite"]);
            assert_eq!(row.get(3).map(String::as_str), (!is_omitted).then_some("10"));
        }
    }
}

#[test]
fn a_named_scale_gets_names_and_never_points() {
    let named = |header, levels| {
        worksheet("No submission", "").replace("Maximum grade", header).replace("10.00", levels)
    };
    for roster in [named("Scale", "Not yet   Competent"), named("Barème", "Not yet    Competent")]
    {
        assert_eq!(upload(0, &roster, &[], &["--thresholds", "50"]).0[3], "Not yet");
        assert!(upload(1, &roster, &[], &["--points", "2"]).1.contains("--thresholds"));
    }
    assert!(
        upload(1, &named("Scale", "Fail Pass"), &[], &["--points", "2"])
            .1
            .contains("names of this scale")
    );
}

#[test]
fn a_group_download_is_refused() {
    let (link, plain) = (solved("Dee"), worksheet("Submitted for grading", ""));
    let grouped = "Identifier,Full name,Group,Grade,Maximum grade,Online text\n\
        Participant 11,Ada Lee,Owls,,10,TEXT\nParticipant 12,Bob Ray,Owls,,10,TEXT";
    for (roster, path) in [
        (grouped, "Owls_3_assignsubmission_file/a.txt"),
        (grouped, "Owls-Dee Ray_12_assignsubmission_file/a.txt"),
        (&grouped.replace("TEXT", &link), "a.txt"),
        (&plain, "Team B_12_assignsubmission_onlinetext/onlinetext.html"),
        (&plain, "Owls_12_assignsubmission_file_a.txt"),
        (&plain, "Default group_assignsubmission_file/a.txt"),
        (CANVAS, "owls_12_text.html"),
    ] {
        let (row, error) = upload(1, roster, &[(path, &link)], &[]);
        assert!(row.is_empty() && error.contains("Group submissions cannot"), "{path}: {error}");
    }
    assert_eq!(upload(0, grouped, &[(BOB, &link)], &[]).0[3], "10");
}

#[test]
fn output_writes_utf_8_and_replaces_no_input() {
    let file = std::env::temp_dir().join(format!("slotlab-output-{}.csv", std::process::id()));
    let (words, roster) =
        (["--output", file.to_str().expect("UTF-8")], CANVAS.replace("Week", "과제"));
    assert!(upload(0, &roster, &[], &words).0.is_empty());
    upload(1, &roster.replace("10.00", ""), &[], &words);
    assert!(std::fs::read_to_string(&file).expect("it is kept").contains("과제 (9)\r\n"));
    std::fs::remove_file(&file).expect("it was written");
    assert!(upload(1, CANVAS, &[], &["--output", "r.csv"]).1.contains("also an input"));
}

#[test]
fn output_replaces_no_file_in_an_input_folder() {
    assert!(upload(1, CANVAS, &[], &["--output", "mail.txt"]).1.contains("also an input"));
}

#[test]
fn unread_work_counts_as_handed_in() {
    for (roster, work, missing) in [
        (&*worksheet("Submitted for grading", ""), &[][..], 0),
        (CANVAS, &[("raybob_12_90_work.pdf", "\0\u{1}")], 0),
        (CANVAS, &[], 1),
    ] {
        let report = upload(0, roster, work, &[]).1;
        assert!(report.contains(&format!(", {missing} with nothing handed in")), "{report}");
    }
}

#[test]
fn work_with_an_extension_is_graded_only_if_it_is_known_to_be_final() {
    let work = [(BOB, &*hand_in("Bob Ray", None))];
    let extended = |status| worksheet(&format!("{status} - 8 mei 2027 09:00"), "");
    assert_left_alone(&extended("Concept (niet ingestuurd)"), &work, "extension");
    for status in ["Submitted for grading", "Remis pour évaluation"] {
        assert_eq!(upload(0, &extended(status), &work, &[]).0[3], "0");
    }
}

#[test]
fn a_good_link_does_not_replace_a_damaged_one_in_the_same_file() {
    let link = solved("Bob Ray");
    let both = format!("{}\n\n{}", hand_in("Bob Ray", None), &link[..link.len() - 12]);
    assert_left_alone(CANVAS, &[("Bob Ray.txt", &both)], "Some work");
}

#[test]
fn a_minus_is_a_grade_on_a_scale_that_has_it() {
    let roster = worksheet("Submitted for grading", "-").replace("Maximum grade", "Scale");
    let roster = roster.replace("10.00", "-   o   +");
    let (row, report) =
        upload(0, &roster, &[(BOB, &solved("Bob Ray"))], &["--thresholds", "50,80"]);
    assert!(row[3] == "-" && report.contains("--overwrite"), "{report}");
}

#[test]
fn every_canvas_student_without_a_file_is_listed_and_gets_no_grade() {
    let rows: Vec<_> =
        ('a'..='z').zip(20..).map(|(it, id)| format!("\"K{it}, Cy\",{id},,")).collect();
    let (row, report) = upload(0, &format!("{CANVAS}\n{}", rows.join("\n")), &[], &["--overwrite"]);
    assert!(row.is_empty(), "{row:?}");
    assert!(report.contains("Ky, Cy; Kz, Cy."), "{report}");
}
