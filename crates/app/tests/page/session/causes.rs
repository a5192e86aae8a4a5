//! The card and a figure's caption name what has happened and why, whichever button was pressed.

use super::article::figures::{open, press};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_ui_protocol::messages::{Message, PageMessage, PlaybackMessage, ProjectMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Dialog};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::pins::PinsMessage;

fn with_keys() -> Tab {
    let mut tab = Tab::new();
    tab.session.page.console = ConsoleTab::Cli;
    tab.send(PageMessage::Steps(false));
    tab.send(Message::Keys(KeysMessage::AddPattern("user:1..300".into())));
    tab.play(1);
    tab
}

fn card(tab: &Tab) -> String {
    view::text(&view::card(&tab.session))
}

fn number(tab: &mut Tab, line: &str) -> u64 {
    tab.say(line);
    let printed =
        tab.view().console.lines.into_iter().rfind(|it| it.class == "out").expect("a reply");
    printed
        .text()
        .rsplit([' ', ':'])
        .next()
        .and_then(|it| it.trim().parse().ok())
        .expect("a number")
}

#[test]
fn the_card_tells_of_settings_and_of_evicted_and_deleted_keys() {
    let mut tab = with_keys();
    tab.say("config set maxmemory-policy allkeys-lru");
    assert_has(&card(&tab), "7001 now has the setting maxmemory-policy allkeys-lru");
    let before = number(&mut tab, "dbsize");
    tab.say("config set maxmemory 1905000");
    let left = number(&mut tab, "dbsize");
    assert_has(&card(&tab), &format!("7001 evicted {} keys", before - left));
    assert!(!view::full_text(&tab.session).contains("Hashing spreads"));
    tab.say("flushall");
    assert_has(&card(&tab), &format!("{left} keys were deleted"));
}

#[test]
fn a_caption_tells_what_its_press_has_changed() {
    for (before, script, wanted) in [
        ("wait 1 s", "delete-keys", "300 keys were deleted."),
        ("wait 1 s", "config-all cluster-require-full-coverage no", "6 nodes now have the setting"),
        ("set a 1 ex 5", "wait 10 s", "1 key has expired."),
        ("freeze 7002", "wait 3 s", "of 5 s for a reply from 7002."),
        (
            "wait 1 s",
            "send to 7002 cluster failover; wait 5 s",
            "You should send CLUSTER FAILOVER to a replica",
        ),
        (
            "set order:pen 1; move-slot-of order:pen to 7003 key-by-key",
            "move-next-key",
            "1 key of slot",
        ),
        ("wait 1 s", "finish-move", "No slot is being moved."),
        ("wait 1 s", "crash 7001; wait 15 s", "Shared network lost."),
        ("remove 7005", "remove 7005", "That node has been removed already."),
    ] {
        let mut session = open(&format!("keys=user:1..300&buttons=A: {before} | B: {script}"));
        press(&mut session, 0);
        assert_has(&press(&mut session, 1), wanted);
    }
}

#[test]
fn a_failed_request_leaves_the_ring_when_its_master_is_replaced() {
    let mut session = open("script=kill 7002&buttons=Read: get user:1 | Wait: wait 15 s");
    press(&mut session, 0);
    assert_has(&view::hops(&session), "no connection");
    press(&mut session, 1);
    assert_eq!(view::hops(&session), "");
}

#[test]
fn write_and_read_are_typed_into_the_console_and_stay_there() {
    let mut tab = with_keys();
    tab.send(Message::Keys(KeysMessage::Select("order:hat".into())));
    for message in [PinsMessage::Write, PinsMessage::Read(None)] {
        tab.send(Message::Pins(message));
        tab.play(1);
    }
    let lines = tab.view().console.lines.into_iter().filter(|it| it.class != "say");
    let lines: Vec<_> = lines.map(|it| format!("{}{}", it.prompt, it.text())).collect();
    let wanted = [
        "127.0.0.1:7001> SET order:hat paid",
        "-> Redirected to slot [6299] located at 127.0.0.1:7002",
        "OK",
        "127.0.0.1:7002> GET order:hat",
        "\"paid\"",
    ];
    assert_eq!(lines[lines.len().saturating_sub(wanted.len())..], wanted);
}

#[test]
fn a_host_is_powered_off_from_failures_and_named_as_the_cause() {
    let mut tab = Tab::at("lab=three-hosts");
    tab.send(PageMessage::Steps(false));
    let run = tab.session.run.as_ref().expect("it runs");
    let first = run.servers()[0];
    let beside = tab.world().servers_on_host(first);
    let replica = *beside.iter().find(|it| **it != first).expect("two nodes on a host");
    let id = tab.world().node_id(first).expect("an id").to_string();
    let argv = ["cluster", "replicate", &id].map(str::to_owned).into();
    tab.send(Message::Act(slotlab_engine::sim::Action::Command { node: replica, argv }));
    let own = tab.session.run.as_ref().and_then(|run| {
        let is_other = |it: &&_| {
            **it != replica
                && run
                    .world()
                    .node(**it)
                    .is_some_and(|it| it.cluster().my_master() == run.world().node_id(first))
        };
        run.servers().iter().find(is_other).copied()
    });
    let third = tab.session.run.as_ref().expect("it runs").servers().iter().copied().find(|it| {
        !beside.contains(it) && tab.world().node(*it).is_some_and(|it| !it.cluster().is_replica())
    });
    let id = tab.world().node_id(third.expect("a master")).expect("an id").to_string();
    let argv = ["cluster", "replicate", &id].map(str::to_owned).into();
    tab.send(Message::Act(slotlab_engine::sim::Action::Command {
        node: own.expect("a replica"),
        argv,
    }));
    tab.skip(3000);
    tab.send(Message::Bar(BarMessage::Open(ControlTab::Failures)));
    tab.send(Message::Failures(FailuresMessage::ListNodes(true)));
    let hosts = tab.view().failures_panel.expect("the panel").hosts;
    assert_eq!((hosts.len(), hosts[0].button.label.as_str()), (3, "Power off host-1"));
    tab.send(hosts[0].button.message.clone().expect("it is enabled"));
    tab.play(30);
    assert_has(&card(&tab), "share one host, host-1.");
}

#[test]
fn a_link_to_an_earlier_moment_says_what_it_leaves_out() {
    let mut tab = with_keys();
    tab.kill("7002");
    tab.send(PlaybackMessage::SeekBy(-200_000));
    tab.send(PageMessage::Dialog(Some(Dialog::Share)));
    assert_has(&tab.view().share.expect("the dialog").note, "later actions are left out");
}

#[test]
fn keys_that_wait_for_play_say_so() {
    let mut tab = with_keys();
    tab.send(Message::Keys(KeysMessage::AddPattern("more:1..20000".into())));
    tab.send(Message::Frame { elapsed: 50_000 });
    assert_has(&card(&tab.reopened()), "Time is paused: press Play.");
}

#[test]
fn a_damaged_link_blames_no_files() {
    let mut tab = Tab::new();
    tab.session = tab.browser.load_at(Some("#run=3.eJw".into()));
    assert!(tab.view().opening.is_some() && tab.view().main_card.is_none());
}

#[test]
fn the_header_says_that_replicas_have_no_copy_yet() {
    let mut tab = Tab::new();
    tab.send(ProjectMessage::Boot);
    let mut details = Vec::new();
    for _ in 0..150 {
        tab.skip(100);
        details.extend(
            Some(tab.view().top_bar).filter(|it| it.state == "Cluster ok").map(|it| it.detail),
        );
    }
    details.dedup();
    assert_eq!(details[details.len() - 2..], ["replicas not synced yet", "all slots served"]);
}
