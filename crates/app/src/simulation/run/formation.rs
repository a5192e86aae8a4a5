//! Determines whether the servers of a run have formed a cluster.

use super::Run;
use slotlab_common::model::spec::{Container, ContainerIx, Program};
use slotlab_engine::sim::availability::{SlotAvailability, SlotStatus};

/// Whether a new cluster's slots have owners that still wait for each other.
pub(super) fn is_forming(run: &Run, service: &SlotAvailability) -> bool {
    run.world().spec().is_fresh()
        && !service.owners().is_empty()
        && run.timeline().availability().iter().all(|(_, service)| service.served() == 0)
}

/// Whether there is a cluster: it has formed, and a slot has an owner.
pub(crate) fn has_cluster(run: &Run) -> bool {
    let service = run.world().availability();
    0 < service.count(|answer| answer != SlotStatus::Unowned) && !is_forming(run, &service)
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
