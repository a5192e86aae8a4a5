//! The keys on the ring: what is drawn at each scale and in each state, and the same counts in the other views.

use crate::layout::Layout;
use crate::picture::geometry::{faults, labels::nearest};
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{Message, Navigation, OperationMessage, PlaybackMessage};
use slotlab_ui_protocol::page::{NarrationPace, Page, StageKind};
use slotlab_ui_protocol::view::data::{DataRing, KeyMark, KeyScale, KeyTarget, KeyTotals};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, TrafficMode};

const LAPTOP: (f64, f64) = (880.0, 515.0);
const COUNTS: [&str; 3] = ["95", "101", "104"];
const PHONES: [(f64, f64); 2] = [(390.0, 290.0), (390.0, 264.0)];

fn add(tab: &mut Tab, pattern: &str) {
    tab.session.page.stage_size = LAPTOP;
    tab.send(Message::Keys(KeysMessage::AddPattern(pattern.into())));
    tab.skip(5_000);
}

fn with_keys(pattern: &str) -> Tab {
    let mut tab = Tab::new();
    add(&mut tab, pattern);
    tab
}

fn ring(tab: &Tab) -> DataRing {
    tab.view().data.ring.expect("the playground's ring has keys")
}

fn drawn(tab: &Tab, mark: KeyMark) -> u64 {
    ring(tab).paths.iter().filter(|it| it.mark == mark).map(|it| it.count).sum()
}

fn texts(tab: &Tab) -> String {
    let text = |shape| if let Shape::Text(_, _, text) = shape { Some(text) } else { None };
    ring(tab)
        .foreground
        .into_iter()
        .filter_map(text)
        .chain(tab.labels())
        .collect::<Vec<_>>()
        .join("\n")
}

fn headline(tab: &Tab) -> String {
    tab.view().data.headline.map(|it| format!("{} {}", it.lead, it.rest)).expect("a headline")
}

/// Each of the three shards has one figure, beside its master, and no text covers another.
#[track_caller]
fn assert_figures(tab: &mut Tab, figures: [&str; 3]) {
    for size in PHONES.into_iter().chain([(440.0, 330.0), (360.0, 230.0), LAPTOP]) {
        for lang in [Lang::Ko, Lang::En] {
            (tab.session.page.stage_size, tab.session.page.lang) = (size, lang);
            let stage = tab.view().stage;
            assert_eq!(faults(&stage), Vec::<String>::new());
            let figured = stage
                .labels
                .iter()
                .filter(|it| figures.iter().any(|figure| it.lines[0].text.contains(figure)));
            let mut found: Vec<_> =
                figured.map(|it| (nearest(&stage, it).name.as_str(), &it.lines[0].text)).collect();
            found.sort();
            let names: Vec<_> = found.iter().map(|it| it.0).collect();
            assert_eq!(names, ["7001", "7002", "7003"], "{size:?}: {:?}", tab.labels());
            assert!(
                found.iter().zip(figures).all(|(it, figure)| it.1.contains(figure)),
                "{found:?}"
            );
        }
    }
}

#[test]
fn a_replica_has_a_count_only_while_it_differs() {
    let mut tab = with_keys("user:1..300");
    tab.skip(10_000);
    assert_figures(&mut tab, COUNTS);
    tab.send(OperationMessage::Isolate(tab.node("7004")));
    add(&mut tab, "score");
    assert_has(&texts(&tab), "96 keys\nwaited");
    assert_has(&texts(&tab), "95 keys\ncut off");
}

#[test]
fn a_master_that_took_the_slots_of_a_removed_one_is_not_new() {
    let mut tab = with_keys("user:1..300");
    tab.send(OperationMessage::MoveSlots { first: 0, last: 5460, to: tab.node("7002") });
    tab.play(60);
    tab.say("redis-cli -p 7001 cluster reset hard");
    tab.kill("7001");
    assert_has(&texts(&tab), "196 keys\nmaster · 10,923 slots");
    assert!(!texts(&tab).contains("promoted"));
}

#[test]
fn the_lowest_master_has_room_for_a_long_name_and_its_count_on_a_phone() {
    let files = slotlab_client_tools::compose::labs::find("three-hosts").expect("a lab").files();
    let mut tab = Tab { session: Session::new(Editor::new(files), Page::default()), ..Tab::new() };
    tab.skip(10_000);
    add(&mut tab, "user:1..300");
    // A phone gives the stage at least 312 px.
    for height in (312..360).step_by(4) {
        tab.session.page.stage_size = (390.0, f64::from(height));
        assert_has(&texts(&tab), "host-2a\n101 keys");
    }
}

#[test]
fn the_dots_stay_while_a_key_is_hashed() {
    let mut tab = with_keys("user:1..300");
    tab.send(Message::Hash(slotlab_ui_protocol::messages::hashing::HashMessage::Show(
        "score".into(),
    )));
    assert_eq!(drawn(&tab, KeyMark::Served), 300);
    assert_has(&texts(&tab), "score\nslot 5176");
}

#[test]
fn an_empty_ring_offers_keys_once_the_tour_does_not() {
    let mut tab = Tab::new();
    assert_eq!(ring(&tab).add_button, None);
    tab.session.learning.tour.is_shown = false;
    let button = ring(&tab).add_button.expect("a button");
    assert_eq!(button.label, "Add 300 keys");
    add(&mut tab, &button.pattern);
    assert_eq!((ring(&tab).add_button, tab.view().data.status), (None, "300 keys served".into()));
}

#[test]
fn ten_keys_are_named() {
    let labels = with_keys("user:1..10").labels();
    assert!((1..=10).all(|n| labels.contains(&format!("user:{n}"))), "{labels:?}");
}

#[test]
fn each_key_is_a_dot_at_its_slot_that_can_be_pressed() {
    let ring = ring(&with_keys("user:1..600"));
    assert_eq!((ring.scale, ring.dots.len(), ring.paths.len()), (KeyScale::Stacks, 600, 3));
    for dot in &ring.dots {
        let slot = Slot::of(&dot.key).number();
        let exact =
            ring.center.polar(f64::from(slot) * 360.0 / 16384.0, dot.at.distance(ring.center));
        assert!(exact.distance(dot.at) < 7.0, "{dot:?}");
        assert_eq!(ring.target(dot.at, false), Some(KeyTarget::Key(&dot.key)));
        match ring.target(dot.at, true) {
            Some(KeyTarget::Sector(first, last)) => {
                assert!((first..=last).contains(&slot) && last - first < 1400)
            }
            other => assert_eq!(other, Some(KeyTarget::Key(&dot.key))),
        }
    }
}

#[test]
fn many_keys_are_bars_whose_drawing_does_not_grow() {
    for count in [601, 20_000] {
        let tab = with_keys(&format!("user:1..{count}"));
        let ring = ring(&tab);
        let KeyScale::Bars(full) = ring.scale else { panic!("{:?}", ring.scale) };
        assert!(
            ring.dots.is_empty() && ring.columns.iter().all(|it| it.keys.total() <= full.into())
        );
        assert!(ring.paths.iter().map(|it| it.path.len()).sum::<usize>() < 6_000);
        assert_eq!(drawn(&tab, KeyMark::Served), count);
        assert_has(&texts(&tab), &format!("full bar: {full}"));
    }
}

#[test]
fn a_crowded_slot_is_a_numbered_spike() {
    let mut tab = with_keys("user:1..300 {shop}:1..19");
    assert_eq!(ring(&tab).dots.len(), 319);
    add(&mut tab, "{shop}:20..40");
    let spikes: Vec<_> = ring(&tab)
        .columns
        .into_iter()
        .filter(|it| it.is_spike)
        .map(|it| (it.first, it.keys.served))
        .collect();
    assert_eq!(
        (spikes, ring(&tab).dots.len(), drawn(&tab, KeyMark::Served)),
        (vec![(3808, 40)], 300, 340)
    );
    assert_eq!(
        (texts(&tab).lines().next(), tab.view().top_bar.detail.as_str()),
        (Some("40"), "340 keys served")
    );
    assert_has(&texts(&tab), "{shop}\nall in slot 3808");
    assert_has(&headline(&tab), "One slot holds 40 keys.");
}

#[test]
fn typed_keys_are_previewed_but_not_counted() {
    let mut tab = with_keys("user:1..300");
    let before = ring(&tab);
    tab.send(Message::Keys(KeysMessage::Type("cart:1..50".into())));
    assert_eq!((drawn(&tab, KeyMark::Preview), tab.view().data.totals.total()), (50, 300));
    assert!(ring(&tab).grown_columns(&before).is_empty());
    tab.kill("7001");
    assert_eq!(drawn(&tab, KeyMark::Preview), 0, "the field is no longer shown");
}

#[test]
fn a_new_key_travels_to_its_slot_and_to_one_replica() {
    let mut tab = with_keys("user:1..300");
    let before = ring(&tab);
    add(&mut tab, "score");
    let after = ring(&tab);
    assert!(
        matches!(after.grown_columns(&before)[..], [it] if (it.first..=it.last).contains(&5176))
    );
    assert!(matches!(after.used_transfers(&before)[..], [it] if it.to == tab.node("7004")));
}

#[test]
fn moved_keys_are_diamonds_that_travel_to_their_new_owner() {
    let mut tab = with_keys("user:1..300");
    let before = ring(&tab);
    let moving = before.dots.iter().filter(|it| Slot::of(&it.key).number() < 1000).count() as u64;
    tab.send(OperationMessage::MoveSlots { first: 0, last: 999, to: tab.node("7002") });
    tab.play(20);
    let after = ring(&tab);
    let moved: Vec<_> = after
        .paths
        .iter()
        .filter(|it| it.mark == KeyMark::Moved)
        .map(|it| (it.hue, it.count))
        .collect();
    assert_eq!(moved, [("sh-b", moving)]);
    assert!(after.used_transfers(&before).iter().any(|it| it.is_migration && it.count == moving));
    assert_has(&headline(&tab), "The keys keep their slots.");
}

#[test]
fn a_hot_key_has_a_callout_and_each_node_its_share() {
    let mut tab = with_keys("user:1..300");
    let geometry = tab.view().stage.ring;
    assert!(400.0 <= 2.0 * geometry.radius + geometry.band_width);
    tab.send(Message::Keys(KeysMessage::Select("user:46".into())));
    assert_has(&texts(&tab), "user:46");
    assert_eq!(tab.view().stage.keys[0].slot, 16012);
    tab.send(Message::Keys(KeysMessage::Traffic(TrafficMode::Hot)));
    tab.skip(10_000);
    let share = tab.view().data.nodes[2].share.expect("there is traffic");
    assert_eq!(
        headline(&tab),
        format!("One key keeps one shard busy. 7003 serves {share}% of requests.")
    );
    assert_has(&texts(&tab), &format!("{share}% of requests\nmaster"));
    assert_has(&texts(&tab), "user:46\nhot");
    assert_figures(&mut tab, ["%"; 3]);
}

#[test]
fn without_a_majority_keys_and_the_last_arc_are_hollow_in_every_view() {
    let mut tab = with_keys("user:1..300");
    tab.kill("7001");
    tab.kill("7002");
    tab.skip(30_000);
    assert_eq!(tab.view().data.totals, KeyTotals { served: 0, unavailable: 300, lost: 0 });
    assert_eq!(
        (drawn(&tab, KeyMark::Unavailable), &*tab.view().data.status),
        (300, "300 keys unavailable")
    );
    for part in
        ["300 unavailable: a copy exists\n0 lost", "had 95 keys\ndown", "104 keys\nnot serving"]
    {
        assert_has(&texts(&tab), part);
    }
    assert!(
        ring(&tab)
            .background
            .iter()
            .any(|it| matches!(it, Shape::Path(class, _) if class == "arc-hollow"))
    );
    assert_figures(&mut tab, COUNTS);
    for view in [StageKind::Hosts, StageKind::Slots] {
        tab.show(view);
        assert_eq!(tab.tables().pop().expect("a table").rows[0], ["0–5460", "0", "95", "0"]);
    }
    let hosts = tab.show(StageKind::Hosts);
    assert_has(&hosts.title, "300 unavailable");
    assert_has(&hosts.targets[0].label, "had 95 keys");
}

#[test]
fn a_key_that_only_a_replaced_master_has_is_not_called_safe() {
    let mut tab = with_keys("user:1..10");
    tab.skip(10_000);
    tab.kill("7004");
    add(&mut tab, "score");
    assert_has(&headline(&tab), "Every key is served. 7004 does not answer");
    tab.kill("7001");
    assert_has(&headline(&tab), "Unavailable is not lost.");
    tab.send(Message::Act(slotlab_engine::sim::Action::Start(tab.node("7004"))));
    tab.skip(3_000);
    tab.say("redis-cli -p 7004 cluster failover takeover");
    tab.skip(10_000);
    assert_has(&headline(&tab), "1 key is missing from its master.");
    assert_has(&texts(&tab), "1 unavailable: a copy exists");
}

/// A cluster that saves nothing, with 300 keys.
fn pasted(nodes: &str) -> Tab {
    let listing = slotlab_client_tools::paste::read(&Layout::parse(nodes).listing());
    let files =
        slotlab_client_tools::paste::lab::project(&listing, Lang::En).files.expect("a project");
    let mut tab = Tab { session: Session::new(Editor::new(files), Page::default()), ..Tab::new() };
    tab.skip(10_000);
    add(&mut tab, "user:1..300");
    tab
}

#[test]
fn keys_without_a_copy_are_crosses() {
    let mut tab = pasted("m0 m1 m2");
    let first = tab.view().data.nodes.remove(0);
    tab.kill(&first.name);
    assert_eq!((drawn(&tab, KeyMark::Lost), first.keys), (95, Some(95)));
    assert_has(&headline(&tab), "95 keys are lost.");
}

#[test]
fn a_large_cluster_has_a_tick_for_each_shard_and_at_most_eight_labels() {
    let mut tab = pasted(&(0..20).map(|n| format!("m{n} r{n} ")).collect::<String>());
    let counts = |tab: &Tab| tab.labels().iter().filter(|it| it.contains(" key")).count();
    assert_eq!(tab.view().stage.discs.iter().filter(|it| it.class.contains("as-tick")).count(), 20);
    assert_eq!(counts(&tab), 1);
    assert_has(&texts(&tab), "fullest");
    tab.view().data.nodes.iter().step_by(4).for_each(|node| tab.kill(&node.name));
    assert!((5..=8).contains(&counts(&tab)), "{:?}", tab.labels());
}

#[test]
fn a_ring_without_room_for_the_client_draws_no_packets_to_it() {
    let mut tab = Tab::new();
    tab.session.page.stage_size = (200.0, 140.0);
    let argv = ["--cluster", "rebalance", "127.0.0.1:7001"].map(String::from).into();
    tab.send(Message::Act(Action::RunJob { at: Place::Host, argv, stdin: None }));
    if tab.view().transport.playing {
        tab.send(PlaybackMessage::TogglePlay);
    }
    let is_from_host = |tab: &Tab| tab.world().packets().iter().any(|it| it.0.from == Place::Host);
    for _ in 0..10_000 {
        if !is_from_host(&tab) {
            tab.send(PlaybackMessage::Seek(tab.world().now().plus_micros(20)));
        }
    }
    assert!(is_from_host(&tab));
    let flights = |tab: &Tab| view::moment(&tab.session, &tab.view()).packets.flights.len();
    let on_phone = flights(&tab);
    tab.session.page.stage_size = LAPTOP;
    assert!(on_phone < flights(&tab));
}

#[test]
fn routine_gossip_is_not_drawn() {
    let mut tab = Tab::new();
    tab.play(3);
    let packets = view::moment(&tab.session, &tab.view()).packets;
    assert!(packets.flights.is_empty() && packets.arrived.is_empty(), "{packets:?}");
}

#[test]
fn an_embed_shows_its_keys_arrive_and_starts_its_script_at_the_same_moment_at_any_frame_rate() {
    let actions = [0, 90_000].map(|elapsed| {
        let pairs = [("embed", ""), ("keys", "user:1..4000"), ("script", "del user:4000")];
        let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec();
        let kept = BrowserState { article: Article::read(&pairs), ..BrowserState::default() };
        let mut tab = Tab { session: Session::start(&kept, Page::default()), ..Tab::new() };
        tab.session.update(Message::Navigate(Navigation::Start(pairs, NarrationPace::Quick)));
        assert!(tab.session.is_preparing_article());
        assert_has(&format!("{:?}", tab.view().data.ring), "Adding 4,000 keys…");
        for _ in 0..100 {
            if tab.session.is_preparing_article() {
                tab.session.update(Message::Frame { elapsed });
            }
        }
        assert_eq!(tab.view().data.totals.served, 3_999);
        tab.session.run.as_ref().expect("a run").timeline().actions().to_vec()
    });
    assert_eq!(actions[0], actions[1]);
}

#[test]
fn an_embedded_run_with_a_script_refuses_keys() {
    let pairs = [("embed", ""), ("keys", "user:1..9"), ("script", "del user:1")];
    let pairs = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).to_vec();
    let link = with_keys("a").session.recording().map(|it| it.to_link());
    let kept = BrowserState { link, article: Article::read(&pairs), ..BrowserState::default() };
    let mut tab = Tab { session: Session::start(&kept, Page::default()), ..Tab::new() };
    tab.navigate(Navigation::Start(pairs, NarrationPace::Quick));
    assert_has(&format!("{:?}", tab.view().notice), "must bring its own keys");
    tab.skip(1000);
    assert_eq!(tab.view().data.totals.served, 1);
}

#[test]
fn an_earlier_loss_does_not_hide_an_outage() {
    let mut tab = pasted("m0 m1 m2");
    tab.kill(&tab.view().data.nodes[0].name);
    tab.skip(40_000);
    assert_has(&headline(&tab), "205 keys are unavailable. Another 95 are lost.");
}

#[test]
fn the_headline_explains_a_kept_fail_flag_and_then_the_failed_requests() {
    let mut tab = with_keys("user:1..300");
    tab.send(Message::Keys(KeysMessage::Traffic(TrafficMode::Hot)));
    tab.kill("7004");
    tab.kill("7001");
    tab.skip(10_000);
    assert_has(&headline(&tab), "Unavailable is not lost.");
    tab.send(Message::Act(slotlab_engine::sim::Action::Start(tab.node("7001"))));
    let mut seen = String::new();
    for _ in 0..60 {
        tab.skip(250);
        seen += &headline(&tab);
    }
    assert_has(&seen, "7001 is back, but still flagged FAIL.");
    assert_has(&seen, "Requests failed recently.");
    tab.skip(60_000);
    assert_has(&headline(&tab), "One key keeps one shard busy.");
}
