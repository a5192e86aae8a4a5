//! Which servers share a machine, and which machines a zone.
//!
//! `lab.json` declares them. A server that it does not list is on the host that its container's `SLOTLAB_HOST` names,
//! or else shares one with those at the same address. Only a lab without `hosts` falls back to [`Spec::machine_of`].

use crate::compose::Files;
use crate::compose::hosts::{self, DeclaredHost};
use crate::shapes::Spec;
use crate::shapes::spec::{ContainerIx, NamespaceIx};
use serde::{Deserialize, Serialize};

/// The environment variables that place a container which `lab.json` cannot list.
pub(crate) const HOST_VARIABLE: &str = "SLOTLAB_HOST";
pub(crate) const ZONE_VARIABLE: &str = "SLOTLAB_ZONE";

/// A machine whose servers fail together.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Host {
    /// The host's name, as used in reports and case IDs.
    pub name: String,
    /// The host's availability zone; empty if it has none.
    pub zone: String,
    /// The servers that run on the host.
    pub servers: Vec<ContainerIx>,
}

impl Host {
    /// A host without a zone.
    pub fn new(name: String, servers: Vec<ContainerIx>) -> Host {
        Host { name, zone: String::new(), servers }
    }

    /// The hosts of a Compose project: those that its `lab.json` declares, and further hosts for
    /// the remaining servers, by default one for each address.
    pub fn of_project(spec: &Spec, files: &Files) -> Vec<Host> {
        group(spec, Some(&hosts::read(files).unwrap_or_default()), &|_| None)
    }
}

pub(crate) fn namespace(spec: &Spec, ix: ContainerIx) -> Option<NamespaceIx> {
    spec.container(ix).map(|container| container.namespace)
}

/// The container whose network this one uses; None for that of the user's own machine.
pub(crate) fn network_owner(spec: &Spec, ix: ContainerIx) -> Option<ContainerIx> {
    spec.namespaces.get(usize::from(namespace(spec, ix)?.0))?.owner
}

/// `zone-a` to `zone-z`, then numbers.
pub(crate) fn zone_name(zone: usize) -> String {
    ('a'..='z')
        .nth(zone)
        .map_or_else(|| format!("zone-{}", zone + 1), |letter| format!("zone-{letter}"))
}

/// The first name `host-N` that none of these hosts has.
pub(crate) fn free_name(hosts: &[Host]) -> String {
    let mut names = (hosts.len() + 1..).map(|number| format!("host-{number}"));
    names.find(|name| hosts.iter().all(|host| host.name != *name)).unwrap_or_default()
}

/// All hosts; each server is on exactly one. `model` gives the server that an added one was modelled on.
pub(crate) fn group(
    spec: &Spec,
    declared: Option<&[DeclaredHost]>,
    model: &dyn Fn(ContainerIx) -> Option<ContainerIx>,
) -> Vec<Host> {
    let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
    let mut host_of: Vec<Option<usize>> = vec![None; spec.containers.len()];
    let mut hosts: Vec<Host> = Vec::new();
    for declared in declared.into_iter().flatten() {
        let listed = declared.services.iter().filter_map(|name| spec.find(name));
        let is_first = |ix: &ContainerIx| {
            servers.binary_search(ix).is_ok()
                && *host_of[usize::from(ix.0)].get_or_insert(hosts.len()) == hosts.len()
        };
        let servers: Vec<ContainerIx> = listed.filter(is_first).collect();
        if !servers.is_empty() {
            hosts.push(Host { name: declared.name.clone(), zone: declared.zone.clone(), servers });
        }
    }
    let neighbours = |ix: ContainerIx| match declared {
        None => spec.machine_of(ix),
        Some(_) => {
            let same_address = |other: &ContainerIx| namespace(spec, *other) == namespace(spec, ix);
            model(ix).into_iter().chain(servers.iter().copied().filter(same_address)).collect()
        }
    };
    for &ix in &servers {
        if host_of[usize::from(ix.0)].is_some() {
            continue;
        }
        let variable = |name: &str| spec.container(ix)?.variables.get(name).cloned();
        let name = variable(HOST_VARIABLE);
        let known = match &name {
            Some(name) => hosts.iter().position(|host| host.name == *name),
            None => neighbours(ix).into_iter().find_map(|it| host_of[usize::from(it.0)]),
        };
        if known.is_none() {
            let name = name.unwrap_or_else(|| free_name(&hosts));
            let zone = variable(ZONE_VARIABLE).unwrap_or_default();
            hosts.push(Host { name, zone, servers: Vec::new() });
        }
        let host = known.unwrap_or(hosts.len() - 1);
        host_of[usize::from(ix.0)] = Some(host);
        hosts[host].servers.push(ix);
    }
    hosts
}
