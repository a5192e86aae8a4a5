//! The label beside each node: its keys, its role or state, and its share of the requests with a bar.

use super::shards::{self, is_refused};
use super::source::Source;
use super::wording::{counted, node_keys};
use crate::app::diagrams::view::canvas::{at, rounded};
use crate::app::stage::view::drawing::Stage;
use crate::app::stage::view::label_layout::{
    Anchor, Label, LabelLayout, LabelLine, LabelSpot, LabelWords, around,
};
use crate::app::stage::view::node_labels;
use crate::app::view::text_width::Typeface;
use crate::protocol::view::diagram::Shape;
use crate::say::word;
use crate::shapes::message::Flags;
use crate::words::order::Arrange;

/// The most labels in a large cluster.
const MAX_LABELS: usize = 8;
/// The greatest width of a share bar, and its height, in pixels.
const BAR: (f64, f64) = (104.0, 5.0);

/// Adds the labels to the stage and the counts to the nodes' spoken names. Returns the share bars.
pub(super) fn draw(source: &Source<'_>, stage: &mut Stage, layout: &mut LabelLayout) -> Vec<Shape> {
    for disc in stage.discs.iter_mut().filter(|_| 0 < source.census.total().total()) {
        if let Some(keys) = node_keys(source.lang, source.census.node(disc.ix)) {
            disc.spoken += &format!(", {keys}");
        }
    }
    let indexes = if source.has_many_nodes() {
        notable(source)
    } else {
        stage.labels.extend(node_labels::names(&stage.discs, &stage.ring, layout));
        stage.discs.iter().filter_map(|disc| source.index(disc.ix)).collect()
    };
    let mut nodes: Vec<_> =
        indexes.into_iter().map(|index| NodeLabel::new(source, index)).collect();
    let rank = |node: &NodeLabel<'_>| {
        (node.state.is_none(), !source.scene.layout.seats[node.index].on_ring)
    };
    nodes.arrange_by(rank);
    let (first, replicas) = nodes.split_at(nodes.partition_point(|it| rank(it) != (true, true)));
    let mut bars: Vec<_> =
        first.iter().filter_map(|it| it.place(stage, layout)).flatten().collect();
    if shards::has_early_boundaries(source) {
        shards::label_boundaries(source, stage, layout);
    }
    bars.extend(replicas.iter().filter_map(|it| it.place(stage, layout)).flatten());
    bars
}

/// The selected node, the fullest master and those that have failed; one of each shard.
fn notable(source: &Source<'_>) -> Vec<usize> {
    let scene = source.scene;
    let selected = scene.selected.and_then(|ix| source.index(ix));
    let has_failed = |node: &usize| !scene.members.0[*node].answers() || scene.is_off(*node);
    let failed = (0..source.nodes.len()).filter(has_failed).take(MAX_LABELS - 2);
    let mut chosen: Vec<usize> = Vec::new();
    for node in selected.into_iter().chain(failed).chain(fullest(source)) {
        if chosen.iter().all(|it| scene.layout.host[*it] != scene.layout.host[node]) {
            chosen.push(node);
        }
    }
    chosen
}

fn fullest(source: &Source<'_>) -> Option<usize> {
    let keys = |node: &usize| source.nodes[*node].keys;
    source.runs.iter().filter_map(|run| run.owner).max_by_key(keys).filter(|it| Some(0) < keys(it))
}

struct NodeLabel<'a> {
    source: &'a Source<'a>,
    index: usize,
    /// What is unusual about the node.
    state: Option<LabelWords>,
    keys: Option<String>,
    /// None also while it serves no request for a reason that the label gives.
    share: Option<u8>,
}

impl<'a> NodeLabel<'a> {
    fn new(source: &'a Source<'a>, index: usize) -> NodeLabel<'a> {
        let node = &source.nodes[index];
        let refuses = source.runs.iter().any(|run| run.owner == Some(index) && is_refused(run));
        let refusal = || {
            let title =
                LabelLine::new(word(source.lang, "data-not-serving"), title_face(source), "bad");
            refuses.then(|| LabelWords::new(vec![title]))
        };
        NodeLabel {
            source,
            index,
            state: node_labels::state(source.scene, &source.runs, index).or_else(refusal),
            keys: if source.has_unknown_keys {
                Some(word(source.lang, "data-keys-unknown"))
            } else {
                node_keys(source.lang, source.census.node(node.ix))
            },
            share: node.share.filter(|_| !refuses && source.scene.members.0[index].answers()),
        }
    }

    fn role(&self) -> String {
        let (source, members) = (self.source, self.source.scene.members);
        let member = &members.0[self.index];
        let keys = source.census.node(member.ix);
        let is_only_copy = 0 < keys.only_copy && keys.dbsize == Some(keys.only_copy);
        let id = match members.line(member) {
            Some(line) if line.flags.has(Flags::REPLICA) => match (is_only_copy, source.is_small())
            {
                (true, true) => "data-only-copy.short",
                (true, false) => "data-only-copy",
                (false, _) => "role-replica",
            },
            _ if source.has_many_nodes() && fullest(source) == Some(self.index) => "data-fullest",
            Some(line) if line.slots.is_empty() && member.answers() && member.is_alone() => {
                "data-no-member"
            }
            Some(line) if line.slots.is_empty() && member.answers() => "data-no-slots",
            _ => "role-master",
        };
        word(source.lang, id)
    }

    fn detail(&self, text: String) -> LabelLine {
        let face = if self.source.is_small() || self.share.is_some() {
            Typeface::Small
        } else {
            Typeface::Bold
        };
        LabelLine::new(text, face, "sec light")
    }

    /// The possible texts, the longest first, and whether each gives the share. A badge is placed separately.
    fn variants(&self) -> Vec<(Vec<LabelLine>, bool)> {
        let Some(keys) = self.keys.clone() else { return Vec::new() };
        let (lang, role) = (self.source.lang, self.role());
        let share = |id| self.share.map(|share| counted(lang, id, share));
        let (long, short) =
            (share("data-share").filter(|_| !self.source.is_small()), share("data-share.short"));
        let mut all = Vec::new();
        let mut add = |head: &[LabelLine], detail: Option<String>, has_share: bool| {
            all.extend(detail.map(|it| ([head, &[self.detail(it)]].concat(), has_share)));
        };
        let Some(state) = &self.state else {
            let title = [LabelLine::new(keys.clone(), title_face(self.source), "")];
            add(&title, long.as_ref().map(|share| format!("{role} · {share}")), true);
            add(&title, long, true);
            add(&title, short, true);
            add(&title, self.share.map(|share| format!("{share}%")), true);
            add(&title, Some(role), false);
            all.push((vec![LabelLine::new(keys, Typeface::SmallBold, "")], false));
            return all;
        };
        let head = if state.is_pill() { &[] } else { state.lines() };
        let title = &head[..head.len().min(1)];
        add(head, long.map(|share| format!("{keys} · {share}")), true);
        add(&[title, &[self.detail(keys.clone())]].concat(), short, true);
        add(
            head,
            Some(if head.len() < 2 { format!("{role}, {keys}") } else { keys.clone() }),
            false,
        );
        add(title, Some(keys), false);
        all
    }

    /// Returns its share bar, if it has one.
    fn place(&self, stage: &mut Stage, layout: &mut LabelLayout) -> Option<[Shape; 2]> {
        let source = self.source;
        let center = source.scene.layout.seats[self.index].at;
        let reach =
            node_labels::reach(stage.discs.iter().find(|disc| disc.at == center)?, &stage.walls);
        let mut spots = around(center, reach, stage.ring.center);
        spots.swap(1, 3);
        spots.extend(
            [-5.0, 8.0].into_iter().flat_map(|gap| around(center, reach + gap, stage.ring.center)),
        );
        // Between two replicas there is room only a little higher or lower.
        let side = around(center, reach - 5.0, stage.ring.center)[0];
        spots.extend([0.7, 0.3, 0.9, 0.1].map(|down| LabelSpot { down, ..side }));
        if source.has_many_nodes() {
            // Without space outside the ring, it stands inside the bars.
            let at = stage.ring.center.step_to(center, stage.ring.radius * 0.45);
            spots.insert(0, LabelSpot { at, anchor: Anchor::Middle, down: 0.5 });
        }
        // Among ticks a label is as near to the neighbours, so it has the node's name.
        let name = source
            .has_many_nodes()
            .then(|| LabelLine::new(source.nodes[self.index].name.clone(), Typeface::MonoBold, ""));
        let attach = |words: LabelWords| {
            if name.is_some() { words } else { words.beside(center) }.inside(source.scene.size)
        };
        let badge = self.state.clone().filter(LabelWords::is_pill);
        if let Some(badge) =
            badge.and_then(|it| node_labels::place_words(&attach(it), &spots, layout))
        {
            spots.splice(0..0, below_or_above(&badge, center.x));
            stage.labels.push(badge);
        }
        let words = |(lines, has_share): (Vec<LabelLine>, bool)| {
            let has_bar = has_share && !source.is_small();
            let words = attach(LabelWords::new(name.iter().cloned().chain(lines).collect()));
            (words.with_footer(if has_bar { BAR.1 + 3.0 } else { 0.0 }), has_bar)
        };
        let variants: Vec<_> = self.variants().into_iter().map(words).collect();
        let clear = variants.iter().map(|(words, has_bar)| {
            (words.clone().only_where_nothing_is().unambiguous(), *has_bar)
        });
        let mut attempts = clear.chain(variants.last().cloned());
        let (label, has_bar) =
            attempts.find_map(|(words, has_bar)| Some((layout.place(&words, &spots)?, has_bar)))?;
        let bar = self
            .share
            .filter(|_| has_bar)
            .map(|share| share_bar(&label, share, source.hue(Some(self.index))));
        stage.labels.push(label);
        bar
    }
}

fn title_face(source: &Source<'_>) -> Typeface {
    if source.is_small() || 12 < source.nodes.len() { Typeface::SmallBold } else { Typeface::Title }
}

/// The places next to a badge, aligned with its end that is nearer to the node.
fn below_or_above(badge: &Label, node_x: f64) -> [LabelSpot; 2] {
    let area = badge.area;
    let (x, anchor) = if node_x < area.x {
        (area.x, Anchor::Start)
    } else if area.x + area.width < node_x {
        (area.x + area.width, Anchor::End)
    } else {
        (area.middle().x, Anchor::Middle)
    };
    [(area.y + area.height + 3.5, 0.0), (area.y - 3.5, 1.0)].map(|(y, down)| LabelSpot {
        at: at(x, y),
        anchor,
        down,
    })
}

fn share_bar(label: &Label, share: u8, hue: &str) -> [Shape; 2] {
    let (area, width) = (label.area, BAR.0.min(label.area.width));
    let indent = match label.anchor {
        Anchor::Start => 0.0,
        Anchor::Middle => (area.width - width) / 2.0,
        Anchor::End => area.width - width,
    };
    let bar = |class: &str, width| {
        rounded(class, at(area.x + indent, area.y + area.height - BAR.1), (width, BAR.1), BAR.1)
    };
    [bar("share-track", width), bar(&format!("share-bar {hue}"), width * f64::from(share) / 100.0)]
}
