//! Committed samples of the stored formats keep opening. `crates/cli/tests/stored.rs` checks their grades.

use crate::browser::Browser;
use crate::classroom::hand_ins::student;
use crate::labs::stored;
use crate::tab::Tab;
use crate::view;
use serde_json::Value;
use slotlab_app::formats::{Assignment, HandIn, Handout, parse_exercise};
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_common::model::ContainerIx;
use slotlab_common::model::action::ScriptMode;
use slotlab_common::model::application::{ApplicationSpec, ClientChoice};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, Place};
use slotlab_engine::timeline::Recording;
use slotlab_engine::timeline::link::unpack;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Dialog;
use std::fs;
use std::path::PathBuf;

/// A sample whose fingerprint does not match its actions. It must open and report the mismatch.
const WITH_A_WRONG_RESULT: &str = "recording-3.json";

const C3AE1202_TESTS: [&str; 3] = [
    include_str!("../learning/course/stored.rs"),
    include_str!("../learning/course/rearranged.rs"),
    include_str!("../lessons/resume.rs"),
];

fn files_in(folder: impl Into<PathBuf>) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder.into()).expect("a folder");
    let paths = entries.map(|entry| entry.expect("an entry").path());
    paths.flat_map(|path| if path.is_dir() { files_in(path) } else { vec![path] }).collect()
}

fn digest(handout: Option<Handout>) -> String {
    let Some(Handout::File(text)) = handout else { panic!("it carries no file") };
    parse_exercise(&text).expect("it opens").digest
}

fn check_run(name: &str, text: &str) {
    let has_fingerprint = Recording::read(text).expect(name).fingerprint.is_some();
    let mut browser = Browser::new();
    let mut session = browser.load_at(Some(text.into()));
    browser.settle(&mut session);
    let is_same = name != WITH_A_WRONG_RESULT;
    assert_eq!(
        session.sharing.shared_run.expect(name).matches_fingerprint,
        has_fingerprint.then_some(is_same),
        "{name}"
    );
}

/// Checks that a hand-in parses, whether or not it is within the grading limits.
fn check_hand_in(name: &str, text: &str) {
    let (_, packed) = text.split_once("handin=").expect(name);
    let hand: HandIn = serde_json::from_slice(&unpack(packed).expect(name)).expect(name);
    assert!(!hand.name.is_empty() && !hand.parts.is_empty(), "{name}");
}

fn check_progress(text: &str) {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(
        &mut session,
        ProjectMessage::Files(FileChange::Import(Files::new().with("p.json", text))),
    );
    let progress = browser.reload(session).lessons.progress;
    assert!(progress.of("crossslot").is_some_and(|lesson| lesson.done));
    assert_eq!(progress.of("moved").map(|lesson| (lesson.part, lesson.part_count)), Some((1, 3)));
}

/// Every saved run plays, and its undo history and branches are read.
fn check_storage() {
    let mut browser = crate::labs::storage::released();
    let mut session = browser.load();
    let labs: Vec<_> = session.labs.used_labs().iter().map(|(id, _)| *id).collect();
    assert_eq!(labs.len(), 2);
    for lab in labs {
        browser.send(&mut session, Message::LabStore(LabStoreMessage::Open(lab)));
        browser.settle(&mut session);
        assert!(session.opening.is_none() && session.labs.open().lab == lab);
        assert!(view::of(&session).undo.undo.is_some(), "it has its undo history");
    }
}

#[test]
fn every_sample_opens() {
    for path in ["../../tests/stored", "../../tests/samples"].into_iter().flat_map(files_in) {
        let name = &*path.file_name().expect("a name").to_string_lossy();
        let text = &fs::read_to_string(&path).expect(name);
        match (name.split(['-', '.']).next(), name.rsplit('.').next()) {
            // Descriptions, expected results, and what the next test reads.
            (Some("README" | "actions" | "expected"), _) | (_, Some("csv" | "expected")) => {}
            _ if path.starts_with(stored::FOLDER) => {
                assert!(stored::FILES.split(' ').any(|it| it == name), "no test opens {name}");
            }
            _ if path.starts_with("../../tests/stored/c3ae1202") => {
                assert!(C3AE1202_TESTS.iter().any(|it| it.contains(name)), "no test opens {name}");
            }
            _ if name == "scorm-local-copy.json" => {
                assert!(include_str!("../../../../../tests/browser/scorm-score.mjs").contains(name))
            }
            _ if ["3257ff94", "d2e998d6"]
                .iter()
                .any(|it| path.starts_with(format!("../../tests/stored/{it}"))) =>
            {
                let tests = include_str!("../learning/course/stored_files.rs");
                assert!(tests.contains(&format!("{name:?}")), "no test opens {name}");
            }
            (Some("run" | "recording"), _) => check_run(name, text),
            _ if path.starts_with("../../tests/stored/e68c1992") => {
                assert!(include_str!("stored_undo.rs").contains(name), "no test opens {name}");
            }
            (Some("handin"), _) => check_hand_in(name, text),
            (Some("own"), _) => assert_eq!(digest(Handout::read(text)), "0f13d5ed", "{name}"),
            (Some("exercise"), _) => {
                assert_eq!(digest(Handout::read(text)), "a65ba01f", "{name}")
            }
            (Some("assignment"), _) => {
                let mut set = Assignment::read(text).expect(name).expect(name);
                assert_eq!(digest(set.exercises.pop()), "a65ba01f");
            }
            (Some("progress"), _) => check_progress(text),
            (Some("challenge"), _) => {
                assert!(include_str!("../learning/challenge_list.rs").contains(name))
            }
            (Some("presentation"), _) => {
                assert!(include_str!("../lessons/presented/classes.rs").contains(name))
            }
            (Some("scorm"), _) => {
                let tests = [
                    include_str!("../lessons/resume/assignments.rs"),
                    include_str!("../lessons/resume/attempts.rs"),
                ];
                assert!(tests.iter().any(|it| it.contains(name)), "no test opens {name}");
            }
            (Some("storage"), _) => check_storage(),
            _ => panic!("no test opens {}", path.display()),
        }
    }
}

/// The name and text of each sample whose name matches.
fn samples(matches: impl Fn(&str) -> bool) -> Vec<(String, String)> {
    let paths = ["../../tests/stored", "../../tests/samples"].into_iter().flat_map(files_in);
    let read = |path: PathBuf| {
        let name = path.file_name()?.to_str().filter(|name| matches(name))?;
        Some((name.to_owned(), fs::read_to_string(&path).expect(name)))
    };
    let found: Vec<_> = paths.filter_map(read).collect();
    assert!(!found.is_empty(), "no sample matches");
    found
}

#[test]
fn every_recording_opens_as_a_file_and_says_whether_it_is_the_same() {
    let is_run = |name: &str| name.starts_with("run-") || name.starts_with("recording-");
    for (name, text) in samples(|name| is_run(name) && name.ends_with(".json")) {
        let mut tab = Tab::new();
        tab.send(ProjectMessage::Files(FileChange::Import(Files::new().with(&name, text))));
        tab.browser.settle(&mut tab.session);
        tab.session.page.show_panels(&["files".into()]);
        let verdict = if name == WITH_A_WRONG_RESULT {
            "this version reaches a different state."
        } else {
            "This is the recorded moment, bit for bit."
        };
        assert!(format!("{:?}", tab.view()).contains(verdict), "{name}");
    }
}

#[test]
fn every_exercise_link_can_be_started() {
    for (name, link) in samples(|name| name.contains("exercise") && name.ends_with(".txt")) {
        let (_, session) = student(link.trim(), "Ada", Lang::En);
        let shown = format!("{:?}", view::of(&session).lesson_part);
        assert!(
            ["7001 runs again", "Store it", "Cool a master", "Make room on a master"]
                .iter()
                .any(|it| shown.contains(it)),
            "{name}"
        );
    }
}

#[test]
fn every_hand_in_is_listed_with_its_student() {
    let exercise =
        fs::read_to_string("../../tests/stored/741d0831/own-exercise.txt").expect("a link");
    for (name, text) in samples(|name| name.starts_with("handin-") && name.ends_with(".txt")) {
        let student = match name.as_str() {
            "handin-two-masters-korean.txt" => "학생 나",
            "handin-two-masters-unsolved.txt" => "=1+1",
            "handin-crossslot.txt" => "Student A",
            "handin-crossslot-long.txt" => "<b>Kim</b>",
            "handin-own.txt" => "Student C",
            _ => panic!("{name} has no student in this test"),
        };
        let mut tab = Tab::new();
        tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        tab.send(Message::Classroom(ClassroomMessage::ImportText(exercise.clone())));
        tab.send(Message::Classroom(ClassroomMessage::ImportText(text)));
        while tab.session.classroom.is_busy() {
            tab.send(Message::Frame { elapsed: 0 });
        }
        assert!(
            tab.view().classroom.expect("it is open").gradebook.csv.contains(student),
            "{name}"
        );
    }
}

#[test]
fn every_action_keeps_its_stored_form() {
    let text = include_str!("../../../../../tests/samples/actions.json");
    let actions: Vec<Action> = serde_json::from_str(text).expect("no name has changed");
    let stored: Value = serde_json::from_str(text).expect("JSON");
    assert_eq!(serde_json::to_value(&actions).expect("JSON"), stored);

    // Serde's error lists all variants, so a new one needs a sample too.
    let error = serde_json::from_str::<Action>(r#""?""#).expect_err("no action").to_string();
    let variants: Vec<&str> = error.split('`').skip(3).step_by(2).collect();
    assert!(33 <= variants.len(), "{error}");
    for variant in variants {
        let has_sample = |action: &Value| action == variant || action.get(variant).is_some();
        assert!(
            stored.as_array().expect("a list").iter().any(has_sample),
            "tests/samples/actions.json has no {variant}"
        );
    }
}

#[test]
fn every_stored_action_is_encoded_as_it_was_stored() {
    let mut stored: Vec<Value> =
        serde_json::from_str(include_str!("../../../../../tests/samples/actions.json"))
            .expect("JSON");
    for (name, text) in samples(|name| name.contains("recording") && name.ends_with(".json")) {
        let recording: Value = serde_json::from_str(&text).expect(&name);
        stored.extend(recording["actions"].as_array().expect(&name).iter().map(|it| it[1].clone()));
    }
    let mut kinds = std::collections::BTreeSet::new();
    for json in stored {
        let action: Action = serde_json::from_value(json.clone()).expect("an action");
        kinds.extend(format!("{action:?}").split(['(', ' ']).next().map(str::to_owned));
        assert_eq!(serde_json::to_value(&action).expect("JSON"), json);
    }
    for kind in ["NewAddress", "Script", "AddKeys", "SetTraffic", "Pin", "StartApplication"] {
        assert!(kinds.contains(kind), "no sample has {kind}");
    }
}

#[test]
fn an_action_without_a_sample_is_decoded_as_it_was_encoded() {
    let at = Place::Host;
    let script = |mode| Action::Script { at, line: "echo 1".into(), mode };
    let copy = |text: Option<&str>, is_mounted| {
        let files = vec![("/a".into(), text.map(str::to_owned))];
        Action::CopyFiles { at, files, is_mounted }
    };
    let scripts = [ScriptMode::Terminal, ScriptMode::Job, ScriptMode::Procedure].map(script);
    let copies =
        [copy(None, true), copy(None, false), copy(Some(""), true), copy(Some("b"), false)];
    let invalid = |has_terminal, stdin| Action::InvalidScript {
        at,
        args: vec!["a".into(), "b".into()],
        has_terminal,
        stdin,
    };
    let counted = |timeout| {
        let spec = ApplicationSpec::new(ClientChoice::BuiltIn { timeout }, vec![ContainerIx(0)]);
        ApplicationSpec { count: Some(1), ..spec }.start(at)
    };
    let applications = [Millis(500), Millis(1500), Millis(2000)].map(counted);
    let others = [Action::CancelAddKeys, invalid(true, None), invalid(false, Some("c".into()))];
    for action in scripts.into_iter().chain(copies).chain(applications).chain(others) {
        let json = serde_json::to_string(&action).expect("JSON");
        assert_eq!(serde_json::from_str::<Action>(&json).expect(&json), action);
    }
}
