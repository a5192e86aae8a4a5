//! Formats the output of `docker ps` for the state at a run's cursor.

use crate::simulation::run::Run;
use slotlab_engine::sim::terminal::docker::command::ContainerTable;
use slotlab_engine::sim::terminal::docker::tables;

/// The container table that `docker ps` or `docker compose ps` prints.
pub fn list(run: &Run, list: &ContainerTable) -> String {
    tables::list(run.world(), list)
}
