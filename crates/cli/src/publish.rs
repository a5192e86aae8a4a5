//! Assigns host ports to simulated servers that publish none, so that real clients can reach them.

use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Namespace, NamespaceIx, Program, Publish, Server};
use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};

/// Gives a port of the host to each server that publishes none: its own, or the next one that is free.
pub(crate) fn publish(spec: &mut Spec) {
    let mut taken: BTreeSet<u16> = spec.namespaces.iter().flat_map(published_ports).collect();
    let host_namespace = spec.namespaces.iter().position(|namespace| namespace.owner.is_none());
    taken.extend(
        host_namespace
            .iter()
            .flat_map(|&ix| servers_in(spec, NamespaceIx(ix as u16)))
            .flat_map(|server| [server.config.port, server.config.bus_port()]),
    );
    for ix in 0..spec.namespaces.len() {
        let servers = servers_in(spec, NamespaceIx(ix as u16));
        let ports: Vec<u16> = servers.map(|server| server.config.port).collect();
        let namespace = &mut spec.namespaces[ix];
        for container_port in ports {
            if namespace.addresses.is_empty() || !ports_to(namespace, container_port).is_empty() {
                continue;
            }
            let free = (container_port..u16::MAX).find(|port| !taken.contains(port));
            let Some(host_port) = free else { continue };
            taken.insert(host_port);
            let host_ip = Ipv4Addr::UNSPECIFIED;
            namespace.published.push(Publish { host_ip, host_port, container_port });
        }
    }
}

/// The servers of the host that listen only on a loopback address such as 127.0.5.2, where several can have the same
/// port. Each gets its own port of this process, or the next one that is free; the second value is its address.
pub(crate) fn loopback_ports(spec: &Spec) -> BTreeMap<ContainerIx, (u16, SocketAddrV4)> {
    let mut taken: BTreeSet<u16> = spec.namespaces.iter().flat_map(published_ports).collect();
    let mut bound = Vec::new();
    for (ix, container) in (0..).map(ContainerIx).zip(&spec.containers) {
        let namespace = &spec.namespaces[usize::from(container.namespace.0)];
        let (Program::Server(server), None) = (&container.program, namespace.owner) else {
            continue;
        };
        match server.config.bind[..] {
            [IpAddr::V4(ip)] if ip.is_loopback() && ip != Ipv4Addr::LOCALHOST => {
                bound.push((ix, SocketAddrV4::new(ip, server.config.port)));
            }
            _ => _ = taken.insert(server.config.port),
        }
    }
    let assign = |(ix, address): (ContainerIx, SocketAddrV4)| {
        Some((ix, ((address.port()..=u16::MAX).find(|port| taken.insert(*port))?, address)))
    };
    bound.into_iter().filter_map(assign).collect()
}

fn published_ports(namespace: &Namespace) -> impl Iterator<Item = u16> {
    namespace.published.iter().map(|publish| publish.host_port)
}

pub(crate) fn servers_in(spec: &Spec, ix: NamespaceIx) -> impl Iterator<Item = &Server> {
    spec.containers.iter().filter(move |container| container.namespace == ix).filter_map(|c| {
        match &c.program {
            Program::Server(server) => Some(&**server),
            Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => None,
        }
    })
}

/// The host ports and addresses that lead to `port` in a network namespace. In the host's own namespace, that is the
/// port itself.
pub(crate) fn ports_to(namespace: &Namespace, port: u16) -> Vec<(u16, Ipv4Addr)> {
    if namespace.owner.is_none() {
        return vec![(port, Ipv4Addr::LOCALHOST)];
    }
    let published = namespace.published.iter().filter(|publish| publish.container_port == port);
    published.map(|publish| (publish.host_port, Ipv4Addr::LOCALHOST)).collect()
}
