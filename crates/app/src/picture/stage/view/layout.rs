//! Computes the size of the ring and the position of each node on the stage.
//!
//! Angles come from the servers' roles (`current_roles`), and pixels from the stage's size. Discs never overlap, and
//! adding a node without a role moves no other node.

use super::node_angles;
use super::node_angles::NodeAngle;
use crate::simulation::run::forecast::FutureRole;
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Ring;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The maximum radius of the ring, in pixels.
const MAX_RING_RADIUS: f64 = 420.0;
/// The radius at which the ring, with its band, is 260 pixels across, so that keys and labels can be told apart.
const READABLE_RADIUS: f64 = 125.0;
/// A stage narrower than this many pixels is a phone or a small embed.
const MIN_WIDE_WIDTH: f64 = 600.0;
/// A stage lower than this many pixels has no room for replicas above the ring.
const MIN_TALL_HEIGHT: f64 = 340.0;
/// With more nodes, shards are always ticks.
const MAX_DISCS: usize = 60;
/// The minimum gap between two discs, in pixels.
const GAP: f64 = 5.0;
/// The minimum gap between a disc and the stage's edge, in pixels.
const EDGE_MARGIN: f64 = 6.0;
/// The radius of a disc that has room for four digits, in pixels.
const PORT_RADIUS: f64 = 17.5;
/// The radius of a disc without a name, in pixels.
const SMALL_RADIUS: f64 = 8.0;

/// How much of each shard is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Density {
    /// Every disc is named.
    Named,
    /// Replicas are small discs around their master.
    SmallReplicas,
    /// A shard is one tick.
    Ticks,
}

pub(crate) fn is_narrow((width, _): (f64, f64)) -> bool {
    width < MIN_WIDE_WIDTH
}

/// A ring of this radius at the origin.
fn ring_of(density: Density, radius: f64) -> Ring {
    let (band_width, large) =
        ((radius * 0.088).clamp(8.0, 24.0), (radius * 0.132).clamp(PORT_RADIUS, 32.0));
    let medium = (large * 0.82).max(PORT_RADIUS);
    let (master_radius, replica_radius) = match density {
        Density::Named => (large, medium),
        Density::SmallReplicas => (medium, SMALL_RADIUS),
        Density::Ticks => (SMALL_RADIUS, SMALL_RADIUS),
    };
    // Around a tiny ring, the angle between a replica and its master needs a longer radius.
    let replica_offset = (radius * 0.3).clamp(52.0, 78.0).max(108.0 - radius);
    Ring {
        center: Point::default(),
        radius,
        band_width,
        master_radius,
        replica_radius,
        replica_offset,
    }
}

/// The nodes that have to be placed on a stage.
struct Placement<'a> {
    density: Density,
    size: (f64, f64),
    roles: &'a [FutureRole],
    angles: Vec<NodeAngle>,
    representative: Vec<usize>,
    /// The room that names need on each side of the ring, in pixels.
    margin: f64,
}

impl<'a> Placement<'a> {
    fn new(
        density: Density,
        size: (f64, f64),
        roles: &'a [FutureRole],
        moved: &[(usize, usize)],
        is_low: bool,
    ) -> Placement<'a> {
        let representative_of = |node: usize| {
            if density == Density::Ticks { roles[node].representative(node) } else { node }
        };
        let mut angles =
            node_angles::assign_angles(roles, &|node| representative_of(node) == node, is_low);
        // A position that a node has left stays empty, because a node there would be mistaken for the one that left.
        let mut vacated = Vec::new();
        for &(node, to) in moved {
            let others = [&angles[..node], &angles[node + 1..], &vacated].concat();
            vacated.extend((roles[node] != FutureRole::AddedLater).then_some(angles[node]));
            if let (NodeAngle::Outside(_), Some(near)) =
                (angles[node], node_angles::beside(angles[to], &others))
            {
                angles[node] = near;
            }
        }
        Placement {
            density,
            size,
            roles,
            angles,
            representative: (0..roles.len()).map(representative_of).collect(),
            margin: 0.0,
        }
    }

    /// The nodes that decide the ring's size. It does not shrink for those that joined later.
    fn initial_nodes(&self) -> impl Iterator<Item = usize> {
        (0..self.roles.len()).filter(|it| {
            self.representative[*it] == *it && self.roles[*it] != FutureRole::AddedLater
        })
    }

    /// The largest radius that leaves room for labels.
    fn max_radius(&self) -> f64 {
        let (width, height) = self.size;
        let (beside, above) = match self.density {
            Density::Named => (self.margin, 0.0),
            Density::SmallReplicas => (104.0, 0.0),
            Density::Ticks => (92.0, (height * 0.2).min(68.0)),
        };
        let within_labels = (width / 2.0 - beside).min(height / 2.0 - above);
        // A small stage gives up margin to keep the ring readable.
        let small_stage_radius = (height * 0.43).min(width * 0.36).min(READABLE_RADIUS);
        (height * 0.4)
            .min(width * 0.31)
            .max(small_stage_radius)
            .min(within_labels)
            .clamp(24.0, MAX_RING_RADIUS)
    }

    fn ring(&self, radius: f64) -> Ring {
        let (ring, (width, height)) = (ring_of(self.density, radius.floor()), self.size);
        let edge = ring.radius + ring.band_width / 2.0;
        // Named replicas move closer to the ring where the stage ends.
        let discs = self.initial_nodes().map(|node| self.position(&ring, node));
        let (up, down) = discs
            .filter(|it| it.on_ring || it.radius < PORT_RADIUS)
            .fold((edge, edge), |(up, down), it| {
                (up.max(it.radius - it.center.y), down.max(it.center.y + it.radius))
            });
        // A constant centre keeps the keys in place while nodes move.
        let middle = height * if self.initial_nodes().count() <= 6 { 0.475 } else { 0.5 };
        let y = middle.min(height - down - EDGE_MARGIN).max(up + EDGE_MARGIN);
        Ring { center: Point { x: width / 2.0, y }, ..ring }
    }

    /// The largest ring on which all discs have their full size, and no replica lies on the band.
    fn fitting_ring(&self) -> Option<Ring> {
        let mut rings =
            (0..20).map(|step| self.ring(self.max_radius() * (1.0 - 0.02 * f64::from(step))));
        rings.find(|ring| {
            let discs: Vec<DiscPosition> =
                self.initial_nodes().map(|node| self.position(ring, node)).collect();
            let inside: Vec<DiscPosition> = discs.iter().map(|disc| self.inside(*disc)).collect();
            let fits = |(disc, inside): (&DiscPosition, &DiscPosition)| {
                if disc.on_ring || disc.radius < PORT_RADIUS {
                    disc.center.distance(inside.center) < 0.5
                } else {
                    ring.radius + ring.band_width / 2.0 + disc.radius + 2.0
                        < inside.center.distance(ring.center)
                }
            };
            discs.iter().zip(&inside).all(fits) && 1.0 <= disc_scale(&inside)
        })
    }

    /// Where a node stands if the stage is large enough. A master's disc ends at the inner edge of the band.
    fn position(&self, ring: &Ring, node: usize) -> DiscPosition {
        /// The angle between the small replicas of a master, seen from that master.
        const FAN: f64 = 40.0;
        let (NodeAngle::Ring(angle) | NodeAngle::Outside(angle)) = self.angles[node];
        let lift = if self.density == Density::Ticks {
            ring.band_width / 2.0
        } else {
            -ring.band_width / 2.0
        };
        let on_band = |angle| ring.center.polar(angle, ring.radius + ring.master_radius + lift);
        if self.angles[node] == NodeAngle::Ring(angle) {
            return DiscPosition {
                center: on_band(angle),
                radius: ring.master_radius,
                angle,
                on_ring: true,
            };
        }
        let outside = ring.center.polar(angle, ring.radius + ring.replica_offset);
        let FutureRole::ReplicaOf(master) = self.roles[node] else {
            return DiscPosition {
                center: outside,
                radius: ring.replica_radius.max(PORT_RADIUS),
                angle,
                on_ring: false,
            };
        };
        let (NodeAngle::Ring(axis) | NodeAngle::Outside(axis)) = self.angles[master];
        let (master, apart) = (on_band(axis), ring.master_radius + ring.replica_radius + 8.0);
        let center = if self.density == Density::Named {
            master.lerp(outside, (apart / master.distance(outside)).max(1.0))
        } else {
            let siblings = |roles: &[FutureRole]| {
                roles.iter().filter(|it| **it == self.roles[node]).count() as f64
            };
            master.polar(
                axis + FAN * (siblings(&self.roles[..node]) - (siblings(self.roles) - 1.0) / 2.0),
                apart,
            )
        };
        DiscPosition { center, radius: ring.replica_radius, angle, on_ring: false }
    }

    /// Moves a disc as far as needed to keep it inside the stage.
    fn inside(&self, disc: DiscPosition) -> DiscPosition {
        let inside = |at: f64, size: f64| {
            at.min(size - disc.radius - EDGE_MARGIN).max(disc.radius + EDGE_MARGIN)
        };
        DiscPosition {
            center: Point {
                x: inside(disc.center.x, self.size.0),
                y: inside(disc.center.y, self.size.1),
            },
            ..disc
        }
    }

    /// The ring does not shrink for a node without slots, so one that the stage's edge pushes onto it moves sideways.
    fn clear_of_band(&self, ring: &Ring, discs: &[DiscPosition], node: usize) -> DiscPosition {
        let disc = discs[node];
        let is_off_band = |it: &DiscPosition| {
            ring.radius + ring.band_width / 2.0 + it.radius + 2.0 < it.center.distance(ring.center)
        };
        let is_free = |it: &DiscPosition| {
            let mut others = discs.iter().enumerate().filter(|(index, _)| *index != node);
            is_off_band(it)
                && others.all(|(_, other)| {
                    it.radius + other.radius + GAP < it.center.distance(other.center)
                })
        };
        let turned = |turn: i32| {
            let angle = disc.angle + f64::from(if turn % 2 == 0 { turn } else { -turn }) * 1.5;
            self.inside(DiscPosition {
                center: ring.center.polar(angle, ring.radius + ring.replica_offset),
                angle,
                ..disc
            })
        };
        if is_off_band(&disc) { disc } else { (1..120).map(turned).find(is_free).unwrap_or(disc) }
    }

    fn layout(self, ring: Ring) -> Layout {
        let mut positions: Vec<DiscPosition> = self
            .representative
            .iter()
            .map(|drawn_node| self.inside(self.position(&ring, *drawn_node)))
            .collect();
        for node in (0..positions.len()).filter(|it| self.roles[*it] == FutureRole::AddedLater) {
            positions[node] = self.clear_of_band(&ring, &positions, node);
        }
        let drawn_nodes = (0..positions.len()).filter(|node| self.representative[*node] == *node);
        let scale = disc_scale(&drawn_nodes.map(|node| positions[node]).collect::<Vec<_>>());
        positions.iter_mut().for_each(|disc| disc.radius *= scale);
        Layout { ring, positions, representative: self.representative }
    }
}

/// The position and size of a node's disc.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DiscPosition {
    /// The middle of its disc.
    pub center: Point,
    /// Its disc's radius, in pixels.
    pub radius: f64,
    /// Its angle, in degrees.
    pub angle: f64,
    /// Whether it sits on the ring.
    pub on_ring: bool,
}

/// The ring and the positions of all nodes.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Layout {
    /// The ring.
    pub ring: Ring,
    /// A position for each server. Where a shard is one disc, its servers share one.
    pub positions: Vec<DiscPosition>,
    /// For each server, the index of the server whose position it uses: its own, unless its shard is one disc.
    pub representative: Vec<usize>,
}

impl Layout {
    /// Lays out servers with these `roles` on a stage of this size in pixels. `moved` pairs each server that has
    /// changed shard with a server of its new shard.
    pub fn new(width: f64, height: f64, roles: &[FutureRole], moved: &[(usize, usize)]) -> Layout {
        Layout::of((width, height), roles, moved, height < MIN_TALL_HEIGHT && height < width, 0.0)
    }

    /// Like `new`, but as on a low stage, no replica stands above the ring if there is room beside it. The
    /// ring leaves room there for the widest of `names` that costs it little.
    pub(crate) fn with_replicas_aside<'a>(
        size: (f64, f64),
        roles: &[FutureRole],
        names: impl Iterator<Item = &'a str>,
    ) -> Layout {
        /// The room beside a name, and the most that a name gets with it, in pixels.
        const NAME_ROOM: (f64, f64) = (16.0, 70.0);
        let margins = names.map(|it| width(it, Typeface::MonoSmall) + NAME_ROOM.0);
        Layout::of(
            size,
            roles,
            &[],
            true,
            margins.filter(|it| *it <= NAME_ROOM.1).fold(0.0, f64::max),
        )
    }

    fn of(
        size: (f64, f64),
        roles: &[FutureRole],
        moved: &[(usize, usize)],
        is_low: bool,
        margin: f64,
    ) -> Layout {
        let shards = roles.iter().filter(|it| matches!(it, FutureRole::Master { .. })).count();
        let limits = if is_narrow(size) { [4, 6] } else { [6, 12] };
        for (density, limit) in [Density::Named, Density::SmallReplicas].into_iter().zip(limits) {
            if shards <= limit && roles.len() <= MAX_DISCS {
                let placement =
                    Placement { margin, ..Placement::new(density, size, roles, moved, is_low) };
                if let Some(ring) = placement.fitting_ring() {
                    return placement.layout(ring);
                }
            }
        }
        let placement = Placement::new(Density::Ticks, size, roles, &[], is_low);
        let ring = placement.ring(placement.max_radius());
        placement.layout(ring)
    }

    pub(crate) fn density(&self) -> Density {
        match (self.ring.master_radius < PORT_RADIUS, self.ring.replica_radius < PORT_RADIUS) {
            (true, _) => Density::Ticks,
            (false, true) => Density::SmallReplicas,
            (false, false) => Density::Named,
        }
    }

    /// Expands the shard of `server` if it is drawn as one disc: its replicas are placed inside the ring, next to
    /// their master. No other node moves.
    #[must_use]
    pub fn expanded(self, server: usize) -> Layout {
        self.expanded_aside(server, None)
    }

    /// Like `expanded`. With `first`, a row begins that many places beside the master instead of being centred on it.
    pub(super) fn expanded_aside(mut self, server: usize, first: Option<f64>) -> Layout {
        /// The maximum number of replicas in a row.
        const SIDE_BY_SIDE: usize = 5;
        let Some(&master) = self.representative.get(server) else { return self };
        let is_hidden_replica =
            |index: &usize| *index != master && self.representative[*index] == master;
        let replicas: Vec<usize> =
            (0..self.representative.len()).filter(is_hidden_replica).collect();
        let (ring, disc) = (self.ring, self.positions[master]);
        let radius = (ring.radius * 0.16).clamp(SMALL_RADIUS, PORT_RADIUS);
        for (row, replicas) in replicas.chunks(SIDE_BY_SIDE).enumerate() {
            let pitch = 2.0 * radius + 2.0 * GAP;
            let depth = ring.band_width / 2.0 + radius + GAP + row as f64 * pitch;
            let inner = (ring.radius - depth).max(radius);
            for (nth, &index) in replicas.iter().enumerate() {
                let aside = nth as f64 + first.unwrap_or(-((replicas.len() - 1) as f64) / 2.0);
                let angle = disc.angle + aside * (pitch / inner).to_degrees();
                let center = ring.center.polar(angle, inner);
                self.positions[index] = DiscPosition { center, radius, angle, on_ring: false };
                self.representative[index] = index;
            }
        }
        self
    }
}

/// The factor by which all discs must be scaled so that no two touch.
fn disc_scale(discs: &[DiscPosition]) -> f64 {
    /// The fraction of the distance between two centres that their discs may always fill.
    const SHARE: f64 = 0.7;
    let mut scale: f64 = 1.0;
    for (index, disc) in discs.iter().enumerate() {
        for other in &discs[..index] {
            if (disc.radius + other.radius) * scale < (disc.center.x - other.center.x).abs() * SHARE
            {
                continue;
            }
            let room = (disc.center.distance(other.center) - GAP)
                .max(disc.center.distance(other.center) * SHARE);
            scale = scale.min(room / (disc.radius + other.radius));
        }
    }
    scale
}

#[cfg(test)]
mod tests {
    use super::*;

    fn three_shards() -> Vec<FutureRole> {
        let mut parts = vec![
            FutureRole::Master { first: 0, last: 5460 },
            FutureRole::Master { first: 5461, last: 10922 },
            FutureRole::Master { first: 10923, last: 16383 },
        ];
        parts.extend((0..3).map(FutureRole::ReplicaOf));
        parts
    }

    #[test]
    fn a_joining_node_moves_no_other() {
        let mut parts = three_shards();
        let before = Layout::new(1040.0, 660.0, &parts, &[]);
        parts.extend([FutureRole::AddedLater, FutureRole::AddedLater]);
        let after = Layout::new(1040.0, 660.0, &parts, &[]);
        let places = |layout: &Layout| -> Vec<Point> {
            layout.positions[..6].iter().map(|seat| seat.center).collect()
        };
        assert_eq!(places(&before), places(&after));
        assert!(after.positions[6].center.distance(after.positions[7].center) > 50.0);
    }
}
