//! Adds the containers of another spec to a running world, or replaces those of the same name.
//!
//! Invariant: containers, namespaces and networks keep their indices, and a server's entry stays a server's.

use super::network::{NamespaceState, build_address_index, servers_by_port};
use super::runtime::{Runtime, RuntimeState};
use super::{CONTAINERS_STREAM, World};
use crate::node::persistence::Disk;
use slotlab_client_tools::compose::gaps::visible_variables;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{
    Container, ContainerIx, Dependency, Namespace, NamespaceIx, NetworkIx, Program, Server,
};
use slotlab_common::primitives::Rng;
use std::sync::Arc;

fn named(spec: &Spec, name: &str) -> Option<ContainerIx> {
    spec.containers
        .iter()
        .position(|container| container.name == name)
        .map(|ix| ContainerIx(ix as u16))
}

fn namespace<'a>(spec: &'a Spec, container: &Container) -> Option<&'a Namespace> {
    spec.namespaces.get(usize::from(container.namespace.0))
}

/// The name of the container whose network a container uses.
fn owner_name<'a>(spec: &'a Spec, container: &Container) -> Option<&'a str> {
    Some(&spec.container(namespace(spec, container)?.owner?)?.name)
}

fn is_server(container: &Container) -> bool {
    matches!(container.program, Program::Server(_))
}

/// Whether two programs have the same start configuration. The node ID and `nodes.conf` are ignored.
fn is_same_program(old: &Program, new: &Program) -> bool {
    match (old, new) {
        (Program::Server(old), Program::Server(new)) => {
            let without_identity =
                |server: &Server| Server { node_id: None, nodes_conf: None, ..server.clone() };
            without_identity(old) == without_identity(new)
        }
        (Program::Shell(old), Program::Shell(new)) => {
            (&old.argv, &old.variables) == (&new.argv, &new.variables)
        }
        _ => old == new,
    }
}

impl World {
    /// The existing container with the same name as container `ix` of `new`, unless it was removed.
    pub(in crate::sim) fn find_deployed(&self, new: &Spec, ix: ContainerIx) -> Option<ContainerIx> {
        let old = named(&self.spec, &new.container(ix)?.name)?;
        (!matches!(self.runtime(old).state, RuntimeState::Absent)).then_some(old)
    }

    /// Whether container `ix` of `new` differs from the existing container of the same name.
    pub(in crate::sim) fn is_outdated(&self, new: &Spec, ix: ContainerIx) -> bool {
        let Some(old_ix) = self.find_deployed(new, ix) else { return false };
        let (old, container) =
            (&self.spec.containers[usize::from(old_ix.0)], &new.containers[usize::from(ix.0)]);
        let inner_programs = |spec: &'_ Spec, ix| -> Vec<Program> {
            spec.containers
                .iter()
                .filter(|container| container.parent == Some(ix))
                .map(|container| container.program.clone())
                .collect()
        };
        let (before, after) = (inner_programs(&self.spec, old_ix), inner_programs(new, ix));
        let same_programs = is_same_program(&old.program, &container.program)
            && before.len() == after.len()
            && before.iter().zip(&after).all(|(old, new)| is_same_program(old, new));
        // Ports may have been added to a running container, for another server or by `--publish`.
        let same_network = match (namespace(&self.spec, old), namespace(new, container)) {
            (Some(old), Some(new)) => {
                let ips = |space: &Namespace| {
                    space.addresses.iter().map(|(_, ip)| *ip).collect::<Vec<_>>()
                };
                ips(old) == ips(new)
                    && new.published.iter().all(|port| old.published.contains(port))
            }
            _ => true,
        };
        let same_owner = owner_name(&self.spec, old) == owner_name(new, container);
        !(same_programs
            && same_network
            && same_owner
            && old.restart == container.restart
            && visible_variables(old).eq(visible_variables(container)))
    }

    /// Adds or redefines the `chosen` containers of `new`, and returns their indices in this world. Running containers
    /// are left unchanged.
    pub(in crate::sim) fn install(
        &mut self,
        new: &Spec,
        chosen: &[ContainerIx],
    ) -> Vec<ContainerIx> {
        let mut spec = Spec::clone(&self.spec);
        if spec.namespaces.len() == usize::from(self.network.host.0) {
            spec.namespaces.push(Namespace::host());
        }
        let is_idle =
            |ix: &ContainerIx| self.find_deployed(new, *ix).is_none_or(|old| !self.is_up(old));
        let mut defined: Vec<ContainerIx> = chosen.iter().copied().filter(is_idle).collect();
        let inner = (0..)
            .map(ContainerIx)
            .zip(&new.containers)
            .filter(|(_, container)| container.parent.is_some_and(|ix| defined.contains(&ix)));
        defined.extend(inner.map(|(ix, _)| ix).collect::<Vec<_>>());
        let targets: Vec<ContainerIx> =
            defined.iter().map(|&ix| reserve(&mut spec, new, ix)).collect();
        // Define namespace owners first, because the other containers refer to their namespaces.
        for is_owner_pass in [true, false] {
            for (&ix, &target) in defined.iter().zip(&targets) {
                let container = &new.containers[usize::from(ix.0)];
                if is_owner_pass
                    == (namespace(new, container).and_then(|space| space.owner) == Some(ix))
                {
                    define(&mut spec, new, container, target, self.network.host);
                }
            }
        }
        spec.host_addresses
            .extend(new.host_addresses.iter().filter(|ip| !self.spec.host_addresses.contains(ip)));
        self.replace_spec(spec);
        for target in targets {
            Arc::make_mut(&mut self.address_changes).remove(&target);
            let Some(server) = self.server(target).cloned() else { continue };
            if let Some(text) = server.nodes_conf.filter(|_| !self.runtime(target).has_lost_id) {
                self.disks
                    .entry(server.disk)
                    .or_insert(Disk { nodes_conf: Some(text.into()), ..Disk::default() });
            }
        }
        chosen.iter().filter_map(|ix| named(&self.spec, &new.container(*ix)?.name)).collect()
    }

    /// Replaces the world's spec with one that may have more containers and namespaces, and rebuilds the derived
    /// tables.
    pub(in crate::sim) fn replace_spec(&mut self, spec: Spec) {
        for ix in self.containers.len()..spec.containers.len() {
            let mut runtime = Runtime::new(Rng::new(self.seed, CONTAINERS_STREAM + ix as u64));
            // Treat it like a removed container, so that it is created and started individually.
            runtime.reset();
            self.containers.push(runtime);
        }
        self.network
            .namespaces
            .resize(spec.namespaces.len() + 1, NamespaceState { generation: 0, up: false });
        (self.network.address_index, self.network.servers_by_port) =
            (Arc::new(build_address_index(&spec)), Arc::new(servers_by_port(&spec)));
        self.spec = Arc::new(spec);
        self.availability_revision += 1;
        self.spec_revision += 1;
    }

    /// A counter that increases whenever a script or an address change alters the spec.
    pub fn spec_revision(&self) -> u64 {
        self.spec_revision
    }
}

/// Finds the index in `spec` for container `ix` of `new`: that of the container with the same name, or a new one.
fn reserve(spec: &mut Spec, new: &Spec, ix: ContainerIx) -> ContainerIx {
    let container = &new.containers[usize::from(ix.0)];
    if let Some(existing) = named(spec, &container.name) {
        // Detach its additional programs. They are redefined if the new spec still has them.
        for inner in spec.containers.iter_mut().filter(|inner| inner.parent == Some(existing)) {
            inner.parent = None;
        }
        let old = &mut spec.containers[usize::from(existing.0)];
        if is_server(old) == is_server(container) {
            return existing;
        }
        old.name += ":replaced";
        old.service += ":replaced";
    }
    let namespace = NamespaceIx(u16::MAX);
    spec.containers.push(Container { namespace, ..container.clone() });
    ContainerIx(spec.containers.len() as u16 - 1)
}

/// Stores the container `source` of `new` at index `target` in `spec`, translating its indices to those of `spec`.
fn define(spec: &mut Spec, new: &Spec, source: &Container, target: ContainerIx, host: NamespaceIx) {
    let translate = |spec: &Spec, ix: ContainerIx| named(spec, &new.container(ix)?.name);
    let owner = namespace(new, source).and_then(|space| translate(spec, space.owner?));
    let namespace_ix = match (owner, namespace(new, source)) {
        (Some(owner), Some(space)) if owner == target => define_namespace(spec, new, space, target),
        (Some(owner), _) => spec.containers[usize::from(owner.0)].namespace,
        (None, _) => host,
    };
    let depends_on = source
        .depends_on
        .iter()
        .filter_map(|it| Some(Dependency { container: translate(spec, it.container)?, ..*it }))
        .collect();
    let parent = source.parent.and_then(|ix| translate(spec, ix));
    let mut container = Container {
        namespace: namespace_ix,
        depends_on,
        parent,
        starts_stopped: false,
        ..source.clone()
    };
    if let Program::Server(server) = &mut container.program {
        let is_taken =
            |id| spec.servers().any(|(ix, other)| ix != target && other.node_id == Some(id));
        server.node_id = server.node_id.filter(|id| !is_taken(*id));
    }
    spec.containers[usize::from(target.0)] = container;
}

fn define_namespace(
    spec: &mut Spec,
    new: &Spec,
    space: &Namespace,
    owner: ContainerIx,
) -> NamespaceIx {
    let mut network = |ix: NetworkIx| {
        let new_network = &new.networks[usize::from(ix.0)];
        let index = spec
            .networks
            .iter()
            .position(|other| other.name == new_network.name)
            .unwrap_or(spec.networks.len());
        match spec.networks.get_mut(index) {
            Some(old) => old.clone_from(new_network),
            None => spec.networks.push(new_network.clone()),
        }
        NetworkIx(index as u16)
    };
    let addresses = space.addresses.iter().map(|&(ix, ip)| (network(ix), ip)).collect();
    let dynamic_networks = space.dynamic_networks.iter().map(|&ix| network(ix)).collect();
    let space = Namespace { owner: Some(owner), addresses, dynamic_networks, ..space.clone() };
    let index = spec
        .namespaces
        .iter()
        .position(|old| old.owner == Some(owner))
        .unwrap_or(spec.namespaces.len());
    match spec.namespaces.get_mut(index) {
        Some(old) => *old = space,
        None => spec.namespaces.push(space),
    }
    NamespaceIx(index as u16)
}
