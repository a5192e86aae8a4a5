//! The application panel: choosing a client library, and what the page says about it.

use crate::browser::Browser;
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_client_tools::client::Preset;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::application::ApplicationMessage;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, ShareMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Topic};
use slotlab_ui_protocol::view::application::ApplicationView;
use slotlab_ui_protocol::view::button::Button;

const STUCK: &str = "The cluster has recovered.\nYour application has not.";

impl Tab {
    /// An application that has been writing with this client for four seconds.
    pub(crate) fn writing(client: &str) -> Tab {
        let mut tab = Tab::at(&format!("client={client}"));
        tab.skip(4000);
        tab
    }
    pub(crate) fn panel(&self) -> ApplicationView {
        self.view().application.expect("the panel is open")
    }
    /// Chooses the entry with this label, and lets the page finish what that starts.
    #[track_caller]
    pub(crate) fn choose_entry(&mut self, choices: &[Button], label: &str) {
        let Some(choice) = choices.iter().find(|it| it.label == label) else {
            panic!("{label:?} is not in {choices:?}");
        };
        self.send(choice.message.clone().expect("it is enabled"));
        self.finish_replay();
    }
    pub(crate) fn finish_replay(&mut self) {
        (0..1000).for_each(|_| self.send(Message::Frame { elapsed: 0 }));
        assert!(self.view().replay.is_none_or(|it| !it.is_computing));
    }
    pub(crate) fn set_client_option(&mut self, name: &str, value: &str) {
        let row = self.panel().options.into_iter().find(|it| it.name == name).expect(name);
        self.choose_entry(&row.choices, value);
    }
    pub(crate) fn running_clients(&self) -> Vec<String> {
        self.world().applications().map(|it| it.config.to_string()).collect()
    }
}

#[test]
fn keep_writing_offers_the_libraries_and_a_choice_can_be_undone() {
    let mut tab = Tab::new();
    assert_eq!((tab.view().application, tab.view().offers), Default::default());
    tab.send(OperationMessage::Application(true));
    assert_eq!(tab.running_clients(), ["default"]);
    tab.choose_entry(&tab.view().offers.libraries, "Lettuce 6.8");
    tab.set_client_option("RedisURI.timeout", "1 s");
    assert_eq!(tab.running_clients(), ["lettuce:6.8 RedisURI.timeout=1s"]);
    assert_has(
        &tab.view().navigation.query,
        "client=lettuce:6.8&client-option=RedisURI.timeout%3D1s",
    );
    tab.send(UndoMessage::Undo);
    assert_eq!(tab.running_clients(), ["lettuce:6.8"]);
    assert_has(&tab.view().undo.undo.expect("a step"), "starts writing (Lettuce 6.8)");
}

#[test]
fn the_client_survives_a_restart_a_partition_a_link_and_a_reload() {
    let mut tab = Tab::writing("lettuce:6.8&client-option=RedisURI.timeout=3s");
    let client = ["lettuce:6.8 RedisURI.timeout=3s"];
    assert!(tab.panel().options[0].choices.iter().any(|it| it.is_on && it.label == "3 s"));
    tab.send(OperationMessage::Application(false));
    assert!(tab.running_clients().is_empty());
    tab.send(OperationMessage::Application(true));
    tab.mark(&["7001"]);
    tab.send(Message::Partition(PartitionMessage::Apply));
    tab.send(OperationMessage::ClientBehind(true));
    let places: Vec<_> = tab.world().applications().map(|it| it.place).collect();
    assert_eq!(places, [Place::Container(tab.node("7001"))]);
    let mut guest = Tab::of(Browser::new());
    guest.send(ShareMessage::Open(tab.session.recording().expect("a run").to_link()));
    guest.browser.settle(&mut guest.session);
    assert_eq!(guest.running_clients(), client);
    assert_eq!(tab.reopened().running_clients(), client);
}

#[test]
fn the_panel_names_the_model_of_a_nearby_version_and_unmeasured_options() {
    let mut tab = Tab::writing("lettuce:6.6");
    tab.set_client_option("RedisURI.timeout", "2 s");
    assert_has(&tab.view().navigation.query, "client=lettuce:6.6&");
    assert_has(&tab.view().undo.undo.expect("a step"), "Lettuce 6.8 in place of lettuce:6.6");
    let notes = tab.panel().notes;
    assert_has(&notes[0], "lettuce:6.6 is simulated with the model of Lettuce 6.8");
    assert_has(&notes[1], "not measured with RedisURI.timeout=2s");
    assert_eq!(tab.reopened().running_clients(), ["lettuce:6.8 requested=6.6 RedisURI.timeout=2s"]);
}

#[test]
fn a_bad_address_gets_the_known_names() {
    for (query, known) in [
        ("client=letuce", "go-redis:9.22"),
        ("client=lettuce:1", "lettuce:6.8"),
        ("client=lettuce&client-option=speed=1", "enablePeriodicRefresh"),
        ("replay=faster", "other-side"),
        ("replay=node-timeout:0", "100 to 600000"),
        ("replay=server:redis:1", "valkey:9.1"),
        ("replay=node-timeout:2000", "no failure to replay"),
    ] {
        let tab = Tab::at(query);
        assert_has(&tab.view().notice.expect(query), known);
        assert!(tab.running_clients().is_empty());
    }
}

#[test]
fn playback_hurries_to_the_timeout_whichever_master_fails() {
    for node in ["7001", "7002", "7003"] {
        let mut tab = Tab::writing("lettuce:6.8");
        tab.send(PlaybackMessage::SetSpeed(PlaybackSpeed::Auto));
        let ix = tab.node(node);
        let is_frozen = node == "7003";
        tab.send(Message::Act(if is_frozen { Action::Pause(ix) } else { Action::KillProcess(ix) }));
        assert_eq!(tab.panel().title, "The cluster has not recovered yet.");
        let is_stuck = |_| {
            tab.play(1);
            tab.panel().title == STUCK
        };
        assert!((0..30).any(is_stuck));
        let recovered = tab.world().now();
        // Eight seconds at 50 frames a second. Slower frames simulate less.
        (0..400).for_each(|_| tab.send(Message::Frame { elapsed: 20_000 }));
        let passed = tab.world().now().since(recovered);
        assert!(60_000 < passed.0, "{node}: {passed}");
        let panel = tab.panel();
        assert_eq!((panel.title.as_str(), panel.errors.len()), (STUCK, 1), "{node}");
        assert_has(&panel.explanation.to_text(), &format!("still points to {node}"));
        assert_has(&panel.explanation.to_text(), if is_frozen { "A frozen" } else { "A dead" });
        assert_has(&panel.errors[0].0, "Command timed out after 1 minute(s)");
    }
}

#[test]
fn a_summary_leads_to_the_same_failure_with_a_library() {
    let mut tab = Tab::at("");
    tab.kill("7002");
    tab.say("set b 1");
    tab.play(25);
    let details = slotlab_app::inspect::card_with_details(&tab.session).and_then(|it| it.details);
    assert_has(&format!("{details:?}"), "Try your client library");
    tab.send(ApplicationMessage::Show(true));
    tab.choose_entry(&tab.panel().libraries, "Lettuce 6.8");
    assert_eq!((tab.panel().title, tab.panel().notes), (STUCK.into(), vec![]));
    assert_has(&tab.rows().concat(), "to send RPUSH");
    // The prompt has another client ID now.
    let sets = tab.world().history().writes().filter(|it| it.command[0] == "set");
    assert_eq!(sets.count(), 1);
    let mut tab = tab.reopened();
    assert_eq!(tab.running_clients(), ["lettuce:6.8"]);
    tab.send(UndoMessage::Undo);
    tab.finish_replay();
    assert!(tab.running_clients().is_empty() && tab.world().node(tab.node("7002")).is_none());
}

#[test]
fn the_panel_and_the_summary_agree_with_the_keys_for_every_library() {
    for preset in Preset::ALL.iter().filter(|it| it.measured_version.is_some()) {
        let mut tab = Tab::writing(preset.name());
        tab.kill("7001");
        tab.skip(20_000);
        tab.session.playback_handler().open_card(0);
        let is_back = tab
            .world()
            .history()
            .writes()
            .any(|it| it.node() == Some(tab.node("7004")) && 0 < it.times_applied());
        assert_eq!(tab.panel().title != STUCK, is_back, "{preset:?}");
        assert!(tab.panel().snippet.is_some());
        tab.send(ApplicationMessage::Show(false));
        let (card, caption) =
            (view::summary(&tab.session).expect("a summary"), tab.view().caption.text);
        let row = card.rows.iter().find(|it| it.label == "Application downtime").expect("a row");
        assert_eq!(row.value.starts_with("over"), !is_back);
        let sentence = if is_back {
            format!("was down for {}.", row.value)
        } else {
            "has not recovered".into()
        };
        assert_has(&card.plain_text, &sentence);
        assert_has(&caption, &sentence);
    }
}

#[test]
fn flagged_writes_are_on_the_timeline_in_the_log_and_in_the_summary() {
    for (client, flag, logged) in [
        ("jedis", "applied twice", "was applied twice"),
        ("lettuce&client-option=RedisURI.timeout=2s", "failed but applied", "but was applied"),
    ] {
        let mut tab = Tab::writing(client);
        let legend = |tab: &Tab| format!("{:?}", tab.view().flagged_writes.legend);
        tab.send(Message::Act(Action::Pause(tab.node("7002"))));
        tab.skip(1950);
        assert_has(&legend(&tab), "1 waiting");
        tab.skip(1500);
        tab.send(Message::Act(Action::Resume(tab.node("7002"))));
        tab.skip(4000);
        assert_has(&legend(&tab), &format!("1 {flag}"));
        tab.send(ApplicationMessage::Show(false));
        let rows = view::figures(&tab.session).rows;
        assert!(rows.iter().any(|it| it.label.ends_with(flag) && it.value == "1"), "{rows:?}");
        tab.send(ConsoleMessage::ShowTab(ConsoleTab::Log));
        let log = format!("{:?}", tab.view().console);
        assert_has(&log, logged);
        assert_has(&log, "has been waiting");
    }
}

#[test]
fn a_restarted_application_has_recovered() {
    for (node, warm_up) in [("7001", 4000), ("7002", 100), ("7003", 100)] {
        let mut tab = Tab::at("client=lettuce:6.8");
        tab.skip(warm_up);
        tab.kill(node);
        tab.skip(20_000);
        assert_eq!(tab.panel().title, STUCK);
        tab.send(OperationMessage::Application(false));
        tab.send(OperationMessage::Application(true));
        tab.skip(5000);
        assert_eq!(tab.panel().title, "Your application is writing again.", "{node}");
    }
}

#[test]
fn the_cluster_has_not_recovered_while_an_earlier_failure_lasts() {
    let mut tab = Tab::writing("jedis");
    tab.say("redis-cli --cluster call 127.0.0.1:7001 config set cluster-require-full-coverage no");
    tab.kill("7004");
    tab.kill("7001");
    tab.skip(15_000);
    tab.send(Message::Act(Action::Pause(tab.node("7002"))));
    tab.skip(1000);
    tab.send(Message::Act(Action::Resume(tab.node("7002"))));
    tab.skip(20_000);
    assert_eq!(tab.panel().title, "The cluster has not recovered yet.");
    assert_has(&tab.panel().explanation.to_text(), "The slots of 7001");
}

#[test]
fn errors_with_another_cause_are_not_the_downtime_of_a_failure() {
    const FAILING: &str = "Some of your application’s writes do not succeed.";
    let downtime = |tab: &mut Tab| {
        tab.session.playback_handler().open_card(0);
        tab.send(ApplicationMessage::Show(false));
        let rows = view::summary(&tab.session).expect("a summary").rows;
        tab.send(ApplicationMessage::Show(true));
        rows.into_iter().find(|it| it.label == "Application downtime").expect("a row").value
    };
    let mut tab = Tab::writing("jedis");
    tab.kill("7001");
    tab.skip(40_000);
    let before = downtime(&mut tab);
    tab.say("redis-cli -p 7002 config set maxmemory 1");
    tab.skip(10_000);
    assert_eq!((tab.panel().title, downtime(&mut tab)), (FAILING.into(), before));

    let mut tab = Tab::writing("standalone");
    tab.kill("7002");
    tab.skip(20_000);
    assert_eq!((tab.panel().title, downtime(&mut tab)), (FAILING.into(), "not known".into()));
}

#[test]
fn one_button_freezes_a_master_long_enough_for_a_duplicate() {
    let mut tab = Tab::writing("jedis");
    tab.choose_entry(&tab.panel().actions, "Freeze 7001 for 3 s");
    tab.skip(4000);
    assert_eq!(tab.panel().notes, ["Applied twice: 1 write."]);
}

#[test]
fn what_if_begins_with_the_client_of_the_lab() {
    let mut tab = Tab::writing("lettuce:6.8&client-option=RedisURI.timeout=3s");
    tab.send(Message::Topic(Topic::WhatIf));
    assert_has(&tab.view().navigation.query, "client=lettuce:6.8");
    assert_has(&tab.view().navigation.query, "client-option=RedisURI.timeout%3D3s");
}

#[test]
fn a_second_failure_continues_the_outage_of_the_first() {
    let mut tab = Tab::writing("lettuce:6.8");
    for node in ["7001", "7002"] {
        tab.kill(node);
        tab.skip(20_000);
    }
    assert_has(&tab.panel().explanation.to_text(), "still points to 7001");
    tab.session.playback_handler().open_card(1);
    tab.send(ApplicationMessage::Show(false));
    let rows = view::summary(&tab.session).expect("a summary").rows;
    let row = rows.iter().find(|it| it.label == "Application downtime").expect("a row");
    assert_has(&row.value, "over 40");
}
