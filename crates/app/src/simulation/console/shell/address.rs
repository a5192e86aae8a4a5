//! Resolves addresses: the address of a server, and the server behind an address.
//!
//! The results depend only on the project's spec, not on whether a server is running.

use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Namespace, NamespaceIx, Program};
use slotlab_engine::sim::Place;
use std::net::Ipv4Addr;

pub(crate) const LOCAL_HOSTS: [&str; 3] = ["localhost", "127.0.0.1", "0.0.0.0"];

/// The port of a container's server.
pub fn port(spec: &Spec, ix: ContainerIx) -> Option<u16> {
    match &spec.container(ix)?.program {
        Program::Server(server) => Some(server.config.port),
        Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => None,
    }
}

/// A server's address in its own network; loopback if it has no other.
pub fn internal_address(spec: &Spec, ix: ContainerIx) -> Option<(Ipv4Addr, u16)> {
    let bound = match &spec.container(ix)?.program {
        Program::Server(server) if spec.networks.is_empty() => server.config.bind.first(),
        _ => None,
    };
    let bound = bound.and_then(|ip| match ip {
        std::net::IpAddr::V4(ip) => Some(*ip),
        std::net::IpAddr::V6(_) => None,
    });
    let own = namespace(spec, ix)?.addresses.first().map(|(_, ip)| *ip);
    let ip = bound.or(own).unwrap_or(Ipv4Addr::LOCALHOST);
    Some((ip, port(spec, ix).unwrap_or_default()))
}

/// The port of the host that leads to a server, if one does.
pub fn published_port(spec: &Spec, ix: ContainerIx) -> Option<u16> {
    let port = port(spec, ix)?;
    let forwards = &namespace(spec, ix)?.published;
    forwards.iter().find(|own| own.container_port == port).map(|own| own.host_port)
}

/// The server that a client in `from` reaches with this host (an IP address or a name) and port.
pub fn server_at(spec: &Spec, from: Place, host: &str, port: u16) -> Option<ContainerIx> {
    let here = match from {
        Place::Host => None,
        Place::Container(ix) => Some(spec.container(ix)?.namespace),
    };
    let near = LOCAL_HOSTS.contains(&host);
    let gateway = spec.networks.iter().any(|network| network.gateway.to_string() == host);
    let (there, port) = match here {
        Some(here) if near => (Some(here), port),
        None if near && !spec.networks.is_empty() => on_host(spec, port)?,
        _ if gateway => on_host(spec, port)?,
        _ => match spec.namespaces.iter().position(|own| matches_host(own, host)) {
            Some(n) => (Some(NamespaceIx(n as u16)), port),
            None => forwarded(spec, port).unwrap_or((None, port)),
        },
    };
    let mut servers = spec.servers().filter(|(ix, server)| {
        let lives = spec.container(*ix).map(|own| own.namespace);
        server.config.port == port && there.is_none_or(|there| lives == Some(there))
    });
    servers.next().map(|(ix, _)| ix)
}

/// Whether an address can mean the server that [`server_at`] has found, which goes by the port alone for an unknown
/// host. Such a host may be the user's machine, unless it is in a network of containers or `is_other_host` rules that out.
pub(crate) fn may_name(
    spec: &Spec,
    ix: ContainerIx,
    host: &str,
    port: u16,
    is_other_host: bool,
) -> bool {
    let Some(own) = namespace(spec, ix) else { return true };
    let is_container = host.parse::<Ipv4Addr>().is_ok_and(|ip| {
        spec.networks
            .iter()
            .any(|it| it.gateway != ip && it.gateway.octets()[..3] == ip.octets()[..3])
    });
    let is_on_host =
        own.owner.is_none() || spec.networks.is_empty() || forwarded(spec, port).is_some();
    let is_gateway = spec.networks.iter().any(|it| it.gateway.to_string() == host);
    let is_machine = is_gateway || !is_container && !is_other_host;
    LOCAL_HOSTS.contains(&host) || matches_host(own, host) || is_on_host && is_machine
}

/// The namespace and port that a port of the host leads to: in a container, or in the host's own network.
fn on_host(spec: &Spec, port: u16) -> Option<(Option<NamespaceIx>, u16)> {
    forwarded(spec, port).or_else(|| {
        let host = spec.namespaces.iter().position(|own| own.owner.is_none())?;
        Some((Some(NamespaceIx(host as u16)), port))
    })
}

fn forwarded(spec: &Spec, port: u16) -> Option<(Option<NamespaceIx>, u16)> {
    spec.namespaces.iter().enumerate().find_map(|(n, namespace)| {
        let to = namespace.published.iter().find(|own| own.host_port == port)?;
        Some((Some(NamespaceIx(n as u16)), to.container_port))
    })
}

fn matches_host(namespace: &Namespace, host: &str) -> bool {
    namespace.names.iter().any(|name| name == host)
        || namespace.addresses.iter().any(|(_, ip)| ip.to_string() == host)
}

fn namespace(spec: &Spec, ix: ContainerIx) -> Option<&Namespace> {
    spec.namespaces.get(usize::from(spec.container(ix)?.namespace.0))
}

/// The addresses at which all servers reach each other, as needed for `--cluster create`. They are loopback addresses
/// only where the servers share a network namespace.
pub(crate) fn cluster_addresses(spec: &Spec) -> Vec<String> {
    let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
    let homes = servers.iter().filter_map(|&ix| spec.container(ix)).map(|own| own.namespace);
    let homes: Vec<NamespaceIx> = homes.collect();
    let shared = homes.windows(2).all(|pair| pair[0] == pair[1]);
    let reached = servers.iter().all(|&ix| published_port(spec, ix) == port(spec, ix));
    let address = |&ix: &ContainerIx| {
        if shared && reached && !spec.networks.is_empty() {
            Some(format!("127.0.0.1:{}", port(spec, ix)?))
        } else {
            internal_address(spec, ix).map(|(ip, port)| format!("{ip}:{port}"))
        }
    };
    servers.iter().filter_map(address).collect()
}
