//! Simulates `docker network` for bridge networks. Disconnecting a container is modelled as a network partition.

use super::args::Invocation;
use super::tables::table;
use super::template::Template;
use super::{containers, long_id};
use crate::sim::entry::Log;
use crate::sim::terminal::{Failure, Outcome};
use crate::sim::{ContainerState, World};
use slotlab_client_tools::cli::Note;
use slotlab_client_tools::compose::print::daemon_error;
use slotlab_client_tools::pins::addresses;
use slotlab_common::model::Spec;
use slotlab_common::model::action::{Action, PlaceSet, Rule, RuleEffect};
use slotlab_common::model::spec::{ContainerIx, Network};
use slotlab_common::primitives::order::Arrange;
use std::net::Ipv4Addr;
use std::sync::Arc;

/// The maximum number of networks. Removed ones count too, since they stay in the spec.
const MAX_NETWORKS: usize = 30;
const POOL_OVERLAPS: &str =
    "invalid pool request: Pool overlaps with other one on this address space";

fn daemon_failure(why: &str) -> Failure {
    Failure::Error(daemon_error(why))
}

/// The first and the last address of a subnet.
fn range(subnet: Ipv4Addr, prefix: u8) -> (u32, u32) {
    let host_mask = u32::MAX.checked_shr(prefix.into()).unwrap_or(0);
    (subnet.to_bits() & !host_mask, subnet.to_bits() | host_mask)
}

impl World {
    /// Whether Compose makes and removes a network.
    pub(super) fn is_project_network(&self, network: &Network) -> bool {
        network.name != "bridge" && !self.terminal.networks.contains(&network.name)
    }

    /// The containers that exist and have an address in a network.
    fn members(&self, network: &Network) -> Vec<ContainerIx> {
        let is_member = |ix: &ContainerIx| {
            let mut owned = self
                .spec
                .namespaces
                .iter()
                .filter(|owned| owned.owner == Some(*ix))
                .flat_map(|owned| &owned.addresses);
            self.state(*ix) != ContainerState::Absent
                && owned.any(|(net, _)| self.spec.networks[usize::from(net.0)].name == network.name)
        };
        containers(&self.spec).into_iter().filter(is_member).collect()
    }

    /// The networks that exist: a project's are there as long as its containers are.
    fn networks(&self) -> impl Iterator<Item = &Network> {
        self.spec.networks.iter().filter(|network| {
            !self.is_project_network(network) || !self.members(network).is_empty()
        })
    }

    /// Returns Compose's error if it must create a network whose subnet overlaps an existing one.
    pub(super) fn check_subnets(&self, new: &Spec) -> Result<(), Failure> {
        let is_taken = |new: &&Network| {
            let (first, last) = range(new.subnet, new.prefix);
            let overlaps = |existing: &Network| {
                let (start, end) = range(existing.subnet, existing.prefix);
                first <= end && start <= last
            };
            self.find_network(&new.name).is_none() && self.networks().any(overlaps)
        };
        new.networks.iter().find(is_taken).map_or(Ok(()), |network| {
            Err(Failure::Error(format!(
                "failed to create network {}: {}",
                network.name,
                daemon_error(POOL_OVERLAPS)
            )))
        })
    }

    pub(super) fn find_network(&self, name: &str) -> Option<&Network> {
        self.networks().find(|network| {
            network.name == name
                || 4 <= name.len() && long_id("network", &network.name).starts_with(name)
        })
    }

    /// The partition rule that represents a disconnected container. Containers that share its namespace are on its
    /// side.
    fn disconnection(&self, ix: ContainerIx) -> Rule {
        let side: Vec<ContainerIx> = self
            .container_ixs()
            .filter(|other| *other == ix || self.namespace_owner(*other) == Some(ix))
            .collect();
        Rule {
            from: PlaceSet::of(side.clone()),
            to: PlaceSet::all_but(side),
            port: None,
            verdict: RuleEffect::Drop,
            both_ways: true,
        }
    }

    pub(super) fn is_disconnected(&self, ix: ContainerIx) -> bool {
        !self.network.rules.is_empty() && self.network.rules.contains(&self.disconnection(ix))
    }

    pub(super) fn docker_network(
        &mut self,
        call: &Invocation,
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        match (call.verb, call.names.as_slice()) {
            ("network ls", _) => self.list_networks(call),
            ("network create", [name]) => self.create_network(name, call),
            ("network rm", [_, ..]) => self.remove_networks(&call.names),
            ("network connect" | "network disconnect", [network, name]) => {
                let network = self
                    .find_network(network)
                    .ok_or_else(|| daemon_failure(&format!("network {network} not found")))?;
                let ix = self.find_existing(name)?;
                let networks = self.networks().filter(|it| self.members(it).contains(&ix));
                let is_only_network = networks.map(|it| &it.name).eq([&network.name]);
                let action = match (call.verb, self.is_disconnected(ix)) {
                    ("network disconnect", _)
                        if !self.members(network).contains(&ix) || self.is_disconnected(ix) =>
                    {
                        let id = super::container_id(&self.spec, ix);
                        return Err(daemon_failure(&format!(
                            "container {id} is not connected to network {}",
                            network.name
                        )));
                    }
                    _ if !is_only_network => return Err(call.unsupported(&call.names.join(" "))),
                    ("network disconnect", _) => Action::Rule(self.disconnection(ix)),
                    (_, true) => Action::RemoveRule(self.disconnection(ix)),
                    (_, false) => {
                        return Err(daemon_failure(&format!(
                            "endpoint with name {name} already exists in network {}",
                            network.name
                        )));
                    }
                };
                // Neither action can be refused, as was just checked.
                _ = self.apply_for_script(&action, log);
                Ok(Outcome::with_output(""))
            }
            _ => Err(Failure::Error(format!("See '{} --help'.", call.title()))),
        }
    }

    fn list_networks(&self, call: &Invocation) -> Result<Outcome, Failure> {
        let custom = self
            .networks()
            .filter(|custom| custom.name != "bridge")
            .map(|custom| (custom.name.as_str(), "bridge"));
        let mut all: Vec<(&str, &str)> =
            custom.chain([("bridge", "bridge"), ("host", "host"), ("none", "null")]).collect();
        all.arrange(Ord::cmp);
        let default_format = if call.has("quiet") {
            "{{.ID}}"
        } else {
            "table {{.ID}}\t{{.Name}}\t{{.Driver}}\t{{.Scope}}"
        };
        let format = call.value("format").unwrap_or(default_format);
        let template = Template::read(format, &["ID", "Name", "Driver", "Scope"]);
        let template = template.ok_or_else(|| call.unsupported(&format!("--format {format}")))?;
        let line = |&(name, driver): &(&str, &str)| {
            template.fill(|field| match field {
                "ID" => long_id("network", name)[..12].to_owned(),
                "Name" => name.to_owned(),
                "Driver" => driver.to_owned(),
                _ => "local".to_owned(),
            })
        };
        let heading = template.fill(|field| {
            if field == "ID" { "NETWORK ID".to_owned() } else { field.to_uppercase() }
        });
        let lines: Vec<String> = std::iter::once(heading).chain(all.iter().map(line)).collect();
        Ok(Outcome::with_output(&if template.table {
            table(&lines)
        } else {
            lines[1..].join("\n") + "\n"
        }))
    }

    fn create_network(&mut self, name: &str, call: &Invocation) -> Result<Outcome, Failure> {
        if let Some(driver) = call.value("driver").filter(|driver| *driver != "bridge") {
            return Err(call.unsupported(&format!("--driver {driver}")));
        }
        if self.find_network(name).is_some_and(|other| other.name == name) {
            return Err(daemon_failure(&format!("network with name {name} already exists")));
        }
        let overlaps = |other: &Network, (first, last): (u32, u32)| {
            let (start, end) = range(other.subnet, other.prefix);
            other.name != name && first <= end && start <= last
        };
        if MAX_NETWORKS <= self.spec.networks.len() {
            let max = MAX_NETWORKS.to_string();
            let note = Note::new("shell-note-limit", &[("max", &max), ("unit", "networks")]);
            return Err(Failure::Notes(vec![note]));
        }
        let (subnet, prefix) = match call.value("subnet") {
            Some(text) => {
                let parsed = text
                    .split_once('/')
                    .and_then(|(ip, prefix)| Some((ip.parse().ok()?, prefix.parse().ok()?)));
                parsed
                    .filter(|(_, prefix)| (8..=30).contains(prefix))
                    .ok_or_else(|| call.unsupported(&format!("--subnet {text}")))?
            }
            None => {
                let large_pools = (18..32).map(|second| (Ipv4Addr::new(172, second, 0, 0), 16));
                let mut pools = large_pools
                    .chain((1..16).map(|nth| (Ipv4Addr::new(192, 168, 16 * nth, 0), 20)));
                let free = pools.find(|&(ip, prefix)| {
                    !self.spec.networks.iter().any(|other| overlaps(other, range(ip, prefix)))
                });
                let pinned = self
                    .pins
                    .as_ref()
                    .and_then(|it| addresses::subnet(&it.addresses, &self.spec.networks));
                pinned.or(free).ok_or_else(|| {
                    daemon_failure("all predefined address pools have been fully subnetted")
                })?
            }
        };
        let (first, last) = range(subnet, prefix);
        if self.networks().any(|other| overlaps(other, (first, last))) {
            return Err(daemon_failure(POOL_OVERLAPS));
        }
        let gateway = Ipv4Addr::from_bits(first + 1);
        if let Some(other) = call.value("gateway").filter(|other| *other != gateway.to_string()) {
            return Err(call.unsupported(&format!("--gateway {other}")));
        }
        let network =
            Network { name: name.to_owned(), subnet: Ipv4Addr::from_bits(first), prefix, gateway };
        let mut spec = Spec::clone(&self.spec);
        match spec.networks.iter_mut().find(|old| old.name == name) {
            Some(old) => *old = network,
            None => spec.networks.push(network),
        }
        self.replace_spec(spec);
        Arc::make_mut(&mut self.terminal).networks.insert(name.to_owned());
        Ok(Outcome::with_output(&(long_id("network", name) + "\n")))
    }

    fn remove_networks(&mut self, names: &[String]) -> Result<Outcome, Failure> {
        for name in names {
            let network = self
                .find_network(name)
                .ok_or_else(|| daemon_failure(&format!("network {name} not found")))?
                .clone();
            if self.members(&network).iter().any(|ix| self.is_up(*ix)) {
                let id = long_id("network", &network.name);
                return Err(daemon_failure(&format!(
                    "error while removing network: network {} id {id} has active endpoints",
                    network.name
                )));
            }
            Arc::make_mut(&mut self.terminal).networks.remove(&network.name);
        }
        Ok(Outcome::with_output(&(names.join("\n") + "\n")))
    }
}
