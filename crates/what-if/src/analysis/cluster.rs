//! Captures a running cluster's layout and settings, so that an analysis can start copies of it with any seed.
//!
//! Each server of a copy starts with the `nodes.conf` and the configuration that it had when captured. Containers keep
//! their indices. Keys, clients, jobs and clock errors are not copied.

use super::Error;
use super::copy::{copy_spec, is_running};
use super::node_state::{NodeState, unreachable_peer};
use super::service::unserved;
use super::{gaps, listing};
use crate::hosts::{Host, network_owner};
use crate::server_names;
use serde::{Deserialize, Serialize};
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Millis, NodeId, Slot};
use slotlab_engine::sim::{Rule, SlotAvailability, World};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

const DEFAULT_WRITE_RATE: u64 = 10;
/// The most latency from network rules that is taken into account. Clients time out on a slower link anyway.
const MAX_ADDED_LATENCY: Millis = Millis(1000);
/// Every slot has a hash tag among the numbers below this.
const ALL_TAGS: u32 = 200_000;

/// A running member of the cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Member {
    pub(crate) ix: ContainerIx,
    pub(crate) id: NodeId,
    pub(crate) name: String,
    /// The master that it replicates.
    pub(crate) master: Option<ContainerIx>,
    /// If it is a master with slots: a hash tag for one of them.
    #[serde(rename = "tag")]
    pub(crate) hash_tag: Option<String>,
    /// Its state when it was captured, which a copy must reach.
    #[serde(default)]
    pub(super) state: NodeState,
    /// A running node that it suspected, or had no address for, when it was captured.
    #[serde(default)]
    pub(super) unreachable: Option<ContainerIx>,
}

impl Member {
    pub(crate) fn has_slots(&self) -> bool {
        self.hash_tag.is_some()
    }
}

/// A cluster's layout and settings, from which an analysis starts its copies.
///
/// It includes each server's configuration and `nodes.conf`, and the network's rules and latency.
/// It does not include keys, clients or clock offsets.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Cluster {
    pub(super) spec: Spec,
    #[serde(default)]
    pub(super) runtime_settings: super::copy::RuntimeSettings,
    /// The network's rules, the oldest first.
    pub(super) rules: Vec<Rule>,
    /// The running nodes, in the order of their containers.
    pub members: Vec<Member>,
    /// The names of the nodes that the cluster knows, but that do not run.
    #[serde(default)]
    pub(super) absent: Vec<String>,
    /// The containers whose script or job was still running. A copy does not run them.
    #[serde(default)]
    pub(super) unfinished_jobs: Vec<String>,
    /// A member that cannot get a new address.
    #[serde(default)]
    pub(super) fixed_address: Option<ContainerIx>,
    /// [`Cluster::hash_sync_settings`] when it was captured.
    #[serde(default)]
    pub(super) sync_settings: u64,
    /// Whether only the layout is being analyzed, as in a lesson check. The preconditions for a verdict are then not
    /// checked.
    #[serde(default)]
    pub(super) is_layout_only: bool,
    /// The hosts. Each lists only the servers that are in `members`.
    pub hosts: Vec<Host>,
    /// The hosts of the servers that a fix is going to start.
    #[serde(default)]
    pub(super) planned_hosts: Vec<Host>,
    /// Containers whose server is down while others still use their network. In a copy they run without it.
    #[serde(default)]
    pub(super) stopped_owners: BTreeSet<ContainerIx>,
    /// Writes per second of each client.
    pub(super) write_rate: u64,
    /// How many replicas a client waits for after each write.
    #[serde(rename = "wait")]
    pub(super) wait_replicas: u32,
    /// The library that clients use. Without one they find the current master at once.
    #[serde(default)]
    pub client: Option<ClientConfig>,
    /// The assumed options of the library, which also apply to one that is chosen later.
    #[serde(default)]
    pub(super) client_options: Vec<(String, String)>,
    /// The master that `CLUSTER SLOTS` lists first.
    #[serde(default)]
    pub(super) first_listed: Option<ContainerIx>,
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
        let availability = world.availability();
        match unserved(world, &availability) {
            slots if 0 < slots && !availability.owners().is_empty() => Err(Error::Down(slots)),
            _ => Cluster::capture_in_any_state(world, hosts),
        }
    }

    pub(super) fn capture_in_any_state(world: &World, hosts: &[Host]) -> Result<Cluster, Error> {
        let availability = world.availability();
        let owners = availability.owners();
        let error =
            if owners.is_empty() { Error::NoCluster } else { Error::Down(Slot::COUNT.into()) };
        let first = owners.into_iter().find(|ix| world.node(*ix).is_some()).ok_or(error)?;
        let servers: Vec<ContainerIx> = world.spec().servers().map(|(ix, _)| ix).collect();
        let members = members(world, &availability, &servers);
        let mut rules: Vec<Rule> = world.rules().cloned().collect();
        rules.reverse();
        let stopped_owners = stopped_owners(world);
        let mut cluster = Cluster {
            spec: copy_spec(world, first, hosts, &stopped_owners),
            runtime_settings: super::copy::RuntimeSettings::of(world),
            stopped_owners,
            rules,
            unfinished_jobs: unfinished_jobs(world),
            fixed_address: members.iter().map(|it| it.ix).find(|ix| !world.can_change_address(*ix)),
            sync_settings: 0,
            is_layout_only: false,
            members,
            absent: absent_nodes(world, first, &servers),
            hosts: Vec::new(),
            planned_hosts: Vec::new(),
            write_rate: DEFAULT_WRITE_RATE,
            wait_replicas: 0,
            client: None,
            client_options: Vec::new(),
            first_listed: availability.spans.iter().find_map(|span| span.owner),
            assumed: Vec::new(),
            ignored: Vec::new(),
        };
        let with_members = |host: &Host| {
            let servers: Vec<ContainerIx> =
                host.servers.iter().copied().filter(|ix| cluster.member(*ix).is_some()).collect();
            (!servers.is_empty()).then(|| Host { servers, ..host.clone() })
        };
        cluster.hosts = hosts.iter().filter_map(with_members).collect();
        cluster.sync_settings = cluster.hash_sync_settings();
        cluster.keep_layout()?;
        Ok(cluster)
    }

    /// Validates the cluster for an analysis. Call it last, after all settings are assumed.
    pub(super) fn prepare(&mut self) -> Result<(), Error> {
        self.check_timeout()?;
        self.check_client_options(self.client.as_ref().as_slice())?;
        for ix in self.members.iter().map(|it| it.ix).filter(|_| !self.is_layout_only) {
            gaps::check_pasted_settings(&self.spec, ix)?;
            gaps::check(&self.spec, ix, gaps::ALWAYS_RELEVANT)?;
            if gaps::restarts_after_crash(&self.spec, ix) {
                gaps::check(&self.spec, ix, gaps::AT_RESTART)?;
            }
        }
        self.keep_layout()
    }

    /// Turns off replica migration if it would change the layout: after a restart, Redis moves a spare replica to a
    /// master that has none.
    pub(super) fn keep_layout(&mut self) -> Result<(), Error> {
        if self.is_uneven() && self.configs().any(|config| config.allow_replica_migration) {
            self.assume("cluster-allow-replica-migration", "no")?;
        }
        Ok(())
    }

    /// Whether one master has no replica and another has several.
    pub(super) fn is_uneven(&self) -> bool {
        let counts: Vec<usize> =
            self.masters().map(|master| self.replicas(master.ix).count()).collect();
        counts.contains(&0) && counts.iter().any(|count| 1 < *count)
    }

    /// A hash of the settings that decide whether a replica can sync.
    pub(super) fn hash_sync_settings(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        for config in self.configs() {
            (config.profile(), &config.requirepass, &config.masterauth, config.get("masteruser"))
                .hash(&mut hasher);
        }
        hasher.finish()
    }

    /// Whether it comes from a pasted listing.
    pub fn is_pasted(&self) -> bool {
        self.members.iter().any(|member| listing::address(&self.spec, member.ix).is_some())
    }

    /// Names the nodes of a pasted listing `host:port`, as the listing does.
    pub fn use_listed_names(&mut self) {
        for member in &mut self.members {
            if let Some((host, port)) = listing::address(&self.spec, member.ix) {
                member.name = format!("{host}:{port}");
            }
        }
    }

    /// This cluster plus the nodes that have joined a copy of it, with their hosts. The result is used only to name
    /// failure cases.
    pub(super) fn with_added_nodes(&self, copy: &World) -> Cluster {
        let mut extended = Cluster { spec: copy.spec().clone(), ..self.clone() };
        let Ok(recaptured) = self.recapture(copy) else { return extended };
        for member in recaptured.members.into_iter().filter(|it| self.member(it.ix).is_none()) {
            if let Some(host) =
                recaptured.hosts.iter().find(|host| host.servers.contains(&member.ix))
            {
                match extended.hosts.iter_mut().find(|existing| existing.name == host.name) {
                    Some(existing) => existing.servers.push(member.ix),
                    None => extended.hosts.push(Host { servers: vec![member.ix], ..host.clone() }),
                }
            }
            extended
                .members
                .insert(extended.members.partition_point(|it| it.ix < member.ix), member);
        }
        extended
    }

    /// Sets the node names used in reports and case IDs. A node keeps its name if `name` returns
    /// `None`.
    pub fn rename(&mut self, name: impl Fn(NodeId) -> Option<String>) {
        for member in &mut self.members {
            member.name = name(member.id).unwrap_or_else(|| std::mem::take(&mut member.name));
        }
    }

    /// A hash of everything on which the results of an analysis depend. It does not change while a cluster is idle.
    pub fn signature(&self) -> u64 {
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
        let delay = |rule: &Rule| {
            if let slotlab_engine::sim::RuleEffect::Slow(micros) = rule.verdict {
                micros
            } else {
                0
            }
        };
        let added = self.rules.iter().map(delay).max().unwrap_or(0).min(MAX_ADDED_LATENCY.micros());
        Millis((self.spec.latency.base_us + self.spec.latency.jitter_us + added) / 1000)
    }
}

/// The running servers that own slots, or that an owner knows.
fn members(world: &World, availability: &SlotAvailability, servers: &[ContainerIx]) -> Vec<Member> {
    let (mut tags, owners) = (hash_tags(world, availability), availability.owners());
    let member = |(&ix, name): (&ContainerIx, String)| {
        let (state, id) = (NodeState::of(world, ix)?, world.node(ix)?.cluster().myself());
        owners.iter().find_map(|owner| world.node(*owner)?.cluster().find(&id))?;
        let (hash_tag, unreachable) = (tags.remove(&ix), unreachable_peer(world, ix));
        Some(Member { ix, id, name, master: state.master, hash_tag, state, unreachable })
    };
    servers.iter().zip(server_names::of(world.spec(), servers)).filter_map(member).collect()
}

/// The scripts that still run, other than those which only keep their servers running.
fn unfinished_jobs(world: &World) -> Vec<String> {
    let has_server = |ix| world.spec().containers.iter().any(|it| it.parent == Some(ix));
    let is_shared = |ix| {
        world.nodes().any(|(node, _)| crate::hosts::network_owner(world.spec(), node) == Some(ix))
    };
    let jobs = world.container_ixs().filter(|ix| {
        world.is_up(*ix) && world.job_of(*ix).is_some() && !has_server(*ix) && !is_shared(*ix)
    });
    jobs.filter_map(|ix| Some(world.spec().container(ix)?.service.clone())).collect()
}

/// For each master with slots, a hash tag of one of them; if possible of one that is not migrating.
fn hash_tags(world: &World, availability: &SlotAvailability) -> BTreeMap<ContainerIx, String> {
    let owners = availability.owners();
    let mut tags = BTreeMap::new();
    for number in 0_u32.. {
        let tag = number.to_string();
        let slot = Slot::of(tag.as_bytes());
        let is_stable = |ix: &ContainerIx| {
            world.node(*ix).is_none_or(|it| it.cluster().migrating(slot).is_none())
        };
        if let Some(owner) =
            availability.of(slot).owner.filter(|ix| is_stable(ix) || ALL_TAGS < number)
        {
            tags.entry(owner).or_insert(tag);
        }
        if tags.len() == owners.len() {
            break;
        }
    }
    tags
}

/// The names of the servers that `master` knows, but that do not run.
fn absent_nodes(world: &World, master: ContainerIx, servers: &[ContainerIx]) -> Vec<String> {
    let is_known = |ix| world.node(master)?.cluster().find(&world.node_id(ix)?);
    let names = servers.iter().zip(server_names::of(world.spec(), servers));
    names
        .filter(|(ix, _)| !is_running(world, **ix) && is_known(**ix).is_some())
        .map(|it| it.1)
        .collect()
}

/// The containers that do not run, although a running container uses their network.
fn stopped_owners(world: &World) -> BTreeSet<ContainerIx> {
    let running = world.container_ixs().filter(|ix| is_running(world, *ix));
    let owners = running.filter_map(|ix| network_owner(world.spec(), ix));
    owners.filter(|owner| !is_running(world, *owner)).gather()
}
