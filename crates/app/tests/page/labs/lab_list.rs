//! Tests "My labs": opening, booting, reloading or closing never loses the user's own work.

use crate::browser::Browser;
use crate::view;
use slotlab_app::{Notice, Session};
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::lab_store::{LabId, LabStoreMessage, RunRef};
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, PageMessage, PlaybackMessage, ProjectMessage, SelectionMessage,
    UndoMessage,
};

/// Virtual microseconds since the clock's zero.
fn clock(session: &Session) -> i64 {
    let run = session.run.as_ref().expect("it runs");
    run.world().now().0 as i64 - run.zero().0 as i64
}

fn server(session: &Session, place: usize) -> ContainerIx {
    session.run.as_ref().expect("it runs").servers()[place]
}

fn is_up(session: &Session, place: usize) -> bool {
    let run = session.run.as_ref().expect("it runs");
    run.world().node(run.servers()[place]).is_some()
}

fn kill(session: &Session, place: usize) -> Message {
    Message::Act(Action::KillProcess(server(session, place)))
}

/// The titles in the list.
fn titles(session: &Session) -> Vec<String> {
    session.labs.used_labs().iter().map(|(_, lab)| lab.title(session.page.lang)).collect()
}

fn own() -> Files {
    let text = "services:\n  mine: {image: \"redis:7.0\", command: redis-server}\n";
    Files::new().with("docker-compose.yml", text)
}

#[test]
fn a_first_visit_begins_when_the_cluster_is_whole_and_waits() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    assert_eq!(clock(&session), 0);
    assert_eq!(session.controls.selected, None, "nothing is selected");
    let run = session.run.as_ref().expect("it runs");
    let follows = |ix| run.world().node(ix).is_some_and(|node| node.replication().link_is_up());
    assert_eq!(run.servers().iter().filter(|&&ix| follows(ix)).count(), 3, "copies are made");
    let first = server(&session, 0);
    browser.send(&mut session, SelectionMessage::Select(first));
    browser.wait(&mut session, 2);
    assert_eq!(clock(&session), 0, "looking is no act");
    let kill = kill(&session, 0);
    browser.send(&mut session, kill);
    browser.wait(&mut session, 2);
    assert!(1_000_000 < clock(&session), "the first act lets time run");
    browser.wait(&mut session, 12);
    let run = session.run.as_ref().expect("it runs");
    let masters = run.world().nodes().filter(|(_, node)| !node.cluster().me().is_replica());
    assert_eq!(masters.count(), 3, "a replica took over");
}

#[test]
fn the_boot_before_the_first_moment_can_be_looked_at() {
    let mut session = Browser::new().load();
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start));
    assert!(clock(&session) < -3_000_000, "{}", clock(&session));
    assert!(!is_up(&session, 0));
}

#[test]
fn a_lab_without_a_cluster_begins_when_its_servers_are_up() {
    let mut browser = Browser::new();
    browser.always.insert("files".into(), serde_json::to_string(&own()).expect("JSON"));
    let session = browser.load();
    assert!(is_up(&session, 0));
    assert_eq!((clock(&session), session.playback.playing), (0, false));
}

#[test]
fn a_reload_restores_the_run_and_its_moment() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let kill = kill(&session, 1);
    browser.send(&mut session, kill);
    browser.wait(&mut session, 5);
    let before = clock(&session);
    let session = browser.reload(session);
    assert_eq!(clock(&session), before);
    assert!(!is_up(&session, 1) && !session.playback.playing);
}

#[test]
fn a_reload_restores_the_summary() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let kill = kill(&session, 0);
    browser.send(&mut session, kill);
    browser.wait(&mut session, 40);
    let card = |session: &Session| view::summary(session).map(|card| card.title);
    let before = card(&session);
    assert!(before.is_some());
    assert_eq!(card(&browser.reload(session)), before);
}

#[test]
fn a_reload_keeps_the_moment_of_a_run_in_which_nothing_was_done() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, PlaybackMessage::TogglePlay);
    browser.wait(&mut session, 3);
    let before = clock(&session);
    let session = browser.reload(session);
    assert_eq!(clock(&session), before);
    assert_eq!(titles(&session), Vec::<String>::new(), "it is nobody's work yet");
    assert_eq!(clock(&browser.window().load()), 0, "elsewhere it is a first visit");
}

#[test]
fn another_lab_takes_nothing_away() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let file = session.editor.open_file().to_owned();
    let text = own().get("docker-compose.yml").expect("it has one").to_owned();
    browser.send(&mut session, ProjectMessage::Edit { file, text: text.clone() });
    let mine = session.labs.open().lab;
    browser.send(&mut session, ProjectMessage::OpenLab("three-hosts".into()));
    assert_ne!(session.editor.files().get("docker-compose.yml"), Some(text.as_str()));
    let mut session = browser.reload(session);
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Open(mine)));
    browser.settle(&mut session);
    assert_eq!(session.editor.files().get("docker-compose.yml"), Some(text.as_str()));
}

#[test]
fn back_opens_the_previous_lab() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, ProjectMessage::OpenLab("three-hosts".into()));
    assert_eq!(browser.steps.len(), 2);
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Return(LabId(browser.steps[0]))));
    assert_eq!(session.editor.files().iter().count(), 8, "the tutorial");
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Return(LabId(browser.steps[1]))));
    assert_eq!(session.editor.files().iter().count(), 3, "three hosts");
}

#[test]
fn booting_again_is_undone_with_the_whole_run() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let kill = kill(&session, 0);
    browser.send(&mut session, kill);
    browser.wait(&mut session, 2);
    let before = clock(&session);
    browser.send(&mut session, ProjectMessage::Boot);
    browser.wait(&mut session, 4);
    assert!(is_up(&session, 0) && session.playback.playing);
    browser.send(&mut session, UndoMessage::Undo);
    assert_eq!(clock(&session), before);
    assert!(!is_up(&session, 0));
    browser.send(&mut session, UndoMessage::Undo);
    assert!(is_up(&session, 0), "what was done in it can still be undone");
}

#[test]
fn the_run_before_a_boot_survives_a_reload() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let kill = kill(&session, 0);
    browser.send(&mut session, kill);
    browser.send(&mut session, ProjectMessage::Boot);
    browser.wait(&mut session, 4);
    let mut session = browser.reload(session);
    let lab = session.labs.open().lab;
    let runs = &session.labs.get(lab).expect("it is on the shelf").runs;
    assert_eq!(runs.iter().map(|run| run.action_count).collect::<Vec<_>>(), [1, 0]);
    let first = RunRef { lab, run: runs[0].number };
    browser.send(&mut session, Message::LabStore(LabStoreMessage::OpenRun(first)));
    browser.settle(&mut session);
    assert!(!is_up(&session, 0));
}

#[test]
fn labs_are_named_copied_and_deleted_and_all_of_it_is_undone() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let lab = session.labs.open().lab;
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Rename(lab, "Friday".into())));
    assert_eq!(titles(&session), ["Friday"]);
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Copy(lab)));
    let mut both = titles(&session);
    both.sort();
    assert_eq!(both, ["Copy of Friday", "Friday"]);
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Delete(lab)));
    assert_eq!(titles(&session), ["Copy of Friday"]);
    assert_ne!(session.labs.open().lab, lab, "another one is open");
    browser.send(&mut session, UndoMessage::Undo);
    assert_eq!(session.labs.open().lab, lab, "it is back, and open");
    browser.send(&mut session, UndoMessage::Undo);
    browser.send(&mut session, UndoMessage::Undo);
    assert_eq!(titles(&session), Vec::<String>::new());
}

#[test]
fn two_labs_of_one_name_can_be_told_apart() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    for _ in 0..3 {
        let act = kill(&session, 0);
        browser.send(&mut session, act);
        browser.send(&mut session, ProjectMessage::OpenLab("tutorial-6".into()));
    }
    let mut mine = titles(&session);
    mine.sort();
    let name = "Six nodes, one laptop";
    assert_eq!(mine, [name.to_owned(), format!("{name} (2)"), format!("{name} (3)")]);
    let session = browser.reload(session);
    let mut again = titles(&session);
    again.sort();
    assert_eq!(again, mine, "and they keep their names");
}

#[test]
fn a_deleted_lab_can_be_brought_back_after_the_page_was_closed() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let lab = session.labs.open().lab;
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Rename(lab, "Friday".into())));
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Delete(lab)));
    let mut session = browser.window().load();
    assert_eq!(titles(&session), Vec::<String>::new());
    session.update(Message::LabStore(LabStoreMessage::List(true)));
    let gone = view::of(&session).labs.list.expect("it is open").deleted;
    assert_eq!(gone.iter().map(|lab| lab.title.as_str()).collect::<Vec<_>>(), ["Friday"]);
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Restore(lab)));
    assert_eq!(titles(&session), ["Friday"]);
    assert_eq!(session.trash.labs().len(), 0);
    browser.send(&mut session, UndoMessage::Undo);
    assert_eq!((titles(&session).len(), session.trash.labs().len()), (0, 1));
}

#[test]
fn unavailable_storage_is_reported_once_and_the_page_works() {
    let mut browser = Browser { quota: None, ..Browser::new() };
    let mut session = browser.load();
    assert_eq!(session.notice, None, "nobody wanted to keep anything yet");
    let kill_one = kill(&session, 0);
    browser.send(&mut session, kill_one);
    browser.wait(&mut session, 2);
    assert_eq!(session.notice, Some(Notice::SaveFailed { is_full: false }));
    browser.send(&mut session, PageMessage::Dismiss);
    let kill_two = kill(&session, 4);
    browser.send(&mut session, kill_two);
    browser.wait(&mut session, 2);
    assert_eq!(session.notice, None);
    let lab = session.labs.open().lab;
    browser.send(&mut session, ProjectMessage::OpenLab("three-hosts".into()));
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Open(lab)));
    assert!(!is_up(&session, 0));
}

#[test]
fn two_windows_do_not_write_over_each_other() {
    let mut one = Browser::new();
    let mut session = one.load();
    let lab = session.labs.open().lab;
    one.send(&mut session, Message::LabStore(LabStoreMessage::Rename(lab, "Shared".into())));
    one.wait(&mut session, 2);
    let mut two = one.window();
    let mut other = two.load();
    assert_eq!(other.labs.open().lab, lab, "both have it open");
    let write = |text: &str| {
        Message::Project(ProjectMessage::Edit { file: "notes.txt".into(), text: text.into() })
    };
    one.send(&mut session, write("one"));
    one.wait(&mut session, 2);
    two.always.clone_from(&one.always);
    for (key, value) in one.always.clone() {
        two.send(&mut other, BrowserMessage::StorageChanged { key, value: Some(value) });
    }
    two.send(&mut other, write("two"));
    two.wait(&mut other, 2);
    let mut notes: Vec<String> = two
        .window()
        .load()
        .labs
        .used_labs()
        .iter()
        .filter_map(|(_, lab)| lab.files.get("notes.txt").map(str::to_owned))
        .collect();
    notes.sort();
    assert_eq!(notes, ["one", "two"]);
}

#[test]
fn a_run_in_which_the_page_stopped_is_not_opened_again_by_itself() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let kill = kill(&session, 0);
    browser.send(&mut session, kill);
    browser.wait(&mut session, 2);
    let lab = session.labs.open().lab;
    // As www/boot.js does it.
    browser.noted.insert("trial".into(), String::new());
    let session = browser.load();
    assert_eq!(session.notice, Some(Notice::Crashed));
    assert!(is_up(&session, 0) && session.labs.open().lab != lab);
    assert_eq!(session.labs.used_labs().len(), 1, "it is in the list");
    let session = browser.window().load();
    assert_ne!(session.labs.open().lab, lab, "nor is it in another window");
}

#[test]
fn the_files_of_an_older_slotlab_are_a_lab() {
    let mut browser = Browser::new();
    browser.always.insert("files".into(), serde_json::to_string(&own()).expect("JSON"));
    let session = browser.load();
    assert_eq!(*session.editor.files(), own());
    assert_eq!(titles(&session), ["My lab"]);
    let session = browser.reload(session);
    assert_eq!(*session.editor.files(), own());
    assert_eq!(titles(&session), ["My lab"], "and only one");
}
