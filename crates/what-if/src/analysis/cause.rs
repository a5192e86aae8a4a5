//! Determines why a run ends with the cluster down or with data lost, from the cluster's state and the injected fault.
//!
//! A run ends as soon as a cause rules out a recovery. The names of the causes are part of the documented output, so they
//! must not change.

use super::service::{broken_migrations, lacks_replicas};
use super::{Case, Cluster, Fault};
use serde::{Deserialize, Serialize};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::diagnosis::{ClusterSurvey, running_node};
use slotlab_engine::sim::World;
use slotlab_engine::sim::availability::SlotStatus;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Cause {
    /// This many further nodes use the network of a lost container.
    SharedNetwork(usize),
    NoMajority {
        #[serde(rename = "left")]
        remaining: usize,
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

    /// The master to which the cause refers, if any.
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

/// The fault or script that was applied to a copy of the cluster, and the nodes that it affects.
#[derive(Clone, Debug, Default)]
pub(super) struct Impact {
    pub(super) fault: Option<Fault>,
    pub(super) has_script: bool,
    /// The masters with slots before the run.
    pub(super) masters: Vec<ContainerIx>,
    /// The nodes that are permanently unavailable to clients.
    pub(super) unavailable: Vec<ContainerIx>,
    /// The nodes of `unavailable` that were killed. `unreachable` has those that keep running.
    pub(super) killed: Vec<ContainerIx>,
    pub(super) unreachable: Vec<ContainerIx>,
    /// How many nodes of `unavailable` are lost only because they use the network of a lost container.
    pub(super) dependents: usize,
}

impl Impact {
    pub(super) fn of(cluster: &Cluster, case: &Case) -> Impact {
        Impact {
            fault: Some(case.fault),
            has_script: false,
            masters: cluster.masters().map(|master| master.ix).collect(),
            unavailable: if case.fault.is_permanent() {
                case.affected(cluster)
            } else {
                Vec::new()
            },
            killed: if case.fault == Fault::Lose { case.nodes.clone() } else { Vec::new() },
            unreachable: case.unreachable(cluster),
            dependents: case.dependents(cluster).len(),
        }
    }

    /// Whether nodes may stop and start again.
    pub(super) fn may_restart(&self) -> bool {
        self.has_script || matches!(self.fault, Some(Fault::Crash | Fault::NewAddress { .. }))
    }

    fn masters(&self, world: &World) -> Vec<ContainerIx> {
        // The far side of a partition may have elected masters that clients do not know, so use the masters from before
        // the run unless a script may have changed them.
        if self.has_script { world.availability().owners() } else { self.masters.clone() }
    }

    fn survey<'a>(&self, world: &'a World) -> ClusterSurvey<'a> {
        ClusterSurvey::assuming(world, &self.masters(world), &self.unavailable)
    }
}

/// The causes that currently prevent a failover, at most one of each kind. Empty if a failover may still happen.
pub(super) fn blocking_causes(world: &World, impact: &Impact) -> Vec<Cause> {
    let survey = impact.survey(world);
    let (masters, lost_masters, owners) =
        (survey.masters(), survey.lost_masters(), world.availability().owners());
    let is_offline = |ix: ContainerIx| impact.may_restart() && world.has_lost_network(ix);
    let dependents = impact.dependents.max(world.nodes().filter(|(ix, _)| is_offline(*ix)).count());
    let is_unreachable = |ix| impact.unreachable.contains(&ix) || is_offline(ix);
    if 0 < dependents && survey.is_majority_offline(&is_unreachable) {
        return vec![Cause::SharedNetwork(dependents)];
    }
    let no_majority = if masters.iter().copied().all(is_unreachable) {
        Cause::ClientsCutOff
    } else {
        Cause::NoMajority { remaining: masters.len() - lost_masters.len(), masters: masters.len() }
    };
    let mut causes = Vec::from_iter((!survey.has_majority()).then_some(no_majority));
    for &master in lost_masters.iter().filter(|ix| owners.contains(ix)) {
        let cause = of_shard(world, &survey, impact, master);
        causes.extend(cause.filter(|cause| causes.iter().all(|it| it.name() != cause.name())));
    }
    if !causes.is_empty() && 0 < dependents {
        causes.insert(0, Cause::SharedNetwork(dependents));
    }
    causes
}

/// The first obstacle to replacing a lost master.
fn of_shard(
    world: &World,
    survey: &ClusterSurvey<'_>,
    impact: &Impact,
    master: ContainerIx,
) -> Option<Cause> {
    use slotlab_engine::diagnosis::Cause as Obstacle;
    Some(match survey.obstacles(master).first()? {
        Obstacle::NoReplica { .. } => {
            let slot = survey.interrupted_import(master).filter(|_| impact.has_script);
            slot.map_or(Cause::NoReplica(master), |slot| Cause::OpenSlot(slot.number()))
        }
        Obstacle::FailoverDisabled { .. } => Cause::FailoverDisabled(master),
        Obstacle::WrongCredentials { .. } => Cause::ReplicaAuth(master),
        Obstacle::SnapshotVersion { .. } => Cause::SnapshotVersion(master),
        // A run is long enough for any unelected replica to become stale, so staleness is reported only if nothing else
        // explains the outage.
        Obstacle::StaleReplica { replicas, .. } | Obstacle::UnsyncedReplica { replicas, .. }
            if survey.has_majority() =>
        {
            let is_detected = replicas.iter().any(|ix| survey.has_flag(*ix, master, Flags::FAIL));
            let cause = if is_detected { Cause::StaleReplica } else { Cause::NotDetected };
            missing_address(world, impact).unwrap_or(cause(master))
        }
        _ => return None,
    })
}

/// A node that has no address for a peer that runs or was made unavailable, as a cause.
fn missing_address(world: &World, impact: &Impact) -> Option<Cause> {
    let mut pairs = impact.survey(world).missing_addresses().into_iter();
    let (ix, peer) =
        pairs.find(|(_, peer)| impact.unavailable.contains(peer) || world.node(*peer).is_some())?;
    Some(Cause::NoAddress(ix, peer))
}

/// Finds a node that has lost the address of a master, and so redirects clients to `:0`. Also returns that master's
/// number of slots.
pub(super) fn lost_redirection(
    cluster: &Cluster,
    world: &World,
    impact: &Impact,
) -> Option<(Cause, u32)> {
    let had_addresses = |ix| cluster.member(ix).is_none_or(|it| it.unreachable.is_none());
    impact.survey(world).missing_addresses().into_iter().find_map(|(ix, peer)| {
        let slots = running_node(world, peer)?.cluster().me().slots().len();
        (had_addresses(ix) && 0 < slots).then_some((Cause::NoAddress(ix, peer), slots.into()))
    })
}

/// Why writes fail although every slot has a running master.
pub(super) fn write_refusal_cause(
    world: &World,
    impact: &Impact,
    wait_replicas: u32,
) -> Option<Cause> {
    let (availability, survey) = (world.availability(), impact.survey(world));
    if !availability.spans.iter().all(|span| span.owner.is_some_and(|ix| survey.is_available(ix))) {
        return None;
    }
    let owners = || availability.owners().into_iter();
    let broken_slot = broken_migrations(world, &availability, &impact.unavailable).iter().next();
    broken_slot
        .map(|slot| Cause::OpenSlot(slot.number()))
        .or_else(|| owners().find(|ix| survey.lacks_good_replicas(*ix)).map(Cause::TooFewReplicas))
        .or_else(|| {
            owners()
                .find(|ix| lacks_replicas(world, *ix, wait_replicas, &impact.unavailable))
                .map(Cause::WaitUnsatisfied)
        })
}

/// Why the cluster is still down when every election is over.
pub(super) fn remaining_cause(world: &World, impact: &Impact) -> Cause {
    let availability = world.availability();
    let has_status = |wanted| availability.spans.iter().any(|span| span.status == wanted);
    match impact.fault {
        Some(Fault::NewAddress { keeps_disk: false }) => Cause::DiskLost,
        Some(Fault::NewAddress { keeps_disk: true }) => Cause::AddressesChanged,
        _ if has_status(SlotStatus::Unowned) => Cause::UnassignedSlots,
        _ if availability.spans.iter().any(|span| span.owner.is_none()) => Cause::DiskLost,
        _ if has_status(SlotStatus::HELD) => Cause::WritesPaused,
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
