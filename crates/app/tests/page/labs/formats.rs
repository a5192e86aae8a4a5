//! Stored formats: newer data is reported as newer, and invisible differences in a file do no harm.

use crate::browser::Browser;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{Handout, parse_exercise};
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::link::{pack, pack_version};
use slotlab_engine::timeline::{Recording, RecordingError};
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, PageMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::lab_store::LabListing;
use std::path::Path;

const RECORDING: &str = include_str!("../../../../../tests/stored/741d0831/recording-page.json");
const OWN: &str = include_str!("../../../../../tests/stored/741d0831/own-exercise.md");
const SMALL: &str = "---\ntitle: One\nseed: 4\n---\n\n## Part\n\nDo it.\n\n```check\n- Two are left => masters == 2\n```\n";

fn list(session: &mut Session) -> LabListing {
    session.labs.is_list_open = true;
    view::of(session).labs.list.expect("it is open")
}

/// Why the exercise in a link or a file cannot be opened.
fn exercise_error(text: &str) -> String {
    let Some(Handout::File(file)) = Handout::read(text) else { panic!("no file: {text}") };
    let error = parse_exercise(&file).expect_err("it is refused");
    assert!(error.description(Lang::Ko).contains(' '), "it has a Korean text");
    error.to_string()
}

#[test]
fn a_newer_recording_is_refused_whether_or_not_it_parses() {
    let has_sample = |version: &u32| {
        Path::new(&format!("../../tests/samples/recording-{version}.json")).exists()
    };
    let next = (2..).find(|it| !has_sample(it)).expect("a version");
    let newer = Err(RecordingError::NewerVersion { version: next.to_string() });
    let with = |fields: &str| RECORDING.replacen('{', &format!("{{{fields},"), 1);
    let json = with(&format!(r#""version":{next},"profile":"valkey""#));
    assert_eq!(Recording::read(&json), newer);
    assert_eq!(Recording::read(&format!("#run={}", pack(&json))), newer);
    assert_eq!(Recording::read(&json.replace("OpenClient", "Teleport")), newer);
    assert_eq!(Recording::read(&with(r#""version":1"#)), Recording::read(RECORDING));
    assert!(matches!(
        Recording::read(&format!(r#"{{"version":{next}}}"#)),
        Err(RecordingError::NotARecording(_))
    ));
    assert_eq!(Recording::read("#run=0.abc"), Err(RecordingError::Damaged));
}

#[test]
fn a_newer_exercise_is_reported_as_newer() {
    for (text, line) in [
        (format!("https://x.org/#exercise={}.", pack_version(2, SMALL)), 1),
        (SMALL.replace("seed: 4", "profile: valkey\nversion: 2"), 4),
        (SMALL.replace("seed: 4", "run: #run=9.abc"), 3),
    ] {
        let error = exercise_error(&text);
        assert!(error.starts_with(&format!("line {line}: it was made by a newer")), "{error}");
    }
    assert!(exercise_error("#exercise=1.abc").contains("empty or incomplete"));
    assert!(exercise_error(&SMALL.replace("seed: 4", "version: x")).contains("must be a number"));
    let huge = Handout::File("-".repeat(400_001)).to_link();
    assert!(exercise_error(&huge).contains("larger than 400 KB"));
}

#[test]
fn a_version_line_does_not_change_the_digest() {
    let digest = |text: &str| parse_exercise(text).map(|lesson| lesson.digest);
    assert_eq!(digest(&SMALL.replace("seed:", "version: 1\nseed:")), digest(SMALL));
}

#[test]
fn invisible_differences_give_the_same_exercise() {
    for clean in [SMALL, OWN] {
        let expected = parse_exercise(clean).expect("it is right");
        for text in [
            clean.replace('\n', "  \n"),
            clean.replace('\n', "\t\u{a0}\r\n"),
            clean.replace(' ', "\u{a0}"),
            clean.replace("\n- ", "\n-\u{202f}"),
            format!("\u{feff}{}", clean.replace(' ', "\u{a0}").replace('\n', " \r\n")),
        ] {
            assert_eq!(parse_exercise(&text).as_ref(), Ok(&expected), "{text:?}");
            let Some(Handout::File(file)) = Handout::read(&text) else { panic!("{text:?}") };
            assert_eq!(parse_exercise(&file).as_ref(), Ok(&expected), "{text:?}");
        }
    }
}

#[test]
fn files_that_opened_before_keep_their_digests() {
    let odd = [SMALL.replace(" == ", "\u{a0}== "), SMALL.replace("## Part", "## ")];
    let digest = |text: &str| parse_exercise(text).expect("it opens").digest;
    assert_eq!(
        [SMALL, OWN, &odd[0], &odd[1]].map(digest),
        ["6b35d4fd", "0f13d5ed", "1e5d85aa", "6b35d4fd"]
    );
}

#[test]
fn a_full_stop_after_a_link_is_no_part_of_it() {
    let known = Some(Handout::BuiltIn("two-masters".into()));
    assert_eq!(Handout::read("Do https://x.org/#exercise=two-masters. Thanks."), known);
    let file = Handout::File(SMALL.into());
    assert_eq!(Handout::read(&format!("Do {}.", file.to_link())), Some(file));
}

#[test]
fn a_file_that_mentions_a_link_is_a_file() {
    let text = SMALL.replace("Do it.", "Do #exercise=moved first.");
    assert_eq!(Handout::read(&text), Some(Handout::File(text)));
}

#[test]
fn a_newer_or_damaged_progress_file_says_so_and_changes_nothing() {
    for (rest, reason) in [
        (r#""version":4,"lessons":{"moved":{"part":1}}"#, "newer Slotlab (format 4)"),
        (r#""version":5"#, "newer Slotlab (format 5)"),
        (r#""lessons":{"moved":7}"#, "damaged"),
    ] {
        let mut browser = Browser::new();
        let mut session = browser.load();
        let files = Files::new().with("p.json", format!(r#"{{"slotlab":"progress",{rest}}}"#));
        browser.send(&mut session, ProjectMessage::Files(FileChange::Import(files)));
        let learn = crate::view::of(&session).learn.map(|it| it.status);
        assert!(learn.unwrap_or_else(|| list(&mut session).storage).contains(reason), "{rest}");
        assert_eq!(session.lessons.progress.of("moved"), None);
    }
}

#[test]
fn a_lab_with_a_newer_part_is_listed_and_never_overwritten() {
    let mut first = Browser::new();
    let mut session = first.load();
    for msg in [
        Message::Console(ConsoleMessage::RunLine("set a 1".into())),
        Message::Undo(UndoMessage::Undo),
        Message::Browser(BrowserMessage::Leave),
    ] {
        first.send(&mut session, msg);
    }
    let saved = first.always.iter().find(|(key, _)| key.starts_with("saved.lab."));
    let (key, value) = saved.expect("it is saved");
    for part in [r#""past":""#, r#""lanes":""#, "#run="] {
        let newer = value.replace(&format!("{part}1."), &format!("{part}7."));
        assert_ne!(&newer, value, "it has {part}");
        let mut browser = first.window();
        browser.always.insert(key.clone(), newer.clone());
        let mut session = browser.load();
        browser.settle(&mut session);
        browser.send(&mut session, ConsoleMessage::RunLine("set a 2".into()));
        browser.send(&mut session, BrowserMessage::Leave);
        assert_eq!(browser.always.get(key), Some(&newer), "{part}");
        let unreadable = list(&mut session).unreadable;
        assert!(unreadable[0].1.contains("format 7"), "{unreadable:?}");
    }
}

#[test]
fn a_run_too_long_to_save_says_so_until_its_lab_is_deleted() {
    let base = Recording::read(RECORDING).expect("it is right");
    let long = Recording { actions: vec![(0, Action::Heal); 20_001], at: 1, ..base };
    let mut browser = Browser::new();
    let mut session = browser.load_at(Some(long.to_link()));
    browser.settle(&mut session);
    let lab = session.labs.open().lab;
    assert!(view::of(&session).labs.unsaved);
    browser.send(&mut session, ProjectMessage::OpenLab("three-masters".into()));
    assert!(list(&mut session).storage.contains("actions is not saved"));
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Delete(lab)));
    assert!(!view::of(&session).labs.unsaved);
}

#[test]
fn a_link_too_long_for_some_chats_is_given_with_a_warning() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let mut rng = Rng::new(Seed(1), 1);
    let noise: String = (0..1000).map(|_| format!("{:04x}", rng.below(65_536))).collect();
    browser.send(&mut session, ConsoleMessage::RunLine(format!("set a {noise}")));
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Share)));
    let share = view::of(&session).share.expect("it is open");
    assert!(share.link.is_some() && share.note.contains("only 2000"), "{}", share.note);
}
