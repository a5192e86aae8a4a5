//! The size above which a fix or a remedy is looked for only on request, because that can take minutes.

use super::Cluster;
use crate::internal::diagnosis::{Cause, Diagnosis};
use crate::sim::World;

/// The most nodes, and the most open slots.
pub(crate) const MAX_AUTOMATIC: usize = 100;

/// Whether the fix of a report needs a request.
pub fn is_large_cluster(cluster: &Cluster) -> bool {
    let ends: usize = cluster.members.iter().map(|it| usize::from(it.state.open_slots)).sum();
    MAX_AUTOMATIC < cluster.members.len().max(ends / 2)
}

/// Whether the remedies for a diagnosis need a request.
pub(crate) fn is_large_outage(world: &World, diagnosis: &Diagnosis) -> bool {
    let open_slots = diagnosis.causes().filter(|it| matches!(it, Cause::OpenSlot { .. })).count();
    MAX_AUTOMATIC < world.spec().servers().count().max(open_slots)
}
