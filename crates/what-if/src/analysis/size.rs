//! Decides whether a cluster is so large that a fix or a remedy is searched for only on request, because the search can
//! take minutes.

use super::Cluster;
use slotlab_engine::diagnosis::{Cause, Diagnosis};
use slotlab_engine::sim::World;

/// The maximum number of nodes, and of open slots, for an automatic search.
pub const MAX_AUTOMATIC: usize = 100;

/// Whether the cluster is too large to search for a report's fix automatically.
pub fn is_large_cluster(cluster: &Cluster) -> bool {
    let open_slot_ends: usize =
        cluster.members.iter().map(|it| usize::from(it.state.open_slots)).sum();
    MAX_AUTOMATIC < cluster.members.len().max(open_slot_ends / 2)
}

/// Whether the outage is too large to search for remedies automatically.
pub fn is_large_outage(world: &World, diagnosis: &Diagnosis) -> bool {
    let open_slots = diagnosis.causes().filter(|it| matches!(it, Cause::OpenSlot { .. })).count();
    MAX_AUTOMATIC < world.spec().servers().count().max(open_slots)
}
