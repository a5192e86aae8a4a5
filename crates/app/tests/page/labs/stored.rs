//! Tests that the files saved by an earlier release, in `tests/stored/b53bc98d`, still open as their README
//! describes.

use crate::browser::Browser;
use crate::classroom::hand_ins::{does, stage};
use crate::tab::{Tab, assert_has};
use slotlab_app::formats::{Assignment, Handout, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_client_tools::compose::Files;
use slotlab_common::primitives::{Reply, Slot};
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, Navigation, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::{Dialog, NarrationPace};
use std::collections::BTreeMap;

pub(crate) const FOLDER: &str = "../../tests/stored/b53bc98d";

/// The files that the tests below open. `crates/cli/tests/stored.rs` compares the expected outputs.
pub(crate) const FILES: &str = "assignment.txt backup.json builder.link handins.txt local-storage.json \
    own-exercise.md recording-valkey.json recording-what-if.json run-redis-7.0.link run-redis-8.8.link \
    run-valkey-9.1.link what-if.link";

fn read(name: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/{name}")).expect(name)
}

/// A browser whose `localStorage` has the entries of this JSON object.
pub(crate) fn with_storage(json: &str) -> Browser {
    let stored: BTreeMap<String, String> = serde_json::from_str(json).expect("JSON");
    let always = stored.into_iter().map(|(key, value)| (key.replacen("slotlab.", "", 1), value));
    Browser { always: always.collect(), ..Browser::new() }
}

fn open(mut browser: Browser, name: &str) -> Tab {
    let mut session = browser.load_at(Some(read(name)));
    browser.settle(&mut session);
    Tab { browser, session }
}

fn open_run(name: &str) -> Tab {
    let tab = open(Browser::new(), name);
    assert_eq!(
        tab.session.sharing.shared_run.as_ref().expect(name).matches_fingerprint,
        Some(true),
        "{name}"
    );
    tab
}

#[track_caller]
pub(crate) fn assert_value(tab: &Tab, key: &str, value: &'static str) {
    let mut world = tab.world().clone();
    let client =
        world.open(world.availability().of(Slot::of(key.as_bytes())).owner.expect("an owner"));
    assert_eq!(world.call(client, &*format!("GET {key}")), Some(Reply::bulk(value)));
}

#[test]
fn runs_have_their_keys_and_slot_owners() {
    for (name, key, value, master, slots) in [
        ("run-redis-7.0.link", "score", "42", "7004", [0, 5460]),
        ("run-redis-8.8.link", "user:1", "ada", "7006", [5461, 10922]),
        ("run-valkey-9.1.link", "city", "seoul", "host-1b", [10923, 16383]),
        ("builder.link", "order:1", "paid", "7003", [6554, 9829]),
        ("recording-valkey.json", "city", "busan", "host-1a", [0, 5460]),
    ] {
        let tab = open_run(name);
        assert_value(&tab, key, value);
        let service = tab.world().availability();
        let span = service.spans.iter().find(|it| it.owner == Some(tab.node(master))).expect(name);
        assert_eq!([span.first.number(), span.last.number()], slots, "{name}");
    }
}

#[test]
fn runs_have_their_failed_nodes() {
    for (name, down) in [
        ("run-redis-8.8.link", &["7002"][..]),
        ("run-valkey-9.1.link", &["host-3a", "host-3b"]),
        ("recording-what-if.json", &["7001", "7002"]),
    ] {
        let tab = open_run(name);
        assert!(down.iter().all(|node| tab.world().node(tab.node(node)).is_none()), "{name}");
    }
}

#[test]
fn a_dropped_recording_that_contains_a_nodes_conf_opens_as_a_run() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Files(FileChange::Import(
        Files::new().with("run.json", read("recording-what-if.json")),
    )));
    tab.browser.settle(&mut tab.session);
    assert_eq!(
        tab.session.sharing.shared_run.as_ref().and_then(|guest| guest.matches_fingerprint),
        Some(true)
    );
}

#[test]
fn the_what_if_link_gives_the_same_report() {
    let mut tab = open_run("what-if.link");
    assert!(read("what-if.link").starts_with("?topic=what-if#"));
    let query = vec![("topic".into(), "what-if".into())];
    tab.navigate(Navigation::Start(query, NarrationPace::Quick));
    while tab.view().what_if.expect("it is open").progress.is_some() {
        tab.send(Message::Frame { elapsed: 0 });
    }
    assert_has(&tab.view().what_if.expect("it is open").title, "stays down in 4 of 30");
}

#[test]
fn the_assignment_has_its_three_exercises() {
    let set = Assignment::read(&read("assignment.txt")).expect("a link").expect("it opens");
    let name = |handout: &Handout| match handout {
        Handout::BuiltIn(name) => name.clone(),
        Handout::File(text) => parse_exercise(text).expect("it opens").digest,
    };
    let names: Vec<String> = set.exercises.iter().map(name).collect();
    assert_eq!(set.title, "Week 1");
    assert_eq!(names, ["hashing", "slot-allocation", "59c4c5fa"]);
    assert_eq!(name(&Handout::File(read("own-exercise.md"))), names[2]);
}

/// Each CSV row without its note, and whether it has one. The wording of notes may change, but not who has one.
pub(crate) fn scores(csv: &str) -> Vec<(&str, bool)> {
    let rows = csv.trim_start_matches('\u{feff}').lines();
    let rows = rows.map(|row| row.rsplit_once("\",\"").expect("columns"));
    rows.map(|(scores, note)| (scores, note != "\"")).collect()
}

fn assert_gradebook(tab: &mut Tab) {
    tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    while tab.session.classroom.is_busy() {
        tab.send(Message::Frame { elapsed: 0 });
    }
    let csv = tab.view().classroom.expect("it is open").gradebook.csv;
    assert_eq!(scores(&csv), scores(&read("gradebook.csv")));
}

#[test]
fn the_hand_ins_give_the_same_gradebook() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
    tab.send(Message::Classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster(read(
        "roster.csv",
    )))));
    for name in ["assignment.txt", "handins.txt"] {
        tab.send(Message::Classroom(ClassroomMessage::ImportText(read(name))));
    }
    assert_gradebook(&mut tab);
}

fn assert_saved_data(browser: &Browser) {
    let mut tab = Tab::of(browser.window());
    tab.browser.settle(&mut tab.session);
    tab.session.labs.is_list_open = true;
    assert_eq!(tab.view().labs.list.expect("it is open").unreadable, []);
    for (name, key, value) in
        [("10 nodes on 3 hosts", "order:1", "paid"), ("three-hosts", "city", "busan")]
    {
        let labs = tab.session.labs.used_labs();
        let id = labs
            .iter()
            .find(|(_, lab)| lab.name == name || lab.built_in_name == name)
            .expect(name)
            .0;
        tab.send(Message::LabStore(LabStoreMessage::Open(id)));
        tab.browser.settle(&mut tab.session);
        assert_value(&tab, key, value);
    }
    assert_gradebook(&mut tab);
    assert_eq!(
        tab.session.classroom.teacher_storage.exercises[0].title,
        "Survive the loss of a host"
    );

    let mut tab = open(browser.window(), "assignment.txt");
    tab.browser.wait(&mut tab.session, 1);
    tab.send(Message::Lessons(LessonsMessage::Accept("Beta Two".into())));
    tab.send(Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Begin(0))));
    assert_ne!(stage(&tab.session), PartPhase::Solved);
    does(&mut tab.browser, &mut tab.session, &["$ set {foo}:c 1"]);
    assert_eq!(stage(&tab.session), PartPhase::Solved, "the first two keys were saved");
}

#[test]
fn the_browser_storage_has_the_labs_the_gradebook_and_the_unfinished_work() {
    assert_saved_data(&with_storage(&read("local-storage.json")));
}

#[test]
fn the_backup_imports_the_same_data() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Files(FileChange::Import(
        Files::new().with("backup.json", read("backup.json")),
    )));
    tab.session.labs.is_list_open = true;
    assert_has(&tab.view().labs.list.expect("it is open").storage, "Imported 5 items");
    assert_saved_data(&tab.browser);
}
