//! Captures a copy of the cluster again after a script has changed it, and assigns hosts and names to the added nodes.

use super::new_node::uses_docker;
use crate::analysis::{Cluster, Error, listing};
use crate::hosts::{Host, group, network_owner};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::Variables;
use slotlab_engine::sim::World;

impl Cluster {
    /// Captures `world`, a changed copy of this cluster. Node names and assumed settings are kept.
    pub(in crate::analysis) fn recapture(&self, world: &World) -> Result<Cluster, Error> {
        let mut changed = Cluster::capture(world, &self.hosts_in(world))?;
        for member in &mut changed.members {
            let known = self.member(member.ix).map(|it| it.name.clone());
            if let Some(name) = known.or_else(|| self.new_name(world, &changed.hosts, member.ix)) {
                member.name = name;
            }
        }
        Ok(Cluster {
            write_rate: self.write_rate,
            wait_replicas: self.wait_replicas,
            client: self.client.clone(),
            stopped_owners: self.stopped_owners.clone(),
            assumed: self.assumed.clone(),
            ignored: self.ignored.clone(),
            ..changed
        })
    }

    fn hosts_in(&self, world: &World) -> Vec<Host> {
        if self.hosts.is_empty() {
            return Vec::new();
        }
        let mut spec = world.spec().clone();
        for (ix, _) in world.spec().servers() {
            let variables = &mut spec.containers[usize::from(ix.0)].variables;
            let mut hosts = self.hosts.iter().chain(&self.planned_hosts);
            let known = hosts.find(|host| host.servers.contains(&ix)).cloned();
            let is_labelled = Variables::read(variables).host.is_some();
            if let Some(host) =
                known.or_else(|| self.host_by_address(world, ix).filter(|_| !is_labelled))
            {
                variables.extend(host.variables().entries());
            }
        }
        group(&spec, Some(&[]), &|_| None)
    }

    /// The host of a server on the user's machine, where loopback addresses stand for hosts.
    fn host_by_address(&self, world: &World, ix: ContainerIx) -> Option<Host> {
        let address =
            |ix| network_owner(world.spec(), ix).is_none().then(|| *world.local_address(ix).ip());
        let ip = address(ix).filter(|_| self.is_pasted())?;
        let known_host =
            self.hosts.iter().find(|it| it.servers.iter().any(|ix| address(*ix) == Some(ip)));
        Some(known_host.cloned().unwrap_or_else(|| Host::new(ip.to_string(), Vec::new())))
    }

    /// The name by which the user knows a new node, which is never a simulated address. `None` if the default name will
    /// do.
    fn new_name(&self, world: &World, hosts: &[Host], ix: ContainerIx) -> Option<String> {
        let spec = world.spec();
        let own_host = hosts.iter().find(|host| host.servers == [ix]);
        match (listing::address(spec, ix), network_owner(spec, ix), own_host) {
            (Some((host, port)), ..) => Some(format!("{host}:{port}")),
            _ if uses_docker(self) => Some(spec.container(ix)?.service.clone()),
            (_, None, _) => self.is_pasted().then(|| world.local_address(ix).to_string()),
            (.., Some(host)) => Some(host.name.clone()),
            (.., None) => Some(spec.container(ix)?.service.clone()),
        }
    }
}
