//! Draws the network rules: an outline around the client's side of a partition, or a crossed line between two nodes.
//!
//! Every rule is drawn, regardless of its origin. An outline crosses no node, and it shows which direction is open.
//!
//! A "wall" is the drawn line of one rule or partition.

use super::client_sign;
use super::contour;
use super::label_layout::{LabelLayout, LabelPosition, LabelText};
use super::layout::DiscPosition;
use super::partition_line::PartitionBoundary;
use super::scene::Scene;
use crate::simulation::run::view::blocked_links::{WallKind, rule_effect};
use slotlab_common::i18n::{Arg, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Place, Rule};
use slotlab_ui_protocol::view::labels::{Anchor, LabelLine};
use slotlab_ui_protocol::view::partition_line::{Arrow, PartitionLine};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::Typeface;

/// A partition between one group of servers and all the others.
struct Partition {
    /// Whether each server is on the smaller side.
    inside: Vec<bool>,
    /// Whether the client is on the smaller side; `None` if it reaches both.
    has_client: Option<bool>,
    effect: WallKind,
    /// Whether it affects traffic that leaves the smaller side. `is_inbound` is for traffic that enters it.
    is_outbound: bool,
    is_inbound: bool,
}

impl Partition {
    fn is_complete(&self) -> bool {
        self.effect == WallKind::Drop && self.is_outbound && self.is_inbound
    }

    /// Whether the outline surrounds the smaller side.
    fn surrounds_inside(&self) -> bool {
        self.has_client != Some(false)
    }

    fn description(&self, scene: &Scene<'_>) -> String {
        let side: Vec<usize> = (0..self.inside.len()).filter(|it| self.inside[*it]).collect();
        let direction = match (self.is_outbound, self.is_inbound) {
            (true, false) => "out",
            (false, true) => "in",
            _ => "both",
        };
        description(scene, &side, self.effect, direction)
    }
}

/// Builds the walls and their labels for all rules.
pub(crate) fn draw(
    scene: &Scene<'_>,
    client: Place,
    label_layout: &mut LabelLayout,
) -> Vec<PartitionLine> {
    let mut partitions: Vec<Partition> = Vec::new();
    let mut walls = Vec::new();
    for rule in &scene.blocked_links.rules {
        let Some(effect) = rule_effect(rule) else { continue };
        match partition(&scene.blocked_links.servers, rule, effect, client) {
            Some(new) => {
                let same =
                    |old: &&mut Partition| old.inside == new.inside && old.effect == new.effect;
                match partitions.iter_mut().find(same) {
                    Some(old) => {
                        (old.is_outbound, old.is_inbound) =
                            (old.is_outbound | new.is_outbound, old.is_inbound | new.is_inbound)
                    }
                    None => partitions.push(new),
                }
            }
            None => walls.push(draw_pair_rule(scene, rule, effect, label_layout)),
        }
    }
    // All that block both directions share one outline, around the nodes that the client still reaches.
    let (complete, partial): (Vec<_>, Vec<_>) =
        partitions.iter().partition(|it| it.is_complete() && it.has_client.is_some());
    walls.extend(wall(scene, &complete, label_layout));
    walls.extend(partial.into_iter().filter_map(|it| wall(scene, &[it], label_layout)));
    walls
}

/// The partition that a rule makes, if it separates some servers from all the others.
fn partition(
    servers: &[ContainerIx],
    rule: &Rule,
    effect: WallKind,
    client: Place,
) -> Option<Partition> {
    let side = |group: &slotlab_engine::sim::PlaceSet| -> Vec<bool> {
        servers.iter().map(|&ix| group.has(Place::Container(ix))).collect()
    };
    let (mut from, mut to) = (side(&rule.from), side(&rule.to));
    let is_everyone = |side: &[bool]| side.iter().all(|is_member| *is_member);
    // If one end of the rule matches all servers, that end stands for the remaining ones.
    let complement = |side: &[bool]| side.iter().map(|is_member| !is_member).collect::<Vec<bool>>();
    match (is_everyone(&from), is_everyone(&to)) {
        (true, true) => return None,
        (true, false) => from = complement(&to),
        (false, true) => to = complement(&from),
        (false, false) => {}
    }
    if from != complement(&to) || rule.port.is_some() {
        return None;
    }
    let count = |side: &[bool]| side.iter().filter(|is_member| **is_member).count();
    let from_is_inside = count(&from) < count(&to) || count(&from) == count(&to) && !from[0];
    let (inside, is_outbound, is_inbound) =
        if from_is_inside { (from, true, rule.both_ways) } else { (to, rule.both_ways, true) };
    let has_client = match servers.iter().position(|it| Place::Container(*it) == client) {
        Some(server) => Some(inside[server]),
        None => (rule.from.has(client) != rule.to.has(client))
            .then(|| rule.from.has(client) == from_is_inside),
    };
    (0 < count(&inside)).then_some(Partition {
        inside,
        has_client,
        effect,
        is_outbound,
        is_inbound,
    })
}

/// The most pairs of nodes that one rule is drawn between.
const MAX_PAIRS: usize = 12;

/// Draws a rule that is not a full partition: a line for each pair of nodes, with a cross halfway if traffic is
/// blocked.
fn draw_pair_rule(
    scene: &Scene<'_>,
    rule: &Rule,
    effect: WallKind,
    label_layout: &mut LabelLayout,
) -> PartitionLine {
    let servers = scene.blocked_links.servers.iter().enumerate();
    let indexes_in = |group: &slotlab_engine::sim::PlaceSet| -> Vec<usize> {
        let has = |&(_, &ix): &(usize, &ContainerIx)| group.has(Place::Container(ix));
        servers.clone().filter(has).map(|(index, _)| index).collect()
    };
    let (from, to) = (indexes_in(&rule.from), indexes_in(&rule.to));
    let center_of = |index: usize| scene.layout.positions[index].center;
    let pairs = from.iter().flat_map(|&a| to.iter().map(move |&b| (a, b)));
    let pairs: Vec<(usize, usize)> = pairs.filter(|(a, b)| a != b).take(MAX_PAIRS).collect();
    let halfway: Vec<Point> =
        pairs.iter().map(|&(a, b)| center_of(a).lerp(center_of(b), 0.5)).collect();
    let line = |&(a, b): &(usize, usize)| format!("M{}L{}", center_of(a).svg(), center_of(b).svg());
    let path = pairs.iter().map(line).collect();
    pairs.iter().for_each(|&(a, b)| label_layout.avoid(center_of(a), center_of(b)));
    let middle = halfway.first().copied().unwrap_or(scene.layout.ring.center);
    let effect_text = effect_label(scene, effect).map(|effect_text| {
        LabelText::new(vec![LabelLine::new(effect_text, Typeface::SmallBold, "")])
    });
    let labels =
        effect_text.and_then(|effect_text| label_layout.place(&effect_text, &beside(middle, 10.0)));
    PartitionLine {
        path,
        lines: Vec::new(),
        encircled: Vec::new(),
        class: if effect == WallKind::Drop { "link" } else { "link harms" },
        crosses: if effect == WallKind::Drop { halfway } else { Vec::new() },
        arrows: Vec::new(),
        labels: labels.into_iter().collect(),
        tooltip: {
            let direction = if rule.both_ways { "both" } else { "out" };
            let id = match effect {
                WallKind::Drop => "link-stops",
                WallKind::Delay(_) => "link-slows",
                WallKind::Loss(_) => "link-loses",
            };
            let args = [
                ("one", Arg::from(names(scene, &from))),
                ("other", names(scene, &to).into()),
                ("way", direction.into()),
                ("much", effect.amount().into()),
            ];
            text(scene.lang, id, &args)
        },
        tip_at: scene.tooltip_at(middle, 8.0),
    }
}

/// The names of the first four of these servers.
fn names(scene: &Scene<'_>, side: &[usize]) -> String {
    let names: Vec<&str> =
        side.iter().take(4).map(|&index| scene.members.0[index].name.as_str()).collect();
    names.join(", ")
}

/// The description of a wall. `direction` is `out`, `in` or `both`, as seen from the servers inside.
fn description(scene: &Scene<'_>, side: &[usize], effect: WallKind, direction: &str) -> String {
    let id = match effect {
        WallKind::Drop => "wall-stops",
        WallKind::Delay(_) => "wall-slows",
        WallKind::Loss(_) => "wall-loses",
    };
    let who = Arg::from(names(scene, side));
    let args = [("who", who), ("much", effect.amount().into()), ("way", direction.into())];
    text(scene.lang, id, &args)
}

fn wall(
    scene: &Scene<'_>,
    partitions: &[&Partition],
    label_layout: &mut LabelLayout,
) -> Option<PartitionLine> {
    let partition = partitions.first()?;
    // Servers that share a disc are on the side of the one that is drawn there.
    let drawn_as = |node: usize| {
        Some(scene.layout.representative[node])
            .filter(|it| *it < scene.layout.positions.len())
            .unwrap_or(node)
    };
    let is_surrounded = |node: usize| {
        partitions.iter().all(|it| it.inside[drawn_as(node)] == it.surrounds_inside())
    };
    let surrounded: Vec<bool> = (0..partition.inside.len()).map(is_surrounded).collect();
    let client = partition.has_client.map(|_| client_sign::radius(scene.client) + 6.0);
    let boundary = PartitionBoundary::new(scene.layout, &surrounded, client, scene.size);
    let longest = boundary.lines.first()?;
    for pair in boundary.lines.iter().flat_map(|line| line.windows(2)) {
        label_layout.avoid(pair[0], pair[1]);
    }
    let mut wall = PartitionLine {
        path: boundary.lines.iter().map(|line| contour::smooth(line)).collect(),
        lines: boundary.lines.clone(),
        encircled: boundary.inner_circles(),
        class: if partition.effect == WallKind::Drop { "wall stops" } else { "wall harms" },
        crosses: Vec::new(),
        arrows: Vec::new(),
        labels: Vec::new(),
        tooltip: partitions.iter().map(|it| it.description(scene)).collect::<Vec<_>>().join(" "),
        tip_at: scene.tooltip_at(longest[longest.len() / 2], 8.0),
    };
    signs(scene, partition, &boundary, label_layout, &mut wall);
    Some(wall)
}

/// Adds arrows and labels for what the wall lets through and what it blocks, where there is room.
fn signs(
    scene: &Scene<'_>,
    partition: &Partition,
    boundary: &PartitionBoundary<'_>,
    label_layout: &mut LabelLayout,
    wall: &mut PartitionLine,
) {
    let lang = scene.lang;
    if partition.is_complete() {
        return;
    }
    let mut positions = sign_positions(scene, boundary);
    if let Some(effect_text) = effect_label(scene, partition.effect) {
        let label = LabelText::new(vec![LabelLine::new(effect_text, Typeface::SmallBold, "")]);
        wall.labels
            .extend(positions.find_map(|(at, _)| label_layout.place(&label, &beside(at, 10.0))));
        return;
    }
    for (is_blocked, outward, ids) in [
        (partition.is_outbound, true, ["wall-out-open", "wall-out-closed"]),
        (partition.is_inbound, false, ["wall-into-open", "wall-into-closed"]),
    ] {
        let Some((at, inner)) = positions.next() else { return };
        let (start, end) = (at.lerp(inner, 1.0), at.lerp(inner, -1.0));
        let (start, end) =
            if outward == partition.surrounds_inside() { (start, end) } else { (end, start) };
        let end = if is_blocked { at.step_to(start, 8.0) } else { end };
        let turn = (end.y - start.y).atan2(end.x - start.x).to_degrees();
        wall.arrows.push(Arrow {
            path: format!("M{}L{}", start.svg(), end.svg()),
            head: format!("{} rotate({turn:.0})", end.translate()),
            open: !is_blocked,
        });
        if is_blocked {
            wall.crosses.push(at);
        }
        label_layout.avoid(start, end);
        let tone = if is_blocked { "bad" } else { "" };
        let line =
            LabelLine::new(word(lang, ids[usize::from(is_blocked)]), Typeface::SmallBold, tone);
        wall.labels.extend(label_layout.place(&LabelText::new(vec![line]), &beside(inner, 6.0)));
    }
}

/// Positions for signs: points of the wall that are clear of all nodes, each paired with a point on its inner side.
/// They are at least 40 pixels apart, starting from the middle of the wall.
fn sign_positions(
    scene: &Scene<'_>,
    boundary: &PartitionBoundary<'_>,
) -> impl Iterator<Item = (Point, Point)> {
    let (half, line) =
        (boundary.sign_clearance(), boundary.lines.first().map_or(&[][..], Vec::as_slice));
    let ring = scene.layout.ring;
    let is_clear = |at: &Point| {
        let is_far_from =
            |disc: &DiscPosition| disc.radius + half * 0.8 < disc.center.distance(*at);
        let off = (ring.center.distance(*at) - ring.radius).abs();
        scene.layout.positions.iter().all(is_far_from) && ring.band_width / 2.0 + 12.0 < off
    };
    let mut points: Vec<(Point, Point)> = Vec::new();
    let middle = line.len() / 2;
    let order =
        (0..line.len()).map(|n| if n % 2 == 0 { middle + n / 2 } else { middle - n.div_ceil(2) });
    for nth in order.filter(|nth| 0 < *nth && *nth + 1 < line.len()) {
        let (at, along) = (line[nth], (line[nth - 1], line[nth + 1]));
        if !is_clear(&at) || points.iter().any(|(other, _)| other.distance(at) < 40.0) {
            continue;
        }
        let side = Point { x: along.0.y - along.1.y, y: along.1.x - along.0.x };
        let length = side.x.hypot(side.y).max(0.1);
        let aside =
            |by: f64| Point { x: at.x + side.x / length * by, y: at.y + side.y / length * by };
        points.push((at, aside(if boundary.contains(aside(half / 2.0)) { half } else { -half })));
    }
    points.into_iter()
}

fn beside(at: Point, offset: f64) -> Vec<LabelPosition> {
    let position = |x: f64, y: f64, anchor, anchor_y| LabelPosition {
        at: Point { x: at.x + x, y: at.y + y },
        anchor,
        anchor_y,
    };
    vec![
        position(offset, 0.0, Anchor::Start, 0.5),
        position(-offset, 0.0, Anchor::End, 0.5),
        position(0.0, offset, Anchor::Middle, 0.0),
        position(0.0, -offset, Anchor::Middle, 1.0),
        position(offset, 16.0, Anchor::Start, 0.5),
        position(-offset, 16.0, Anchor::End, 0.5),
    ]
}

/// The label for a rule's delay or loss rate; `None` if the rule blocks all traffic.
fn effect_label(scene: &Scene<'_>, effect: WallKind) -> Option<String> {
    let id = match effect {
        WallKind::Drop => return None,
        WallKind::Delay(_) => "wall-slow",
        WallKind::Loss(_) => "wall-lossy",
    };
    Some(text(scene.lang, id, &[("much", effect.amount().into())]))
}
