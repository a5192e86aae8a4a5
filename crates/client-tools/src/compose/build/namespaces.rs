//! Assigns each container to a network namespace, following `network_mode`, and gives the namespaces their addresses
//! and DNS names.

use super::PlannedContainer;
use super::network::Networks;
use super::order::{StartOrder, shares_network_of};
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::model::ComposeService;
use slotlab_common::model::spec::{ContainerIx, Namespace, NamespaceIx, Network, NetworkIx};
use std::net::Ipv4Addr;

/// The namespaces of a project.
pub(super) struct Namespaces {
    pub(super) list: Vec<Namespace>,
    /// The namespace of each container.
    pub(super) by_container: Vec<NamespaceIx>,
    /// For each container, whether it has a network of its own. Only then does `ports` have an effect.
    pub(super) has_own_network: Vec<bool>,
}

/// Where a container's network comes from.
enum Origin {
    Own,
    Host,
    None,
    /// The namespace of the container with this index.
    Container(usize),
}

impl Namespaces {
    /// Creates the namespaces in the order in which the containers start.
    pub(super) fn new(
        services: &[&ComposeService],
        order: &StartOrder,
        planned: &[PlannedContainer],
        networks: &mut Networks,
        diagnostics: &mut Diagnostics,
    ) -> Namespaces {
        for service in services {
            networks.reserve(service, diagnostics);
        }
        let origins: Vec<Origin> =
            (0..planned.len()).map(|ix| origin(ix, planned, networks, diagnostics)).collect();
        let has_own_network = origins.iter().map(|it| matches!(it, Origin::Own)).collect();
        let mut namespaces = Namespaces {
            list: Vec::new(),
            by_container: vec![NamespaceIx(0); planned.len()],
            has_own_network,
        };
        let mut host = None;
        for &service in &order.sequence {
            for (ix, it) in planned.iter().enumerate().filter(|(_, it)| it.service_index == service)
            {
                check_ineffective_ports(it, &origins[ix], diagnostics);
                namespaces.by_container[ix] = match origins[ix] {
                    Origin::Own => {
                        let addresses = networks.addresses(it.service, &it.name, diagnostics);
                        let published = networks.published(it.service, &it.name, it.number);
                        let dynamic = dynamic_networks(it.service, &addresses);
                        namespaces.add(Namespace {
                            addresses,
                            dynamic_networks: dynamic,
                            published,
                            ..new_namespace(ix, it)
                        })
                    }
                    Origin::None => namespaces.add(new_namespace(ix, it)),
                    Origin::Host => *host.get_or_insert_with(|| namespaces.add(Namespace::host())),
                    Origin::Container(_) => continue,
                };
            }
        }
        namespaces.share(&origins, planned, diagnostics);
        namespaces.add_aliases(services, planned);
        namespaces
    }

    /// Assigns each container that shares a network to the namespace at the end of its `network_mode` chain. Containers
    /// in a cycle get no network.
    fn share(
        &mut self,
        origins: &[Origin],
        planned: &[PlannedContainer],
        diagnostics: &mut Diagnostics,
    ) {
        for (ix, it) in planned.iter().enumerate() {
            if !matches!(origins[ix], Origin::Container(_)) {
                continue;
            }
            self.by_container[ix] = match end_of_chain(ix, origins) {
                Some(end) => self.by_container[end],
                None => {
                    let service = [("service", it.service.name.clone())];
                    diagnostics.add(&it.service.at, DiagnosticCode::DependencyCycle, service);
                    self.add(new_namespace(ix, it))
                }
            };
        }
    }

    /// Adds the aliases from `links:` and `extra_hosts:`. In the simulation, every container can resolve them.
    fn add_aliases(&mut self, services: &[&ComposeService], planned: &[PlannedContainer]) {
        for service in services {
            let namespace_of_service = |name: &str| {
                planned
                    .iter()
                    .position(|it| it.service.name == name)
                    .map(|ix| usize::from(self.by_container[ix].0))
            };
            let namespace_of_ip = |ip: &str| {
                self.list
                    .iter()
                    .position(|own| own.addresses.iter().any(|(_, own)| own.to_string() == ip))
            };
            let links = service
                .links
                .iter()
                .filter_map(|(name, alias)| Some((namespace_of_service(name)?, alias)));
            let hosts = service
                .extra_hosts
                .iter()
                .filter_map(|(alias, ip)| Some((namespace_of_ip(ip)?, alias)));
            for (namespace, alias) in links.chain(hosts).collect::<Vec<_>>() {
                if !self.list[namespace].names.contains(alias) {
                    self.list[namespace].names.push(alias.clone());
                }
            }
        }
    }

    fn add(&mut self, namespace: Namespace) -> NamespaceIx {
        self.list.push(namespace);
        NamespaceIx((self.list.len() - 1) as u16)
    }

    /// Resolves a name as DNS in the container `from` would while all containers are running.
    pub(super) fn resolve(&self, from: usize, name: &str, networks: &[Network]) -> Vec<Ipv4Addr> {
        let own_addresses = &self.of(from).addresses;
        match (name.parse(), name) {
            (Ok(address), _) => vec![address],
            (_, "localhost") => vec![Ipv4Addr::LOCALHOST],
            (_, "host.docker.internal") => own_addresses
                .iter()
                .take(1)
                .map(|(net, _)| networks[usize::from(net.0)].gateway)
                .collect(),
            _ => {
                let with_name =
                    self.list.iter().filter(|space| space.names.iter().any(|known| known == name));
                let is_joined = |net| own_addresses.iter().any(|(joined, _)| *joined == net);
                with_name
                    .filter_map(|space| space.addresses.iter().find(|(net, _)| is_joined(*net)))
                    .map(|(_, ip)| *ip)
                    .collect()
            }
        }
    }

    /// The namespace of a container.
    pub(super) fn of(&self, container: usize) -> &Namespace {
        &self.list[usize::from(self.by_container[container].0)]
    }
}

/// The container whose namespace `ix` ends up using, or `None` if the chain is a cycle.
fn end_of_chain(ix: usize, origins: &[Origin]) -> Option<usize> {
    let step = |&at: &usize| match origins[at] {
        Origin::Container(other) => Some(other),
        Origin::Own | Origin::Host | Origin::None => None,
    };
    let end = std::iter::successors(Some(ix), step).take(origins.len()).last()?;
    step(&end).is_none().then_some(end)
}

/// The networks in which the service has no fixed address, so that Docker assigns one.
fn dynamic_networks(
    service: &ComposeService,
    addresses: &[(NetworkIx, Ipv4Addr)],
) -> Vec<NetworkIx> {
    let fixed: Vec<Ipv4Addr> = service
        .networks
        .iter()
        .filter_map(|attachment| attachment.address.as_ref()?.value.parse().ok())
        .collect();
    addresses.iter().filter(|(_, ip)| !fixed.contains(ip)).map(|(net, _)| *net).collect()
}

/// A new namespace for a container, with only a loopback interface.
fn new_namespace(ix: usize, it: &PlannedContainer) -> Namespace {
    let mut names = vec![it.service.name.clone(), it.name.clone()];
    names.extend(it.service.hostname.clone());
    names.extend(it.service.networks.iter().flat_map(|attachment| attachment.aliases.clone()));
    names.dedup();
    // Docker's default bridge has no DNS.
    if super::network::uses_default_bridge(it.service) {
        names.clear();
    }
    Namespace { owner: Some(ContainerIx(ix as u16)), names, ..Namespace::host() }
}

fn origin(
    ix: usize,
    planned: &[PlannedContainer],
    networks: &Networks,
    diagnostics: &mut Diagnostics,
) -> Origin {
    let service = planned[ix].service;
    let Some(mode) = &service.network_mode else { return Origin::Own };
    let other = match mode.value.as_str() {
        "host" => return Origin::Host,
        "none" => return Origin::None,
        "bridge" | "default" => return Origin::Own,
        mode => match (shares_network_of(service), mode.strip_prefix("container:")) {
            (Some(name), _) => planned.iter().position(|it| it.service.name == name),
            (None, Some(name)) => planned.iter().position(|it| it.name == name),
            (None, None) => None,
        },
    };
    match other.filter(|&other| other != ix) {
        Some(other) => Origin::Container(other),
        None if other.is_none()
            && mode.value.starts_with("container:")
            && !networks.knows_other_containers() =>
        {
            let key = [("key", format!("network_mode: {}", mode.value))];
            diagnostics.add(&mode.at, DiagnosticCode::KeyIgnored, key);
            Origin::None
        }
        None => {
            let name = mode.value.rsplit(':').next().unwrap_or_default();
            diagnostics.add(&mode.at, DiagnosticCode::ServiceMissing, [("name", name.into())]);
            Origin::None
        }
    }
}

/// Reports `ports:` on a container that has no network of its own.
fn check_ineffective_ports(it: &PlannedContainer, origin: &Origin, diagnostics: &mut Diagnostics) {
    let Some(port) = it.service.ports.first() else { return };
    match origin {
        Origin::Own => {}
        Origin::Host => diagnostics.add(&port.at, DiagnosticCode::PortsOnHost, []),
        Origin::None | Origin::Container(_) => {
            let service = [("service", it.service.name.clone())];
            diagnostics.add(&port.at, DiagnosticCode::PortsWithoutNetwork, service);
        }
    }
}
