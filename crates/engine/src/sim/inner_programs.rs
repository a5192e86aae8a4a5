//! What runs beside the first program of a container: it begins and ends with it.
//!
//! Each is a container to the world, so that all that can be done to a server can be done to it alone; but
//! Docker does not know of it. Where the first program is a shell, servers are beside it, and where it is a
//! server, the shell that does something more.

use super::World;
use super::entry::Log;
use super::ids::EntryId;
use super::runtime::RuntimeState;
use crate::shapes::spec::{ContainerIx, Program};

impl World {
    /// Those that run beside the first program of `ix`.
    pub(in crate::sim) fn inside(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        let all = self.spec.containers.iter().enumerate();
        let beside = all.filter(|(_, own)| own.inside == Some(ix));
        beside.map(|(n, _)| ContainerIx(n as u16)).collect()
    }

    /// The container was started: so is all that is in it.
    pub(in crate::sim) fn start_inside(&mut self, ix: ContainerIx, log: &mut dyn Log) {
        for inner in self.inside(ix) {
            let runtime = self.runtime_mut(inner);
            runtime.incarnation += 1;
            runtime.state = RuntimeState::Starting;
            let pid = runtime.pid(inner);
            self.container_started(pid, log);
        }
    }

    /// The container's first program has ended, and nothing in it goes on.
    pub(in crate::sim) fn end_inside(
        &mut self,
        ix: ContainerIx,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        for inner in self.inside(ix) {
            let pid = self.pid(inner);
            self.end_process(pid, crate::sim::container::KILLED, Some(because), log);
        }
    }

    /// Whether a container's server serves, be it its first program or not.
    pub(in crate::sim) fn serves(&self, ix: ContainerIx) -> bool {
        let is_serving =
            |ix: ContainerIx| matches!(self.runtime(ix).state, RuntimeState::Serving(_));
        let is_server = |ix: &ContainerIx| {
            matches!(self.spec.containers[usize::from(ix.0)].program, Program::Server(_))
        };
        let inside: Vec<ContainerIx> = self.inside(ix).into_iter().filter(is_server).collect();
        is_serving(ix) || !inside.is_empty() && inside.into_iter().all(is_serving)
    }
}
