//! Lines, arrows and marks show what happens, and cover no name.

use crate::tab::{Tab, assert_has};
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, Navigation, OperationMessage, ProjectMessage,
};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape};
use slotlab_ui_protocol::view::point::Point;

/// Points along a path of straight lines or of one curve, for each of its parts.
fn trace(path: &str) -> Vec<Vec<Point>> {
    let point = |text: &str| {
        let (x, y) = text.split_once([' ', ',']).expect("two numbers");
        Point { x: x.parse().expect("x"), y: y.parse().expect("y") }
    };
    let part = |text: &str| {
        let Some((from, rest)) = text.split_once('Q') else {
            let corners: Vec<Point> = text.split('L').map(point).collect();
            let along = |it: &[Point]| {
                (0..=50).map(|n| it[0].lerp(it[1], f64::from(n) / 50.0)).collect::<Vec<_>>()
            };
            return corners.windows(2).flat_map(along).collect();
        };
        let numbers: Vec<&str> = rest.split([' ', ',']).collect();
        let [bend, to] = [0, 2].map(|at| point(&numbers[at..at + 2].join(" ")));
        let along = |share| point(from).lerp(bend, share).lerp(bend.lerp(to, share), share);
        (0..=100).map(|n| along(f64::from(n) / 100.0)).collect()
    };
    path.split('M').skip(1).map(part).collect()
}

fn lines(diagram: &Diagram, class: &str) -> Vec<Vec<Point>> {
    let of_class = |shape: &Shape| match shape {
        Shape::Path(own, path) if own == class => trace(path),
        _ => Vec::new(),
    };
    diagram.shapes.iter().flat_map(of_class).collect()
}

#[test]
fn a_replication_link_touches_only_its_replica_and_its_master() {
    let diagram = Tab::at("topic=build&masters=4&replicas=2&hosts=3").diagram();
    let name = |shape: &Shape| match shape {
        Shape::Text(class, at, _) if class.contains("mark-name") => Some(*at),
        _ => None,
    };
    let nodes: Vec<Point> =
        diagram.targets.iter().filter_map(|it| it.shapes.iter().find_map(name)).collect();
    let links = lines(&diagram, "replication");
    assert_eq!(links.len(), 8);
    for link in links {
        let touches = |node: &&Point| link.iter().any(|at| at.distance(**node) < 14.0);
        assert_eq!(nodes.iter().filter(touches).count(), 2);
    }
}

#[test]
fn a_slot_range_is_shown_whole_or_not_at_all() {
    let mut tab = Tab::at("topic=build&masters=6&replicas=1&hosts=7");
    tab.send(BrowserMessage::Resized {
        window: (390.0, 664.0),
        stage: (390.0, 236.0),
        track: 300.0,
    });
    let shapes = tab.diagram().targets.into_iter().flat_map(|it| it.shapes);
    let text = |shape| if let Shape::Text(.., text) = shape { Some(text) } else { None };
    let cut: Vec<String> =
        shapes.filter_map(text).filter(|it| it.contains('–') && it.ends_with('…')).collect();
    assert_eq!(cut, [""; 0]);
}

#[test]
fn the_link_of_an_isolated_master_is_broken_at_once() {
    let mut tab = Tab::new();
    tab.send(OperationMessage::Isolate(tab.node("7001")));
    let diagram = tab.show(StageKind::Hosts);
    assert_eq!(
        (lines(&diagram, "replication cut").len(), lines(&diagram, "replication").len()),
        (1, 2)
    );
    assert_has(&tab.rows()[3], "replication link down");
}

#[test]
fn a_request_for_a_vote_is_captioned_as_a_request() {
    let mut tab = Tab::new();
    tab.kill("7001");
    tab.skip(20_000);
    tab.show(StageKind::Sequence);
    assert_has(&tab.rows().join("\n"), "AUTH_REQUEST 7004 → 7002 | 7004 asks 7002 for its vote");
}

#[test]
fn a_promoted_replica_is_called_new_for_a_minute() {
    let mut tab = Tab::new();
    tab.session.page.stage_size = SIZES[0];
    tab.kill("7001");
    for (millis, is_new) in [(20_000, true), (60_000, false)] {
        tab.navigate(Navigation::View(StageKind::Ring));
        tab.skip(millis);
        assert_eq!(tab.labels().contains(&"promoted".into()), is_new);
        assert_eq!(format!("{:?}", tab.show(StageKind::Requests)).contains("promoted"), is_new);
    }
}

/// Three masters that are named by their addresses, each on its own host.
fn pasted() -> Tab {
    let line = |(nth, slots): (usize, &str)| {
        format!("{nth:040} 10.120.13.1{nth}:6379@16379 master - 0 0 {nth} connected {slots}\n")
    };
    let mut tab = Tab::new();
    tab.send(ProjectMessage::PasteDialog(PasteMessage::Text(
        (1..).zip(["0-99", "100-199", "200-16383"]).map(line).collect(),
    )));
    tab.send(ProjectMessage::PasteDialog(PasteMessage::Open));
    tab.play(1);
    tab
}

#[test]
fn three_hosts_fit_on_a_phone() {
    let mut tab = pasted();
    tab.session.page.stage_size = SIZES[2];
    let diagram = tab.show(StageKind::Hosts);
    assert_eq!(diagram.drop_zones.len(), 3);
    assert!(diagram.size.0 <= SIZES[2].0, "{:?}", diagram.size);
}

#[test]
fn a_node_that_is_named_by_its_address_gets_its_new_one() {
    let mut tab = pasted();
    let node = tab.node("10.120.13.11");
    tab.send(Message::Act(Action::new_address(&[node], true)));
    tab.skip(10_000);
    let address = tab.world().spec().address_of(node).expect("an address").to_string();
    assert_ne!(address, "10.120.13.11");
    assert_eq!(tab.node(&address), node);
}

#[test]
fn a_redirection_is_written_in_full_on_a_phone() {
    let mut tab = Tab::new();
    tab.say("get user:1");
    tab.skip(100);
    tab.session.page.stage_size = (320.0, 480.0);
    let text = |shape| if let Shape::Text(_, _, text) = shape { text } else { String::new() };
    let drawn: String = tab.show(StageKind::Requests).shapes.into_iter().map(text).collect();
    assert_has(&drawn, "MOVED 10778127.0.0.1:7002");
    assert!(!drawn.contains("MOVED…") && !drawn.contains("127.0.0.1:70…"), "{drawn}");
}

const SIZES: [(f64, f64); 3] = [(1000.0, 560.0), (860.0, 380.0), (390.0, 380.0)];

#[test]
fn hashed_keys_are_named_and_their_marks_cover_no_node() {
    let mut tab = Tab::at("topic=hash");
    let key_in = |slot: u16| {
        let mut keys = (0..100_000).map(|n| format!("user:{n}"));
        keys.find(|key| {
            slotlab_common::primitives::Slot::of(key.as_bytes()).number().abs_diff(slot) < 8
        })
    };
    for slot in (0..15_600).step_by(400) {
        let keys = [slot, slot + 691].map(|slot| key_in(slot).expect("a key"));
        for msg in [
            HashMessage::Show(keys[0].clone()),
            HashMessage::Add,
            HashMessage::Key(1, keys[1].clone()),
        ] {
            tab.send(Message::Hash(msg));
        }
        for size in SIZES {
            tab.session.page.stage_size = size;
            let (view, labels) = (tab.view(), tab.labels());
            assert!(keys.iter().all(|key| labels.contains(key)), "{slot} {size:?}: {labels:?}");
            let marks = trace(&view.hashing.expect("the topic").marks.pointers).concat();
            for disc in &view.stage.discs {
                assert!(
                    marks.iter().all(|at| disc.radius < at.distance(disc.at)),
                    "{slot} {size:?}"
                );
            }
        }
    }
}
