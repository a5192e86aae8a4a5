//! Saved data: released formats, newer and damaged data, a full browser, two tabs, export and import.

use crate::browser::Browser;
use crate::view;
use slotlab_app::Session;
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, ConsoleMessage, Message, ProjectMessage};
use slotlab_ui_protocol::view::lab_store::LabListing;
use std::collections::BTreeMap;

/// A browser with the `localStorage` that Slotlab 0.1.0 wrote.
pub(crate) fn released() -> Browser {
    let text = include_str!("../../../../../tests/stored/741d0831/storage.json");
    let json: serde_json::Value = serde_json::from_str(text).expect("JSON");
    let mut browser = Browser::new();
    for (key, value) in json["localStorage"].as_object().expect("keys") {
        let key = key.strip_prefix("slotlab.").expect("ours");
        browser.always.insert(key.into(), value.as_str().expect("text").into());
    }
    browser
}

fn list(session: &mut Session) -> LabListing {
    session.labs.is_list_open = true;
    view::of(session).labs.list.expect("it is open")
}

fn assert_released_data(session: &mut Session) {
    let list = list(session);
    let mut titles: Vec<&str> = list.own.iter().map(|lab| lab.title.as_str()).collect();
    titles.sort_unstable();
    assert_eq!(titles, ["Shop cluster", "수업 준비"]);
    assert_eq!(list.deleted.iter().map(|lab| &lab.title).collect::<Vec<_>>(), ["Thrown away"]);
    assert_eq!(list.unreadable, []);
    assert!(session.lessons.progress.of("crossslot").is_some_and(|lesson| lesson.done));
    assert_eq!(session.classroom.teacher_storage.exercises[0].title, "Bring 7001 back");
}

fn export(browser: &mut Browser, session: &mut Session) -> String {
    browser.send(session, Message::Storage(StorageMessage::Export));
    browser.files["slotlab-backup.json"].clone()
}

fn import(browser: &mut Browser, session: &mut Session, text: &str) -> String {
    browser.send(
        session,
        ProjectMessage::Files(FileChange::Import(Files::new().with("backup.json", text))),
    );
    list(session).storage
}

/// Adds a line to a file of the open lab, and saves.
fn append(browser: &mut Browser, session: &mut Session, line: &str) {
    browser.settle(session);
    let text = format!("{}{line}\n", session.editor.files().get("notes.txt").unwrap_or_default());
    browser.send(session, ProjectMessage::Edit { file: "notes.txt".into(), text });
    browser.send(session, BrowserMessage::Leave);
}

fn notes(session: &Session) -> String {
    session.labs.used_labs().iter().filter_map(|(_, lab)| lab.files.get("notes.txt")).collect()
}

#[test]
fn released_storage_opens_whole_and_each_key_goes_with_its_replacement() {
    let mut browser = released();
    let before = browser.always.clone();
    let mut session = browser.load();
    assert_released_data(&mut session);
    append(&mut browser, &mut session, "new");
    let mut session = browser.reload(session);
    assert_released_data(&mut session);
    assert_eq!(notes(&session), "new\n");
    assert!(before.iter().all(|(key, value)| browser.always.get(key).is_none_or(|it| it == value)));
    let labs =
        |all: &BTreeMap<String, String>| all.keys().filter(|it| it.starts_with("lab.")).count();
    assert_eq!(labs(&browser.always), labs(&before) - 1);
}

#[test]
fn newer_and_damaged_data_is_listed_downloadable_and_left_alone() {
    let values = [
        ("saved.lab.7.1", r#"{"version":9,"data":{}}"#, "format 9"),
        ("saved.progress.lessons.1", r#"{"version":1,"data":3}"#, "damaged"),
        ("saved.sweep.1.1", "{}", "does not recognize this data"),
        ("lab.9", r#"{"name":"#, "damaged"),
        ("lessons", "[", "damaged"),
        ("exercise", "{}", "damaged"),
        ("files", "1", "damaged"),
        ("made.aa", r#"{"version":3}"#, "format 3"),
    ];
    let mut browser = Browser::new();
    browser.always.extend(values.map(|(key, value, _)| (key.into(), value.into())));
    let mut session = browser.load();
    append(&mut browser, &mut session, "work");
    let backup = export(&mut browser, &mut session);
    let listed: BTreeMap<String, String> = list(&mut session).unreadable.into_iter().collect();
    for (key, value, reason) in values {
        assert!(listed[key].contains(reason), "{key}: {}", listed[key]);
        assert_eq!(browser.always[key], value);
        browser.send(&mut session, Message::Storage(StorageMessage::Download(key.into())));
        assert_eq!(browser.files[&format!("slotlab.{key}.json")], value);
    }
    let mut other = Browser { loads: 50, ..Browser::new() };
    let mut session = other.load();
    import(&mut other, &mut session, &backup);
    assert_eq!(list(&mut session).unreadable.len(), values.len(), "an export carries them along");
}

#[test]
fn an_export_moves_everything_and_a_second_import_adds_nothing() {
    let mut browser = released();
    let mut session = browser.load();
    browser.settle(&mut session);
    let backup = export(&mut browser, &mut session);
    let mut other = Browser { loads: 50, ..Browser::new() };
    let mut session = other.load();
    assert!(import(&mut other, &mut session, &backup).starts_with("Imported 6 items"));
    let windows = format!("\u{feff}{backup}\r\n");
    assert!(import(&mut other, &mut session, &windows).starts_with("Nothing was imported"));
    let cut: String = backup.chars().take(200).collect();
    assert!(import(&mut other, &mut session, &cut).contains("damaged"));
    let newer = r#"{"slotlab":"backup","version":2}"#;
    assert!(import(&mut other, &mut session, newer).contains("format 2"));
    assert_released_data(&mut other.window().load());
}

#[test]
fn a_full_browser_keeps_saved_runs_and_says_what_is_not_saved() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let first = session.labs.open().lab;
    browser.send(&mut session, ConsoleMessage::RunLine("set a 1".into()));
    browser.send(&mut session, ProjectMessage::OpenLab("tutorial-6".into()));
    let saved = browser.always.clone();
    browser.quota = Some(saved.values().map(String::len).sum::<usize>() + 2_000);
    append(&mut browser, &mut session, "too much");
    assert!(view::of(&session).labs.unsaved);
    assert_eq!(browser.always, saved);
    assert!(export(&mut browser, &mut session).contains("too much"));
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Delete(first)));
    assert!(!view::of(&session).labs.unsaved, "a deleted lab makes space");
    assert_eq!(notes(&browser.window().load()), "too much\n");
}

#[test]
fn a_full_trash_drops_the_lab_that_was_deleted_first() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let old = session.labs.open().lab;
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Rename(old, "Old".into())));
    for nth in 0..10 {
        browser.send(&mut session, ProjectMessage::OpenLab("three-masters".into()));
        browser.wait(&mut session, 1);
        let lab = session.labs.open().lab;
        browser.send(
            &mut session,
            Message::LabStore(LabStoreMessage::Rename(lab, format!("Lab {nth}"))),
        );
        browser.send(&mut session, Message::LabStore(LabStoreMessage::Delete(lab)));
    }
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Delete(old)));
    let gone = list(&mut browser.window().load()).deleted;
    assert_eq!((gone.len(), &*gone[0].title, &*gone[9].title), (10, "Old", "Lab 1"));
}

/// A tab with its own session storage and history, and the storage events that it has not seen yet.
pub(crate) struct Tab {
    pub(crate) browser: Browser,
    pub(crate) session: Session,
    pub(crate) events: Vec<Message>,
}

/// The events for a change of storage, writes before removals as a save causes them.
pub(crate) fn events(
    before: &BTreeMap<String, String>,
    after: &BTreeMap<String, String>,
) -> Vec<Message> {
    let written = after.keys().filter(|key| before.get(*key) != after.get(*key));
    let removed = before.keys().filter(|key| !after.contains_key(*key));
    let event = |key: &String| {
        Message::Browser(BrowserMessage::StorageChanged {
            key: key.clone(),
            value: after.get(key).cloned(),
        })
    };
    written.chain(removed).map(event).collect()
}

#[test]
fn two_tabs_reloads_closes_and_a_full_quota_lose_nothing_that_was_shown_as_saved() {
    let (mut confirmed, mut refused) = (0, 0);
    for seed in 1..=20_u64 {
        let mut state = seed;
        let mut random = |below: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (state >> 33) as usize % below
        };
        let mut tabs = [0, 500].map(|loads| {
            let mut browser = Browser { loads, ..Browser::new() };
            Tab { session: browser.load(), browser, events: Vec::new() }
        });
        let (mut stored, mut quota) = (tabs[0].browser.always.clone(), Some(5_000_000));
        let mut saved: Vec<String> = Vec::new();
        for step in 0..40 {
            let nth = random(2);
            let Tab { browser, session, events: pending } = &mut tabs[nth];
            (browser.always, browser.quota) = (stored.clone(), quota);
            match random(12) {
                0..=4 => {
                    let line = format!("<{step}>");
                    append(browser, session, &line);
                    let is_saved = !view::of(session).labs.unsaved;
                    *(if is_saved { &mut confirmed } else { &mut refused }) += 1;
                    saved.extend(is_saved.then_some(line));
                }
                5 | 6 => pending.drain(..).for_each(|event| browser.send(session, event)),
                // A page in the back-forward cache gets no events.
                7 => pending.clear(),
                8 => {
                    for effect in session.last_effects() {
                        browser.carry_out(session, effect);
                    }
                    if random(2) == 0 {
                        (browser.noted, browser.steps) = Default::default();
                    }
                    (*session, *pending) = (browser.load(), Vec::new());
                }
                9 => browser.send(session, ProjectMessage::OpenLab("three-masters".into())),
                10 => {
                    let lab = session
                        .labs
                        .used_labs()
                        .get(random(3))
                        .map(|(id, _)| LabStoreMessage::Open(*id));
                    lab.into_iter().for_each(|go| browser.send(session, Message::LabStore(go)));
                }
                _ => {
                    let used: usize = stored.values().map(String::len).sum();
                    quota = Some(used + [0, 3_000, 5_000_000][random(3)]);
                }
            }
            let after = browser.always.clone();
            tabs[1 - nth].events.extend(events(&stored, &after));
            stored = after;
        }
        let found = notes(&Browser { always: stored, loads: 900, ..Browser::new() }.load());
        let lost: Vec<&String> = saved.iter().filter(|line| !found.contains(*line)).collect();
        assert!(lost.is_empty(), "seed {seed} lost {lost:?}");
    }
    assert!(100 < confirmed && 10 < refused, "{confirmed} saved, {refused} refused");
}
