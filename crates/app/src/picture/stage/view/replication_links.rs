//! Draws the permanent lines on the stage: from replicas to masters, from the client to unreachable masters, and from
//! displaced masters to their slots.

use super::client_sign;
use super::layout::DiscPosition;
use super::scene::Scene;
use crate::simulation::run::view::server_state::Member;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::{Arg, text};
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_ui_protocol::view::connectors::{ReplicationLine, SlotConnector};
use slotlab_ui_protocol::view::point::{Point, angle_of};

/// The replication line from each replica to its master.
pub(crate) fn replica_lines(scene: &Scene<'_>) -> Vec<ReplicationLine> {
    let members = &scene.members.0;
    let line_of = |(node, member): (usize, &Member)| {
        let master = scene.members.master_of(member)?;
        let discs = &scene.layout.positions;
        let (from, to) = (discs.get(node)?, discs.get(master)?);
        if scene.layout.representative[node] == scene.layout.representative[master] {
            return None;
        }
        let space = from.center.distance(to.center) - from.radius - to.radius;
        if space < 5.0 {
            return None;
        }
        let gap = if space < 28.0 { 1.0 } else { 8.0 };
        let (a, b) = (
            from.center.step_to(to.center, from.radius + gap),
            to.center.step_to(from.center, to.radius + gap),
        );
        let is_cut = scene.blocked_links.stops_replication(scene.members, node, master);
        let id = match (is_cut, member.is_link_up) {
            (true, _) => "rail-cut",
            (false, true) => "rail-says",
            (false, false) => "rail-copying",
        };
        let name = |node: usize| Arg::from(members[node].name.as_str());
        let middle = a.lerp(b, 0.5);
        Some(ReplicationLine {
            paths: [2.5, -2.5].map(|by| offset_path(a, b, by)),
            ends: (a, b),
            cut_at: is_cut.then_some(middle),
            tooltip: text(scene.lang, id, &[("replica", name(node)), ("master", name(master))]),
            tip_at: scene.tooltip_at(middle, 6.0),
        })
    };
    members.iter().enumerate().filter_map(line_of).collect()
}

/// A broken line from the client to each master that is running but unreachable.
pub(crate) fn unreachable_master_links(
    scene: &Scene<'_>,
    ranges: &[OwnedSlots],
) -> Vec<ReplicationLine> {
    let unreachable_owner = |range: &OwnedSlots| match range.answer {
        SlotStatus::Silent(NoReplyReason::Unroutable) => Some((range.owner?, "way-no-port")),
        // A partition's outline shows whom the client reaches.
        SlotStatus::Silent(NoReplyReason::Partitioned) if !scene.is_cut_off(range.owner?) => {
            Some((range.owner?, "way-cut"))
        }
        SlotStatus::Served
        | SlotStatus::Silent(_)
        | SlotStatus::Refused(_)
        | SlotStatus::Unowned => None,
    };
    let mut masters: Vec<(usize, &str)> = ranges.iter().filter_map(unreachable_owner).collect();
    masters.arrange(Ord::cmp);
    masters.dedup();
    let link_to = |(node, tooltip_id): (usize, &str)| {
        let position = scene.layout.positions[node];
        let from =
            scene.client.at.step_to(position.center, client_sign::radius(scene.client) + 4.0);
        let to = position.center.step_to(from, position.radius + 8.0);
        let cut = from.lerp(to, 0.5);
        let args = [("who", Arg::from(scene.members.0[node].name.as_str()))];
        ReplicationLine {
            paths: [format!("M{}L{}", from.svg(), to.svg()), String::new()],
            ends: (from, to),
            cut_at: Some(cut),
            tooltip: text(scene.lang, tooltip_id, &args),
            tip_at: scene.tooltip_at(cut, 6.0),
        }
    };
    masters.into_iter().map(link_to).collect()
}

/// The SVG path between two points, shifted sideways by `by` pixels.
fn offset_path(a: Point, b: Point, by: f64) -> String {
    let length = a.distance(b).max(1.0);
    let side = Point { x: (b.y - a.y) / length * by, y: (a.x - b.x) / length * by };
    let moved = |p: Point| Point { x: p.x + side.x, y: p.y + side.y }.svg();
    format!("M{}L{}", moved(a), moved(b))
}

/// A line from each master that is not drawn on its slots to its nearest slot range.
pub(crate) fn master_lines(scene: &Scene<'_>, ranges: &[OwnedSlots]) -> Vec<SlotConnector> {
    let ring = &scene.layout.ring;
    let connector_of = |(node, position): (usize, &DiscPosition)| {
        let own_ranges = || ranges.iter().filter(|range| range.owner == Some(node));
        let is_at_node = |range: &OwnedSlots| {
            (angle_of(range.first)..=angle_of(range.last + 1)).contains(&position.angle)
        };
        if (position.on_ring && own_ranges().any(is_at_node))
            || scene.layout.representative[node] != node
        {
            return None;
        }
        let foot = |range: &OwnedSlots| {
            let (from, to) = (angle_of(range.first), angle_of(range.last + 1));
            // Stay a little inside the range, so that the full width of the line ends on it.
            let edge = ((to - from) / 2.0).min(2.0);
            let angle = nearest(position.angle, from + edge, to - edge);
            let off = if position.on_ring { 0.0 } else { ring.band_width / 2.0 - 1.0 };
            ring.center.polar(angle, ring.radius + off)
        };
        let by_distance = |a: &Point, b: &Point| {
            a.distance(position.center).total_cmp(&b.distance(position.center))
        };
        let foot = own_ranges().map(foot).min_by(by_distance)?;
        let start = position.center.step_to(foot, position.radius - 1.0);
        let is_too_long = ring.replica_offset * 2.2 < start.distance(foot);
        let crosses_node = scene.layout.positions.iter().any(|other| {
            other.center != position.center
                && (0..=8).any(|n| {
                    let at = start.lerp(foot, f64::from(n) / 8.0);
                    at.distance(other.center) < other.radius + 4.0
                })
        });
        (!is_too_long && !crosses_node).then(|| SlotConnector {
            hue: crate::simulation::run::view::slot_owners::hue(scene.shards[node]),
            path: format!("M{}L{}", start.svg(), foot.svg()),
            ends: (start, foot),
        })
    };
    scene.layout.positions.iter().enumerate().filter_map(connector_of).collect()
}

/// The angle between `from` and `to` that is nearest to `angle`.
fn nearest(angle: f64, from: f64, to: f64) -> f64 {
    let distance_to = |other: f64| {
        let gap = (angle - other).rem_euclid(360.0);
        gap.min(360.0 - gap)
    };
    if (from..=to).contains(&angle) {
        angle
    } else if distance_to(from) < distance_to(to) {
        from
    } else {
        to
    }
}
