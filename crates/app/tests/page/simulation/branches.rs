//! Tests timeline branches: acting at an earlier time keeps the previous future as another branch.

use crate::view::{self, View};
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage, UndoMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Page};
use slotlab_ui_protocol::view::phase::StoryPhase;

/// Seeks to this many simulated seconds after the start.
fn seek(session: &mut Session, seconds: u64) {
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start.plus_micros(seconds * 1_000_000)));
}

fn now(session: &Session) -> u64 {
    let run = session.run.as_ref().expect("it runs");
    run.world().now().micros_since(run.start()) / 1_000_000
}

/// A session with two branches: 7001 is killed at 8 s in one, and 7002 is paused at 6 s in the other.
fn two_runs() -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(PlaybackMessage::TogglePlay);
    let servers = session.run.as_ref().expect("it runs").servers().to_vec();
    seek(&mut session, 8);
    session.update(Message::Act(Action::KillProcess(servers[0])));
    seek(&mut session, 20);
    seek(&mut session, 6);
    session.update(Message::Act(Action::Pause(servers[1])));
    seek(&mut session, 12);
    session
}

fn parts(view: &View) -> Vec<StoryPhase> {
    view.timeline.branches[0].marks.iter().map(|mark| mark.phase).collect()
}

#[test]
fn acting_in_the_past_leaves_the_old_run_below_this_one() {
    let view = view::of(&two_runs());
    assert_eq!(view.timeline.label.text, "Run 2");
    let [other] = view.timeline.branches.as_slice() else { panic!("one other lane") };
    assert_eq!(other.aria_label.split(". ").next(), Some("Run 1: You killed 7001"));
    assert_eq!(other.ends.0, view.timeline.x(view.timeline.start.plus_micros(6_000_000)));
    assert_eq!(parts(&view).first(), Some(&StoryPhase::Silence), "the kill");
    assert!(parts(&view).contains(&StoryPhase::Served), "and what it led to");
    let marks: Vec<StoryPhase> = view.timeline.marks.iter().map(|mark| mark.phase).collect();
    assert!(!marks.contains(&StoryPhase::Served), "nothing of it is in this run");
}

#[test]
fn returning_to_a_branch_restores_its_cursor() {
    let mut session = two_runs();
    session.update(PlaybackMessage::SwitchBranch(BranchId(0)));
    assert_eq!(now(&session), 20, "the first time it is shown to its end");
    let view = view::of(&session);
    assert_eq!(view.timeline.label.text, "Run 1");
    assert_eq!(
        parts(&view).first(),
        Some(&StoryPhase::Silence),
        "the pause, seen from the first run"
    );
    let next = view.timeline.label.next.expect("there is another");
    seek(&mut session, 8);
    session.update(PlaybackMessage::SwitchBranch(next));
    assert_eq!(view::of(&session).timeline.label.text, "Run 2");
    assert_eq!(now(&session), 12);
    session.update(PlaybackMessage::SwitchBranch(BranchId(0)));
    assert_eq!(now(&session), 8);
}

#[test]
fn undo_takes_back_nothing_in_a_run_that_is_not_on_the_screen() {
    let mut session = two_runs();
    let shown = |session: &Session| {
        let view = view::of(session);
        (view.timeline.label.text, view.timeline.branches.len())
    };
    session.update(PlaybackMessage::SwitchBranch(BranchId(0)));
    assert_eq!(shown(&session), ("Run 1".into(), 1));
    session.update(UndoMessage::Undo);
    assert_eq!(shown(&session), ("Run 2".into(), 1), "it leads back to where one was");
    assert_eq!(now(&session), 12);
    session.update(UndoMessage::Undo);
    assert_eq!(view::of(&session).timeline.branches.len(), 0, "now the pause is taken back");
}

#[test]
fn a_terminal_belongs_to_the_branch_in_which_it_was_opened() {
    let mut session = two_runs();
    session.update(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    session.update(ConsoleMessage::Input("ping".into()));
    session.update(ConsoleMessage::Submit);
    let lines = |session: &Session| view::of(session).console.lines.len();
    assert_eq!(lines(&session), 2);
    session.update(PlaybackMessage::SwitchBranch(BranchId(0)));
    seek(&mut session, 20);
    assert_eq!(lines(&session), 0);
    session.update(PlaybackMessage::SwitchBranch(BranchId(1)));
    assert_eq!(lines(&session), 2);
}

#[test]
fn the_last_branches_are_drawn_and_all_can_be_gone_to() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(PlaybackMessage::TogglePlay);
    let first = session.run.as_ref().expect("it runs").servers()[0];
    for second in [9, 8, 7, 6, 5] {
        seek(&mut session, 10);
        seek(&mut session, second);
        session.update(Message::Act(Action::Pause(first)));
    }
    let view = view::of(&session);
    assert_eq!(view.timeline.branches.len(), 3);
    let mut seen = Vec::new();
    for _ in 0..6 {
        let label = view::of(&session).timeline.label;
        seen.push(label.text);
        session.update(PlaybackMessage::SwitchBranch(label.next.expect("there are others")));
    }
    seen.sort();
    seen.dedup();
    assert_eq!(seen.len(), 6, "{seen:?}");
}

#[test]
fn branches_that_begin_alike_are_named_after_what_differs() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(PlaybackMessage::TogglePlay);
    let servers = session.run.as_ref().expect("it runs").servers().to_vec();
    seek(&mut session, 8);
    session.update(Message::Act(Action::KillProcess(servers[0])));
    session.update(Message::Act(Action::Pause(servers[1])));
    session.update(UndoMessage::Undo);
    seek(&mut session, 7);
    session.update(Message::Act(Action::Pause(servers[2])));
    let names: Vec<_> =
        view::of(&session).timeline.label.all.into_iter().map(|it| it.name).collect();
    let mut actions: Vec<_> = names.iter().filter_map(|it| Some(it.split_once(": ")?.1)).collect();
    actions.sort_unstable();
    assert_eq!(actions, ["You froze 7002", "You froze 7003", "You killed 7001"], "{names:?}");
}
