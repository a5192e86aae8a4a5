//! Places the labels of the nodes: outside the ring, and nearer to their node than to any other.
//!
//! A label without room loses lines, and is then left out. Those of healthy nodes are placed last.

use super::label_layout::{LabelLayout, LabelPosition, LabelText, around};
use super::layout::{Density, is_narrow};
use super::node_text::{LabelSource, NodeText};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::labels::{Anchor, Area, Label, LabelLine};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::width::Typeface;

/// The maximum number of labels when shards are drawn as ticks, on a narrow and on a wide stage.
const MAX_TICK_LABELS: (usize, usize) = (4, 8);
/// The number of characters that are kept of a name that does not fit.
const SHORT_NAME: usize = 5;

pub(crate) fn draw(source: &LabelSource<'_>, stage: &mut Stage, layout: &mut LabelLayout) {
    let (scene, density) = (source.scene, source.scene.layout.density());
    let nodes = match density {
        Density::Ticks => notable_nodes(source),
        _ => (0..scene.members.0.len()).collect(),
    };
    let mut texts: Vec<NodeText> = nodes.into_iter().map(|node| source.text(node)).collect();
    texts.arrange_by(|it| {
        (it.fact.is_none(), it.badge.is_none(), it.state.is_none(), !it.has_slots)
    });
    let disc_of = |node: usize| {
        let position = scene.layout.positions.get(scene.layout.representative[node])?;
        stage.discs.iter().find(|disc| disc.at == position.center)
    };
    let mut labels = Vec::new();
    for text in &texts {
        let Some(disc) = disc_of(text.node) else { continue };
        // A shard's label may be placed beyond replicas that have no label text of their own.
        let is_quiet_replica = |it: &&NodeText| {
            scene.members.master_of(&scene.members.0[it.node]) == Some(text.node)
                && (it.figure.is_none() && it.state.is_none() && it.badge.is_none())
        };
        let replicas = texts.iter().filter(is_quiet_replica).filter_map(|it| disc_of(it.node));
        let shard: Vec<&Disc> = replicas.chain([disc]).collect();
        let name = &scene.members.0[text.node].name;
        let short = &short_name(name, scene.members.0.iter().map(|it| it.name.as_str()));
        labels.extend(NodeLabel { stage, density, text, name, short, disc }.place(&shard, layout));
    }
    stage.labels.extend(labels);
}

/// The end of a long name, or else its start or both if another of the names has the same end.
fn short_name<'a>(name: &str, all_names: impl Iterator<Item = &'a str> + Clone) -> String {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= SHORT_NAME + 1 {
        return name.to_owned();
    }
    let candidates = [0, SHORT_NAME, 3, 2, 1].map(|head| {
        let tail = letters.len() - (SHORT_NAME - head);
        [&letters[..head], &letters[tail..]].map(String::from_iter)
    });
    let is_unique = |[head, tail]: &&[String; 2]| {
        all_names.clone().all(|it| it == name || !(it.starts_with(head) && it.ends_with(tail)))
    };
    candidates.iter().find(is_unique).unwrap_or(&candidates[0]).join("…")
}

/// The selected node, those that have failed and the fullest master; one of each shard.
fn notable_nodes(source: &LabelSource<'_>) -> Vec<usize> {
    let (scene, members) = (source.scene, &source.scene.members.0);
    let limit = if is_narrow(scene.size) { MAX_TICK_LABELS.0 } else { MAX_TICK_LABELS.1 };
    let selected = members.iter().position(|it| Some(it.ix) == scene.selected);
    let masters_first =
        source.slot_ranges.iter().filter_map(|range| range.owner).chain(0..members.len());
    let failed =
        masters_first.filter(|node| !members[*node].is_responsive() || scene.is_cut_off(*node));
    let (representatives, mut chosen) = (&scene.layout.representative, Vec::<usize>::new());
    for node in selected.into_iter().chain(failed).chain(source.fullest) {
        if chosen.len() < limit
            && chosen.iter().all(|it| representatives[*it] != representatives[node])
        {
            chosen.push(node);
        }
    }
    chosen
}

struct NodeLabel<'a> {
    stage: &'a Stage,
    density: Density,
    text: &'a NodeText,
    name: &'a str,
    short: &'a str,
    disc: &'a Disc,
}

impl NodeLabel<'_> {
    /// Places the node's badge and label, if they fit.
    fn place(&self, shard: &[&Disc], layout: &mut LabelLayout) -> Vec<Label> {
        let (text, own_disc) = (self.text, [self.disc]);
        if text.badge.is_none() && self.label_text(text.state.as_ref(), 0, false).is_none() {
            return Vec::new();
        }
        let mut positions = self.label_positions(self.disc);
        let full_badge = text.badge.clone().filter(|_| self.density == Density::Named);
        let short_badge = text.badge.as_ref().and_then(LabelText::shorter);
        // On a narrow stage, the flag is the label's second line.
        let badge = full_badge
            .filter(|_| !is_narrow((self.stage.width, self.stage.height)))
            .and_then(|full_badge| {
                [full_badge]
                    .into_iter()
                    .chain(short_badge.clone())
                    .find_map(|it| self.beside(&own_disc, it, &positions, layout))
            });
        positions.splice(0..0, badge.iter().flat_map(|it| below_or_above(it.area, self.disc.at)));
        let flag = short_badge.map(|it| it.lines()[0].clone()).filter(|_| badge.is_none());
        let state = flag.or(text.state.clone());
        let shard_positions: Vec<_> =
            shard.iter().flat_map(|disc| self.label_positions(disc)).collect();
        let is_named = self.density == Density::Named;
        let mut attempt = |level: usize, is_shared: bool| {
            let state = state.as_ref().filter(|_| badge.is_none() || level != 1);
            let content = self.label_text(state, level, is_shared)?;
            if is_shared {
                self.beside(shard, content, &shard_positions, layout)
            } else {
                self.beside(&own_disc, content, &positions, layout)
            }
        };
        // Beside a named replica, a label may have only the figure of their shard.
        let is_plain = state.is_none()
            && badge.is_none()
            && text.fact.is_none()
            && self.disc.typeface.is_some();
        let is_shared = 1 < shard.len() && (is_plain || !is_named);
        let label = (0..5).find_map(|level| {
            attempt(level, false).or_else(|| {
                (is_shared && (0 < level || !is_named)).then(|| attempt(level, true))?
            })
        });
        // A lesson's text refers to its fact, so that may stand inside the ring.
        let label = label.or_else(|| {
            let content =
                LabelText::pill(text.fact.clone()?.text, "plain", "").beside(self.disc.at);
            layout.place(
                &content,
                &around(self.disc.at, self.disc.outer_radius() + 6.0, self.stage.ring.center),
            )
        });
        badge.into_iter().chain(label).collect()
    }

    /// The label's text, which gets shorter with each `level`. A label shared by a shard names the node whose state it
    /// gives.
    fn label_text(
        &self,
        state: Option<&LabelLine>,
        level: usize,
        is_shared: bool,
    ) -> Option<LabelText> {
        let NodeText { figure, detail, fact, has_slots, .. } = self.text;
        let is_notable = state.is_some() || fact.is_some();
        let is_named = match self.density {
            _ if self.disc.typeface.is_some() => is_shared && is_notable,
            Density::SmallReplicas => {
                *has_slots || is_notable || figure.is_some() || self.disc.selected
            }
            Density::Named | Density::Ticks => true,
        };
        let name = if level == 4 { self.short } else { self.name }.to_owned();
        let is_only_name = 2 < level && self.disc.typeface.is_none();
        let lines = [
            is_named.then(|| LabelLine::new(name, Typeface::MonoSmall, "")),
            figure.clone().filter(|_| level < 2),
            state.cloned().filter(|_| !is_only_name && (level < 3 || fact.is_none())),
            detail.clone().filter(|_| level == 0 && (state.is_none() || figure.is_none())),
            fact.clone(),
        ];
        let lines: Vec<_> = lines.into_iter().flatten().collect();
        (!lines.is_empty()).then(|| LabelText::new(lines))
    }

    /// Places text outside the ring, where the nearest disc is one of `own_discs`.
    fn beside(
        &self,
        own_discs: &[&Disc],
        content: LabelText,
        positions: &[LabelPosition],
        layout: &mut LabelLayout,
    ) -> Option<Label> {
        /// How much farther other discs must be from its edge, and how much nearer they may be to its middle.
        const MARGINS: (f64, f64) = (3.0, 12.0);
        let Stage { ring, discs, width, height, .. } = self.stage;
        let is_tick = self.density == Density::Ticks;
        let fits = |area: &Area| {
            let gaps = |it: &Disc| {
                (area.distance(it.at) - it.radius, area.middle().distance(it.at) - it.radius)
            };
            let own_gaps = own_discs
                .iter()
                .map(|it| gaps(it))
                .fold((f64::MAX, f64::MAX), |a, b| (a.0.min(b.0), a.1.min(b.1)));
            let mut others = discs
                .iter()
                .filter(|it| own_discs.iter().all(|own_discs| own_discs.ix != it.ix))
                .map(gaps);
            ring.radius + ring.band_width / 2.0 + 2.0 < area.distance(ring.center)
                && (is_tick
                    || others
                        .all(|it| own_gaps.0 + MARGINS.0 < it.0 && own_gaps.1 < it.1 + MARGINS.1))
        };
        let is_healthy = self.text.state.is_none() && self.text.badge.is_none();
        let content = if is_healthy && self.disc.typeface.is_some() {
            content.without_overlap()
        } else {
            content
        };
        let label = layout.place_where(&content.inside((*width, *height)), positions, &fits)?;
        // Among ticks a label is as near to the neighbours, so a line leads to its own.
        let end = label.area.nearest(self.disc.at);
        Some(Label {
            leader_line: is_tick.then(|| (end, self.disc.at.step_to(end, self.disc.radius))),
            ..label
        })
    }

    /// The places around a disc and around a partition line that encloses it, first on the side away from the ring.
    fn label_positions(&self, disc: &Disc) -> Vec<LabelPosition> {
        let center = self.stage.ring.center;
        let lines = self.stage.partition_lines.iter().flat_map(|wall| &wall.encircled);
        let reach =
            lines.filter(|it| it.0 == disc.at).map(|it| it.1).fold(disc.outer_radius(), f64::max);
        let (right, anchor_y) =
            ((disc.at.x + 1.0 - center.x).signum(), (disc.at.y - center.y).signum());
        let mut positions = Vec::new();
        let farther =
            [reach + 36.0, reach + 48.0].into_iter().filter(|_| self.density == Density::Ticks);
        for distance in [reach + 7.0, disc.outer_radius() + 3.5, reach + 16.0, reach + 26.0]
            .into_iter()
            .chain(farther)
        {
            let mut add = |x: f64, y: f64, anchor, anchor_y| {
                let at = Point { x: disc.at.x + x * distance, y: disc.at.y + y * distance };
                positions.push(LabelPosition { at, anchor, anchor_y });
            };
            let sides =
                [right, -right].map(|x| (x, if 0.0 < x { Anchor::Start } else { Anchor::End }));
            for share in [0.5, 0.25, 0.75, 0.0, 1.0] {
                sides.iter().for_each(|&(x, anchor)| add(x, 0.0, anchor, share));
            }
            for y in [anchor_y, -anchor_y] {
                add(0.0, y, Anchor::Middle, 0.5 - y / 2.0);
                for (across, along) in
                    [(0.92, 0.4), (0.71, 0.71), (0.4, 0.92), (0.0, 1.0), (-0.5, 1.0)]
                {
                    sides
                        .iter()
                        .for_each(|&(x, anchor)| add(x * across, y * along, anchor, 0.5 - y / 2.0));
                }
            }
        }
        positions
    }
}

/// The places next to a badge, aligned with its end that is nearer to the node.
fn below_or_above(badge: Area, node: Point) -> [LabelPosition; 2] {
    let (x, anchor) = if node.x < badge.middle().x {
        (badge.x, Anchor::Start)
    } else {
        (badge.x + badge.width, Anchor::End)
    };
    [(badge.y + badge.height + 3.5, 0.0), (badge.y - 3.5, 1.0)].map(|(y, anchor_share)| {
        LabelPosition { at: Point { x, y }, anchor, anchor_y: anchor_share }
    })
}

#[cfg(test)]
mod tests {
    use super::short_name;

    #[test]
    fn shortened_names_stay_distinct() {
        for (names, expected) in [
            (["redis-node-1", "redis-node-2", "cache"], ["…ode-1", "…ode-2", "cache"]),
            (["seoul-copy", "busan-copy", "seoul"], ["seo…py", "busan…", "seoul"]),
            (["east-node-1", "east-node-2", "west-node-1"], ["eas…-1", "…ode-2", "west-…"]),
        ] {
            assert_eq!(names.map(|it| short_name(it, names.into_iter())), expected);
        }
    }
}
