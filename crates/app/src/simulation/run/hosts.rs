//! Groups the servers of a run by host, and computes the `hosts` of `lab.json` after the user changes the grouping.
//!
//! Without declared `hosts`, the grouping is guessed. A new lab declares them if the guess would matter.

use super::Run;
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::compose::hosts::{self, DeclaredHost};
use slotlab_client_tools::paste::Listing;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::script::{ScriptError, ScriptRequest, live};
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::builder::HostMessage;
use slotlab_what_if::hosts::{
    Host, Placement, free_name, group, is_placed_by_network, move_server, namespace, network_owner,
};

/// Whether the guess for labs without declared `hosts` puts servers with different addresses on one host.
pub(crate) fn guess_matters(spec: &Spec) -> bool {
    spec.servers().any(|(ix, _)| {
        spec.machine_of(ix).iter().any(|other| namespace(spec, *other) != namespace(spec, ix))
    })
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
        let mut declared = DeclaredHost::new(host.name.clone(), host.zone.clone(), services);
        (declared.placement, declared.supervised) = (host.placement, host.supervised);
        (!declared.services.is_empty()).then_some(declared)
    };
    hosts.iter().filter_map(declare).collect()
}

impl Run {
    /// Loads the hosts that these files declare.
    pub(crate) fn declare_hosts(&mut self, files: &Files) {
        self.declared_hosts = hosts::read(files);
    }

    pub(crate) fn has_declared_hosts(&self) -> bool {
        self.declared_hosts.is_some()
    }

    /// All servers on the same host as `ix`, including `ix`.
    pub(crate) fn servers_on_same_host(&self, ix: ContainerIx) -> Vec<ContainerIx> {
        let spec = self.world().spec();
        if !self.has_declared_hosts() && is_placed_by_network(spec, ix) {
            return spec.machine_of(ix);
        }
        let host = self.hosts().into_iter().find(|host| host.servers.contains(&ix));
        host.map(|host| host.servers).unwrap_or_default()
    }

    /// The container whose network a server uses; None for that of the user's own machine.
    pub(crate) fn network_owner(&self, ix: ContainerIx) -> Option<ContainerIx> {
        network_owner(self.world().spec(), ix)
    }

    /// The hosts without removed servers; each other server is on exactly one.
    pub(crate) fn hosts(&self) -> Vec<Host> {
        let mut hosts = self.hosts_with_removed();
        hosts.retain(|host| !self.is_emptied(host));
        hosts.iter_mut().for_each(|host| host.servers.retain(|ix| !self.is_removed(*ix)));
        hosts
    }

    fn is_emptied(&self, host: &Host) -> bool {
        !host.servers.is_empty() && host.servers.iter().all(|ix| self.is_removed(*ix))
    }

    fn hosts_with_removed(&self) -> Vec<Host> {
        group(self.world().spec(), self.declared_hosts.as_deref(), &|ix| self.template_of(ix))
    }

    /// Parses a script directive, resolving hosts against those of this run.
    pub(crate) fn directive(&self, line: &str) -> Result<ScriptRequest, ScriptError> {
        let hosts = self.hosts_with_removed().into_iter().map(|host| host.servers).collect();
        live(&self.world().with_hosts(hosts), line)
    }

    /// The `hosts` for `lab.json` after a server or a host has moved. An added server stays with the one it was
    /// modelled on.
    pub(crate) fn regrouped(&self, change: HostMessage) -> Option<Vec<DeclaredHost>> {
        let all = self.hosts_with_removed();
        let unused_name = free_name(&all);
        let (emptied, mut hosts): (Vec<_>, _) = all.into_iter().partition(|it| self.is_emptied(it));
        let edited = match change {
            HostMessage::Move(server, to) => {
                let ix = *self.shown_servers().get(server)?;
                hosts.push(Host::new(unused_name, Vec::new()));
                hosts.iter_mut().for_each(|host| host.servers.retain(|other| *other != ix));
                hosts.get_mut(to)?.servers.push(ix);
                to
            }
            HostMessage::Zone(host, zone) => {
                hosts.get_mut(host)?.zone = zone;
                host
            }
            _ => return None,
        };
        hosts[edited].placement = Placement::Known;
        hosts.extend(emptied);
        Some(declarations(self.initial_spec(), &hosts))
    }

    /// The `hosts` for `lab.json` according to a table of pods; `None` if the table has no pod of this pasted cluster.
    pub(crate) fn regrouped_by_pods(&self, table: &Listing) -> Option<Vec<DeclaredHost>> {
        let (spec, mut hosts, mut is_placed) =
            (self.initial_spec(), self.hosts_with_removed(), false);
        for (ix, server) in spec.servers() {
            let Some((host, _)) = spec.container(ix)?.listed_address() else { continue };
            let by_hostname = || table.worker_at(&server.config.get("cluster-announce-hostname")?);
            if let Some(worker) = table.worker_at(host).or_else(by_hostname) {
                move_server(&mut hosts, ix, worker).supervised = true;
                is_placed = true;
            }
        }
        is_placed.then(|| declarations(spec, &hosts))
    }

    /// The server that an added one was modelled on.
    fn template_of(&self, ix: ContainerIx) -> Option<ContainerIx> {
        let mut templates =
            self.timeline().applied_actions().iter().filter_map(|(_, action)| match action {
                Action::AddServer { template } => Some(*template),
                _ => None,
            });
        templates.nth(usize::from(ix.0).checked_sub(self.initial_container_count)?)
    }
}
