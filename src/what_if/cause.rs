//! Why a cluster stays down or loses data. A run ends when a cause is found that rules out a recovery.

use super::conf_text::USER;
use super::node_state::{flagged_peers, master_of, running_node};
use super::service::{broken_migrations, lacks_replicas};
use super::{Case, Cluster, Fault};
use crate::node::Node;
use crate::shapes::Config;
use crate::shapes::message::Flags;
use crate::shapes::spec::ContainerIx;
use crate::sim::World;
use crate::sim::service::SlotAnswer;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Cause {
    /// This many further nodes use the network of a lost container.
    SharedNetwork(usize),
    NoMajority {
        left: usize,
        masters: usize,
    },
    /// All masters run and reach each other, but clients reach none.
    ClientsCutOff,
    /// This master has no replica left.
    NoReplica(ContainerIx),
    /// The data of this master's replicas is too old.
    StaleReplica(ContainerIx),
    /// This master's replicas have `cluster-replica-no-failover`.
    FailoverDisabled(ContainerIx),
    /// This master refuses writes because of `min-replicas-to-write`.
    TooFewReplicas(ContainerIx),
    /// The run ended before an election succeeded.
    NoElection,
    /// This master's replicas do not have its password.
    ReplicaAuth(ContainerIx),
    /// This master's replicas cannot load its snapshots.
    SnapshotVersion(ContainerIx),
    /// This master has fewer replicas than its clients `WAIT` for.
    WaitUnsatisfied(ContainerIx),
    /// The first node has no address for the second.
    NoAddress(ContainerIx, ContainerIx),
    /// Too few reports reach this master's replicas for it to be marked FAIL.
    NotDetected(ContainerIx),
    /// This slot's migration has lost its source or its target.
    OpenSlot(u16),
    /// The nodes know each other only by their old addresses.
    AddressesChanged,
    /// The master of some slots has lost its identity, and no replica took over.
    DiskLost,
    UnassignedSlots,
    WritesPaused,
    /// This master answers a new client with this error.
    WritesRejected(ContainerIx, String),
    /// A master returned without its data before it was replaced.
    RestartedEmpty,
    /// A replica without its master's data was promoted.
    UnsyncedReplica,
    /// Keys are missing after a script.
    KeysMissing,
}

impl Cause {
    pub(crate) const fn name(&self) -> &'static str {
        match self {
            Cause::SharedNetwork(_) => "shared-network-namespace",
            Cause::NoMajority { .. } | Cause::ClientsCutOff => "no-majority",
            Cause::NoReplica(_) => "no-replica",
            Cause::StaleReplica(_) => "replica-too-stale",
            Cause::FailoverDisabled(_) => "failover-disabled",
            Cause::TooFewReplicas(_) => "too-few-replicas",
            Cause::NoElection => "no-election",
            Cause::ReplicaAuth(_) => "replica-password",
            Cause::SnapshotVersion(_) => "snapshot-version",
            Cause::WaitUnsatisfied(_) => "wait-unsatisfied",
            Cause::NoAddress(..) => "no-address",
            Cause::NotDetected(_) => "not-detected",
            Cause::OpenSlot(_) => "open-slot",
            Cause::AddressesChanged => "addresses-changed",
            Cause::DiskLost => "disk-lost",
            Cause::UnassignedSlots => "unassigned-slots",
            Cause::WritesPaused => "writes-paused",
            Cause::WritesRejected(..) => "writes-rejected",
            Cause::RestartedEmpty => "restarted-empty",
            Cause::UnsyncedReplica => "unsynced-replica",
            Cause::KeysMissing => "keys-missing",
        }
    }

    /// The master that it is about.
    pub(super) fn master_mut(&mut self) -> Option<&mut ContainerIx> {
        match self {
            Cause::NoReplica(ix)
            | Cause::StaleReplica(ix)
            | Cause::FailoverDisabled(ix)
            | Cause::TooFewReplicas(ix)
            | Cause::ReplicaAuth(ix)
            | Cause::SnapshotVersion(ix)
            | Cause::WaitUnsatisfied(ix)
            | Cause::NotDetected(ix) => Some(ix),
            _ => None,
        }
    }
}

/// What was done to a copy.
#[derive(Clone, Debug, Default)]
pub(super) struct Impact {
    pub(super) fault: Option<Fault>,
    pub(super) has_script: bool,
    /// The masters with slots before the run.
    pub(super) masters: Vec<ContainerIx>,
    /// The nodes that clients have lost for good.
    pub(super) gone: Vec<ContainerIx>,
    /// Those of them that were killed, and those that keep running.
    pub(super) killed: Vec<ContainerIx>,
    pub(super) unreachable: Vec<ContainerIx>,
    /// How many of them only lack the network of a lost container.
    pub(super) dependents: usize,
}

impl Impact {
    pub(super) fn of(cluster: &Cluster, case: &Case) -> Impact {
        Impact {
            fault: Some(case.fault),
            has_script: false,
            masters: cluster.masters().map(|master| master.ix).collect(),
            gone: if case.fault.is_permanent() { case.affected(cluster) } else { Vec::new() },
            killed: if case.fault == Fault::Lose { case.nodes.clone() } else { Vec::new() },
            unreachable: case.unreachable(cluster),
            dependents: case.dependents(cluster).len(),
        }
    }

    /// Whether nodes may stop and start again.
    pub(super) fn may_restart(&self) -> bool {
        self.has_script || matches!(self.fault, Some(Fault::Crash | Fault::NewAddress { .. }))
    }

    fn is_available(&self, world: &World, ix: ContainerIx) -> bool {
        !self.gone.contains(&ix) && running_node(world, ix).is_some()
    }
}

/// What prevents a failover now, each kind once; empty if one may still happen.
pub(super) fn blocking(world: &World, impact: &Impact) -> Vec<Cause> {
    let owners = world.service().owners();
    // The far side of a partition may have elected masters, which clients know nothing of.
    let all = if impact.has_script { &owners } else { &impact.masters };
    let is_lost = |ix: &&ContainerIx| !impact.is_available(world, **ix);
    let (masters, left) = (all.len(), all.len() - all.iter().filter(is_lost).count());
    let offline = |ix: ContainerIx| impact.may_restart() && world.has_lost_network(ix);
    let dependents = impact.dependents.max(world.nodes().filter(|(ix, _)| offline(*ix)).count());
    let running = all.iter().filter(|ix| impact.unreachable.contains(ix) || offline(**ix)).count();
    // They keep their loopback and their majority, so they lack nothing but the network.
    if 0 < dependents && masters / 2 < running {
        return vec![Cause::SharedNetwork(dependents)];
    }
    let no_majority =
        if running == masters { Cause::ClientsCutOff } else { Cause::NoMajority { left, masters } };
    let has_majority = masters / 2 < left || masters == 0;
    let mut causes = Vec::from_iter((!has_majority).then_some(no_majority));
    for &master in all.iter().filter(is_lost).filter(|ix| owners.contains(ix)) {
        let cause = of_shard(world, impact, master, has_majority);
        causes.extend(cause.filter(|cause| causes.iter().all(|it| it.name() != cause.name())));
    }
    if !causes.is_empty() && 0 < dependents {
        causes.insert(0, Cause::SharedNetwork(dependents));
    }
    causes
}

/// Why no replica can replace a lost master.
fn of_shard(
    world: &World,
    impact: &Impact,
    master: ContainerIx,
    has_majority: bool,
) -> Option<Cause> {
    let available = world.nodes().filter(|(ix, _)| impact.is_available(world, *ix));
    let replicas: Vec<&Node> = available
        .map(|(_, node)| node)
        .filter(|node| master_of(world, node) == Some(master))
        .collect();
    let willing = || replicas.iter().filter(|node| !node.config().replica_no_failover);
    let Some(first) = willing().next() else {
        return Some(if replicas.is_empty() {
            interrupted_import(world, impact, master).unwrap_or(Cause::NoReplica(master))
        } else {
            Cause::FailoverDisabled(master)
        });
    };
    if !willing().all(|node| is_stale(world, node)) {
        return None;
    }
    // Every replica that cannot take over becomes stale in the end, so that is the last explanation.
    let source = &world.server(master)?.config;
    if lacks_password(first.config(), source) {
        Some(Cause::ReplicaAuth(master))
    } else if !first.config().profile().can_load(source.profile()) {
        Some(Cause::SnapshotVersion(master))
    } else if !has_majority {
        None
    } else if flagged_peers(world, first, Flags::FAIL).contains(&master) {
        missing_address(world, impact).or(Some(Cause::StaleReplica(master)))
    } else {
        missing_address(world, impact).or(Some(Cause::NotDetected(master)))
    }
}

/// A slot that a lost master had just taken over, which neither its source nor its promoted replica has learnt.
fn interrupted_import(world: &World, impact: &Impact, master: ContainerIx) -> Option<Cause> {
    let service = world.service();
    let sources =
        world.nodes().filter(|(ix, _)| impact.has_script && impact.is_available(world, *ix));
    let mut slots =
        sources.flat_map(|(_, node)| node.cluster().all_migrating()).map(|(slot, _)| slot);
    slots
        .find(|slot| service.of(*slot).owner == Some(master))
        .map(|slot| Cause::OpenSlot(slot.number()))
}

/// With ACL users, `requirepass` does not show what a replica needs.
fn lacks_password(replica: &Config, master: &Config) -> bool {
    let names_user =
        replica.get("masteruser").is_some_and(|user| !["", "default"].contains(&&*user));
    master.others.iter().all(|(name, _)| name != USER)
        && (names_user || replica.masterauth != master.requirepass)
}

fn missing_address(world: &World, impact: &Impact) -> Option<Cause> {
    let matters = |ix: &ContainerIx| impact.gone.contains(ix) || world.node(*ix).is_some();
    world.nodes().filter(|(ix, _)| !impact.gone.contains(ix)).find_map(|(ix, node)| {
        Some(Cause::NoAddress(
            ix,
            flagged_peers(world, node, Flags::NOADDR).into_iter().find(matters)?,
        ))
    })
}

/// A node that has lost the address of a master, and so redirects its clients to `:0`; and that master's slots.
pub(super) fn lost_redirection(
    cluster: &Cluster,
    world: &World,
    impact: &Impact,
) -> Option<(Cause, u32)> {
    let had_addresses = |ix| cluster.member(ix).is_none_or(|it| it.unreachable.is_none());
    let mut nodes =
        world.nodes().filter(|(ix, _)| impact.is_available(world, *ix) && had_addresses(*ix));
    nodes.find_map(|(ix, node)| {
        flagged_peers(world, node, Flags::NOADDR).into_iter().find_map(|peer| {
            let slots = running_node(world, peer)?.cluster().me().slots().len();
            (0 < slots).then_some((Cause::NoAddress(ix, peer), slots.into()))
        })
    })
}

/// Why writes fail although every slot has a running master.
pub(super) fn refusing(world: &World, impact: &Impact, wait: u32) -> Option<Cause> {
    let service = world.service();
    if !service.spans.iter().all(|span| span.owner.is_some_and(|ix| impact.is_available(world, ix)))
    {
        return None;
    }
    let lacks_good_replicas = |ix: &ContainerIx| {
        world.node(*ix).is_some_and(|node| {
            let config = node.config();
            0 < config.min_replicas_max_lag
                && node.replication().good_replicas() < config.min_replicas_to_write
        })
    };
    let owners = || service.owners().into_iter();
    let open = broken_migrations(world, &service, &impact.gone).iter().next();
    open.map(|slot| Cause::OpenSlot(slot.number()))
        .or_else(|| owners().find(lacks_good_replicas).map(Cause::TooFewReplicas))
        .or_else(|| {
            owners()
                .find(|ix| lacks_replicas(world, *ix, wait, &impact.gone))
                .map(Cause::WaitUnsatisfied)
        })
}

/// Why the cluster is still down when every election is over.
pub(super) fn remaining(world: &World, impact: &Impact) -> Cause {
    let service = world.service();
    let has = |answer| service.spans.iter().any(|span| span.answer == answer);
    match impact.fault {
        Some(Fault::NewAddress { keeps_disk: false }) => Cause::DiskLost,
        Some(Fault::NewAddress { keeps_disk: true }) => Cause::AddressesChanged,
        _ if has(SlotAnswer::Unowned) => Cause::UnassignedSlots,
        _ if service.spans.iter().any(|span| span.owner.is_none()) => Cause::DiskLost,
        _ if has(SlotAnswer::HELD) => Cause::WritesPaused,
        _ => missing_address(world, impact).unwrap_or(Cause::NoElection),
    }
}

pub(super) fn of_data_loss(impact: &Impact, promotions: u32) -> Cause {
    match promotions {
        _ if impact.has_script => Cause::KeysMissing,
        0 if impact.may_restart() => Cause::RestartedEmpty,
        0 => Cause::KeysMissing,
        _ => Cause::UnsyncedReplica,
    }
}

/// In Redis: the check of the data's age in `clusterHandleSlaveFailover`.
fn is_stale(world: &World, replica: &Node) -> bool {
    let config = replica.config();
    let age = replica
        .replication()
        .data_age_ms(world.now())
        .saturating_sub(config.cluster_node_timeout.0);
    config.replica_validity_factor != 0 && config.oldest_data().0 < age
}
