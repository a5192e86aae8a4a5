//! Tests links that name a built-in lab by its revision: they must be short, and must keep opening in later versions.

use crate::browser::Browser;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{Assignment, Handout, parse_exercise};
use slotlab_app::labs::sharing::view::qr;
use slotlab_client_tools::compose;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::i18n::Lang;
use slotlab_common::model::{Profile, Spec};
use slotlab_common::primitives::Seed;
use slotlab_engine::script::recording_error;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::link::{URL_PREFIX, pack_version};
use slotlab_engine::timeline::{Recording, RecordingContext, RecordingError};
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::storage::checksum;
use std::fs;

const FOLDER: &str = "../../crates/client-tools/src/recording/revisions";
const PAGE: &str = "https://example.github.io/slotlab/v0.2/";
/// The maximum length of a link, without the page's address.
const MAX_LENGTH: usize = 600;

/// Every revision ever published, with the checksum of its file. Lines are only added.
const PUBLISHED: &[(&str, u32, u64)] = &[
    ("tutorial-6", 1, 4_111_045_875_063_140),
    ("three-hosts", 1, 8_972_441_256_301_324),
    ("bus-port-forgotten", 1, 6_792_903_058_795_353),
    ("by-hand", 1, 662_555_193_338_962),
    ("three-masters", 1, 6_344_419_766_231_697),
    ("three-zones", 1, 3_329_262_173_532_327),
];

fn link_to(name: &str, revision: u32) -> String {
    let json = format!(r#"{{"lab":["{name}",{revision}],"seed":1,"actions":[],"at":0}}"#);
    format!("{URL_PREFIX}{}", pack_version(2, &json))
}

#[test]
fn published_revisions_are_unchanged_and_open() {
    for &(name, revision, sum) in PUBLISHED {
        let json = fs::read_to_string(format!("{FOLDER}/{name}.{revision}.json")).expect("a file");
        assert_eq!(checksum(json.trim_end()), sum, "{name}.{revision}: add a revision instead");
        let frozen: Spec = serde_json::from_str(&json).expect("a spec");
        assert_eq!(Recording::read(&link_to(name, revision)).map(|it| it.spec), Ok(frozen));
    }
}

#[test]
fn every_built_in_lab_has_a_published_revision() {
    for (lab, lang) in LABS.iter().flat_map(|lab| Lang::ALL.map(|lang| (lab, lang))) {
        let spec = compose::read(&lab.files_in(lang)).spec.expect("it boots");
        let json = serde_json::to_string(&spec).expect("JSON");
        let recording = Recording::new(spec, Seed(1));
        let is_this = |&(name, revision, _): &(&str, u32, u64)| {
            Recording::read(&link_to(name, revision)).as_ref() == Ok(&recording)
        };
        assert!(
            PUBLISHED.iter().any(is_this),
            "{} changed. Keep its files in {FOLDER}, add this as its next revision there, \
             and list it in PUBLISHED with checksum {}:\n{json}",
            lab.name,
            checksum(&json),
        );
        assert_eq!(Recording::read(&recording.to_short_link()).as_ref(), Ok(&recording));
    }
}

#[test]
fn an_unknown_lab_or_revision_was_made_by_a_newer_slotlab() {
    for (name, revision) in [("tutorial-6", 999), ("valkey-6", 1)] {
        let error = Recording::read(&link_to(name, revision)).expect_err("it is unknown");
        assert_eq!(error, RecordingError::NewerVersion { version: format!("{name}@{revision}") });
        assert!(recording_error(Lang::En, &error).0.contains("made by a newer Slotlab"));
    }
}

/// A built-in lab in which a key was set and the first server killed.
fn short_run(browser: &mut Browser, lab: &str) -> Session {
    let mut session = browser.load();
    session.page.address = PAGE.into();
    browser.send(&mut session, ProjectMessage::OpenLab(lab.into()));
    browser.send(&mut session, ConsoleMessage::RunLine("set hello world".into()));
    browser.wait(&mut session, 1);
    let first = session.run.as_ref().expect("it runs").servers()[0];
    browser.send(&mut session, Message::Act(Action::KillProcess(first)));
    browser.wait(&mut session, 1);
    session
}

#[test]
fn a_short_run_in_any_built_in_lab_has_a_short_link() {
    for lab in LABS {
        let mut browser = Browser::new();
        let mut session = short_run(&mut browser, lab.name);
        browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Share)));
        let link = view::of(&session).share.and_then(|share| share.link).expect("a link");
        assert!(link.len() - PAGE.len() < MAX_LENGTH, "{}: {}", lab.name, link.len());
        assert_eq!(Recording::read(&link).ok(), session.recording());
    }
}

#[test]
fn a_changed_lab_travels_whole_in_version_1() {
    let mut recording = Recording::read(&link_to("tutorial-6", 1)).expect("it is known");
    recording.spec.latency.base_us += 1;
    assert!(recording.to_short_link().starts_with("#run=1."));
    assert_eq!(Recording::read(&recording.to_short_link()), Ok(recording));
}

#[test]
fn a_small_own_exercise_has_a_short_link_and_a_qr_code() {
    let mut browser = Browser::new();
    let mut session = short_run(&mut browser, "tutorial-6");
    let (description, condition) = ("7001 runs again".into(), r#"role("7001") != gone"#.into());
    for step in [
        AuthorMessage::Open,
        AuthorMessage::Title("Bring 7001 back".into()),
        AuthorMessage::Task("7001 is down. Start it again.".into()),
        AuthorMessage::Add(DraftCheck { description, condition, is_invariant: false }),
    ] {
        browser.send(&mut session, Message::Author(step));
    }
    let text = session.exercise_draft.as_ref().expect("a draft").text();
    let digest = parse_exercise(&text).expect("it is right").digest;
    let handout = Handout::File(text);
    let alone = format!("{PAGE}{}", handout.to_link());
    let in_set = format!("{PAGE}{}", Assignment::new("Week 1", vec![handout]).to_link());
    let set = Assignment::read(&in_set).expect("a link").expect("it is right");
    for (link, read) in [(&alone, Handout::read(&alone)), (&in_set, set.exercises.first().cloned())]
    {
        assert!(link.len() - PAGE.len() < MAX_LENGTH && qr::of(link).is_some(), "{}", link.len());
        let Some(Handout::File(text)) = read else { panic!("it carries the file") };
        assert_eq!(parse_exercise(&text).expect("it is right").digest, digest);
    }
}

#[test]
fn a_built_in_lab_on_any_server_version_has_a_short_link_with_its_files() {
    for (lab, lang) in LABS.iter().zip(Lang::ALL.into_iter().cycle()) {
        for profile in Profile::ALL.iter() {
            let files = compose::server_choice::switch(&lab.files_in(lang), *profile);
            let spec = compose::read(&files).spec.expect("it boots");
            let with = |files| Recording {
                context: Some(Box::new(RecordingContext { files, ..RecordingContext::default() })),
                ..Recording::new(spec.clone(), Seed(1))
            };
            let link = with(files.clone()).to_short_link();
            assert!(link.len() < MAX_LENGTH, "{} on {profile}: {}", lab.name, link.len());
            assert_eq!(Recording::read(&link), Ok(with(files.clone())));
            let edited = with(files.with("notes.txt", "mine"));
            assert_eq!(Recording::read(&edited.to_short_link()), Ok(edited));
        }
    }
}

#[test]
fn a_patch_that_gives_no_valid_spec_is_refused() {
    for patch in ["7", r#"{"containers":{"0":{"namespace":99},"x":1}}"#] {
        let lab = format!(r#"{{"lab":["tutorial-6",1],"lang":"en","patch":{patch}}}"#);
        let json = format!(r#"{{"switched":{lab},"seed":1,"actions":[],"at":0}}"#);
        assert!(
            Recording::read(&format!("{URL_PREFIX}{}", pack_version(3, &json))).is_err(),
            "{patch}"
        );
    }
}
