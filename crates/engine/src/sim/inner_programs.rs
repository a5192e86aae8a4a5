//! Starts and stops the additional programs that run in a container beside its main program.
//!
//! The world models each as a container of its own, so that any action can target it alone, but Docker does not list
//! it. If the main program is a shell, the additional programs are the servers that it starts. If it is a server, the
//! additional program is the shell that runs further commands.

use super::World;
use super::entry::Log;
use super::ids::EntryId;
use super::runtime::RuntimeState;
use slotlab_common::model::spec::{ContainerIx, Program};

impl World {
    /// The additional programs that run in container `ix`.
    pub(in crate::sim) fn inner_programs(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        let all = self.spec.containers.iter().enumerate();
        let children = all.filter(|(_, container)| container.parent == Some(ix));
        children.map(|(n, _)| ContainerIx(n as u16)).collect()
    }

    /// Starts the additional programs of a container that has just started.
    pub(in crate::sim) fn start_inner_programs(&mut self, ix: ContainerIx, log: &mut dyn Log) {
        for inner in self.inner_programs(ix) {
            let runtime = self.runtime_mut(inner);
            runtime.incarnation += 1;
            runtime.state = RuntimeState::Starting;
            let pid = runtime.pid(inner);
            self.container_started(pid, log);
        }
    }

    /// Kills the additional programs of a container whose main program has exited.
    pub(in crate::sim) fn end_inner_programs(
        &mut self,
        ix: ContainerIx,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        for inner in self.inner_programs(ix) {
            let pid = self.pid(inner);
            self.end_process(pid, crate::sim::container::SIGKILL_EXIT_CODE, Some(because), log);
        }
    }

    /// Whether a container's main program is a serving server, or all its additional servers are serving.
    pub(in crate::sim) fn is_serving(&self, ix: ContainerIx) -> bool {
        let is_serving =
            |ix: ContainerIx| matches!(self.runtime(ix).state, RuntimeState::Serving(_));
        let is_server = |ix: &ContainerIx| {
            matches!(self.spec.containers[usize::from(ix.0)].program, Program::Server(_))
        };
        let inner_servers: Vec<ContainerIx> =
            self.inner_programs(ix).into_iter().filter(is_server).collect();
        is_serving(ix) || !inner_servers.is_empty() && inner_servers.into_iter().all(is_serving)
    }
}
