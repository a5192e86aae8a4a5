//! The Failures panel and the node menu, used through the buttons that they show.

use crate::tab::{Tab, assert_has};
use slotlab::protocol::internal::Message;
use slotlab::protocol::internal::bar::{BarMessage, ControlTab};
use slotlab::protocol::internal::button::Button;
use slotlab::protocol::internal::failures::FailuresPanelView;
use slotlab::protocol::internal::node_menu::MenuItem;
use slotlab::protocol::msg::partition::PartitionMsg;
use slotlab::session::Msg;
use slotlab::session::speed::Tempo;
use slotlab::words::Slot;

/// The default lab, after one press on Failures.
fn lab() -> Tab {
    let mut tab = Tab::new();
    tab.dispatch(Message::Bar(BarMessage::Open(ControlTab::Failures)));
    tab
}

fn panel(tab: &Tab) -> FailuresPanelView {
    tab.page().failures_panel.expect("its tab is open")
}

#[track_caller]
fn button(tab: &Tab, label: &str) -> Button {
    let view = panel(tab);
    let mut all = vec![view.fail_node, view.cut_network];
    all.extend(view.faults.into_iter().map(|it| it.restore).chain(view.restore_all));
    all.extend(
        view.quick_cuts.into_iter().map(|it| it.button).chain(view.write.map(|it| it.write)),
    );
    if let Some(picker) = view.picker {
        all.extend(picker.kinds.into_iter().chain(picker.rare_kinds));
        all.extend(picker.targets.into_iter().map(|it| it.button));
    }
    all.into_iter().find(|it| it.label == label).expect(label)
}

#[track_caller]
fn press(tab: &mut Tab, labels: &[&str]) {
    for label in labels {
        let button = button(tab, label);
        tab.dispatch(button.message.expect(&button.reason));
    }
}

fn faults(tab: &Tab) -> Vec<String> {
    panel(tab).faults.into_iter().map(|it| it.text).collect()
}

fn menu(tab: &mut Tab, node: &str) -> Vec<MenuItem> {
    tab.send(Msg::Menu(tab.node(node)));
    let items = tab.page().node_menu.expect("it is open").items;
    tab.send(Msg::CloseMenu);
    items
}

fn labels(tab: &mut Tab, node: &str) -> Vec<String> {
    let label = |item| match item {
        MenuItem::Action(button, _) => Some(button.label),
        MenuItem::Submenu(label, _) => Some(label),
        MenuItem::Separator | MenuItem::ShowCommands => None,
    };
    menu(tab, node).into_iter().filter_map(label).collect()
}

fn is_master(tab: &Tab, node: &str) -> bool {
    tab.world().node(tab.node(node)).is_some_and(|it| it.cluster().me().is_master())
}

fn is_served(tab: &Tab) -> bool {
    tab.world().service().served() == u32::from(Slot::COUNT)
}

#[test]
fn two_masters_are_killed_and_recovered_in_five_presses() {
    let mut tab = lab();
    press(&mut tab, &["Fail a node…", "7001", "7002"]);
    tab.skip(20_000);
    assert_eq!(tab.world().service().served(), 0);
    press(&mut tab, &["Restore all"]);
    tab.skip(20_000);
    assert!(is_served(&tab) && faults(&tab).is_empty());
    tab.send(Msg::Undo);
    assert_eq!(faults(&tab), ["7001 is down", "7002 is down"]);
}

#[test]
fn a_write_is_lost_in_a_partition_in_five_presses() {
    let mut tab = lab();
    tab.send(Msg::Tempo(Tempo::Auto));
    press(&mut tab, &["Cut network…", "7001"]);
    assert!(tab.session.is_paused(), "the node timeout waits for the write");
    press(&mut tab, &["Write a key on 7001"]);
    assert!(!tab.session.is_paused());
    tab.skip(20_000);
    assert_eq!(panel(&tab).write, None);
    press(&mut tab, &["Reconnect 7001"]);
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
        ("Lose a host", "host-1", "Power on"),
        ("Stop the container", "7002", "Start 7002"),
        ("Kill the container", "7001", "Restore all"),
        ("Clock one minute back", "7002", "Correct the clock"),
    ];
    for (kind, target, restore) in cases {
        let mut tab = lab();
        press(&mut tab, &["Fail a node…", "Other…", kind, target]);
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
    tab.send(Msg::Partition(PartitionMsg::Cut));
    tab.send(Msg::Isolate(tab.node("7006")));
    assert_has(&faults(&tab)[1], "Blocked: 7004, 7005");
    press(&mut tab, &["Heal"]);
    assert_eq!(faults(&tab), ["7006 is cut off"]);
}

#[test]
fn a_double_press_does_not_end_the_fault() {
    for kind in ["Freeze", "Cut off"] {
        let mut tab = lab();
        press(&mut tab, &["Fail a node…", kind]);
        let message = button(&tab, "7004").message.expect("it runs");
        tab.dispatch(message.clone());
        tab.dispatch(message);
        assert_eq!(faults(&tab).len(), 1);
        assert_has(&button(&tab, "7004").reason, "already");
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
            "Details"
        ]
    );
    assert_eq!(
        labels(&mut tab, "7005"),
        ["Promote…", "Move to another master…", "Remove", "Kill", "Freeze", "Cut off", "Details"]
    );
    tab.send(Msg::Isolate(tab.node("7002")));
    tab.kill("7002");
    assert_eq!(labels(&mut tab, "7002"), ["Start", "Reconnect", "Details"]);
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
            let MenuItem::Action(button, _) = kinds.remove(kind) else { panic!("no button") };
            button.message.into_iter().for_each(|message| tab.dispatch(message));
            tab.skip(2_000);
            is_master(&tab, "7004")
        });
        assert_eq!(promoted, expected, "without {killed:?}");
    }
}

#[test]
fn starting_one_killed_node_leaves_the_other_down() {
    let mut tab = lab();
    press(&mut tab, &["Fail a node…", "7001", "7002", "Start 7002"]);
    tab.skip(2_000);
    assert_eq!(faults(&tab), ["7001 is down"]);
}
