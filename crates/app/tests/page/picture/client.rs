//! The client in the centre: its hops, its streams, its map, and what it gets behind a partition.
//!
//! `order:pen` is in a slot of 7001, and `order:hat` in one of 7002.

use super::geometry::faults;
use crate::controls::pins::{self, pin, rows};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::application::ApplicationMessage;
use slotlab_ui_protocol::messages::builder::BuildMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, Navigation, OperationMessage, PageMessage, PlaybackMessage,
    ShareMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, StageKind};
use slotlab_ui_protocol::view::card::{Block, CardKind};
use slotlab_ui_protocol::view::data::ClientDrawing;
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::failures_panel::FailuresMessage;
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, TrafficMode};
use slotlab_ui_protocol::view::pins::PinsMessage;

const REDIRECTED: &str = "7001 SET order:hat, 7001 MOVED → 7002, 7002 SET, 7002 OK, 7005 copy";

fn shop() -> Tab {
    let mut tab = Tab::at("lab=tutorial-6&keys=user:1..300");
    tab.send(PageMessage::Steps(false));
    tab.session.page.stage_size = (880.0, 520.0);
    tab.skip(2_000);
    tab
}

fn drawing(tab: &Tab) -> ClientDrawing {
    tab.view().data.ring.expect("a ring").client
}

fn header(tab: &Tab) -> String {
    let top = tab.view().top_bar;
    format!("{}: {}", top.state, top.detail)
}

fn frames(tab: &mut Tab, millis: u64) {
    (0..millis / 50).for_each(|_| tab.send(Message::Frame { elapsed: 50_000 }));
}

/// Each stream's node and width, with an exclamation mark for failures.
fn streams(tab: &Tab) -> Vec<(String, f64)> {
    let run = tab.session.run.as_ref().expect("it runs");
    let bands = drawing(tab).streams.into_iter();
    bands
        .map(|it| (run.name_of(it.node) + if it.is_failing { "!" } else { "" }, it.width))
        .collect()
}

fn stream_nodes(tab: &Tab) -> Vec<String> {
    streams(tab).into_iter().map(|it| it.0).collect()
}

fn map_has(tab: &Tab, class: &str) -> bool {
    drawing(tab).map.iter().any(|it| matches!(it, Shape::Path(own, _) if own == class))
}

fn traffic(tab: &mut Tab, mode: TrafficMode) {
    tab.send(Message::Keys(KeysMessage::Traffic(mode)));
    tab.skip(2_000);
}

#[test]
fn a_write_travels_hop_by_hop_and_the_pin_follows() {
    let mut tab = shop();
    tab.session.page.console = ConsoleTab::Cli;
    pin(&mut tab, "order:hat");
    tab.send(Message::Pins(PinsMessage::Write));
    let announced = view::card(&tab.session).announcement;
    assert_has(&announced, "7002 replied OK.");
    let console: Vec<_> =
        tab.view().console.lines.iter().map(|it| it.prompt.clone() + &it.text()).collect();
    let redirected = "-> Redirected to slot [6299] located at 127.0.0.1:7002";
    assert_eq!(
        console[console.len() - 3..],
        ["127.0.0.1:7001> SET order:hat paid", redirected, "OK"]
    );
    let mut seen = Vec::new();
    for _ in 0..6 {
        let drawn = drawing(&tab);
        seen.push((drawn.hops.len(), drawn.hop_animation.is_some(), rows(&tab).join(", ")));
        assert_eq!(view::card(&tab.session).announcement, announced);
        frames(&mut tab, if drawn.hops.len() == 5 { 1000 } else { 500 });
    }
    let (before, copying) = ("7002 (nil), 7005 (nil)", "7002 paid, 7005 (nil) copy on its way");
    let expected = [
        (1, true, before),
        (2, true, before),
        (3, true, before),
        (4, true, copying),
        (5, true, copying),
        (5, false, "7002 paid, 7005 paid"),
    ];
    assert_eq!(seen, expected.map(|it| (it.0, it.1, it.2.to_owned())));
    assert_eq!(view::hops(&tab.session), REDIRECTED);
    assert_has(
        &view::card(&tab.session).text.to_text(),
        "The reply did not wait for the copy to 7005.",
    );
    assert!(drawing(&tab).map.is_empty(), "redis-cli has no map");

    // The client has followed the redirection, so the next two writes take one route.
    for is_repeated in [false, true] {
        tab.send(Message::Pins(PinsMessage::Write));
        assert_eq!(drawing(&tab).hop_animation.map(|it| it.is_fast), Some(is_repeated));
    }
    tab.kill("7006");
    assert_eq!(view::hops(&tab.session), "", "the next press ends it");
}

#[test]
fn reduced_motion_a_rewind_a_reload_and_a_link_show_the_same_finished_hops() {
    let mut tab = shop();
    tab.session.page.prefers_reduced_motion = true;
    tab.say("set order:hat paid");
    assert_eq!(
        (view::hops(&tab.session).as_str(), drawing(&tab).hop_animation),
        (REDIRECTED, None)
    );
    let then = tab.world().now();
    tab.skip(1_000);
    tab.kill("7006");
    tab.send(PlaybackMessage::Seek(then));
    assert_eq!(view::hops(&tab.session), REDIRECTED);
    let mut other = Tab::new();
    other.send(ShareMessage::Open(tab.session.recording().expect("it runs").to_link()));
    other.browser.settle(&mut other.session);
    assert_eq!((other.world().now(), view::hops(&other.session).as_str()), (then, REDIRECTED));
    let mut tab = tab.reopened();
    tab.send(Message::Frame { elapsed: 0 });
    assert_eq!((tab.world().now(), view::hops(&tab.session).as_str()), (then, REDIRECTED));
}

#[test]
fn the_cards_list_selects_a_moment() {
    let mut tab = shop();
    pin(&mut tab, "order:hat");
    pins::write(&mut tab, "paid");
    let press = |tab: &mut Tab| {
        let Some(Block::Hops(hops)) = view::card(&tab.session).block else { panic!("no list") };
        tab.send(hops[1].0.message.clone().expect("it is enabled"));
    };
    press(&mut tab);
    frames(&mut tab, 2_000);
    assert_eq!(view::hops(&tab.session), "7001 SET order:hat, 7001 MOVED → 7002");
    assert_eq!(
        (view::card(&tab.session).title.as_str(), rows(&tab)[0].as_str()),
        ("7001 replies MOVED", "7002 (nil)")
    );
    press(&mut tab);
    assert_eq!(view::hops(&tab.session), REDIRECTED);
}

#[test]
fn errors_silence_and_wait_are_drawn_and_a_command_without_a_key_is_not() {
    let mut tab = shop();
    tab.session.page.prefers_reduced_motion = true;
    let hops = |tab: &mut Tab, line: &str| {
        tab.say(line);
        view::hops(&tab.session)
    };
    assert_eq!(hops(&mut tab, "mget order:pen order:hat"), "7001 MGET order:pen, 7001 CROSSSLOT");
    assert_eq!(hops(&mut tab, "cluster info"), "");
    hops(&mut tab, "set order:pen a");
    assert_eq!(
        hops(&mut tab, "wait 1 100"),
        "7001 SET order:pen, 7001 OK, 7004 copy, 7001 WAIT, 7001 1 replica has it"
    );
    tab.send(Message::Act(Action::Pause(tab.node("7001"))));
    assert_has(&hops(&mut tab, "get order:pen"), "7001 GET: no reply yet");
}

#[test]
fn behind_a_partition_the_header_and_the_dots_show_what_this_client_gets() {
    let mut tab = shop();
    pin(&mut tab, "order:pen");
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    pins::write(&mut tab, "paid");
    assert_eq!(header(&tab), "Network split: 205 keys unavailable to this client");
    assert_eq!(tab.view().data.totals.served, 96);
    let window = std::mem::replace(&mut tab.session.page.window_size, (390.0, 664.0));
    assert_eq!(header(&tab), "Network split: 205 unavailable");
    tab.session.page.window_size = window;
    assert!(tab.labels().contains(&"out of reach".to_owned()), "{:?}", tab.labels());
    tab.skip(15_000);
    assert_eq!(header(&tab), "Network split: 301 keys unavailable to this client");
    assert_eq!(
        view::hops(&tab.session),
        "7001 SET order:pen, 7001 OK, 7004 no copy, 7004 write lost"
    );
    assert_eq!(
        pins::send(&mut tab, PinsMessage::Read(None)),
        "7001 GET order:pen, 7001 CLUSTERDOWN"
    );
    tab.send(OperationMessage::ClientBehind(false));
    pins::send(&mut tab, PinsMessage::Read(None));
    assert_has(&header(&tab), "Cluster ok");
}

#[test]
fn a_stream_is_as_wide_as_its_share_fails_at_a_dead_master_and_moves_to_its_successor() {
    let mut tab = shop();
    tab.say("set order:hat paid");
    pin(&mut tab, "order:hat");
    traffic(&mut tab, TrafficMode::Hot);
    let all = streams(&tab);
    assert_eq!(stream_nodes(&tab), ["7001", "7002", "7003"]);
    let share = all[1].1 / all.iter().map(|it| it.1).sum::<f64>();
    assert!(
        (0.62..0.72).contains(&share),
        "half of all requests, and a third of the rest: {all:?}"
    );
    tab.kill("7002");
    tab.skip(1_500);
    assert_eq!(stream_nodes(&tab), ["7001", "7002!", "7003"]);
    assert!(
        tab.labels().iter().any(|it| it.ends_with("% of all requests fail")),
        "{:?}",
        tab.labels()
    );
    tab.skip(12_000);
    assert_eq!(stream_nodes(&tab), ["7001", "7003", "7005"]);
    let shares = tab.view().data.nodes.iter().filter_map(|it| it.share).max();
    assert!(Some(60) < shares, "the labels follow at once: {shares:?}");
}

#[test]
fn the_traffic_goes_behind_a_partition_with_the_client_and_comes_back() {
    let mut tab = shop();
    traffic(&mut tab, TrafficMode::Even);
    tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7001"))));
    tab.skip(1_500);
    assert_eq!(stream_nodes(&tab), ["7001", "7002!", "7003!"]);
    tab.send(Message::Act(Action::Heal));
    tab.kill("7001");
    tab.skip(1_500);
    assert_eq!(stream_nodes(&tab), ["7001!", "7002", "7003"]);
}

fn with_stale_map() -> Tab {
    let mut tab = shop();
    tab.send(ApplicationMessage::Start("lettuce:6.8".into()));
    tab.send(ApplicationMessage::Show(false));
    tab.navigate(Navigation::View(StageKind::Ring));
    tab.skip(4_000);
    assert!(!drawing(&tab).map.is_empty() && !map_has(&tab, "map-dead"));
    tab.kill("7002");
    tab.skip(15_000);
    tab
}

#[test]
fn a_map_that_still_names_a_dead_master_is_marked_and_the_header_says_so() {
    let tab = with_stale_map();
    assert_eq!(tab.view().stage.client.name, "Lettuce");
    assert!(map_has(&tab, "map-dead"));
    assert_has(&tab.labels().join(" "), "its map still says 7002");
    assert_eq!(stream_nodes(&tab), ["7002!"]);
    assert_has(&header(&tab), "Stale map: ");
}

#[test]
fn thirty_shards_have_six_streams_at_most_and_discs_for_the_nodes_of_a_request() {
    let mut tab = Tab::at("topic=build&masters=30&replicas=1&hosts=3");
    tab.send(Message::Build(BuildMessage::Create));
    tab.browser.settle(&mut tab.session);
    tab.navigate(Navigation::View(StageKind::Ring));
    tab.send(Message::Keys(KeysMessage::AddPattern("user:1..300".into())));
    tab.session.page.stage_size = (880.0, 520.0);
    tab.session.page.prefers_reduced_motion = true;
    assert_eq!(tab.world().availability().owners().len(), 30);
    tab.skip(2_000);
    tab.say("set order:hat paid");
    let stage = tab.view().stage;
    for node in drawing(&tab).hops.iter().flat_map(|it| &it.nodes) {
        assert!(
            stage.discs.iter().any(|it| it.ix == *node && !it.class.contains("as-tick")),
            "{node:?}"
        );
    }
    traffic(&mut tab, TrafficMode::Even);
    assert_eq!(streams(&tab).len(), 3);
    let master = tab.world().availability().owners()[1];
    tab.send(Message::Act(Action::KillProcess(master)));
    tab.skip(1_500);
    assert!(
        drawing(&tab).streams.iter().any(|it| it.node == master && it.is_failing)
            && streams(&tab).len() <= 6,
        "{:?}",
        streams(&tab)
    );
}

/// The stages of the six required windows, with a pin.
const STAGES: [(f64, f64); 6] = [
    (390.0, 330.0),
    (484.0, 390.0),
    (380.0, 400.0),
    (400.0, 380.0),
    (880.0, 510.0),
    (1440.0, 870.0),
];

#[test]
fn hops_and_streams_have_labels_that_cover_nothing_at_the_six_sizes() {
    let mut scenes = vec![("stale map", with_stale_map())];
    let mut add = |name, act: &dyn Fn(&mut Tab)| {
        let mut tab = shop();
        pin(&mut tab, "order:hat");
        act(&mut tab);
        scenes.push((name, tab));
    };
    add("redirect", &|tab| _ = pins::write(tab, "paid"));
    add("WAIT", &|tab| {
        tab.send(Message::Keys(KeysMessage::Wait(true)));
        pins::write(tab, "paid");
    });
    add("lost write", &|tab| {
        tab.send(Message::Failures(FailuresMessage::CutOff(tab.node("7002"))));
        pins::write(tab, "paid");
        tab.skip(15_000);
    });
    add("failing stream", &|tab| {
        traffic(tab, TrafficMode::Even);
        tab.kill("7002");
        tab.skip(3_000);
    });
    let mut found = Vec::new();
    for (name, tab) in &mut scenes {
        for (stage, lang) in STAGES.into_iter().flat_map(|it| Lang::ALL.map(|lang| (it, lang))) {
            (tab.session.page.stage_size, tab.session.page.lang) = (stage, lang);
            let mut view = tab.view();
            for hop in view.data.ring.expect("a ring").client.hops {
                let Some(area) = hop.label_area else {
                    found.push(format!("{name} {stage:?}: `{}` has no number", hop.text));
                    continue;
                };
                let mut label = view.stage.labels[0].clone();
                (label.area, label.lines[0].text) = (area, hop.text);
                view.stage.labels.push(label);
            }
            found.extend(
                faults(&view.stage)
                    .into_iter()
                    .map(|it| format!("{name} {stage:?} {lang:?}: {it}")),
            );
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn an_empty_ring_says_that_every_key_hashes_to_one_of_its_slots() {
    for stage in STAGES {
        let mut tab = Tab::new();
        tab.session.page.stage_size = stage;
        let texts = format!("{:?}", tab.view().data.ring.expect("a ring").foreground);
        assert!(
            texts.contains("16,384 slots") && texts.contains("every key hashes to one"),
            "{stage:?}"
        );
    }
}

fn run(tab: &mut Tab, line: &str) {
    tab.send(Message::Lessons(LessonsMessage::RunLine(LessonLine::Directive(line.into()))));
    assert_eq!(tab.session.lessons.script_error, None);
}

#[test]
fn a_new_master_stands_on_its_slots_during_a_rebalance_and_an_empty_one_is_off_the_ring() {
    let mut tab = shop();
    (0..5).for_each(|_| run(&mut tab, "add-master"));
    tab.send(ConsoleMessage::RunLine(
        "redis-cli --cluster rebalance 127.0.0.1:7001 --cluster-use-empty-masters".into(),
    ));
    let mut counts = Vec::new();
    for _ in 0..12 {
        tab.skip(1_000);
        let (stage, owners) = (tab.view().stage, tab.world().availability().owners());
        for disc in &stage.discs {
            let gap = disc.at.distance(stage.ring.center)
                - disc.radius
                - stage.ring.radius
                - stage.ring.band_width / 2.0;
            assert_eq!(
                gap < 0.0,
                owners.contains(&disc.ix),
                "{} at {:?}",
                disc.name,
                tab.world().now()
            );
        }
        counts.push(owners.len());
    }
    assert!(counts.iter().any(|it| (4..8).contains(it)), "no moment within the move: {counts:?}");
}

#[test]
fn a_request_gets_its_own_card() {
    let mut tab = shop();
    tab.session.page.prefers_reduced_motion = true;
    tab.say("get user:1");
    let card = view::card(&tab.session);
    assert_eq!((card.kind, card.title.as_str()), (CardKind::Request, r#"7002 replied "value-1""#));
}

/// The slot of `user:1` is on its way from 7002 to 7001.
fn with_open_slot() -> Tab {
    let mut tab = shop();
    tab.session.page.prefers_reduced_motion = true;
    for (port, state, other) in [(7001, "importing", 7002), (7002, "migrating", 7001)] {
        let id = format!("$(redis-cli -p {other} cluster myid)");
        tab.say(&format!("redis-cli -p {port} cluster setslot 10778 {state} {id}"));
    }
    tab
}

#[test]
fn a_write_with_two_redirections_keeps_all_its_hops() {
    let mut tab = with_open_slot();
    tab.say("redis-cli -c -p 7003 set {user:1}c 1");
    assert_eq!(
        view::hops(&tab.session),
        "7003 SET {user:1}c, 7003 MOVED → 7002, 7002 SET, 7002 ASK → 7001, 7001 ASKING + SET, 7001 OK, 7004 copy"
    );
}

#[test]
fn a_read_is_stale_only_if_the_replica_has_another_value_for_one_of_its_keys() {
    let mut tab = shop();
    tab.session.page.prefers_reduced_motion = true;
    tab.say("set {user:1}same a");
    tab.say("slotlab cut-replication 7005");
    for line in ["set {user:1}same a", "set user:1 new", "quit", "redis-cli -p 7005", "readonly"] {
        tab.say(line);
    }
    for (line, is_stale) in [("get {user:1}same", false), ("mget {user:1}same user:1", true)] {
        tab.say(line);
        let hops = view::hops(&tab.session);
        assert!(hops.starts_with("7005 "), "{hops}");
        assert_eq!(hops.contains("stale"), is_stale, "{hops}");
    }
}

#[test]
fn a_client_in_a_container_is_counted_from_there_when_only_one_link_is_cut() {
    let mut tab = shop();
    tab.session.page.prefers_reduced_motion = true;
    run(&mut tab, "partition 7001 | 7002");
    for line in ["quit", "docker exec -it redis-master-1 redis-cli -c -p 7001", "get order:hat"] {
        tab.say(line);
    }
    assert_has(&view::hops(&tab.session), "not sent");
    assert_has(&header(&tab), "unavailable to this client");
}

#[test]
fn a_redirection_that_is_not_followed_is_drawn_as_an_error() {
    let class_of_reply = |line: &str| {
        let mut tab = shop();
        tab.say(line);
        frames(&mut tab, 4_000);
        format!("{:?}", drawing(&tab).hops[1].arrows)
    };
    assert_has(&class_of_reply("redis-cli -c -p 7001 get order:hat"), "hop reply wrn");
    assert_has(&class_of_reply("redis-cli -p 7001 get order:hat"), "hop reply bad");
}

#[test]
fn one_of_several_failing_streams_does_not_speak_for_all_requests() {
    let mut tab = shop();
    traffic(&mut tab, TrafficMode::Even);
    tab.kill("7002");
    tab.kill("7003");
    tab.skip(1_500);
    let failing: Vec<_> = tab.labels().into_iter().filter(|it| it.ends_with(" fail")).collect();
    assert!(failing.len() == 2 && failing.iter().all(|it| it.ends_with("% fail")), "{failing:?}");
}
