//! Checks the built servers for common mistakes, such as shared networks, unpublished ports, shared files and missing
//! persistence.

use super::namespaces::Namespaces;
use super::{PlannedContainer, server::BuiltServer};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::model::ports::PublishedPort;
use slotlab_common::model::config::EndpointType;
use slotlab_common::model::spec::{Namespace, Restart};
use slotlab_common::primitives::Millis;
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};

/// Below this node timeout, load on the machine is enough to make nodes suspect each other.
const LOW_TIMEOUT: Millis = Millis(500);
/// Above this node timeout, a failover takes too long to be useful.
const HIGH_TIMEOUT: Millis = Millis(60_000);

/// A container that runs a server.
struct ServerContainer<'a> {
    ix: usize,
    container: &'a PlannedContainer<'a>,
    built: &'a BuiltServer,
}

/// Checks each server by itself and against the others.
pub(super) fn check(
    planned: &[PlannedContainer],
    namespaces: &Namespaces,
    diagnostics: &mut Diagnostics,
) {
    let servers: Vec<ServerContainer> = planned
        .iter()
        .enumerate()
        .filter_map(|(ix, container)| {
            Some(ServerContainer { ix, container, built: container.server.as_ref()? })
        })
        .collect();
    shared_namespaces(planned, namespaces, &servers, diagnostics);
    check_port_conflicts(namespaces, &servers, diagnostics);
    check_host_port_conflicts(planned, namespaces, diagnostics);
    for server in &servers {
        check_config(server, &servers, namespaces, diagnostics);
        check_bind(server, namespaces, diagnostics);
        check_published_ports(server, &servers, namespaces, diagnostics);
    }
    check_shared_resources(&servers, diagnostics);
    ports_unused(planned, namespaces, &servers, diagnostics);
}

/// Reports servers that share one container's network namespace. They all lose their network when it stops.
fn shared_namespaces(
    planned: &[PlannedContainer],
    namespaces: &Namespaces,
    servers: &[ServerContainer],
    diagnostics: &mut Diagnostics,
) {
    for (namespace_ix, namespace) in namespaces.list.iter().enumerate() {
        let Some(owner) = namespace.owner.map(|ix| &planned[usize::from(ix.0)]) else { continue };
        let server_count = servers
            .iter()
            .filter(|s| usize::from(namespaces.by_container[s.ix].0) == namespace_ix)
            .count();
        // One of several containers that only hold an address is a deliberate stand-in for a host.
        let is_server =
            servers.iter().any(|s| namespace.owner.is_some_and(|ix| usize::from(ix.0) == s.ix));
        if 1 < server_count && (is_server || server_count == servers.len()) {
            let args = [("container", owner.name.clone()), ("count", server_count.to_string())];
            diagnostics.add(&owner.service.at, DiagnosticCode::SharedNamespace, args);
        }
    }
}

/// Reports two servers that listen on the same port in one namespace.
fn check_port_conflicts(
    namespaces: &Namespaces,
    servers: &[ServerContainer],
    diagnostics: &mut Diagnostics,
) {
    let mut taken: BTreeMap<(u16, u16, Vec<IpAddr>), &str> = BTreeMap::new();
    for ServerContainer { ix, container, built } in servers {
        let config = &built.server.config;
        let bus = config.cluster_enabled.then(|| config.bus_port());
        for port in std::iter::once(config.port).chain(bus).filter(|_| config.port != 0) {
            let key = (namespaces.by_container[*ix].0, port, config.bind.clone());
            if let Some(first) = taken.insert(key, &container.name) {
                let args = [("port", port.to_string()), ("first", first.to_owned())];
                diagnostics.add(built.place("port"), DiagnosticCode::PortTwice, args);
            }
        }
    }
}

/// Reports a host port that is published twice. Docker forwards it to only one container.
fn check_host_port_conflicts(
    planned: &[PlannedContainer],
    namespaces: &Namespaces,
    diagnostics: &mut Diagnostics,
) {
    let mut taken: BTreeMap<(u16, Ipv4Addr), &PublishedPort> = BTreeMap::new();
    for (ix, it) in planned.iter().enumerate() {
        if namespaces.of(ix).owner.map(|owner| usize::from(owner.0)) != Some(ix) {
            continue;
        }
        let ports = it.service.ports.iter().zip(&namespaces.of(ix).published);
        for (port, publish) in ports.filter(|(port, _)| port.publish.host_port != 0) {
            let key = (publish.host_port, publish.host_ip);
            if let Some(first) = taken.insert(key, port) {
                let line = first.at.line.to_string();
                let args = [("port", key.0.to_string()), ("first", line)];
                diagnostics.add(&port.at, DiagnosticCode::HostPortTwice, args);
            }
        }
    }
}

/// Reports a published port that no server in the container listens on.
fn ports_unused(
    planned: &[PlannedContainer],
    namespaces: &Namespaces,
    servers: &[ServerContainer],
    diagnostics: &mut Diagnostics,
) {
    for (ix, it) in planned.iter().enumerate().filter(|(_, it)| it.parent_container.is_none()) {
        let shares_namespace = |server: &&ServerContainer| {
            namespaces.by_container[server.ix] == namespaces.by_container[ix]
        };
        let has_known_server =
            servers.iter().any(|server| server.ix == ix && !server.built.lacks_config_file)
                && !it.has_unknown_program;
        for port in
            it.service.ports.iter().filter(|_| has_known_server && namespaces.has_own_network[ix])
        {
            let number = port.publish.container_port;
            let listens = |server: &ServerContainer| {
                let config = &server.built.server.config;
                [config.port, config.bus_port()].contains(&number)
            };
            if !servers.iter().filter(shares_namespace).any(listens) {
                let args = [("port", number.to_string()), ("service", it.service.name.clone())];
                diagnostics.add(&port.at, DiagnosticCode::PortUnused, args);
            }
        }
    }
}

/// Checks a single server's configuration.
fn check_config(
    server: &ServerContainer,
    servers: &[ServerContainer],
    namespaces: &Namespaces,
    diagnostics: &mut Diagnostics,
) {
    let ServerContainer { ix, container, built } = server;
    let config = &built.server.config;
    let timeout = config.cluster_node_timeout;
    let ms = || [("ms", timeout.0.to_string())];
    if !config.cluster_enabled && (built.server.config_error.is_some() || built.lacks_config_file) {
        return;
    }
    if !config.cluster_enabled {
        let service = [("service", container.service.name.clone())];
        return diagnostics.add(&built.at, DiagnosticCode::ClusterDisabled, service);
    }
    if timeout < LOW_TIMEOUT {
        diagnostics.add(built.place("cluster-node-timeout"), DiagnosticCode::NodeTimeoutLow, ms());
    }
    if HIGH_TIMEOUT < timeout {
        diagnostics.add(built.place("cluster-node-timeout"), DiagnosticCode::NodeTimeoutHigh, ms());
    }
    if config.get("replica-priority").is_some_and(|priority| priority != "100") {
        diagnostics.report(
            built.place("replica-priority"),
            DiagnosticCode::ReplicaPriority,
            Vec::new(),
        );
    }
    if !config.appendonly && !matches!(container.service.restart, Restart::No) {
        diagnostics.add(&container.service.restart_at, DiagnosticCode::EmptyMasterReturns, []);
    }
    let has_other_namespaces = servers
        .iter()
        .any(|other| namespaces.by_container[other.ix] != namespaces.by_container[*ix]);
    if has_other_namespaces
        && !config.bind.is_empty()
        && config.bind.iter().all(IpAddr::is_loopback)
    {
        let address = [("address", config.bind[0].to_string())];
        diagnostics.add(built.place("bind"), DiagnosticCode::BindLoopback, address);
    }
    if let Some(ip) =
        config.announce_ip.as_ref().filter(|ip| has_other_namespaces && is_loopback(ip))
    {
        let address = [("address", ip.to_string())];
        diagnostics.add_once(
            built.place("cluster-announce-ip"),
            DiagnosticCode::AnnounceLoopback,
            address,
        );
    }
    let protected_at = built.loaded.place("protected-mode");
    if let Some(at) = protected_at.filter(|_| has_other_namespaces && config.users()[0].nopass) {
        let is_protected = config.get("protected-mode").is_some_and(|text| text == "yes");
        if is_protected && config.bind.is_empty() {
            diagnostics.add(at, DiagnosticCode::ProtectedMode, []);
        }
    }
}

/// Reports a `bind` address that the container does not have. One that begins with `-` is optional.
fn check_bind(server: &ServerContainer, namespaces: &Namespaces, diagnostics: &mut Diagnostics) {
    let namespace = namespaces.of(server.ix);
    // On another machine, Docker may assign another address of the same range.
    let may_match = |assigned: Ipv4Addr, ip: Ipv4Addr| {
        assigned == ip
            || !namespace.dynamic_networks.is_empty() && assigned.octets()[0] == ip.octets()[0]
    };
    let is_foreign = |ip: &Ipv4Addr| {
        !ip.is_loopback()
            && !ip.is_unspecified()
            && !namespace.addresses.iter().any(|it| may_match(it.1, *ip))
    };
    let foreign =
        server.built.loaded.bind.split(' ').filter_map(|word| word.parse().ok()).find(is_foreign);
    if let Some(ip) =
        foreign.filter(|_| namespace.owner.is_some() && !namespace.addresses.is_empty())
    {
        diagnostics.report(
            server.built.place("bind"),
            DiagnosticCode::BindForeign,
            vec![("address", ip.to_string())],
        );
    }
}

/// Checks whether a server's published ports work for external clients and for other nodes.
fn check_published_ports(
    server: &ServerContainer,
    servers: &[ServerContainer],
    namespaces: &Namespaces,
    diagnostics: &mut Diagnostics,
) {
    let config = &server.built.server.config;
    let namespace = namespaces.of(server.ix);
    let port_of = |port: u16| namespace.published.iter().find(|p| p.container_port == port);
    if !config.cluster_enabled || port_of(config.port).is_none() {
        return;
    }
    let at =
        &port_location(server, namespaces).unwrap_or_else(|| server.container.service.at.clone());
    // Skip the warning if the check of the create job has already reported this as an error.
    if port_of(config.bus_port()).is_none() && !diagnostics.has(DiagnosticCode::BusPortClosed) {
        let args = [("port", config.port.to_string()), ("bus", config.bus_port().to_string())];
        diagnostics.add_once(at, DiagnosticCode::BusPortNotPublished, args);
    }
    if config.preferred_endpoint_type != EndpointType::Ip {
        // Clients are not redirected to an IP address.
        if let Some(name) = config.endpoint_name().filter(|name| namespace.names.contains(name)) {
            let at = server.built.place("cluster-preferred-endpoint-type");
            diagnostics.add_once(at, DiagnosticCode::AnnounceInnerName, [("name", name.clone())]);
        }
        return;
    }
    let server_count = servers
        .iter()
        .filter(|other| namespaces.by_container[other.ix] == namespaces.by_container[server.ix])
        .count();
    let has_usable_address = config.announce_ip.is_some() || 1 < server_count;
    if let Some(address) = bridge_address(namespace).filter(|_| !has_usable_address) {
        diagnostics.add_once(
            at,
            DiagnosticCode::AnnounceMissing,
            [("address", address.to_string())],
        );
    }
}

/// The address that a server on a bridge network learns of itself. (Servers that share a namespace
/// meet on its loopback instead, which a published port of the same number leads to.)
fn bridge_address(namespace: &Namespace) -> Option<Ipv4Addr> {
    namespace.addresses.first().map(|&(_, ip)| ip)
}

/// The position of the `ports:` entry for the server's client port. `None` unless its container owns the namespace.
fn port_location(server: &ServerContainer, namespaces: &Namespaces) -> Option<FilePlace> {
    let port = server.built.server.config.port;
    let entry = server.container.service.ports.iter().find(|p| p.publish.container_port == port);
    let is_shared =
        namespaces.of(server.ix).owner.map(|owner| usize::from(owner.0)) != Some(server.ix);
    entry.filter(|_| !is_shared).map(|port| port.at.clone())
}

/// Reports servers that share a `nodes.conf`, a data directory or an announced address.
fn check_shared_resources(servers: &[ServerContainer], diagnostics: &mut Diagnostics) {
    let mut files: BTreeMap<&str, &str> = BTreeMap::new();
    let mut folders: BTreeMap<&str, (&str, &str)> = BTreeMap::new();
    let mut announced: BTreeMap<(&str, u16), &str> = BTreeMap::new();
    let mut reported = std::collections::BTreeSet::new();
    for ServerContainer { container, built, .. } in servers {
        let config = &built.server.config;
        let name = container.name.as_str();
        // Duplicate container names are reported elsewhere, and only one such container is created.
        let first =
            config.cluster_enabled.then(|| files.insert(&built.server.disk, name)).flatten();
        if let Some(first) = first.filter(|first| *first != name) {
            let args = [("file", config.cluster_config_file.clone()), ("first", first.into())];
            diagnostics.add(
                built.place("cluster-config-file"),
                DiagnosticCode::NodesConfShared,
                args,
            );
        } else if let Some((first, file)) =
            folders.insert(&built.folder, (name, &config.cluster_config_file))
            && file != config.cluster_config_file
            && reported.insert(&built.folder)
        {
            let args = [("folder", built.folder.clone()), ("first", first.into())];
            diagnostics.add(&container.service.at, DiagnosticCode::DataFolderShared, args);
        }
        let port = if config.announce_port == 0 { config.port } else { config.announce_port };
        let Some(ip) = &config.announce_ip else { continue };
        // The loopback address has already been reported, once for all servers.
        if is_loopback(ip) && diagnostics.has(DiagnosticCode::AnnounceLoopback) {
            continue;
        }
        if let Some(first) = announced.insert((ip, port), name) {
            let args = [("address", format!("{ip}:{port}")), ("first", first.into())];
            diagnostics.add_once(
                built.place("cluster-announce-ip"),
                DiagnosticCode::AnnounceSame,
                args,
            );
        }
    }
}

fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}
