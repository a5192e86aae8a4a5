//! Key sets and traffic in the page: pace, undo, marks, links and other labs.

use super::{Lab, add, sizes, traffic};
use crate::tab::{Tab, assert_has};
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::key_set::KeySet;
use slotlab_client_tools::workload::keys::adding::shell_line;
use slotlab_common::i18n::Lang;
use slotlab_engine::export;
use slotlab_engine::sim::Action;
use slotlab_engine::sim::client::application::keys::add_progress;
use slotlab_engine::sim::client::application::traffic::request_counts;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::messages::{Message, ProjectMessage, UndoMessage};
use slotlab_ui_protocol::view::keys_panel::KeysMessage;

fn written(tab: &mut Tab, text: &str) -> u32 {
    tab.send(Message::Keys(KeysMessage::AddPattern(text.into())));
    tab.play(1);
    add_progress(tab.world()).expect("keys were added").written
}

#[test]
fn both_actions_are_marked_saved_and_undone() {
    let mut tab = Tab::new();
    assert_eq!(written(&mut tab, "user:1..300"), 300);
    tab.skip(10_000);
    tab.send(Message::Act(traffic(Some("user:46"), true)));
    tab.skip(2000);
    let labels: Vec<_> = tab.view().action_marks.into_iter().map(|it| it.label).collect();
    assert_eq!(labels, ["300 keys added", "Hot key"]);
    let requests = |tab: &Tab| request_counts(tab.world()).map(|it| it.total());
    let mut tab = tab.reopened();
    assert_eq!(requests(&tab), Some(400));
    tab.send(UndoMessage::Undo);
    assert_eq!((requests(&tab), sizes(tab.world())[0]), (None, 95));
    tab.send(UndoMessage::Undo);
    assert_eq!(sizes(tab.world()), [0; 6]);
}

#[test]
fn keys_are_added_during_a_chapter_without_the_first_node() {
    let mut tab = Tab::new();
    tab.kill("7001");
    assert_eq!(written(&mut tab, "user:1..300"), 205);
}

#[test]
fn keys_are_added_with_a_password_and_in_other_labs() {
    let mut tab = Tab::new();
    tab.say("redis-cli --cluster call 127.0.0.1:7001 config set requirepass secret");
    assert_eq!(written(&mut tab, "user:1..300"), 300);
    for lab in ["three-hosts", "three-masters", "three-zones"] {
        tab.send(ProjectMessage::OpenLab(lab.into()));
        tab.skip(20_000);
        assert_eq!(written(&mut tab, "user:1..300"), 300, "{lab}");
    }
}

#[test]
fn keys_are_added_without_cluster_mode() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::OpenLab("empty".into()));
    tab.say("docker run -d --name one -p 6379:6379 redis:7.0");
    tab.skip(5000);
    assert_eq!(written(&mut tab, "user:1..300"), 300);
    assert_eq!(sizes(tab.world()), [300]);
}

#[test]
fn a_link_holds_the_pattern_and_is_refused_beyond_the_limit() {
    let mut tab = Tab::new();
    tab.send(Message::Act(add("user:1..200000")));
    let recording = tab.session.recording().expect("it runs");
    assert!(recording.to_short_link().len() < 600);
    let json = recording.to_json();
    assert_has(&json, r#""version":7"#);
    assert_eq!(Recording::read(&json), Ok(recording));
    let refused = Recording::read(&json.replace("..200000", "..900000"));
    assert_has(&format!("{refused:?}"), "at most 250000 keys");
}

#[test]
fn the_shown_and_exported_commands_write_the_same_keys() {
    let text = r#"cart:{1..3} n:08..101 it's$x:1..2 "a b\n$(ls)""#;
    let (mut pressed, mut typed) = (Tab::new(), Tab::new());
    assert_eq!(written(&mut pressed, text), 100);
    let line = shell_line(&KeySet::parse(text).expect(text));
    typed.say(&format!("{line} | redis-cli -c -p 7001"));
    for ((_, a), (_, b)) in pressed.world().nodes().zip(typed.world().nodes()) {
        assert!(a.keyspace() == b.keyspace(), "{line}");
    }
    let run = pressed.session.run.as_ref().expect("it runs");
    let files = export::folder(&Files::new(), run.world(), run.log(), Lang::En);
    let (_, script) = files.iter().find(|(name, _)| name.ends_with("lab.sh")).expect("a script");
    assert_has(script, "| bash | cli -c -p 7001");
}

#[test]
fn a_link_with_a_bad_workload_is_refused_with_the_cause() {
    let mut tab = Tab::new();
    tab.send(Message::Act(add("user:1..5")));
    tab.send(Message::Act(traffic(Some("k"), false)));
    let json = tab.session.recording().expect("it runs").to_json();
    let long = format!("[{}1]", "1,".repeat(1024));
    for (good, bad, cause) in [
        ("user:1..5", "user:5..1", "smaller number"),
        ("[107]", long.as_str(), "hot key has at most"),
        (r#"seeds\":[0,1,2]"#, &format!(r#"seeds\":{long}"#), "seed nodes"),
    ] {
        assert_has(&format!("{:?}", Recording::read(&json.replace(good, bad)).err()), cause);
    }
}

#[test]
fn an_export_tells_of_sets_that_were_cancelled_or_refused() {
    let mut lab = Lab::new();
    lab.act(add("user:1..300"), 245);
    lab.act(Action::CancelAddKeys, 100);
    lab.add("more:1..250000");
    let files = export::folder(&Files::new(), &lab.world, &lab.log, Lang::En);
    let (_, script) = files.iter().find(|(name, _)| name.ends_with("lab.sh")).expect("a script");
    assert_has(script, "added 150 of these 300 keys");
    assert_has(script, "not added, over the limit: more:1..250000");
    assert_eq!(script.matches("| bash |").count(), 1);
}

#[test]
fn a_hot_key_gets_half_of_the_requests_only_beside_other_keys() {
    let mut tab = Tab::new();
    tab.session.page.stage_size = (880.0, 515.0);
    for (key, is_half) in [("score", false), ("user:1", true)] {
        written(&mut tab, key);
        tab.send(Message::Act(traffic(Some("score"), false)));
        tab.skip(1000);
        assert_eq!(tab.labels().concat().contains("half of all requests"), is_half, "{key}");
    }
}
