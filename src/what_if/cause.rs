//! Why a cluster stays down. Each cause but the last rules out a recovery, so a run ends when one is found.

use super::{Case, Cluster};
use crate::node::Node;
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
        }
    }
}

/// What prevents a failover now, each kind once; empty if one may still happen.
pub(super) fn blocking(cluster: &Cluster, world: &World, case: &Case) -> Vec<Cause> {
    let affected = case.affected(cluster);
    let masters = cluster.masters().count();
    let left = cluster.masters().filter(|master| !affected.contains(&master.ix)).count();
    let dependents = affected.len() - case.nodes.len();
    let unreachable = case.unreachable(cluster);
    let running = cluster.masters().filter(|master| unreachable.contains(&master.ix)).count();
    // They keep their loopback and their majority, so they lack nothing but the network.
    if 0 < dependents && masters / 2 < running {
        return vec![Cause::SharedNetwork(dependents)];
    }
    let no_majority =
        if running == masters { Cause::ClientsCutOff } else { Cause::NoMajority { left, masters } };
    let mut causes = Vec::from_iter((left <= masters / 2).then_some(no_majority));
    let owners = world.service().owners();
    for master in cluster
        .masters()
        .map(|master| master.ix)
        .filter(|ix| affected.contains(ix) && owners.contains(ix))
    {
        // The copy's roles count: a node that was returning when it was captured is a replica by now.
        let replicas: Vec<&Node> = world
            .nodes()
            .filter(|(ix, _)| !affected.contains(ix))
            .map(|(_, node)| node)
            .filter(|node| {
                node.cluster().my_master().and_then(|id| world.had_id(id)) == Some(master)
            })
            .collect();
        let willing = || replicas.iter().filter(|node| !node.config().replica_no_failover);
        let cause = match willing().next() {
            None if replicas.is_empty() => Cause::NoReplica(master),
            None => Cause::FailoverDisabled(master),
            Some(_) if willing().all(|node| is_stale(world, node)) => Cause::StaleReplica(master),
            Some(_) => continue,
        };
        if causes.iter().all(|known| known.name() != cause.name()) {
            causes.push(cause);
        }
    }
    if !causes.is_empty() && 0 < dependents {
        causes.insert(0, Cause::SharedNetwork(dependents));
    }
    causes
}

/// A master that answers NOREPLICAS.
pub(super) fn refusing(world: &World) -> Option<Cause> {
    let refuses = |ix: &ContainerIx| matches!(world.answer_beside(*ix), SlotAnswer::Refused(error) if error.starts_with("NOREPLICAS"));
    world.service().owners().into_iter().find(refuses).map(Cause::TooFewReplicas)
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
