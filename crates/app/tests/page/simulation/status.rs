//! Tests that the status in the page's header shows exactly what clients experience, and that no text on the screen
//! contradicts another.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_common::model::ContainerIx;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_engine::sim::{Action, PlaceSet, Rule, RuleEffect};
use slotlab_engine::story::narrator::Narrator;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::page::Page;
use std::collections::BTreeSet;

/// The tutorial's six servers, `seconds` after `docker compose up`.
fn tutorial(seconds: u64) -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    session.update(PlaybackMessage::TogglePlay);
    seek(&mut session, seconds);
    session
}

fn seek(session: &mut Session, seconds: u64) {
    let start = session.run.as_ref().expect("it runs").start();
    session.update(PlaybackMessage::Seek(start.plus_micros(seconds * 1_000_000)));
}

fn server(session: &Session, port: &str) -> ContainerIx {
    let run = session.run.as_ref().expect("it runs");
    *run.servers().iter().find(|ix| run.name_of(**ix) == port).expect("it is in the lab")
}

fn state(session: &Session) -> String {
    let top = view::of(session).top_bar;
    format!("{}, {}", top.state, top.detail)
}

fn isolate(session: &mut Session, ports: &[&str]) {
    let these: Vec<ContainerIx> = ports.iter().map(|port| server(session, port)).collect();
    let (from, to) = (PlaceSet::of(these.clone()), PlaceSet::all_but(these));
    let rule = Rule { from, to, port: None, verdict: RuleEffect::Drop, both_ways: true };
    session.update(Message::Act(Action::Rule(rule)));
}

#[test]
fn a_lab_without_a_cluster_says_so() {
    let mut files = Files::new();
    files.insert(
        "docker-compose.yml",
        "services:\n  one:\n    image: redis:7.0.15\n    command: redis-server --cluster-enabled yes\n",
    );
    let mut session = Session::new(Editor::new(files), Page::default());
    session.update(PlaybackMessage::TogglePlay);
    seek(&mut session, 5);
    assert_eq!(state(&session), "No cluster yet, 1 server");
    assert_eq!(state(&tutorial(2)), "Creating the cluster, 6 servers");
}

#[test]
fn a_dead_masters_slots_are_silent_from_the_first_moment_and_served_after_the_failover() {
    let mut session = tutorial(20);
    assert_eq!(state(&session), "Cluster ok, all slots served");
    let victim = server(&session, "7001");
    session.update(Message::Act(Action::KillProcess(victim)));
    assert_eq!(state(&session), "5461 slots down, on master 7001");
    seek(&mut session, 24);
    assert_eq!(state(&session), "5461 slots down, on master 7001");
    seek(&mut session, 40);
    assert_eq!(state(&session), "Cluster ok, 1 node down");
    session.update(PageMessage::Lang(Lang::Ko));
    assert_eq!(state(&session), "클러스터 정상, 노드 1개 꺼짐");
}

/// Pairs of contradictory sentences that must never be on the screen together.
const CONTRADICTIONS: [(&str, &str); 16] = [
    ("may ask for votes", "No replica can take over"),
    ("Until one is promoted", "No replica can take over"),
    ("Cluster ok", "Still down"),
    ("Until one is promoted", "cannot replace"),
    ("was elected by", "No replica can take over"),
    (", with no failover.", "No replica can take over"),
    ("the other nodes can still reach it", "agreed"),
    ("the other nodes can still reach it", "suspected"),
    ("the others have not noticed yet", "agreed"),
    ("Cluster ok", "whole cluster rejects"),
    ("Cluster ok", "still rejects commands"),
    ("all slots served", "are unavailable"),
    ("all slots served", "have been unavailable"),
    ("all slots are served", "slots down"),
    ("all slots are served", "Cluster down"),
    ("Cluster ok", "slots are not served"),
];

/// The texts that are visible together: the status with the card and its Details, the caption and node labels, and the status with
/// each complete story.
fn screens(session: &Session) -> Vec<String> {
    let view = view::of(session);
    let state = format!("{}, {}", view.top_bar.state, view.top_bar.detail);
    let beside = view::full_text(session);
    let labels = view.stage.labels.iter().flat_map(|label| &label.lines);
    let labels: Vec<&str> = labels.map(|line| line.text.as_str()).collect();
    let ring = &view.stage.aria_label;
    let mut screens =
        vec![format!("{state}\n{beside}\n{}\n{ring}\n{}", view.caption.text, labels.join("\n"))];
    let run = session.run.as_ref().expect("it runs");
    let (zero, now) = (run.zero(), run.world().now());
    let name = |ix| run.name_of(ix);
    let narrator = Narrator { lang: Lang::En, zero, now, name: &name };
    let stories = run.stories().all().filter(|story| !story.is_complete);
    screens.extend(stories.map(|story| format!("{state}\n{}", narrator.plain_summary(story))));
    screens
}

#[test]
fn the_card_the_header_and_the_ring_never_contradict_each_other() {
    let mut seen = BTreeSet::new();
    for seed in 0..4 {
        let mut session = tutorial(20);
        let mut rng = Rng::new(Seed(seed), 5);
        let servers = session.run.as_ref().expect("it runs").servers().to_vec();
        for step in 0..36 {
            let ix = servers[rng.below(6) as usize];
            let (own, others) = (PlaceSet::of([ix]), PlaceSet::all_but([ix]));
            let rule = |verdict, both_ways| {
                let (from, to) = (own.clone(), others.clone());
                Action::Rule(Rule { from, to, port: None, verdict, both_ways })
            };
            let faults = [
                Action::KillProcess(ix),
                Action::Start(ix),
                Action::Pause(ix),
                Action::Resume(ix),
                rule(RuleEffect::Drop, true),
                rule(RuleEffect::Drop, false),
                rule(RuleEffect::Lossy(600), true),
                Action::Heal,
            ];
            // An action that is impossible now is ignored.
            if step % 4 == 0 {
                session.update(Message::Act(faults[rng.below(8) as usize].clone()));
            }
            let seconds = 20 + step * 2 + rng.below(2);
            for screen in screens(&session) {
                let said = CONTRADICTIONS.iter().flat_map(|(one, other)| [*one, *other]);
                seen.extend(said.filter(|words| screen.contains(words)));
                for (one, other) in CONTRADICTIONS {
                    let both = screen.contains(one) && screen.contains(other);
                    assert!(!both, "seed {seed}, step {step}: {one:?} and {other:?} in\n{screen}");
                }
            }
            seek(&mut session, seconds);
        }
    }
    for words in ["No replica can take over", "may ask for votes", "whole cluster rejects"] {
        assert!(seen.contains(words), "it never came to {words:?}: {seen:?}");
    }
}

#[test]
fn isolated_replicas_take_nothing_from_anybody() {
    let mut session = tutorial(20);
    isolate(&mut session, &["7004", "7005"]);
    assert_eq!(state(&session), "Cluster ok, 2 nodes cut off");
    seek(&mut session, 35);
    assert_eq!(state(&session), "Cluster ok, 2 nodes cut off");
}

#[test]
fn without_a_majority_no_slot_is_served() {
    let mut session = tutorial(20);
    for port in ["7001", "7002"] {
        let victim = server(&session, port);
        session.update(Message::Act(Action::KillProcess(victim)));
    }
    assert_eq!(state(&session), "10923 slots down, on 2 masters");
    seek(&mut session, 40);
    assert_eq!(state(&session), "Cluster down, no slot served");
}

#[test]
fn a_reconnected_node_adds_no_pfail_badge() {
    let mut session = tutorial(15);
    isolate(&mut session, &["7001"]);
    seek(&mut session, 40);
    session.update(Message::Partition(PartitionMessage::Heal));
    let suspected = |session: &Session| {
        let stage = view::of(session).stage;
        let discs = stage.discs.iter().filter(|disc| disc.aria_label.contains("PFAIL"));
        discs.map(|disc| disc.name.clone()).collect::<Vec<_>>()
    };
    assert_eq!(suspected(&session), Vec::<String>::new(), "at the moment of the healing");
    seek(&mut session, 45);
    assert_eq!(suspected(&session), Vec::<String>::new());
}

#[test]
fn a_failure_is_narrated_with_the_largest_timeouts() {
    let timers = [
        "cluster-node-timeout",
        "cluster-replica-validity-factor",
        "repl-timeout",
        "repl-ping-replica-period",
        "repl-backlog-ttl",
        "repl-diskless-sync-delay",
        "min-replicas-max-lag",
        "timeout",
    ];
    // If only the replica has these extreme timer values, the other nodes still agree on the failure.
    for ports in [&["7004"][..], &["7002", "7003", "7004"]] {
        let mut session = tutorial(20);
        for port in ports {
            for (timer, most) in
                timers.iter().flat_map(|it| [(it, i32::MAX.into()), (it, i64::MAX)])
            {
                let argv = ["CONFIG", "SET", timer, &most.to_string()].map(str::to_owned).into();
                session
                    .update(Message::Act(Action::Command { node: server(&session, port), argv }));
            }
        }
        seek(&mut session, 21);
        session.update(Message::Act(Action::KillProcess(server(&session, "7001"))));
        seek(&mut session, 50);
        assert!(
            view::summary(&session).is_some() || view::chapter(&session).is_some(),
            "{ports:?}"
        );
    }
}

#[test]
fn the_status_names_the_container_that_may_still_create_the_cluster() {
    let compose = "services:\n  a: {image: redis, command: redis-server --cluster-enabled yes}\n  \
        init: {image: redis, container_name: init, command: sh -c 'sleep 9; redis-cli -h a ping'}";
    let files = Files::new().with("docker-compose.yml", compose);
    let mut session = Session::new(Editor::new(files), Page::default());
    seek(&mut session, 5);
    assert_eq!(state(&session), "No cluster yet, init has not finished");
    seek(&mut session, 15);
    assert_eq!(state(&session), "No cluster yet, 1 server");
}

#[test]
fn only_a_planned_failover_is_said_to_lose_nothing() {
    for (words, description) in
        [("", "nothing is lost"), ("FORCE", "are lost"), ("TAKEOVER", "are lost")]
    {
        let mut session = tutorial(20);
        session
            .update(ConsoleMessage::RunLine(format!("redis-cli -p 7004 CLUSTER FAILOVER {words}")));
        seek(&mut session, 22);
        session.update(PlaybackMessage::Watch(0));
        let told = (0..200).find_map(|_| {
            session.update(Message::Frame { elapsed: 20_000 });
            view::chapter(&session).map(|_| view::full_text(&session))
        });
        assert!(format!("{told:?}").contains(description), "{words}: {told:?}");
    }
}

#[test]
fn writes_that_wait_are_no_outage() {
    let mut session = tutorial(20);
    session.update(ConsoleMessage::RunLine("redis-cli -p 7001 client pause 4000 write".into()));
    seek(&mut session, 22);
    assert_eq!(state(&session), "Writes paused, on master 7001");
    session.update(Message::Act(Action::KillProcess(server(&session, "7002"))));
    seek(&mut session, 23);
    assert_eq!(state(&session), "5462 slots down, on master 7002");
}

#[test]
fn nothing_is_down_in_any_chapter_of_a_manual_failover() {
    let mut session = tutorial(20);
    session.update(ConsoleMessage::RunLine("redis-cli -p 7004 cluster failover".into()));
    seek(&mut session, 22);
    session.update(PlaybackMessage::Watch(0));
    let mut states: Vec<String> = Vec::new();
    for _ in 0..400 {
        session.update(Message::Frame { elapsed: 50_000 });
        let told = view::chapter(&session).map(|it| view::text(&it)).unwrap_or_default();
        assert!(!told.contains("unavailable") && !told.contains("is back"), "{told}");
        states.push(state(&session));
    }
    states.dedup();
    states.retain(|state| state != "Cluster ok, all slots served");
    assert_eq!(states, ["Writes paused, on master 7001"]);
}

#[test]
fn a_master_with_too_few_replicas_refuses_only_writes() {
    let mut session = tutorial(20);
    session.update(ConsoleMessage::RunLine(
        "redis-cli -p 7002 config set min-replicas-to-write 2".into(),
    ));
    seek(&mut session, 22);
    assert_eq!(state(&session), "5462 slots reject writes, on master 7002");
}
