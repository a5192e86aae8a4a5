//! Predicts where a connection from a container ends up when all containers run: in another container, or at the host
//! (a network's gateway) and from there in the container that publishes the port.
//!
//! The running simulation routes the same way (`sim::route`). A test boots every project and compares the diagnostics
//! from here with what happens.

use super::PlannedContainer;
use super::launch::Launch;
use super::namespaces::Namespaces;
use slotlab_common::model::spec::{Namespace, NamespaceIx, Network};
use std::net::Ipv4Addr;

/// The network topology of a project, for resolving routes between its containers.
pub(super) struct Routes<'a> {
    pub(super) planned: &'a [PlannedContainer<'a>],
    pub(super) namespaces: &'a Namespaces,
    pub(super) networks: &'a [Network],
    /// The host's addresses outside the project's networks.
    pub(super) host: &'a [Ipv4Addr],
}

/// A port in a namespace.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct NamespacePort {
    pub(super) namespace: NamespaceIx,
    pub(super) port: u16,
}

impl Routes<'_> {
    /// The containers in the namespace of `endpoint` for which `port_of` returns its port.
    pub(super) fn servers(
        &self,
        endpoint: NamespacePort,
        port_of: fn(&PlannedContainer) -> Option<u16>,
    ) -> Vec<usize> {
        let is_listening = |ix: &usize| {
            self.namespaces.by_container[*ix] == endpoint.namespace
                && port_of(&self.planned[*ix]) == Some(endpoint.port)
        };
        (0..self.planned.len()).filter(is_listening).collect()
    }

    /// Whether the namespace has an unknown program, which might be a server.
    pub(super) fn has_unknown_program(&self, endpoint: NamespacePort) -> bool {
        let is_unknown = |(ix, it): (usize, &PlannedContainer)| {
            self.namespaces.by_container[ix] == endpoint.namespace
                && (it.has_unknown_program || it.launch == Launch::Other)
        };
        self.planned.iter().enumerate().any(is_unknown)
    }

    /// The destination of a connection from the container `from` to `host:port`; `None` if it is unreachable.
    pub(super) fn destination(&self, from: usize, host: &str, port: u16) -> Option<NamespacePort> {
        let here = self.namespaces.by_container[from];
        let origin = self.namespaces.of(from);
        let address = match host.parse::<Ipv4Addr>() {
            Ok(Ipv4Addr::UNSPECIFIED) => Ipv4Addr::LOCALHOST,
            Ok(address) => address,
            Err(_) if host == "localhost" => Ipv4Addr::LOCALHOST,
            Err(_) if host == "host.docker.internal" => self.gateways(origin).next()?,
            Err(_) => return self.resolve_name(origin, host, port),
        };
        let is_own_address = origin.addresses.iter().any(|&(_, ip)| ip == address);
        if origin.owner.is_some() && (address.is_loopback() || is_own_address) {
            return Some(NamespacePort { namespace: here, port });
        }
        let is_gateway = self.networks.iter().any(|network| network.gateway == address)
            || self.host.contains(&address);
        if address.is_loopback() || is_gateway {
            return self.resolve_host_port(address, port);
        }
        let has_address = |namespace: &Namespace| {
            namespace
                .addresses
                .iter()
                .any(|&(net, ip)| ip == address && self.can_reach(origin, net))
        };
        let namespace = self.namespaces.list.iter().position(has_address)?;
        Some(NamespacePort { namespace: NamespaceIx(namespace as u16), port })
    }

    fn gateways(&self, namespace: &Namespace) -> impl Iterator<Item = Ipv4Addr> {
        namespace.addresses.iter().map(|&(net, _)| self.networks[usize::from(net.0)].gateway)
    }

    /// Whether `origin` can reach the network. The host reaches every network, and a container only those that it joined.
    fn can_reach(&self, origin: &Namespace, net: slotlab_common::model::spec::NetworkIx) -> bool {
        origin.owner.is_none() || origin.addresses.iter().any(|&(joined, _)| joined == net)
    }

    fn resolve_name(&self, origin: &Namespace, name: &str, port: u16) -> Option<NamespacePort> {
        let has_name = |namespace: &Namespace| {
            namespace.names.iter().any(|known| known == name)
                && namespace.addresses.iter().any(|&(net, _)| self.can_reach(origin, net))
        };
        let namespace = self.namespaces.list.iter().position(has_name)?;
        Some(NamespacePort { namespace: NamespaceIx(namespace as u16), port })
    }

    /// Resolves a host port: a server on the host network comes first, then a container that publishes the port.
    fn resolve_host_port(&self, address: Ipv4Addr, port: u16) -> Option<NamespacePort> {
        let spaces = || self.namespaces.list.iter().enumerate();
        let endpoint = |ix: usize, port| NamespacePort { namespace: NamespaceIx(ix as u16), port };
        let host = spaces().find(|(_, namespace)| namespace.owner.is_none());
        let listens = |endpoint: &NamespacePort| {
            let client_port = |it: &PlannedContainer| it.server().map(|server| server.config.port);
            let bus_port_of =
                |it: &PlannedContainer| it.server().map(|server| server.config.bus_port());
            !self.servers(*endpoint, client_port).is_empty()
                || !self.servers(*endpoint, bus_port_of).is_empty()
        };
        if let Some(here) = host.map(|(ix, _)| endpoint(ix, port)).filter(listens) {
            return Some(here);
        }
        spaces().find_map(|(ix, namespace)| {
            let publish = namespace.published.iter().find(|publish| {
                let is_open = publish.host_ip.is_unspecified() || publish.host_ip == address;
                publish.host_port == port && is_open
            })?;
            Some(endpoint(ix, publish.container_port))
        })
    }
}
