//! "Why?", the notes above the narration, and the narration's pace.

use crate::browser::Browser;
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::why::{ERRORS, Question, has_explanation};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, Navigation, OperationMessage, PageMessage, PlaybackMessage,
    SelectionMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Dialog, NarrationPace};
use slotlab_ui_protocol::view::explanation::Explanation;

/// Asks about the last printed line that has this text.
fn why(tab: &mut Tab, part: &str) -> Explanation {
    tab.send(ConsoleMessage::ShowTab(ConsoleTab::Cli));
    let lines = tab.view().console.lines;
    let line = lines
        .iter()
        .rfind(|line| line.text().contains(part))
        .unwrap_or_else(|| panic!("{lines:#?}"));
    assert!(has_explanation(&line.text()), "{line:?}");
    tab.send(Message::Why(Some(Question::Line(line.text(), line.at))));
    let explanation = tab.view().explanation.expect("an explanation");
    tab.send(PageMessage::Dialog(None));
    explanation
}

fn prose(explanation: &Explanation) -> String {
    let meanings = explanation.fields.iter().map(|(.., meaning)| meaning);
    explanation.paragraphs.iter().chain(meanings).map(|text| text.to_text() + "\n").collect()
}

#[test]
fn errors_are_explained_with_this_clusters_values() {
    let mut tab = Tab::new();
    tab.say("redis-cli -p 7001 get foo");
    assert_has(&prose(&why(&mut tab, "MOVED")), "7001 does not serve slot 12182");
    tab.say("mget foo bar");
    let crossslot = prose(&why(&mut tab, "CROSSSLOT"));
    assert_has(&crossslot, "foo hashes to slot 12182. Its master: 7003.");
    assert_has(&crossslot, "bar hashes to slot 5061. Its master: 7001.");
    tab.kill("7002");
    tab.kill("7005");
    tab.play(12);
    tab.say("redis-cli -p 7001 get bar");
    assert_has(&prose(&why(&mut tab, "CLUSTERDOWN")), "The cause: 7001");
}

#[test]
fn every_error_has_a_text_and_a_lesson_in_both_languages() {
    for lang in Lang::ALL {
        let mut tab = Tab::new();
        tab.send(PageMessage::Lang(lang));
        tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
        tab.send(PageMessage::Dialog(None));
        for error in ERRORS {
            let line = format!("(error) {error} 1 127.0.0.1:7001");
            tab.send(Message::Why(Some(Question::Line(line, tab.world().now()))));
            let explanation = tab.view().explanation.expect(error);
            let text = explanation.title.clone() + &prose(&explanation);
            assert!(!text.contains("explain-"), "{text}");
            let lesson = explanation.links.last().and_then(|link| link.message.clone());
            assert!(matches!(lesson, Some(Message::Lessons(_))), "{error}: {lesson:?}");
        }
    }
}

#[test]
fn every_field_of_cluster_nodes_is_explained() {
    let mut tab = Tab::new();
    tab.say("cluster nodes");
    let replica = why(&mut tab, "127.0.0.1:7004@");
    let names: Vec<&str> = replica.fields.iter().map(|(name, ..)| name.as_str()).collect();
    let fields = "id ip:port@cport flags master ping-sent pong-recv config-epoch link-state slot";
    assert_eq!(names.join(" "), fields);
    assert_has(&prose(&replica), "The ID of its master, 7001.");
    tab.send(SelectionMessage::Select(tab.node("7001")));
    tab.send(Message::Why(Some(Question::Peer("7002".into()))));
    assert_has(&prose(&tab.view().explanation.expect("it is open")), "5,462 of 16,384");
}

#[test]
fn a_write_on_the_minority_side_is_named_as_lost_before_the_partition_heals() {
    let mut tab = Tab::new();
    tab.play(8);
    tab.mark(&["7001"]);
    tab.send(OperationMessage::ClientBehind(true));
    tab.send(Message::Partition(PartitionMessage::Apply));
    let stage = tab.view().stage;
    let surrounded: Vec<_> = stage.partition_lines[0]
        .encircled
        .iter()
        .filter_map(|it| stage.disc_at(it.0))
        .map(|it| &*it.name)
        .collect();
    assert_eq!(surrounded, ["7001"], "the outline is around the client's side");
    let write = tab.view().hints.write.expect("a write is offered");
    tab.send(write.message.expect("it works"));
    tab.play(1);
    assert_eq!(tab.view().hints.lost_writes, None, "the partition may still heal in time");
    tab.play(12);
    let lost = tab.view().hints.lost_writes.expect("7004 has taken over").to_text();
    assert_has(&lost, "This write is lost: set score 99. 7001 reported success, but 7004");
    tab.send(Message::Partition(PartitionMessage::Heal));
    tab.play(12);
    assert_has(
        &tab.view().hints.lost_writes.expect("it stays").to_text(),
        "was lost: set score 99",
    );
}

#[test]
fn the_applications_count_of_lost_writes_does_not_wait_for_the_partition_to_heal() {
    let mut tab = Tab::new();
    tab.send(OperationMessage::Application(true));
    tab.play(8);
    tab.mark(&["7001"]);
    tab.send(OperationMessage::ClientBehind(true));
    tab.send(Message::Partition(PartitionMessage::Apply));
    let lost = |tab: &Tab| format!("{:?}", tab.view().timeline.writes.legend.last());
    tab.play(14);
    let certain = lost(&tab);
    assert!(certain.contains("lost") && !certain.contains("\"0 lost"), "{certain}");
    tab.send(Message::Partition(PartitionMessage::Heal));
    tab.play(20);
    assert_eq!(lost(&tab), certain);
}

#[test]
fn stopping_the_container_that_holds_the_network_says_so() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.play(1);
    assert_eq!(tab.view().hints.notes, [], "killing the process leaves the network");
    let mut tab = Tab::new();
    tab.say("docker stop redis-master-1");
    tab.play(12);
    assert_has(
        &tab.view().hints.notes[0].to_text(),
        "network of redis-master-1, which was stopped",
    );
}

#[test]
fn drain_moves_the_slots_and_keys_away_and_removes_the_node() {
    let mut tab = Tab::new();
    tab.say("set foo bar");
    tab.send(OperationMessage::Drain(tab.node("7003")));
    tab.play(40);
    let seen = tab.world().node(tab.node("7001")).expect("it runs").cluster().topology().nodes;
    assert!(seen.iter().all(|node| node.address.port != 7003), "{seen:#?}");
    let masters = seen.iter().map(|it| it.slots.len()).filter(|it| 0 < *it);
    assert!(masters.eq([8192; 2]));
    assert_has(&tab.view().hints.notes[0].to_text(), "has left the cluster");
    tab.say("redis-cli -c -p 7001 get foo");
    assert_has(&tab.view().console.prompt.last_output.last().expect("an answer").text(), "bar");
}

/// A first visit, at the speed Auto, on which 7001 is killed.
fn failing(pace: NarrationPace) -> Tab {
    let mut tab = Tab::of(Browser { quota: Some(5_000_000), ..Browser::default() });
    tab.navigate(Navigation::Start(Vec::new(), pace));
    tab.kill("7001");
    tab
}

fn chapter(tab: &Tab) -> Option<String> {
    view::chapter(&tab.session).map(|it| it.title)
}

#[test]
fn step_by_step_waits_for_next_and_stays_chosen() {
    let mut tab = failing(NarrationPace::Step);
    let mut presses = 0;
    while view::summary(&tab.session).is_none() {
        tab.browser.wait(&mut tab.session, 15);
        let waiting = (chapter(&tab), tab.world().now());
        tab.browser.wait(&mut tab.session, 5);
        if view::summary(&tab.session).is_none() {
            assert_eq!((chapter(&tab), tab.world().now()), waiting);
            assert_eq!(tab.view().undo.toast, None, "Next is the only way on that is offered");
            tab.send(PlaybackMessage::Continue);
            presses += 1;
        }
        assert!(presses < 12, "{:?}", chapter(&tab));
    }
    assert!(5 <= presses, "{presses}");
    assert_eq!(tab.view().navigation.pace, Some(NarrationPace::Step));
}

#[test]
fn auto_leaves_time_to_read_each_text() {
    let mut tab = failing(NarrationPace::Read);
    let mut shown: Vec<(String, usize, u64)> = Vec::new();
    for _ in 0..200 {
        tab.browser.wait(&mut tab.session, 1);
        let card = crate::session::card::card(&tab);
        // All votes have the same text.
        let ending: String = card.text.to_text().chars().rev().take(40).collect();
        match shown.last_mut().filter(|(known, ..)| *known == ending) {
            Some((.., seconds)) => *seconds += 1,
            None => shown.push((ending, card.text.to_text().split(' ').count(), 1)),
        }
    }
    assert!(5 <= shown.len(), "{shown:?}");
    // At most 300 words a minute, since the reader also watches the picture.
    assert!(shown.iter().all(|(_, words, seconds)| *words as u64 <= 5 * seconds), "{shown:?}");
}

#[test]
fn an_application_starts_on_the_side_of_the_prompt_and_the_summary_survives_a_reload() {
    let mut tab = Tab::new();
    tab.play(8);
    tab.mark(&["7001"]);
    tab.send(OperationMessage::ClientBehind(true));
    tab.send(Message::Partition(PartitionMessage::Apply));
    tab.send(OperationMessage::Application(true));
    tab.say("set score \"4 2\"");
    tab.play(14);
    assert_has(&tab.view().hints.lost_writes.expect("a note").to_text(), "score \"4 2\", RPUSH");
    tab.send(Message::Partition(PartitionMessage::Heal));
    tab.play(20);
    let summary = view::summary(&tab.session).expect("a summary").plain_text;
    assert_eq!(view::summary(&tab.reopened().session).map(|card| card.plain_text), Some(summary));
}

#[test]
fn more_eviction_samples_than_are_simulated_name_the_limit() {
    let mut tab = Tab::new();
    tab.say("config set maxmemory-samples 65");
    assert_has(&tab.view().hints.notes[0].to_text(), "at most 64 keys per eviction");
    tab.say("config set maxmemory-samples 64");
    assert_eq!(tab.view().hints.notes, []);
}
