//! The hosts of a run: which servers share a machine, and which machines a zone.
//!
//! `lab.json` declares them. A server that it does not list shares a host with those at the same address. Only a
//! lab without `hosts` falls back to [`Spec::machine_of`]; a new lab is given the field if that would matter.

use super::Run;
use crate::compose::Files;
use crate::compose::hosts::{self, DeclaredHost};
use crate::seam::msg::builder::HostMsg;
use crate::shapes::Spec;
use crate::shapes::spec::{ContainerIx, NamespaceIx};
use crate::sim::Action;

/// A machine.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Host {
    pub(crate) name: String,
    /// Empty if it has none.
    pub(crate) zone: String,
    /// Never empty.
    pub(crate) servers: Vec<ContainerIx>,
}

fn namespace(spec: &Spec, ix: ContainerIx) -> Option<NamespaceIx> {
    spec.container(ix).map(|container| container.namespace)
}

/// Whether the guess for older labs puts servers with different addresses on one host.
pub(crate) fn guess_matters(spec: &Spec) -> bool {
    spec.servers().any(|(ix, _)| {
        spec.machine_of(ix).iter().any(|other| namespace(spec, *other) != namespace(spec, ix))
    })
}

/// `zone-a` to `zone-z`, then numbers.
pub(crate) fn zone_name(zone: usize) -> String {
    ('a'..='z')
        .nth(zone)
        .map_or_else(|| format!("zone-{}", zone + 1), |letter| format!("zone-{letter}"))
}

/// The first name `host-N` that none of these hosts has.
fn free_name(hosts: &[Host]) -> String {
    let mut names = (hosts.len() + 1..).map(|number| format!("host-{number}"));
    names.find(|name| hosts.iter().all(|host| host.name != *name)).unwrap_or_default()
}

/// The hosts as `lab.json` lists them.
fn declarations(spec: &Spec, hosts: &[Host]) -> Vec<DeclaredHost> {
    // A scaled service has several containers, which only their names tell apart.
    let name = |ix: &ContainerIx| {
        let container = spec.container(*ix)?;
        let is_unique = spec.find(&container.service) == Some(*ix);
        Some(if is_unique { &container.service } else { &container.name }.clone())
    };
    let declare = |host: &Host| {
        let services: Vec<String> = host.servers.iter().filter_map(name).collect();
        (!services.is_empty())
            .then(|| DeclaredHost::new(host.name.clone(), host.zone.clone(), services))
    };
    hosts.iter().filter_map(declare).collect()
}

impl Run {
    /// Takes over the hosts that these files declare.
    pub(crate) fn declare_hosts(&mut self, files: &Files) {
        self.declared_hosts = hosts::read(files);
    }

    pub(crate) fn has_declared_hosts(&self) -> bool {
        self.declared_hosts.is_some()
    }

    /// The servers on the host of this one, itself among them.
    pub(crate) fn servers_beside(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        if !self.has_declared_hosts() {
            return self.world().spec().machine_of(ix);
        }
        let host = self.hosts().into_iter().find(|host| host.servers.contains(&ix));
        host.map(|host| host.servers).unwrap_or_default()
    }

    /// The container whose network a server uses; None for that of the user's own machine.
    pub(crate) fn network_owner(&self, ix: ContainerIx) -> Option<ContainerIx> {
        let spec = self.world().spec();
        spec.namespaces.get(usize::from(namespace(spec, ix)?.0))?.owner
    }

    /// All hosts; each server is on exactly one.
    pub(crate) fn hosts(&self) -> Vec<Host> {
        let spec = self.world().spec();
        let mut host_of: Vec<Option<usize>> = vec![None; spec.containers.len()];
        let mut hosts: Vec<Host> = Vec::new();
        for declared in self.declared_hosts.iter().flatten() {
            let listed = declared.services.iter().filter_map(|name| spec.find(name));
            let is_first = |ix: &ContainerIx| {
                self.world().server(*ix).is_some()
                    && *host_of[usize::from(ix.0)].get_or_insert(hosts.len()) == hosts.len()
            };
            let servers: Vec<ContainerIx> = listed.filter(is_first).collect();
            if !servers.is_empty() {
                hosts.push(Host {
                    name: declared.name.clone(),
                    zone: declared.zone.clone(),
                    servers,
                });
            }
        }
        for &ix in self.servers() {
            if host_of[usize::from(ix.0)].is_some() {
                continue;
            }
            let known = self.neighbours(ix).into_iter().find_map(|it| host_of[usize::from(it.0)]);
            if known.is_none() {
                hosts.push(Host {
                    name: free_name(&hosts),
                    zone: String::new(),
                    servers: Vec::new(),
                });
            }
            let host = known.unwrap_or(hosts.len() - 1);
            host_of[usize::from(ix.0)] = Some(host);
            hosts[host].servers.push(ix);
        }
        hosts
    }

    /// What `lab.json` has to declare after a server or a host has moved. Added servers follow their models.
    pub(crate) fn regrouped(&self, change: HostMsg) -> Option<Vec<DeclaredHost>> {
        let mut hosts = self.hosts();
        match change {
            HostMsg::Move(server, to) => {
                let ix = *self.servers().get(server)?;
                hosts.push(Host {
                    name: free_name(&hosts),
                    zone: String::new(),
                    servers: Vec::new(),
                });
                hosts.iter_mut().for_each(|host| host.servers.retain(|other| *other != ix));
                hosts.get_mut(to)?.servers.push(ix);
            }
            HostMsg::Zone(host, zone) => hosts.get_mut(host)?.zone = zone,
            _ => return None,
        }
        Some(declarations(self.built(), &hosts))
    }

    /// The servers whose host an unlisted server shares.
    fn neighbours(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        let spec = self.world().spec();
        if !self.has_declared_hosts() {
            return spec.machine_of(ix);
        }
        let mut models =
            self.timeline().actions_played().iter().filter_map(|(_, action)| match action {
                Action::AddServer { like } => Some(*like),
                _ => None,
            });
        let model = usize::from(ix.0).checked_sub(self.given).and_then(|nth| models.nth(nth));
        let same_address = |other: &ContainerIx| namespace(spec, *other) == namespace(spec, ix);
        model.into_iter().chain(self.servers().iter().copied().filter(same_address)).collect()
    }
}
