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
    let bind_ip = match &spec.container(ix)?.program {
        Program::Server(server) if spec.networks.is_empty() => server.config.bind.first(),
        _ => None,
    };
    let bind_ip = bind_ip.and_then(|ip| match ip {
        std::net::IpAddr::V4(ip) => Some(*ip),
        std::net::IpAddr::V6(_) => None,
    });
    let network_ip = namespace(spec, ix)?.addresses.first().map(|(_, ip)| *ip);
    let ip = bind_ip.or(network_ip).unwrap_or(Ipv4Addr::LOCALHOST);
    Some((ip, port(spec, ix).unwrap_or_default()))
}

/// The port of the host that leads to a server, if one does.
pub fn published_port(spec: &Spec, ix: ContainerIx) -> Option<u16> {
    let port = port(spec, ix)?;
    let forwards = &namespace(spec, ix)?.published;
    forwards.iter().find(|mapping| mapping.container_port == port).map(|mapping| mapping.host_port)
}

/// The server that a client in `from` reaches with this host (an IP address or a name) and port.
pub fn server_at(spec: &Spec, from: Place, host: &str, port: u16) -> Option<ContainerIx> {
    let client_namespace = match from {
        Place::Host => None,
        Place::Container(ix) => Some(spec.container(ix)?.namespace),
    };
    let is_loopback = LOCAL_HOSTS.contains(&host);
    let is_gateway = spec.networks.iter().any(|network| network.gateway.to_string() == host);
    let (target_namespace, port) = match client_namespace {
        Some(client_namespace) if is_loopback => (Some(client_namespace), port),
        None if is_loopback && !spec.networks.is_empty() => on_host(spec, port)?,
        _ if is_gateway => on_host(spec, port)?,
        _ => match spec.namespaces.iter().position(|it| matches_host(it, host)) {
            Some(n) => (Some(NamespaceIx(n as u16)), port),
            None => forwarded(spec, port).unwrap_or((None, port)),
        },
    };
    let mut servers = spec.servers().filter(|(ix, server)| {
        let server_namespace = spec.container(*ix).map(|it| it.namespace);
        server.config.port == port
            && target_namespace
                .is_none_or(|target_namespace| server_namespace == Some(target_namespace))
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
    let Some(server_namespace) = namespace(spec, ix) else { return true };
    let is_container = host.parse::<Ipv4Addr>().is_ok_and(|ip| {
        spec.networks
            .iter()
            .any(|it| it.gateway != ip && it.gateway.octets()[..3] == ip.octets()[..3])
    });
    let is_on_host = server_namespace.owner.is_none()
        || spec.networks.is_empty()
        || forwarded(spec, port).is_some();
    let is_gateway = spec.networks.iter().any(|it| it.gateway.to_string() == host);
    let is_machine = is_gateway || !is_container && !is_other_host;
    LOCAL_HOSTS.contains(&host) || matches_host(server_namespace, host) || is_on_host && is_machine
}

/// The namespace and port that a port of the host leads to: in a container, or in the host's own network.
fn on_host(spec: &Spec, port: u16) -> Option<(Option<NamespaceIx>, u16)> {
    forwarded(spec, port).or_else(|| {
        let host = spec.namespaces.iter().position(|it| it.owner.is_none())?;
        Some((Some(NamespaceIx(host as u16)), port))
    })
}

/// The namespace and the container's port to which a published port of the host leads.
fn forwarded(spec: &Spec, port: u16) -> Option<(Option<NamespaceIx>, u16)> {
    spec.namespaces.iter().enumerate().find_map(|(n, namespace)| {
        let mapping = namespace.published.iter().find(|it| it.host_port == port)?;
        Some((Some(NamespaceIx(n as u16)), mapping.container_port))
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
    let namespaces = servers.iter().filter_map(|&ix| spec.container(ix)).map(|it| it.namespace);
    let namespaces: Vec<NamespaceIx> = namespaces.collect();
    let share_namespace = namespaces.windows(2).all(|pair| pair[0] == pair[1]);
    let are_published = servers.iter().all(|&ix| published_port(spec, ix) == port(spec, ix));
    let address = |&ix: &ContainerIx| {
        if share_namespace && are_published && !spec.networks.is_empty() {
            Some(format!("127.0.0.1:{}", port(spec, ix)?))
        } else {
            internal_address(spec, ix).map(|(ip, port)| format!("{ip}:{port}"))
        }
    };
    servers.iter().filter_map(address).collect()
}
