//! The Failures panel and the node menu, used through the buttons that they show.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::partition::{PartitionEffect, PartitionMessage};
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, ProjectMessage, SelectionMessage,
    UndoMessage,
};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::failures_panel::FailuresPanelView;
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::node_menu::MenuItem;
use slotlab_ui_protocol::view::pins::PinsMessage;

/// The default lab, after one press on Failures.
fn lab() -> Tab {
    let mut tab = Tab::new();
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Failures)));
    tab
}

fn panel(tab: &Tab) -> FailuresPanelView {
    tab.view().failures_panel.expect("its tab is open")
}

#[track_caller]
fn button(tab: &Tab, label: &str) -> Button {
    let view = panel(tab);
    let mut all = vec![view.fail_node, view.cut_network];
    all.extend(view.faults.into_iter().map(|it| it.restore).chain([view.restore_all]));
    all.extend(view.quick_cuts.into_iter().map(|it| it.button));
    all.extend(view.nodes.into_iter().map(|it| it.button));
    all.into_iter().find(|it| it.label == label).expect(label)
}

#[track_caller]
pub(crate) fn press(tab: &mut Tab, labels: &[&str]) {
    for label in labels {
        let button = button(tab, label);
        tab.send(button.message.expect(&button.reason));
    }
}

fn faults(tab: &Tab) -> Vec<String> {
    panel(tab).faults.into_iter().map(|it| it.text).collect()
}

fn menu(tab: &mut Tab, node: &str) -> Vec<MenuItem> {
    tab.send(SelectionMessage::OpenMenu(tab.node(node)));
    let items = tab.view().node_menu.expect("it is open").items;
    tab.send(SelectionMessage::CloseMenu);
    items
}

/// The buttons on all pages of a node's menu.
pub(crate) fn buttons(tab: &mut Tab, node: &str) -> Vec<Button> {
    tab.send(SelectionMessage::OpenMenu(tab.node(node)));
    let buttons = view::menu_buttons(&tab.session);
    tab.send(SelectionMessage::CloseMenu);
    buttons
}

#[track_caller]
pub(crate) fn choose(tab: &mut Tab, node: &str, label: &str) -> Message {
    let button = buttons(tab, node).into_iter().find(|it| it.label == label).expect(label);
    let message = button.message.expect(&button.reason);
    tab.send(message.clone());
    message
}

/// The first page of a menu.
pub(crate) fn labels(tab: &mut Tab, node: &str) -> Vec<String> {
    let label = |item| match item {
        MenuItem::Action(button) => Some(button.label),
        MenuItem::Submenu(label, _) => Some(label),
        MenuItem::Separator | MenuItem::ShowCommands => None,
    };
    menu(tab, node).into_iter().filter_map(label).collect()
}

fn is_master(tab: &Tab, node: &str) -> bool {
    tab.world().node(tab.node(node)).is_some_and(|it| it.cluster().me().is_master())
}

fn is_served(tab: &Tab) -> bool {
    tab.world().availability().served() == u32::from(Slot::COUNT)
}

#[test]
fn restore_all_ends_all_faults_in_one_undo_step() {
    let mut tab = lab();
    assert_eq!(panel(&tab).restore_all.reason, "No fault is active.");
    ["7001", "7002"].into_iter().for_each(|node| tab.kill(node));
    tab.skip(20_000);
    assert_eq!(tab.world().availability().served(), 0);
    press(&mut tab, &["Restore all"]);
    tab.skip(20_000);
    assert!(is_served(&tab) && faults(&tab).is_empty());
    tab.send(UndoMessage::Undo);
    assert_eq!(faults(&tab), ["7001 is down", "7002 is down"]);
}

#[test]
fn a_write_is_lost_in_a_partition_in_five_presses() {
    let mut tab = lab();
    tab.send(PlaybackMessage::SetSpeed(PlaybackSpeed::Auto));
    press(&mut tab, &["Cut network…", "7001"]);
    assert!(tab.session.is_paused(), "the node timeout waits for the write");
    tab.send(Message::Pins(PinsMessage::Write));
    assert!(!tab.session.is_paused());
    tab.skip(20_000);
    press(&mut tab, &["Restore all"]);
    tab.skip(20_000);
    assert_eq!(tab.world().history().lost_writes().count(), 1);
    assert!(is_served(&tab) && !is_master(&tab, "7001"));
}

#[test]
fn every_lasting_fault_ends_with_one_press() {
    let cases = [
        ("Kill", "7002", "Start 7002"),
        ("Freeze", "7002", "Resume 7002"),
        ("Cut off", "7005", "Reconnect 7005"),
        ("Cut replication", "7005", "Heal"),
        ("Slow replication", "7005", "Heal"),
        ("Power off the host", "7002", "Power on"),
        ("Stop the container", "7002", "Start 7002"),
        ("Kill the container", "7001", "Restore all"),
        ("Clock one minute back", "7002", "Correct the clock"),
    ];
    for (kind, target, restore) in cases {
        let mut tab = lab();
        choose(&mut tab, target, kind);
        tab.skip(12_000);
        assert!(!button(&tab, restore).commands.is_empty(), "{kind}");
        press(&mut tab, &[restore]);
        tab.skip(30_000);
        assert_eq!(faults(&tab), [""; 0], "{kind}");
        assert!(is_served(&tab) && tab.world().nodes().count() == 6, "{kind}");
    }
}

#[test]
fn an_older_partition_is_healed_alone() {
    let mut tab = lab();
    tab.mark(&["7004", "7005"]);
    tab.send(Message::Partition(PartitionMessage::Apply));
    tab.send(OperationMessage::Isolate(tab.node("7006")));
    assert_has(&faults(&tab)[1], "Blocked: 7004, 7005");
    press(&mut tab, &["Heal"]);
    assert_eq!(faults(&tab), ["7006 is cut off"]);
}

#[test]
fn a_double_press_does_not_end_the_fault() {
    for kind in ["Freeze", "Cut off", "Cut replication"] {
        let mut tab = lab();
        let message = choose(&mut tab, "7004", kind);
        tab.send(message);
        assert_eq!(faults(&tab).len(), 1);
    }
}

#[test]
fn the_menu_has_at_most_six_verbs() {
    let mut tab = lab();
    assert_eq!(
        labels(&mut tab, "7002"),
        [
            "Add a replica",
            "Move slots…",
            "Drain and remove",
            "Kill",
            "Freeze",
            "Cut off",
            "More…",
            "Details"
        ]
    );
    assert_eq!(
        labels(&mut tab, "7005"),
        [
            "Promote…",
            "Move to another master…",
            "Remove",
            "Kill",
            "Freeze",
            "Cut off",
            "More…",
            "Details"
        ]
    );
    tab.send(OperationMessage::Isolate(tab.node("7002")));
    tab.kill("7002");
    assert_eq!(labels(&mut tab, "7002"), ["Remove", "Start", "Reconnect", "More…", "Details"]);
}

#[test]
fn fail_a_node_opens_the_same_menu() {
    let mut tab = lab();
    press(&mut tab, &["Fail a node…", "7005"]);
    assert_eq!(panel(&tab).nodes, []);
    assert_eq!(tab.view().node_menu.expect("it is open").items, menu(&mut tab, "7005"));
}

#[test]
fn each_promotion_needs_what_its_description_says() {
    let cases: [(&[&str], _); 3] = [
        (&[], [true; 3]),
        (&["7001"], [false, true, true]),
        (&["7001", "7002"], [false, false, true]),
    ];
    for (killed, expected) in cases {
        let promoted = [0, 1, 2].map(|kind| {
            let mut tab = lab();
            tab.skip(10_000);
            killed.iter().for_each(|node| tab.kill(node));
            let MenuItem::Submenu(_, mut kinds) = menu(&mut tab, "7004").remove(0) else {
                panic!("no Promote")
            };
            let MenuItem::Action(button) = kinds.remove(kind) else { panic!("no button") };
            button.message.into_iter().for_each(|message| tab.send(message));
            tab.skip(2_000);
            is_master(&tab, "7004")
        });
        assert_eq!(promoted, expected, "without {killed:?}");
    }
}

#[test]
fn starting_one_killed_node_leaves_the_other_down() {
    let mut tab = lab();
    ["7001", "7002"].into_iter().for_each(|node| tab.kill(node));
    press(&mut tab, &["Start 7002"]);
    tab.skip(2_000);
    assert_eq!(faults(&tab), ["7001 is down"]);
}

/// The buttons that act on the cluster, in the three panels and in every node's menu.
fn controls(tab: &mut Tab) -> Vec<Button> {
    let mut all = Vec::new();
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Keys)));
    let keys = tab.view().keys_panel.expect("it is open");
    all.extend(keys.add.samples.into_iter().chain([keys.add.button]));
    all.extend(keys.traffic.modes);
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Nodes)));
    let nodes = tab.view().nodes_panel.expect("it is open");
    all.extend([nodes.add_master, nodes.add_replica, nodes.rebalance]);
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Failures)));
    all.extend(panel(tab).faults.into_iter().map(|it| it.restore));
    all.extend(tab.view().stage.discs.iter().flat_map(|it| buttons(tab, &it.name)));
    let only_opens = |it: &str| it.ends_with('…') || ["Details", "Open a terminal"].contains(&it);
    all.retain(|it| it.message.is_some() && !only_opens(&it.label));
    all
}

#[test]
fn every_control_previews_commands_or_a_comment() {
    let programs = "# SLOTLAB redis-cli docker kill pkill nsenter poweroff date chronyc printf for";
    for (name, node) in [("tutorial-6", "7001"), ("three-hosts", "host-1a")] {
        let mut tab = Tab::new();
        tab.send(ProjectMessage::OpenLab(name.into()));
        tab.skip(5_000);
        tab.send(Message::Keys(KeysMessage::AddPattern("user:1..9".into())));
        tab.skip(2_000);
        let mut all = controls(&mut tab);
        for fault in ["partition", "one-way", "reject", "reset", "slow 5ms", "lossy 10"] {
            tab.send(ConsoleMessage::RunLine(format!("SLOTLAB {fault} {node} | rest")));
        }
        tab.kill(node);
        all.extend(controls(&mut tab));
        assert_eq!(faults(&tab).len(), 7);
        for Button { label, commands, .. } in all {
            for line in commands.join("\n").split('\n') {
                let is_real = programs.split(' ').any(|it| line.split(' ').next() == Some(it));
                assert!(is_real && !line.contains(['<', '\u{2068}']), "{name}, {label}: {line}");
            }
        }
    }
}

#[test]
fn a_partition_previews_the_addresses_of_its_other_side() {
    let commands = |tab: &Tab| tab.view().partition_commands.concat();
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-hosts".into()));
    tab.skip(5_000);
    tab.mark(&["host-1a", "host-1b"]);
    let cut = commands(&tab);
    assert_has(
        &cut,
        "host-1b-1) -n iptables -I INPUT -s 10.10.2.11,10.10.2.12,10.10.3.11,10.10.3.12,",
    );
    assert_eq!(cut.lines().count(), 4);
    tab.send(Message::Partition(PartitionMessage::Apply));
    assert_eq!(commands(&tab), cut.replace(" -I ", " -D "));
    tab.mark(&["host-2a"]);
    tab.send(Message::Partition(PartitionMessage::Effect(PartitionEffect::Delay)));
    assert_eq!(commands(&tab).matches("netem delay 300000us").count(), 6);
    let mut tab = lab();
    tab.mark(&["7001"]);
    assert_has(&commands(&tab), "# No exact command: these nodes share");
}

#[test]
fn the_toast_names_all_that_one_press_restored() {
    let mut tab = lab();
    ["7001", "7002", "7003", "7004"].into_iter().for_each(|node| tab.kill(node));
    press(&mut tab, &["Start 7004", "Restore all"]);
    assert_has(&tab.view().undo.toast.expect("a toast").text, "You started 7001, 7002, 7003");
}
