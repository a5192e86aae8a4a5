//! IP routing and name resolution: finds where a connection attempt from a given network namespace goes.
//!
//! It changes no state. It models Docker's bridge networks: containers on one network reach each other, the host
//! reaches all of them, and published ports are forwarded, in which case the peer sees the gateway's address.

use crate::node::io::Port;
use crate::sim::World;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Namespace, NamespaceIx, Network, NetworkIx};
use std::net::Ipv4Addr;
use std::net::SocketAddrV4;

/// A network namespace, in one particular generation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) struct NamespaceRef {
    pub(in crate::sim) namespace: NamespaceIx,
    pub(in crate::sim) generation: u32,
}

/// Where a connection attempt goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum NetworkRoute {
    /// It reaches `address` in `namespace`. The opener's address is `local`, and the acceptor sees it
    /// as `peer_ip`.
    Reachable {
        namespace: NamespaceRef,
        address: SocketAddrV4,
        local: Ipv4Addr,
        peer_ip: Ipv4Addr,
        crosses_namespaces: bool,
    },
    /// There is no route, so it fails immediately.
    NoRoute,
    /// No host has the address, so it fails after a delay.
    Unreachable,
    /// The packets are silently dropped, so it times out.
    Dropped,
}

impl World {
    pub(in crate::sim) fn namespace_ref(&self, place: Place) -> NamespaceRef {
        match place {
            Place::Host => NamespaceRef { namespace: self.network.host, generation: 0 },
            Place::Container(ix) => {
                let namespace = self.spec.containers[usize::from(ix.0)].namespace;
                let generation = self.containers[usize::from(ix.0)].generation;
                NamespaceRef { namespace, generation }
            }
        }
    }

    /// Routes a connection from `here` to `to`. `source` is the address that the opener binds to, if any.
    pub(in crate::sim) fn route(
        &self,
        here: NamespaceRef,
        source: Option<Ipv4Addr>,
        to: SocketAddrV4,
    ) -> NetworkRoute {
        if to.ip().is_broadcast() {
            return NetworkRoute::NoRoute;
        }
        let own_namespace = self.namespace(here.namespace);
        let stays_inside = |default_ip: Ipv4Addr| {
            let local = source.unwrap_or(default_ip);
            NetworkRoute::Reachable {
                namespace: here,
                address: to,
                local,
                peer_ip: local,
                crosses_namespaces: false,
            }
        };
        if to.ip().is_loopback() || to.ip().is_unspecified() {
            return match self.published_on_host(here, to) {
                Some(forwarded) => forwarded,
                None => stays_inside(Ipv4Addr::LOCALHOST),
            };
        }
        if self.spec.networks.is_empty() {
            return stays_inside(*to.ip());
        }
        if !self.is_connected(here) {
            return NetworkRoute::NoRoute;
        }
        if own_namespace.is_some_and(|ns| ns.addresses.iter().any(|(_, ip)| ip == to.ip())) {
            return stays_inside(*to.ip());
        }
        if here.namespace == self.network.host {
            self.route_from_host(to)
        } else {
            self.route_from_bridge(here, to)
        }
    }

    fn namespace(&self, ix: NamespaceIx) -> Option<&Namespace> {
        self.spec.namespaces.get(usize::from(ix.0))
    }

    /// Whether this generation of the namespace is still up.
    pub(in crate::sim) fn is_connected(&self, here: NamespaceRef) -> bool {
        let state = self.network.namespace(here.namespace);
        state.up && state.generation == here.generation
    }

    fn route_from_host(&self, to: SocketAddrV4) -> NetworkRoute {
        let host = NamespaceRef { namespace: self.network.host, generation: 0 };
        if self.is_host(*to.ip()) {
            if let Some(forwarded) = self.published_on_host(host, to) {
                return forwarded;
            }
            let local = *to.ip();
            return NetworkRoute::Reachable {
                namespace: host,
                address: to,
                local,
                peer_ip: local,
                crosses_namespaces: false,
            };
        }
        match self.owner_of(*to.ip()) {
            Some((ix, gateway)) => self.route_to_namespace(ix, to, gateway, gateway),
            None if self.in_any_subnet(*to.ip()) => NetworkRoute::Unreachable,
            None => NetworkRoute::Dropped,
        }
    }

    fn route_from_bridge(&self, here: NamespaceRef, to: SocketAddrV4) -> NetworkRoute {
        let addresses =
            self.namespace(here.namespace).map(|ns| ns.addresses.as_slice()).unwrap_or(&[]);
        for &(net, own_ip) in addresses {
            let network = &self.spec.networks[usize::from(net.0)];
            if network.gateway == *to.ip() {
                return self.route_to_host(to, own_ip);
            }
            if !has_address(network, *to.ip()) {
                continue;
            }
            return match self.namespace_with_ip(*to.ip(), Some(net)) {
                Some(holder) => self.route_to_namespace(holder, to, own_ip, own_ip),
                None => NetworkRoute::Unreachable,
            };
        }
        if self.is_host(*to.ip()) {
            addresses
                .first()
                .map_or(NetworkRoute::NoRoute, |&(_, own_ip)| self.route_to_host(to, own_ip))
        } else {
            NetworkRoute::Dropped
        }
    }

    /// Routes from a container to an address of the host: to a published port, or else to the host itself.
    fn route_to_host(&self, to: SocketAddrV4, own_ip: Ipv4Addr) -> NetworkRoute {
        let host = NamespaceRef { namespace: self.network.host, generation: 0 };
        match self.published_on_host(host, to) {
            Some(NetworkRoute::Reachable { namespace, address, peer_ip, .. }) => {
                NetworkRoute::Reachable {
                    namespace,
                    address,
                    local: own_ip,
                    peer_ip,
                    crosses_namespaces: true,
                }
            }
            _ => NetworkRoute::Reachable {
                namespace: host,
                address: to,
                local: own_ip,
                peer_ip: own_ip,
                crosses_namespaces: true,
            },
        }
    }

    /// Whether an address is one of the host's own.
    fn is_host(&self, ip: Ipv4Addr) -> bool {
        self.spec.host_addresses.contains(&ip)
            || self.spec.networks.iter().any(|network| network.gateway == ip)
            || self
                .article_host()
                .is_some_and(|it| it.address == Some(ip) && !self.in_any_subnet(ip))
    }

    fn route_to_namespace(
        &self,
        ix: NamespaceIx,
        address: SocketAddrV4,
        local: Ipv4Addr,
        peer_ip: Ipv4Addr,
    ) -> NetworkRoute {
        let state = self.network.namespace(ix);
        let namespace = NamespaceRef { namespace: ix, generation: state.generation };
        if state.up {
            NetworkRoute::Reachable { namespace, address, local, peer_ip, crosses_namespaces: true }
        } else {
            NetworkRoute::Unreachable
        }
    }

    /// Routes a connection from the host to one of its own addresses through a published port, if one matches.
    fn published_on_host(&self, here: NamespaceRef, to: SocketAddrV4) -> Option<NetworkRoute> {
        if here.namespace != self.network.host || self.listener(here, to).is_some() {
            return None;
        }
        for (ix, namespace) in self.spec.namespaces.iter().enumerate() {
            let forwards = |p: &&slotlab_common::model::spec::Publish| {
                p.host_port == to.port() && (p.host_ip.is_unspecified() || p.host_ip == *to.ip())
            };
            let Some(publish) = namespace.published.iter().find(forwards) else { continue };
            let Some(&(net, ip)) = namespace.addresses.first() else { continue };
            let gateway = self.spec.networks[usize::from(net.0)].gateway;
            let at = SocketAddrV4::new(ip, publish.container_port);
            if self.network.namespaces[ix].up {
                return Some(self.route_to_namespace(NamespaceIx(ix as u16), at, gateway, gateway));
            }
        }
        None
    }

    /// The namespace that has `ip`, and the gateway of that address's network.
    fn owner_of(&self, ip: Ipv4Addr) -> Option<(NamespaceIx, Ipv4Addr)> {
        let holder = self.namespace_with_ip(ip, None)?;
        let addresses = &self.spec.namespaces[usize::from(holder.0)].addresses;
        let &(net, _) = addresses.iter().find(|(_, it)| *it == ip)?;
        Some((holder, self.spec.networks[usize::from(net.0)].gateway))
    }

    /// The namespace that has `ip`, in the given network or in any. If two are assigned the address, prefers the one
    /// that is up.
    fn namespace_with_ip(&self, ip: Ipv4Addr, network: Option<NetworkIx>) -> Option<NamespaceIx> {
        let holders = self.network.address_index.get(&ip)?.iter();
        let candidates = holders.filter(|(net, _)| network.is_none_or(|network| network == *net));
        let up = |ix: NamespaceIx| self.network.namespaces[usize::from(ix.0)].up;
        candidates.map(|&(_, ix)| ix).min_by_key(|&ix| !up(ix))
    }

    fn in_any_subnet(&self, ip: Ipv4Addr) -> bool {
        self.spec.networks.iter().any(|network| has_address(network, ip))
    }

    /// The server that listens on an address in a namespace, and which of its ports that is.
    pub(in crate::sim) fn listener(
        &self,
        namespace: NamespaceRef,
        at: SocketAddrV4,
    ) -> Option<(ContainerIx, Port)> {
        let socket = |ip| (namespace.namespace.0, namespace.generation, ip, at.port());
        let exact = self.network.listeners.get(&socket(*at.ip()));
        exact.or_else(|| self.network.listeners.get(&socket(Ipv4Addr::UNSPECIFIED))).copied()
    }

    /// Resolves a name to its first address, as a resolver in `place` would.
    pub(in crate::sim) fn resolve(&self, place: Place, name: &str) -> Option<Ipv4Addr> {
        self.resolve_all(place, name).first().copied()
    }

    /// Resolves a name to all its addresses. A scaled service has one for each running container.
    pub(in crate::sim) fn resolve_all(&self, place: Place, name: &str) -> Vec<Ipv4Addr> {
        if let Ok(ip) = name.parse() {
            return vec![ip];
        }
        if name == "localhost" {
            return vec![Ipv4Addr::LOCALHOST];
        }
        let here = self.namespace_ref(place);
        if here.namespace == self.network.host
            && let Some(ip) = self.resolve_listed(name)
        {
            return vec![ip];
        }
        let Some(own_namespace) =
            self.namespace(here.namespace).filter(|_| self.is_connected(here))
        else {
            return Vec::new();
        };
        if name == "host.docker.internal" {
            return own_namespace
                .addresses
                .iter()
                .take(1)
                .map(|(net, _)| self.spec.networks[usize::from(net.0)].gateway)
                .collect();
        }
        let address = |(ix, namespace): (usize, &Namespace)| {
            if !self.network.namespaces[ix].up || !namespace.names.iter().any(|n| n == name) {
                return None;
            }
            let is_shared = |(net, _): &&(_, _)| {
                own_namespace.addresses.iter().any(|(own_net, _)| own_net == net)
            };
            namespace.addresses.iter().find(is_shared).map(|(_, ip)| *ip)
        };
        self.spec.namespaces.iter().enumerate().filter_map(address).collect()
    }

    /// The names in a pasted listing come from the user's DNS, so the host resolves them too.
    fn resolve_listed(&self, name: &str) -> Option<Ipv4Addr> {
        let listed = self.spec.containers.iter().filter(|it| it.listed_address().is_some());
        let mut namespaces = listed.filter_map(|it| self.namespace(it.namespace));
        let matching = namespaces.find(|it| it.names.iter().any(|it| it == name))?;
        matching.addresses.first().map(|(_, ip)| *ip)
    }

    /// Resolves a name to all its addresses, separated by spaces for use in a shell.
    pub(in crate::sim) fn resolve_for_shell(&self, place: Place, name: &str) -> Option<String> {
        let all: Vec<String> =
            self.resolve_all(place, name).iter().map(Ipv4Addr::to_string).collect();
        (!all.is_empty()).then(|| all.join(" "))
    }
}

/// Whether an address belongs to a network.
fn has_address(network: &Network, ip: Ipv4Addr) -> bool {
    let mask = u32::MAX.checked_shl(32 - u32::from(network.prefix.min(32))).unwrap_or(0);
    (network.subnet.to_bits() ^ ip.to_bits()) & mask == 0
}
