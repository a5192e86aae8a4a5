//! Decides where each node that a fix adds will run, which address and port it gets, and how it is started.

use super::step::Step;
use crate::analysis::{Cluster, listing};
use crate::hosts::{Host, Placement, free_name, namespace, network_owner};
use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{Container, ContainerIx, Namespace};
use slotlab_common::model::topology::NodeLine;
use std::net::{IpAddr, Ipv4Addr};

const BUS_OFFSET: u16 = 10_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Launch {
    /// The script runs `redis-server`.
    Process,
    /// The script runs `docker run`.
    Container,
    /// The user starts it before the script, on another machine.
    Manual,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct NewNode {
    pub(crate) ix: ContainerIx,
    /// The member whose settings it gets.
    #[serde(rename = "model")]
    pub(crate) template: ContainerIx,
    pub(crate) host: Host,
    pub(crate) launch: Launch,
    /// The variable of the script that holds its address.
    pub(crate) variable: String,
    /// Its IP address or DNS name, if that follows from its host.
    pub(crate) ip: Option<String>,
    pub(crate) port: u16,
    pub(super) container: String,
    pub(super) bind: Option<Ipv4Addr>,
    /// The Docker network, or None for that of the user's machine.
    pub(super) network: Option<String>,
    /// The address of the machine at which its ports are published.
    announced: Option<String>,
}

impl NewNode {
    /// The nodes that these steps add. None if there is no free port.
    pub(super) fn all(cluster: &Cluster, steps: &[Step]) -> Option<Vec<NewNode>> {
        let mut all: Vec<NewNode> = Vec::new();
        for step in steps {
            if let Step::Add { node, master, host } = step {
                let template_ix =
                    all.iter().find(|it| it.ix == *master).map_or(*master, |it| it.template);
                all.push(NewNode::new(cluster, *node, template_ix, host, &all)?);
            }
        }
        Some(all)
    }

    fn new(
        cluster: &Cluster,
        ix: ContainerIx,
        template: ContainerIx,
        host: &Host,
        earlier: &[NewNode],
    ) -> Option<NewNode> {
        let spec = &cluster.spec;
        let members = || host.servers.iter().copied().filter(|ix| cluster.member(*ix).is_some());
        let (neighbour, is_new_host) =
            (members().next().unwrap_or(template), members().next().is_none());
        let (owner, is_loopback) = (network_owner(spec, neighbour), uses_loopback(cluster));
        let launch = match (uses_docker(cluster), is_loopback || owner.is_none()) {
            (true, _) => Launch::Container,
            (false, true) => Launch::Process,
            (false, false) => Launch::Manual,
        };
        let bind = bound_address(cluster, neighbour).filter(|_| owner.is_none());
        let bind = bind.map(|ip| host.name.parse().ok().filter(|_| is_new_host).unwrap_or(ip));
        let listed_host = |ix| listing::address(spec, ix).map(|(ip, _)| ip);
        let ip = match launch {
            Launch::Process => Some(bind.unwrap_or(Ipv4Addr::LOCALHOST).to_string()),
            _ => listed_host(neighbour).filter(|_| {
                !is_new_host && members().all(|it| listed_host(it) == listed_host(neighbour))
            }),
        };
        // A pasted machine with several nodes is a container without a server.
        let is_machine = ip.is_some() && !spec.servers().any(|(ix, _)| Some(ix) == owner);
        let network = match owner {
            Some(owner) => Some(network_of(spec, owner, is_loopback || is_machine)?),
            None => None,
        };
        let announced = cluster.config(neighbour)?.announce_ip.clone();
        let announced =
            announced.filter(|it| it.parse().is_ok_and(|ip| spec.host_addresses.contains(&ip)));
        let port = if is_loopback || owner.is_none() || announced.is_some() {
            free_port(spec, earlier, &|_| true)?
        } else if launch == Launch::Manual && !host.servers.is_empty() {
            let is_on_host =
                |it| host.servers.contains(&it) || ip.is_some() && listed_host(it) == ip;
            free_port(spec, earlier, &is_on_host)?
        } else {
            cluster.config(template)?.port
        };
        let names = (1..u16::MAX).map(|number| format!("redis-new-{number}"));
        let container = names.filter(|name| spec.find(name).is_none()).nth(earlier.len())?;
        Some(NewNode {
            ix,
            template,
            host: Host { servers: vec![ix], ..host.clone() },
            launch,
            variable: format!("NEW_NODE_{}", earlier.len() + 1),
            ip,
            port,
            container,
            bind,
            network,
            announced,
        })
    }

    pub(crate) fn address(&self) -> Option<String> {
        self.ip.as_ref().map(|ip| format!("{ip}:{}", self.port))
    }

    /// The options of `docker run`, and those of the server, that start it as a container.
    pub(super) fn options(&self, is_pasted: bool) -> [Vec<String>; 2] {
        let network = self.network.as_deref().unwrap_or("host");
        let mut docker =
            ["--name", &self.container, "--network", network].map(String::from).to_vec();
        let mut variables = self.host.variables();
        variables.listed_address =
            self.ip.as_deref().filter(|_| is_pasted).map(|ip| (ip, self.port));
        for (name, value) in variables.entries() {
            if !value.is_empty() {
                docker.extend(["-e".into(), format!("{name}={value}")]);
            }
        }
        let mut server = vec!["--port".to_owned(), self.port.to_string()];
        if let Some(ip) = self.bind.map(|ip| ip.to_string()) {
            server.extend(["--bind".into(), ip.clone(), "--bind-source-addr".into(), ip]);
        }
        if let Some(ip) = &self.announced {
            server.extend(["--cluster-announce-ip".into(), ip.clone()]);
            for port in self.network.iter().flat_map(|_| [self.port, self.port + BUS_OFFSET]) {
                docker.extend(["-p".into(), format!("{port}:{port}")]);
            }
        }
        [docker, server]
    }
}

/// The `--network` of a container that shares the address of `owner`, or has its own beside it.
fn network_of(spec: &Spec, owner: ContainerIx, is_shared: bool) -> Option<String> {
    if is_shared {
        return Some(format!("container:{}", spec.container(owner)?.name));
    }
    let (network, _) = namespace_of(spec, owner)?.addresses.first()?;
    Some(spec.networks.get(usize::from(network.0))?.name.clone())
}

/// The next port above those of these servers that is free, as is its bus port.
fn free_port(
    spec: &Spec,
    earlier: &[NewNode],
    is_relevant: &dyn Fn(ContainerIx) -> bool,
) -> Option<u16> {
    let existing = spec.servers().map(|(ix, it)| (ix, [it.config.port, it.config.bus_port()]));
    let planned = earlier.iter().map(|it| (it.ix, [it.port, it.port.saturating_add(BUS_OFFSET)]));
    let used: Vec<[u16; 2]> =
        existing.chain(planned).filter(|it| is_relevant(it.0)).map(|it| it.1).collect();
    let published = || spec.namespaces.iter().flat_map(|it| &it.published).map(|it| it.host_port);
    let is_free = |port| used.iter().flatten().copied().chain(published()).all(|it| it != port);
    let (highest, max_port) = (used.iter().map(|[port, _]| *port).max()?, u16::MAX - BUS_OFFSET);
    (highest..=max_port)
        .chain(6379..=max_port)
        .find(|port| is_free(*port) && is_free(port + BUS_OFFSET))
}

pub(super) fn namespace_of(spec: &Spec, ix: ContainerIx) -> Option<&Namespace> {
    spec.namespaces.get(usize::from(namespace(spec, ix)?.0))
}

/// Whether the user reaches the nodes with `docker exec`.
pub(super) fn uses_docker(cluster: &Cluster) -> bool {
    // As in `Spec::is_host_only`: only a process of the user's machine has such a name.
    let is_process = |it: &Container| it.parent.is_none() && it.name.contains(':');
    !cluster.is_pasted() && !cluster.spec.containers.iter().any(is_process)
}

/// The one address that a member listens on.
fn bound_address(cluster: &Cluster, ix: ContainerIx) -> Option<Ipv4Addr> {
    match cluster.config(ix)?.bind[..] {
        [IpAddr::V4(ip)] if !ip.is_unspecified() => Some(ip),
        _ => None,
    }
}

/// Whether the nodes know each other by loopback addresses.
fn uses_loopback(cluster: &Cluster) -> bool {
    let spec = &cluster.spec;
    let first = cluster.masters().next().map(|master| master.ix);
    let own_file = || spec.servers().find(|(ix, _)| Some(*ix) == first)?.1.nodes_conf.as_deref();
    let lines = own_file().or(spec.shared_nodes_conf.as_deref()).unwrap_or_default().lines();
    let mut nodes = lines.filter_map(|line| line.parse::<NodeLine>().ok());
    nodes.any(|node| node.address.ip.parse().is_ok_and(|ip: Ipv4Addr| ip.is_loopback()))
}

/// Whether a new host could reach the nodes. It cannot if they know each other by one machine's loopback address.
pub(in crate::analysis) fn can_add_host(cluster: &Cluster) -> bool {
    match cluster.masters().next().and_then(|first| namespace_of(&cluster.spec, first.ix)) {
        Some(namespace) if namespace.owner.is_some() => {
            !namespace.addresses.is_empty() && !uses_loopback(cluster)
        }
        // Servers that bind different loopback addresses already stand in for separate hosts.
        _ => !cluster.spec.is_host_only() && 1 < cluster.hosts.len(),
    }
}

/// Whether the user can start a node on this host: it is a real machine, and was not merely guessed from one container.
pub(super) fn can_add_to(cluster: &Cluster, host: &Host) -> bool {
    host.placement == Placement::Known
        || host.placement == Placement::OwnAddress && cluster.is_pasted()
        || !can_add_host(cluster)
}

/// A new host whose name differs from those of `hosts`. If loopback addresses stand in for hosts, its name is the next
/// such address.
pub(super) fn new_host(cluster: &Cluster, hosts: &[Host]) -> Host {
    let bound = cluster.members.iter().filter_map(|member| bound_address(cluster, member.ix));
    let next_address = bound.filter(Ipv4Addr::is_loopback).max().and_then(|highest| {
        let above = (highest.to_bits() + 1..).map(Ipv4Addr::from_bits);
        let mut names = above.take_while(Ipv4Addr::is_loopback).map(|ip| ip.to_string());
        names.find(|name| hosts.iter().all(|host| host.name != *name))
    });
    let mut host = Host::new(next_address.unwrap_or_else(|| free_name(hosts)), Vec::new());
    if hosts.iter().any(|host| host.placement == Placement::OneProject) {
        host.placement = Placement::OneProject;
    }
    host
}
