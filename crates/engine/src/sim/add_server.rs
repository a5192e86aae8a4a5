//! Adds a new server to a running world.
//!
//! The server is appended to the world's own spec, so each snapshot lists the servers that exist at its time, and a
//! timeline branch without the action does not have it. `Spec::add_server_like`
//! determines its configuration.

use super::entry::{ContainerEvent, Log, Trace};
use super::ids::EntryId;
use super::network::{NamespaceState, build_address_index};
use super::runtime::{Runtime, RuntimeState};
use super::{CONTAINERS_STREAM, World};
use slotlab_common::model::Spec;
use slotlab_common::model::refusal::Refusal;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::Rng;
use std::sync::Arc;

impl World {
    pub(in crate::sim) fn check_addition(&self, template: ContainerIx) -> Result<(), Refusal> {
        self.spec.container(template).ok_or(Refusal::NoSuchContainer(template))?;
        self.server(template).ok_or(Refusal::NotAServer(template))?;
        let mut spec = Spec::clone(&self.spec);
        spec.add_server_like(template).map(|_| ()).ok_or(Refusal::NoFreeAddress)
    }

    pub(in crate::sim) fn add_server(
        &mut self,
        template: ContainerIx,
        cause: EntryId,
        log: &mut dyn Log,
    ) {
        let Some(ix) = Arc::make_mut(&mut self.spec).add_server_like(template) else { return };
        let rng = Rng::new(self.seed, CONTAINERS_STREAM + u64::from(ix.0));
        let mut runtime = Runtime::new(rng);
        runtime.state = RuntimeState::Created;
        self.containers.push(runtime);
        let down = NamespaceState { generation: 0, up: false };
        self.network.namespaces.resize(self.spec.namespaces.len() + 1, down);
        self.network.address_index = Arc::new(build_address_index(&self.spec));
        if let Program::Server(server) = &self.spec.containers[usize::from(ix.0)].program {
            let by_port = Arc::make_mut(&mut self.network.servers_by_port);
            for port in [server.config.port, server.config.bus_port()] {
                by_port.entry(port).or_default().push(ix);
            }
        }
        let trace = &mut Trace::after(cause, log);
        if !self.spec.is_host_only() {
            self.log_container_event(ix, ContainerEvent::Created, trace);
        }
        self.start(ix, trace);
    }
}
