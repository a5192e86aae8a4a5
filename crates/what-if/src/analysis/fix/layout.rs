//! Plans changes to a cluster's layout so that, after any single failure, a majority of the masters and enough nodes of
//! each shard survive.
//!
//! It is a greedy search. Each round picks the short sequence of moves that removes the most violations. The kinds of
//! move are tried in this order: commands that leave every shard its replicas, a new node on an existing host, a new
//! host, and any other commands. The result is only a proposal, which is verified by running the report again.
//!
//! Nodes, shards and domains are all indices. A domain is a set of nodes that fail together. The existing domains are
//! numbered like the failure cases, and each new node reserves three more numbers after them.

use super::new_node::{can_add_host, can_add_to, new_host};
use super::step::{Setting, Shards, Step};
use crate::analysis::{Case, Cluster, Scope};
use crate::hosts::{Host, zone_name};
use slotlab_common::model::Config;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::{Arrange, Gather};
use std::cmp::Reverse;
use std::collections::BTreeMap;

const MAX_MOVES: usize = 60;
/// The maximum number of rule-breaking shards for which moves are tried in each round.
const MAX_SHARDS_PER_ROUND: usize = 4;

/// One change to the layout. Nodes are identified by their container index, and shards by their position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Move {
    AllowFailover(usize),
    Promote(usize),
    Attach { node: usize, shard: usize },
    Add { node: usize, shard: usize, site: Site },
}

/// Where a new node runs: the failure domains that it shares with other nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Site {
    host: usize,
    zone: Option<usize>,
    container: Option<usize>,
}

/// The model of a cluster that the search works on. A domain is a set of nodes that fail together.
#[derive(Clone, Debug)]
struct Layout {
    /// The nodes of each shard that have its data, the master first.
    shards: Vec<Vec<usize>>,
    /// Masters without slots, which can become replicas.
    spares: Vec<usize>,
    /// The nodes with `cluster-replica-no-failover`.
    no_failover: Vec<usize>,
    /// The domains of each node.
    domains: Vec<Vec<usize>>,
    /// How many nodes and domains there are before any move.
    initial: (usize, usize),
    /// The hosts that can get a node.
    sites: Vec<Site>,
    zones: Vec<usize>,
    /// How many nodes of a shard must survive: one, and those that a write needs.
    min_survivors: usize,
}

/// How a layout breaks the rules.
#[derive(Default)]
struct Violations {
    /// The number of excess masters plus the number of missing nodes, summed over all domains.
    cost: usize,
    /// The domains whose loss takes the cluster down.
    fatal: Vec<bool>,
    shards: Vec<usize>,
}

impl Layout {
    fn new(cluster: &Cluster, shards: &Shards, cases: &[Case]) -> Layout {
        let index = |ix: ContainerIx| usize::from(ix.0);
        let mut domains = vec![Vec::new(); cluster.spec.containers.len()];
        for (domain, case) in cases.iter().enumerate() {
            case.affected(cluster).into_iter().for_each(|ix| domains[index(ix)].push(domain));
        }
        let site = |host: &Host| {
            let host_domains = &domains[index(*host.servers.first()?)];
            let domain_of =
                |scope| host_domains.iter().copied().find(|domain| cases[*domain].scope == scope);
            Some(Site {
                host: domain_of(Scope::Host)?,
                zone: domain_of(Scope::Zone),
                container: domain_of(Scope::Container),
            })
        };
        let nodes = || cluster.members.iter().map(|member| member.ix);
        let never_fails_over =
            |ix: &ContainerIx| cluster.config(*ix).is_some_and(|it| it.replica_no_failover);
        let required_replicas =
            |it: &Config| if it.min_replicas_max_lag == 0 { 0 } else { it.min_replicas_to_write };
        Layout {
            shards: shards.0.iter().map(|it| it.iter().copied().map(index).collect()).collect(),
            spares: nodes().filter(|ix| cluster.master_of(*ix).is_none()).map(index).collect(),
            no_failover: nodes().filter(never_fails_over).map(index).collect(),
            sites: cluster
                .hosts
                .iter()
                .filter(|it| can_add_to(cluster, it))
                .filter_map(site)
                .collect(),
            zones: (0..cases.len()).filter(|domain| cases[*domain].scope == Scope::Zone).collect(),
            initial: (domains.len(), cases.len()),
            domains,
            // A write needs the replicas that the client waits for (`wait_replicas`) or that `min-replicas-to-write`
            // demands, whichever is more.
            min_survivors: 1 + cluster
                .configs()
                .map(required_replicas)
                .fold(cluster.wait_replicas, u32::max) as usize,
        }
    }

    /// Returns the domain that holds only this new node. The next two are for its host and its zone, if those are new.
    /// Each new node thus takes three numbers after the `initial.1` existing domains, and the first new node is
    /// `initial.0`.
    fn own_domain(&self, node: usize) -> usize {
        self.initial.1 + 3 * (node - self.initial.0)
    }

    fn violations(&self) -> Violations {
        let domain_count = self.own_domain(self.domains.len());
        let mut result = Violations { fatal: vec![false; domain_count], ..Violations::default() };
        let mut masters = vec![0_usize; domain_count];
        self.shards
            .iter()
            .flat_map(|shard| &self.domains[shard[0]])
            .for_each(|domain| masters[*domain] += 1);
        let max_masters = (self.shards.len() - 1) / 2;
        result.cost = masters.iter().map(|count| count.saturating_sub(max_masters)).sum();
        for (index, shard) in self.shards.iter().enumerate() {
            let mut is_violating = false;
            for (position, &node) in shard.iter().enumerate() {
                for &domain in &self.domains[node] {
                    let is_counted =
                        shard[..position].iter().any(|it| self.domains[*it].contains(&domain));
                    let missing = if is_counted { 0 } else { self.missing(shard, domain) };
                    let is_fatal = 0 < missing || position == 0 && max_masters < masters[domain];
                    result.cost += missing;
                    result.fatal[domain] |= is_fatal;
                    is_violating |= is_fatal;
                }
            }
            result.shards.extend(is_violating.then_some(index));
        }
        result
    }

    /// How many more nodes a shard needs outside a domain.
    fn missing(&self, shard: &[usize], domain: usize) -> usize {
        let survivors = || shard.iter().filter(|node| !self.domains[**node].contains(&domain));
        let has_master = survivors().any(|it| *it == shard[0] || !self.no_failover.contains(it));
        self.min_survivors.saturating_sub(survivors().count()).max(usize::from(!has_master))
    }

    fn fatal_domains(&self) -> usize {
        self.violations().fatal.into_iter().filter(|is_fatal| *is_fatal).count()
    }

    /// The shard and position of a replica.
    fn find_replica(&self, node: usize) -> Option<(usize, usize)> {
        let position = |(shard, nodes): (usize, &Vec<usize>)| {
            Some((shard, nodes.iter().position(|it| *it == node)?))
        };
        self.shards.iter().enumerate().find_map(position).filter(|(_, position)| 0 < *position)
    }

    /// The layout after these moves, and how many of them weaken a shard. None if one is not possible.
    fn after_moves(&self, moves: &[Move]) -> Option<(Layout, usize)> {
        let (mut layout, mut risks) = (self.clone(), 0);
        for change in moves {
            risks +=
                usize::from(matches!(change, Move::Attach { node, .. } if layout.is_needed(*node)));
            if !layout.apply_move(*change) {
                return None;
            }
        }
        Some((layout, risks))
    }

    /// Whether this is a replica without which its shard survives fewer failures.
    fn is_needed(&self, node: usize) -> bool {
        let Some((shard, position)) = self.find_replica(node) else { return false };
        let shard = &self.shards[shard];
        let rest = [&shard[..position], &shard[position + 1..]].concat();
        let mut domains = rest.iter().flat_map(|node| &self.domains[*node]);
        domains.any(|domain| self.missing(shard, *domain) < self.missing(&rest, *domain))
    }

    /// Applies a move, and returns whether it was possible.
    fn apply_move(&mut self, change: Move) -> bool {
        match change {
            Move::AllowFailover(node) => self.no_failover.retain(|it| *it != node),
            Move::Promote(node) | Move::Attach { node, .. } if self.no_failover.contains(&node) => {
                return false;
            }
            Move::Promote(node) => {
                let Some((shard, position)) = self.find_replica(node) else { return false };
                self.shards[shard].swap(0, position);
            }
            Move::Attach { node, shard } => {
                match self.spares.iter().position(|spare| *spare == node) {
                    Some(position) => _ = self.spares.remove(position),
                    None => {
                        let Some((from, position)) =
                            self.find_replica(node).filter(|(from, _)| *from != shard)
                        else {
                            return false;
                        };
                        self.shards[from].remove(position);
                    }
                }
                self.shards[shard].push(node);
            }
            Move::Add { node, shard, site } => {
                let base_domains = [self.own_domain(node), site.host];
                self.domains.resize(node, Vec::new());
                self.domains.push(
                    base_domains.into_iter().chain(site.zone).chain(site.container).collect(),
                );
                self.shards[shard].push(node);
                // If no existing host can take a second node, a new host cannot either.
                if !self.sites.is_empty() && !self.sites.contains(&site) {
                    self.sites.push(site);
                }
                self.zones.extend(site.zone.filter(|zone| !self.zones.contains(zone)));
            }
        }
        true
    }

    /// Short sequences of commands that change a shard.
    fn commands(&self, shard: usize) -> Vec<Vec<Move>> {
        let own_replicas = &self.shards[shard][1..];
        let mut sequences: Vec<Vec<Move>> =
            own_replicas.iter().map(|node| vec![Move::Promote(*node)]).collect();
        let others = self.shards.iter().enumerate().filter(|(other, _)| *other != shard);
        let replicas = others
            .flat_map(|(other, nodes)| nodes[1..].iter().map(move |node| (Some(other), *node)));
        for (other, node) in self.spares.iter().map(|node| (None, *node)).chain(replicas) {
            let take = Move::Attach { node, shard };
            sequences.extend([vec![take], vec![take, Move::Promote(node)]]);
            for (other, &own_replica) in other
                .into_iter()
                .flat_map(|other| own_replicas.iter().map(move |own_replica| (other, own_replica)))
            {
                let give = Move::Attach { node: own_replica, shard: other };
                sequences.extend([
                    vec![take, give],
                    vec![give, take],
                    vec![take, give, Move::Promote(node)],
                    vec![Move::Promote(node), Move::Promote(own_replica)],
                ]);
            }
        }
        sequences
    }

    /// The ways to give a shard a node on an existing host, the least used host first.
    fn new_nodes(&self, shard: usize) -> Vec<Vec<Move>> {
        let load = |site: &Site| self.domains.iter().filter(|it| it.contains(&site.host)).count();
        let mut sites: Vec<_> = self.sites.iter().map(|site| (load(site), *site)).collect();
        sites.arrange_by(|(load, _)| *load);
        sites.into_iter().flat_map(|(_, site)| self.additions(shard, site)).collect()
    }

    /// The ways to give a shard a node on a new host.
    fn new_hosts(&self, shard: usize) -> Vec<Vec<Move>> {
        let host = self.own_domain(self.domains.len()) + 1;
        let new_zone = (!self.zones.is_empty()).then_some(host + 1);
        let zones = self.zones.iter().copied().map(Some).chain([new_zone]);
        zones.flat_map(|zone| self.additions(shard, Site { host, zone, container: None })).collect()
    }

    fn additions(&self, shard: usize, site: Site) -> [Vec<Move>; 2] {
        let node = self.domains.len();
        let add = Move::Add { node, shard, site };
        [vec![add], vec![add, Move::Promote(node)]]
    }

    /// The candidate that removes the most violations with the fewest moves, if any removes one.
    fn best(
        &self,
        candidates: fn(&Layout, usize) -> Vec<Vec<Move>>,
        max_risks: usize,
    ) -> Option<Vec<Move>> {
        let current = self.violations();
        let sequences = current
            .shards
            .iter()
            .take(MAX_SHARDS_PER_ROUND)
            .flat_map(|shard| candidates(self, *shard));
        let gain = |moves: Vec<Move>| {
            let (after, _) = self.after_moves(&moves).filter(|(_, risks)| *risks <= max_risks)?;
            Some((current.cost.checked_sub(after.violations().cost)?, moves))
        };
        let helpful = sequences.filter_map(gain).filter(|(gain, _)| 0 < *gain);
        helpful.min_by_key(|(gain, moves)| (Reverse(*gain), moves.len())).map(|(_, moves)| moves)
    }

    /// Removes the moves that later ones have made unnecessary. `None` if the moves together do not help.
    fn shortened(&self, mut moves: Vec<Move>) -> Option<Vec<Move>> {
        let (layout, risks) = self.after_moves(&moves)?;
        let fatal = Some(layout.fatal_domains()).filter(|fatal| *fatal < self.fatal_domains())?;
        for index in (0..moves.len()).rev() {
            let shorter = [&moves[..index], &moves[index + 1..]].concat();
            // The move is dropped unless that increases the number of fatal domains (`it.0`) or of moves that weaken a
            // shard (`it.1`).
            if self
                .after_moves(&shorter)
                .is_some_and(|it| it.0.fatal_domains() <= fatal && it.1 <= risks)
            {
                moves = shorter;
            }
        }
        Some(moves)
    }
}

/// The steps to a better layout. Empty if they would not let the cluster survive any additional single failure.
pub(super) fn steps(cluster: &Cluster, shards: &Shards, may_add: bool) -> Vec<Step> {
    let cases = Case::losses(cluster);
    let start = Layout::new(cluster, shards, &cases);
    let mut moves: Vec<Move> = start.no_failover.iter().copied().map(Move::AllowFailover).collect();
    let may_add_host = may_add && can_add_host(cluster);
    while moves.len() < MAX_MOVES + start.no_failover.len() {
        let next = start.after_moves(&moves).and_then(|(layout, _)| {
            layout
                .best(Layout::commands, 0)
                .or_else(|| layout.best(Layout::new_nodes, 0).filter(|_| may_add))
                .or_else(|| layout.best(Layout::new_hosts, 0).filter(|_| may_add_host))
                .or_else(|| layout.best(Layout::commands, usize::MAX))
        });
        let Some(next) = next else { break };
        moves.extend(next);
    }
    let moves = start.shortened(moves);
    moves.and_then(|moves| to_steps(cluster, &cases, start, &moves)).unwrap_or_default()
}

fn to_steps(
    cluster: &Cluster,
    cases: &[Case],
    mut layout: Layout,
    moves: &[Move],
) -> Option<Vec<Step>> {
    // The cases begin with the hosts, so a host's position is its domain. `gather` is `collect` without the sort that
    // `collect` compiles in for a map.
    let mut hosts: BTreeMap<usize, Host> = cluster.hosts.iter().cloned().enumerate().gather();
    let mut zones: BTreeMap<usize, String> =
        layout.zones.iter().map(|domain| (*domain, cases[*domain].target.clone())).gather();
    let added_node = |it: &Move| if let Move::Add { node, .. } = it { Some(*node) } else { None };
    let container_ix = |node: usize| {
        let position = moves.iter().filter_map(added_node).position(|it| it == node);
        ContainerIx(position.map_or(node, |nth| cluster.spec.containers.len() + nth) as u16)
    };
    let (mut steps, mut nodes) = (Vec::new(), Vec::new());
    for &change in moves {
        let master = |shard: usize| container_ix(layout.shards[shard][0]);
        match change {
            Move::AllowFailover(node) => nodes.push(container_ix(node)),
            Move::Promote(node) => {
                let master = master(layout.find_replica(node)?.0);
                steps.push(Step::Failover { node: container_ix(node), master });
            }
            Move::Attach { node, shard } => {
                steps.push(Step::Replicate { node: container_ix(node), master: master(shard) });
            }
            Move::Add { node, shard, site } => {
                let unused = (0..=zones.len())
                    .map(zone_name)
                    .find(|it| zones.values().all(|used_name| used_name != it))?;
                let zone = site.zone.map(|zone| zones.entry(zone).or_insert(unused).clone());
                let fresh_host = new_host(cluster, &hosts.values().cloned().collect::<Vec<_>>());
                let host = hosts
                    .entry(site.host)
                    .or_insert(Host { zone: zone.unwrap_or_default(), ..fresh_host });
                steps.push(Step::Add {
                    node: container_ix(node),
                    master: master(shard),
                    host: host.clone(),
                });
                host.servers.push(container_ix(node));
            }
        }
        if !layout.apply_move(change) {
            return None;
        }
    }
    if !nodes.is_empty() {
        steps.insert(0, Step::Set { nodes, setting: Setting::AllowFailover });
    }
    Some(steps)
}
