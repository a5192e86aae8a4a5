//! The timers on the ring, against what the nodes then do.

use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_common::model::ServerEvent;
use slotlab_engine::sim::{Action, ClockChange, EntrySource};
use slotlab_ui_protocol::view::diagram::Shape;

/// The label that is nearest to a node and has this text.
fn line_of(tab: &Tab, node: &str, start: &str) -> Option<String> {
    let stage = tab.view().stage;
    let own = stage.labels.iter().filter(|label| {
        let gap = |at| label.area.distance(at);
        stage
            .discs
            .iter()
            .min_by(|a, b| gap(a.at).total_cmp(&gap(b.at)))
            .is_some_and(|it| it.name == node)
    });
    own.flat_map(|it| &it.lines).map(|it| it.text.clone()).find(|it| it.starts_with(start))
}

fn count(tab: &Tab, class: &str) -> usize {
    let shapes = tab.view().data.ring.expect("a ring").foreground;
    shapes.iter().filter(|it| matches!(it, Shape::Path(own, _) if own == class)).count()
}

/// The milliseconds until a node logs such a fact.
fn time_until(tab: &mut Tab, node: &str, is: fn(&ServerEvent) -> bool) -> f64 {
    let (who, start) = (EntrySource::Container(tab.node(node)), tab.world().now());
    tab.skip(10_000);
    let run = tab.session.run.as_ref().expect("it runs");
    let entry = run
        .log()
        .iter()
        .find(|it| start <= it.at && it.source == who && it.server_event().is_some_and(is));
    entry.expect("it is logged").at.since(start).0 as f64
}

#[test]
fn a_masters_timer_is_full_when_it_suspects_the_node() {
    for clock_error in [0, 60_000] {
        let mut tab = Tab::new();
        tab.session.page.stage_size = (880.0, 560.0);
        let change = ClockChange::Jump(clock_error);
        tab.send(slotlab_ui_protocol::messages::Message::Act(Action::Clock {
            node: tab.node("7001"),
            change,
        }));
        tab.skip(20_000);
        assert_eq!(count(&tab, "timer-track"), 0);
        tab.kill("7002");
        tab.skip(3_000);
        assert_eq!((count(&tab, "timer ping"), count(&tab, "ping-line")), (2, 2));
        let label = line_of(&tab, "7001", "waited").expect("a timer");
        let (elapsed, total) = label["waited ".len()..].split_once(" of ").expect("two numbers");
        assert_eq!(total, "5 s");
        let left = 5_000.0 - 1e3 * elapsed.parse::<f64>().expect("seconds");
        let actual = time_until(&mut tab, "7001", |it| matches!(it, ServerEvent::Pfail { .. }));
        // The label is rounded down to a tenth, and the node checks ten times a second.
        assert!((actual - left).abs() <= 110.0, "{label}, but it took {actual} ms");
        assert_eq!(count(&tab, "timer-track"), 0);
    }
}

#[test]
fn a_candidate_shows_its_rank_and_delay_until_it_asks_for_votes() {
    let mut tab = Tab::new();
    tab.session.page.stage_size = (880.0, 560.0);
    tab.kill("7002");
    let label = (0..200).find_map(|_| {
        tab.skip(50);
        line_of(&tab, "7005", "rank")
    });
    let label = label.expect("it waits for its election");
    assert_eq!(count(&tab, "timer election"), 1);
    let delay =
        label.strip_prefix("rank 0: ").and_then(|it| it.strip_suffix(" s delay")).expect(&label);
    let actual =
        time_until(&mut tab, "7005", |it| matches!(it, ServerEvent::ElectionStarted { .. }));
    assert!(
        (actual - 1e3 * delay.parse::<f64>().expect("seconds")).abs() <= 200.0,
        "{label}, but it took {actual} ms"
    );
}

#[test]
fn the_card_says_why_healthy_masters_stop_serving() {
    for setting in ["yes", "no"] {
        let mut tab = Tab::new();
        tab.say(&format!("redis-cli --cluster call 127.0.0.1:7001 config set cluster-require-full-coverage {setting}"));
        tab.play(2);
        tab.kill("7002");
        crate::simulation::timeline::play_to(
            &mut tab.session,
            slotlab_engine::story::ChapterKind::MarkedFail,
        );
        let card = view::chapter(&tab.session).expect("a chapter");
        assert_has(&card.title, "7002 failed");
        assert_eq!(card.text.to_text().contains("full coverage"), setting == "yes");
    }
}
