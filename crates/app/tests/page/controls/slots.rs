//! Tests dragging slots from the ring to another master.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_client_tools::compose::labs;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::{Action, Entry, EntryKind};
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, UndoMessage,
};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::console::ConsoleLine;
use slotlab_ui_protocol::view::nodes_panel::NodesMessage;
use slotlab_ui_protocol::view::point::{Point, angle_of};
use slotlab_ui_protocol::view::stage::Stage;

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

/// A formed cluster of six nodes.
fn lab() -> Session {
    let files = labs::find("tutorial-6").expect("there is such a lab").files();
    let mut session = Session::new(Editor::new(files), Page::default());
    pass(&mut session, 10);
    session
}

fn server(session: &Session, nth: usize) -> ContainerIx {
    session.run.as_ref().expect("it runs").servers()[nth]
}

fn owns(session: &Session, nth: usize, slot: u16) -> bool {
    let node = session.run.as_ref().expect("it runs").world().node(server(session, nth));
    let slot = Slot::new(slot).expect("a slot");
    node.expect("it runs").cluster().me().slots().contains(slot)
}

/// What programs printed since the lab began.
fn printed(session: &Session) -> String {
    let log = session.run.as_ref().expect("it runs").log();
    let text = |entry: &Entry| match &entry.kind {
        EntryKind::Output(text) => Some(format!("{text:?}\n")),
        EntryKind::Reply(reply) => Some(format!("{reply:?}\n")),
        _ => None,
    };
    log.iter().filter_map(text).collect()
}

#[test]
fn slots_that_are_moved_in_the_past_arrive() {
    for slots in [(5000, 5000), (5000, 5200)] {
        let mut session = lab();
        let early = session.run.as_ref().expect("it runs").start().plus_micros(8_000_000);
        session.update(PlaybackMessage::Seek(early));
        let to = server(&session, 1);
        session.update(OperationMessage::MoveSlots { first: slots.0, last: slots.1, to });
        session.playback.playing = true;
        pass(&mut session, 20);
        assert!(owns(&session, 1, slots.0) && owns(&session, 1, slots.1), "{slots:?}");
    }
}

fn on_the_ring(stage: &Stage, slot: u16) -> Point {
    stage.ring.center.polar(angle_of(slot), stage.ring.radius)
}

#[test]
fn a_part_of_an_arc_is_carried_to_another_master_and_undone_in_one_go() {
    let mut session = lab();
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    pass(&mut session, 1);
    let stage = view::of(&session).stage;
    let grip = stage.slot_handle_at(on_the_ring(&stage, 4_805)).expect("there is an arc");
    assert_eq!((grip.key.as_deref(), grip.slot / 10), (None, 480));
    session.update(grip.select_message(true));
    assert!(!session.playback.playing, "time runs while slots are in hand");

    let second = server(&session, 1);
    let under = stage.drop_target_at(on_the_ring(&stage, 6_000)).expect("7002 has that arc");
    assert_eq!(under, second);
    session.update(Message::Slots(SlotsMessage::DragOver(Some(under))));
    let hand = view::of(&session).stage.slot_selection.expect("slots in hand");
    assert_eq!(hand.drag_label, "Slots 4500–4999 → 7002");
    assert!(hand.card.is_none(), "a pointer carries them");

    session.update(Message::Slots(SlotsMessage::Drop));
    assert!(session.playback.playing && session.controls.slot_selection.is_none());
    let undo = view::of(&session).undo;
    assert_eq!(undo.toast.expect("it is said").text, "You started moving slots 4500–4999 to 7002");
    let began = session.run.as_ref().expect("it runs").world().now();
    while session.controls.migration.is_some() {
        pass(&mut session, 1);
    }
    let took = session.run.as_ref().expect("it runs").world().now().micros_since(began);
    eprintln!("500 slots took {} ms", took / 1000);
    assert!(took < 15_000_000, "{took} us");
    assert_eq!(
        view::of(&session).undo.toast.expect("what came of it is said").text,
        "Slots 4500–4999 are now on 7002, with no keys. 7001 redirects clients with MOVED."
    );
    pass(&mut session, 1);
    assert!(owns(&session, 1, 4_500) && owns(&session, 1, 4_999) && owns(&session, 0, 4_499));
    let arcs = view::of(&session).stage.arcs;
    assert!(
        arcs.iter().any(|arc| (arc.first, arc.last, arc.owner) == (4_500, 4_999, Some(second)))
    );

    session.update(UndoMessage::Undo);
    assert!(owns(&session, 0, 4_500) && owns(&session, 0, 4_999), "all of it is taken back");
    pass(&mut session, 3);
    assert!(owns(&session, 0, 4_500), "and it does not begin again");
}

#[test]
fn a_key_is_carried_and_its_old_master_answers_ask_then_moved() {
    let mut session = lab();
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    pass(&mut session, 1);
    let slot = Slot::of(b"score").number();
    session.update(Message::Slots(SlotsMessage::Select {
        at: slot,
        key: Some("score".into()),
        is_dragged: true,
    }));
    let third = server(&session, 2);
    session.update(Message::Slots(SlotsMessage::DragOver(Some(third))));
    assert_eq!(
        view::of(&session).stage.slot_selection.expect("in hand").drag_label,
        "score → 7003"
    );
    session.update(Message::Slots(SlotsMessage::Drop));
    pass(&mut session, 1);
    let way = view::of(&session).stage.migrations;
    assert_eq!(way.len(), 1, "the ring shows that it is on its way");
    assert!(
        way[0].tooltip.starts_with("Slot 5176 is migrating from 7001 to 7003."),
        "{}",
        way[0].tooltip
    );
    pass(&mut session, 10);
    assert!(owns(&session, 2, slot) && session.controls.migration.is_none());
    let printed = printed(&session);
    let at = |text: &str| printed.find(text).unwrap_or_else(|| panic!("{text}: {printed}"));
    assert!(at("ASK 5176 127.0.0.1:7003") < at("MOVED 5176 127.0.0.1:7003"));
    let shown: Vec<String> =
        view::of(&session).console.lines.iter().map(ConsoleLine::text).collect();
    assert!(shown.iter().any(|line| line.contains("cluster setslot 5176")), "{shown:?}");
    let errors = shown.iter().filter(|line| line.contains("ASK ") || line.contains("MOVED "));
    assert_eq!(errors.count(), 0, "nobody typed what that answers: {shown:?}");
}

#[test]
fn slots_can_be_moved_without_a_pointer() {
    let mut session = lab();
    session.update(Message::Slots(SlotsMessage::Select { at: 0, key: None, is_dragged: false }));
    let card = |session: &Session| {
        view::of(session).stage.slot_selection.and_then(|hand| hand.card).expect("a card is open")
    };
    let open = card(&session);
    assert_eq!(
        (open.title.as_str(), open.subtitle.as_str()),
        ("Slots 0–499", "of slots 0–5460, on 7001")
    );
    let names: Vec<&str> = open.targets.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(names, ["7002", "7003"]);
    session.update(open.range_choices[1].2.clone());
    let all = card(&session);
    assert_eq!(all.title, "Slots 0–5460");
    let msg = all.targets[0].1.clone();
    session.update(Message::Slots(SlotsMessage::Cancel));
    session.update(msg);
    let began = session.run.as_ref().expect("it runs").world().now();
    for _ in 0..60 {
        if owns(&session, 1, 5_460) {
            break;
        }
        pass(&mut session, 1);
    }
    let took = session.run.as_ref().expect("it runs").world().now().micros_since(began);
    let entries = session.run.as_ref().expect("it runs").log().len();
    eprintln!("5461 slots took {} ms, {entries} entries", took / 1000);
    assert!(owns(&session, 1, 0) && owns(&session, 1, 5_460));
}

#[test]
fn slots_of_a_silent_master_cannot_be_moved_and_the_reason_is_shown() {
    let mut session = lab();
    session.update(Message::Act(Action::KillProcess(server(&session, 0))));
    session.update(Message::Slots(SlotsMessage::Select { at: 100, key: None, is_dragged: true }));
    let hand = view::of(&session).stage.slot_selection.expect("in hand");
    assert_eq!(hand.drag_label, "No node serves these slots, so they cannot be moved.");
    session.update(Message::Slots(SlotsMessage::DragOver(Some(server(&session, 1)))));
    session.update(Message::Slots(SlotsMessage::Drop));
    assert!(session.controls.migration.is_none());
}

#[test]
fn a_moved_boundary_gives_the_slots_that_it_passes_to_the_neighbour() {
    let mut session = lab();
    let boundaries = slotlab_app::view::of(&session).data.ring.expect("a ring").boundaries;
    assert_eq!(boundaries.iter().map(|it| it.slot).collect::<Vec<_>>(), [0, 5461, 10923]);
    let shift = |session: &mut Session, at, offset| {
        session.update(Message::Slots(SlotsMessage::Select { at, key: None, is_dragged: true }));
        for offset in [-7, offset] {
            session.update(Message::Nodes(NodesMessage::ShiftBoundary(offset)));
        }
        view::of(session).stage.slot_selection.expect("slots are selected").drag_label
    };
    shift(&mut session, 5461, 0);
    session.update(Message::Slots(SlotsMessage::Drop));
    assert!(session.controls.migration.is_none());
    for (at, offset, description) in [
        (5461, 100, "Slots 5461–5560 → 7001"),
        (5461, i16::MAX, "Slots 5461–10922 → 7001"),
        (10923, i16::MIN, "Slots 5461–10922 → 7003"),
        (0, -100, "Slots 16284–16383 → 7001"),
    ] {
        assert_eq!(shift(&mut session, at, offset), description);
    }
    session.update(Message::Slots(SlotsMessage::Drop));
    pass(&mut session, 15);
    assert!(owns(&session, 0, 16284) && owns(&session, 0, 16383) && owns(&session, 2, 16283));
}
