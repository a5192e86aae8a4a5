//! The Nodes control, used through the buttons that it shows.

use crate::session::card::{card, comparison};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::checksum;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{
    Message, OperationMessage, PlaybackMessage, SelectionMessage, UndoMessage,
};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::nodes_panel::{Column, NodesMessage, NodesPanelView, Role};

pub(crate) fn names() -> impl Iterator<Item = String> {
    (1..=300).map(|n| format!("user:{n}"))
}

/// At the speed Auto, with chapters that wait for Next.
pub(crate) fn lab(keys: impl Iterator<Item = String>) -> Tab {
    let mut tab = Tab::new();
    let stdin = Some(keys.map(|key| format!("set {key} 1\n")).collect());
    let argv = ["-c", "-p", "7001"].map(str::to_owned).into();
    tab.send(Message::Act(Action::RunJob { at: Place::Host, argv, stdin }));
    tab.skip(2_000);
    tab.send(PlaybackMessage::SetSpeed(PlaybackSpeed::Auto));
    tab.send(PlaybackMessage::Pace(NarrationPace::Step));
    tab
}

pub(crate) fn panel(tab: &mut Tab) -> NodesPanelView {
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Nodes)));
    tab.view().nodes_panel.expect("its tab is open")
}

fn send(tab: &mut Tab, message: NodesMessage) {
    tab.send(Message::Nodes(message));
}

#[track_caller]
pub(crate) fn press(tab: &mut Tab, button: impl Fn(NodesPanelView) -> Button) {
    let button = button(panel(tab));
    tab.send(button.message.expect(&button.reason));
}

/// Runs frames until `holds` is true, and returns the milliseconds that they took.
#[track_caller]
pub(crate) fn until(tab: &mut Tab, holds: impl Fn(&mut Tab) -> bool) -> u64 {
    for frame in 0..1_000 {
        tab.send(Message::Frame { elapsed: 30_000 });
        if holds(tab) {
            return frame * 30;
        }
    }
    panic!("it stays at {:#?}", panel(tab));
}

#[track_caller]
pub(crate) fn settle(tab: &mut Tab) -> u64 {
    let millis = until(tab, |tab| panel(tab).note.is_empty());
    assert_eq!(panel(tab).error, "");
    millis
}

fn with_fourth_master() -> Tab {
    let mut tab = lab(names());
    press(&mut tab, |it| it.add_master);
    settle(&mut tab);
    tab
}

pub(crate) fn reloaded(tab: Tab) -> Tab {
    let mut tab = tab.reopened();
    tab.send(PlaybackMessage::Pace(NarrationPace::Quick));
    tab
}

fn node<'a>(tab: &'a Tab, name: &str) -> &'a slotlab_engine::node::Node {
    tab.world().node(tab.node(name)).expect("it runs")
}

fn slots(tab: &Tab, name: &str) -> u16 {
    node(tab, name).cluster().me().slots().len()
}

pub(crate) fn follows(tab: &Tab, replica: &str, master: &str) -> bool {
    node(tab, replica).cluster().my_master() == Some(node(tab, master).cluster().myself())
}

/// Checks that no slot is open, and that the slots' owners hold `keys` keys in total.
#[track_caller]
pub(crate) fn assert_whole(tab: &Tab, keys: usize) {
    let mut found = 0;
    for (_, node) in tab.world().nodes() {
        let cluster = node.cluster();
        assert_eq!(cluster.all_migrating().chain(cluster.all_importing()).count(), 0);
        found +=
            cluster.me().slots().iter().map(|it| node.keyspace().count_in_slot(it)).sum::<usize>();
    }
    assert_eq!(found, keys);
}

#[test]
fn a_master_joins_in_one_press_and_one_undo_takes_it_back() {
    let mut tab = lab(names());
    assert_has(&panel(&mut tab).rebalance.reason, "already even");
    let command = "redis-cli --cluster add-node 127.0.0.1:7007 127.0.0.1:7001";
    assert_eq!(panel(&mut tab).add_master.commands[1], command);
    press(&mut tab, |it| it.add_master);
    assert!(settle(&mut tab) < 3_000);
    assert!(tab.world().nodes().all(|(_, node)| node.cluster().known_count() == 7));
    tab.send(UndoMessage::Undo);
    assert_eq!((tab.world().nodes().count(), node(&tab, "7001").cluster().known_count()), (6, 6));
    assert_whole(&tab, 300);
}

#[test]
fn a_replica_joins_the_master_without_one_even_across_a_reload() {
    let mut tab = with_fourth_master();
    press(&mut tab, |it| it.add_replica);
    until(&mut reloaded(tab), |tab| follows(tab, "7008", "7007"));
}

#[test]
fn a_rebalance_plays_in_seconds_and_ends_as_it_was_predicted() {
    let mut tab = with_fourth_master();
    press(&mut tab, |it| it.rebalance);
    let mut millis = until(&mut tab, |tab| 100 < slots(tab, "7007"));
    let (during, title, predicted) = (panel(&mut tab), card(&tab).title, comparison(&tab));
    assert_has(&during.move_slots.reason, "wait until the slots have moved");
    millis += settle(&mut tab);
    assert!((2_000..7_000).contains(&millis), "{millis} ms");
    assert_whole(&tab, 300);
    assert_eq!(title, "7007 takes a quarter");
    let by_modulo = names().map(|it| checksum(it.as_bytes())).filter(|it| it % 3 != it % 4).count();
    let shown: Vec<String> = predicted.rows.into_iter().map(|it| it.keys).collect();
    assert_eq!(shown, [node(&tab, "7007").keyspace().len(), by_modulo].map(|it| it.to_string()));
    let after = panel(&mut tab);
    assert_eq!(during.masters.rows, after.masters.rows);
    let last = card(&tab);
    assert_eq!(card(&reloaded(tab)), last);
}

#[test]
fn stopping_at_any_moment_leaves_no_open_slot() {
    let mut tab = with_fourth_master();
    for round in 0..16 {
        let before = slots(&tab, "7007");
        press(&mut tab, |it| it.rebalance);
        until(&mut tab, |tab| before < slots(tab, "7007"));
        tab.send(PlaybackMessage::SeekBy(round * 170));
        crate::session::card::press(&mut tab, "Stop moving");
        assert_whole(&tab, 300);
        settle(&mut tab);
    }
    for frames in [0, 5, 60, 100] {
        tab.send(OperationMessage::MoveSlots {
            first: 3000 + frames * 20,
            last: 3099 + frames * 20,
            to: tab.node("7002"),
        });
        (0..frames).for_each(|_| tab.send(Message::Frame { elapsed: 30_000 }));
        send(&mut tab, NodesMessage::Stop);
        settle(&mut tab);
        assert_whole(&tab, 300);
    }
}

#[test]
fn keys_with_any_name_move_one_by_one_across_undo_and_reload() {
    let keys = ["{a}1", r#""{a} $(x); 'y'""#, r#""{a}\xff\r""#];
    let mut tab = lab(keys.into_iter().map(str::to_owned));
    let slot = Slot::of(b"a").number();
    send(&mut tab, NodesMessage::SetKeyByKey(true));
    tab.send(OperationMessage::MoveSlots { first: slot, last: slot, to: tab.node("7001") });
    let choice =
        |nth| move |it: NodesPanelView| it.choice.expect("a slot is open").buttons.remove(nth);
    for moved in 1..=3 {
        press(&mut tab, choice(0));
        assert_eq!(node(&tab, "7001").keyspace().len(), moved);
    }
    tab.send(UndoMessage::Undo);
    let mut tab = reloaded(tab);
    assert_has(&panel(&mut tab).choice.expect("it is still open").text, "2 of 3");
    assert_has(&panel(&mut tab).choice.expect("it is open").text, "replies ASK");
    tab.say(&format!("redis-cli -p 7003 cluster setslot {slot} stable"));
    assert!(!panel(&mut tab).choice.expect("7001 still imports it").text.contains("ASK"));
    press(&mut tab, choice(1));
    assert_eq!(slots(&tab, "7001"), 5462);
    assert_whole(&tab, 3);
}

#[test]
fn the_form_names_what_is_wrong_and_moves_nothing_until_it_is_right() {
    let mut tab = lab(names());
    press(&mut tab, |it| it.move_slots);
    let submit = |tab: &mut Tab, first: &str, last: &str| {
        send(tab, NodesMessage::SetFirst(first.into()));
        send(tab, NodesMessage::SetLast(last.into()));
        send(tab, NodesMessage::SubmitForm);
    };
    for (first, last, error) in [
        ("x", "1", "first slot must be"),
        ("1", "16384", "last slot must be"),
        ("9", "1", "lower than"),
        ("5000", "6000", "ends at slot 5460"),
        ("16000", "16001", "7003 already owns"),
    ] {
        submit(&mut tab, first, last);
        assert_has(&panel(&mut tab).form.expect("it stays").summary.expect_err(error), error);
    }
    submit(&mut tab, "10", "109");
    tab.send(OperationMessage::MoveSlots { first: 200, last: 299, to: tab.node("7002") });
    assert_has(&panel(&mut tab).form.expect("the second move waits").submit.reason, "wait");
    settle(&mut tab);
    assert_eq!((slots(&tab, "7002"), slots(&tab, "7003")), (5462, 5561));
    assert_whole(&tab, 300);
}

#[test]
fn a_held_replica_goes_to_the_master_that_is_pressed() {
    let mut tab = lab(names());
    let replica = tab.node("7004");
    for (pressed, master) in [("7005", "7001"), ("7002", "7002")] {
        send(&mut tab, NodesMessage::HoldReplica { replica, is_dragged: false });
        tab.send(SelectionMessage::Pick(tab.node(pressed)));
        settle(&mut tab);
        assert!(follows(&tab, "7004", master) && tab.view().node_drag.held.is_none());
    }
}

#[test]
fn a_replica_and_masters_with_replicas_are_removed() {
    let mut tab = with_fourth_master();
    send(&mut tab, NodesMessage::Add(Role::Replica(None)));
    settle(&mut tab);
    for (name, left) in [("7007", 7), ("7008", 6), ("7003", 5)] {
        tab.send(OperationMessage::Drain(tab.node(name)));
        settle(&mut tab);
        assert_eq!(
            tab.world().nodes().filter(|(_, it)| it.cluster().known_count() == left).count(),
            left
        );
    }
    assert!(follows(&tab, "7006", "7001") || follows(&tab, "7006", "7002"));
    assert_whole(&tab, 300);
}

#[test]
fn a_drain_that_is_reloaded_midway_offers_the_removal() {
    let mut tab = lab(names());
    tab.send(OperationMessage::Drain(tab.node("7003")));
    until(&mut tab, |tab| slots(tab, "7003") < 5000);
    let mut tab = reloaded(tab);
    assert_has(&card(&tab).text.to_text(), "of 5,461 slots");
    settle(&mut tab);
    crate::session::card::press(&mut tab, "Remove 7003");
    settle(&mut tab);
    assert_eq!(node(&tab, "7001").cluster().known_count(), 5);
    assert_eq!(card(&tab).title, "You removed 7003");
    assert!(tab.view().console.prompt.last_output.is_empty());
    tab.send(OperationMessage::Isolate(tab.node("7001")));
    assert_eq!(card(&tab).title, "Network partition");
}

#[test]
fn a_typed_drain_only_offers_the_removal() {
    let mut tab = Tab::new();
    let id = node(&tab, "7003").cluster().myself();
    tab.say(&format!("redis-cli --cluster rebalance 127.0.0.1:7001 --cluster-weight {id}=0"));
    settle(&mut tab);
    assert_eq!(node(&tab, "7001").cluster().known_count(), 6);
    crate::session::card::press(&mut tab, "Remove 7003");
    until(&mut tab, |tab| node(tab, "7001").cluster().known_count() == 5);
}

#[test]
fn an_embed_drains_and_removes_a_master() {
    let mut tab = crate::controls::keys_panel::embed(&[("keys", "user:1..300")]);
    tab.skip(2_000);
    tab.send(OperationMessage::Drain(tab.node("7003")));
    until(&mut tab, |tab| tab.world().nodes().count() == 5);
    assert_whole(&tab, 300);
}

#[test]
fn a_reload_brings_no_advice_to_rebalance() {
    let buttons = view::card_buttons(&reloaded(with_fourth_master()).session);
    assert!(buttons.iter().all(|it| !it.commands.concat().contains("rebalance")), "{buttons:?}");
}

#[test]
fn a_fault_blocks_changes_with_its_reason_until_the_cluster_has_recovered() {
    let mut tab = lab(names());
    tab.send(Message::Act(Action::Pause(tab.node("7005"))));
    assert_has(&panel(&mut tab).rebalance.reason, "7005 cannot be reached");
    tab.send(UndoMessage::Undo);
    tab.kill("7001");
    assert_has(&panel(&mut tab).add_replica.reason, "every slot is served");
    assert_eq!(panel(&mut tab).masters.rows[0].keys, "down");
    tab.skip(20_000);
    press(&mut tab, |it| it.add_replica);
    settle(&mut tab);
    assert!(follows(&tab, "7007", "7004"));
}

#[test]
fn a_cluster_with_a_password_moves_slots_and_rebalances() {
    let mut tab = lab(names());
    for port in 7001..=7006 {
        tab.say(&format!("redis-cli -p {port} config set masterauth 'a b' requirepass 'a b'"));
    }
    tab.send(OperationMessage::MoveSlots { first: 0, last: 499, to: tab.node("7002") });
    settle(&mut tab);
    press(&mut tab, |it| it.rebalance);
    settle(&mut tab);
    assert!(5460 < slots(&tab, "7001"));
    assert_whole(&tab, 300);
}

#[test]
fn nine_masters_get_a_table_that_sorts() {
    let mut tab = lab(names());
    for _ in 0..6 {
        press(&mut tab, |it| it.add_master);
        settle(&mut tab);
    }
    for (descends, first) in [(true, "5,462"), (false, "0")] {
        send(&mut tab, NodesMessage::Sort(Column::Slots));
        let masters = panel(&mut tab).masters;
        assert_eq!(
            (masters.order, &*masters.rows[0].slots),
            (Some((Column::Slots, descends)), first)
        );
    }
}

#[test]
fn a_half_moved_slot_is_finished_after_a_failover_of_either_end() {
    for name in ["7001", "7003"] {
        let mut tab = lab((1..=3).map(|n| format!("{{a}}{n}")));
        let slot = Slot::of(b"a").number();
        send(&mut tab, NodesMessage::SetKeyByKey(true));
        tab.send(OperationMessage::MoveSlots { first: slot, last: slot, to: tab.node("7001") });
        send(&mut tab, NodesMessage::MoveNextKey);
        tab.skip(1_000);
        tab.kill(name);
        tab.skip(20_000);
        assert_has(&panel(&mut tab).choice.expect("it is open").text, "cannot be reached");
        tab.send(Message::Act(Action::Start(tab.node(name))));
        tab.skip(10_000);
        let before = panel(&mut tab);
        send(&mut tab, NodesMessage::FinishMove);
        assert_eq!(panel(&mut tab).choice, None, "{name}: {before:?}");
        assert_whole(&tab, 3);
    }
}

#[test]
fn a_stopped_move_is_said_to_be_less_than_a_complete_rehash() {
    let mut tab = with_fourth_master();
    press(&mut tab, |it| it.rebalance);
    until(&mut tab, |tab| 100 < slots(tab, "7007"));
    crate::session::card::press(&mut tab, "Stop moving");
    settle(&mut tab);
    assert_has(&comparison(&tab).note, "This move gives it less");
}

#[test]
fn a_prompt_without_a_connection_names_none() {
    let mut tab = with_fourth_master();
    press(&mut tab, |it| it.rebalance);
    until(&mut tab, |tab| 100 < slots(tab, "7007"));
    let tab = reloaded(tab);
    assert_eq!(tab.session.console_target(), None);
    assert_eq!(tab.view().stage.client.tooltip, "redis-cli: your commands come from here.");
}

#[test]
fn quick_presses_run_in_turn_and_each_is_an_undo_step() {
    let mut tab = lab(names());
    (0..5).for_each(|_| press(&mut tab, |it| it.add_master));
    press(&mut tab, |it| it.rebalance);
    assert_has(&panel(&mut tab).note, "5 more changes are queued");
    settle(&mut tab);
    assert_eq!((tab.world().availability().owners().len(), slots(&tab, "7011")), (8, 2048));
    assert_whole(&tab, 300);
    tab.send(UndoMessage::Undo);
    assert_eq!(slots(&tab, "7011"), 0);
    tab.send(UndoMessage::Undo);
    assert_eq!(tab.world().nodes().count(), 10);
}

#[test]
fn undo_a_rewind_and_an_outage_cancel_queued_presses() {
    let kill = Message::Act(Action::KillProcess(Tab::new().node("7002")));
    for (msg, servers, is_told) in [
        (Message::Undo(UndoMessage::Undo), 6, false),
        (Message::Playback(PlaybackMessage::SeekBy(-1_000_000)), 7, false),
        (kill, 7, true),
    ] {
        let mut tab = lab(names());
        (0..3).for_each(|_| press(&mut tab, |it| it.add_master));
        tab.send(msg);
        tab.skip(2_000);
        tab.play(3);
        assert_eq!(tab.world().spec().servers().count(), servers);
        assert_eq!(panel(&mut tab).error.contains("cancelled the queued"), is_told);
    }
}

#[test]
fn nodes_join_once_a_cut_off_master_is_replaced() {
    let mut tab = lab(names());
    tab.send(OperationMessage::Isolate(tab.node("7001")));
    assert_has(&panel(&mut tab).add_master.reason, "every slot is served");
    tab.skip(20_000);
    press(&mut tab, |it| it.add_replica);
    press(&mut tab, |it| it.add_master);
    settle(&mut tab);
    assert!(follows(&tab, "7007", "7004"));
    assert_eq!(node(&tab, "7002").cluster().known_count(), 8);
    assert_has(&panel(&mut tab).rebalance.reason, "7001 cannot be reached");
}
