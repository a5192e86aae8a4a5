//! The cluster that the flags describe, with its hosts and zones.

use super::args::WhatIfOptions;
use crate::source::Simulated;
use crate::{boot, state};
use slotlab::compose::Files;
use slotlab::paste::Pasted;
use slotlab::script;
use slotlab::shapes::spec::ContainerIx;
use slotlab::shapes::topology::Address;
use slotlab::sim::World;
use slotlab::timeline::check::MOST_SERVERS;
use slotlab::what_if::{Cluster, Error, Host, start_cluster};
use slotlab::words::NodeId;
use std::collections::BTreeMap;

/// The outer error is a sentence about the input; the inner one may be about the cluster.
pub(super) fn read(options: &WhatIfOptions) -> Result<Result<Cluster, Error>, String> {
    let mut addresses = BTreeMap::new();
    let (world, mut hosts) = match &options.source {
        Simulated::Nodes { count, .. } if MOST_SERVERS < usize::from(*count) => {
            return Err(format!("--nodes must be at most {MOST_SERVERS}"));
        }
        Simulated::Nodes { count, replicas, empty, port, .. } => {
            let spec = script::loopback_of(options.server.unwrap_or_default(), *port, *count, &[])?;
            let create = (!empty).then(|| boot::create(*port, *count, *replicas));
            let host = Host::new("127.0.0.1".into(), spec.servers().map(|(ix, _)| ix).collect());
            (start_cluster(&spec, create.as_ref()), vec![host])
        }
        Simulated::Lab(lab) => {
            let (spec, files): (_, Files) = boot::lab(lab, options.server, options.lang)?;
            (start_cluster(&spec, None), Host::of_project(&spec, &files))
        }
        Simulated::State(paths) => {
            let (spec, pasted) = state::read(paths, options.server, options.lang)?;
            addresses = pasted_addresses(&pasted);
            let world = start_cluster(&spec, None);
            let hosts = hosts_by_address(&world, &addresses);
            (world, hosts)
        }
    };
    options.zones.iter().try_for_each(|zone| assign_zone(&mut hosts, zone))?;
    Ok(Cluster::capture(&world, &hosts).and_then(|mut cluster| {
        cluster.rename(|id| {
            addresses.get(&id).map(|address| format!("{}:{}", host_name(address), address.port))
        });
        options
            .settings
            .iter()
            .try_for_each(|(name, value)| cluster.assume(name, value))
            .map(|()| cluster)
    }))
}

/// The addresses as the listing has them, which the simulation may have had to change.
fn pasted_addresses(pasted: &Pasted) -> BTreeMap<NodeId, Address> {
    let mut lines: Vec<_> = pasted.views.iter().flat_map(|view| &view.known.nodes).collect();
    // In its own view a node may not know its address.
    lines.sort_by_key(|line| !line.address.ip.is_empty());
    lines.into_iter().map(|line| (line.id, line.address.clone())).collect()
}

fn host_name(address: &Address) -> &str {
    if address.ip.is_empty() { "127.0.0.1" } else { &address.ip }
}

fn hosts_by_address(world: &World, addresses: &BTreeMap<NodeId, Address>) -> Vec<Host> {
    let mut hosts: Vec<Host> = Vec::new();
    let address = |ix: ContainerIx| Some((ix, host_name(addresses.get(&world.node_id(ix)?)?)));
    for (ix, name) in world.container_ixs().filter_map(address) {
        match hosts.iter_mut().find(|host| host.name == name) {
            Some(host) => host.servers.push(ix),
            None => hosts.push(Host::new(name.into(), vec![ix])),
        }
    }
    hosts
}

fn assign_zone(hosts: &mut [Host], flag: &str) -> Result<(), String> {
    let parts = flag.split_once('=').filter(|(zone, _)| !zone.trim().is_empty());
    let (zone, names) = parts.ok_or_else(|| format!("--zone {flag}: expected NAME=HOST,HOST"))?;
    for name in names.split(',').map(str::trim) {
        let Some(host) = hosts.iter_mut().find(|host| host.name == name) else {
            let known: Vec<&str> = hosts.iter().map(|host| host.name.as_str()).collect();
            return Err(format!(
                "--zone {flag}: there is no host {name:?}; there are {}",
                known.join(", ")
            ));
        };
        host.zone = zone.trim().into();
    }
    Ok(())
}
