//! Adding a node and moving slots are narrated with chapters, marks and a summary.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::view::card::CardKind;
use slotlab_ui_protocol::view::diagnosis::DiagnosisMessage;
use slotlab_ui_protocol::view::nodes_panel::MigrationView;

#[track_caller]
fn until(tab: &mut Tab, holds: impl Fn(&Tab) -> bool) {
    for _ in 0..600 {
        if holds(tab) {
            return;
        }
        tab.send(Message::Frame { elapsed: 50_000 });
    }
    panic!(
        "it stays at {:?}, {:?}",
        view::summary(&tab.session).map(|it| it.title),
        tab.view().timeline.marks
    );
}

#[track_caller]
fn summary(tab: &mut Tab, title: &str) -> String {
    tab.play(0);
    until(tab, |tab| view::summary(&tab.session).is_some_and(|card| card.title.contains(title)));
    view::summary(&tab.session).expect("it is open").plain_text
}

/// The summary of an operation whose card gives way to a newer one. An exported picture still shows it.
#[track_caller]
fn outranked_summary(tab: &mut Tab, title: &str) -> String {
    let summary = |tab: &Tab| slotlab_app::view::summary_card::draw(&tab.session);
    tab.play(0);
    until(tab, |tab| summary(tab).is_some_and(|it| it.title.contains(title)));
    summary(tab).expect("it was found").plain_text
}

/// The names on the timeline's marks.
fn chapters(tab: &Tab) -> String {
    tab.view().timeline.marks.into_iter().map(|it| it.text).collect::<Vec<_>>().join(", ")
}

fn slots(tab: &Tab, name: &str) -> u16 {
    tab.world().node(tab.node(name)).expect("it runs").cluster().me().slots().len()
}

fn reshard(tab: &mut Tab, to: &str, count: u16) {
    reshard_with(tab, to, count, "");
}

fn reshard_with(tab: &mut Tab, to: &str, count: u16, suffix: &str) {
    let [from, to] = ["7001", to].map(|it| tab.world().node_id(tab.node(it)).expect("an id"));
    tab.send(ConsoleMessage::RunLine(format!(
        "redis-cli --cluster reshard 127.0.0.1:7001 --cluster-from {from} --cluster-to {to} \
         --cluster-slots {count} --cluster-yes{suffix}"
    )));
}

fn add_master(tab: &mut Tab) {
    tab.send(OperationMessage::AddServer);
    tab.play(2);
    crate::session::card::press(tab, "Add to the cluster as a master");
}

#[test]
fn a_new_master_is_warned_about_until_it_has_slots_and_a_replica() {
    let mut tab = Tab::new();
    add_master(&mut tab);
    assert_has(&summary(&mut tab, "7007 joined as a master"), "no slots and no replica");
    assert_has(&chapters(&tab), "Joined");
    tab.play(4);
    reshard(&mut tab, "7007", 30);
    let text = summary(&mut tab, "30 slots moved");
    assert_has(&text, "7001 → 7007: 30");
    assert_has(&text, "7007 has no replica");
    assert!(tab.view().timeline.marks.iter().any(|mark| mark.text.contains("Moved")));
    let mut tab = tab.reopened();
    assert_eq!(summary(&mut tab, "30 slots moved"), text);
    crate::session::card::press(&mut tab, "Add a replica to 7007");
    summary(&mut tab, "7008 joined as a replica of 7007");
    assert_eq!(view::summary(&tab.session).expect("it is open").stuck_reason, "");
}

#[test]
fn dragged_slots_are_one_migration_with_their_keys() {
    for (last, title) in [(10779, "2 slots moved"), (10827, "50 slots moved")] {
        let mut tab = Tab::new();
        tab.say("set user:1 a");
        tab.send(OperationMessage::MoveSlots { first: 10778, last, to: tab.node("7003") });
        assert_has(&summary(&mut tab, title), "Keys in the moved slots: 1");
        assert_eq!(view::summary(&tab.session).expect("it is open").title, title);
    }
}

#[test]
fn each_chapter_waits_for_next_and_undo_removes_them() {
    let mut tab = Tab::new();
    tab.send(PlaybackMessage::SetSpeed(PlaybackSpeed::Auto));
    tab.send(PlaybackMessage::Pace(NarrationPace::Step));
    reshard(&mut tab, "7002", 20);
    for step in ["MIGRATING", "owner"] {
        until(&mut tab, |tab| !tab.session.playback.playing);
        assert_has(&view::full_text(&tab.session), step);
        assert!(slots(&tab, "7002") < 5482);
        tab.send(PlaybackMessage::Continue);
    }
    summary(&mut tab, "20 slots moved");
    tab.send(UndoMessage::Undo);
    assert_eq!((view::summary(&tab.session), chapters(&tab)), (None, String::new()));
}

#[test]
fn an_interrupted_reshard_is_not_finished_until_that_is_undone() {
    for kills in [false, true] {
        let mut tab = Tab::new();
        reshard(&mut tab, "7002", 200);
        until(&mut tab, |tab| 5470 < slots(tab, "7002"));
        if kills {
            tab.kill("7001")
        } else {
            tab.send(ConsoleMessage::Press(PromptKey::Interrupt))
        }
        let text = outranked_summary(&mut tab, "did not finish");
        assert_has(&text, &format!("Slots moved: {}\n", slots(&tab, "7002") - 5462));
        if kills {
            summary(&mut tab, "replace 7001");
            tab.send(UndoMessage::Undo);
            summary(&mut tab, "200 slots moved");
        }
    }
}

#[test]
fn a_cancelled_manual_migration_moves_nothing() {
    let mut tab = Tab::new();
    let id = tab.world().node_id(tab.node("7002")).expect("an id");
    tab.say(&format!("redis-cli -p 7001 cluster setslot 5 migrating {id}"));
    tab.play(5);
    assert_eq!(view::summary(&tab.session), None);
    tab.say("redis-cli -p 7001 cluster setslot 5 stable");
    assert_has(&summary(&mut tab, "did not finish"), "No slot has changed its owner");
}

#[test]
fn an_atomic_migration_has_its_own_explanation() {
    let mut tab = Tab::at("server=valkey:9.1");
    let id = tab.world().node_id(tab.node("7002")).expect("an id");
    tab.send(ConsoleMessage::RunLine(format!(
        "redis-cli -p 7001 cluster migrateslots slotsrange 0 9 node {id}"
    )));
    until(&mut tab, |tab| view::card(&tab.session).kind == CardKind::Move);
    assert_has(&view::full_text(&tab.session), "snapshot");
    assert_has(&summary(&mut tab, "10 slots moved"), "7001 → 7002: 10");
}

#[test]
fn creating_a_cluster_and_failing_over_are_no_operations() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Boot);
    tab.play(8);
    tab.kill("7002");
    tab.skip(15_000);
    let steps = tab.session.run.as_ref().expect("it runs").all_narration_steps();
    assert!(!steps.is_empty() && steps.iter().all(|step| step.chapter_index.0 == 0), "{steps:?}");
}

#[test]
fn a_command_typed_while_paused_is_narrated_from_its_first_chapter() {
    let mut tab = Tab::new();
    reshard(&mut tab, "7002", 20);
    assert_eq!(view::card(&tab.session).kind, CardKind::Move);
    assert_has(&view::full_text(&tab.session), "MIGRATING");
}

#[test]
fn a_drain_counts_the_slots_of_each_target() {
    let mut tab = Tab::new();
    tab.send(OperationMessage::Drain(tab.node("7003")));
    let text = outranked_summary(&mut tab, "461 slots moved").replace(',', "");
    assert_has(&text, &format!("7003 → 7001: {}", slots(&tab, "7001") - 5461));
    assert_has(&text, &format!("7003 → 7002: {}", slots(&tab, "7002") - 5462));
}

#[test]
fn the_log_names_the_range_that_a_replica_takes_over() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.skip(15_000);
    let run = tab.session.run.as_ref().expect("it runs");
    let sentence = |entry| {
        slotlab_app::simulation::narration::view::log_sentence::of(
            tab.session.page.lang,
            run,
            entry,
        )
    };
    let log: String = run.log().iter().filter_map(sentence).collect();
    assert_has(&log, "7002 learns that 7004 owns slots 0–5460");
}

#[test]
fn a_reshard_that_fails_between_two_slots_is_never_called_finished() {
    let unknown = "completion not confirmed";
    for (suffix, title) in [("", "did not finish"), (" | tail -1", unknown), ("; true", unknown)] {
        for jumps in [false, true] {
            let mut tab = Tab::new();
            reshard_with(&mut tab, "7002", 200, suffix);
            until(&mut tab, |tab| 5470 < slots(tab, "7002"));
            // The target refuses to import a slot that it already owns.
            let id = tab.world().node_id(tab.node("7002")).expect("an id");
            let argv = format!("-p 7002 cluster setslot 190 node {id}");
            let argv = argv.split(' ').map(str::to_owned).collect();
            tab.send(Message::Act(Action::RunJob { at: Place::Host, argv, stdin: None }));
            if jumps {
                tab.skip(10_000);
            }
            assert_has(&summary(&mut tab, title), "Slots moved: 191");
        }
    }
}

#[test]
fn the_exit_code_of_a_script_says_nothing_about_its_reshard() {
    for suffix in [" | tail -1", "; false", "; sleep 60"] {
        let mut tab = Tab::new();
        tab.play(0);
        reshard_with(&mut tab, "7002", 20, suffix);
        tab.skip(3_000);
        let text = summary(&mut tab, "20 slots moved, completion not confirmed");
        assert_eq!(summary(&mut tab.reopened(), "20 slots moved"), text);
    }
}

#[test]
fn an_open_slot_can_be_fixed_only_when_every_master_is_reachable() {
    let mut tab = Tab::new();
    add_master(&mut tab);
    tab.play(8);
    let id = tab.world().node_id(tab.node("7002")).expect("an id");
    tab.say(&format!("redis-cli -p 7001 cluster setslot 5 migrating {id}"));
    tab.kill("7002");
    assert_has(&outranked_summary(&mut tab, "did not finish"), "cannot reach 7002");
    tab.skip(15_000);
    tab.send(Message::Diagnosis(DiagnosisMessage::Open));
    assert_has(&format!("{:?}", tab.view().diagnosis), "Slot 5 is open");
    tab.send(Message::Act(Action::Start(tab.node("7002"))));
    tab.skip(5_000);
    slotlab_app::inspect::try_remedies(&mut tab.session);
    crate::session::card::press(&mut tab, "Apply");
    tab.skip(5_000);
    assert!(tab.world().nodes().all(|(_, node)| node.cluster().all_migrating().next().is_none()));
}

#[test]
fn a_rebalance_has_one_summary_with_the_slots_of_each_master() {
    let mut tab = Tab::new();
    let id = tab.world().node_id(tab.node("7001")).expect("an id");
    tab.say(&format!("redis-cli --cluster rebalance 127.0.0.1:7001 --cluster-weight {id}=1.1"));
    let text = summary(&mut tab, "slots moved").replace(',', "");
    assert_eq!(tab.view().hints.notes, []);
    assert_eq!(chapters(&tab).matches("Moved").count(), 1);
    assert_eq!(view::summary(&tab.session).expect("it is open").title, "353 slots moved");
    assert_has(&text, &format!("7001: {} · ", slots(&tab, "7001")));
}

/// Runs the commands with slot 5176 open, and then gives it to 7002.
fn move_by_hand(tab: &mut Tab, from: &str, commands: &[&str]) {
    let [source, target] =
        [from, "7002"].map(|it| tab.world().node_id(tab.node(it)).expect("an id"));
    tab.say(&format!("redis-cli -p 7002 cluster setslot 5176 importing {source}"));
    tab.say(&format!("redis-cli -p {from} cluster setslot 5176 migrating {target}"));
    commands.iter().for_each(|it| tab.say(&format!("redis-cli -c -p {from} {it}")));
    tab.say(&format!("redis-cli -p 7002 cluster setslot 5176 node {target}"));
    tab.skip(3_000);
}

/// The migration's view, read directly, because the diagnosis replaces its card while keys are left behind or a node is
/// frozen.
fn migration(tab: &Tab) -> MigrationView {
    slotlab_app::inspect::migration(&tab.session).expect("slots have moved")
}

#[test]
fn only_migrated_keys_count_as_moved_with_their_slot() {
    let mut tab = Tab::new();
    tab.say("mset score 1 {score}deleted 1 {score}left 1");
    let commands =
        ["migrate 127.0.0.1 7002 score 0 1000", "del {score}deleted", "set {score}new 1"];
    move_by_hand(&mut tab, "7001", &commands);
    assert_eq!(migration(&tab).progress, "1 slot moved, with 1 key.");
    tab.say("del score");
    assert_eq!(migration(&tab).progress, "1 slot moved, with 1 key.");
}

#[test]
fn a_frozen_master_that_was_replaced_has_no_part_in_a_migration() {
    let mut tab = Tab::new();
    tab.say("set user:3 1");
    tab.say("set score 1");
    tab.say("docker pause redis-master-1");
    tab.skip(15_000);
    move_by_hand(&mut tab, "7004", &["migrate 127.0.0.1 7002 score 0 1000"]);
    let comparison = migration(&tab).comparison.expect("there are keys");
    assert_eq!(comparison.total, "of 2");
    assert_has(&comparison.note, "N stays 3");
    assert_has(&summary(&mut tab, "1 slot moved"), "7004 → 7002: 1");
}
