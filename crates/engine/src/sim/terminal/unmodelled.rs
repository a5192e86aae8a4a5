//! Detects steps of a procedure (a whole script run on the host) that have one result in the simulation but may have
//! another on a real machine.

use crate::sim::{ContainerState, World};
use slotlab_common::model::spec::{ContainerIx, Namespace};

/// A step whose real effect may differ from the simulated one. The procedure continues past it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unmodelled {
    /// The first server may get the address that the second had.
    AddressOrder(ContainerIx, ContainerIx),
    /// A key of a Compose service has changed, such as `mem_limit`.
    ServiceKey(String),
    /// A file was written or removed at this path, where no simulated server notices that.
    File(String),
}

impl World {
    /// Checks whether a container that joins its network could take another node's address. In the simulation a new
    /// container gets the address in the spec, and containers that start together do so in one random order; Docker
    /// guarantees neither.
    #[inline(never)]
    pub(in crate::sim) fn check_address_order(&mut self, ix: ContainerIx) {
        let nodes = || self.spec.servers().filter_map(|(node, _)| self.dynamic_address(node));
        let Some((node, own_space)) = nodes().find(|it| it.1.owner == Some(ix)) else { return };
        let is_new = |ix| !self.runtime(ix).has_run();
        let competes = |other: ContainerIx| {
            other != ix
                && !self.runtime(other).is_up()
                && (is_new(ix) || is_new(other) || self.state(other) == ContainerState::Starting)
        };
        let Some((other, _)) = nodes().find(|(other, space)| {
            self.runtime(*other).node_id.is_some()
                && space.owner.is_some_and(competes)
                && space.dynamic_networks.iter().any(|it| own_space.dynamic_networks.contains(it))
        }) else {
            return;
        };
        self.note_unmodelled(Unmodelled::AddressOrder(node, other));
    }

    /// A cluster node with its network, if its peers know it by an address that Docker chooses.
    fn dynamic_address(&self, ix: ContainerIx) -> Option<(ContainerIx, &Namespace)> {
        let container = self.spec.container(ix).filter(|it| it.listed_address().is_none())?;
        let space = self.spec.namespaces.get(usize::from(container.namespace.0))?;
        let config = &self.server(ix)?.config;
        let is_own = |ip: &String| space.addresses.iter().any(|it| it.1.to_string() == *ip);
        (config.cluster_enabled
            && !space.dynamic_networks.is_empty()
            && config.announce_ip.as_ref().is_none_or(is_own))
        .then_some((ix, space))
    }
}
