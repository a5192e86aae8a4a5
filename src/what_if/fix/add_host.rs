//! Starting a node on a new host: a `docker run` in the cluster's network, with the settings of another node.

use crate::hosts::{HOST_VARIABLE, Host, ZONE_VARIABLE, namespace};
use crate::shapes::spec::{ContainerIx, Namespace};
use crate::shapes::topology::Topology;
use crate::shapes::{Config, Spec};
use crate::sim::{Action, Place, World};
use crate::what_if::Cluster;
use crate::words::quote::for_shell;
use std::net::Ipv4Addr;

/// The directives that a new node takes over. Addresses and files are its own.
const COPIED: [&str; 13] = [
    "cluster-enabled",
    "cluster-node-timeout",
    "cluster-replica-validity-factor",
    "cluster-require-full-coverage",
    "cluster-migration-barrier",
    "cluster-allow-replica-migration",
    "cluster-allow-reads-when-down",
    "appendonly",
    "requirepass",
    "masterauth",
    "min-replicas-to-write",
    "min-replicas-max-lag",
    "repl-diskless-sync-delay",
];

fn home(spec: &Spec, ix: ContainerIx) -> Option<&Namespace> {
    spec.namespaces.get(usize::from(namespace(spec, ix)?.0))
}

/// Whether a new host could reach the nodes. It cannot if they know each other by one machine's loopback address.
pub(in crate::what_if) fn can_add_host(cluster: &Cluster) -> bool {
    let spec = &cluster.spec;
    let Some(first) = cluster.masters().next() else { return false };
    let own_file = || spec.servers().find(|(ix, _)| *ix == first.ix)?.1.nodes_conf.as_deref();
    let lines = own_file().or(spec.known.as_deref()).unwrap_or_default().lines();
    let view = Topology { nodes: lines.filter_map(|line| line.parse().ok()).collect() };
    match home(spec, first.ix) {
        Some(home) if home.owner.is_some() => {
            !home.addresses.is_empty()
                && view.nodes.iter().all(|node| !node.address.ip.starts_with("127."))
        }
        // Servers that bind several loopback addresses stand for hosts already.
        _ => !spec.is_plain() && 1 < cluster.hosts.len(),
    }
}

/// The action that starts a node like `model` on a new host.
pub(super) fn start_node(world: &World, model: ContainerIx, host: &Host) -> Option<Action> {
    let (spec, config) = (world.spec(), world.node(model)?.config());
    let mut scratch = spec.clone();
    let added = scratch.add_beside(model)?;
    let (mut name, port) =
        (scratch.container(added)?.name.clone(), scratch.servers().last()?.1.config.port);
    let mut words: Vec<String> = ["docker", "run", "-d", "--network"].map(String::from).into();
    match home(spec, model).and_then(|home| home.addresses.first()) {
        Some((network, ip)) => {
            let taken = |ip: &Ipv4Addr| {
                spec.namespaces.iter().flat_map(|it| &it.addresses).any(|(_, other)| other == ip)
            };
            let network = spec.networks.get(usize::from(network.0))?;
            let last =
                network.subnet.to_bits() | u32::MAX.checked_shr(network.prefix.into()).unwrap_or(0);
            let candidates = (ip.to_bits()..last).chain(network.gateway.to_bits() + 1..last);
            let free = candidates.map(Ipv4Addr::from_bits).find(|ip| !taken(ip))?;
            // The nodes of a pasted cluster are named after their addresses.
            let by_address = |ip: &Ipv4Addr| format!("redis-{}", ip.to_string().replace('.', "-"));
            if spec.container(model)?.service == by_address(ip) {
                name = by_address(&free);
            }
            words.extend([network.name.clone(), "--ip".into(), free.to_string()]);
        }
        None => words.push("host".into()),
    }
    words.extend(["--name".into(), name.replace(':', "-")]);
    for (variable, value) in [(HOST_VARIABLE, &host.name), (ZONE_VARIABLE, &host.zone)] {
        words.extend(["-e".into(), format!("{variable}={value}")]);
    }
    words.extend([
        config.profile().image().into(),
        "redis-server".into(),
        "--port".into(),
        port.to_string(),
    ]);
    let defaults = Config::default().with_profile(config.profile());
    for name in COPIED {
        let value = config.get(name).filter(|value| Some(value) != defaults.get(name).as_ref());
        words.extend(value.into_iter().flat_map(|value| [format!("--{name}"), value]));
    }
    Some(Action::script_job(
        Place::Host,
        &words.iter().map(|word| for_shell(word)).collect::<Vec<_>>().join(" "),
    ))
}
