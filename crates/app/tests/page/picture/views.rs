//! The views, the hosts of a lab, and where the panels go.

mod drawings;
mod requests;

use crate::tab::{Tab, assert_has};
use slotlab_ui_protocol::messages::builder::{BuildMessage, HostMessage};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, Navigation, OperationMessage, PageMessage, ProjectMessage,
    SelectionMessage,
};
use slotlab_ui_protocol::page::{Dialog, Panel, StageKind, Topic};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::navigation::{PanelLayout, SideTab};

fn hosts(tab: &mut Tab) -> Vec<String> {
    tab.show(StageKind::Hosts);
    tab.tables()[0].rows.iter().map(|row| row[1].trim().to_owned()).collect()
}

#[test]
fn switching_keeps_time_and_selection_and_every_view_has_a_table() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.play(12);
    tab.send(SelectionMessage::Select(tab.node("7004")));
    let before = (tab.world().now(), tab.session.controls.selected);
    for &view in StageKind::ALL {
        tab.navigate(Navigation::View(view));
        assert_eq!(tab.view().diagram.is_some(), view != StageKind::Ring);
        assert!(!tab.rows().is_empty(), "{view:?}");
        assert_eq!((tab.world().now(), tab.session.controls.selected), before);
    }
}

#[test]
fn the_address_opens_a_view_and_each_topic_remembers_its_own() {
    let mut tab = Tab::at("view=beliefs");
    assert_eq!(tab.view().navigation.query, "?view=beliefs");
    tab.send(Message::Topic(Topic::Build));
    assert_eq!(tab.view().navigation.view, StageKind::Hosts);
    tab.send(Message::Topic(Topic::Failover));
    assert_eq!(tab.view().navigation.view, StageKind::Beliefs);
    assert_has(&Tab::at("view=rign").view().notice.expect("a notice"), "“rign”");
}

#[test]
fn a_lesson_opens_in_its_view() {
    let mut tab = Tab::new();
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
    for (lesson, view) in [("machines", StageKind::Hosts), ("moved", StageKind::Requests)] {
        tab.send(Message::Lessons(LessonsMessage::Enter(lesson.into())));
        assert_eq!(tab.view().navigation.view, view, "{lesson}");
    }
}

#[test]
fn slots_show_owners_key_counts_and_open_slots() {
    let mut tab = Tab::at("view=slots");
    tab.say("set foo bar");
    tab.navigate(Navigation::Slot(12182));
    assert_eq!(tab.diagram().status.trim(), "Slot 12182: 7003, 1 key.");
    assert_eq!(tab.rows()[2], "10923–16383 | 7003 | 5,461 | 1");
    let target = tab.world().node(tab.node("7001")).expect("it runs").cluster().myself();
    tab.say(&format!("redis-cli -p 7003 cluster setslot 12182 migrating {target}"));
    assert_eq!(tab.tables()[1].rows, [["12182", "7003 is migrating it to 7001."]]);
}

#[test]
fn beliefs_differ_between_the_sides_of_a_partition() {
    let mut tab = Tab::at("view=beliefs");
    tab.send(OperationMessage::Isolate(tab.node("7001")));
    tab.play(12);
    let rows = tab.tables().remove(0).rows;
    assert_eq!(rows[0][1], "itself, master");
    assert!(rows[0][2..].iter().all(|cell| cell == "PFAIL, reports 1/2"), "{:?}", rows[0]);
    assert!(rows[1..].iter().all(|row| row[1].starts_with("FAIL")), "{rows:?}");
    assert_eq!(rows[1][4], "ok, master", "7004 was promoted");
}

#[test]
fn the_sequence_folds_pings_and_highlights_what_led_to_a_promotion() {
    let mut tab = Tab::at("view=sequence");
    tab.kill("7001");
    tab.play(12);
    let rows = tab.rows();
    assert!(rows.len() < 30, "{rows:#?}");
    assert_has(&rows.join("\n"), "AUTH_REQUEST 7004 → 7002");
    let events = tab.diagram().targets;
    let is_vote = |shape: &&Shape| matches!(shape, Shape::Text(.., text) if text == "AUTH_ACK");
    assert_eq!(
        events.iter().flat_map(|it| &it.shapes).filter(is_vote).count(),
        2,
        "an arrow for each vote"
    );
    let vote = events.iter().rfind(|it| it.label.contains("AUTH_ACK")).expect("a vote");
    tab.send(vote.msg.clone());
    let events = tab.diagram().targets;
    let causes: Vec<&str> =
        events.iter().filter(|it| it.class.contains("cause")).map(|it| &*it.label).collect();
    assert_has(&causes.join("\n"), "AUTH_REQUEST");
    assert_has(&causes.join("\n"), "FAIL");
    assert_has(&causes.join("\n"), "7002 marks 7001 PFAIL");
    assert_has(&causes.join("\n"), "7003 marks 7001 PFAIL");
    assert!(causes.len() < events.len());
}

#[test]
fn more_than_thirty_nodes_are_aggregated() {
    let mut tab = Tab::at("topic=build&masters=16&replicas=1&hosts=4");
    tab.send(Message::Build(BuildMessage::Create));
    assert_eq!(tab.diagram().targets.len(), 4, "a tile for each host");
    assert_eq!(tab.rows().len(), 32);
    tab.kill("7001");
    tab.play(10);
    assert_eq!(tab.show(StageKind::Beliefs).targets.len(), 1, "only the suspected node");
    assert!(tab.show(StageKind::Sequence).targets.len() < 30);
}

#[test]
fn a_host_loses_power_with_all_its_nodes() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("three-hosts".into()));
    assert_eq!(hosts(&mut tab), ["host-1", "host-1", "host-2", "host-2", "host-3", "host-3"]);
    for (is_on, running) in [(false, 4), (true, 6)] {
        tab.send(Message::Host(HostMessage::Power(1, is_on)));
        tab.play(3);
        assert_eq!(tab.world().nodes().count(), running);
    }
}

#[test]
fn a_replica_that_is_down_stays_in_the_row_of_its_last_master() {
    let mut tab = Tab::at("view=hosts");
    let master = tab.world().node(tab.node("7001")).expect("it runs").cluster().myself();
    tab.say(&format!("redis-cli -p 7005 cluster replicate {master}"));
    tab.play(2);
    let shapes = |tab: &Tab| format!("{:?}", tab.diagram().targets[4].shapes);
    assert_has(&shapes(&tab), "sh-a");
    tab.kill("7005");
    tab.play(1);
    assert_has(&shapes(&tab), "sh-a");
}

#[test]
fn in_a_pasted_cluster_one_address_is_one_host_until_the_user_corrects_it() {
    let line = |nth: usize, slots: &str| {
        let flags = if nth == 1 { "myself,master" } else { "master" };
        format!(
            "{} 10.0.1.{nth}:6379@16379 {flags} - 0 0 {nth} connected {slots}\n",
            nth.to_string().repeat(40)
        )
    };
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Paste(
        line(1, "0-5460") + &line(2, "5461-10922") + &line(3, "10923-16383"),
    ));
    tab.send(ProjectMessage::PasteDialog(slotlab_ui_protocol::messages::paste::PasteMessage::Open));
    assert_eq!(hosts(&mut tab), ["10.0.1.1", "10.0.1.2", "10.0.1.3"]);
    tab.send(Message::Host(HostMessage::Move(1, 0)));
    tab.send(Message::Host(HostMessage::Zone(0, "zone-a".into())));
    let corrected = ["10.0.1.1 zone-a", "10.0.1.1 zone-a", "10.0.1.3"];
    assert_eq!(hosts(&mut tab), corrected);
    assert_eq!(hosts(&mut tab.reopened()), corrected);
}

#[test]
fn node_details_take_the_column_in_a_narrow_window_and_files_never_do() {
    for (window, layout, tabs) in [
        ((1920.0, 1080.0), PanelLayout::Columns, &[][..]),
        ((1600.0, 900.0), PanelLayout::Columns, &[]),
        ((1440.0, 900.0), PanelLayout::TextTab, &[SideTab::Text, SideTab::Node]),
        ((390.0, 844.0), PanelLayout::Sheet, &[SideTab::Text, SideTab::Node]),
    ] {
        let mut tab = Tab::new();
        tab.send(BrowserMessage::Resized { window, stage: (480.0, 320.0), track: 300.0 });
        tab.send(PageMessage::TogglePanel(Panel::Files));
        tab.send(PageMessage::TogglePanel(Panel::Node));
        let navigation = tab.view().navigation;
        assert_eq!((navigation.panel_layout, &navigation.tabs[..]), (layout, tabs), "{window:?}");
        assert!(navigation.shows(SideTab::Node), "the last one is in front");
    }
}

#[test]
fn a_very_low_stage_shows_the_slot_bar_with_every_node() {
    let mut tab = Tab::new();
    tab.send(BrowserMessage::Resized {
        window: (390.0, 664.0),
        stage: (390.0, 96.0),
        track: 300.0,
    });
    let bar = tab.diagram();
    assert_eq!(bar.targets.len(), 6);
    assert!(bar.size.0 <= 390.0 && bar.size.1 <= 96.0, "{:?}", bar.size);
}
