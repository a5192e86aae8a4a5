//! Anti-affinity: spreads each shard (a master and its replicas) over hosts, so that it survives losing one.
//!
//! A random search improves the draft of `assign.rs`:
//!
//! 1. Score the placement. At 0, no host has two nodes of one shard, and the search ends.
//! 2. Pick an offender (a replica on the same host as another node of its shard) and any other replica.
//! 3. Swap their masters, and undo that only if the score got worse.
//!
//! On a single host every swap scores the same and is kept. That is why a tutorial's final pairs differ from
//! its `Adding replica` lines.
//!
//! Invariants: each master keeps its number of replicas; the same draft, node IDs and time give the same result.
//! In Redis: `clusterManagerOptimizeAntiAffinity`, `clusterManagerGetAntiAffinityScore`.

use crate::manager::allocate::group_by_host;
use crate::manager::glibc_rand::GlibcRand;
use crate::manager::siphash_dict::{Dict, siphash_1_2};
use slotlab_common::primitives::NodeId;
use std::mem::take;

/// The penalty for a replica on its master's host. Replicas that only share a host with each other cost 1 each.
pub const SAME_HOST_AS_MASTER: u64 = 10_000;
/// The limit on swaps per node, which ends the search if a score of 0 is impossible.
const SWAPS_PER_NODE: usize = 500;

/// A node's index among the addresses given to `--cluster create`.
type NodeIndex = usize;

/// Where each node runs, and which master it replicates.
#[derive(Clone, Debug)]
pub struct Placement {
    nodes_by_host: Vec<Vec<NodeIndex>>,
    /// `None` for a master. The search changes nothing else.
    master_of: Vec<Option<NodeIndex>>,
    ids: Vec<NodeId>,
    id_hashes: Vec<u64>,
    /// The node itself, unless the same server was given twice.
    first_with_same_id: Vec<NodeIndex>,
}

/// One attempt of the search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Swap {
    /// The two replicas that exchange masters, by their indices among the arguments.
    pub replicas: [usize; 2],
    /// The score before.
    pub score_before: u64,
    /// The score with the swap. If it is higher, the swap is undone.
    pub score_after: u64,
}

/// Runs the search and returns the final score. redis-cli seeds its random numbers with `unix_time_s`.
pub fn optimise(placement: &mut Placement, unix_time_s: u64) -> u64 {
    optimise_observed(placement, unix_time_s, &mut |_| {})
}

/// As [`optimise`], and reports each attempt.
pub fn optimise_observed(
    placement: &mut Placement,
    unix_time_s: u64,
    observe: &mut dyn FnMut(Swap),
) -> u64 {
    let mut rng = GlibcRand::new(unix_time_s as u32);
    let mut score = placement.score();
    let mut cache = OffenderCache::default();
    for _ in 0..SWAPS_PER_NODE * placement.ids.len() {
        // A score of 0 leaves no offender.
        let Some(offender) = pick(&mut rng, cache.offenders(placement)) else { break };
        let Some(partner) = pick(&mut rng, &placement.replicas_except(offender)) else { break };
        placement.master_of.swap(offender, partner);
        let new_score = placement.score();
        observe(Swap {
            replicas: [offender, partner],
            score_before: score,
            score_after: new_score,
        });
        // An equal score is kept too: an improvement may take several swaps.
        if new_score <= score {
            score = new_score;
        } else {
            placement.master_of.swap(offender, partner);
        }
    }
    score
}

fn pick(rng: &mut GlibcRand, nodes: &[NodeIndex]) -> Option<NodeIndex> {
    (!nodes.is_empty()).then(|| nodes[rng.index(nodes.len())])
}

impl Placement {
    /// Node `n` runs on `hosts[n]`, has the ID `ids[n]` and replicates `masters[n]`.
    pub fn new(hosts: &[&str], ids: &[NodeId], masters: &[Option<NodeId>]) -> Placement {
        let index_of = |id: &NodeId| ids.iter().position(|other| other == id);
        Placement {
            nodes_by_host: group_by_host(hosts),
            master_of: masters.iter().map(|master| master.as_ref().and_then(index_of)).collect(),
            ids: ids.to_vec(),
            id_hashes: ids.iter().map(|id| siphash_1_2(id.to_string().as_bytes())).collect(),
            first_with_same_id: ids.iter().filter_map(index_of).collect(),
        }
    }

    /// The ID of each node's master.
    pub fn masters(&self) -> impl Iterator<Item = Option<NodeId>> + '_ {
        self.master_of.iter().map(|master| master.map(|node| self.ids[node]))
    }

    /// The sum of the penalties of every shard on every host. Lower is better.
    pub fn score(&self) -> u64 {
        let mut by_shard = vec![Colocated::default(); self.ids.len()];
        let mut score = 0;
        for nodes in &self.nodes_by_host {
            self.count_by_shard(nodes, &mut by_shard);
            for &node in nodes {
                // Taking the entry counts the shard once, and clears it for the next host.
                score += take(&mut by_shard[self.shard_of(node)]).penalty();
            }
        }
        score
    }

    /// One replica for each shard and host that have a penalty.
    fn offenders(&self) -> Vec<NodeIndex> {
        let mut by_shard = vec![Colocated::default(); self.ids.len()];
        let mut offenders = Vec::new();
        for nodes in &self.nodes_by_host {
            self.count_by_shard(nodes, &mut by_shard);
            for shard in self.shard_table(nodes).keys() {
                offenders.extend(take(&mut by_shard[shard]).offender());
            }
        }
        offenders
    }

    fn replicas_except(&self, excluded: NodeIndex) -> Vec<NodeIndex> {
        let nodes = 0..self.master_of.len();
        nodes.filter(|&node| node != excluded && self.master_of[node].is_some()).collect()
    }

    /// A shard is identified by its master.
    fn shard_of(&self, node: NodeIndex) -> NodeIndex {
        self.master_of[node].unwrap_or(self.first_with_same_id[node])
    }

    fn count_by_shard(&self, nodes: &[NodeIndex], by_shard: &mut [Colocated]) {
        for &node in nodes {
            let colocated = &mut by_shard[self.shard_of(node)];
            colocated.count += 1;
            match self.master_of[node] {
                None => colocated.includes_master = true,
                Some(_) => colocated.first_replica = colocated.first_replica.or(Some(node)),
            }
        }
    }

    /// The shards of these nodes in redis-cli's hash table, whose order decides which offender a random
    /// number picks.
    fn shard_table(&self, nodes: &[NodeIndex]) -> Dict {
        let mut table = Dict::new();
        for shard in nodes.iter().map(|&node| self.shard_of(node)) {
            // Even a lookup changes the order, because it advances the table's rehashing.
            table.find(shard, self.id_hashes[shard]);
            table.replace(shard, self.id_hashes[shard]);
        }
        table
    }
}

/// The nodes of one shard on one host.
#[derive(Clone, Copy, Default)]
struct Colocated {
    count: u64,
    includes_master: bool,
    first_replica: Option<NodeIndex>,
}

impl Colocated {
    fn penalty(self) -> u64 {
        match (self.count, self.includes_master) {
            (0 | 1, _) => 0,
            (count, true) => SAME_HOST_AS_MASTER * (count - 1),
            (count, false) => count,
        }
    }

    fn offender(self) -> Option<NodeIndex> {
        self.first_replica.filter(|_| 0 < self.penalty())
    }
}

/// Caches the offenders of each placement, for speed: six nodes on one host cycle through the same six placements for
/// 3,000 swaps.
#[derive(Default)]
struct OffenderCache(Vec<CacheEntry>);

struct CacheEntry {
    master_of: Vec<Option<NodeIndex>>,
    offenders: Vec<NodeIndex>,
}

impl OffenderCache {
    /// Enough for all placements of four replicas.
    const MAX_ENTRIES: usize = 24;

    fn offenders(&mut self, placement: &Placement) -> &[NodeIndex] {
        let known = self.0.iter().position(|entry| entry.master_of == placement.master_of);
        let position = known.unwrap_or_else(|| {
            self.0.truncate(OffenderCache::MAX_ENTRIES - 1);
            let master_of = placement.master_of.clone();
            self.0.push(CacheEntry { master_of, offenders: placement.offenders() });
            self.0.len() - 1
        });
        &self.0[position].offenders
    }
}
