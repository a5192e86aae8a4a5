//! Every press gets its own result on the card, and a lost write outranks routine news.

use super::card::card;
use crate::controls::failures_panel::{choose, press};
use crate::controls::pins::{pin, write};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::inspect;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::card::CardKind;
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::nodes_panel::NodesMessage;

fn shop() -> Tab {
    let mut tab = Tab::at("lab=tutorial-6&keys=user:1..300");
    tab.send(PageMessage::Steps(false));
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Failures)));
    tab.skip(2_000);
    tab
}

fn says(tab: &Tab) -> String {
    view::text(&card(tab))
}

fn run(tab: &mut Tab, line: &str) {
    tab.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Directive(line.into()))));
    assert_eq!(tab.session.lessons.script_error, None);
}

#[test]
fn a_moved_replica_has_a_card_and_a_mark_and_its_old_master_is_named() {
    let mut tab = shop();
    tab.send(Message::Nodes(NodesMessage::HoldReplica {
        replica: tab.node("7006"),
        is_dragged: false,
    }));
    tab.send(Message::Nodes(NodesMessage::DropReplica(Some(tab.node("7001")))));
    tab.skip(3_000);
    assert_has(&says(&tab), "7006 is now a replica of 7001.");
    assert_has(&says(&tab), "7003 now has no replica.");
    assert_has(&format!("{:?}", tab.view().action_marks), "replica moved");
}

#[test]
fn a_replica_that_migrates_by_itself_is_reported() {
    let mut tab = shop();
    for line in ["add-master", "rebalance", "add-replica 7002"] {
        run(&mut tab, line);
    }
    tab.skip(30_000);
    assert_has(&says(&tab), "migrated to 7007. 7007 had no replica");
}

#[test]
fn a_power_loss_of_all_servers_explains_no_vote_and_no_single_node() {
    let mut tab = shop();
    let message = choose(&mut tab, "7002", "Power off the host");
    tab.send(message);
    tab.skip(5_000);
    assert_has(&says(&tab), "No server is running.");
    press(&mut tab, &["Restore all"]);
    tab.skip(10_000);
    assert_has(&says(&tab), "All 6 servers are running again.");
}

#[test]
fn an_applied_remedy_is_the_result_and_not_the_failover_before_it() {
    let mut tab = shop();
    tab.kill("7003");
    tab.skip(15_000);
    let id = |tab: &Tab, name| tab.world().node_id(tab.node(name)).expect("it has run");
    tab.say(&format!("redis-cli -p 7002 cluster setslot 3558 importing {}", id(&tab, "7001")));
    tab.say(&format!("redis-cli -p 7001 cluster setslot 3558 migrating {}", id(&tab, "7002")));
    tab.send(Message::Act(Action::Start(tab.node("7003"))));
    tab.skip(10_000);
    tab.send(Message::Diagnosis(slotlab_ui_protocol::view::diagnosis::DiagnosisMessage::Open));
    tab.send(PlaybackMessage::TogglePlay);
    inspect::try_remedies(&mut tab.session);
    super::card::press(&mut tab, "Apply");
    tab.skip(10_000);
    assert!(
        says(&tab).starts_with("Applied: ") && says(&tab).contains("healthy again"),
        "{}",
        says(&tab)
    );
}

#[test]
fn a_lost_write_outranks_a_later_failover_and_the_repair() {
    let mut tab = shop();
    pin(&mut tab, "order:pen");
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    write(&mut tab, "paid");
    while tab.world().history().lost_writes().next().is_none() {
        tab.skip(100);
    }
    tab.send(Message::Act(Action::Pause(tab.node("7002"))));
    tab.skip(20_000);
    assert_eq!(card(&tab).kind, CardKind::LostWrites, "{}", says(&tab));
    press(&mut tab, &["Restore all"]);
    tab.skip(20_000);
    assert_eq!(card(&tab).kind, CardKind::LostWrites, "{}", says(&tab));
}
