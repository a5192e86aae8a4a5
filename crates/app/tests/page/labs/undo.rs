//! Tests that every action can be undone and redone.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, ContainerState};
use slotlab_ui_protocol::messages::speed::{PlaybackSpeed, REAL_TIME};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, SelectionMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Page};
use slotlab_ui_protocol::view::console::ConsoleLine;

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

/// The tutorial's lab after ten seconds, and its first master.
fn lab() -> (Session, ContainerIx) {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(PlaybackMessage::SetSpeed(PlaybackSpeed::Fixed(REAL_TIME)));
    pass(&mut session, 10);
    let first = session.run.as_ref().expect("it runs").servers()[0];
    (session, first)
}

fn now(session: &Session) -> u64 {
    let run = session.run.as_ref().expect("it runs");
    run.world().now().micros_since(run.start())
}

fn is_up(session: &Session, ix: ContainerIx) -> bool {
    let world = session.run.as_ref().expect("it runs").world();
    world.state(ix) == ContainerState::Running && world.node(ix).is_some()
}

#[test]
fn a_kill_is_taken_back_but_not_the_time_since() {
    let (mut session, first) = lab();
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 3);
    assert!(!is_up(&session, first));
    let before = now(&session);
    session.update(UndoMessage::Undo);
    assert!(is_up(&session, first), "7001 runs again");
    assert_eq!(now(&session), before, "and it is as late as it was");
    session.update(UndoMessage::Redo);
    assert!(!is_up(&session, first), "7001 is dead again");
    assert_eq!(now(&session), before);
}

#[test]
fn the_run_without_the_kill_is_the_run_in_which_it_never_was() {
    let (mut session, first) = lab();
    session.update(PlaybackMessage::TogglePlay);
    session.update(ConsoleMessage::Input("set score 42".into()));
    session.update(ConsoleMessage::Submit);
    session.update(Message::Act(Action::KillProcess(first)));
    session.update(UndoMessage::Undo);
    let told = session.recording().expect("it runs");
    assert!(!told.actions.iter().any(|(_, action)| matches!(action, Action::KillProcess(_))));
    session.update(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    let console = view::of(&session).console;
    let mut lines = console.lines.iter().map(ConsoleLine::text);
    assert!(lines.any(|line| line == "set score 42"), "the command before it stays");
}

#[test]
fn an_undone_action_is_no_branch() {
    let (mut session, first) = lab();
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 1);
    for _ in 0..3 {
        session.update(UndoMessage::Undo);
        assert!(view::of(&session).timeline.branches.is_empty());
        session.update(UndoMessage::Redo);
        assert!(view::of(&session).timeline.branches.is_empty());
    }
}

#[test]
fn undoing_an_action_in_the_past_returns_to_the_previous_branch() {
    let (mut session, first) = lab();
    let early = session.run.as_ref().expect("it runs").start().plus_micros(8_000_000);
    session.update(PlaybackMessage::Seek(early));
    session.update(Message::Act(Action::KillProcess(first)));
    assert_eq!(
        view::of(&session).timeline.branches.len(),
        1,
        "the old run stays beside the new one"
    );
    session.update(UndoMessage::Undo);
    assert!(is_up(&session, first));
    assert!(view::of(&session).timeline.branches.is_empty(), "the new one is gone from sight");
    session.update(UndoMessage::Redo);
    assert!(!is_up(&session, first));
    assert_eq!(view::of(&session).timeline.branches.len(), 1, "the old run was wanted");
}

#[test]
fn an_undone_action_becomes_a_branch_after_a_new_action() {
    let (mut session, first) = lab();
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 2);
    session.update(UndoMessage::Undo);
    session.update(ConsoleMessage::RunLine("set pet cat".into()));
    pass(&mut session, 1);
    let shown = view::of(&session);
    assert_eq!(shown.undo.redo, None, "redo leads there no more");
    let toast = shown.undo.toast.expect("it is told");
    assert!(toast.text.contains("What you undid is saved as run 2"), "{}", toast.text);
    let branches: Vec<_> =
        session.run.as_ref().expect("it runs").branch_views().map(|branch| branch.id).collect();
    assert_eq!((shown.timeline.branches.len(), branches.len()), (1, 2));
    assert_eq!(shown.timeline.label.text, "Run 1", "whoever goes on is in the same run");
    session.update(PlaybackMessage::SwitchBranch(branches[0]));
    assert!(!is_up(&session, first), "the run in which 7001 died is there");
    let shown = view::of(&session);
    let names: Vec<_> = shown.timeline.label.all.iter().map(|run| run.name.as_str()).collect();
    assert_eq!(names, ["Run 1: You typed set pet cat", "Run 2: You killed 7001"]);
    assert_eq!(shown.undo.toast, None, "what was said was said of the other run");
}

#[test]
fn steps_are_taken_back_one_by_one() {
    let (mut session, first) = lab();
    let second = session.run.as_ref().expect("it runs").servers()[1];
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 1);
    session.update(Message::Act(Action::Pause(second)));
    session.update(UndoMessage::Undo);
    assert!(is_up(&session, second) && !is_up(&session, first));
    session.update(UndoMessage::Undo);
    assert!(is_up(&session, second) && is_up(&session, first));
    session.update(UndoMessage::Undo);
    session.update(UndoMessage::Redo);
    assert!(is_up(&session, second) && !is_up(&session, first));
    session.update(UndoMessage::Redo);
    assert!(!is_up(&session, second) && !is_up(&session, first));
}

#[test]
fn undo_stays_after_its_toast_expires() {
    let (mut session, first) = lab();
    session.update(Message::Act(Action::KillProcess(first)));
    let toast = |session: &Session| view::of(session).undo.toast.map(|toast| toast.button);
    session.update(SelectionMessage::Select(first));
    assert_eq!(toast(&session).as_deref(), Some("Undo"), "a quick click does not take it away");
    pass(&mut session, 11);
    assert_eq!(toast(&session).as_deref(), Some("Undo"));
    pass(&mut session, 2);
    assert_eq!(toast(&session), None);
    assert!(view::of(&session).undo.undo.is_some(), "but it can still be undone");
}

#[test]
fn a_waiting_action_is_noted_until_playback_resumes() {
    let (mut session, first) = lab();
    session.update(PlaybackMessage::TogglePlay);
    session.update(OperationMessage::Isolate(first));
    let says = |session: &Session| view::of(session).undo.toast.map(|toast| toast.text);
    pass(&mut session, 30);
    assert!(says(&session).is_some_and(|says| says.ends_with("Time is paused.")));
    session.update(PlaybackMessage::TogglePlay);
    pass(&mut session, 13);
    assert_eq!(says(&session), None);
}

#[test]
fn looking_creates_no_undo_step() {
    let (mut session, first) = lab();
    session.update(Message::Act(Action::KillProcess(first)));
    let action = view::of(&session).undo.undo;
    for line in ["get user:7", "docker ps", "redis-cli -p 7002 cluster nodes"] {
        session.update(ConsoleMessage::RunLine(line.into()));
        pass(&mut session, 1);
        assert_eq!(view::of(&session).undo.undo, action, "{line}");
    }
    session.update(UndoMessage::Undo);
    assert!(is_up(&session, first), "the kill is taken back");
    assert!(session.playback.playing, "and time goes on");
}

#[test]
fn an_action_while_paused_offers_play() {
    let (mut session, first) = lab();
    session.update(PlaybackMessage::TogglePlay);
    session.update(OperationMessage::Isolate(first));
    let toast = view::of(&session).undo.toast.expect("it is told");
    assert_eq!(toast.text, "You cut off 7001 from the network. Time is paused.");
    session.update(toast.msg);
    assert!(session.playback.playing);
}

/// Undone actions become a branch when the user acts in the past. That branch must not take the number already
/// announced for the kept run.
#[test]
fn a_branch_keeps_its_number() {
    let (mut session, first) = lab();
    pass(&mut session, 3);
    session.update(Message::Act(Action::KillProcess(first)));
    session.update(UndoMessage::Undo);
    pass(&mut session, 3);
    let now = session.run.as_ref().expect("it runs").world().now();
    session.update(PlaybackMessage::Seek(Time(now.0 - 2_000_000)));
    session.update(ConsoleMessage::RunLine("get score".into()));
    let toast = view::of(&session).undo.toast.expect("it is told");
    assert!(toast.text.contains("The later events are saved as run 1"), "{}", toast.text);
    let branches = |session: &Session| view::of(session).timeline.label.all;
    let kept = branches(&session)
        .iter()
        .position(|run| run.name.starts_with("Run 1"))
        .expect("it is there");
    session.update(ConsoleMessage::RunLine("set pet cat".into()));
    assert!(branches(&session)[kept].name.starts_with("Run 1"), "{:?}", branches(&session));
}

#[test]
fn actions_on_an_added_server_can_be_undone_from_an_earlier_moment() {
    let (mut session, first) = lab();
    let before = session.run.as_ref().expect("it runs").world().now();
    pass(&mut session, 1);
    session.update(Message::Act(Action::AddServer { template: first }));
    pass(&mut session, 5);
    session.update(Message::Act(Action::KillProcess(first)));
    session.update(PlaybackMessage::Seek(before));
    session.update(UndoMessage::Undo);
    session.update(PlaybackMessage::Now);
    assert!(is_up(&session, first));
    assert_eq!(view::of(&session).stage.discs.len(), 7);
}
