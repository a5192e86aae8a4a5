//! Tells the lab's own addresses from others. A command for any other address failed in the simulation, but could reach
//! a real server.

use crate::sim::Place;
use slotlab_client_tools::cli::args::parse;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::Namespace;
use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};

/// The network namespace of a place; `None` for the host's.
pub(super) fn own_namespace(spec: &Spec, at: Place) -> Option<&Namespace> {
    let Place::Container(ix) = at else { return None };
    spec.namespaces
        .get(usize::from(spec.container(ix)?.namespace.0))
        .filter(|it| it.owner.is_some())
}

/// The addresses of the host that lead to the lab's servers, including those that the servers announce.
pub(super) fn host_addresses(spec: &Spec) -> BTreeSet<SocketAddrV4> {
    let mut addresses = BTreeSet::new();
    for (ix, server) in spec.servers() {
        let port = server.config.port;
        let endpoints: Vec<(Ipv4Addr, u16)> =
            match (own_namespace(spec, Place::Container(ix)), server.config.bind.first()) {
                (Some(namespace), _) => {
                    let published =
                        namespace.published.iter().filter(|it| it.container_port == port);
                    published.map(|it| (it.host_ip, it.host_port)).collect()
                }
                (None, Some(&IpAddr::V4(ip))) => vec![(ip, port)],
                (None, _) => vec![(Ipv4Addr::UNSPECIFIED, port)],
            };
        for (ip, port) in endpoints {
            let ip = if ip.is_unspecified() { Ipv4Addr::LOCALHOST } else { ip };
            addresses.extend(
                spec.host_addresses.iter().chain([&ip]).map(|ip| SocketAddrV4::new(*ip, port)),
            );
        }
    }
    addresses
}

/// Whether a `redis-cli` with these arguments names only addresses of the lab. `on_host` is from [`host_addresses`].
pub(super) fn stays_in_lab(
    spec: &Spec,
    on_host: &BTreeSet<SocketAddrV4>,
    at: Place,
    argv: &[String],
) -> bool {
    let Ok(options) = parse(argv) else { return false };
    let is_own = |host: &str, port: &str| {
        port.parse().is_ok_and(|port| is_own(spec, on_host, at, host, port))
    };
    let Some(command) = &options.cluster else {
        return is_own(&options.host, &options.port.to_string());
    };
    let is_node = |word: &String| {
        let address = word.split('@').next().unwrap_or_default();
        address.rsplit_once(':').is_some_and(|(host, port)| is_own(host, port))
    };
    match (command.name.as_str(), &command.args[..]) {
        ("create" | "add-node", nodes) => nodes.iter().all(is_node),
        ("import", nodes) => nodes.iter().chain(&options.cluster_options.from).all(is_node),
        (_, [host, port]) if !host.contains(':') => is_own(host, port),
        (_, args) => args.first().is_none_or(is_node),
    }
}

fn is_own(spec: &Spec, on_host: &BTreeSet<SocketAddrV4>, at: Place, host: &str, port: u16) -> bool {
    let is_inside = own_namespace(spec, at).is_some();
    let is_forwarded = |ip| on_host.contains(&SocketAddrV4::new(ip, port));
    match host.parse().ok().or((host == "localhost").then_some(Ipv4Addr::LOCALHOST)) {
        Some(ip) if ip.is_loopback() => is_inside || is_forwarded(ip),
        Some(ip) if spec.networks.iter().any(|it| it.gateway == ip) => {
            is_forwarded(Ipv4Addr::LOCALHOST)
        }
        Some(ip) => {
            is_forwarded(ip)
                || spec.namespaces.iter().flat_map(|it| &it.addresses).any(|it| it.1 == ip)
        }
        None if host == "host.docker.internal" => is_forwarded(Ipv4Addr::LOCALHOST),
        // On the host, a name is resolved by the user's DNS.
        None => is_inside && spec.namespaces.iter().flat_map(|it| &it.names).any(|it| it == host),
    }
}
