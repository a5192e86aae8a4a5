//! Groups servers into hosts, the machines that fail together, and hosts into zones.
//!
//! `lab.json` declares them. A server that it does not list is on the host that its container's `SLOTLAB_HOST` names,
//! or else shares a host with the servers that have or announce the same address. Only a lab without `hosts` falls back
//! to [`Spec::machine_of`].

mod declare;

pub use declare::move_server;
pub use slotlab_client_tools::compose::hosts::Placement;

use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::compose::hosts::{self, DeclaredHost};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, NamespaceIx, Program};
use slotlab_common::model::variables::Variables;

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
    /// Whether the host is a guess.
    #[serde(default)]
    pub placement: Placement,
    /// Whether it restarts a crashed server, as a Kubernetes worker does.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub supervised: bool,
}

impl Host {
    /// A host without a zone.
    pub fn new(name: String, servers: Vec<ContainerIx>) -> Host {
        Host { name, zone: String::new(), servers, placement: Placement::Known, supervised: false }
    }

    /// The environment variables that put a container on this host.
    pub(crate) fn variables(&self) -> Variables<'_> {
        Variables {
            host: Some(&self.name),
            zone: Some(&self.zone),
            placement: Some(Ok(self.placement)),
            is_supervised: self.supervised,
            ..Variables::default()
        }
    }

    /// The hosts of a Compose project: those that its `lab.json` declares, and further hosts for
    /// the remaining servers, by default one for each address.
    pub fn of_project(spec: &Spec, files: &Files) -> Vec<Host> {
        group(spec, Some(&hosts::read(files).unwrap_or_default()), &|_| None)
    }
}

/// The network namespace of this container; `None` if the spec has no such container.
pub fn namespace(spec: &Spec, ix: ContainerIx) -> Option<NamespaceIx> {
    spec.container(ix).map(|container| container.namespace)
}

/// The container whose network namespace this one uses, or `None` for the user's own machine.
pub fn network_owner(spec: &Spec, ix: ContainerIx) -> Option<ContainerIx> {
    spec.namespaces.get(usize::from(namespace(spec, ix)?.0))?.owner
}

/// `zone-a` to `zone-z`, then numbers.
pub fn zone_name(zone: usize) -> String {
    ('a'..='z')
        .nth(zone)
        .map_or_else(|| format!("zone-{}", zone + 1), |letter| format!("zone-{letter}"))
}

/// The first name `host-N` that none of these hosts has.
pub fn free_name(hosts: &[Host]) -> String {
    let mut names = (hosts.len() + 1..).map(|number| format!("host-{number}"));
    names.find(|name| hosts.iter().all(|host| host.name != *name)).unwrap_or_default()
}

/// All hosts; each server is on exactly one. `model` gives the server that an added one was modelled on.
pub fn group(
    spec: &Spec,
    declared: Option<&[DeclaredHost]>,
    model: &dyn Fn(ContainerIx) -> Option<ContainerIx>,
) -> Vec<Host> {
    let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
    let mut host_of: Vec<Option<usize>> = vec![None; spec.containers.len()];
    let mut hosts = declared_hosts(spec, declared.unwrap_or_default(), &servers, &mut host_of);
    if is_older_listing(spec, &hosts) {
        hosts.iter_mut().for_each(|host| host.placement = Placement::OwnAddress);
    }
    let is_one_project = hosts.is_empty() && spec.is_fresh();
    let guess = if is_one_project { Placement::OneProject } else { Placement::OwnAddress };
    let neighbours = |ix: ContainerIx| match declared {
        None if listed_host(spec, ix).is_none() => spec.machine_of(ix),
        _ => {
            let same_address = |other: &ContainerIx| namespace(spec, *other) == namespace(spec, ix);
            model(ix).into_iter().chain(servers.iter().copied().filter(same_address)).collect()
        }
    };
    for &ix in &servers {
        if host_of[usize::from(ix.0)].is_some() {
            continue;
        }
        let variables = spec.container(ix).map(Variables::of).unwrap_or_default();
        let (label, same_announced) = (variables.host, announcing_alike(spec, ix));
        let name = label.or(variables.listed_address.map(|(host, _)| host)).map(str::to_owned);
        let existing = match &name {
            Some(name) => hosts.iter().position(|host| host.name == *name),
            None => neighbours(ix)
                .iter()
                .chain(&same_announced)
                .find_map(|it| host_of[usize::from(it.0)]),
        };
        if existing.is_none() {
            let is_machine = || {
                let machine_servers = neighbours(ix);
                // Without `hosts`, a /24 network with several addresses stands for a machine.
                let is_network = declared.is_none()
                    && machine_servers.iter().any(|it| namespace(spec, *it) != namespace(spec, ix));
                1 < same_announced.len()
                    || is_network
                    || name.is_none() && servers.len() <= machine_servers.len()
            };
            let placement = match variables.placement {
                Some(placement) => placement.unwrap_or(guess),
                None if label.is_some() || is_machine() => Placement::Known,
                None => guess,
            };
            let name = name.unwrap_or_else(|| free_name(&hosts));
            let zone = variables.zone.unwrap_or_default().to_owned();
            hosts.push(Host { name, zone, servers: Vec::new(), placement, supervised: false });
        }
        let host = existing.unwrap_or(hosts.len() - 1);
        host_of[usize::from(ix.0)] = Some(host);
        hosts[host].servers.push(ix);
    }
    hosts
}

/// The declared hosts that have servers. Sets `host_of` for those servers.
fn declared_hosts(
    spec: &Spec,
    declared: &[DeclaredHost],
    servers: &[ContainerIx],
    host_of: &mut [Option<usize>],
) -> Vec<Host> {
    let mut hosts: Vec<Host> = Vec::new();
    let names = declared.iter().flat_map(|host| &host.services);
    let named: Vec<ContainerIx> = names.filter_map(|name| spec.find(name)).collect();
    for declared in declared {
        let listed = declared.services.iter().flat_map(|name| programs_of(spec, name, &named));
        let is_first = |ix: &ContainerIx| {
            servers.binary_search(ix).is_ok()
                && *host_of[usize::from(ix.0)].get_or_insert(hosts.len()) == hosts.len()
        };
        let servers: Vec<ContainerIx> = listed.filter(is_first).collect();
        if !servers.is_empty() {
            let DeclaredHost { placement, supervised, .. } = *declared;
            let (name, zone) = (declared.name.clone(), declared.zone.clone());
            hosts.push(Host { name, zone, servers, placement, supervised });
        }
    }
    hosts
}

/// The container with this name, or else all of this service, and the programs inside them, except those that are
/// `named` themselves.
fn programs_of(spec: &Spec, name: &str, named: &[ContainerIx]) -> Vec<ContainerIx> {
    let Some(first) = spec.find(name) else { return Vec::new() };
    let is_service = spec.container(first).is_some_and(|it| it.name != name);
    let is_named = |ix: ContainerIx| {
        ix == first || is_service && spec.container(ix).is_some_and(|it| it.service == name)
    };
    let indexed = (0..).map(ContainerIx).zip(&spec.containers);
    indexed
        .filter(|(ix, it)| is_named(*ix) || it.parent.is_some_and(is_named))
        .map(|it| it.0)
        .filter(|ix| *ix == first || !named.contains(ix))
        .collect()
}

fn listed_host(spec: &Spec, ix: ContainerIx) -> Option<&str> {
    Some(spec.container(ix)?.listed_address()?.0)
}

/// The servers that announce the same address as this one, itself among them; empty if it announces none.
fn announcing_alike(spec: &Spec, ix: ContainerIx) -> Vec<ContainerIx> {
    let announced = match spec.container(ix).map(|container| &container.program) {
        Some(Program::Server(it)) if it.config.announce_ip.is_some() => &it.config.announce_ip,
        _ => return Vec::new(),
    };
    spec.servers().filter(|(_, it)| it.config.announce_ip == *announced).map(|(ix, _)| ix).collect()
}

/// Whether [`Spec::machine_of`] alone gives a server's host, in a lab without `hosts`.
pub fn is_placed_by_network(spec: &Spec, ix: ContainerIx) -> bool {
    let is_labelled = spec.container(ix).is_some_and(|it| Variables::of(it).host.is_some());
    !is_labelled && listed_host(spec, ix).is_none() && announcing_alike(spec, ix).len() < 2
}

/// Whether this is a pasted lab saved without `placement`. Those declare each address as a host, even where that is a
/// guess.
fn is_older_listing(spec: &Spec, hosts: &[Host]) -> bool {
    let is_bare_address = |host: &Host| {
        matches!(host.servers[..], [ix] if listed_host(spec, ix).is_none())
            && host.zone.is_empty()
            && host.name.parse::<std::net::Ipv4Addr>().is_ok()
    };
    hosts.iter().all(is_bare_address) && !spec.is_fresh()
}
