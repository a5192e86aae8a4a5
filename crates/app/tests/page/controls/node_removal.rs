//! Remove forgets a node, stops it and hides it.

use crate::controls::failures_panel::choose;
use crate::controls::nodes_panel::{assert_whole, follows, lab, names, press, reloaded, settle};
use crate::lessons::controls::{UNSOLVED, enter};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::simulation::run::Run;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::{
    Message, OperationMessage, PlaybackMessage, ProjectMessage, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{StageKind, Topic};

fn run(tab: &Tab) -> &Run {
    tab.session.run.as_ref().expect("it runs")
}

fn is_drawn(tab: &Tab, name: &str) -> bool {
    tab.view().stage.discs.iter().any(|disc| disc.name == name)
}

#[track_caller]
fn assert_gone(tab: &mut Tab, name: &str) {
    assert!(!is_drawn(tab, name));
    assert_eq!(tab.view().top_bar.state, "Cluster ok");
    assert!(!tab.view().top_bar.detail.contains("node"), "{}", tab.view().top_bar.detail);
    let count = run(tab).shown_servers().len();
    assert_eq!(tab.world().nodes().count(), count);
    assert!(tab.world().nodes().all(|(_, it)| it.cluster().known_count() == count));
    for view in [StageKind::Hosts, StageKind::Slots, StageKind::Beliefs] {
        tab.show(view);
        let tables = format!("{:?}", tab.tables());
        assert!(!tables.contains(name), "{view:?}: {tables}");
    }
    for view in [StageKind::Sequence, StageKind::Requests] {
        tab.show(view);
    }
}

#[test]
fn a_removed_master_is_gone_without_a_failure_and_the_prompt_moves() {
    let mut tab = lab(names());
    tab.say("get b");
    choose(&mut tab, "7001", "Drain and remove");
    settle(&mut tab);
    assert_eq!(tab.view().undo.undo.as_deref(), Some("You removed 7001"));
    tab.say("get user:1");
    assert_has(&tab.view().console.prompt.last_output.last().expect("an answer").text(), "\"1\"");
    tab.skip(90_000);
    assert_eq!(run(&tab).stories().all().count(), 0);
    assert_whole(&tab, 300);
    assert_gone(&mut tab, "7001");
    // Programs still find the stopped server.
    assert_eq!((run(&tab).servers().len(), run(&tab).name(0)), (6, "7001"));
    let state = slotlab_app::api::ClusterStatus::of(&tab.session).expect("it runs");
    assert!(state.nodes.iter().any(|it| it.name == "7001" && !it.up));
}

#[test]
fn a_failed_master_is_replaced_with_the_controls_alone() {
    for fault in ["Kill", "Freeze", "Cut off"] {
        let mut tab = lab(names());
        tab.skip(10_000);
        choose(&mut tab, "7001", fault);
        tab.send(OperationMessage::Drain(tab.node("7001")));
        tab.skip(20_000);
        choose(&mut tab, "7001", "Remove");
        tab.play(2);
        assert_eq!(view::card(&tab.session).title, "You removed 7001", "{fault}");
        assert_eq!(
            (run(&tab).stories().all().count(), tab.world().rules().count()),
            (1, 0),
            "{fault}"
        );
        press(&mut tab, |it| it.add_replica);
        settle(&mut tab);
        tab.skip(90_000);
        assert!(follows(&tab, "7007", "7004"), "{fault}");
        assert_gone(&mut tab, "7001");
    }
}

#[test]
fn time_goes_on_when_a_node_is_removed_in_the_middle_of_its_narration() {
    let mut tab = lab(names());
    tab.kill("7005");
    tab.play(1);
    choose(&mut tab, "7005", "Remove");
    let removed_at = tab.world().now();
    tab.play(5);
    assert!(2_000_000 < tab.world().now().micros_since(removed_at) && !tab.session.is_paused());
    assert_eq!(tab.view().caption.text, "You removed 7005");
    assert_eq!(view::card(&tab.session).title, "You removed 7005");
}

#[test]
fn rewind_undo_reload_and_a_link_agree_on_a_removal() {
    let mut tab = lab(names());
    choose(&mut tab, "7005", "Remove");
    tab.skip(500);
    for (msg, is_back) in [
        (Message::Playback(PlaybackMessage::SeekBy(-1_500_000)), true),
        (Message::Playback(PlaybackMessage::Now), false),
        (Message::Undo(UndoMessage::Undo), true),
        (Message::Undo(UndoMessage::Redo), false),
    ] {
        tab.send(msg);
        assert_eq!(is_drawn(&tab, "7005"), is_back);
    }
    let mut other = Tab::new();
    other.send(ShareMessage::Open(tab.session.recording().expect("a run").to_short_link()));
    other.browser.settle(&mut other.session);
    assert_gone(&mut other, "7005");
    assert_gone(&mut reloaded(tab), "7005");
}

#[test]
fn only_the_removed_server_is_hidden_when_all_are_down() {
    let mut tab = lab(names());
    let removed = tab.node("7005");
    choose(&mut tab, "7005", "Remove");
    tab.send(Message::Act(Action::Start(removed)));
    tab.skip(2_000);
    choose(&mut tab, "7005", "Remove");
    choose(&mut tab, "7001", "Power off the host");
    assert_eq!(tab.view().stage.discs.len(), 5);
}

#[test]
fn a_lost_host_leaves_the_picture_and_what_if_with_its_last_server() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-hosts".into()));
    tab.skip(15_000);
    choose(&mut tab, "host-1a", "Power off the host");
    tab.skip(30_000);
    ["host-1a", "host-1b"].into_iter().for_each(|name| _ = choose(&mut tab, name, "Remove"));
    settle(&mut tab);
    assert_gone(&mut tab, "host-1");
    tab.send(Message::Topic(Topic::WhatIf));
    let report = crate::tools::what_if::cases(&mut tab);
    assert!(!report.groups.is_empty() && !format!("{:?}", report.groups).contains("host-1"));
}

#[test]
fn in_a_lesson_remove_stops_and_hides_nothing() {
    let mut tab = enter(Tab::new(), "controls: remove-node fail-node", UNSOLVED);
    choose(&mut tab, "7005", "Remove");
    tab.play(2);
    assert_eq!(tab.world().node(tab.node("7005")).expect("it runs").cluster().known_count(), 1);
    tab.kill("7005");
    assert!(is_drawn(&tab, "7005"));
}
