//! Tests drawing a network partition line with the keyboard: the focus, the keys, and the notes shown meanwhile.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::picture::stage::view::packet_routes::PacketRouter;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::partition::{PartitionEffect, PartitionMessage, Scope};
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, OperationMessage, PlaybackMessage, SelectionMessage, UndoMessage,
};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::partition::PartitionNote;

/// The tutorial's cluster, formed and synchronized, and its servers 7001 to 7006.
fn tutorial() -> (Session, Vec<ContainerIx>) {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let run = session.run.as_ref().expect("it runs");
    let (later, servers) = (run.start().plus_micros(15_000_000), run.servers().to_vec());
    session.update(PlaybackMessage::Seek(later));
    session.take_effects();
    (session, servers)
}

fn note(session: &Session) -> PartitionNote {
    view::of(session).partition.expect("a note beside the ring")
}

fn behind(session: &Session) -> Vec<ContainerIx> {
    session.controls.partition_draft.iter().flat_map(|draft| draft.marked.iter().copied()).collect()
}

#[test]
fn the_partition_shortcut_focuses_a_node() {
    let (mut session, _) = tutorial();
    session.update(Message::Partition(PartitionMessage::DrawWithKeyboard));
    assert!(session.controls.partition_draft.is_some());
    assert!(session.take_effects().contains(&Effect::FocusNode), "no node gets the focus");
    // With a pointer, the focus stays where it is.
    let (mut session, _) = tutorial();
    session.update(Message::Partition(PartitionMessage::Draw));
    assert!(!session.take_effects().contains(&Effect::FocusNode));
}

#[test]
fn slots_cannot_be_selected_while_a_partition_is_drawn() {
    let (mut session, servers) = tutorial();
    session.update(Message::Partition(PartitionMessage::DrawWithKeyboard));
    let press = Message::Slots(SlotsMessage::Select { at: 100, key: None, is_dragged: false });
    session.update(press.clone());
    assert!(session.controls.slot_selection.is_none(), "the card of the slots opened");
    assert_eq!(behind(&session), [servers[0]], "7001 has slot 100");
    session.update(press.clone());
    assert_eq!(behind(&session), []);
    session.update(Message::Partition(PartitionMessage::DrawWithKeyboard));
    session.update(press);
    assert!(session.controls.slot_selection.is_some(), "without a line it opens the card");
}

#[test]
fn marking_a_node_names_it_and_enables_cut() {
    let (mut session, servers) = tutorial();
    session.update(Message::Partition(PartitionMessage::DrawWithKeyboard));
    let empty = note(&session);
    assert_eq!(
        (empty.marked_nodes.as_str(), &empty.actions[0].message),
        ("Selected: none yet", &None)
    );
    session.update(SelectionMessage::Pick(servers[1]));
    let one = note(&session);
    assert_eq!(one.marked_nodes, "Selected: 7002");
    assert_eq!(one.actions[0].message, Some(Message::Partition(PartitionMessage::Apply)));
    assert_eq!((one.title, one.text), (empty.title, empty.text), "what stands above stays");
    let stage = view::of(&session).stage;
    let pressed = stage.discs.iter().filter(|disc| disc.pressed).map(|disc| disc.name.as_str());
    assert_eq!(pressed.collect::<Vec<_>>(), ["7002"]);
}

/// Nine servers in three shards, in a diagram so small that each shard is one disc.
fn shards() -> Session {
    let service =
        |n| format!("  node-{n}: {{image: redis, command: redis-server --cluster-enabled yes}}\n");
    let servers: String = (1..=9).map(service).collect();
    let files = Files::new().with("compose.yaml", format!("services:\n{servers}"));
    let mut session = Session::new(Editor::new(files), Page::default());
    let run = session.run.as_ref().expect("it runs");
    let (start, at) = (run.start(), Place::Container(run.servers()[0]));
    session.update(PlaybackMessage::Seek(start.plus_micros(2_000_000)));
    let nodes: Vec<String> = (1..=9).map(|n| format!("node-{n}:6379")).collect();
    let create = format!("--cluster create {} --cluster-replicas 2 --cluster-yes", nodes.join(" "));
    let argv = create.split(' ').map(str::to_owned).collect();
    session.update(Message::Act(Action::RunJob { at, argv, stdin: None }));
    session.update(PlaybackMessage::Seek(start.plus_micros(25_000_000)));
    session.update(BrowserMessage::Resized {
        window: (200.0, 200.0),
        stage: (160.0, 120.0),
        track: 100.0,
    });
    session
}

#[test]
fn enter_on_a_folded_shard_marks_its_nodes_and_then_cuts() {
    let mut session = shards();
    session.update(Message::Partition(PartitionMessage::DrawWithKeyboard));
    let discs = view::of(&session).stage.discs;
    assert_eq!(discs.len(), 3, "each shard is one disc");
    assert!(note(&session).text.starts_with("Each disc is a shard"));
    let first = discs[0].ix;
    session.update(SelectionMessage::EnterShard(first));
    let shard = behind(&session);
    assert_eq!(shard.len(), 3);
    assert!(
        note(&session).marked_nodes.ends_with("with its 2 replicas"),
        "{}",
        note(&session).marked_nodes
    );
    session.update(SelectionMessage::EnterShard(first));
    assert!(session.controls.partition_draft.is_none());
    assert_eq!(session.active_partition().expect("the network is cut").cut_off, shard);
}

#[test]
fn nodes_that_are_cut_off_together_share_one_outline() {
    let (mut session, servers) = tutorial();
    for stage in [(1040.0, 600.0), (390.0, 280.0), (245.0, 214.0)] {
        session.update(BrowserMessage::Resized { window: (1440.0, 900.0), stage, track: 640.0 });
        let mut several = Vec::new();
        for (a, b) in (0..6).flat_map(|a| (0..a).map(move |b| (a, b))) {
            session.update(Message::Partition(PartitionMessage::Draw));
            session.update(Message::Partition(PartitionMessage::MarkEnclosed(vec![
                servers[a], servers[b],
            ])));
            session.update(Message::Partition(PartitionMessage::Apply));
            let fences = view::of(&session).stage.partition_lines;
            assert_eq!(fences.len(), 1);
            // Each subpath of the SVG path begins with `M`.
            if fences[0].path.matches('M').count() != 1 {
                several.push((7001 + b, 7001 + a));
            }
            session.update(Message::Partition(PartitionMessage::Heal));
        }
        assert_eq!(several, [], "they have several fences at {stage:?}");
    }
}

/// Draws a partition line around these servers, and runs for `seconds`.
fn cut(session: &mut Session, around: &[ContainerIx], steps: &[PartitionMessage], seconds: u64) {
    session.update(Message::Partition(PartitionMessage::Draw));
    session.update(Message::Partition(PartitionMessage::MarkEnclosed(around.to_vec())));
    for step in steps {
        session.update(Message::Partition(step.clone()));
    }
    session.update(Message::Partition(PartitionMessage::Apply));
    let now = session.run.as_ref().expect("it runs").world().now();
    session.update(PlaybackMessage::Seek(now.plus_micros(seconds * 1_000_000)));
}

#[test]
fn two_servers_can_be_parted_from_each_other_alone() {
    let (mut session, servers) = tutorial();
    let pair = [servers[0], servers[3]];
    cut(
        &mut session,
        &pair,
        &[PartitionMessage::Scope(Scope::Pair), PartitionMessage::Effect(PartitionEffect::Delay)],
        1,
    );
    assert_eq!(note(&session).title, "High latency between 7001 and 7004");
    let walls = view::of(&session).stage.partition_lines;
    assert_eq!(
        (walls.len(), walls[0].tooltip.as_str()),
        (1, "Traffic between 7001 and 7004 is delayed by 300 ms.")
    );
    session.update(Message::Partition(PartitionMessage::Effect(PartitionEffect::Block)));
    let now = session.run.as_ref().expect("it runs").world().now();
    session.update(PlaybackMessage::Seek(now.plus_micros(30_000_000)));
    let view = view::of(&session);
    let note = view.partition.expect("a note beside the ring");
    assert_eq!(note.title, "7001 and 7004 cannot reach each other");
    assert!(
        note.text.ends_with("7004 receives no writes from 7001: its data goes stale."),
        "{}",
        note.text
    );
    assert_eq!(view.top_bar.state, "Cluster ok", "there is no failover");
    session.update(Message::Partition(PartitionMessage::Heal));
    assert!(session.active_partition().is_none());
}

#[test]
fn only_two_can_be_parted_from_each_other_alone() {
    let (mut session, servers) = tutorial();
    cut(&mut session, &servers[..3], &[PartitionMessage::Scope(Scope::Pair)], 0);
    assert_eq!(session.active_partition().map(|cut| cut.scope), Some(Scope::Others));
}

#[test]
fn the_other_side_of_a_partition_explains_its_refusals() {
    let (mut session, servers) = tutorial();
    cut(&mut session, &servers[..2], &[], 20);
    let note = note(&session);
    assert_eq!(note.title, "The cut-off side has the majority");
    assert!(
        note.text.contains("On the other side 7003 reaches only 1 of 3 masters"),
        "{}",
        note.text
    );
    let beside = note.clients.iter().find(|client| client.title.contains("7003"));
    assert_eq!(
        beside.expect("a client beside 7003").answer,
        "(error) CLUSTERDOWN The cluster is down"
    );
}

#[test]
fn acting_in_the_past_keeps_the_old_branch_and_says_so() {
    let (mut session, servers) = tutorial();
    let now = session.run.as_ref().expect("it runs").world().now();
    session.update(Message::Act(Action::KillProcess(servers[0])));
    session.update(PlaybackMessage::Seek(now.plus_micros(9_000_000)));
    session.update(PlaybackMessage::Seek(now));
    session.update(Message::Act(Action::KillProcess(servers[1])));
    let toast = view::of(&session).undo.toast.expect("a word about it");
    assert!(toast.text.contains("The later events are saved as run 1"), "{}", toast.text);
}

#[test]
fn what_is_done_again_parts_no_run() {
    let (mut session, servers) = tutorial();
    session.update(Message::Act(Action::KillProcess(servers[0])));
    session.update(UndoMessage::Undo);
    session.update(UndoMessage::Redo);
    let toast = view::of(&session).undo.toast.expect("a word about it");
    assert!(!toast.text.contains("saved as run"), "{}", toast.text);
}

/// A packet drawn across the partition suggests that something gets through there.
#[test]
fn packets_cross_the_wall_once_or_not_at_all() {
    for size in [(900.0, 620.0), (390.0, 420.0), (720.0, 250.0)] {
        let (mut session, servers) = tutorial();
        session.page.stage_size = size;
        for behind in (1_u32..1 << 6).filter(|behind| behind.count_ones() <= 3) {
            let is_behind = |nth: usize| behind & (1 << nth) != 0;
            session.update(Message::Partition(PartitionMessage::DrawWithKeyboard));
            for nth in (0..6).filter(|&nth| is_behind(nth)) {
                session.update(SelectionMessage::Pick(servers[nth]));
            }
            session.update(Message::Partition(PartitionMessage::Apply));
            let view::View { stage, taken, .. } = view::of(&session);
            let (center, walls) = (stage.ring.center, &stage.partition_lines);
            let router = PacketRouter { center, walls, labels: &taken };
            let pairs = (0..6).flat_map(|one| (0..6).map(move |other| (one, other)));
            for (one, other) in pairs.filter(|(one, other)| one != other) {
                let way = router.route(stage.positions[one].1, stage.positions[other].1);
                let parted = is_behind(one) != is_behind(other);
                let crossed = router.crossings(&way);
                assert_eq!(crossed, usize::from(parted), "{size:?} {behind:06b} {one} to {other}");
            }
            session.update(Message::Partition(PartitionMessage::Heal));
        }
    }
}

#[test]
fn the_rings_name_does_not_tell_a_client_behind_a_partition_that_all_is_served() {
    let (mut session, servers) = tutorial();
    assert_eq!(view::of(&session).stage.aria_label, "Ring: all slots are served");
    session.update(Message::Partition(PartitionMessage::Draw));
    session.update(SelectionMessage::Pick(servers[0]));
    session.update(OperationMessage::ClientBehind(true));
    session.update(Message::Partition(PartitionMessage::Apply));
    let name = view::of(&session).stage.aria_label;
    assert_eq!(name, "Ring: all slots have a working master, but some connections are blocked");
}
