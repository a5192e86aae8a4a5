//! Draws the permanent lines on the stage: from replicas to masters, from the client to unreachable masters, and from
//! displaced masters to their slots.

pub use slotlab_ui_protocol::view::connectors::{ReplicationLine, SlotConnector};

use super::client_sign;
use super::geometry::Point;
use super::layout::DiscPosition;
use super::node_angles::angle_of;
use super::scene::Scene;
use crate::simulation::run::view::server_state::Member;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::{Arg, text};
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};

/// The replication line from each replica to its master.
pub(crate) fn replica_lines(scene: &Scene<'_>) -> Vec<ReplicationLine> {
    let members = &scene.members.0;
    let rail = |(place, member): (usize, &Member)| {
        let master = scene.members.master_of(member)?;
        let seats = &scene.layout.positions;
        let (from, to) = (seats.get(place)?, seats.get(master)?);
        if scene.layout.representative[place] == scene.layout.representative[master] {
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
        let cut = scene.blocked_links.stops_replication(scene.members, place, master);
        let id = match (cut, member.is_link_up) {
            (true, _) => "rail-cut",
            (false, true) => "rail-says",
            (false, false) => "rail-copying",
        };
        let name = |place: usize| Arg::from(members[place].name.as_str());
        let middle = a.lerp(b, 0.5);
        Some(ReplicationLine {
            paths: [2.5, -2.5].map(|by| offset_path(a, b, by)),
            ends: (a, b),
            cut_at: cut.then_some(middle),
            tooltip: text(scene.lang, id, &[("replica", name(place)), ("master", name(master))]),
            tip_at: scene.tooltip_at(middle, 6.0),
        })
    };
    members.iter().enumerate().filter_map(rail).collect()
}

/// A broken line from the client to each master that is running but unreachable.
pub(crate) fn unreachable_master_links(
    scene: &Scene<'_>,
    runs: &[OwnedSlots],
) -> Vec<ReplicationLine> {
    let lost = |run: &OwnedSlots| match run.answer {
        SlotStatus::Silent(NoReplyReason::Unroutable) => Some((run.owner?, "way-no-port")),
        // A partition's outline shows whom the client reaches.
        SlotStatus::Silent(NoReplyReason::Partitioned) if !scene.is_cut_off(run.owner?) => {
            Some((run.owner?, "way-cut"))
        }
        SlotStatus::Served
        | SlotStatus::Silent(_)
        | SlotStatus::Refused(_)
        | SlotStatus::Unowned => None,
    };
    let mut masters: Vec<(usize, &str)> = runs.iter().filter_map(lost).collect();
    masters.arrange(Ord::cmp);
    masters.dedup();
    let way = |(place, why): (usize, &str)| {
        let seat = scene.layout.positions[place];
        let from = scene.client.at.step_to(seat.center, client_sign::radius(scene.client) + 4.0);
        let to = seat.center.step_to(from, seat.radius + 8.0);
        let cut = from.lerp(to, 0.5);
        let args = [("who", Arg::from(scene.members.0[place].name.as_str()))];
        ReplicationLine {
            paths: [format!("M{}L{}", from.svg(), to.svg()), String::new()],
            ends: (from, to),
            cut_at: Some(cut),
            tooltip: text(scene.lang, why, &args),
            tip_at: scene.tooltip_at(cut, 6.0),
        }
    };
    masters.into_iter().map(way).collect()
}

/// The SVG path between two points, shifted sideways by `by` pixels.
fn offset_path(a: Point, b: Point, by: f64) -> String {
    let length = a.distance(b).max(1.0);
    let side = Point { x: (b.y - a.y) / length * by, y: (a.x - b.x) / length * by };
    let moved = |p: Point| Point { x: p.x + side.x, y: p.y + side.y }.svg();
    format!("M{}L{}", moved(a), moved(b))
}

/// A line from each master that is not drawn on its slots to its nearest slot range.
pub(crate) fn master_lines(scene: &Scene<'_>, runs: &[OwnedSlots]) -> Vec<SlotConnector> {
    let ring = &scene.layout.ring;
    let stem = |(place, seat): (usize, &DiscPosition)| {
        let mine = || runs.iter().filter(|run| run.owner == Some(place));
        let sits =
            |run: &OwnedSlots| (angle_of(run.first)..=angle_of(run.last + 1)).contains(&seat.angle);
        if (seat.on_ring && mine().any(sits)) || scene.layout.representative[place] != place {
            return None;
        }
        let foot = |run: &OwnedSlots| {
            let (from, to) = (angle_of(run.first), angle_of(run.last + 1));
            // Stay a little inside the range, so that the full width of the line ends on it.
            let edge = ((to - from) / 2.0).min(2.0);
            let angle = nearest(seat.angle, from + edge, to - edge);
            let off = if seat.on_ring { 0.0 } else { ring.band_width / 2.0 - 1.0 };
            ring.center.polar(angle, ring.radius + off)
        };
        let near =
            |a: &Point, b: &Point| a.distance(seat.center).total_cmp(&b.distance(seat.center));
        let foot = mine().map(foot).min_by(near)?;
        let start = seat.center.step_to(foot, seat.radius - 1.0);
        let far = ring.replica_offset * 2.2 < start.distance(foot);
        let crossed = scene.layout.positions.iter().any(|other| {
            other.center != seat.center
                && (0..=8).any(|n| {
                    let at = start.lerp(foot, f64::from(n) / 8.0);
                    at.distance(other.center) < other.radius + 4.0
                })
        });
        (!far && !crossed).then(|| SlotConnector {
            hue: crate::simulation::run::view::slot_owners::hue(scene.shards[place]),
            path: format!("M{}L{}", start.svg(), foot.svg()),
            ends: (start, foot),
        })
    };
    scene.layout.positions.iter().enumerate().filter_map(stem).collect()
}

/// The angle between `from` and `to` that is nearest to `angle`.
fn nearest(angle: f64, from: f64, to: f64) -> f64 {
    let off = |other: f64| {
        let gap = (angle - other).rem_euclid(360.0);
        gap.min(360.0 - gap)
    };
    if (from..=to).contains(&angle) {
        angle
    } else if off(from) < off(to) {
        from
    } else {
        to
    }
}
