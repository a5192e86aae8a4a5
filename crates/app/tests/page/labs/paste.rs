//! Tests pasting cluster output into the page: the immediate feedback, and the lab that it becomes.

use crate::view;
use slotlab_app::Session;
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::compose::hosts::{self, Placement};
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_engine::story::StoryOutcome;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::builder::HostMessage;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::{
    Message, PageMessage, PlaybackMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{Dialog, Page};
use std::fs;

fn recorded(name: &str) -> String {
    fs::read_to_string(format!("../../tests/pasted/{name}")).expect("a recording")
}

fn visit(lang: Lang) -> Session {
    Session::start(&BrowserState::default(), Page { lang, ..Page::default() })
}

#[test]
fn what_is_pasted_is_recognised_while_it_is_typed_and_opens_as_a_lab_of_ones_own() {
    let mut session = visit(Lang::En);
    let before = session.labs.open().lab;
    session.update(PageMessage::Dialog(Some(Dialog::Paste)));
    let says = |session: &Session| view::of(session).pasted.expect("it is open").summary;
    assert!(says(&session).starts_with("No cluster recognized yet."), "{}", says(&session));
    assert!(!view::of(&session).pasted.expect("it is open").can_open);
    session.update(ProjectMessage::PasteDialog(PasteMessage::Text(recorded("nodes-failed.txt"))));
    assert_eq!(
        says(&session),
        "CLUSTER NODES: 6 nodes, 3 masters. \
         Failed: 7113, 7116. 5461 slots are unavailable because their master failed. \
         Master 7112 is up but has no replica to fail over to. Slot 5460 is being migrated."
    );
    session.update(ProjectMessage::PasteDialog(PasteMessage::Open));
    let view = view::of(&session);
    assert_eq!((view.pasted, view.notice, view.labs.name.as_str()), (None, None, "Pasted cluster"));
    assert_eq!(view.stage.discs.len(), 6, "who is down is shown as well");
    let run = session.run.as_ref().expect("it runs");
    assert_eq!(run.world().nodes().count(), 4);
    assert!(session.simulation.awaits_first_action, "time waits for the learner");
    assert!(!format!("{:?}", view.top_bar).contains("Creating the cluster"), "{:?}", view.top_bar);
    assert!(
        format!("{:?}", view.caption).contains("4 of 6 servers are running"),
        "{:?}",
        view.caption
    );
    session.update(UndoMessage::Undo);
    assert_eq!(session.labs.open().lab, before, "undo goes back to the lab before");
}

#[test]
fn a_cluster_is_offered_wherever_it_is_pasted_or_dropped() {
    let open = |msg: Message| {
        let mut session = visit(Lang::Ko);
        session.update(msg);
        session
            .import
            .pasted
            .map(|draft| draft.summary.expect("it is recognised").message(Lang::Ko))
    };
    let description =
        Some("CLUSTER NODES: 노드 6개, 마스터 3개. 이동 중인 슬롯 1개(5460).".to_owned());
    assert_eq!(open(Message::Project(ProjectMessage::Paste(recorded("nodes.txt")))), description);
    let in_prompt = |text: &str| {
        Message::Project(ProjectMessage::PasteInPrompt { text: text.into(), before: String::new() })
    };
    assert_eq!(open(in_prompt(&recorded("nodes.txt"))), description);
    let file = Files::new().with("nodes.conf", recorded("nodes.conf"));
    assert_eq!(
        open(Message::Project(ProjectMessage::Files(FileChange::Import(file)))),
        description
    );
    for text in [
        "set key value",
        "zadd scores 0 10 alice 7001 11 20 bob 7002 21 30 carol 7003 31 40 dave 7004",
        "redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003 --cluster-replicas 1",
    ] {
        assert_eq!(open(in_prompt(text)), None);
        assert_eq!(open(Message::Project(ProjectMessage::Paste(text.into()))), None);
    }
}

/// A listing with the replicas first, so that they start before their masters, and one more node that has failed.
fn production(masters: usize) -> String {
    let line =
        |nth: usize, role: String| format!("{nth:040x} 10.1.0.{}:6379@16379 {role}\n", nth + 4);
    let share = |nth: usize| 16384 * nth / masters;
    let replicas = (1..=masters)
        .map(|nth| line(nth, format!("slave {:040x} 0 0 {nth} connected", masters + nth)));
    let owners = (1..=masters).map(|nth| {
        line(
            masters + nth,
            format!("master - 0 0 {nth} connected {}-{}", share(nth - 1), share(nth) - 1),
        )
    });
    replicas
        .chain(owners)
        .chain([line(2 * masters + 1, "master,fail - 1 1 0 disconnected".into())])
        .collect()
}

#[test]
fn a_master_that_is_killed_at_once_is_replaced_as_it_would_be_in_production() {
    for (masters, victim) in [(3, 0), (3, 1), (3, 2), (51, 50)] {
        let mut session = visit(Lang::En);
        session.update(ProjectMessage::PasteDialog(PasteMessage::Text(production(masters))));
        session.update(ProjectMessage::PasteDialog(PasteMessage::Open));
        while session.is_opening() {
            session.update(Message::Frame { elapsed: 0 });
        }
        let world = session.run.as_ref().expect("it runs").world();
        let copies = world.nodes().filter(|(_, node)| node.replication().link_is_up()).count();
        assert_eq!(copies, masters);
        let view = view::of(&session);
        assert!(format!("{:?}", view.top_bar).contains("1 node down"), "{:?}", view.top_bar);
        let failed = view.stage.discs.iter().find(|disc| disc.class.contains("fail"));
        assert_eq!(
            failed.map(|disc| disc.name.clone()),
            Some(format!("10.1.0.{}", 2 * masters + 5))
        );
        session.update(Message::Act(Action::KillProcess(world.availability().owners()[victim])));
        session.update(PlaybackMessage::SeekBy(30_000_000));
        let story = session
            .run
            .as_ref()
            .and_then(|run| run.stories().all().next_back())
            .expect("it is told");
        assert!(
            matches!(story.outcome, StoryOutcome::TookOver { .. }),
            "{masters}, {victim}: {:?}",
            story.outcome
        );
    }
}

#[test]
fn a_broken_cluster_is_shown_as_it_is_with_its_causes() {
    let mut session = visit(Lang::En);
    session.update(ProjectMessage::PasteDialog(PasteMessage::Text(recorded("nodes-failed.txt"))));
    session.update(ProjectMessage::PasteDialog(PasteMessage::Open));
    let owners = session.run.as_ref().expect("it runs").world().availability().owners();
    assert_eq!(owners.len(), 3, "the slots of a failed master are not nobody's");
    let shown = format!("{:?}", view::of(&session).diagnosis.and_then(|it| it.card));
    assert!(shown.contains("7113") && shown.contains("Slot 5460 is open"), "{shown}");
    let view = view::of(&session);
    assert!(!view.outline.has_file_warnings, "nobody is warned of files that the page wrote");
}

#[test]
fn guessed_hosts_become_known_by_an_edit_or_a_table_of_pods() {
    let text = fs::read_to_string("../../tests/cases/pasted/pod-table/state.txt").expect("a case");
    let (table, listing) = text.split_at(text.find("$ kubectl exec").expect("a command"));
    let open = |msg: Message| {
        let mut session = visit(Lang::En);
        session.update(msg);
        session.update(ProjectMessage::PasteDialog(PasteMessage::Open));
        session
    };
    let known = |session: &Session| -> Vec<String> {
        let all = hosts::read(session.editor.files()).expect("hosts").into_iter();
        all.filter(|host| host.placement == Placement::Known).map(|host| host.name).collect()
    };
    let workers = ["worker-0", "worker-1", "worker-2"];
    let mut session = open(Message::Project(ProjectMessage::Paste(listing.into())));
    assert_eq!(known(&session), [""; 0]);
    session.update(Message::Host(HostMessage::Move(1, 0)));
    assert_eq!(known(&session), ["10.8.0.9"]);
    session.update(ProjectMessage::Paste(table.into()));
    assert_eq!(known(&session), workers);
    let files = Files::new().with("nodes.txt", listing).with("pods.txt", table);
    assert_eq!(
        known(&open(Message::Project(ProjectMessage::Files(FileChange::Import(files))))),
        workers
    );
}
