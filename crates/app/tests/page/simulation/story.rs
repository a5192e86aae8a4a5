//! Tests the narration beside the diagram during and after a failure: it must be true, describe the latest failure, and
//! offer a next step.

mod claims;
mod outage;

use crate::view;
use slotlab_app::Session;
use slotlab_app::inspect;
use slotlab_app::labs::editor::Editor;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, PlaceSet};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage, UndoMessage};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::story_card::StoryCard;

/// The tutorial's cluster, formed and synchronized.
fn tutorial() -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start.plus_micros(15_000_000)));
    session.update(PlaybackMessage::TogglePlay);
    session
}

fn server(session: &Session, port: &str) -> ContainerIx {
    let run = session.run.as_ref().expect("it runs");
    let mut servers = run.servers().iter().copied();
    servers.find(|&ix| run.name_of(ix) == port).expect("there is such a server")
}

fn pass(session: &mut Session, seconds: u64) {
    for _ in 0..seconds * 20 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
}

fn card(session: &Session) -> StoryCard {
    view::figures(session)
}

#[test]
fn a_key_that_came_after_a_failure_did_not_outlive_it() {
    let mut session = tutorial();
    session.update(ConsoleMessage::RunLine("set score 42".into()));
    pass(&mut session, 1);
    session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
    pass(&mut session, 30);
    let kept = |session: &Session| {
        let rows = card(session).rows.into_iter();
        rows.filter(|row| row.label.contains("still there"))
            .map(|row| row.value)
            .collect::<Vec<_>>()
    };
    assert_eq!(kept(&session), ["1 of 1"]);
    // Slot 3300 was 7001's as well.
    session.update(ConsoleMessage::RunLine("set b late".into()));
    pass(&mut session, 1);
    assert_eq!(kept(&session), ["1 of 1"]);
    session.update(ConsoleMessage::RunLine("set score 43".into()));
    pass(&mut session, 1);
    assert!(kept(&session).is_empty(), "what was written again says nothing of the failure");
}

#[test]
fn the_card_says_what_became_of_the_old_master() {
    let mut session = tutorial();
    let first = server(&session, "7001");
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 30);
    assert!(card(&session).returned.is_empty() && card(&session).restore_button.is_none());
    session.update(Message::Act(Action::Start(first)));
    pass(&mut session, 30);
    let card = card(&session);
    let returned: String = card.returned.iter().map(|piece| piece.text.as_str()).collect();
    assert!(returned.starts_with("7001 has been a replica of 7004 since"), "{returned}");
    assert!(card.restore_button.is_none());
}

#[test]
fn pausing_in_a_second_failure_shows_its_chapter() {
    let mut session = tutorial();
    session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
    pass(&mut session, 30);
    assert!(card(&session).title.contains("7001"));
    session.update(Message::Act(Action::KillProcess(server(&session, "7002"))));
    pass(&mut session, 3);
    session.update(PlaybackMessage::TogglePlay);
    assert!(view::chapter(&session).expect("a chapter").title.contains("7002"));
}

#[test]
fn a_node_that_has_returned_answers_the_prompt_at_once() {
    let mut session = tutorial();
    let [first, second] = ["7001", "7002"].map(|port| server(&session, port));
    for (node, line) in [(first, "ping"), (second, "ping")] {
        session.update(ConsoleMessage::OpenTerminal(node));
        session.update(ConsoleMessage::RunLine(line.into()));
        pass(&mut session, 1);
    }
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 1);
    session.update(Message::Act(Action::Start(first)));
    pass(&mut session, 5);
    session.update(ConsoleMessage::OpenTerminal(first));
    session.update(ConsoleMessage::RunLine("ping".into()));
    pass(&mut session, 1);
    let answer = view::of(&session).console.prompt.last_output;
    assert_eq!(answer.last().map(|line| line.text()).as_deref(), Some("PONG"));
}

#[test]
fn a_cut_at_the_moment_of_healing_starts_a_new_story() {
    let mut session = tutorial();
    let cut = [server(&session, "7003")];
    let part = |session: &mut Session| {
        let (from, to) = (PlaceSet::of(cut), PlaceSet::all_but(cut));
        session.update(Message::Act(Action::partition(from, to, true)));
    };
    part(&mut session);
    pass(&mut session, 3);
    session.update(PlaybackMessage::TogglePlay);
    session.update(Message::Act(Action::Heal));
    part(&mut session);
    session.update(PlaybackMessage::TogglePlay);
    pass(&mut session, 40);
    let run = session.run.as_ref().expect("it runs");
    let stories: Vec<_> = run.stories().all().collect();
    assert_eq!(stories.len(), 1, "nobody saw it healed: {stories:?}");
    let outage = stories[0].outage.expect("its slots were silent");
    assert_eq!(outage.from, stories[0].began);
    assert!(outage.to.is_some_and(|to| 6_000_000 < to.micros_since(outage.from)), "{outage:?}");
}

#[test]
fn undo_does_not_narrate_an_earlier_return_again() {
    let mut session = tutorial();
    let [first, second] = ["7001", "7002"].map(|port| server(&session, port));
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 30);
    session.update(Message::Act(Action::Start(first)));
    pass(&mut session, 30);
    session.update(Message::Act(Action::Pause(second)));
    pass(&mut session, 1);
    session.update(UndoMessage::Undo);
    session.update(Message::Frame { elapsed: 16_000 });
    assert_eq!(view::card(&session).label, "Last result");
}

#[test]
fn a_number_leads_to_its_moment_and_says_why_it_is_so_large() {
    let mut session = tutorial();
    session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
    pass(&mut session, 30);
    assert!(card(&session).rows.iter().all(|row| row.explanation.is_empty()), "nobody asked yet");
    let noticed = card(&session).rows[0].clone();
    assert!(noticed.label.contains("node timeout: 5 s"), "{}", noticed.label);
    session.update(PlaybackMessage::Seek(noticed.at.expect("it leads somewhere")));
    let why = card(&session).rows[0].explanation.clone();
    assert!(why.contains("no reply for 5 s"), "{why}");
}

#[test]
fn an_old_master_that_is_back_without_data_does_not_hide_that_nobody_can_take_over() {
    let mut session = tutorial();
    let (first, second) = (server(&session, "7001"), server(&session, "7004"));
    session.update(Message::Act(Action::KillProcess(first)));
    pass(&mut session, 30);
    session.update(Message::Act(Action::KillProcess(second)));
    pass(&mut session, 30);
    session.update(Message::Act(Action::Start(first)));
    pass(&mut session, 30);
    let card = card(&session);
    assert!(card.stuck_reason.contains("7001 cannot replace 7004"), "{}", card.stuck_reason);
    inspect::try_remedies(&mut session);
    assert_eq!(
        self::card(&session).restore_button.map(|help| help.label).as_deref(),
        Some("Start 7004")
    );
}

#[test]
fn a_partition_without_a_majority_predicts_no_serving_side() {
    let text = |marked: &[&str]| {
        let mut session = tutorial();
        let marked: Vec<_> = marked.iter().map(|port| server(&session, port)).collect();
        let cut = Action::partition(PlaceSet::of(marked.clone()), PlaceSet::all_but(marked), true);
        session.update(Message::Act(cut));
        pass(&mut session, 20);
        card(&session).plain_text
    };
    let side = "Only a side with 2 of the 3 masters can fail over and keep serving.";
    assert!(text(&["7002"]).contains(side), "its replica takes over there");
    let gone = text(&["7002", "7005"]);
    assert!(
        !gone.contains(side) && gone.contains("7002 is unavailable and has no replica left"),
        "{gone}"
    );
}
