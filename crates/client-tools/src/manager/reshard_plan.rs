//! Chooses the slots that a reshard moves: each source gives its lowest slots, in proportion to how many it has.
//!
//! The shares are C floats, the first (largest) source's rounded up and the others' down, so a plan may
//! have a few slots less than were asked for. In Redis: `clusterManagerComputeReshardTable`.

use crate::manager::cluster::ManagedCluster;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;

/// The slots to move, each with the index of its source node, in order.
pub fn plan(cluster: &ManagedCluster, sources: &[usize], wanted: i32) -> Vec<(Slot, usize)> {
    let count = |node: usize| cluster.nodes[node].slot_count;
    let total: u32 = sources.iter().map(|&source| count(source)).sum();
    let mut sorted = sources.to_vec();
    sorted.arrange_by(|&source| std::cmp::Reverse(count(source)));
    let max_moves = usize::try_from(wanted).unwrap_or(0);
    let mut moves = Vec::new();
    for (rank, &source) in sorted.iter().enumerate() {
        let share = share(wanted, total, count(source), rank == 0).min(max_moves - moves.len());
        let slots = cluster.nodes[source].slots.iter().take(share);
        moves.extend(slots.map(|slot| (slot, source)));
    }
    moves
}

fn share(wanted: i32, total: u32, count: u32, rounds_up: bool) -> usize {
    let share = wanted as f32 / total as f32 * count as f32;
    // With no slots at all the share is NaN, which C casts to a negative number. Here it becomes 0.
    (if rounds_up { share.ceil() } else { share.floor() }) as usize
}

#[cfg(test)]
mod tests {
    use super::share;

    /// Three masters of a new cluster, as `reshard` sorts them.
    fn check(wanted: i32, shares: [usize; 3]) {
        let counts = [5462, 5461, 5461];
        let ours = [0, 1, 2].map(|place| share(wanted, 16_384, counts[place], place == 0));
        assert_eq!(ours, shares, "{wanted}");
    }

    #[test]
    fn the_largest_source_rounds_up_and_the_others_down() {
        check(10, [4, 3, 3]);
        check(1, [1, 0, 0]);
        check(100, [34, 33, 33]);
        check(16_384, [5462, 5461, 5461]);
    }

    #[test]
    fn sources_without_slots_give_nothing() {
        assert_eq!(share(10, 0, 0, true), 0);
    }
}
