//! Groups the failure cases of a large cluster that differ only in the names of their nodes, so that each group is
//! simulated once.

use super::cluster::Member;
use super::node_state::NodeState;
use super::{Case, Cluster};
use crate::hosts::network_owner;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::{Arrange, Gather};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

/// Up to this many nodes every case is simulated, since that takes about a second.
const MAX_UNSHARED_NODES: usize = 12;

/// Directives that only identify a node, each with a placeholder value that is set before nodes are compared.
const IDENTITY: [(&str, &str); 7] = [
    ("port", "1"),
    ("bind", "127.0.0.1"),
    ("bind-source-addr", "127.0.0.1"),
    ("cluster-port", "2"),
    ("cluster-announce-ip", "127.0.0.1"),
    ("cluster-announce-hostname", "node"),
    ("cluster-config-file", "nodes.conf"),
];

/// Equivalent cases. Only the first is simulated, and the others share its runs.
#[derive(Debug, Default)]
pub(super) struct Class {
    /// Each case's index, and the nodes of its shards. Nodes at the same position correspond.
    pub(super) cases: Vec<(usize, Vec<ContainerIx>)>,
}

impl Class {
    /// The index of the case that is simulated.
    pub(super) fn first(&self) -> usize {
        self.cases[0].0
    }

    /// The node in another case's `nodes` that corresponds to the node `ix` of the first case.
    pub(super) fn counterpart(&self, ix: ContainerIx, nodes: &[ContainerIx]) -> ContainerIx {
        self.cases[0].1.iter().position(|it| *it == ix).map_or(ix, |position| nodes[position])
    }
}

/// A class for each case.
pub(super) fn separate(cases: &[Case]) -> Vec<Class> {
    (0..cases.len()).map(|index| Class { cases: vec![(index, Vec::new())] }).collect()
}

/// The classes, in the order of their first cases. A node in `distinct` is equivalent to no other.
pub(super) fn classes(cluster: &Cluster, cases: &[Case], distinct: &[ContainerIx]) -> Vec<Class> {
    let is_connected =
        cluster.rules.is_empty() && cluster.members.iter().all(|it| it.unreachable.is_none());
    if cluster.members.len() <= MAX_UNSHARED_NODES || !is_connected {
        return separate(cases);
    }
    // Some libraries ask their seeds, or the nodes of their map, in order.
    let asked_first = cluster.masters().take(2).map(|it| it.ix).chain(cluster.first_listed);
    let distinct =
        &[distinct.to_vec(), asked_first.filter(|_| cluster.client.is_some()).collect()].concat();
    let kinds: BTreeMap<ContainerIx, u64> =
        cluster.members.iter().map(|it| (it.ix, node_kind(cluster, it, distinct))).gather();
    let (mut classes, mut positions) = (Vec::<Class>::new(), BTreeMap::new());
    for (index, case) in cases.iter().enumerate() {
        let (kind, nodes) = case_kind(cluster, case, &kinds);
        let position = *positions.entry(kind).or_insert(classes.len());
        if position == classes.len() {
            classes.push(Class::default());
        }
        classes[position].cases.push((index, nodes));
    }
    classes
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// A hash of a node's role, number of slots, settings and restart policy.
fn node_kind(cluster: &Cluster, member: &Member, distinct: &[ContainerIx]) -> u64 {
    let mut config = cluster.config(member.ix).cloned().unwrap_or_default();
    for (name, value) in IDENTITY {
        // If the value is refused, the node keeps its own and is equivalent to fewer nodes.
        _ = config.apply(name, &[value]);
    }
    let is_distinct = 0 < member.state.open_slots || distinct.contains(&member.ix);
    let at_startup = cluster.runtime_settings.0.iter().filter(|(ix, ..)| *ix == member.ix);
    hash((
        config,
        at_startup.map(|(_, name, value)| (name, value)).collect::<Vec<_>>(),
        (NodeState { master: None, ..member.state }, member.master.is_some()),
        cluster.spec.container(member.ix).map(|it| (it.restart, it.has_own_disk())),
        network_owner(&cluster.spec, member.ix).map(|owner| owner == member.ix),
        is_distinct.then_some(member.ix),
    ))
}

/// A hash of the fault and of the shards that it affects, and their nodes in a canonical order.
fn case_kind(
    cluster: &Cluster,
    case: &Case,
    kinds: &BTreeMap<ContainerIx, u64>,
) -> (u64, Vec<ContainerIx>) {
    let affected = case.affected(cluster);
    let mut masters: Vec<ContainerIx> =
        affected.iter().map(|ix| cluster.master_of(*ix).map_or(*ix, |master| master.ix)).collect();
    masters.arrange(Ord::cmp);
    masters.dedup();
    let kind = |ix: &ContainerIx| (kinds.get(ix), affected.contains(ix), case.nodes.contains(ix));
    let shard = |master: ContainerIx| {
        let mut nodes: Vec<ContainerIx> =
            [master].into_iter().chain(cluster.replicas(master)).collect();
        nodes.arrange_by(kind);
        (hash(nodes.iter().map(kind).collect::<Vec<_>>()), nodes)
    };
    let mut shards: Vec<_> = masters.into_iter().map(shard).collect();
    shards.arrange(Ord::cmp);
    let (shard_kinds, nodes): (Vec<u64>, Vec<_>) = shards.into_iter().unzip();
    (hash((case.fault, case.scope, shard_kinds)), nodes.concat())
}
