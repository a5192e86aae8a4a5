//! Connects a starting container to its network: brings up its own namespace, or joins another container's.
//!
//! Docker assigns addresses and host ports at container start. If two containers want the same one, the first gets it
//! and the second stays down until it is started again. A container without a fixed address gets the one in the spec at
//! its first start. On a restart it gets the lowest free one, which another container may have had before.
//!
//! Not simulated: the arbitrary order in which one `docker compose up` starts containers.

use crate::sim::World;
use crate::sim::entry::ContainerEvent;
use slotlab_common::model::spec::{ContainerIx, Namespace, NetworkIx, Publish};
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::sync::Arc;

impl World {
    /// Attaches a container to its network. On failure, returns the lifecycle event that gives the reason.
    pub(in crate::sim) fn join_network(&mut self, ix: ContainerIx) -> Result<(), ContainerEvent> {
        let namespace = usize::from(self.spec.containers[usize::from(ix.0)].namespace.0);
        if self.namespace_owner(ix) == Some(ix) {
            if self.procedure().is_some() {
                self.check_address_order(ix);
            }
            self.assign_dynamic_addresses(ix, namespace);
            self.check_free(namespace)?;
            self.network.namespaces[namespace].up = true;
        }
        let state = self.network.namespaces[namespace];
        self.runtime_mut(ix).generation = state.generation;
        if state.up { Ok(()) } else { Err(ContainerEvent::NoNetworkToJoin) }
    }

    /// Assigns the namespace's dynamic IP addresses. In Docker: `getAddress` (libnetwork's IPAM).
    fn assign_dynamic_addresses(&mut self, ix: ContainerIx, namespace: usize) {
        let declared = &self.spec.namespaces[namespace];
        if declared.dynamic_networks.is_empty() {
            return;
        }
        let mut addresses = declared.addresses.clone();
        for (net, ip) in
            addresses.iter_mut().filter(|(net, _)| declared.dynamic_networks.contains(net))
        {
            let Some(network) = self.spec.networks.get(usize::from(net.0)) else { continue };
            let taken = self.used_addresses_in(*net, namespace);
            if !self.runtime(ix).has_run() && !taken.contains(ip) {
                continue;
            }
            let candidates = (network.gateway.to_bits() + 1..).map(Ipv4Addr::from_bits);
            // Gaps below a pinned address belong to containers that the transcript does not show.
            let is_gap = |it: &Ipv4Addr| {
                self.pins.is_some() && *it < *ip && !self.network.address_index.contains_key(it)
            };
            *ip = candidates
                .take(taken.len() + 1)
                .find(|it| !taken.contains(it) && !is_gap(it))
                .unwrap_or(*ip);
        }
        if addresses != declared.addresses {
            Arc::make_mut(&mut self.spec).namespaces[namespace].addresses = addresses;
        }
    }

    /// The addresses of a network that others have, or will have once they start for the first time.
    fn used_addresses_in(&self, net: NetworkIx, namespace: usize) -> BTreeSet<Ipv4Addr> {
        let others = self.spec.namespaces.iter().enumerate().filter(|(ix, _)| *ix != namespace);
        let holds_addresses = |(ix, other): &(usize, &Namespace)| {
            self.network.namespaces[*ix].up
                || other.owner.is_some_and(|owner| !self.runtime(owner).has_run())
        };
        let held = others.filter(holds_addresses).flat_map(|(_, other)| &other.addresses);
        held.filter(|(network, _)| *network == net).map(|(_, ip)| *ip).gather()
    }

    /// Checks that no running namespace uses this namespace's addresses or published ports.
    fn check_free(&self, namespace: usize) -> Result<(), ContainerEvent> {
        let wanted = &self.spec.namespaces[namespace];
        let is_up = |ix: usize| ix != namespace && self.network.namespaces[ix].up;
        let others = self.spec.namespaces.iter().enumerate().filter(|(ix, _)| is_up(*ix));
        for (_, other) in others {
            if wanted.addresses.iter().any(|address| other.addresses.contains(address)) {
                return Err(ContainerEvent::AddressInUse);
            }
            if let Some(port) = conflicting_port(wanted, other) {
                return Err(ContainerEvent::PortAllocated { port });
            }
        }
        Ok(())
    }
}

/// A port of the host that both publish.
fn conflicting_port(one: &Namespace, other: &Namespace) -> Option<u16> {
    let clash = |a: &Publish, b: &Publish| {
        let has_wildcard = a.host_ip.is_unspecified() || b.host_ip.is_unspecified();
        a.host_port == b.host_port && (has_wildcard || a.host_ip == b.host_ip)
    };
    let is_taken = |a: &&Publish| other.published.iter().any(|b| clash(a, b));
    one.published.iter().find(is_taken).map(|publish| publish.host_port)
}
