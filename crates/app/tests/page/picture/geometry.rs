//! Tests the layout of the cluster diagram for many cluster sizes, failures and window sizes.
//!
//! The clusters are synthetic, so thousands of them take a second. In each, no text may cover a node or other text,
//! nothing may be cut off at the edge, and no text may be smaller than 12 px.

pub(crate) mod labels;

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_app::picture::stage::view::client_sign;
use slotlab_app::picture::stage::view::layout::Layout;
use slotlab_app::picture::stage::view::scene::Scene;
use slotlab_app::simulation::run::forecast::FutureRole;
use slotlab_app::simulation::run::view::blocked_links::BlockedLinks;
use slotlab_app::simulation::run::view::server_state::{
    Candidate, Member, Members, NodeTable, NodeTableEntry, ProcessState,
};
use slotlab_common::i18n::Lang;
use slotlab_common::model::Epoch;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use slotlab_engine::sim::availability::{NoReplyReason, SlotAvailability, SlotSpan, SlotStatus};
use slotlab_engine::sim::{Action, PlaceSet, Rule, RuleEffect};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::labels::{Area, Label};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::width::{Typeface, width};
use std::sync::Arc;

/// The window sizes, from the smallest embedded frame to a wall display.
const SIZES: [(f64, f64); 11] = [
    (300.0, 180.0),
    (360.0, 240.0),
    (390.0, 344.0),
    (384.0, 384.0),
    (280.0, 600.0),
    (480.0, 268.0),
    (720.0, 300.0),
    (768.0, 560.0),
    (1040.0, 660.0),
    (1440.0, 480.0),
    (2200.0, 1300.0),
];

/// The description of a synthetic cluster.
#[derive(Clone, Copy, Debug)]
struct Cluster {
    masters: usize,
    replicas: usize,
    long_names: bool,
    trouble: Trouble,
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Trouble {
    None,
    Pfail,
    Fail,
    Off,
    Paused,
    Loading,
    Copying,
    Candidate,
    Cut,
    CutOut,
    Slow,
    Everything,
}

const TROUBLES: [Trouble; 12] = [
    Trouble::None,
    Trouble::Pfail,
    Trouble::Fail,
    Trouble::Off,
    Trouble::Paused,
    Trouble::Loading,
    Trouble::Copying,
    Trouble::Candidate,
    Trouble::Cut,
    Trouble::CutOut,
    Trouble::Slow,
    Trouble::Everything,
];

impl Cluster {
    fn count(&self) -> usize {
        self.masters * (1 + self.replicas)
    }
    fn range(&self, master: usize) -> (u16, u16) {
        let edge = |nth: usize| (nth * usize::from(Slot::COUNT) / self.masters) as u16;
        (edge(master), edge(master + 1) - 1)
    }
    fn parts(&self) -> Vec<FutureRole> {
        let part = |place: usize| {
            if place < self.masters {
                let (first, last) = self.range(place);
                FutureRole::Master { first, last }
            } else {
                FutureRole::ReplicaOf(place % self.masters)
            }
        };
        (0..self.count()).map(part).collect()
    }
    /// Whether the node at index `place` has this fault. A single fault affects the first master; `Everything` spreads
    /// all faults over the nodes.
    fn has(&self, trouble: Trouble, place: usize) -> bool {
        let everything = self.trouble == Trouble::Everything
            && TROUBLES.iter().position(|&one| one == trouble) == Some(place % TROUBLES.len());
        everything || self.trouble == trouble && place == 0
    }
    fn members(&self) -> Members<'_> {
        let belief: Vec<NodeTableEntry> = (0..self.count()).map(|place| self.line(place)).collect();
        Members::new((0..self.count()).map(|place| self.member(place, &belief)).collect())
    }
    fn line(&self, place: usize) -> NodeTableEntry {
        let master = place < self.masters;
        let mut flags = if master { Flags::MASTER } else { Flags::REPLICA };
        if self.has(Trouble::Fail, place) {
            flags = flags.with(Flags::FAIL);
        }
        if self.has(Trouble::Pfail, place) {
            flags = flags.with(Flags::PFAIL);
        }
        let mut slots = SlotSet::default();
        if master {
            let (first, last) = self.range(place);
            (first..=last).filter_map(Slot::new).for_each(|slot| _ = slots.insert(slot));
        }
        NodeTableEntry {
            id: id(place),
            flags,
            reports: 1,
            master: (!master).then(|| id(place % self.masters)),
            config_epoch: Epoch(place as u64),
            slots: Arc::new(slots),
        }
    }
    fn member(&self, place: usize, belief: &[NodeTableEntry]) -> Member<'_> {
        let has = |trouble| self.has(trouble, place);
        let state = match () {
            () if has(Trouble::Off) || has(Trouble::Fail) => ProcessState::Off,
            () if has(Trouble::Paused) => ProcessState::Paused,
            () if has(Trouble::Loading) => ProcessState::Loading,
            () => ProcessState::Up,
        };
        let name = if self.long_names {
            format!("a-rather-long-name-{}", place + 1)
        } else {
            (7001 + place).to_string()
        };
        let mut belief = belief.to_vec();
        belief[place].flags.insert(Flags::MYSELF);
        let asks =
            has(Trouble::Candidate) || self.trouble == Trouble::Fail && place == self.masters;
        let is_up = state == ProcessState::Up;
        let missed =
            |line: &NodeTableEntry| line.flags.has(Flags::PFAIL) || line.flags.has(Flags::FAIL);
        Member {
            ix: ContainerIx(place as u16),
            container: name.clone(),
            name,
            port: 6379,
            cluster_ok: Some(true),
            id: Some(id(place)),
            state,
            is_isolated: false,
            own_entry: is_up.then(|| belief[place].clone()),
            failing_peers: belief.iter().filter(|line| is_up && missed(line)).cloned().collect(),
            node_table: if is_up { NodeTable::Entries(belief) } else { NodeTable::None },
            entry_from_peers: None,
            saved_entry: Default::default(),
            is_link_up: !has(Trouble::Copying) && self.trouble != Trouble::Copying,
            candidate: asks.then_some(Candidate { epoch: 7, votes: 1, needed: 2 }),
        }
    }
    fn cuts(&self) -> BlockedLinks {
        let first = [ContainerIx(0)];
        let rule = |verdict, both_ways| Rule {
            from: PlaceSet::of(first),
            to: PlaceSet::all_but(first),
            port: None,
            verdict,
            both_ways,
        };
        let rules = match self.trouble {
            Trouble::Cut | Trouble::Everything => vec![rule(RuleEffect::Drop, true)],
            Trouble::CutOut => vec![rule(RuleEffect::Drop, false)],
            Trouble::Slow => vec![rule(RuleEffect::Slow(200_000), true)],
            _ => return BlockedLinks::default(),
        };
        BlockedLinks::new(rules, (0..self.count()).map(|place| ContainerIx(place as u16)).collect())
    }
    fn service(&self) -> SlotAvailability {
        let span = |place: usize| {
            let (first, last) = self.range(place);
            let slot = |slot| Slot::new(slot).expect("a slot");
            let status = match self.trouble {
                Trouble::Off | Trouble::Fail | Trouble::Everything if place == 0 => {
                    SlotStatus::Silent(NoReplyReason::NotRunning)
                }
                Trouble::Fail => SlotStatus::Refused("CLUSTERDOWN The cluster is down"),
                _ => SlotStatus::Served,
            };
            let owner = Some(ContainerIx(place as u16));
            SlotSpan { first: slot(first), last: slot(last), owner, status }
        };
        let cut = matches!(self.trouble, Trouble::Cut | Trouble::CutOut | Trouble::Everything);
        let cut_off = cut.then_some(ContainerIx(0)).into_iter().collect();
        SlotAvailability::new((0..self.masters).map(span).collect(), cut_off)
    }
}

fn id(place: usize) -> NodeId {
    format!("{place:040x}").parse().expect("forty digits are an id")
}

fn draw(cluster: &Cluster, size: (f64, f64), lang: Lang, keys: &[(String, u16)]) -> Stage {
    draw_with(cluster, size, lang, keys, None)
}

/// Draws the cluster with this node's shard expanded.
fn draw_with(
    cluster: &Cluster,
    size: (f64, f64),
    lang: Lang,
    keys: &[(String, u16)],
    unfolded: Option<usize>,
) -> Stage {
    let (parts, members) = (cluster.parts(), cluster.members());
    let layout = Layout::new(size.0, size.1, &parts, &[]);
    let layout = unfolded.map_or(layout.clone(), |place| layout.expanded(place));
    let shards: Vec<Option<usize>> =
        (0..cluster.count()).map(|place| Some(place % cluster.masters)).collect();
    slotlab_app::inspect::ring_of(&Scene {
        members: &members,
        roles: &parts,
        layout: &layout,
        shards: &shards,
        blocked_links: &cluster.cuts(),
        service: &cluster.service(),
        size,
        selected: None,
        keys,
        partition_draft: None,
        slot_selection: None,
        migrating: &[],
        is_writing: false,
        client: &client_sign::draw(size, &layout, "redis-cli"),
        lang,
    })
}

fn keys() -> Vec<(String, u16)> {
    let name = |nth: u16| (format!("user:{{{}}}:profile", nth * 37), nth * 1021);
    (0..12).map(name).chain([("score".to_owned(), 5176), ("a".to_owned(), 5180)]).collect()
}

/// Every text of the diagram with the areas that it covers.
fn texts(stage: &Stage) -> Vec<(String, Vec<Area>)> {
    let label = |label: &Label| {
        let lines: Vec<&str> = label.lines.iter().map(|line| line.text.as_str()).collect();
        (lines.join(" / "), vec![label.area])
    };
    let [x, y, width, height] = stage.client.frame;
    let client = Some((stage.client.name.clone(), vec![Area { x, y, width, height }]));
    let client = client.filter(|(name, _)| !name.is_empty());
    let ranges = stage.ranges.iter().map(|range| (range.text.clone(), range.areas.clone()));
    stage.labels.iter().map(label).chain(ranges).chain(client).collect()
}

/// All layout violations in a diagram.
pub(crate) fn faults(stage: &Stage) -> Vec<String> {
    let mut faults = Vec::new();
    let texts = texts(stage);
    for (nth, (text, areas)) in texts.iter().enumerate() {
        for area in areas {
            let (right, below) = (area.x + area.width, area.y + area.height);
            if area.x < 0.0 || area.y < 0.0 || stage.width < right || stage.height < below {
                faults.push(format!("`{text}` is cut by the edge: {area:?}"));
            }
            for disc in stage.discs.iter().filter(|disc| area.distance(disc.at) < disc.radius) {
                faults.push(format!("`{text}` covers {}", disc.name));
            }
            for (other, areas) in &texts[..nth] {
                if areas.iter().any(|other| other.intersects(area)) {
                    faults.push(format!("`{text}` covers `{other}`"));
                }
            }
        }
    }
    for (nth, disc) in stage.discs.iter().enumerate() {
        let inside = |at: f64, size: f64| disc.radius <= at && at + disc.radius <= size;
        if !inside(disc.at.x, stage.width) || !inside(disc.at.y, stage.height) {
            faults.push(format!("{} is cut by the edge: {:?}", disc.name, disc.at));
        }
        for other in &stage.discs[..nth] {
            if disc.at.distance(other.at) < disc.radius + other.radius {
                faults.push(format!("{} stands on {}", disc.name, other.name));
            }
        }
        if disc.typeface.is_some_and(|face| 2.0 * disc.radius < width(&disc.name, face)) {
            faults.push(format!("{} has no room in its disc", disc.name));
        }
    }
    faults
}

fn check(cluster: Cluster) {
    for size in SIZES {
        for lang in Lang::ALL {
            for keys in [Vec::new(), keys()] {
                let stage = draw(&cluster, size, lang, &keys);
                let faults = faults(&stage);
                assert!(faults.is_empty(), "{cluster:?} at {size:?}:\n{}", faults.join("\n"));
            }
        }
    }
}

#[test]
fn no_text_covers_a_node_or_a_text_however_many_nodes_there_are() {
    for masters in [1, 2, 3, 5, 6, 9, 12, 20, 33, 60] {
        for replicas in (0..=3).filter(|replicas| masters * (1 + replicas) <= 100) {
            for long_names in [false, true] {
                check(Cluster { masters, replicas, long_names, trouble: Trouble::None });
            }
        }
    }
}

#[test]
fn no_text_covers_a_node_or_a_text_however_it_fails() {
    for trouble in TROUBLES {
        for (masters, replicas) in [(1, 0), (3, 0), (3, 1), (3, 3), (5, 2), (10, 1)] {
            for long_names in [false, true] {
                check(Cluster { masters, replicas, long_names, trouble });
            }
        }
    }
}

#[test]
fn six_nodes_are_named_and_the_failed_one_says_so_on_every_window_that_is_not_tiny() {
    let cluster = Cluster { masters: 3, replicas: 1, long_names: false, trouble: Trouble::Fail };
    for size in SIZES.into_iter().filter(|size| 260.0 < size.0.min(size.1)) {
        let stage = draw(&cluster, size, Lang::En, &keys());
        let says = |text: &str| {
            stage.labels.iter().flat_map(|label| &label.lines).any(|line| line.text == text)
        };
        for disc in &stage.discs {
            assert!(disc.typeface.is_some() || says(&disc.name), "{} at {size:?}", disc.name);
        }
        assert!(says("FAIL"), "nobody says FAIL at {size:?}");
        assert!(says("candidate"), "nobody says who asks for votes at {size:?}");
    }
}

#[test]
fn unfolding_a_shard_moves_no_other_node() {
    for (masters, replicas) in [(14, 2), (20, 2), (25, 3), (33, 2)] {
        let cluster = Cluster { masters, replicas, long_names: false, trouble: Trouble::None };
        for size in SIZES.into_iter().filter(|size| 260.0 < size.0.min(size.1)) {
            let folded = draw(&cluster, size, Lang::En, &[]);
            assert_eq!(folded.discs.len(), masters);
            for of in [0, masters / 2] {
                let stage = draw_with(&cluster, size, Lang::En, &[], Some(of));
                let faults = faults(&stage);
                assert!(faults.is_empty(), "{cluster:?} at {size:?}:\n{}", faults.join("\n"));
                assert_eq!(stage.discs.len(), masters + replicas);
                for disc in &folded.discs {
                    assert!(stage.discs.iter().any(|now| now.ix == disc.ix && now.at == disc.at));
                }
            }
        }
    }
}

#[test]
fn nodes_keep_their_positions() {
    let calm = Cluster { masters: 3, replicas: 1, long_names: false, trouble: Trouble::None };
    let places = |trouble| -> Vec<Point> {
        let stage = draw(&Cluster { trouble, ..calm }, SIZES[8], Lang::En, &[]);
        stage.discs.iter().map(|disc| disc.at).collect()
    };
    for trouble in TROUBLES {
        assert_eq!(places(Trouble::None), places(trouble), "{trouble:?}");
    }
}

#[test]
fn packet_labels_cover_nothing_in_any_chapter_of_a_failover() {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let run = session.run.as_ref().expect("it runs");
    let (start, first) = (run.start(), run.servers()[0]);
    session.update(PlaybackMessage::Seek(start.plus_micros(15_000_000)));
    session.update(Message::Act(Action::KillProcess(first)));
    session.update(PlaybackMessage::Seek(start.plus_micros(35_000_000)));
    let run = session.run.as_ref().expect("it runs");
    let story = run.stories().all().next().expect("a failure is told").clone();
    let mut heard = std::collections::BTreeSet::new();
    for chapter in &story.chapters {
        session.update(PlaybackMessage::Seek(chapter.at.plus_micros(20)));
        for size in SIZES {
            session.page.stage_size = size;
            let view = view::of(&session);
            let packets = view::moment(&session, &view).packets;
            let mut stage = view.stage;
            let mut keys = Vec::new();
            for said in packets.captions {
                assert!(!keys.contains(&said.key), "{:?} says it twice", said.key);
                keys.push(said.key);
                let ring = stage.ring;
                let (area, half) = (said.label.area, ring.band_width / 2.0);
                let corners = [(0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (1.0, 1.0)].map(|(x, y)| {
                    Point { x: area.x + x * area.width, y: area.y + y * area.height }
                });
                let outside = ring.radius + half <= area.distance(ring.center);
                let inside =
                    corners.iter().all(|at| at.distance(ring.center) <= ring.radius - half);
                assert!(outside || inside, "{:?} lies on the ring at {size:?}", said.label.lines);
                heard.insert(said.label.lines[0].text.clone());
                stage.labels.push(said.label);
            }
            let faults = faults(&stage);
            assert!(faults.is_empty(), "{:?} at {size:?}:\n{}", chapter.kind, faults.join("\n"));
        }
    }
    assert!(heard.contains("“7001 has failed”") && heard.contains("“Yes”"), "{heard:?}");
}

#[test]
fn six_nodes_have_their_ports_in_their_discs_in_the_smallest_frame() {
    for trouble in TROUBLES {
        let cluster = Cluster { masters: 3, replicas: 1, long_names: false, trouble };
        let stage = draw(&cluster, (320.0, 140.0), Lang::En, &[]);
        for disc in &stage.discs {
            assert!(
                disc.typeface.is_some(),
                "{} stands beside its disc: {}",
                disc.name,
                disc.radius
            );
        }
    }
}

#[test]
fn no_letter_is_smaller_than_twelve_pixels() {
    let css = include_str!("../../../../../www/css/stage.css");
    for size in css.split("font-size: ").skip(1) {
        let size: f64 = size.split("px").next().and_then(|n| n.parse().ok()).expect("pixels");
        assert!(12.0 <= size, "{size}");
    }
    assert!(12.0 <= Typeface::Small.height());
}
