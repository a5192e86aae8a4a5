//! Adds a new server to a running world.
//!
//! The server is appended to the world's own spec, so each snapshot lists the servers that exist at its time, and a
//! timeline branch without the action does not have it. [`Spec::add_beside`](slotlab_common::model::Spec::add_beside)
//! determines its configuration.

use super::entry::{Life, Log, Trace};
use super::ids::EntryId;
use super::network::{NamespaceState, holders};
use super::runtime::{Runtime, RuntimeState};
use super::{CONTAINERS_STREAM, World};
use slotlab_common::model::Spec;
use slotlab_common::model::refusal::Refusal;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::Rng;
use std::sync::Arc;

impl World {
    pub(in crate::sim) fn check_addition(&self, like: ContainerIx) -> Result<(), Refusal> {
        self.spec.container(like).ok_or(Refusal::NoSuchContainer(like))?;
        self.server(like).ok_or(Refusal::NotAServer(like))?;
        let mut spec = Spec::clone(&self.spec);
        spec.add_beside(like).map(|_| ()).ok_or(Refusal::NoRoom)
    }

    pub(in crate::sim) fn add_server(
        &mut self,
        like: ContainerIx,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        let Some(ix) = Arc::make_mut(&mut self.spec).add_beside(like) else { return };
        let rng = Rng::new(self.seed, CONTAINERS_STREAM + u64::from(ix.0));
        let mut runtime = Runtime::new(rng);
        runtime.state = RuntimeState::Created;
        self.containers.push(runtime);
        let down = NamespaceState { generation: 0, up: false };
        self.network.namespaces.resize(self.spec.namespaces.len() + 1, down);
        self.network.holders = Arc::new(holders(&self.spec));
        if let Program::Server(server) = &self.spec.containers[usize::from(ix.0)].program {
            let configured = Arc::make_mut(&mut self.network.configured);
            for port in [server.config.port, server.config.bus_port()] {
                configured.entry(port).or_default().push(ix);
            }
        }
        let trace = &mut Trace::after(because, log);
        if !self.spec.is_plain() {
            self.life_entry(ix, Life::Created, trace);
        }
        self.start(ix, trace);
    }
}
