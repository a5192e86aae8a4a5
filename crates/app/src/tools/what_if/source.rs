//! The cluster of the open run, as the input of an analysis.

use crate::simulation::run::Run;
use slotlab_client_tools::compose::{self, Files};
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::World;
use slotlab_what_if::analysis::outage::project_error;
use slotlab_what_if::analysis::{Cluster, Error, check_listing};

const CREATE_TIMEOUT: Millis = Millis::from_s(120);
const POLL_INTERVAL: Millis = Millis(500);

/// The cluster at the run's cursor, without assumptions.
pub(super) fn capture(run: Option<&Run>) -> Result<Cluster, Error> {
    let run = run.ok_or(Error::NoCluster)?;
    if run.is_as_pasted() {
        check_listing(run.world())?;
    }
    Cluster::capture(run.world(), &run.hosts())
}

/// The first error in the files of the run's project. Slotlab itself has written those of a pasted cluster.
pub(super) fn file_error(run: &Run, files: &Files) -> Option<Error> {
    let project = (!run.is_pasted()).then(|| compose::read(files))?;
    project.spec.as_ref().and_then(|_| project_error(&project.diagnostics))
}

/// Runs until the project's own job has created the cluster, and starts the clock there.
pub(crate) fn finish_creation(run: &mut Run) {
    let is_ready = |world: &World| !has_job(world) && world.is_settled();
    while !is_ready(run.world()) && run.world().now() < run.start() + CREATE_TIMEOUT {
        run.seek(run.world().now() + POLL_INTERVAL);
    }
    run.set_clock_zero(run.world().now());
}

/// Whether this error may resolve itself as time passes.
pub(super) fn is_transient(run: &Run, error: &Error) -> bool {
    match error {
        Error::NoCluster => has_job(run.world()) || run.world().now() < run.zero(),
        Error::Down(_) | Error::InputMismatch(_) => {
            !run.is_as_pasted() || slotlab_client_tools::paste::gaps(run.initial_spec()).is_empty()
        }
        _ => false,
    }
}

fn has_job(world: &World) -> bool {
    world.container_ixs().any(|ix| world.job_of(ix).is_some())
}
