//! Tests the page's controls for nodes, keys and the lab.

use crate::view::{self, View};
use slotlab_app::Session;
use slotlab_app::controls::view::node_actions;
use slotlab_app::labs::editor::Editor;
use slotlab_app::lessons::first_steps::TourProgress;
use slotlab_client_tools::compose::labs;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, ContainerState, EntryKind, WriteOutcome};
use slotlab_ui_protocol::article::{Article, Control};
use slotlab_ui_protocol::messages::keys::NodeKeysMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PageMessage, SelectionMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{InspectorTab, Page};
use slotlab_ui_protocol::view::button::Button;

use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::inspector::TabView;

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

/// A built-in lab after ten seconds.
fn lab(name: &str) -> Session {
    let files = labs::find(name).expect("there is such a lab").files();
    let mut session = Session::new(Editor::new(files), Page::default());
    pass(&mut session, 10);
    session
}

fn server(session: &Session, nth: usize) -> ContainerIx {
    session.run.as_ref().expect("it runs").servers()[nth]
}

/// An embed without panels, where the node menu has the steps of joining, after a node has been added.
fn with_added_node() -> Session {
    let mut session = lab("tutorial-6");
    session.embed.article =
        Some(Article { hidden_controls: vec![Control::Tools], ..Article::default() });
    session.update(OperationMessage::AddServer);
    session
}

/// A button in the menu of the added node.
fn named(session: &mut Session, label: &str) -> Option<Button> {
    session.update(SelectionMessage::OpenMenu(server(session, 6)));
    let button = view::menu_buttons(session).into_iter().find(|it| it.label == label);
    session.update(SelectionMessage::CloseMenu);
    button
}

fn state(session: &Session, ix: ContainerIx) -> ContainerState {
    session.run.as_ref().expect("it runs").world().state(ix)
}

#[test]
fn a_click_selects_exactly_what_was_clicked_also_the_second_time() {
    let mut session = lab("tutorial-6");
    let first = server(&session, 0);
    for _ in 0..2 {
        session.update(SelectionMessage::Pick(first));
        assert_eq!(session.controls.selected, Some(first));
        assert_eq!(view::of(&session).node_menu.expect("its menu opens").title, "7001");
    }
}

#[test]
fn a_key_acts_on_the_node_with_the_focus_and_on_no_other() {
    let mut session = lab("tutorial-6");
    let [first, second] = [0, 1].map(|nth| server(&session, nth));
    session.update(SelectionMessage::Select(first));
    let msg = node_actions::for_key(&session, "7002", "k").expect("K kills");
    session.update(msg);
    assert_eq!(state(&session, first), ContainerState::Running);
    assert_eq!(state(&session, second), ContainerState::Exited(137));
    assert_eq!(node_actions::for_key(&session, "7002", "k"), None, "what is dead cannot be killed");
    assert_eq!(node_actions::for_key(&session, "7001", "x"), None);
}

/// A button of a node's menu.
fn menu_item(lab_name: &str, nth: usize, label: &str) -> Button {
    let mut session = lab(lab_name);
    session.update(SelectionMessage::OpenMenu(server(&session, nth)));
    view::menu_buttons(&session).into_iter().find(|it| it.label == label).expect(label)
}

#[test]
fn a_crash_says_what_the_file_makes_docker_do() {
    let crash = menu_item("tutorial-6", 0, "Crash (restart policy applies)").description;
    assert!(crash.contains("restart: always") && crash.contains("usually no failover"), "{crash}");
}

#[test]
fn a_fault_names_the_other_servers_that_it_stops() {
    let kill = menu_item("tutorial-6", 0, "Kill the container");
    assert!(kill.description.contains("7002, 7003, 7004, 7005, 7006. Clients cannot"), "{kill:?}");
    assert_eq!(kill.commands, ["docker kill redis-master-1"]);
    assert!(!menu_item("tutorial-6", 1, "Kill the container").description.contains("7003"));
    let power = menu_item("three-hosts", 0, "Power off the host").description;
    assert!(power.contains("1b") && !power.contains("2a"), "{power}");
}

#[test]
fn a_node_is_added_joins_gets_its_part_and_is_undone() {
    let mut session = with_added_node();
    let count = |session: &Session| session.run.as_ref().expect("it runs").servers().len();
    assert_eq!(count(&session), 7);
    let added = server(&session, 6);
    assert_eq!(session.controls.selected, Some(added));
    assert_ne!(session.console_target(), Some(added), "the prompt stays with who can answer");
    pass(&mut session, 2);
    assert!(view::of(&session).stage.discs.iter().any(|disc| disc.name == "7007"));
    let master = named(&mut session, "Add to the cluster as a master").expect("a button");
    assert_eq!(master.commands, ["redis-cli --cluster add-node 127.0.0.1:7007 127.0.0.1:7001"]);
    session.update(master.message.expect("it works"));

    // Even when pressed as soon as it is enabled, the button gives the node its full share of the slots.
    let slots = (0..1000).find_map(|_| {
        session.update(Message::Frame { elapsed: 50_000 });
        named(&mut session, "Rebalance slots").filter(|it| it.message.is_some())
    });
    let slots = slots.expect("it is enabled");
    assert!(slots.commands[0].ends_with("--cluster-use-empty-masters"), "{slots:?}");
    session.update(slots.message.expect("it works"));
    pass(&mut session, 60);
    let run = session.run.as_ref().expect("it runs");
    let node = run.world().node(added).expect("it runs");
    assert_eq!(node.cluster().me().slots().len(), 4096);
    assert_eq!(named(&mut session, "Rebalance slots"), None);
    for _ in 0..3 {
        session.update(UndoMessage::Undo);
    }
    assert_eq!(count(&session), 6, "a past without it has it not");
}

#[test]
fn a_slot_that_was_left_open_is_finished_before_more_are_given() {
    let mut session = with_added_node();
    pass(&mut session, 2);
    let press = |session: &mut Session, label: &str| {
        let message = named(session, label).and_then(|it| it.message).expect(label);
        session.update(message);
    };
    press(&mut session, "Add to the cluster as a master");
    pass(&mut session, 10);
    let run = session.run.as_ref().expect("it runs");
    let id = |nth| run.last_id(server(&session, nth)).expect("it has one").to_string();
    let half = [
        format!("redis-cli -p 7007 cluster setslot 100 importing {}", id(0)),
        format!("redis-cli -p 7001 cluster setslot 100 migrating {}", id(6)),
    ];
    for line in half {
        session.update(ConsoleMessage::RunLine(line));
        pass(&mut session, 1);
    }
    press(&mut session, "Fix the open slot");
    pass(&mut session, 10);
    press(&mut session, "Rebalance slots");
    pass(&mut session, 60);
    assert_eq!(named(&mut session, "Rebalance slots"), None);
}

#[test]
fn a_replica_that_is_killed_right_after_boot_is_still_a_replica() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let is_replica = |session: &Session| {
        let world = session.run.as_ref().expect("it runs").world();
        world.node(server(session, 3)).is_some_and(|node| node.cluster().is_replica())
    };
    while !is_replica(&session) {
        session.update(Message::Frame { elapsed: 10_000 });
    }
    let ix = server(&session, 3);
    session.update(Message::Act(Action::KillProcess(ix)));
    session.update(SelectionMessage::OpenMenu(ix));
    let menu = view::of(&session).node_menu.expect("it is open");
    assert_eq!(menu.summary, "replica of 7001 · down");
}

#[test]
fn the_log_of_a_node_is_read_from_top_to_bottom() {
    let mut session = lab("tutorial-6");
    session.update(SelectionMessage::Select(server(&session, 1)));
    session.update(PageMessage::Inspector(InspectorTab::Log));
    let Some(TabView::Log { lines, .. }) = view::of(&session).inspector.map(|panel| panel.body)
    else {
        panic!("the log is open")
    };
    let at = |line: &(String, String)| line.0.parse::<f64>().expect("seconds");
    assert!(lines.windows(2).all(|pair| at(&pair[0]) <= at(&pair[1])), "{lines:?}");
}

fn keys(view: View) -> slotlab_ui_protocol::view::keys::KeysListing {
    match view.inspector.expect("one is selected").body {
        TabView::Keys(keys) => *keys,
        other => panic!("the keys are open, not {other:?}"),
    }
}

#[test]
fn an_open_key_shows_its_value_and_where_it_can_move() {
    let mut session = lab("tutorial-6");
    session.update(SelectionMessage::Select(server(&session, 0)));
    session.update(PageMessage::Inspector(InspectorTab::Keys));
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    pass(&mut session, 1);
    session.update(OperationMessage::Keys(NodeKeysMessage::Open(Some("score".into()))));
    let open = keys(view::of(&session)).open.expect("it is there");
    assert_eq!(open.lines, [(String::new(), "42".to_owned())]);
    assert!(open.summary.starts_with("string"), "{}", open.summary);
    assert_eq!(
        open.move_targets.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>(),
        ["7002", "7003"]
    );
}

#[test]
fn a_keys_slot_moves_step_by_step_and_asks_on_the_way() {
    let mut session = lab("tutorial-6");
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    pass(&mut session, 1);
    let [from, to] = [0, 1].map(|nth| server(&session, nth));
    let slot = Slot::of(b"score").number();
    session.update(OperationMessage::MoveSlots { first: slot, last: slot, to });
    let has = |session: &Session, ix: ContainerIx| {
        let world = session.run.as_ref().expect("it runs").world();
        let node = world.node(ix).expect("it runs");
        let owns = node.cluster().me().slots().contains(Slot::of(b"score"));
        (owns, node.keyspace().get(b"score").is_some())
    };
    let mut seen = vec![has(&session, from)];
    for _ in 0..200 {
        session.update(Message::Frame { elapsed: 50_000 });
        if seen.last() != Some(&has(&session, from)) {
            seen.push(has(&session, from));
        }
    }
    // With the key, then without it (ASK), then without the slot (MOVED).
    assert_eq!(seen, [(true, true), (true, false), (false, false)]);
    assert_eq!(has(&session, to), (true, true));
    let next = session.learning.tour.progress(session.run.as_ref().expect("it runs"));
    assert_eq!(
        next,
        Some(TourProgress::Kill { key: "score".into(), master: to }),
        "nobody died yet"
    );
}

#[test]
fn an_application_writes_until_it_is_stopped() {
    let mut session = lab("three-hosts");
    session.update(OperationMessage::Application(true));
    assert!(session.is_writing());
    pass(&mut session, 4);
    let fine = |session: &Session| {
        let log = session.run.as_ref().expect("it runs").log();
        let fine = |entry: &&slotlab_engine::sim::Entry| matches!(&entry.kind, EntryKind::Write(write) if write.outcome == WriteOutcome::Acknowledged);
        log.iter().filter(fine).count()
    };
    let written = fine(&session);
    assert!(12 <= written, "{written} in four seconds");
    session.update(OperationMessage::Application(false));
    pass(&mut session, 2);
    assert!(!session.is_writing());
    assert!(fine(&session) <= written + 1);
}

#[test]
fn a_lost_disk_comes_back_empty_under_a_new_id() {
    let mut session = lab("tutorial-6");
    let ix = server(&session, 1);
    let id = |session: &Session| session.run.as_ref().expect("it runs").world().node_id(ix);
    let before = id(&session);
    session.update(OperationMessage::LoseDisk(ix));
    pass(&mut session, 2);
    assert_eq!(state(&session, ix), ContainerState::Running);
    assert_ne!(id(&session), before);
}
