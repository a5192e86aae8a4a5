//! The files in `tests/stored/e68c1992`, which have every kind of action and of undo step, open as their README
//! describes.

use super::stored::{assert_value, scores, with_storage};
use crate::browser::Browser;
use crate::tab::{Tab, assert_has};
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage, UndoMessage};
use slotlab_ui_protocol::page::Dialog;

fn read(name: &str) -> String {
    std::fs::read_to_string(format!("../../tests/stored/e68c1992/{name}")).expect(name)
}

/// The saved data from the browser's storage, and from the backup.
fn browsers() -> [Browser; 2] {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Files(FileChange::Import(
        Files::new().with("backup.json", read("backup.json")),
    )));
    [with_storage(&read("local-storage.json")), tab.browser]
}

fn send(tab: &mut Tab, msg: Message) {
    tab.send(msg);
    tab.browser.settle(&mut tab.session);
}

fn open(browser: &Browser, name: &str) -> Tab {
    let mut tab = Tab::of(browser.window());
    tab.browser.settle(&mut tab.session);
    let id = tab.session.labs.used_labs().iter().find(|it| it.1.name == name).expect(name).0;
    send(&mut tab, Message::LabStore(LabStoreMessage::Open(id)));
    tab
}

/// Returns the number of steps.
fn undo_all(tab: &mut Tab) -> usize {
    let mut count = 0;
    while tab.view().undo.undo.is_some() && count < 100 {
        send(tab, Message::Undo(UndoMessage::Undo));
        (0..20).for_each(|_| tab.send(Message::Frame { elapsed: 0 }));
        count += 1;
    }
    count
}

#[test]
fn the_saved_labs_have_their_keys_and_are_undone_to_their_start() {
    for browser in browsers() {
        let mut tab = open(&browser, "Harbour");
        assert_value(&tab, "quay", "granite");
        let undo = tab.view().undo;
        assert_has(&undo.undo.expect("a step"), "killed 7005");
        assert_has(&undo.redo.expect("a step"), "killed 7004");
        send(&mut tab, Message::Undo(UndoMessage::Undo));
        assert!(tab.world().node(tab.node("7005")).is_some());
        assert_has(&tab.view().undo.undo.expect("a step"), "set quay granite");
        assert_eq!(1 + undo_all(&mut tab), 20);

        let mut tab = open(&browser, "Orchard");
        assert_value(&tab, "violin", "spruce");
        send(&mut tab, Message::Undo(UndoMessage::Undo));
        assert!(tab.session.labs.used_labs().iter().any(|it| it.1.name == "Old orchard"));
        assert_eq!(1 + undo_all(&mut tab), 16 + 20, "its first step leads back to Harbour");
    }
}

#[test]
fn the_saved_pins_and_embed_settings_return() {
    let mut tab = open(&with_storage(&read("local-storage.json")), "Harbour");
    let pins: Vec<_> = tab.view().pins.expect("pins").keys.into_iter().map(|it| it.name).collect();
    assert_eq!(pins, ["harbour", "user:7"]);
    tab.send(PageMessage::Dialog(Some(Dialog::Embed)));
    let dialog = format!("{:?}", tab.view());
    assert_has(&dialog, "Watch the harbour key");
    assert_has(&dialog, "kill 7001; wait 15 s");
}

#[test]
fn the_gradebook_has_its_score_and_knows_its_hand_in_again() {
    let new = (Browser::new(), &["own-exercise.md", "assignment.txt", "handin.txt"][..]);
    let saved = browsers().map(|it| (it, &["handin.txt"][..]));
    for (browser, names) in saved.into_iter().chain([new]) {
        let mut tab = Tab::of(browser.window());
        send(&mut tab, Message::Page(PageMessage::Dialog(Some(Dialog::Classroom))));
        for name in names {
            tab.send(Message::Classroom(ClassroomMessage::ImportText(read(name))));
        }
        while tab.session.classroom.is_busy() {
            tab.send(Message::Frame { elapsed: 0 });
        }
        let csv = tab.view().classroom.expect("it is open").gradebook.csv;
        assert_eq!(scores(&csv), scores(&read("gradebook.csv")));
        assert_eq!(tab.session.classroom.count(), 1);
    }
}

#[test]
fn the_tabs_storage_has_its_lesson_steps() {
    let noted: std::collections::BTreeMap<String, String> =
        serde_json::from_str(&read("session-storage.json")).expect("JSON");
    let mut browser = with_storage(&read("local-storage.json"));
    browser.noted.extend(noted.into_iter().map(|it| (it.0.replacen("slotlab.", "", 1), it.1)));
    let mut tab = Tab::of(browser);
    tab.browser.settle(&mut tab.session);
    send(&mut tab, Message::Page(PageMessage::Dialog(Some(Dialog::Lessons))));
    assert_has(&format!("{:?}", tab.view().learn), "2 of 23 rules");
}
