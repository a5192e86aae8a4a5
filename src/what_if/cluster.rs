//! A cluster's layout and settings, from which copies are started with any seed.
//!
//! Each server of a copy finds the `nodes.conf` and the configuration that it has now. Containers keep their indices.
//! Absent: keys, clients, jobs and clock errors.

use super::Error;
use super::service::unserved;
use crate::hosts::{HOST_VARIABLE, Host, ZONE_VARIABLE, network_owner};
use crate::server_names;
use crate::shapes::spec::{ContainerIx, Program};
use crate::shapes::{Config, Spec};
use crate::sim::{ContainerState, Rule, Service, World};
use crate::words::order::Gather;
use crate::words::{Millis, NodeId, Slot};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::net::Ipv4Addr;

/// More servers share one `nodes.conf`, since the size of all of them grows with the square of their number.
const MAX_OWN_FILES: usize = 30;
const DEFAULT_WRITE_RATE: u64 = 10;

/// A running member of the cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub(crate) struct Member {
    pub(crate) ix: ContainerIx,
    pub(crate) id: NodeId,
    pub(crate) name: String,
    /// The master that it replicates.
    pub(crate) master: Option<ContainerIx>,
    /// If it is a master with slots: a hash tag for one of them.
    pub(crate) tag: Option<String>,
}

impl Member {
    pub(crate) fn has_slots(&self) -> bool {
        self.tag.is_some()
    }
}

/// A cluster's layout and settings, from which an analysis starts its copies.
///
/// It includes each server's configuration and `nodes.conf`, and the network's rules and latency.
/// It does not include keys, clients or clock offsets.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Cluster {
    pub(super) spec: Spec,
    /// The network's rules, the oldest first.
    pub(super) rules: Vec<Rule>,
    /// In the order of their containers.
    pub(crate) members: Vec<Member>,
    /// The names of the nodes that the cluster knows, but that do not run.
    #[serde(default)]
    pub(super) absent: Vec<String>,
    /// Each lists its members only.
    pub(crate) hosts: Vec<Host>,
    /// Containers whose server is down while others still use their network. In a copy they run without it.
    #[serde(default)]
    pub(super) stopped_owners: BTreeSet<ContainerIx>,
    /// Writes per second of each client.
    pub(super) write_rate: u64,
    /// How many replicas a client waits for after each write.
    pub(super) wait: u32,
    /// The directives that were assumed, as lines of `redis.conf`.
    pub(super) assumed: Vec<String>,
    /// The names of the directives that were left out: they differ by node, or are not simulated.
    #[serde(default)]
    pub(super) ignored: Vec<String>,
}

impl Cluster {
    /// Captures the cluster that is running in `world`. A paused server counts as stopped.
    ///
    /// `hosts` says which servers fail together. If it is empty, there are no host or zone cases.
    ///
    /// If one master has no replica and another has several, the copies run with
    /// `cluster-allow-replica-migration no`, so that they keep the captured layout.
    ///
    /// # Errors
    /// [`Error::NoCluster`] if no server owns slots, and [`Error::Down`] if some slots are not
    /// served.
    pub fn capture(world: &World, hosts: &[Host]) -> Result<Cluster, Error> {
        let service = world.service();
        let first = *service.owners().first().ok_or(Error::NoCluster)?;
        match unserved(world, &service) {
            0 => {}
            slots => return Err(Error::Down(slots)),
        }
        let mut tags = hash_tags(&service);
        let view = world.node(first).ok_or(Error::NoCluster)?.cluster();
        let servers: Vec<ContainerIx> = world.spec().servers().map(|(ix, _)| ix).collect();
        let member = |(&ix, name): (&ContainerIx, String)| {
            let cluster = world.node(ix).filter(|_| is_running(world, ix))?.cluster();
            let (id, tag) = (cluster.myself(), tags.remove(&ix));
            let master = cluster.my_master().and_then(|id| world.had_id(id));
            (tag.is_some() || view.find(&id).is_some()).then_some(Member {
                ix,
                id,
                name,
                master,
                tag,
            })
        };
        let members: Vec<Member> = servers
            .iter()
            .zip(server_names::of(world.spec(), &servers))
            .filter_map(member)
            .collect();
        let mut rules: Vec<Rule> = world.rules().cloned().collect();
        rules.reverse();
        let stopped_owners = stopped_owners(world);
        let mut cluster = Cluster {
            spec: copy_spec(world, first, hosts, &stopped_owners),
            stopped_owners,
            rules,
            members,
            absent: absent_nodes(world, first, &servers),
            hosts: Vec::new(),
            write_rate: DEFAULT_WRITE_RATE,
            wait: 0,
            assumed: Vec::new(),
            ignored: Vec::new(),
        };
        let with_members = |host: &Host| {
            let servers: Vec<ContainerIx> =
                host.servers.iter().copied().filter(|ix| cluster.member(*ix).is_some()).collect();
            (!servers.is_empty()).then(|| Host { servers, ..host.clone() })
        };
        cluster.hosts = hosts.iter().filter_map(with_members).collect();
        // After a restart Redis moves a spare replica to a master without one, which would be another layout.
        if cluster.would_migrate() {
            cluster.assume("cluster-allow-replica-migration", "no")?;
        }
        Ok(cluster)
    }

    fn would_migrate(&self) -> bool {
        let counts: Vec<usize> =
            self.masters().map(|master| self.replicas(master.ix).count()).collect();
        counts.contains(&0)
            && counts.iter().any(|count| 1 < *count)
            && self.configs().any(|config| config.allow_replica_migration)
    }

    /// The cluster in a copy of this one that was changed. Names and assumptions stay.
    pub(super) fn recapture(&self, world: &World) -> Result<Cluster, Error> {
        let mut changed =
            Cluster::capture(world, &crate::hosts::group(world.spec(), Some(&[]), &|_| None))?;
        changed.name_after_hosts();
        changed.rename(|id| self.members.iter().find(|it| it.id == id).map(|it| it.name.clone()));
        Ok(Cluster {
            write_rate: self.write_rate,
            wait: self.wait,
            stopped_owners: self.stopped_owners.clone(),
            assumed: self.assumed.clone(),
            ignored: self.ignored.clone(),
            ..changed
        })
    }

    /// Calls a node like its host if its name is only a simulated address, which means nothing to the user.
    fn name_after_hosts(&mut self) {
        for member in &mut self.members {
            let address =
                member.name.trim_start_matches("redis-").replace('-', ".").parse::<Ipv4Addr>();
            if let (Ok(_), Some(host)) =
                (address, self.hosts.iter().find(|host| host.servers == [member.ix]))
            {
                member.name.clone_from(&host.name);
            }
        }
    }

    /// Sets the node names used in reports and case IDs. A node keeps its name if `name` returns
    /// `None`.
    pub fn rename(&mut self, name: impl Fn(NodeId) -> Option<String>) {
        for member in &mut self.members {
            member.name = name(member.id).unwrap_or_else(|| std::mem::take(&mut member.name));
        }
    }

    /// A hash of all that results depend on. It does not change while a cluster is idle.
    pub(crate) fn signature(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        (&self.members, &self.hosts, &self.rules, self.spec.latency).hash(&mut hasher);
        self.configs().for_each(|config| config.hash(&mut hasher));
        hasher.finish()
    }

    pub(crate) fn member(&self, ix: ContainerIx) -> Option<&Member> {
        self.members
            .binary_search_by_key(&ix, |member| member.ix)
            .ok()
            .map(|index| &self.members[index])
    }

    pub(crate) fn name(&self, ix: ContainerIx) -> &str {
        self.member(ix).map_or("?", |member| &member.name)
    }

    /// The masters with slots.
    pub(crate) fn masters(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.has_slots())
    }

    pub(super) fn replicas(&self, master: ContainerIx) -> impl Iterator<Item = ContainerIx> {
        self.members
            .iter()
            .filter(move |member| member.master == Some(master))
            .map(|member| member.ix)
    }

    /// The master with slots of a node's shard.
    pub(super) fn master_of(&self, ix: ContainerIx) -> Option<&Member> {
        self.member(self.member(ix)?.master.unwrap_or(ix)).filter(|member| member.has_slots())
    }

    pub(super) fn config(&self, ix: ContainerIx) -> Option<&Config> {
        match &self.spec.container(ix)?.program {
            Program::Server(server) => Some(&server.config),
            _ => None,
        }
    }

    pub(super) fn configs(&self) -> impl Iterator<Item = &Config> {
        self.members.iter().filter_map(|member| self.config(member.ix))
    }

    /// The longest node timeout of any member.
    pub(super) fn node_timeout(&self) -> Millis {
        self.configs().map(|config| config.cluster_node_timeout).max().unwrap_or_default()
    }

    /// The longest time that a packet takes.
    pub(super) fn max_latency(&self) -> Millis {
        Millis((self.spec.latency.base_us + self.spec.latency.jitter_us) / 1000)
    }
}

/// For each master with slots, a hash tag of one of them.
fn hash_tags(service: &Service) -> BTreeMap<ContainerIx, String> {
    let owners = service.owners();
    let mut tags = BTreeMap::new();
    for number in 0_u32.. {
        let tag = number.to_string();
        service.of(Slot::of(tag.as_bytes())).owner.map(|owner| tags.entry(owner).or_insert(tag));
        if tags.len() == owners.len() {
            break;
        }
    }
    tags
}

/// A server that is paused, is still starting or has lost its network counts as stopped.
fn is_running(world: &World, ix: ContainerIx) -> bool {
    let has_started = world.server(ix).map_or(world.is_up(ix), |_| world.node(ix).is_some());
    has_started && world.state(ix) != ContainerState::Paused && !world.has_lost_network(ix)
}

fn absent_nodes(world: &World, master: ContainerIx, servers: &[ContainerIx]) -> Vec<String> {
    let is_known = |ix| world.node(master)?.cluster().find(&world.node_id(ix)?);
    let named = servers.iter().zip(server_names::of(world.spec(), servers));
    named
        .filter(|(ix, _)| !is_running(world, **ix) && is_known(**ix).is_some())
        .map(|it| it.1)
        .collect()
}

fn stopped_owners(world: &World) -> BTreeSet<ContainerIx> {
    let running = world.container_ixs().filter(|ix| is_running(world, *ix));
    let owners = running.filter_map(|ix| network_owner(world.spec(), ix));
    owners.filter(|owner| !is_running(world, *owner)).gather()
}

/// The world's spec, with each server as it is now and no job left to run.
fn copy_spec(
    world: &World,
    master: ContainerIx,
    hosts: &[Host],
    stopped_owners: &BTreeSet<ContainerIx>,
) -> Spec {
    let conf_of = |ix| world.node(ix).and_then(|node| node.disk().nodes_conf);
    let mut spec = Spec { latency: world.latency(), known: None, ..world.spec().clone() };
    if MAX_OWN_FILES < spec.servers().count() {
        spec.known = conf_of(master).map(|conf| shared_conf(&conf).into());
    }
    spec.namespaces.iter_mut().for_each(|namespace| namespace.drawn.clear());
    let host_of: BTreeMap<ContainerIx, &Host> =
        hosts.iter().flat_map(|host| host.servers.iter().map(move |ix| (*ix, host))).gather();
    for (ix, container) in (0..).map(ContainerIx).zip(&mut spec.containers) {
        container.depends_on.clear();
        container.down = !is_running(world, ix) && !stopped_owners.contains(&ix);
        if let Some(host) = host_of.get(&ix) {
            container.variables.insert(HOST_VARIABLE.into(), host.name.clone());
            container.variables.insert(ZONE_VARIABLE.into(), host.zone.clone());
        }
        match &mut container.program {
            program if stopped_owners.contains(&ix) => {
                *program = Program::Other { image: String::new() }
            }
            // A program inside another container would start with it.
            Program::Server(server) if !container.down || container.inside.is_none() => {
                if let Some(node) = world.node(ix) {
                    server.config = node.config().clone();
                }
                let is_known = |id: &NodeId| {
                    spec.known.as_ref().is_some_and(|known| known.contains(&id.to_string()))
                };
                server.node_id = world.node_id(ix).filter(is_known);
                server.nodes_conf = server
                    .node_id
                    .is_none()
                    .then(|| conf_of(ix))
                    .flatten()
                    .map(|conf| conf.to_string());
            }
            Program::Other { .. } => {}
            program => *program = Program::Other { image: String::new() },
        }
    }
    spec
}

/// A node's `nodes.conf` as one that all can read: nobody is `myself`, and no slot is open.
fn shared_conf(conf: &str) -> String {
    let line =
        |line: &str| line.split(" [").next().unwrap_or(line).replacen("myself,", "", 1) + "\n";
    conf.lines().map(line).collect()
}
