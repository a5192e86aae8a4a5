//! Predicts the role of each server once the cluster has formed, by simulating a disposable copy of the world.
//!
//! This lets the page draw each node at its final position from the first moment on.

use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::{Millis, NodeId, Slot, SlotSet, Time};
use slotlab_engine::sim::{Action, World};

/// The role that a node will have once its cluster has formed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FutureRole {
    /// A master, with its largest slot range.
    Master {
        /** First slot. */
        first: u16,
        /** Last slot. */
        last: u16,
    },
    /// A replica of the server at this index in the server list.
    ReplicaOf(usize),
    /// Neither: it has no slots, or is in no cluster.
    Unassigned,
    /// A server that was added after the others had been placed.
    AddedLater,
}

impl FutureRole {
    /// The role of a master with these slots.
    fn of_slots(slots: &SlotSet) -> FutureRole {
        let length = |(first, last): &&(Slot, Slot)| last.number() - first.number();
        match slots.ranges().iter().rev().max_by_key(length) {
            Some((first, last)) => {
                FutureRole::Master { first: first.number(), last: last.number() }
            }
            None => FutureRole::Unassigned,
        }
    }
    /// The index of the server that represents this one when a shard is drawn as one disc: its master, or else its own
    /// index.
    pub const fn representative(self, own_index: usize) -> usize {
        match self {
            FutureRole::ReplicaOf(master) => master,
            FutureRole::Master { .. } | FutureRole::Unassigned | FutureRole::AddedLater => {
                own_index
            }
        }
    }
}

/// How far to look ahead for a cluster whose nodes all see it as ok.
const WAIT_TIMEOUT: Millis = Millis::from_s(20);
/// The interval between checks of whether the cluster has formed.
const CHECK_INTERVAL: Millis = Millis(250);

/// The future role of each server, in the order of `servers`.
pub fn future_roles(origin: &World, servers: &[ContainerIx]) -> Vec<FutureRole> {
    let mut unlimited = u64::MAX;
    let roles = Forecast::new(origin, servers, &[]).advance(&mut unlimited);
    roles.unwrap_or_else(|| vec![FutureRole::Unassigned; servers.len()])
}

/// A role prediction that can be computed incrementally.
#[derive(Debug)]
pub struct Forecast {
    world: World,
    servers: Vec<ContainerIx>,
    end: Time,
    next_check: Time,
    /// The actions still to apply, in reverse order.
    actions: Vec<(Time, Action)>,
}

impl Forecast {
    /// Starts a prediction at `origin`, during which `actions` are applied at their times.
    pub fn new(origin: &World, servers: &[ContainerIx], actions: &[(Time, Action)]) -> Forecast {
        let end = origin.now() + World::creation_deadline(origin.spec()) + WAIT_TIMEOUT;
        let soon = actions.iter().take_while(|(at, _)| *at < end);
        let mut actions: Vec<(Time, Action)> = soon.cloned().collect();
        actions.reverse();
        let next_check = origin.now();
        Forecast { world: origin.clone(), servers: servers.to_vec(), end, next_check, actions }
    }
    /// The roles that the spec's existing node table states, if it has one. They need no simulation.
    fn roles_from_spec(&self) -> Option<Vec<FutureRole>> {
        let nodes_conf = self.world.spec().shared_nodes_conf.as_deref()?;
        let lines = nodes_conf.lines().filter(|line| !line.starts_with("vars "));
        let nodes: Vec<NodeLine> = lines.map(str::parse).collect::<Result<_, _>>().ok()?;
        let index_of = |id: NodeId| {
            let has_id = |ix: &ContainerIx| {
                self.world.server(*ix).is_some_and(|server| server.node_id == Some(id))
            };
            self.servers.iter().position(has_id)
        };
        let role_of = |ix: &ContainerIx| {
            let is_down =
                self.world.spec().container(*ix).is_none_or(|container| container.starts_stopped);
            let id = self.world.server(*ix).and_then(|server| server.node_id);
            let line = nodes
                .iter()
                .find(|line| Some(line.id) == id)
                .filter(|line| !is_down || !line.slots.is_empty());
            match line.map(|line| (line.master, &line.slots)) {
                Some((Some(master), _)) => {
                    index_of(master).map_or(FutureRole::Unassigned, FutureRole::ReplicaOf)
                }
                Some((None, slots)) => FutureRole::of_slots(slots),
                None => FutureRole::Unassigned,
            }
        };
        Some(self.servers.iter().map(role_of).collect())
    }
    /// Continues the simulation within the budget `events`. Returns the role of each server once the roles are known.
    pub fn advance(&mut self, events: &mut u64) -> Option<Vec<FutureRole>> {
        if let Some(roles) = self.roles_from_spec() {
            return Some(roles);
        }
        loop {
            let stop =
                self.actions.last().map_or(self.next_check, |(at, _)| self.next_check.min(*at));
            while self.world.step_event(stop, &mut ()) {
                *events = events.checked_sub(1)?;
            }
            self.world.run_until(stop, &mut ());
            if let Some((_, action)) = self.actions.pop_if(|(at, _)| *at <= stop) {
                // An action that is refused here is also refused in the run, which reports it.
                _ = self.world.apply(&action, &mut ());
                continue;
            }
            if self.end <= stop || self.world.has_formed(&self.servers) {
                return Some(observed_roles(&self.world, &self.servers));
            }
            self.next_check = stop + CHECK_INTERVAL;
        }
    }
}

/// The current role of each server.
pub(crate) fn observed_roles(world: &World, servers: &[ContainerIx]) -> Vec<FutureRole> {
    servers.iter().map(|&ix| observed_role(world, servers, ix)).collect()
}

fn observed_role(world: &World, servers: &[ContainerIx], ix: ContainerIx) -> FutureRole {
    let Some(node) = world.node(ix) else {
        // A master that was already down in a pasted listing still has its slots.
        let was_down = world.spec().container(ix).filter(|container| container.starts_stopped);
        let line = was_down.and_then(|_| world.last_myself_line(ix));
        return line.map_or(FutureRole::Unassigned, |line| FutureRole::of_slots(&line.slots));
    };
    let me = node.cluster().me();
    if let Some(master) = me.master() {
        let master = node.cluster().peer(master).id();
        let is_its_master = |ix: &ContainerIx| {
            world.node_id(*ix) == Some(master)
                && (world.node(*ix).is_some()
                    || observed_role(world, servers, *ix) != FutureRole::Unassigned)
        };
        return servers
            .iter()
            .position(is_its_master)
            .map_or(FutureRole::Unassigned, FutureRole::ReplicaOf);
    }
    FutureRole::of_slots(me.slots())
}
