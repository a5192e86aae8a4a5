//! Computes the roles, slots and replica pairs that `--cluster create` assigns to a list of nodes, using the same
//! functions as the simulated redis-cli.

use slotlab_client_tools::manager::affinity::{Placement, Swap, optimise_observed};
use slotlab_client_tools::manager::allocate::group_by_host;
use slotlab_client_tools::manager::draft::Draft;
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::Arrange;

/// The number of anti-affinity swaps that can be viewed one by one.
const MAX_SHOWN_SWAPS: usize = 10;

/// A node of the plan. Other nodes are referred to by their index among create's arguments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct PlannedNode {
    pub(crate) host: String,
    pub(crate) port: String,
    pub(crate) id: NodeId,
    /// Its first and last slot, if it becomes a master.
    pub(crate) slots: Option<(u32, u32)>,
    /// Its initial master, as printed in the "Adding replica" lines.
    pub(crate) draft: Option<usize>,
    /// Its final master, after the anti-affinity swaps.
    pub(crate) master: Option<usize>,
}

impl PlannedNode {
    pub(super) fn new(host: &str, port: &str, id: NodeId) -> PlannedNode {
        PlannedNode {
            host: host.into(),
            port: port.into(),
            id,
            slots: None,
            draft: None,
            master: None,
        }
    }
    pub(crate) fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
}

/// The replica swaps of the anti-affinity optimiser: the first few, and how many were tried and kept.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Swaps {
    pub(crate) first: Vec<Swap>,
    pub(crate) tried: usize,
    pub(crate) kept: usize,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Plan {
    pub(crate) nodes: Vec<PlannedNode>,
    /// `None` if the swaps are unknown, because they depend on the second in which create ran.
    pub(crate) swaps: Option<Swaps>,
}

/// A master whose final replica differs from the one in the draft (the initial assignment).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct PairChange {
    pub(crate) master: usize,
    pub(crate) drafted: usize,
    pub(crate) replica: usize,
}

/// The master of each node; None for a master.
pub(crate) type Pairs = Vec<Option<usize>>;

impl Plan {
    /// The plan that create makes in this second of Unix time.
    pub(super) fn compute(nodes: Vec<PlannedNode>, replicas: usize, second: u64) -> Plan {
        let mut plan = Plan { nodes, swaps: None };
        let draft = Draft::new(&plan.hosts(), replicas);
        for (master, range) in draft.masters {
            plan.nodes[master].slots = Some(range);
        }
        plan.nodes.iter_mut().zip(draft.master_of).for_each(|(node, master)| node.draft = master);
        let (pairs, swaps) = plan.optimise(second);
        plan.nodes.iter_mut().zip(pairs).for_each(|(node, master)| node.master = master);
        Plan { swaps: Some(swaps), ..plan }
    }

    /// Runs the anti-affinity optimiser on the draft, seeded with `second`. Returns the final pairs and the swaps.
    pub(super) fn optimise(&self, second: u64) -> (Pairs, Swaps) {
        let ids: Vec<NodeId> = self.nodes.iter().map(|node| node.id).collect();
        let masters: Vec<_> = self.nodes.iter().map(|node| Some(ids[node.draft?])).collect();
        let mut placement = Placement::new(&self.hosts(), &ids, &masters);
        let mut swaps = Swaps::default();
        optimise_observed(&mut placement, second, &mut |swap| {
            swaps.tried += 1;
            swaps.kept += usize::from(swap.score_after <= swap.score_before);
            if swaps.first.len() < MAX_SHOWN_SWAPS {
                swaps.first.push(swap);
            }
        });
        let index_of = |id: Option<NodeId>| ids.iter().position(|it| Some(*it) == id);
        (placement.masters().map(index_of).collect(), swaps)
    }

    fn hosts(&self) -> Vec<&str> {
        self.nodes.iter().map(|node| node.host.as_str()).collect()
    }
    /// The nodes of each host.
    pub(crate) fn groups(&self) -> Vec<Vec<usize>> {
        group_by_host(&self.hosts())
    }
    /// The masters, in the order of their slots.
    pub(crate) fn masters(&self) -> Vec<usize> {
        let mut masters: Vec<usize> =
            (0..self.nodes.len()).filter(|node| self.nodes[*node].slots.is_some()).collect();
        masters.arrange_by(|node| self.nodes[*node].slots);
        masters
    }
    pub(crate) fn draft(&self) -> Pairs {
        self.nodes.iter().map(|node| node.draft).collect()
    }
    pub(crate) fn result(&self) -> Pairs {
        self.nodes.iter().map(|node| node.master).collect()
    }

    /// The change that concerns a node, or else the first one; None if the draft is final.
    pub(crate) fn change(&self, node: Option<usize>) -> Option<PairChange> {
        let change_of = |master: usize| {
            let this_master = Some(master);
            let drafted = |it: &usize| {
                self.nodes[*it].draft == this_master && self.nodes[*it].master != this_master
            };
            let drafted = node.into_iter().chain(0..self.nodes.len()).find(drafted)?;
            let replica = self
                .nodes
                .iter()
                .position(|it| it.master == this_master && it.draft != this_master)?;
            Some(PairChange { master, drafted, replica })
        };
        let concerned = node.map(|node| self.nodes[node].draft.unwrap_or(node));
        concerned.into_iter().chain(self.masters()).find_map(change_of)
    }

    /// The swap with this index, and the pairs before and after it.
    pub(crate) fn around_swap(&self, index: usize) -> Option<(Swap, Pairs, Pairs)> {
        let all = &self.swaps.as_ref()?.first;
        let swap = *all.get(index)?;
        let mut before = self.draft();
        for earlier in all[..index].iter().filter(|it| it.score_after <= it.score_before) {
            before.swap(earlier.replicas[0], earlier.replicas[1]);
        }
        let mut after = before.clone();
        after.swap(swap.replicas[0], swap.replicas[1]);
        Some((swap, before, after))
    }

    /// The contribution of one master's shard to the anti-affinity score.
    pub(crate) fn shard_score(&self, pairs: &Pairs, master: usize) -> u64 {
        let replicas = (0..pairs.len()).filter(|node| pairs[*node] == Some(master));
        let shard: Vec<usize> = std::iter::once(master).chain(replicas).collect();
        let hosts: Vec<&str> = shard.iter().map(|node| self.nodes[*node].host.as_str()).collect();
        // Pasted output may lack the ids; any distinct ones give the same score.
        let id = |nth: usize| {
            NodeId(std::array::from_fn(|at| if at < 2 { (nth >> (8 * at)) as u8 } else { 0 }))
        };
        let ids: Vec<NodeId> = (0..shard.len()).map(id).collect();
        let masters: Vec<_> = (0..shard.len()).map(|nth| (0 < nth).then_some(ids[0])).collect();
        Placement::new(&hosts, &ids, &masters).score()
    }
    pub(crate) fn score(&self, pairs: &Pairs) -> u64 {
        self.masters().into_iter().map(|master| self.shard_score(pairs, master)).sum()
    }

    /// The shortest part of the addresses that tells the nodes apart.
    pub(crate) fn names(&self) -> Vec<String> {
        let parts: [fn(&PlannedNode) -> String; 2] = [|it| it.port.clone(), |it| it.host.clone()];
        let names_by =
            |part: fn(&PlannedNode) -> String| self.nodes.iter().map(part).collect::<Vec<_>>();
        let are_distinct =
            |names: &Vec<String>| (0..names.len()).all(|n| !names[..n].contains(&names[n]));
        parts
            .into_iter()
            .map(names_by)
            .find(are_distinct)
            .unwrap_or_else(|| names_by(PlannedNode::address))
    }
}
