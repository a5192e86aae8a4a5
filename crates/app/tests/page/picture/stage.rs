//! Tests that the cluster diagram (the stage) follows a run: node positions, colours, partitions and labels.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::partition::{CutDirection, PartitionEffect, PartitionMessage};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PageMessage, PlaybackMessage, SelectionMessage,
};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::phase::StoryPhase;
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;

fn seek(session: &mut Session, seconds: u64) {
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start.plus_micros(seconds * 1_000_000)));
}

/// The tutorial's cluster, formed and synchronized.
fn tutorial() -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    seek(&mut session, 15);
    session
}

/// Six servers that have not been joined into a cluster.
fn six_servers() -> Session {
    let servers: String = (1..=6)
        .map(|n| {
            format!("  node-{n}: {{image: redis, command: redis-server --cluster-enabled yes}}\n")
        })
        .collect();
    let files = Files::new().with("compose.yaml", format!("services:\n{servers}"));
    let mut session = Session::new(Editor::new(files), Page::default());
    seek(&mut session, 2);
    session
}

fn redis_cli(session: &mut Session, line: &str) {
    let at = Place::Container(server(session, 0));
    let argv = line.split(' ').map(str::to_owned).collect();
    session.update(Message::Act(Action::RunJob { at, argv, stdin: None }));
}

fn server(session: &Session, place: usize) -> ContainerIx {
    session.run.as_ref().expect("it runs").servers()[place]
}

fn stage(session: &Session) -> Stage {
    view::of(session).stage
}

fn disc<'a>(stage: &'a Stage, name: &str) -> &'a Disc {
    let names: Vec<&str> = stage.discs.iter().map(|disc| disc.name.as_str()).collect();
    stage
        .discs
        .iter()
        .find(|disc| disc.name == name)
        .unwrap_or_else(|| panic!("{name} of {names:?}"))
}

fn hue(stage: &Stage, name: &str) -> String {
    let class = &disc(stage, name).class;
    class.split(' ').find(|class| class.starts_with("sh-")).expect("a hue").to_owned()
}

fn places(stage: &Stage) -> Vec<(ContainerIx, Point)> {
    stage.positions.iter().map(|&(ix, at, _)| (ix, at)).collect()
}

fn is_on_ring(stage: &Stage, name: &str) -> bool {
    let disc = disc(stage, name);
    (disc.at.distance(stage.ring.center) - stage.ring.radius).abs() < disc.radius
}

fn says(stage: &Stage, words: &str) -> bool {
    stage.labels.iter().flat_map(|label| &label.lines).any(|line| line.text == words)
}

#[test]
fn masters_sit_on_their_slots_in_a_cluster_that_was_made_in_the_console() {
    let mut session = six_servers();
    redis_cli(
        &mut session,
        "--cluster create node-6:6379 node-4:6379 node-2:6379 node-1:6379 node-3:6379 node-5:6379 \
         --cluster-replicas 1 --cluster-yes",
    );
    seek(&mut session, 20);
    let stage = stage(&session);
    for (name, hue_of) in [("node-6", "sh-a"), ("node-4", "sh-b"), ("node-2", "sh-c")] {
        assert!(is_on_ring(&stage, name), "{name} is off the ring");
        assert_eq!(hue(&stage, name), hue_of);
    }
    for name in ["node-1", "node-3", "node-5"] {
        let off = disc(&stage, name).at.distance(stage.ring.center) - stage.ring.radius;
        assert!(20.0 < off, "the replica {name} stands on the ring");
    }
    assert!(
        stage.slot_connectors.is_empty(),
        "everybody sits on their slots: {:?}",
        stage.slot_connectors
    );
}

#[test]
fn a_server_that_joins_gets_a_place_of_its_own_and_keeps_all_hues_when_it_gets_slots() {
    let mut session = tutorial();
    let before = stage(&session);
    let template = server(&session, 0);
    session.update(Message::Act(Action::AddServer { template }));
    seek(&mut session, 17);
    let after = stage(&session);
    assert_eq!(after.positions.len(), 7);
    assert_eq!(places(&before)[..], places(&after)[..6], "who was there has moved");
    for (ix, at, radius) in &after.positions[..6] {
        let (_, new, own) = after.positions[6];
        assert!(radius + own < at.distance(new), "it stands on {ix:?}");
    }
    redis_cli(&mut session, "--cluster add-node 127.0.0.1:7007 127.0.0.1:7001");
    seek(&mut session, 22);
    redis_cli(&mut session, "--cluster rebalance 127.0.0.1:7001 --cluster-use-empty-masters");
    seek(&mut session, 60);
    let shared = stage(&session);
    for (name, of) in [("7001", "sh-a"), ("7002", "sh-b"), ("7003", "sh-c"), ("7007", "sh-d")] {
        assert_eq!(hue(&shared, name), of, "{name}");
    }
    for name in ["7001", "7002", "7003", "7007"] {
        assert!(is_on_ring(&shared, name), "the master {name} is not on its arc");
    }
}

#[test]
fn a_promoted_replica_inherits_the_colour_and_the_slots() {
    let mut session = tutorial();
    let (before, first) = (stage(&session), server(&session, 0));
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    seek(&mut session, 17);
    session.update(Message::Act(Action::KillProcess(first)));
    seek(&mut session, 35);
    let after = stage(&session);
    assert_eq!(hue(&after, "7004"), hue(&before, "7001"));
    assert_eq!(disc(&after, "7004").at, disc(&before, "7001").at, "7004 stands on its slots");
    assert!(says(&after, "promoted"), "{:?}", after.labels);
    assert!(says(&after, "score"), "the key is not marked: {:?}", after.labels);
    session.update(Message::Act(Action::Start(first)));
    seek(&mut session, 45);
    let back = stage(&session);
    assert_eq!(hue(&back, "7001"), hue(&before, "7001"), "it came back as a replica of its shard");
    assert!(!is_on_ring(&back, "7001"), "a replica stands beside the ring");
}

#[test]
fn a_partition_cuts_off_the_enclosed_nodes_until_it_is_healed() {
    let mut session = tutorial();
    session.update(Message::Partition(PartitionMessage::Draw));
    assert!(!session.playback.playing, "time runs while a line is drawn");
    let calm = stage(&session);
    let at = disc(&calm, "7001").at;
    let corner = |x: f64, y: f64| Point { x: at.x + x, y: at.y + y };
    let around =
        [corner(-40.0, -40.0), corner(40.0, -40.0), corner(40.0, 40.0), corner(-40.0, 40.0)];
    let behind = slotlab_ui_protocol::view::stroke::nodes_behind(&calm, &around);
    assert_eq!(behind, [server(&session, 0)]);
    session.update(Message::Partition(PartitionMessage::MarkEnclosed(behind)));
    session.update(Message::Partition(PartitionMessage::Direction(CutDirection::Out)));
    session.update(Message::Partition(PartitionMessage::Apply));
    seek(&mut session, 40);
    let view = view::of(&session);
    assert_eq!(view.stage.partition_lines.len(), 1);
    assert!(
        says(&view.stage, "outbound blocked") && says(&view.stage, "cut off"),
        "{:?}",
        view.stage.labels
    );
    let note = view.partition.expect("a note beside the ring");
    assert_eq!(note.title, "7001 is up, but in the minority");
    assert_eq!(
        note.text,
        "7001 reaches 1 of 3 masters: itself. So it rejects all reads and writes. The other side promoted 7004 \
         in its place."
    );
    session.update(Message::Partition(PartitionMessage::Heal));
    let healed = view::of(&session);
    assert!(healed.stage.partition_lines.is_empty() && healed.partition.is_none());
}

#[test]
fn a_partition_line_cuts_off_the_smaller_side() {
    let session = tutorial();
    let calm = stage(&session);
    let (first, last) = (disc(&calm, "7001").at, disc(&calm, "7005").at);
    // From above the ring down to its right, past 7001, 7004 and 7005.
    let x = calm.ring.center.x + 30.0;
    let behind = slotlab_ui_protocol::view::stroke::nodes_behind(
        &calm,
        &[
            Point { x, y: 10.0 },
            Point { x, y: calm.height / 2.0 },
            Point { x, y: calm.height - 10.0 },
        ],
    );
    assert!(x < first.x && x < last.x);
    let named: Vec<String> =
        behind.iter().map(|&ix| session.run.as_ref().expect("it runs").name_of(ix)).collect();
    assert_eq!(named, ["7001", "7004", "7005"]);
}

#[test]
fn a_slow_link_is_no_partition() {
    let mut session = tutorial();
    let third = server(&session, 2);
    session.update(Message::Partition(PartitionMessage::Draw));
    session.update(Message::Partition(PartitionMessage::Mark(third)));
    session.update(Message::Partition(PartitionMessage::Effect(PartitionEffect::Delay)));
    session.update(Message::Partition(PartitionMessage::Apply));
    seek(&mut session, 30);
    let stage = stage(&session);
    assert!(says(&stage, "+300 ms latency"), "{:?}", stage.labels);
    assert!(!disc(&stage, "7003").class.contains("cutoff"));
}

#[test]
fn nodes_on_one_side_of_a_partition_reach_each_other() {
    let mut session = tutorial();
    let both = vec![server(&session, 0), server(&session, 3)];
    session.update(Message::Partition(PartitionMessage::Draw));
    session.update(Message::Partition(PartitionMessage::MarkEnclosed(both)));
    session.update(Message::Partition(PartitionMessage::Apply));
    seek(&mut session, 16);
    let view = view::of(&session);
    let note = view.partition.expect("a note beside the ring");
    assert_eq!(note.title, "7001 and 7004 are unaware of the partition");
    assert!(note.text.ends_with("On the cut-off side, 7001 and 7004 still reach each other."));
    let answers: Vec<&str> = note.clients.iter().map(|client| client.answer.as_str()).collect();
    assert_eq!(answers, ["OK", "no reply"], "beside 7001, and at the prompt");
}

#[test]
fn a_key_stays_on_the_ring_when_all_its_copies_are_down() {
    let mut session = tutorial();
    // The key's slot is on 7002, so the command is redirected.
    session.update(ConsoleMessage::RunLine("set user:1 old".into()));
    seek(&mut session, 17);
    for (node, until) in [(1, 35), (4, 40)] {
        let ix = server(&session, node);
        session.update(Message::Act(Action::KillProcess(ix)));
        seek(&mut session, until);
        let keys = view::of(&session).data.ring.expect("a ring").dots;
        assert_eq!(keys.len(), 1, "after {until} s");
        assert_eq!(keys[0].key, b"user:1");
    }
}

#[test]
fn the_tour_is_shown_only_while_it_applies() {
    let mut session = tutorial();
    assert!(view::tour(&session).is_some(), "a whole cluster has its tour");
    session.update(Message::Act(Action::KillProcess(server(&session, 3))));
    assert!(view::tour(&session).is_none(), "7001 has no replica that could take over");
    // Then the master: the cluster is down, and refuses the write.
    session.update(Message::Act(Action::KillProcess(server(&session, 0))));
    seek(&mut session, 30);
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    seek(&mut session, 32);
    let view = view::of(&session);
    assert!(view::tour(&session).is_none());
    assert!(!says(&view.stage, "score"), "a refused write is not on the ring");
}

/// The page may not be redrawn between two key presses, so a key's meaning must be decided when it arrives.
#[test]
fn a_press_marks_a_node_for_a_partition_and_enter_cuts() {
    let mut session = tutorial();
    let node = server(&session, 5);
    for msg in [
        Message::Partition(PartitionMessage::Draw),
        Message::Selection(SelectionMessage::Pick(node)),
    ] {
        session.update(msg);
    }
    assert_eq!(view::of(&session).node_menu, None, "no card opens over the line");
    session.update(SelectionMessage::Enter(node));
    assert!(session.controls.partition_draft.is_none());
    assert!(view::of(&session).partition.is_some(), "the network is split");
    session.update(SelectionMessage::Enter(node));
    assert!(view::of(&session).node_menu.is_some(), "without a line Enter opens the card");
}

#[test]
fn every_slot_is_drawn_as_its_owners_while_some_move() {
    let mut session = tutorial();
    session.update(OperationMessage::AddServer);
    seek(&mut session, 17);
    for command in [
        "add-node 127.0.0.1:7007 127.0.0.1:7001",
        "rebalance 127.0.0.1:7001 --cluster-use-empty-masters",
    ] {
        session.update(ConsoleMessage::RunLine(format!("redis-cli --cluster {command}")));
        for _ in 0..120 {
            let now = session.run.as_ref().expect("it runs").world().now();
            session.update(PlaybackMessage::Seek(now.plus_micros(50_000)));
            for arc in stage(&session).arcs {
                assert!(arc.hue != "sh-none" && arc.owner.is_some(), "{arc:?}");
            }
        }
    }
    assert!(3 < stage(&session).arcs.len(), "nothing moved");
}

#[test]
fn a_replica_that_joins_or_migrates_stands_beside_its_master() {
    let nearest_master = |session: &Session, name: &str| {
        let discs = view::of(session).stage.discs;
        let at = |name: &str| discs.iter().find(|disc| disc.name == name).expect("it is drawn").at;
        let far = |master: &str| at(master).distance(at(name));
        ["7001", "7002", "7003"].into_iter().min_by(|a, b| far(a).total_cmp(&far(b)))
    };
    let mut browser = crate::browser::Browser::new();
    let mut session = browser.load();
    browser
        .send(&mut session, PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Enter("spare".into())));
    let spares = |session: &Session| ["7004", "7007"].map(|name| nearest_master(session, name));
    assert_eq!(spares(&session), [Some("7001"); 2]);
    browser.send(&mut session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    let is_told = (0..1000).any(|_| {
        browser.send(&mut session, Message::Frame { elapsed: 50_000 });
        view::chapter(&session).is_some_and(|told| told.title == "7004 migrates to 7002")
    });
    assert!(is_told, "while it is watched");
    browser.send(&mut session, Message::Lessons(LessonsMessage::SkipToEnd));
    assert_eq!(spares(&session), [Some("7001"); 2], "no node moves within a part");
    session.lessons.active = None;
    assert_eq!(spares(&session), [Some("7002"), Some("7001")]);
    let marks = view::of(&session).timeline.marks;
    assert!(marks.iter().any(|mark| mark.phase == StoryPhase::Migrated), "{marks:?}");
}
