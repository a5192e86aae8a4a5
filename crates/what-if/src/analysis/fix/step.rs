//! The steps of a fix, each one change to a cluster's settings or layout, and a model of the shards that tracks their
//! effect.

use crate::analysis::Cluster;
use crate::hosts::Host;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::World;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Step {
    /// `CONFIG SET`.
    Set { nodes: Vec<ContainerIx>, setting: Setting },
    /// `redis-cli --cluster fix`, for the open slots of this node and all others.
    CloseSlots { node: ContainerIx },
    /// `CLUSTER MEET` on a node that has no address for `peer`.
    Meet { node: ContainerIx, peer: ContainerIx },
    /// `CLUSTER FAILOVER` on a replica of `master`.
    Failover { node: ContainerIx, master: ContainerIx },
    /// `CLUSTER REPLICATE`.
    Replicate { node: ContainerIx, master: ContainerIx },
    /// Adds a replica, with the next container index. `host` lists the servers that it has before this step.
    Add { node: ContainerIx, master: ContainerIx, host: Host },
    /// A replica is reset and forgotten.
    Remove { node: ContainerIx },
}

impl Step {
    /// The nodes that get its command.
    pub(crate) fn nodes(&self) -> &[ContainerIx] {
        match self {
            Step::Set { nodes, .. } => nodes,
            Step::CloseSlots { node }
            | Step::Meet { node, .. }
            | Step::Failover { node, .. }
            | Step::Replicate { node, .. }
            | Step::Add { node, .. }
            | Step::Remove { node } => std::slice::from_ref(node),
        }
    }

    /// The master that gets a replica, or is replaced.
    pub(crate) const fn master(&self) -> Option<ContainerIx> {
        match self {
            Step::Failover { master, .. }
            | Step::Replicate { master, .. }
            | Step::Add { master, .. } => Some(*master),
            Step::Set { .. }
            | Step::CloseSlots { .. }
            | Step::Meet { .. }
            | Step::Remove { .. } => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Setting {
    AllowFailover,
    MasterAuth,
    AppendOnly,
}

impl Setting {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Setting::AllowFailover => "cluster-replica-no-failover",
            Setting::MasterAuth => "masterauth",
            Setting::AppendOnly => "appendonly",
        }
    }

    /// The name and the value, as a shell reads them.
    pub(crate) const fn arguments(self) -> &'static str {
        match self {
            Setting::AllowFailover => "cluster-replica-no-failover no",
            Setting::MasterAuth => "masterauth \"$MASTER_AUTH\"",
            Setting::AppendOnly => "appendonly yes",
        }
    }

    /// The directive, without a password.
    pub(crate) const fn label(self) -> &'static str {
        if matches!(self, Setting::MasterAuth) { self.name() } else { self.arguments() }
    }
}

/// Each master with slots, followed by its synced replicas.
#[derive(Clone, Debug)]
pub(super) struct Shards(pub(super) Vec<Vec<ContainerIx>>);

impl Shards {
    pub(super) fn new(cluster: &Cluster, world: &World) -> Shards {
        let is_synced =
            |ix: &ContainerIx| world.node(*ix).is_some_and(|it| it.replication().link_is_up());
        let shard = |ix| [ix].into_iter().chain(cluster.replicas(ix).filter(is_synced)).collect();
        Shards(cluster.masters().map(|master| shard(master.ix)).collect())
    }

    /// The shard of a node; empty if it is in none.
    pub(super) fn of(&self, node: ContainerIx) -> &[ContainerIx] {
        self.0.iter().find(|shard| shard.contains(&node)).map_or(&[], Vec::as_slice)
    }

    pub(super) fn apply(&mut self, cluster: &Cluster, step: &Step) {
        match *step {
            Step::Set { ref nodes, setting: Setting::MasterAuth } => {
                for member in nodes.iter().filter_map(|ix| cluster.member(*ix)) {
                    if member.master.is_some() {
                        self.attach(member.ix, member.master);
                    }
                }
            }
            Step::Failover { node, .. } => {
                for shard in &mut self.0 {
                    let position = shard.iter().position(|ix| *ix == node);
                    shard.swap(0, position.unwrap_or(0));
                }
            }
            Step::Replicate { node, master } | Step::Add { node, master, .. } => {
                self.attach(node, Some(master))
            }
            Step::Remove { node } => self.attach(node, None),
            Step::Set { .. } | Step::CloseSlots { .. } | Step::Meet { .. } => {}
        }
    }

    fn attach(&mut self, node: ContainerIx, master: Option<ContainerIx>) {
        for shard in &mut self.0 {
            shard.retain(|ix| *ix != node);
            if master == Some(shard[0]) {
                shard.push(node);
            }
        }
    }

    /// The replicas that Redis may migrate by itself during this step, to a master that has none. A promoted node
    /// appears to have none until the other nodes receive messages from its replicas.
    pub(super) fn migration_candidates(&self, step: &Step) -> impl Iterator<Item = ContainerIx> {
        let has_orphan = self.0.iter().any(|shard| shard.len() == 1);
        let donors = self.0.iter().filter(move |shard| {
            let promotes_other =
                matches!(step, Step::Failover { node, .. } if !shard.contains(node));
            (has_orphan || promotes_other) && 2 < shard.len()
        });
        donors.flat_map(|shard| &shard[1..]).copied()
    }
}
