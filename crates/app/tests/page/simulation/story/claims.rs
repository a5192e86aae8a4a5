//! Tests that each sentence of the narration appears only if it is true at the time shown.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_engine::story::ChapterKind;
use slotlab_engine::story::narrator::Narrator;
use slotlab_ui_protocol::messages::partition::{PartitionMessage, Scope};
use slotlab_ui_protocol::messages::{Message, OperationMessage, PlaybackMessage, ProjectMessage};
use slotlab_ui_protocol::page::StageKind;

fn lab(name: &str) -> Tab {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab(name.into()));
    tab
}

fn paused() -> Tab {
    let mut tab = Tab::new();
    tab.play(1);
    tab.send(PlaybackMessage::TogglePlay);
    tab
}

/// The text of the first failure's chapter of this kind, as it reads when that begins.
fn chapter(tab: &Tab, kind: ChapterKind) -> String {
    let run = tab.session.run.as_ref().expect("it runs");
    let story = run.stories().all().next().expect("a failure");
    let chapter = story.first_chapter(|it| it == kind).expect("such a chapter");
    let name = |ix| run.name_of(ix);
    let narrator = Narrator { lang: Lang::En, zero: run.zero(), now: chapter.at, name: &name };
    narrator.chapter(&story.until(chapter.at).expect("it is known"), chapter).description
}

/// The explanation of the summary's row whose label has this text.
fn why(tab: &mut Tab, story: usize, label: &str) -> String {
    let row = |tab: &Tab| {
        let rows = view::figures(&tab.session).rows;
        rows.into_iter().find(|row| row.label.contains(label)).expect(label)
    };
    tab.session.playback_handler().open_card(story);
    tab.send(PlaybackMessage::Seek(row(tab).at.expect("a moment")));
    tab.session.playback_handler().open_card(story);
    row(tab).explanation
}

fn tour(tab: &Tab) -> String {
    view::tour(&tab.session).expect("a tour").text.to_text()
}

#[test]
fn the_chapter_on_fail_agrees_with_the_badge_and_the_header() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.skip(20_000);
    tab.send(PlaybackMessage::Chapter(0, 2));
    let view = tab.view();
    let description = view::full_text(&tab.session);
    assert_has(&description, "marks 7001 as FAIL");
    let run = tab.session.run.as_ref().expect("it runs");
    let first = run.name_of(run.stories().all().next().expect("a failure").chapters[2].node);
    let badge = format!("FAIL: {first}’s view");
    let labels = tab.labels();
    assert!(labels.contains(&badge) && !labels.concat().contains("PFAIL"), "{labels:?}");
    assert_ne!(view.top_bar.state, "Cluster down");
    assert!(!description.contains("whole cluster"), "{description}");
    assert_has(&tab.show(StageKind::Hosts).targets[0].label, &badge);

    tab.skip(50);
    assert_eq!(tab.view().top_bar.state, "Cluster down");
    assert!(tab.labels().contains(&"FAIL".to_owned()));
}

#[test]
fn a_node_that_was_added_while_paused_is_joining() {
    let mut tab = paused();
    tab.send(OperationMessage::AddServer);
    tab.skip(2000);
    crate::session::card::press(&mut tab, "Add to the cluster as a master");
    assert_has(&view::full_text(&tab.session), "7007 meets the cluster");
    assert!(!format!("{:?}", tab.show(StageKind::Hosts)).contains("not in a cluster"));
}

#[test]
fn slots_that_were_dragged_while_paused_have_not_moved_yet() {
    let mut tab = paused();
    tab.send(OperationMessage::MoveSlots { first: 4100, last: 4599, to: tab.node("7002") });
    let toast = tab.view().undo.toast.expect("it is said");
    assert_eq!(toast.text, "You started moving slots 4100–4599 to 7002. Time is paused.");
}

#[test]
fn an_outage_names_its_cause_and_promises_no_end() {
    for (first, cause) in [("7002", "takes a majority"), ("7006", "7006 is unavailable too")] {
        let mut tab = Tab::new();
        tab.kill(first);
        tab.skip(100);
        tab.kill("7003");
        tab.skip(15_000);
        let rows = view::figures(&tab.session).rows;
        assert!(
            rows.iter().all(|it| !it.label.contains("Unavailable") || it.explanation.is_empty())
        );
        assert_has(&format!("{:?}", tab.view().diagnosis), cause);
    }
}

#[test]
fn a_failover_on_request_promises_nothing_of_a_frozen_master() {
    let after = |command: &str| {
        let mut tab = Tab::new();
        tab.send(Message::Act(Action::Pause(tab.node("7001"))));
        let argv = command.split(' ').map(str::to_owned).collect();
        tab.send(Message::Act(Action::Command { node: tab.node("7004"), argv }));
        tab.skip(2000);
        tab
    };
    let description = chapter(&after("cluster failover"), ChapterKind::ManualFailover);
    assert!(!description.contains("7001 is up"), "{description}");

    let mut forced = after("cluster failover force");
    assert_has(&why(&mut forced, 0, "got the votes"), "at once");
    forced.skip(20_000);
    let description = chapter(&forced, ChapterKind::MarkedFail);
    assert!(!description.contains("may ask") && !description.contains("rejects"), "{description}");
}

#[test]
fn no_election_is_foretold_for_a_master_without_a_replica() {
    let mut tab = lab("three-masters");
    tab.kill("node-1");
    tab.skip(30_000);
    tab.send(Message::Act(Action::Start(tab.node("node-1"))));
    tab.skip(5000);
    let description = chapter(&tab, ChapterKind::Returned);
    assert!(!description.contains("may still be elected"), "{description}");
}

#[test]
fn a_master_whose_disk_was_wiped_is_not_back() {
    let mut tab = Tab::new();
    tab.send(OperationMessage::LoseDisk(tab.node("7001")));
    tab.skip(30_000);
    let run = tab.session.run.as_ref().expect("it runs");
    let story = run.stories().all().next().expect("a failure");
    assert_eq!(story.first_chapter(|kind| kind == ChapterKind::Returned), None);
}

#[test]
fn a_tour_names_the_master_that_its_button_kills() {
    let mut tab = lab("three-masters");
    tab.say("set foo 1");
    let mut step = view::tour(&tab.session).expect("a tour");
    assert_has(&view::text(&step), "node-3 has no replica");
    assert_eq!(step.actions.remove(0).button.label, "Kill node-3");
}

#[test]
fn a_tour_does_not_report_an_outage_that_is_over() {
    let mut tab = lab("three-masters");
    tab.kill("node-1");
    tab.skip(30_000);
    assert_has(&tour(&tab), "the whole cluster is down");
    tab.send(Message::Act(Action::Start(tab.node("node-1"))));
    tab.skip(60_000);
    assert_eq!(tab.view().top_bar.state, "Cluster ok");
    assert_has(&tour(&tab), "has changed");
}

#[test]
fn a_cut_between_two_nodes_rules_out_a_failover_only_without_other_faults() {
    let mut tab = Tab::new();
    tab.mark(&["7001", "7002"]);
    tab.send(Message::Partition(PartitionMessage::Scope(Scope::Pair)));
    tab.send(Message::Partition(PartitionMessage::Apply));
    let note = |tab: &Tab| tab.view().partition.expect("a note").text;
    assert_has(&note(&tab), "there is no failover");
    tab.kill("7001");
    assert!(!note(&tab).contains("there is no failover"), "{}", note(&tab));
}

#[test]
fn a_cluster_that_still_serves_reads_is_not_announced_as_down() {
    let mut tab = Tab::new();
    tab.say("redis-cli --cluster call 127.0.0.1:7001 config set min-replicas-to-write 2");
    tab.skip(2000);
    let view = tab.view();
    assert_has(&view.top_bar.state, "reject writes");
    assert_eq!(view.caption.urgent, "");
}
