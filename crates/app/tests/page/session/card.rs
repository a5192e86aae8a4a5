//! Tests the status card: which event it describes, and that it has the same text at a given time however that time was
//! reached.

use crate::tab::{Tab, assert_has};
use slotlab_app::inspect;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::{
    Message, PageMessage, PlaybackMessage, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::card::{Block, Card, CardKind, CardMessage};
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, TrafficMode};
use slotlab_ui_protocol::view::nodes_panel::{Comparison, NodesMessage, Role};
use slotlab_ui_protocol::view::pins::PinsMessage;

#[track_caller]
pub(crate) fn card(tab: &Tab) -> Card {
    tab.view().main_card.expect("the column has a card")
}

/// Presses the card's action with this label.
#[track_caller]
pub(crate) fn press(tab: &mut Tab, label: &str) {
    let actions = card(tab).actions;
    let found = actions.iter().find(|it| it.button.label == label);
    let action = found.unwrap_or_else(|| panic!("no {label}: {actions:#?}"));
    tab.send(action.button.message.clone().expect("it is enabled"));
}

/// The keys that have moved with their slots, and those that would have with hash mod N.
#[track_caller]
pub(crate) fn comparison(tab: &Tab) -> Comparison {
    match card(tab).block {
        Some(Block::Comparison(it)) => it,
        other => panic!("no comparison: {other:?}"),
    }
}

fn labels(card: &Card) -> Vec<&str> {
    card.actions.iter().map(|it| it.button.label.as_str()).collect()
}

fn wording(tab: &Tab) -> (String, String) {
    let card = card(tab);
    (card.title, card.text.to_text())
}

/// A tab with 300 keys and the tour turned off.
fn shop() -> Tab {
    let mut tab = Tab::new();
    tab.send(PageMessage::Steps(false));
    press(&mut tab, "Add 300 keys");
    tab.skip(2000);
    tab
}

fn shared(tab: &Tab) -> Tab {
    let mut other = Tab::new();
    other.send(ShareMessage::Open(tab.session.recording().expect("it runs").to_link()));
    other.browser.settle(&mut other.session);
    other
}

fn use_nodes(tab: &mut Tab, message: NodesMessage, seconds: u64) {
    tab.send(Message::Nodes(message));
    tab.play(seconds);
}

#[test]
fn a_failover_ends_with_its_duration_its_keys_and_three_timings_on_every_tab() {
    let mut tab = shop();
    assert_eq!(card(&tab).title, "Added 300 keys");
    tab.kill("7001");
    assert_eq!((card(&tab).title.as_str(), labels(&card(&tab))), ("7001 died", vec!["Next"]));
    tab.skip(20_000);
    let summary = card(&tab);
    assert_has(&summary.title, "7004 replaced 7001 in ");
    assert_eq!(
        summary.text.to_text(),
        "Its slots are served again with 95 keys, and no key was lost. This shard now has no replica."
    );
    assert!(matches!(&summary.block, Some(Block::Timings(rows)) if rows.len() == 3), "{summary:?}");
    assert!(summary.announcement.ends_with("Next action: Replay with one change."), "{summary:?}");
    for other in ControlTab::ALL {
        tab.send(Message::Bar(BarMessage::Open(other)));
        assert_eq!(card(&tab), summary);
    }
}

#[test]
fn a_moment_reads_the_same_after_a_rewind_a_reload_and_a_shared_link() {
    let mut tab = shop();
    let mut moments = Vec::new();
    let mut note = |tab: &Tab| {
        assert_eq!(wording(&shared(tab)), wording(tab));
        moments.push((tab.world().now(), wording(tab)));
    };
    note(&tab);
    tab.skip(1);
    use_nodes(&mut tab, NodesMessage::Add(Role::Master), 15);
    note(&tab);
    tab.skip(1);
    tab.kill("7001");
    for _ in 0..6 {
        tab.skip(2000);
        note(&tab);
    }
    tab.skip(1);
    tab.send(Message::Act(Action::Start(tab.node("7001"))));
    tab.skip(8000);
    note(&tab);
    let last = wording(&tab);
    let mut tab = tab.reopened();
    assert_eq!(wording(&tab), last);
    for (at, expected) in moments {
        tab.send(PlaybackMessage::Seek(at));
        assert_eq!(wording(&tab), expected, "at {at:?}");
    }
}

#[test]
fn a_fault_replaces_the_result_of_a_join_and_of_a_move() {
    let mut tab = shop();
    use_nodes(&mut tab, NodesMessage::Add(Role::Master), 15);
    assert_eq!(card(&tab).title, "7007 joined as a master");
    tab.kill("7007");
    assert_has(&card(&tab).title, "7007");
    assert!(
        !wording(&tab).0.contains("joined") && !wording(&tab).1.contains("was a replica"),
        "{:?}",
        wording(&tab)
    );
    tab.send(UndoMessage::Undo);
    use_nodes(&mut tab, NodesMessage::Rebalance, 1);
    let moving = card(&tab);
    assert_eq!((moving.kind, labels(&moving)), (CardKind::Move, vec!["Stop moving"]));
    assert!(!moving.announcement.contains("arrived"), "counts would keep interrupting: {moving:?}");
    tab.kill("7003");
    assert_ne!(card(&tab).kind, CardKind::Move);
    assert_eq!(wording(&shared(&tab)), wording(&tab));
}

#[test]
fn a_write_behind_a_partition_is_first_at_risk_and_then_lost() {
    let mut tab = shop();
    tab.send(Message::Keys(KeysMessage::Select("user:3".into())));
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    let cut = card(&tab);
    assert_eq!(cut.title, "7001 is cut off, but still takes writes");
    assert_eq!((&cut.block, labels(&cut)), (&Some(Block::ClientSide), vec!["Next"]));
    for message in [PinsMessage::TypeValue("paid".into()), PinsMessage::Write] {
        tab.send(Message::Pins(message));
    }
    tab.skip(100);
    assert_has(&wording(&tab).1, " paid, but cannot tell its replica. If 7004 takes over");
    tab.skip(20_000);
    assert_eq!(card(&tab).title, "A confirmed write was lost");
    tab.send(Message::Act(Action::Heal));
    tab.skip(10_000);
    assert_eq!(card(&tab).title, "A confirmed write was lost");
    assert_has(&wording(&tab).1, "7001 is now a replica, and has dropped its own copy.");
}

#[test]
fn a_master_that_is_frozen_or_killed_behind_a_partition_takes_no_writes() {
    let mut tab = shop();
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    tab.send(Message::Act(Action::Pause(tab.node("7001"))));
    assert_has(&format!("{:?}", wording(&tab)), "frozen");
    tab.kill("7001");
    assert_eq!(card(&tab).title, "7001 died");
}

#[test]
fn starting_a_failed_master_without_a_replica_says_that_it_is_starting() {
    let mut tab = shop();
    for name in ["7004", "7001"] {
        tab.kill(name);
        tab.skip(20_000);
    }
    tab.send(Message::Act(Action::Start(tab.node("7001"))));
    tab.skip(10);
    assert_eq!(card(&tab).title, "7001 is starting");
}

#[test]
fn a_diagnosis_outranks_the_failure_and_offers_its_best_remedy() {
    let mut tab = shop();
    tab.kill("7001");
    tab.kill("7002");
    tab.skip(30_000);
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Keys)));
    let trying = card(&tab);
    assert_eq!((trying.kind, trying.title.as_str()), (CardKind::Diagnosis, "No majority"));
    assert_eq!(trying.actions[0].button.message, None, "no remedy is offered before it was tried");
    inspect::try_remedies(&mut tab.session);
    let tried = card(&tab);
    assert!(matches!(&tried.block, Some(Block::Remedy(it)) if it.label == "Works"), "{tried:?}");
    assert_eq!(labels(&tried)[..2], ["Apply", "Watch"]);
    press(&mut tab, "Apply");
    tab.skip(20_000);
    assert_eq!(tab.view().data.totals.served, 300);
    assert_ne!(card(&tab).kind, CardKind::Diagnosis);
}

#[test]
fn details_has_the_figures_and_closes_at_the_next_press() {
    let mut tab = shop();
    tab.send(Message::Keys(KeysMessage::Traffic(TrafficMode::Hot)));
    tab.skip(3000);
    assert_eq!(card(&tab).title, "One key keeps one shard busy");
    tab.kill("7001");
    tab.skip(20_000);
    tab.send(Message::Card(CardMessage::ShowDetails(true)));
    tab.play(1);
    let details = card(&tab).details.expect("it stays open while time runs");
    assert!(details.figures.is_some_and(|it| 3 < it.rows.len()));
    assert_eq!(details.outranked.len(), 1, "the traffic goes on: {:?}", details.outranked);
    tab.send(Message::Failures(FailuresMessage::ListNodes(true)));
    assert_eq!((card(&tab).block, card(&tab).details), (Some(Block::NodeList), None));
    press(&mut tab, "Back");
    assert_eq!(card(&tab).kind, CardKind::Summary);
}

#[test]
fn the_tour_gives_way_to_other_presses_and_is_absent_from_a_shared_run() {
    let mut tab = Tab::new();
    press(&mut tab, "Add 300 keys");
    tab.skip(2000);
    press(&mut tab, "Kill 7001");
    tab.skip(20_000);
    assert_eq!(card(&tab).label, "Tour complete");
    let opened = card(&shared(&tab));
    assert_eq!((opened.is_tour, labels(&opened)), (false, vec!["Replay with one change"]));

    let mut tab = Tab::at("keys=user:1..300");
    use_nodes(&mut tab, NodesMessage::Add(Role::Master), 15);
    assert_eq!((card(&tab).is_tour, card(&tab).title.as_str()), (false, "7007 joined as a master"));
    tab.send(PageMessage::Steps(true));
    assert_eq!(labels(&card(&tab)), ["Kill 7001"]);
}

#[test]
fn every_chapter_has_at_most_two_sentences_in_both_languages() {
    for lang in Lang::ALL {
        let mut tab = shop();
        tab.send(PageMessage::Lang(lang));
        tab.kill("7001");
        for _ in 0..10 {
            let (title, text) = wording(&tab);
            assert!(text.matches(". ").count() < 2 && !text.is_empty(), "{title}: {text}");
            tab.send(PlaybackMessage::Next);
        }
    }
}
