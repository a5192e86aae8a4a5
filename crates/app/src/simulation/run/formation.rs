//! Determines whether the servers of a run have formed a cluster.

use super::Run;
use slotlab_common::model::spec::{Container, ContainerIx, Program};
use slotlab_engine::sim::availability::{SlotAvailability, SlotStatus};

/// Whether a new cluster's slots have owners that still wait for each other.
pub(super) fn is_forming(run: &Run, slots: &SlotAvailability) -> bool {
    run.world().spec().is_fresh()
        && !slots.owners().is_empty()
        && run.timeline().availability().iter().all(|(_, slots)| slots.served() == 0)
}

/// Whether there is a cluster: it has formed, and a slot has an owner.
pub(crate) fn has_cluster(run: &Run) -> bool {
    let slots = run.world().availability();
    0 < slots.count(|status| status != SlotStatus::Unowned) && !is_forming(run, &slots)
}

impl Run {
    /// The Compose service that runs `redis-cli --cluster create`.
    pub(crate) fn create_service(&self) -> Option<ContainerIx> {
        let creates = |it: &Container| matches!(&it.program, Program::Cli { argv, .. } if argv.windows(2).any(|it| it == ["--cluster", "create"]));
        self.world()
            .container_ixs()
            .find(|ix| self.initial_spec().container(*ix).is_some_and(creates))
    }
}
