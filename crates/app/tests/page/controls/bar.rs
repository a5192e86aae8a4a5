//! The bar Nodes | Keys | Failures, and the first screen.

use crate::tab::Tab;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, OperationMessage, PageMessage, PlaybackMessage,
    ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::bar::ControlTab::{Failures, Keys, Nodes};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};

fn open(tab: &mut Tab, control: ControlTab) {
    tab.send(Message::Bar(BarMessage::Open(control)));
}

/// The selected tab, whose panel must be the only one.
fn selected(tab: &Tab) -> Option<ControlTab> {
    let page = tab.view();
    let panels =
        [page.nodes_panel.is_some(), page.keys_panel.is_some(), page.failures_panel.is_some()];
    assert_eq!(panels, ControlTab::ALL.map(|it| Some(it) == page.bar.open));
    page.bar.open
}

fn is_first_screen(tab: &Tab) -> bool {
    tab.view().bar.is_first_screen
}

#[test]
fn a_fault_opens_failures_once_and_a_reload_keeps_the_chosen_tab() {
    let mut tab = Tab::new();
    assert_eq!(selected(&tab), Some(Keys));
    tab.kill("7001");
    tab.play(1);
    assert_eq!(selected(&tab), Some(Failures));
    for control in [Keys, Nodes] {
        open(&mut tab, control);
        tab.skip(15_000);
        tab = tab.reopened();
        tab.play(1);
        assert_eq!(selected(&tab), Some(control));
    }
}

#[test]
fn a_new_server_opens_nodes_and_a_partition_failures() {
    let mut tab = Tab::new();
    open(&mut tab, Keys);
    tab.send(OperationMessage::AddServer);
    tab.play(1);
    assert_eq!(selected(&tab), Some(Nodes));
    tab.send(Message::Partition(PartitionMessage::Draw));
    assert_eq!(selected(&tab), Some(Failures));
    open(&mut tab, Keys);
    assert_eq!((selected(&tab), tab.view().partition), (Some(Keys), None));
}

#[test]
fn the_bar_leads_back_from_what_an_address_opens() {
    for query in ["topic=hash", "topic=build", "topic=what-if", "client=lettuce:6.8"] {
        let mut tab = Tab::at(query);
        assert_eq!((tab.view().screen.has_bar(), selected(&tab)), (true, None), "{query}");
        open(&mut tab, Nodes);
        assert_eq!(selected(&tab), Some(Nodes), "{query}");
        assert_eq!(tab.view().diagram, None, "{query}");
    }
}

#[test]
fn the_bar_closes_node_details_that_cover_its_panel() {
    let mut tab = Tab::new();
    tab.send(BrowserMessage::Resized {
        window: (1280.0, 720.0),
        stage: (880.0, 516.0),
        track: 400.0,
    });
    tab.send(PageMessage::TogglePanel(Panel::Node));
    open(&mut tab, Keys);
    assert!(!tab.view().outline.open.node);
}

#[test]
fn the_first_screen_lasts_until_something_is_done() {
    for msg in [
        Message::Playback(PlaybackMessage::TogglePlay),
        Message::Console(ConsoleMessage::RunLine("set a 1".into())),
        Message::Page(PageMessage::TogglePanel(Panel::Files)),
    ] {
        let mut tab = Tab::new();
        tab.send(Message::Frame { elapsed: 50_000 });
        assert!(is_first_screen(&tab));
        tab.send(msg.clone());
        tab.send(UndoMessage::Undo);
        assert!(!is_first_screen(&tab), "{msg:?}");
    }
}

#[test]
fn returning_to_a_lab_with_a_failure_keeps_the_tab() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.play(1);
    open(&mut tab, Keys);
    tab.send(ProjectMessage::OpenLab("three-hosts".into()));
    assert!(tab.view().timeline.marks.is_empty());
    tab.send(UndoMessage::Undo);
    assert!(!tab.view().timeline.marks.is_empty());
    assert_eq!(selected(&tab), Some(Keys));
}
