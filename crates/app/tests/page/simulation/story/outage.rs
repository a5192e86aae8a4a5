//! Tests that the narration of an outage uses the diagnosis, and offers only remedies that were tried on a copy.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::inspect;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage, SelectionMessage};
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::card::CardKind;
use slotlab_ui_protocol::view::story_card::StoryCard;

fn without_majority(seconds: u64) -> Tab {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.kill("7002");
    tab.skip(seconds * 1000);
    tab
}

fn summary(tab: &mut Tab, story: usize) -> StoryCard {
    tab.session.playback_handler().open_card(story);
    view::summary(&tab.session).expect("a summary")
}

#[test]
fn a_restart_that_would_leave_the_cluster_down_is_not_offered() {
    let mut tab = without_majority(75);
    inspect::try_remedies(&mut tab.session);
    let card = summary(&mut tab, 0);
    assert_has(&card.stuck_reason, "Still down since");
    assert_has(&card.plain_text, "data is too old");
    assert_eq!(card.restore_button, None);
    tab.send(SelectionMessage::OpenMenu(tab.node("7005")));
    let buttons = view::menu_buttons(&tab.session);
    assert!(buttons.iter().any(|it| it.label == "Without a vote" && it.message.is_some()));
}

#[test]
fn force_without_a_majority_is_a_request_that_times_out() {
    let mut tab = without_majority(15);
    tab.say("redis-cli -p 7005 cluster failover force");
    tab.skip(10_000);
    assert_has(&summary(&mut tab, 1).plain_text, "changed no role");
    assert!(tab.view().timeline.marks.iter().any(|it| it.text.contains("Requested")));
    tab.send(Message::Act(Action::Start(tab.node("7001"))));
    tab.skip(30_000);
    let run = tab.session.run.as_ref().expect("it runs");
    let chapters = &run.stories().all().nth(1).expect("a story").chapters;
    let election =
        chapters.iter().rposition(|it| it.kind == slotlab_engine::story::ChapterKind::VoteRequest);
    tab.send(PlaybackMessage::Chapter(1, election.expect("an election")));
    assert_has(&view::full_text(&tab.session), "Its master 7002 is FAIL");
}

#[test]
fn a_finished_failover_does_not_hide_an_outage_with_another_cause() {
    for (command, cause) in [
        ("cluster delslots 6000", "Slot 6000"),
        ("config set min-replicas-to-write 2", "min-replicas-to-write"),
    ] {
        let mut tab = Tab::new();
        tab.kill("7001");
        tab.skip(15_000);
        assert_eq!(summary(&mut tab, 0).stuck_reason, "");
        tab.say(&format!("redis-cli -p 7002 {command}"));
        tab.skip(5000);
        let card = summary(&mut tab, 0);
        assert_has(&card.plain_text, "Still down since");
        assert_has(&card.stuck_reason, cause);
    }
}

#[test]
fn an_ordinary_failover_needs_no_text_of_the_diagnosis() {
    let mut tab = Tab::new();
    tab.kill("7001");
    for _ in 0..40 {
        tab.skip(300);
        assert_ne!(view::card(&tab.session).kind, CardKind::Diagnosis);
    }
}

#[test]
fn what_if_leads_to_the_diagnosis_when_waiting_does_not_help() {
    let mut tab = without_majority(15);
    tab.send(Message::Topic(Topic::WhatIf));
    let view = tab.view().what_if.expect("it is open");
    assert_has(&view.status, "takes a majority");
    let [button] = &view.buttons[..] else { panic!("{:?}", view.buttons) };
    tab.send(button.message.clone().expect("it is enabled"));
    assert!(tab.view().diagnosis.is_some_and(|it| it.card.is_some()));
}

#[test]
fn a_master_without_slots_agrees_on_fail_only_where_its_report_counts() {
    let is_named = |server: &str, seed: u32| {
        let mut runner = slotlab_engine::script::Runner::default();
        runner.run(&format!("cluster 3+3 seed {seed} server {server} cluster-node-timeout 2000"));
        for port in 7004..=7006 {
            runner.run(&format!("cli {port} cluster reset"));
            runner.run(&format!("cli {port} cluster meet 127.0.0.1 7002"));
        }
        for line in ["run 6s quiet", "kill 7001", "run 6s quiet"] {
            runner.run(line);
        }
        let story = runner.run("story chapters");
        let line = story.lines().find(|it| it.contains("agreed that 7001")).expect(&story);
        !line.contains(" 7002 and 7003 agreed")
    };
    assert!((1..6).any(|seed| is_named("redis:7.0", seed)));
    assert!(!(1..6).any(|seed| is_named("valkey:9.1", seed)));
}
