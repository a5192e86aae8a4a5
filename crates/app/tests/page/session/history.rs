//! Undo and the browser's Back reverse changes of topic, view and a topic's settings.

use crate::tab::{Tab, assert_has};
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage, LayoutField};
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, Navigation, ProjectMessage, UndoMessage};
use slotlab_ui_protocol::page::{NarrationPace, StageKind, Topic};

fn shown(tab: &Tab) -> (String, bool) {
    (tab.view().navigation.query, tab.world().node(tab.node("7002")).is_some())
}

fn pairs(query: &str) -> Vec<(String, String)> {
    let pairs = query.trim_start_matches('?').split('&').filter_map(|it| it.split_once('='));
    let decoded = |value: &str| value.replace("%7B", "{").replace("%7D", "}");
    pairs.map(|(name, value)| (name.to_owned(), decoded(value))).collect()
}

/// Makes one change of each kind. Returns what was shown before the first and after each.
fn wander(tab: &mut Tab) -> Vec<(String, bool)> {
    let mut seen = vec![shown(tab)];
    for msg in [
        Message::Navigate(Navigation::View(StageKind::Slots)),
        Message::Topic(Topic::Build),
        Message::Project(ProjectMessage::SetServerVersion("valkey:9.1".into())),
        Message::Build(BuildMessage::Set(LayoutField::Masters, "4".into())),
        Message::Build(BuildMessage::Steps(CreateStepsMessage::OpenForLayout)),
        Message::Topic(Topic::Hash),
        Message::Hash(HashMessage::Key(0, "a".into())),
        Message::Topic(Topic::WhatIf),
        Message::WhatIf(WhatIfMessage::Choose("tool".into(), "search".into())),
        Message::WhatIf(WhatIfMessage::Type("runs".into(), "7".into())),
    ] {
        tab.send(msg.clone());
        assert_ne!(seen.last(), Some(&shown(tab)), "{msg:?}");
        seen.push(shown(tab));
    }
    seen
}

#[test]
fn undo_reaches_a_kill_only_after_every_later_change() {
    let mut tab = Tab::new();
    let mut seen = vec![shown(&tab)];
    tab.kill("7002");
    seen.extend(wander(&mut tab));
    for expected in seen.iter().rev().skip(1) {
        tab.send(UndoMessage::Undo);
        assert_eq!(shown(&tab), *expected);
    }
    assert_eq!(tab.view().undo.undo, None);
    for expected in &seen[1..] {
        tab.send(UndoMessage::Redo);
        assert_eq!(shown(&tab), *expected);
    }
}

#[test]
fn each_change_is_one_history_entry_and_returning_adds_none() {
    let mut tab = Tab::new();
    tab.kill("7002");
    let seen = wander(&mut tab);
    for expected in seen.iter().rev().chain(&seen) {
        tab.navigate(Navigation::Return(tab.session.labs.open().lab, pairs(&expected.0)));
        assert_eq!(shown(&tab), *expected);
        assert_eq!(tab.browser.steps.len(), seen.len());
    }
}

#[test]
fn typing_in_one_field_is_one_step() {
    let mut tab = Tab::at("topic=hash&key=old");
    for key in ["n", "ne", "new"] {
        tab.send(Message::Hash(HashMessage::Key(0, key.into())));
    }
    assert_eq!(tab.browser.steps.len(), 2);
    assert_has(&tab.view().undo.undo.expect("a step"), "Hashing steps");
    tab.send(UndoMessage::Undo);
    assert_eq!(shown(&tab).0, "?topic=hash&key=old");
    tab.send(UndoMessage::Undo);
    assert_eq!(shown(&tab).0, "?topic=hash&key=old");
}

#[test]
fn after_a_reload_in_the_builder_undo_shows_the_cluster_first() {
    let mut tab = Tab::new();
    tab.kill("7002");
    let mut tab = tab.reopened();
    tab.navigate(Navigation::Start(pairs("topic=build"), NarrationPace::Quick));
    tab.send(UndoMessage::Undo);
    assert_eq!(shown(&tab), (String::new(), false));
    tab.send(UndoMessage::Undo);
    assert_eq!(shown(&tab), (String::new(), true));
}
