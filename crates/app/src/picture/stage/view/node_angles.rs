//! Assigns each server an angle on or outside the ring, based on its role.
//!
//! Angles are in degrees, 0 at the top, clockwise, as slots run.

use crate::simulation::run::forecast::FutureRole;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::point::{Point, angle_of};

/// The position of a server, as an angle on or outside the ring.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum NodeAngle {
    /// On the ring at this angle: in the middle of its largest range, if there is room.
    Ring(f64),
    /// Outside the ring: a replica a little before its master, so that votes never cross the dead master.
    Outside(f64),
}

/// The minimum angle between two masters, if there is room.
const MIN_MASTER_ANGLE: f64 = 34.0;
/// The angle between a replica and its master, if there is room.
const REPLICA_ANGLE: f64 = 24.0;

/// The position of each server, in the order of `roles`. One without `has_own_disc` shares another's disc and
/// needs no room.
pub(crate) fn assign_angles(
    roles: &[FutureRole],
    has_own_disc: &dyn Fn(usize) -> bool,
    is_low_stage: bool,
) -> Vec<NodeAngle> {
    let mut node_angles = vec![NodeAngle::Ring(0.0); roles.len()];
    let masters = masters(roles);
    for &(angle, node) in &masters {
        node_angles[node] = NodeAngle::Ring(angle);
    }
    for (nth, &(angle, master)) in masters.iter().enumerate() {
        let replicas: Vec<usize> = (0..roles.len())
            .filter(|&node| has_own_disc(node) && roles[node] == FutureRole::ReplicaOf(master))
            .collect();
        let sector = sector(&masters, nth);
        for (offset, &node) in offsets(replicas.len(), sector).iter().zip(&replicas) {
            node_angles[node] = NodeAngle::Outside((angle + offset).rem_euclid(360.0));
        }
    }
    if is_low_stage {
        turn_to_sides(roles, &mut node_angles);
    }
    let unassigned: Vec<usize> =
        (0..roles.len()).filter(|&node| roles[node] == FutureRole::Unassigned).collect();
    let mut taken: Vec<usize> = masters.iter().map(|&(_, node)| node).collect();
    let replicas =
        |node: &usize| has_own_disc(*node) && matches!(roles[*node], FutureRole::ReplicaOf(_));
    taken.extend((0..roles.len()).filter(replicas));
    let mut unplaced: Vec<usize> = Vec::new();
    if masters.is_empty() {
        for (nth, &node) in unassigned.iter().enumerate() {
            let angle = (30.0 + 360.0 * nth as f64 / unassigned.len() as f64).rem_euclid(360.0);
            node_angles[node] = NodeAngle::Ring(angle);
            taken.push(node);
        }
    } else {
        unplaced.extend(&unassigned);
    }
    unplaced.extend((0..roles.len()).filter(|&node| roles[node] == FutureRole::AddedLater));
    for node in unplaced {
        let others: Vec<NodeAngle> = taken.iter().map(|&node| node_angles[node]).collect();
        node_angles[node] = NodeAngle::Outside(free_angle(&others));
        taken.push(node);
    }
    node_angles
}

/// Moves a replica to the other side of its master if that is free, and farther from the top or bottom of the stage.
fn turn_to_sides(roles: &[FutureRole], node_angles: &mut [NodeAngle]) {
    let height = |angle: f64| angle.to_radians().cos().abs();
    for (node, role) in roles.iter().enumerate() {
        if let FutureRole::ReplicaOf(master) = *role
            && let (NodeAngle::Ring(axis), NodeAngle::Outside(angle)) =
                (node_angles[master], node_angles[node])
        {
            let mirrored = (2.0 * axis - angle).rem_euclid(360.0);
            if height(mirrored) + 0.1 < height(angle) && is_free(mirrored, node_angles) {
                node_angles[node] = NodeAngle::Outside(mirrored);
            }
        }
    }
}

/// Whether an angle outside the ring keeps its distance from the positions in `taken`.
fn is_free(angle: f64, taken: &[NodeAngle]) -> bool {
    taken.iter().all(|node_angle| match node_angle {
        NodeAngle::Outside(other) => (REPLICA_ANGLE - 1.0..=361.0 - REPLICA_ANGLE)
            .contains(&(angle - other).rem_euclid(360.0)),
        NodeAngle::Ring(_) => true,
    })
}

/// The replica position nearest to `master` that keeps its distance from the positions in `taken`.
pub(crate) fn beside(master: NodeAngle, taken: &[NodeAngle]) -> Option<NodeAngle> {
    let (NodeAngle::Ring(angle) | NodeAngle::Outside(angle)) = master;
    let near = offsets(3, 360.0).into_iter().map(|offset| (angle + offset).rem_euclid(360.0));
    near.into_iter().find(|it| is_free(*it, taken)).map(NodeAngle::Outside)
}

/// The angle and index of each master: at the middle of its largest range, or as near as others let it.
fn masters(roles: &[FutureRole]) -> Vec<(f64, usize)> {
    let angle_and_node = |(node, role): (usize, &FutureRole)| match *role {
        FutureRole::Master { first, last } => {
            Some(((angle_of(first) + angle_of(last) + angle_of(1)) / 2.0, node))
        }
        FutureRole::ReplicaOf(_) | FutureRole::Unassigned | FutureRole::AddedLater => None,
    };
    let mut masters: Vec<(f64, usize)> =
        roles.iter().enumerate().filter_map(angle_and_node).collect();
    masters.arrange(|a, b| a.0.total_cmp(&b.0));
    let count = masters.len();
    if count < 2 {
        return masters;
    }
    // Start after the widest gap, and push apart the masters that are too close together.
    let gap = |nth: usize| (masters[(nth + 1) % count].0 - masters[nth].0).rem_euclid(360.0);
    let widest = (0..count).max_by(|&a, &b| gap(a).total_cmp(&gap(b))).unwrap_or(0);
    masters.rotate_left((widest + 1) % count);
    let from = masters[0].0;
    let min_gap = MIN_MASTER_ANGLE.min(360.0 / count as f64);
    let requested: Vec<f64> = masters
        .iter()
        .enumerate()
        .map(|(nth, (angle, _))| (angle - from).rem_euclid(360.0) - min_gap * nth as f64)
        .collect();
    for (nth, angle) in isotonic_regression(&requested).into_iter().enumerate() {
        masters[nth].0 = (from + angle + min_gap * nth as f64).rem_euclid(360.0);
    }
    masters
}

/// The closest non-decreasing sequence (isotonic regression): values that would decrease are replaced by their mean.
fn isotonic_regression(requested: &[f64]) -> Vec<f64> {
    let mut runs: Vec<(f64, usize)> = Vec::new();
    for &value in requested {
        runs.push((value, 1));
        while let [.., (a, n), (b, m)] = runs[..]
            && b < a
        {
            runs.truncate(runs.len() - 2);
            runs.push(((a * n as f64 + b * m as f64) / (n + m) as f64, n + m));
        }
    }
    runs.iter().flat_map(|&(mean, count)| std::iter::repeat_n(mean, count)).collect()
}

/// The angle that a master's replicas may span: on both sides, half the distance to the nearer neighbouring master.
fn sector(masters: &[(f64, usize)], nth: usize) -> f64 {
    let count = masters.len();
    let to = |other: usize| (masters[other % count].0 - masters[nth].0).rem_euclid(360.0);
    if count < 2 { 360.0 } else { to(nth + 1).min(360.0 - to(nth + count - 1)) }
}

/// -24, +24, -48, ... degrees from the master; evenly over the sector where that is too much.
fn offsets(count: usize, sector: f64) -> Vec<f64> {
    if REPLICA_ANGLE * (count + 1) as f64 <= sector {
        let offset = |nth: usize| {
            let step = (nth / 2 + 1) as f64 * REPLICA_ANGLE;
            if nth.is_multiple_of(2) { -step } else { step }
        };
        return (0..count).map(offset).collect();
    }
    let step = sector / count as f64;
    let shift = if count.is_multiple_of(2) { 0.0 } else { step / 4.0 };
    (0..count).map(|nth| (nth as f64 - (count - 1) as f64 / 2.0) * step - shift).collect()
}

/// The angle outside the ring that is farthest from all other nodes. The sides are preferred to the top and bottom,
/// where the stage has the least room.
fn free_angle(others: &[NodeAngle]) -> f64 {
    /// Reference radii for positions on and outside the ring, in pixels.
    const RING: (f64, f64) = (228.0, 306.0);
    let point = |node_angle: NodeAngle| match node_angle {
        NodeAngle::Ring(angle) => Point::default().polar(angle, RING.0),
        NodeAngle::Outside(angle) => Point::default().polar(angle, RING.1),
    };
    let others: Vec<Point> = others.iter().map(|&node_angle| point(node_angle)).collect();
    let clearance = |angle: f64| {
        let at = point(NodeAngle::Outside(angle));
        let nearest = others.iter().map(|other| at.distance(*other)).fold(f64::MAX, f64::min);
        let steepness = angle.to_radians().cos().abs();
        nearest - if steepness < 0.78 { 0.0 } else { 40.0 * steepness }
    };
    let angles = (0..120).map(|n| f64::from(n) * 3.0);
    angles
        .max_by(|&a, &b| clearance(a).total_cmp(&clearance(b)).then(b.total_cmp(&a)))
        .unwrap_or(90.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all(parts: &[FutureRole]) -> Vec<NodeAngle> {
        assign_angles(parts, &|_| true, false)
    }

    #[test]
    fn a_replica_stands_24_degrees_before_its_master() {
        let parts = [
            FutureRole::Master { first: 0, last: 5460 },
            FutureRole::Master { first: 5461, last: 16383 },
            FutureRole::ReplicaOf(0),
        ];
        let [NodeAngle::Ring(master), _, NodeAngle::Outside(replica)] = all(&parts)[..] else {
            panic!("a master and its replica");
        };
        assert!((master - 60.0).abs() < 0.1, "{master}");
        assert!((replica - 36.0).abs() < 0.1, "{replica}");
    }

    #[test]
    fn nodes_of_a_cluster_that_never_forms_stand_evenly_on_the_ring() {
        assert_eq!(all(&[FutureRole::Unassigned; 4])[1], NodeAngle::Ring(120.0));
    }

    #[test]
    fn masters_of_tiny_ranges_do_not_sit_on_each_other() {
        let parts = [
            FutureRole::Master { first: 0, last: 9 },
            FutureRole::Master { first: 10, last: 19 },
            FutureRole::Master { first: 20, last: 16383 },
        ];
        let [NodeAngle::Ring(a), NodeAngle::Ring(b), NodeAngle::Ring(c)] = all(&parts)[..] else {
            panic!("three masters");
        };
        let apart = |a: f64, b: f64| {
            let gap = (a - b).rem_euclid(360.0);
            gap.min(360.0 - gap)
        };
        assert!(
            MIN_MASTER_ANGLE <= apart(a, b) + 0.1 && MIN_MASTER_ANGLE <= apart(b, c),
            "{a} {b} {c}"
        );
    }

    #[test]
    fn a_node_without_slots_has_a_place_of_its_own() {
        let parts = [
            FutureRole::Master { first: 0, last: 8191 },
            FutureRole::Master { first: 8192, last: 16383 },
            FutureRole::ReplicaOf(0),
            FutureRole::ReplicaOf(1),
            FutureRole::AddedLater,
        ];
        let homes = all(&parts);
        assert!(matches!(homes[4], NodeAngle::Outside(_)));
        assert!(!homes[..4].contains(&homes[4]));
    }
}
