//! Guesses which containers run on the same machine, for labs that were saved without `hosts` in their `lab.json`.
//!
//! Compose knows only one host. But containers that share a network namespace always share a machine, and a lab that
//! imitates several hosts gives each its own /24 subnet (10.10.1.11, 10.10.1.12, 10.10.2.11), as is common with racks.
//! If all addresses are in one such subnet, each container represents a separate machine.

use crate::model::Spec;
use crate::model::spec::ContainerIx;
use crate::primitives::order::Gather;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

impl Spec {
    /// The servers presumed to run on the same machine as `ix`, including `ix` if it is a server.
    ///
    /// These are the servers in its network namespace. If the servers' addresses span several /24
    /// subnets, those in its subnet count too.
    pub fn machine_of(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        let subnets: BTreeSet<[u8; 3]> =
            self.servers().filter_map(|(ix, _)| Some(subnet_24(self.address_of(ix)?))).gather();
        let by_subnet = 1 < subnets.len();
        let namespace_of =
            |ix: ContainerIx| self.container(ix).map(|container| container.namespace);
        let subnet = self.address_of(ix).map(subnet_24);
        let is_colocated = |other: &ContainerIx| {
            namespace_of(*other) == namespace_of(ix)
                || by_subnet && subnet.is_some() && self.address_of(*other).map(subnet_24) == subnet
        };
        self.servers().map(|(ix, _)| ix).filter(is_colocated).collect()
    }

    /// A container's IP address on its first network; `None` if it is on no bridge network.
    pub fn address_of(&self, ix: ContainerIx) -> Option<Ipv4Addr> {
        let namespace_ix = self.container(ix)?.namespace;
        self.namespaces.get(usize::from(namespace_ix.0))?.addresses.first().map(|(_, ip)| *ip)
    }
}

/// The first three octets of an address, which identify its /24 subnet.
fn subnet_24(ip: Ipv4Addr) -> [u8; 3] {
    let [a, b, c, _] = ip.octets();
    [a, b, c]
}
