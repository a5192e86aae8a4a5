//! Plans a fix from two rules: a majority of the masters must survive, and so must a node of each shard.
//!
//! It is a greedy search. Each round takes the few moves that remove the most violations, and adds a host only if no
//! command helps. The plan proves nothing: the report is run again on its result.

use super::add_host::can_add_host;
use super::step::Step;
use crate::hosts::{Host, free_name, zone_name};
use crate::shapes::spec::ContainerIx;
use crate::sim::World;
use crate::what_if::{Case, Cluster, Scope};
use std::cmp::Reverse;

const MAX_STEPS: usize = 60;
/// In each round, moves are tried for so many of the shards that break a rule.
const MAX_SHARDS_PER_ROUND: usize = 4;

/// Nodes are given by their container index, and shards by their position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Move {
    Promote(usize),
    Attach {
        node: usize,
        shard: usize,
    },
    /// A replica on a new host; a zone one past the last is a new one.
    Add {
        shard: usize,
        zone: Option<usize>,
    },
}

/// What the rules need of a cluster. A domain is a set of nodes that fail together.
#[derive(Clone, Debug)]
struct Layout {
    /// The nodes of each shard that can serve it, the master first.
    shards: Vec<Vec<usize>>,
    /// Masters without slots, which can become replicas.
    spares: Vec<usize>,
    /// The domains of each node.
    domains: Vec<Vec<usize>>,
    domain_count: usize,
    /// The domain of each zone.
    zones: Vec<usize>,
    /// How many nodes of a shard must survive: one, and those of `min-replicas-to-write`.
    needed: usize,
}

/// How a layout breaks the rules.
#[derive(Default)]
struct Violations {
    /// Masters too many and nodes too few, over all domains.
    cost: usize,
    /// The domains whose loss takes the cluster down.
    fatal: Vec<bool>,
    shards: Vec<usize>,
}

impl Layout {
    fn new(cluster: &Cluster, world: &World, cases: &[Case]) -> Layout {
        let index = |ix: ContainerIx| usize::from(ix.0);
        let can_take_over = |ix: &ContainerIx| {
            world.node(*ix).is_some_and(|node| {
                node.replication().link_is_up() && !node.config().replica_no_failover
            })
        };
        let shard = |master: ContainerIx| {
            [master]
                .into_iter()
                .chain(cluster.replicas(master).filter(can_take_over))
                .map(index)
                .collect()
        };
        let mut domains = vec![Vec::new(); cluster.spec.containers.len()];
        for (domain, case) in cases.iter().enumerate() {
            case.affected(cluster).into_iter().for_each(|ix| domains[index(ix)].push(domain));
        }
        let spares = cluster.members.iter().filter(|member| cluster.master_of(member.ix).is_none());
        Layout {
            shards: cluster.masters().map(|master| shard(master.ix)).collect(),
            spares: spares.map(|member| index(member.ix)).collect(),
            domains,
            domain_count: cases.len(),
            zones: (0..cases.len()).filter(|domain| cases[*domain].scope == Scope::Zone).collect(),
            needed: 1 + cluster
                .configs()
                .map(|config| config.min_replicas_to_write as usize)
                .max()
                .unwrap_or(0),
        }
    }

    fn violations(&self) -> Violations {
        let mut found =
            Violations { fatal: vec![false; self.domain_count], ..Violations::default() };
        let mut masters = vec![0_usize; self.domain_count];
        self.shards
            .iter()
            .flat_map(|shard| &self.domains[shard[0]])
            .for_each(|domain| masters[*domain] += 1);
        let allowed = (self.shards.len() - 1) / 2;
        found.cost = masters.iter().map(|count| count.saturating_sub(allowed)).sum();
        for (index, shard) in self.shards.iter().enumerate() {
            let mut is_violating = false;
            for (position, &node) in shard.iter().enumerate() {
                for &domain in &self.domains[node] {
                    let is_inside = |other: &&usize| self.domains[**other].contains(&domain);
                    let is_counted = shard[..position].iter().any(|other| is_inside(&other));
                    let survivors = shard.len() - shard.iter().filter(is_inside).count();
                    let missing =
                        if is_counted { 0 } else { self.needed.saturating_sub(survivors) };
                    let is_fatal = 0 < missing || position == 0 && allowed < masters[domain];
                    found.cost += missing;
                    found.fatal[domain] |= is_fatal;
                    is_violating |= is_fatal;
                }
            }
            found.shards.extend(is_violating.then_some(index));
        }
        found
    }

    /// The shard and position of a replica.
    fn find_replica(&self, node: usize) -> Option<(usize, usize)> {
        let position = |(shard, nodes): (usize, &Vec<usize>)| {
            Some((shard, nodes.iter().position(|it| *it == node)?))
        };
        self.shards.iter().enumerate().find_map(position).filter(|(_, position)| 0 < *position)
    }

    /// None if a move is not possible.
    fn after(&self, moves: &[Move]) -> Option<Layout> {
        let mut layout = self.clone();
        moves.iter().try_for_each(|it| layout.make(*it)).map(|()| layout)
    }

    fn make(&mut self, change: Move) -> Option<()> {
        match change {
            Move::Promote(node) => {
                let (shard, position) = self.find_replica(node)?;
                self.shards[shard].swap(0, position);
            }
            Move::Attach { node, shard } => {
                match self.spares.iter().position(|spare| *spare == node) {
                    Some(position) => _ = self.spares.remove(position),
                    None => {
                        let (from, position) =
                            self.find_replica(node).filter(|(from, _)| *from != shard)?;
                        self.shards[from].remove(position);
                    }
                }
                self.shards[shard].push(node);
            }
            Move::Add { shard, zone } => {
                // One domain for the node and one for its host.
                let mut domains = vec![self.domain_count, self.domain_count + 1];
                self.domain_count += 2;
                if zone == Some(self.zones.len()) {
                    self.zones.push(self.domain_count);
                    self.domain_count += 1;
                }
                domains.extend(zone.map(|zone| self.zones[zone]));
                self.shards[shard].push(self.domains.len());
                self.domains.push(domains);
            }
        }
        Some(())
    }

    /// Short sequences of commands that change a shard.
    fn commands(&self, shard: usize) -> Vec<Vec<Move>> {
        let own = &self.shards[shard][1..];
        let mut all: Vec<Vec<Move>> = own.iter().map(|node| vec![Move::Promote(*node)]).collect();
        let others = self.shards.iter().enumerate().filter(|(other, _)| *other != shard);
        let replicas = others
            .flat_map(|(other, nodes)| nodes[1..].iter().map(move |node| (Some(other), *node)));
        for (other, node) in self.spares.iter().map(|node| (None, *node)).chain(replicas) {
            let take = Move::Attach { node, shard };
            all.extend([vec![take], vec![take, Move::Promote(node)]]);
            for (other, &mine) in
                other.into_iter().flat_map(|other| own.iter().map(move |mine| (other, mine)))
            {
                let give = Move::Attach { node: mine, shard: other };
                all.extend([
                    vec![take, give],
                    vec![take, give, Move::Promote(node)],
                    vec![Move::Promote(mine), Move::Promote(node)],
                ]);
            }
        }
        all
    }

    /// The ways to give a shard a node on a new host.
    fn additions(&self, shard: usize) -> Vec<Vec<Move>> {
        let zones =
            (0..=self.zones.len()).map(|zone| Some(zone).filter(|_| !self.zones.is_empty()));
        let add = |zone| Move::Add { shard, zone };
        zones
            .flat_map(|zone| [vec![add(zone)], vec![add(zone), Move::Promote(self.domains.len())]])
            .collect()
    }

    /// The candidate that removes the most violations with the fewest moves, if any removes one.
    fn best(
        &self,
        now: &Violations,
        candidates: fn(&Layout, usize) -> Vec<Vec<Move>>,
    ) -> Option<Vec<Move>> {
        let all =
            now.shards.iter().take(MAX_SHARDS_PER_ROUND).flat_map(|shard| candidates(self, *shard));
        let gain = |moves: Vec<Move>| {
            Some((now.cost.checked_sub(self.after(&moves)?.violations().cost)?, moves))
        };
        let helpful = all.filter_map(gain).filter(|(gain, _)| 0 < *gain);
        helpful.min_by_key(|(gain, moves)| (Reverse(*gain), moves.len())).map(|(_, moves)| moves)
    }

    fn fatal_domains(&self) -> usize {
        self.violations().fatal.into_iter().filter(|is_fatal| *is_fatal).count()
    }
}

/// The steps of a fix; none if no single failure would be survived that is not survived now.
pub(super) fn plan(cluster: &Cluster, world: &World) -> Vec<Step> {
    let cases = Case::losses(cluster);
    let start = Layout::new(cluster, world, &cases);
    let (mut layout, mut moves) = (start.clone(), Vec::new());
    while moves.len() < MAX_STEPS {
        let now = layout.violations();
        let addition = || layout.best(&now, Layout::additions).filter(|_| can_add_host(cluster));
        let Some(next) = layout.best(&now, Layout::commands).or_else(addition) else { break };
        layout = layout.after(&next).unwrap_or(layout);
        moves.extend(next);
    }
    let fatal = layout.fatal_domains();
    if start.fatal_domains() <= fatal {
        return Vec::new();
    }
    // A later move can make an earlier one needless. Additions stay, since later moves count on their indices.
    for index in (0..moves.len()).rev() {
        let shorter = [&moves[..index], &moves[index + 1..]].concat();
        if !matches!(moves[index], Move::Add { .. })
            && start.after(&shorter).is_some_and(|it| it.fatal_domains() <= fatal)
        {
            moves = shorter;
        }
    }
    steps(cluster, &cases, start, &moves)
}

fn steps(cluster: &Cluster, cases: &[Case], mut layout: Layout, moves: &[Move]) -> Vec<Step> {
    let ix = |node: usize| ContainerIx(node as u16);
    let mut zones: Vec<String> =
        layout.zones.iter().map(|domain| cases[*domain].target.clone()).collect();
    let mut hosts = cluster.hosts.clone();
    let mut step = |change: Move| {
        let step = match change {
            Move::Promote(node) => Step::Failover {
                node: ix(node),
                master: ix(layout.shards[layout.find_replica(node)?.0][0]),
            },
            Move::Attach { node, shard } => {
                Step::Replicate { node: ix(node), master: ix(layout.shards[shard][0]) }
            }
            Move::Add { shard, zone } => {
                if zone == Some(zones.len()) {
                    zones.extend((0..).map(zone_name).find(|name| !zones.contains(name)));
                }
                let zone = zone.map(|zone| zones[zone].clone()).unwrap_or_default();
                let host =
                    Host { zone, ..Host::new(free_name(&hosts), vec![ix(layout.domains.len())]) };
                hosts.push(host.clone());
                Step::Add { host: Some(host), master: ix(layout.shards[shard][0]) }
            }
        };
        layout.make(change).map(|()| step)
    };
    moves.iter().filter_map(|change| step(*change)).collect()
}
