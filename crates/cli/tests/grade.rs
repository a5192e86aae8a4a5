//! Tests `slotlab grade` on folders and lists of hand-ins, and on input that is not a hand-in.

mod kept_grades;
mod moodle;
mod real_moodle;

use slotlab_app::formats::{
    Assignment, HandIn, Handout, PartWork, Submission, parse_exercise, seed_of,
};
use slotlab_common::model::files::zip;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

fn lesson() -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    root.join("www/lessons/en/two-masters.md").to_string_lossy().into_owned()
}

/// The hand-in of a student who performs `act` ten seconds after the exercise began, and then waits.
fn hand_in(name: &str, act: Option<Action>) -> String {
    let file = fs::read_to_string(lesson()).expect("the lesson");
    let exercise = parse_exercise(&file).expect("it is one").digest;
    let actions = act.into_iter().map(|act| (10_000_000, act)).collect();
    let parts = vec![PartWork { part: 1, actions, at: 50_000_000, ..PartWork::default() }];
    let (name, seed) = (name.to_owned(), seed_of(name, &exercise));
    HandIn { name, exercise, seed, parts, ..HandIn::default() }.to_text()
}

fn grade(words: &[&str]) -> (String, bool) {
    let file = lesson();
    let mut all = vec!["grade", "--exercise", &file];
    all.extend(words);
    let run = Command::new(env!("CARGO_BIN_EXE_slotlab")).args(all).output().expect("it runs");
    let said = [run.stdout, run.stderr].concat();
    (String::from_utf8(said).expect("UTF-8"), run.status.success())
}

#[test]
fn a_folder_of_hand_ins_becomes_a_table() {
    let folder = std::env::temp_dir().join(format!("slotlab-grade-{}", std::process::id()));
    fs::create_dir_all(&folder).expect("a folder");
    // The first container of the tutorial is 7001.
    let ada = hand_in("Ada", Some(Action::Start(ContainerIx(0))));
    let lost = &ada[..ada.len() / 2];
    fs::write(folder.join("ada.txt"), format!("Here it is: https://x.org/#{ada}\n")).expect("it");
    fs::write(folder.join("bob.txt"), hand_in("Bob", None)).expect("it");
    fs::write(folder.join("eve.txt"), lost).expect("it");
    fs::write(folder.join("notes.txt"), "Bob was ill last week.").expect("it");
    let (said, fine) = grade(&[&folder.to_string_lossy()]);
    fs::remove_dir_all(&folder).expect("it was made");
    assert!(fine, "{said}");
    let lines: Vec<&str> = said.lines().collect();
    assert_eq!(lines[0], "Two masters down at once: 1 of 3 solved");
    let begins =
        |line: &str, words: &[&str]| line.split_whitespace().zip(words).all(|(a, b)| a == *b);
    assert!(begins(lines[3], &["Ada", "solved", "start", "7001"]), "{said}");
    assert!(begins(lines[4], &["Bob", "not", "yet", "nothing"]), "{said}");
    assert!(begins(lines[5], &["eve.txt", "refused", "It", "is", "incomplete"]), "{said}");
}

#[test]
fn a_wrong_order_is_told_in_a_sentence() {
    assert_eq!(
        grade(&[]),
        (
            "slotlab: grade needs hand-ins: a folder, a file or a link (slotlab grade --help)\n"
                .into(),
            false
        )
    );
    let nowhere = "slotlab: /nowhere: there is no such file or folder\n";
    assert_eq!(grade(&["/nowhere"]), (nowhere.into(), false));
}

/// Runs `slotlab grade` in a folder outside the repository that holds these files; stdout and stderr.
fn grade_in(test: &str, files: &[(&str, Vec<u8>)], words: &[&str]) -> (String, String) {
    grade_with_status(0, test, files, words)
}

fn grade_with_status(
    status: i32,
    test: &str,
    files: &[(&str, Vec<u8>)],
    words: &[&str],
) -> (String, String) {
    let folder: PathBuf =
        std::env::temp_dir().join(format!("slotlab-{test}-{}", std::process::id()));
    for (path, bytes) in files {
        let path = folder.join(path);
        fs::create_dir_all(path.parent().expect("a folder")).expect("it is made");
        fs::write(path, bytes).expect("it is written");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    let run = command.arg("grade").args(words).current_dir(&folder).output().expect("it runs");
    fs::remove_dir_all(&folder).expect("it was made");
    let [out, err] = [run.stdout, run.stderr].map(|it| String::from_utf8(it).expect("UTF-8"));
    assert_eq!(run.status.code(), Some(status), "{err}");
    (out, err)
}

const OWN: &str = "---\ntitle: Restart\n---\n```begin\nkill 7001\n```\n## Restart\n\
    ```check\n- It runs => role(\"7001\") != gone\n```\n";

/// A hand-in for `two-masters` and [`OWN`], with each solved or not.
fn set(name: &str, solves: [bool; 2]) -> String {
    let start = |solves: bool| solves.then_some(Action::Start(ContainerIx(0)));
    let mut first = HandIn::read(&hand_in(name, start(solves[0]))).expect("it is one");
    // Give each student's action its own microsecond.
    let at = 10_000_000 + first.seed % 100_000;
    first.parts[0].actions.iter_mut().for_each(|act| act.0 = at);
    let exercise = parse_exercise(OWN).expect("it is one").digest;
    let acts = start(solves[1]).into_iter().map(|act| (at, act)).collect();
    let works = vec![PartWork { actions: acts, at: 12_000_000, ..PartWork::default() }];
    let second = HandIn { seed: seed_of(name, &exercise), exercise, parts: works, ..first.clone() };
    Submission::new("Week 1", vec![first, second]).to_text()
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn an_assignment_from_folders_zips_and_mail_becomes_one_gradebook_anywhere() {
    let (ada, cy) = (set("Ada", [true, true]), set("Cy", [false, true]));
    let quoted: Vec<_> = cy.as_bytes().chunks(72).map(String::from_utf8_lossy).collect();
    let zipped = zip(&[("Bob/hand-in.txt".to_owned(), utf16(&set("Bob", [true, false])))]);
    let files = [
        ("in/Ada/hand-in.txt", ada.clone().into_bytes()),
        ("in/again.txt", ada.replace('=', "%3D").into_bytes()),
        ("in/lms.zip", zipped),
        ("in/mail.txt", format!("> {}\r\n> Cy\r\n", quoted.join("\r\n> ")).into_bytes()),
        ("in/photo.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\x01".to_vec()),
        ("roster.txt", utf16("Name\r\nAda\r\nBob\r\nCy\r\nDee\r\n")),
    ];
    let handouts = vec![Handout::BuiltIn("two-masters".into()), Handout::File(OWN.into())];
    let link = Assignment::new("Week 1", handouts).to_link();
    let words = ["in", "--exercise", &link, "--roster", "roster.txt", "--csv"];
    let (csv, account) = grade_in("set", &files, &words);
    assert_eq!(
        csv.replace('"', "").lines().collect::<Vec<_>>(),
        [
            "\u{feff}Student,Two masters down at once,Restart,Average,For you to judge",
            "Ada,100,100,100,",
            "Bob,100,0,50,",
            "Cy,0,100,50,",
            "Dee,,,0,Nothing handed in.",
        ]
    );
    assert!(account.starts_with("5 files: 3 graded, 1 duplicate, 1 unreadable\n"), "{account}");
    assert!(account.contains("roster.txt is not UTF-8, and was read as UTF-16LE."), "{account}");
    assert!(account.contains("again.txt: ") && account.contains("photo.png: "), "{account}");
}

#[test]
fn hand_ins_name_their_exercises_and_a_missing_one_is_reported() {
    let ada = ("ada.txt", set("Ada", [true, false]).into_bytes());
    let (table, _) = grade_with_status(1, "unknown", std::slice::from_ref(&ada), &["."]);
    assert!(table.lines().any(|it| it.starts_with("Ada") && it.ends_with("not graded")), "{table}");
    assert!(table.contains("1 file: 1 with an unknown exercise"), "{table}");
    let (csv, _) = grade_in("known", &[ada, ("own.md", utf16(OWN))], &[".", "--csv"]);
    assert!(csv.contains(r#""Ada","100","0","50""#), "{csv}");
}

#[test]
fn one_exercise_keeps_its_columns_and_gains_a_score() {
    let files = [("ada.txt", set("Ada", [true, false]).into_bytes())];
    let (csv, _) = grade_in("one", &files, &[".", "--exercise", "two-masters", "--csv"]);
    let lines: Vec<&str> = csv.lines().collect();
    assert!(lines[0].ends_with(r#""For you to judge","Exercise","Score""#), "{csv}");
    assert!(lines[1].contains(r#","0:00:00","#) && lines[1].ends_with(r#","100""#), "{csv}");
}

#[test]
fn the_course_is_graded_by_its_steps_and_not_by_whole_lessons() {
    let file = Path::new(&lesson()).with_file_name("ask.md");
    let digest =
        parse_exercise(&fs::read_to_string(file).expect("the lesson")).expect("it is one").digest;
    let hand_in = |name: &str, exercise: String| {
        HandIn { seed: seed_of(name, &exercise), name: name.into(), exercise, ..HandIn::default() }
            .to_text()
    };
    let run = Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .args(["grade", "--exercise", "course", "--csv"])
        .args([hand_in("Ada", format!("{digest}--1-2")), hand_in("Bob", digest)])
        .output()
        .expect("it runs");
    let table = String::from_utf8(run.stdout).expect("UTF-8");
    let [header, row] = table.lines().collect::<Vec<_>>()[..] else { panic!("{table}") };
    assert!(
        header.contains("4.2 ") && !header.contains("4.1 "),
        "predictions have no column: {header}"
    );
    assert!(row.contains("Ada") && row.contains(r#","0","#), "{row}");
}

#[test]
fn a_roster_comes_back_with_scores_once_its_columns_are_clear() {
    let files = [
        ("in/a.txt", set("Dee 20260004", [true, false]).into_bytes()),
        ("in/own.md", OWN.into()),
        ("a.xlsx", include_bytes!("../../../crates/app/tests/page/rosters/korean.xlsx").to_vec()),
        ("b.csv", "Name;Student ID;ID number\nDelta;7;20260004".into()),
    ];
    let run = |status, words: &str| {
        grade_with_status(status, "upload", &files, &words.split(' ').collect::<Vec<_>>())
    };
    let (csv, report) = run(0, "in --upload --roster a.xlsx");
    assert!(
        csv.contains(",20260004,\"Four, Delta\",,50") && report.contains("3 students"),
        "{csv}{report}"
    );
    let (_, error) = run(1, "in --roster b.csv");
    assert!(error.contains("“ID number” (column 3)") && error.contains("--column"), "{error}");
    let (csv, _) = run(0, "in --upload --roster b.csv --column id=3 --points 10");
    assert!(csv.contains("Delta;7;20260004;5"), "{csv}");
    let (csv, error) = run(1, "in/a.txt --upload --roster a.xlsx");
    assert!(csv.is_empty() && error.contains("Unknown exercise"), "{error}");
}

#[test]
fn wrong_answers_and_feedback_links_are_printed() {
    let files = [
        ("in/a.txt", include_bytes!("../../../tests/stored/b53bc98d/handins.txt").to_vec()),
        ("in/b.txt", include_bytes!("../../../tests/stored/b53bc98d/assignment.txt").to_vec()),
        ("r.csv", include_bytes!("../../../crates/app/tests/page/rosters/moodle.csv").to_vec()),
    ];
    let run = |status, words: &str| {
        grade_with_status(status, "feedback", &files, &words.split(' ').collect::<Vec<_>>())
    };
    let (list, _) = run(0, "in --wrong-answers");
    assert!(
        list.contains("4 of 5 students: The slot of user:1")
            && list.contains("Part 1: Two similar names"),
        "{list}"
    );
    assert!(run(0, "in --wrong-answers --csv").0.contains(r#""4","5","From a key to its slot""#));
    // Beta Two has no hand-in, and so no link.
    for (option, links) in [("--feedback", 5), ("--upload --match *=", 4)] {
        let (csv, _) = run(
            0,
            &format!("in --roster r.csv {option} --site https://example.org/lab/#exercise=moved"),
        );
        assert_eq!(csv.matches("https://example.org/lab/#feedback=1.").count(), links, "{csv}");
    }
    assert!(run(1, "in/a.txt --feedback --site https://example.org/").1.contains("is missing"));
    assert!(run(1, "in --feedback").1.contains("--site"));
    assert!(run(1, "in --feedback --site lab").1.contains("expected an address"));
}

#[test]
fn nothing_is_uploaded_if_an_assignment_cannot_be_read_whole() {
    let link = |second: &str| {
        Assignment::new(
            "Week",
            ["two-masters", second].map(|it| Handout::BuiltIn(it.into())).into(),
        )
        .to_link()
    };
    for assignment in [&link("newer-lesson"), &link("hashing")[..60]] {
        let files = [
            ("in/a.txt", hand_in("Ada", None).into_bytes()),
            ("in/week.txt", assignment.into()),
            ("r.txt", "Ada".into()),
        ];
        let (csv, error) =
            grade_with_status(1, "whole", &files, &["in", "--roster", "r.txt", "--upload"]);
        assert!(csv.is_empty() && error.contains("week.txt"), "{error}");
    }
}

#[test]
fn work_outside_an_assignment_is_noted_when_the_assignment_is_selected() {
    let file = include_str!("../../../crates/app/tests/page/samples/individual.md");
    let mut assignment = Assignment::new("Week", vec![Handout::File(file.into())]);
    assignment.id = 77;
    let files =
        [("a.txt", include_bytes!("../../../crates/app/tests/page/samples/handin-3.txt").to_vec())];
    let (table, _) =
        grade_in("outside", &files, &["a.txt", "--gradebook", "--exercise", &assignment.to_link()]);
    assert!(table.contains("outside the assignment"), "{table}");
}

#[test]
fn a_selected_assignment_gets_a_column_of_its_own() {
    let link = Assignment::new("Week 2", vec![Handout::BuiltIn("two-masters".into())]).to_link();
    let files =
        [("a.txt", hand_in("Ada", None).into_bytes()), ("r.csv", "Name,Slotlab\nAda,100".into())];
    let (csv, _) =
        grade_in("weeks", &files, &["a.txt", "--exercise", &link, "--roster", "r.csv", "--upload"]);
    assert!(csv.contains("Slotlab,Week 2") && csv.contains("Ada,100,0"), "{csv}");
}
