//! Simulates a power loss: a machine's processes stop without their connections being closed.
//!
//! This is the failure that clusters are designed for, and the only one that is detected purely by timeouts. A killed
//! process closes its connections, so peers notice at once and clients are refused. A powered-off machine just stays
//! silent, and connection attempts hang. After it restarts, its kernel answers packets on the old connections with a
//! reset.
//!
//! Invariant: containers that share a network namespace are on the same machine. Not simulated: the loss of data that
//! the kernel had not yet written to disk.

use super::World;
use super::connection::{EndpointOwner, side};
use super::entry::{ContainerEvent, Log, POWER_LOSS_EXIT_CODE, Trace};
use super::ids::EntryId;
use super::runtime::RuntimeState;
use crate::node::io::ConnId;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;

/// A generation that no namespace has, which marks an endpoint as disconnected.
const DISCONNECTED_GENERATION: u32 = u32::MAX;

impl World {
    /// A copy of the world in which each element of `hosts` lists the servers of one host.
    #[must_use]
    pub fn with_hosts(&self, hosts: Vec<Vec<ContainerIx>>) -> World {
        World { hosts: Some(hosts.into()), ..self.clone() }
    }

    /// The servers on the same host as `ix`, including `ix`.
    pub fn servers_on_host(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        self.declared_host(ix).cloned().unwrap_or_else(|| self.spec.machine_of(ix))
    }

    /// The servers on the same host as `ix`, only if [`World::with_hosts`] has listed it.
    pub(crate) fn declared_host(&self, ix: ContainerIx) -> Option<&Vec<ContainerIx>> {
        self.hosts.as_ref()?.iter().find(|host| host.contains(&ix))
    }

    /// The given containers and all that share a network namespace with them, in index order. These
    /// are the containers that [`Action::LosePower`](super::Action::LosePower) stops.
    pub fn with_namespace_peers(&self, containers: &[ContainerIx]) -> Vec<ContainerIx> {
        let home = |ix: ContainerIx| self.spec.container(ix).map(|it| it.namespace);
        let namespaces: Vec<_> = containers.iter().filter_map(|&ix| home(ix)).collect();
        let is_peer = |ix: &ContainerIx| home(*ix).is_some_and(|home| namespaces.contains(&home));
        self.container_ixs().filter(is_peer).collect()
    }

    pub(in crate::sim) fn lose_power(
        &mut self,
        containers: &[ContainerIx],
        because: EntryId,
        log: &mut dyn Log,
    ) {
        let machine = self.with_namespace_peers(containers);
        for &ix in &machine {
            self.power_off(ix, because, log);
        }
        for &ix in &machine {
            if self.namespace_owner(ix) == Some(ix) {
                let namespace = usize::from(self.spec.containers[usize::from(ix.0)].namespace.0);
                let state = &mut self.network.namespaces[namespace];
                state.up = false;
                state.generation += 1;
            }
        }
        for &ix in &machine {
            self.cut_connections(ix, &machine);
            self.end_clients_in(Place::Container(ix), log);
        }
    }

    fn power_off(&mut self, ix: ContainerIx, because: EntryId, log: &mut dyn Log) {
        let runtime = self.runtime_mut(ix);
        if let RuntimeState::Starting = runtime.state {
            runtime.incarnation += 1;
        } else if !runtime.is_up() {
            return;
        }
        runtime.lost_power = true;
        let old_state =
            std::mem::replace(&mut runtime.state, RuntimeState::Exited(POWER_LOSS_EXIT_CODE));
        if let (RuntimeState::Serving(process), Some(server)) = (&old_state, self.server(ix)) {
            let disk = server.disk.clone();
            self.disks.insert(disk, process.node.disk());
            self.preserve_claim(ix, process);
        }
        self.network.listeners.retain(|_, (listener, _)| *listener != ix);
        self.log_container_event(ix, ContainerEvent::PowerLost, &mut Trace::after(because, log));
    }

    /// Disconnects a powered-off container's endpoints without notifying peers on other machines.
    fn cut_connections(&mut self, ix: ContainerIx, machine: &[ContainerIx]) {
        for conn in self.endpoints_of(ix) {
            let Some(connection) = self.connections.get_mut(conn) else { continue };
            let own_side = side(conn);
            let is_peer_gone = match connection.ends[1 - own_side] {
                EndpointOwner::Unowned => true,
                EndpointOwner::Process(pid) => machine.contains(&pid.ix),
                EndpointOwner::Client(_) => machine
                    .iter()
                    .any(|&ix| connection.places[1 - own_side] == Place::Container(ix)),
            };
            if is_peer_gone {
                self.remove_connection(conn);
            } else {
                connection.crosses_namespaces = true;
                connection.namespaces[own_side].generation = DISCONNECTED_GENERATION;
            }
        }
    }

    fn endpoints_of(&self, ix: ContainerIx) -> Vec<ConnId> {
        let is_owned = |end| matches!(end, EndpointOwner::Process(pid) if pid.ix == ix);
        self.connections.ends(is_owned)
    }

    /// After a power loss, marks a restarted container's old endpoints as closed, so that packets to them get a reset.
    pub(in crate::sim) fn forget_old_connections(&mut self, ix: ContainerIx) {
        if !std::mem::take(&mut self.runtime_mut(ix).lost_power) {
            return;
        }
        let generation = self.runtime(ix).generation;
        for conn in self.endpoints_of(ix) {
            if let Some(connection) = self.connections.get_mut(conn) {
                connection.ends[side(conn)] = EndpointOwner::Unowned;
                connection.namespaces[side(conn)].generation = generation;
            }
        }
    }
}
