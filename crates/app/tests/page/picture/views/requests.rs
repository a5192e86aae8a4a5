//! Tests that the Requests view matches the operation history and the nodes' state, at the playhead and at each hop.

use crate::tab::{Tab, assert_has};
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::i18n::Lang;
use slotlab_common::model::application::{ApplicationSpec, WorkloadKind};
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::builder::BuildMessage;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::requests::{RequestFilter, RequestsMessage};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PageMessage, PlaybackMessage,
};
use slotlab_ui_protocol::page::{Dialog, StageKind};
use slotlab_ui_protocol::view::diagram::{SearchList, Shape};

/// With reduced motion, so that no hop is selected unless a test does it.
fn open() -> Tab {
    let mut tab = Tab::at("view=requests");
    tab.session.page.prefers_reduced_motion = true;
    tab
}

fn send(tab: &mut Tab, msg: RequestsMessage) {
    tab.send(msg);
}

fn press(tab: &mut Tab, key: &str) {
    tab.send(tab.view().keymap.get(key).expect(key));
}

fn hops(tab: &Tab) -> Vec<String> {
    tab.diagram().steps().expect("a strip").steps.iter().map(|it| it.label.clone()).collect()
}

fn selected(tab: &Tab) -> Option<usize> {
    tab.diagram().steps()?.steps.iter().position(|it| it.is_on)
}

fn list(tab: &Tab) -> SearchList {
    tab.diagram().list().expect("a list").clone()
}

/// The picture's texts, the classes of its paths and the names of its buttons.
fn picture(tab: &Tab) -> String {
    let diagram = tab.diagram();
    let shapes = diagram.shapes.into_iter().filter_map(|shape| match shape {
        Shape::Text(_, _, text) | Shape::Path(text, _) => Some(text),
        _ => None,
    });
    shapes.chain(diagram.targets.into_iter().map(|it| it.label)).collect::<Vec<_>>().join("\n")
}

fn click(tab: &mut Tab, name: &str) {
    let target = tab.diagram().targets.into_iter().find(|it| it.label.contains(name));
    tab.send(target.expect(name).msg);
}

fn start(tab: &mut Tab, client: &str, workload: WorkloadKind) {
    let seeds = ["7001", "7002", "7003"].map(|name| tab.node(name)).into();
    let mut spec = ApplicationSpec::new(ClientConfig::parse(client).expect(client), seeds);
    spec.workload = workload;
    tab.send(Message::Act(spec.start(Place::Host)));
    tab.skip(1050);
}

fn pipe(tab: &mut Tab, lines: impl Iterator<Item = String>) {
    let argv = ["-c", "-p", "7001"].map(str::to_owned).into();
    tab.send(Message::Act(Action::RunJob { at: Place::Host, argv, stdin: Some(lines.collect()) }));
    tab.skip(10_000);
}

/// In both languages and at every size, each hop has its number in the picture, and no text is outside it.
#[track_caller]
fn assert_complete(tab: &mut Tab) {
    let page = tab.session.page.clone();
    for lang in Lang::ALL {
        for size in [(880.0, 440.0), (850.0, 330.0), (720.0, 400.0), (390.0, 440.0), (320.0, 200.0)]
        {
            (tab.session.page.lang, tab.session.page.stage_size) = (lang, size);
            let (diagram, mut numbers) = (tab.diagram(), 0);
            for shape in &diagram.shapes {
                let Shape::Text(class, at, text) = shape else { continue };
                let is_inside =
                    (0.0..size.0).contains(&at.x) && (0.0..diagram.size.1).contains(&at.y);
                assert!(
                    is_inside && !text.starts_with("requests-") && !text.starts_with("hop-"),
                    "{text} in {size:?}"
                );
                numbers += usize::from(class.contains("hop-number") && text != "×");
            }
            assert_eq!(numbers, selected(tab).map_or(0, |hop| hop + 1), "{size:?}");
            assert!(numbers <= 6 && !tab.tables().is_empty());
        }
    }
    tab.session.page = page;
}

#[test]
fn the_view_has_a_digit_an_address_and_an_embed() {
    let mut tab = Tab::new();
    press(&mut tab, "6");
    assert_eq!(tab.view().navigation.query, "?view=requests");
    assert_eq!(tab.diagram().title, "Send a command to follow it.");
    assert_complete(&mut tab);
    tab.send(PageMessage::Dialog(Some(Dialog::Embed)));
    assert_has(&format!("{:?}", tab.view().embed), "view=requests");
}

#[test]
fn selecting_a_hop_rewinds_the_keys_but_not_the_playhead() {
    let mut tab = open();
    tab.say("set user:1 old");
    tab.say("set score 42");
    tab.say("set user:1 new");
    assert_eq!(hops(&tab), ["SET to 7001", "MOVED", "SET to 7002", "Reply", "Replication"]);
    assert_has(&picture(&tab), "No slot map");
    assert_complete(&mut tab);
    let (now, cards) = (tab.world().now(), tab.diagram().size);
    let (old, new, behind) = ("\"old\"\n", "\"new\"\n", "\"old\", differs");
    for (master, replica) in [(old, old), (old, old), (old, old), (new, behind), (new, new)] {
        press(&mut tab, ".");
        assert_has(&picture(&tab), &format!("7002: user:1 {master}"));
        assert_has(&picture(&tab), &format!("7005: user:1 {replica}"));
        assert_eq!((tab.world().now(), tab.diagram().size), (now, cards));
    }
    press(&mut tab, ",");
    assert_eq!(tab.diagram().title, "7002 applies the write and replies.");
    tab.kill("7002");
    assert_has(&picture(&tab), "7002: master, down");
}

#[test]
fn the_hops_of_a_typed_command_play_in_order_unless_motion_is_reduced() {
    for (is_still, expected) in [(false, vec![0, 1, 2, 3, 4]), (true, vec![4])] {
        let mut tab = open();
        tab.session.page.prefers_reduced_motion = is_still;
        tab.send(ConsoleMessage::RunLine("set user:1 ada".into()));
        let mut seen = Vec::new();
        for _ in 0..120 {
            tab.send(Message::Frame { elapsed: 50_000 });
            seen.extend(
                selected(&tab).filter(|_| hops(&tab).last().is_some_and(|it| it == "Replication")),
            );
        }
        seen.dedup();
        assert_eq!(seen, expected);
        assert!(!tab.diagram().status.contains("Cluster at"));
    }
}

#[test]
fn ask_leads_to_the_key_that_has_moved() {
    let mut tab = open();
    let [source, target] = ["7002", "7003"].map(|it| tab.world().node_id(tab.node(it)).expect(it));
    for line in [
        "set score 42",
        "mset user:1 ada {user:1}:cart 3",
        &format!("redis-cli -p 7003 cluster setslot 10778 importing {source}"),
        &format!("redis-cli -p 7002 cluster setslot 10778 migrating {target}"),
        "redis-cli -p 7002 migrate 127.0.0.1 7003 user:1 0 1000",
        "redis-cli -c -p 7002 get user:1",
    ] {
        tab.say(line);
    }
    assert_complete(&mut tab);
    assert_eq!(hops(&tab), ["GET to 7002", "ASK", "ASKING + GET", "Reply"]);
    for part in
        ["hop-line ask", "migrated", "not yet", "keys moved: 1 of 2", "7003: user:1 \"ada\""]
    {
        assert_has(&picture(&tab), part);
    }
}

#[test]
fn a_write_behind_a_partition_is_never_drawn_as_replicated() {
    let mut tab = open();
    tab.say("set user:1 old");
    tab.mark(&["7002"]);
    tab.send(OperationMessage::ClientBehind(true));
    tab.send(Message::Partition(PartitionMessage::Apply));
    tab.send(ConsoleMessage::RunLine("set user:1 new".into()));
    tab.skip(100);
    assert_eq!(hops(&tab), ["SET to 7002", "Reply", "No copy"]);
    tab.skip(20_000);
    assert_complete(&mut tab);
    for part in
        ["reaches only 7002", "7002: user:1 \"new\", differs", "7005: user:1 \"old\"", "promoted"]
    {
        assert_has(&picture(&tab), part);
    }
    tab.send(Message::Partition(PartitionMessage::Heal));
    tab.skip(20_000);
    assert_complete(&mut tab);
    assert_eq!(hops(&tab), ["SET to 7002", "Reply", "No copy", "Lost"]);
    assert_has(&picture(&tab), "\"new\"\nlost\nstrike");
    for hop in 0..4 {
        send(&mut tab, RequestsMessage::Hop(hop));
        assert_eq!(selected(&tab), Some(hop));
        assert!(!picture(&tab).contains("hop-line replication"));
    }
    tab.say("redis-cli -p 7005 get user:1");
    assert_eq!(hops(&tab), ["GET to 7005", "Reply"]);
    assert_has(&picture(&tab), "\"new\"\nlost\nstrike");
}

#[test]
fn a_replica_that_died_later_still_got_the_write() {
    let mut tab = open();
    tab.say("set score 42");
    tab.kill("7004");
    send(&mut tab, RequestsMessage::Hop(2));
    assert_eq!(tab.diagram().title, "The write is replicated to 7004.");
    assert_has(&picture(&tab), "7004: score \"42\"");
}

#[test]
fn a_stale_map_is_marked_and_was_current_for_an_earlier_call() {
    let mut tab = open();
    tab.say("set score 42");
    start(&mut tab, "lettuce:6.8", WorkloadKind::Set("user:1".into()));
    tab.kill("7002");
    tab.skip(80_000);
    assert_complete(&mut tab);
    for part in ["Lettuce 6.8", "stale-entry", "Command timed out after 1 minute(s)", "queued for"]
    {
        assert_has(&picture(&tab), part);
    }
    assert_has(&tab.diagram().status, "still says 7002, but 7005 owns");
    assert_eq!(tab.tables()[2].rows[1], ["5461–10922", "7002", "7005", "stale"]);
    click(&mut tab, "Command timed out");
    assert_complete(&mut tab);
    assert_has(&hops(&tab)[0], "Connect to 7002 ×");
    send(&mut tab, RequestsMessage::Hop(0));
    assert!(!picture(&tab).contains("stale-entry"));
}

#[test]
fn a_retry_after_a_freeze_is_applied_twice() {
    let mut tab = open();
    start(&mut tab, "jedis", WorkloadKind::Incr("user:1".into()));
    tab.send(Message::Act(Action::Pause(tab.node("7002"))));
    tab.skip(1500);
    assert_eq!(tab.diagram().title, "INCR waits for a reply.");
    tab.skip(1000);
    tab.send(Message::Act(Action::Resume(tab.node("7002"))));
    tab.skip(1000);
    click(&mut tab, "applied twice");
    assert_eq!(tab.diagram().title, "INCR was applied twice.");
    assert!(!picture(&tab).contains("differs"), "the replica has both executions");
    assert_complete(&mut tab);
    assert_eq!(
        hops(&tab),
        ["INCR to 7002", "No reply", "Applied late", "Retry on 7002", "Reply", "Replication"]
    );
}

#[test]
fn every_hop_of_every_library_s_failed_calls_can_be_selected() {
    for preset in slotlab_client_tools::client::Preset::ALL {
        for fault in [Action::KillProcess, Action::Pause] {
            let mut tab = open();
            start(&mut tab, preset.name(), WorkloadKind::Incr("user:1".into()));
            tab.send(Message::Act(fault(tab.node("7002"))));
            tab.skip(15_000);
            send(&mut tab, RequestsMessage::ListRequests(RequestFilter::Problems));
            tab.send(list(&tab).rows[0].1.clone().expect("a request"));
            assert_complete(&mut tab);
            for hop in 0..hops(&tab).len() {
                send(&mut tab, RequestsMessage::Hop(hop));
                assert_has(&tab.diagram().status, "Cluster at");
                let picture = picture(&tab);
                assert!(!picture.contains("the map says") || !picture.contains("No slot map"));
            }
        }
    }
}

#[test]
fn any_of_thousands_of_requests_and_keys_is_found() {
    let mut tab = open();
    pipe(&mut tab, (0..2000).map(|n| format!("SET {{a}}:{n} v{n}\n")));
    click(&mut tab, "7003: +1997 keys");
    send(&mut tab, RequestsMessage::Page(usize::MAX));
    assert_has(&list(&tab).summary, "1,951–2,000 of 2,000");
    send(&mut tab, RequestsMessage::Search(" {A}:1234 ".into()));
    assert_eq!(list(&tab).rows[0].0, ["slot 15495", "{a}:1234", "\"v1234\""]);
    press(&mut tab, "Escape");
    send(&mut tab, RequestsMessage::ListRequests(RequestFilter::Typed));
    send(&mut tab, RequestsMessage::Search("set v777".into()));
    tab.send(list(&tab).rows[0].1.clone().expect("a request"));
    send(&mut tab, RequestsMessage::Hop(0));
    assert_has(&picture(&tab), "7003: master, 777 keys");
    send(&mut tab, RequestsMessage::Follow(u64::MAX));
    assert_has(&picture(&tab), "SET {a}:1999");
    tab.send(PlaybackMessage::Start);
    assert!(hops(&tab).is_empty());
}

#[test]
fn a_long_value_is_shortened_and_complete_on_selection() {
    let (mut tab, long) = (open(), "x".repeat(900));
    tab.say(&format!("rpush {{a}}list{}", " item".repeat(40)));
    tab.say(&format!("set \"{{a}}\\xff\" {long}"));
    assert_has(&picture(&tab), "list, 40 items");
    assert!(!picture(&tab).contains(&long));
    click(&mut tab, "7003: {a}\\xff");
    assert_eq!(list(&tab).rows[0].0[1], long);
    tab.say("auth secret");
    assert!(picture(&tab).contains("AUTH …") && !picture(&tab).contains("secret"));
}

#[test]
fn large_clusters_are_folded() {
    for (layout, parts) in [
        ("masters=6&replicas=5&hosts=6", ["\n+2\n", "+1 range"]),
        ("masters=12&replicas=1&hosts=3", ["+11 shards", "+7 ranges"]),
    ] {
        let mut tab = Tab::at(&format!("topic=build&{layout}"));
        tab.send(Message::Build(BuildMessage::Create));
        tab.browser.settle(&mut tab.session);
        tab.show(StageKind::Requests);
        start(&mut tab, "jedis", WorkloadKind::Push("user:1".into()));
        assert_complete(&mut tab);
        parts.iter().for_each(|part| assert_has(&picture(&tab), part));
        assert_eq!(tab.tables()[3].rows.len(), tab.world().nodes().count());
    }
}

#[test]
fn a_call_that_reconnects_for_ever_names_the_limit_of_recorded_attempts() {
    let mut tab = open();
    start(&mut tab, "node-redis:5.12", WorkloadKind::Incr("c".into()));
    (7001..=7006).for_each(|port| tab.kill(&port.to_string()));
    let names_limit = |tab: &Tab| format!("{:?}", tab.diagram()).contains("recorded attempts");
    tab.skip(60_000);
    assert!(!names_limit(&tab));
    (0..40).for_each(|_| tab.skip(60_000));
    assert!(names_limit(&tab), "{:?}", hops(&tab));
}
