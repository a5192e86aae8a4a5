//! Assigns each server of a branch a stable layout role and a shard number.
//!
//! Roles are fixed once: by a forecast if the lab creates its own cluster, otherwise when the cluster that the user
//! creates has formed. A server that joins later gets a new position, and a server moves only if it changes shard. A
//! shard keeps its number: a promoted replica inherits that of its master. Roles and numbers apply to the whole branch,
//! including the time before they were fixed. Pixels and colours are computed elsewhere.

use super::forecast;
use super::forecast::FutureRole;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::{Arrange, Gather};
use slotlab_common::primitives::{Millis, NodeId, SlotSet, Time};
use slotlab_engine::sim::World;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A cluster that has served all slots for this long counts as formed, even if a master has no slots.
const WAIT_TIMEOUT: Millis = Millis::from_s(5);

/// The layout role and the shard history of each server in a branch.
#[derive(Clone, PartialEq, Debug)]
pub struct ServerPlacement {
    /// The role of each server.
    roles: Vec<FutureRole>,
    /// For each server, the shards that it has belonged to, each with the time at which it joined.
    shards: Vec<Vec<(Time, usize)>>,
    settled: Settled,
}

/// Whether and since when the roles are fixed.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Settled {
    /// No cluster has formed yet. `served_since` is the time since which all slots have been served.
    No { served_since: Option<Time> },
    /// Fixed from the first moment, by a forecast.
    Always,
    /// Fixed from the state observed at this time.
    At(Time),
}

/// The current role of a server.
enum Role {
    /// It does not run, or has no slots and no master.
    None,
    /// A master of these slots.
    Master(Arc<SlotSet>),
    /// A replica of the server at this index.
    ReplicaOf(usize),
}

impl ServerPlacement {
    /// Creates the placement for servers with these predicted roles.
    pub(crate) fn new(roles: Vec<FutureRole>) -> ServerPlacement {
        let has_forecast = roles.iter().any(|role| matches!(role, FutureRole::Master { .. }));
        let settled =
            if has_forecast { Settled::Always } else { Settled::No { served_since: None } };
        let mut placement =
            ServerPlacement { shards: vec![Vec::new(); roles.len()], roles, settled };
        placement.number_shards();
        placement
    }
    /// The role that each server has, or will have once the cluster has formed.
    pub fn roles(&self) -> &[FutureRole] {
        &self.roles
    }
    /// The shard number of the server with this index at a given time; `None` if it is in no shard.
    pub fn shard(&self, server_index: usize, now: Time) -> Option<usize> {
        let history = self.shards.get(server_index)?;
        history[..history.partition_point(|(at, _)| *at <= now)].last().map(|&(_, shard)| shard)
    }
    /// If a server has moved to another shard, the index of that shard's first member.
    pub(crate) fn moved_to(&self, server_index: usize, now: Time) -> Option<usize> {
        let shard = self.shard(server_index, now)?;
        if self.shards[server_index].first() == Some(&(Time::default(), shard)) {
            return None;
        }
        let join_order = |(other, shards): (usize, &Vec<(Time, usize)>)| {
            let (at, _) = shards.iter().find(|(_, member_of)| *member_of == shard)?;
            Some((*at, !matches!(self.roles[other], FutureRole::Master { .. }), other))
        };
        let (.., first) = self.shards.iter().enumerate().filter_map(join_order).min()?;
        (first != server_index).then_some(first)
    }
    /// Whether the roles have been fixed, which requires a cluster.
    pub(crate) fn are_settled(&self) -> bool {
        !matches!(self.settled, Settled::No { .. })
    }

    /// The placement of only the servers at these indexes. A replica that stayed in its shard inherits a missing
    /// master's role.
    pub(super) fn subset(&self, indexes: &[usize], now: Time) -> ServerPlacement {
        let role = |(index, &server_index): (usize, &usize)| {
            let FutureRole::ReplicaOf(master) = self.roles[server_index] else {
                return self.roles[server_index];
            };
            let is_heir = |other: &usize| {
                self.roles[*other] == self.roles[server_index]
                    && self.moved_to(*other, now).is_none()
            };
            match indexes.binary_search(&master).ok().or_else(|| indexes.iter().position(is_heir)) {
                Some(heir) if heir == index => self.roles[master],
                Some(master) => FutureRole::ReplicaOf(master),
                None => FutureRole::AddedLater,
            }
        };
        ServerPlacement {
            roles: indexes.iter().enumerate().map(role).collect(),
            shards: indexes.iter().map(|server_index| self.shards[*server_index].clone()).collect(),
            settled: self.settled,
        }
    }

    /// The placement for a branch that forks from this one at `now`.
    pub(crate) fn fork(&self, now: Time) -> ServerPlacement {
        if let Settled::At(at) = self.settled
            && now < at
        {
            return ServerPlacement::new(vec![FutureRole::Unassigned; self.roles.len()]);
        }
        let mut placement = self.clone();
        for history in &mut placement.shards {
            history.retain(|(at, _)| *at <= now);
        }
        placement
    }
    /// Updates the placement from the world: new servers, a newly formed cluster, and failovers.
    pub(crate) fn update(&mut self, world: &World, servers: &[ContainerIx]) {
        // Before a server was added the list is shorter, but the server's position stays reserved.
        let count = self.roles.len().max(servers.len());
        self.roles.resize(count, FutureRole::AddedLater);
        self.shards.resize(count, Vec::new());
        if !self.are_settled() && self.has_formed(world, servers) {
            let late = self.roles.split_off(servers.len());
            self.roles = forecast::observed_roles(world, servers);
            self.roles.extend(late);
            self.settled = Settled::At(world.now());
            self.number_shards();
        }
        if self.are_settled() {
            self.update_shards(world, servers);
        }
    }

    fn has_formed(&mut self, world: &World, servers: &[ContainerIx]) -> bool {
        let members = || {
            let nodes = servers.iter().filter_map(|&ix| world.node(ix));
            nodes.filter(|node| 1 < node.cluster().peers().count())
        };
        let Settled::No { served_since } = &mut self.settled else { return false };
        if members().next().is_none() || !members().all(|node| node.cluster().state_ok()) {
            *served_since = None;
            return false;
        }
        let since = *served_since.get_or_insert(world.now());
        let has_role = |node: &slotlab_engine::node::Node| {
            let me = node.cluster().me();
            me.is_replica() || !me.slots().is_empty()
        };
        members().all(has_role) || since + WAIT_TIMEOUT <= world.now()
    }

    /// Shards are numbered in the order of their slots.
    fn number_shards(&mut self) {
        let first = |(server_index, role): (usize, &FutureRole)| match role {
            FutureRole::Master { first, .. } => Some((*first, server_index)),
            FutureRole::ReplicaOf(_) | FutureRole::Unassigned | FutureRole::AddedLater => None,
        };
        let mut masters: Vec<(u16, usize)> =
            self.roles.iter().enumerate().filter_map(first).collect();
        masters.arrange(Ord::cmp);
        let number = |server_index| masters.iter().position(|&(_, master)| master == server_index);
        for (server_index, role) in self.roles.iter().enumerate() {
            let shard = match *role {
                FutureRole::Master { .. } => number(server_index),
                FutureRole::ReplicaOf(master) => number(master),
                FutureRole::Unassigned | FutureRole::AddedLater => None,
            };
            self.shards[server_index] =
                shard.map(|shard| (Time::default(), shard)).into_iter().collect();
        }
    }

    fn update_shards(&mut self, world: &World, servers: &[ContainerIx]) {
        let now = world.now();
        let roles = roles(world, servers);
        // A shard nearly always has one master, and then no masters need to be compared.
        let mut masters = vec![0_usize; self.next_shard()];
        let is_master = |server_index: &usize| matches!(roles[*server_index], Role::Master(_));
        let master_shards = (0..roles.len())
            .filter(is_master)
            .filter_map(|server_index| self.shard(server_index, now));
        master_shards.for_each(|shard| masters[shard] += 1);
        for (server_index, role) in roles.iter().enumerate() {
            let current_shard = self.shard(server_index, now);
            let shard = match role {
                Role::None => current_shard,
                Role::ReplicaOf(master) => self.shard(*master, now).or(current_shard),
                Role::Master(slots) => match current_shard {
                    Some(shard) if masters[shard] == 1 => current_shard,
                    Some(shard)
                        if !self.belongs_to_other_master(
                            shard,
                            server_index,
                            slots,
                            &roles,
                            now,
                        ) =>
                    {
                        current_shard
                    }
                    _ => Some(self.next_shard()),
                },
            };
            if let Some(shard) = shard.filter(|_| shard != current_shard) {
                let history = &mut self.shards[server_index];
                let at = history.partition_point(|(at, _)| *at <= now);
                history.insert(at, (now, shard));
            }
        }
    }
    /// Whether the shard belongs to another master, which was in it earlier and has different slots.
    fn belongs_to_other_master(
        &self,
        shard: usize,
        server_index: usize,
        slots: &SlotSet,
        roles: &[Role],
        now: Time,
    ) -> bool {
        let join_order = |server_index: usize| {
            let list = &self.shards[server_index];
            let at = list[..list.partition_point(|(at, _)| *at <= now)].last().map(|(at, _)| *at);
            (at, !matches!(self.roles[server_index], FutureRole::Master { .. }), server_index)
        };
        roles.iter().enumerate().any(|(other, role)| match role {
            Role::Master(other_slots) => {
                other != server_index
                    && self.shard(other, now) == Some(shard)
                    && join_order(other) < join_order(server_index)
                    && !other_slots.ranges().iter().any(|(first, _)| slots.contains(*first))
                    && !slots.ranges().iter().any(|(first, _)| other_slots.contains(*first))
            }
            Role::None | Role::ReplicaOf(_) => false,
        })
    }
    fn next_shard(&self) -> usize {
        self.shards.iter().flatten().map(|(_, shard)| shard + 1).max().unwrap_or(0)
    }
}

fn roles(world: &World, servers: &[ContainerIx]) -> Vec<Role> {
    let id = |(server_index, &ix)| Some((world.node(ix)?.cluster().myself(), server_index));
    let indexes: BTreeMap<NodeId, usize> = servers.iter().enumerate().rev().filter_map(id).gather();
    let role = |&ix: &ContainerIx| {
        let Some(node) = world.node(ix) else { return Role::None };
        let me = node.cluster().me();
        if let Some(master) = me.master() {
            let server_index = indexes.get(&node.cluster().peer(master).id());
            return server_index.copied().map_or(Role::None, Role::ReplicaOf);
        }
        if me.slots().is_empty() { Role::None } else { Role::Master(me.slots().clone()) }
    };
    servers.iter().map(role).collect()
}
