//! Runs and hand-ins that released builds wrote give the results that those builds gave.

use slotlab_engine::timeline::link::pack;
use std::fs;
use std::path::Path;
use std::process::Command;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

fn slotlab(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    let output = command.args(arguments).current_dir(ROOT).output().expect("it starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(ROOT).join(path)).expect("a sample")
}

#[test]
fn released_runs_keep_their_fingerprints() {
    let first = read("tests/stored/1f724b2/run-1.expected");
    for (file, fingerprint) in [
        ("1f724b2/run-1.json", first.trim()),
        ("1f724b2/run-1.link", first.trim()),
        ("../samples/run-2.txt", "7432491437f0755b"),
        ("741d0831/run-processes.txt", "a0d9270f4db10a0c"),
        ("741d0831/run-network.txt", "cc063ac4be92d197"),
        ("741d0831/run-page.txt", "e79ace6e1c47fa39"),
        ("741d0831/run-compose.txt", "e5a3e8d2db499219"),
        ("741d0831/recording-page.json", "f53b8a55a4a72d2f"),
        ("741d0831/recording-serve.json", "7ee1b1b7ec0b6de3"),
    ] {
        let printed = slotlab(&["replay", &format!("tests/stored/{file}")]);
        assert!(printed.trim_end().ends_with(fingerprint), "{file}: {printed}");
    }
}

#[test]
fn released_runs_print_their_expected_lines() {
    for file in [
        "b53bc98d/builder.link",
        "b53bc98d/recording-valkey.json",
        "b53bc98d/recording-what-if.json",
        "b53bc98d/run-redis-7.0.link",
        "b53bc98d/run-redis-8.8.link",
        "b53bc98d/run-valkey-9.1.link",
        "b53bc98d/what-if.link",
        "c3ae1202/recording-client.json",
        "c3ae1202/recording-pinned.json",
        "c3ae1202/run-client.link",
        "c3ae1202/run-valkey-new-address.link",
        "3257ff94/recording-article.json",
        "3257ff94/recording-broken-link.json",
        "3257ff94/recording-keys-traffic.json",
        "3257ff94/recording-nearby-client.json",
        "3257ff94/run-article.link",
        "3257ff94/run-broken-link.link",
        "3257ff94/run-keys-traffic.link",
        "3257ff94/run-nearby-client.link",
        "d2e998d6/recording-article.json",
        "d2e998d6/recording-pins-remove-drag.json",
        "d2e998d6/run-article.link",
        "d2e998d6/run-pins-remove-drag.link",
        "e68c1992/recording-article.json",
        "e68c1992/recording-faults.json",
        "e68c1992/recording-page.json",
        "e68c1992/recording-rare.json",
        "e68c1992/recording-rehearsal.json",
        "e68c1992/run-article.link",
        "e68c1992/run-faults.link",
        "e68c1992/run-page.link",
        "e68c1992/run-rare.link",
        "e68c1992/run-rehearsal.link",
    ] {
        let path = format!("tests/stored/{file}");
        let (stem, _) = path.rsplit_once('.').expect("an extension");
        let printed = slotlab(&["replay", &path]);
        assert!(printed.ends_with(&read(&format!("{stem}.expected"))), "{file}: {printed}");
    }
}

/// The wording of the notes in the last column may change, but not who has one.
fn scores(csv: &str) -> Vec<(&str, bool)> {
    let rows = csv.lines().map(|row| row.rsplit_once("\",\"").expect("columns"));
    rows.map(|(scores, note)| (scores, note != "\"")).collect()
}

#[test]
fn a_released_class_keeps_its_scores() {
    let path = |name| format!("tests/stored/b53bc98d/{name}");
    let [hand_ins, assignment, roster] = ["handins.txt", "assignment.txt", "roster.csv"].map(path);
    for (options, expected) in [(&[][..], "handins.csv"), (&["--roster", &roster], "gradebook.csv")]
    {
        let table = slotlab(&[&["grade", &hand_ins, &assignment, "--csv"], options].concat());
        // That release did not report the two solutions that "=1+1" opened.
        let opened =
            "From a key to its slot: Solution opened. Who gets which slots?: Solution opened.";
        assert!(table.lines().any(|row| row.contains("=1+1") && row.contains(opened)), "{table}");
        assert_eq!(scores(&table.replacen(opened, "", 1)), scores(&read(&path(expected))));
    }
}

#[test]
fn released_individual_exercises_and_the_course_keep_their_scores() {
    let path = |name: &str| format!("tests/stored/c3ae1202/{name}");
    let grade = |hand_ins, assignment, option| {
        slotlab(&["grade", &path(hand_ins), &path(assignment), "--csv", option])
    };
    for (hand_ins, assignment, expected) in [
        ("handins.txt", "assignment.txt", "handins.csv"),
        ("course-handin.txt", "course-assignment.txt", "course-handin.csv"),
    ] {
        assert_eq!(
            scores(&grade(hand_ins, assignment, "--gradebook")),
            scores(&read(&path(expected)))
        );
    }
    assert_eq!(
        scores(&slotlab(&["grade", "--exercise", "course", &path("course-handin.txt"), "--csv"])),
        scores(&read(&path("course-handin.csv"))),
        "the hand-ins choose the course's edition"
    );
    assert_eq!(
        grade("handins.txt", "assignment.txt", "--wrong-answers"),
        read(&path("wrong-answers.csv"))
    );
    assert!(
        slotlab(&["grade", &path("scorm-suspend-data.txt"), "--csv"])
            .contains(r#""One, Alpha","50""#)
    );
}

#[test]
fn released_points_and_challenges_keep_their_scores() {
    ["3257ff94", "d2e998d6"].into_iter().for_each(assert_points_and_challenges);
}

fn assert_points_and_challenges(release: &str) {
    let path = |name: &str, extension| format!("tests/stored/{release}/{name}.{extension}");
    let grade = |work, assignment, option| {
        slotlab(&["grade", &path(work, "txt"), &path(assignment, "txt"), "--csv", option])
    };
    for (work, assignment) in [
        ("handins", "assignment"),
        ("challenges-handin", "challenges-assignment"),
        ("scorm-suspend-data", "challenges-assignment"),
        ("course-handin", "course-assignment"),
    ] {
        let graded = grade(work, assignment, "--gradebook");
        let released = read(&path(work, "csv"));
        let mut expected = scores(&released);
        // That release also had a note with each challenge's score.
        expected[1].1 &= (release, assignment) != ("3257ff94", "challenges-assignment");
        assert_eq!(scores(&graded), expected, "{release}/{work}");
    }
    assert_eq!(
        grade("handins", "assignment", "--wrong-answers"),
        read(&path("wrong-answers", "csv"))
    );
}

#[test]
fn released_hand_ins_keep_their_grades() {
    for (name, exercise) in [
        ("two-masters-korean", "two-masters"),
        ("two-masters-unsolved", "two-masters"),
        ("crossslot", "crossslot"),
        ("own", "tests/stored/741d0831/own-exercise.md"),
    ] {
        let path = format!("tests/stored/741d0831/handin-{name}");
        let table = slotlab(&["grade", &format!("{path}.txt"), "--exercise", exercise, "--csv"]);
        let released = read(&format!("{path}.csv"));
        assert_eq!(table.lines().count(), released.lines().count(), "{name}");
        for (line, released) in table.lines().zip(released.lines()) {
            // The samples write times as m:ss, and end before the Exercise and Score columns.
            let line = line.replace("\"0:00:", "\"0:").replace("\"0:01:", "\"1:");
            assert!(line.starts_with(&format!("{released},")), "{line}\n{released}");
        }
    }
}

#[test]
fn a_replay_that_reaches_another_fingerprint_fails_and_names_both() {
    let json = read("tests/stored/741d0831/recording-page.json");
    let link = format!("#run={}", pack(&json.replace("17670869663357545775", "255")));
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    let output = command.args(["replay", &link]).output().expect("it starts");
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && output.stdout.ends_with(b"f53b8a55a4a72d2f\n"));
    assert!(error.contains("f53b8a55a4a72d2f, but 00000000000000ff was recorded"), "{error}");
}
