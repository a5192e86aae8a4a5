//! A running cluster: its state, faults and time.

use super::error::{Error, ErrorKind};
use slotlab_common::model::ContainerIx;
use slotlab_common::model::action::{ClientId, PlaceSet};
use slotlab_common::primitives::{Millis, Slot, Time};
use slotlab_engine::node::Node;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::{Action, ContainerState, Entry, World};
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

pub(super) const FIRST_PORT: u16 = 7001;

/// A simulated Redis Cluster, and one client of it.
///
/// A node is identified by its port, from 7001. Simulated time passes only in
/// [`run_for`](Cluster::run_for), in [`wait_until`](Cluster::wait_until) and while a command waits
/// for its reply. A clone continues independently from the same moment.
///
/// A fault fails with [`ErrorKind::InvalidInput`] and changes nothing if the node does not exist or
/// is in the wrong state, as when killing it twice.
#[derive(Clone)]
pub struct Cluster {
    pub(super) world: World,
    pub(super) log: Vec<Entry>,
    /// The client's connection to each node that it has used.
    pub(super) connections: BTreeMap<u16, ClientId>,
    /// The node to which `command` sent its last command.
    pub(super) current: u16,
    built_at: Time,
}

impl Cluster {
    pub(super) fn new(world: World) -> Cluster {
        Cluster {
            built_at: world.now(),
            world,
            log: Vec::new(),
            connections: BTreeMap::new(),
            current: FIRST_PORT,
        }
    }

    /// All nodes, running or not.
    pub fn nodes(&self) -> Vec<u16> {
        self.world.container_ixs().map(port).collect()
    }

    /// The master with the newest claim to a slot, or `None` if the slot is unassigned. A failed
    /// master keeps its slots until a replica is promoted.
    pub fn master_of(&self, slot: Slot) -> Option<u16> {
        self.world.availability().of(slot).owner.map(port)
    }

    /// The replicas of a slot's master, except those that were killed.
    pub fn replicas_of(&self, slot: Slot) -> Vec<u16> {
        let master = self.world.availability().of(slot).owner.and_then(|ix| self.world.node_id(ix));
        let follows = |node: &Node| master.is_some() && node.cluster().my_master() == master;
        self.world.nodes().filter(|(_, node)| follows(node)).map(|(ix, _)| port(ix)).collect()
    }

    /// Whether the client can write to every slot, the nodes agree on their roles and slots, and
    /// the replicas are connected to their masters.
    ///
    /// Killed, paused and isolated nodes are not asked. So this is false from the moment a master
    /// fails until the failover is complete.
    pub fn is_healthy(&self) -> bool {
        let world = &self.world;
        let is_starting =
            |ix| matches!(world.state(ix), ContainerState::Starting | ContainerState::Loading);
        if world.availability().served() < u32::from(Slot::COUNT)
            || world.container_ixs().any(is_starting)
        {
            return false;
        }
        let reachable = world.nodes().filter(|(ix, _)| self.is_reachable(*ix));
        let nodes: Vec<&Node> = reachable.map(|(_, node)| node).collect();
        nodes.iter().all(|node| is_ready(node))
            && nodes.iter().all(|node| nodes.iter().all(|other| node.agrees_with(other)))
    }

    /// Ends a node's process, as `kill -9` does. Its files remain.
    pub fn kill(&mut self, node: u16) -> Result<(), Error> {
        self.inject("kill", node, Action::KillProcess)
    }

    /// Starts a killed node from its files.
    pub fn start(&mut self, node: u16) -> Result<(), Error> {
        self.inject("start", node, Action::Start)
    }

    /// Suspends a node's process, as `kill -STOP` does. Its connections stay open.
    pub fn pause(&mut self, node: u16) -> Result<(), Error> {
        // The world refuses this too, but as already paused.
        if self.world.node(self.container(node)?).is_none() {
            return Err(Error::invalid(format!("cannot pause {node}: it is not running")));
        }
        self.inject("pause", node, Action::Pause)
    }

    /// Resumes a paused node, as `kill -CONT` does.
    pub fn resume(&mut self, node: u16) -> Result<(), Error> {
        self.inject("resume", node, Action::Resume)
    }

    /// Partitions the network: these nodes reach each other, but neither the other nodes nor the
    /// client. [`command_at`](Cluster::command_at) still reaches them.
    pub fn isolate(&mut self, nodes: &[u16]) -> Result<(), Error> {
        if nodes.is_empty() {
            return Err(Error::invalid("cannot isolate an empty list of nodes"));
        }
        let side = nodes.iter().map(|&node| self.container(node)).collect::<Result<Vec<_>, _>>()?;
        self.change_network(&Action::partition(
            PlaceSet::of(side.clone()),
            PlaceSet::all_but(side),
            true,
        ));
        Ok(())
    }

    /// Ends all partitions.
    pub fn heal(&mut self) {
        self.change_network(&Action::Heal);
    }

    /// Advances the simulated time.
    pub fn run_for(&mut self, duration: Duration) {
        self.world.run_until(self.after(duration), &mut self.log);
    }

    /// Advances the simulated time until `condition` holds, and returns how long that took. The
    /// condition is checked at once, and then every millisecond.
    ///
    /// # Errors
    /// [`ErrorKind::Timeout`] if it still does not hold after `timeout`.
    pub fn wait_until(
        &mut self,
        timeout: Duration,
        mut condition: impl FnMut(&Cluster) -> bool,
    ) -> Result<Duration, Error> {
        let (start, deadline) = (self.elapsed(), self.after(timeout));
        while !condition(self) {
            if deadline <= self.world.now() {
                let message =
                    format!("the condition is still false after {timeout:?} of simulated time");
                return Err(Error::new(ErrorKind::Timeout, message));
            }
            self.world.run_until(deadline.min(self.world.now() + Millis(1)), &mut self.log);
        }
        Ok(self.elapsed() - start)
    }

    /// The simulated time since the cluster was built.
    pub fn elapsed(&self) -> Duration {
        self.elapsed_at(self.world.now())
    }

    /// The protocol events since the cluster was built, such as suspicions, votes and promotions.
    /// Each has its [`elapsed`](Cluster::elapsed) time and an English sentence, whose wording may change.
    pub fn events(&self) -> impl Iterator<Item = (Duration, String)> {
        let server_entries = self.log.iter().filter(|entry| entry.server_event().is_some());
        server_entries
            .map(|it| (self.elapsed_at(it.at), slotlab_engine::script::sentence(&self.world, it)))
    }

    /// The underlying simulation, which has every other fault and each node's state.
    /// [`World::find`] finds a node by its port.
    pub fn into_world(self) -> World {
        self.world
    }

    pub(super) fn container(&self, node: u16) -> Result<ContainerIx, Error> {
        self.world.container_ixs().find(|&ix| port(ix) == node).ok_or_else(|| {
            let last = self.world.container_ixs().last().map_or(FIRST_PORT, port);
            Error::invalid(format!("there is no node {node}: the nodes are {FIRST_PORT} to {last}"))
        })
    }

    /// Whether the node answers the client, if only with an error.
    pub(super) fn is_reachable(&self, ix: ContainerIx) -> bool {
        !matches!(self.world.slot_status(ix), SlotStatus::Silent(why) if why != NoReplyReason::Held)
    }

    fn inject(
        &mut self,
        verb: &str,
        node: u16,
        fault: fn(ContainerIx) -> Action,
    ) -> Result<(), Error> {
        let applied = self.world.apply(&fault(self.container(node)?), &mut self.log);
        applied.map(drop).map_err(|why| Error::invalid(format!("cannot {verb} {node}: {why}")))
    }

    fn change_network(&mut self, change: &Action) {
        self.world.apply(change, &mut self.log).expect("network rules are never refused");
    }

    /// The clock stops in the year 9000, so that `Duration::MAX` overflows no timer.
    fn after(&self, duration: Duration) -> Time {
        let left = Time::LATEST_START.micros_since(self.world.now());
        self.world.now().plus_micros(duration.as_micros().min(left.into()) as u64)
    }

    fn elapsed_at(&self, time: Time) -> Duration {
        Duration::from_micros(time.micros_since(self.built_at))
    }
}

impl fmt::Debug for Cluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Cluster")
            .field("nodes", &self.nodes())
            .field("elapsed", &self.elapsed())
            .finish_non_exhaustive()
    }
}

fn port(ix: ContainerIx) -> u16 {
    FIRST_PORT + ix.0
}

fn is_ready(node: &Node) -> bool {
    node.cluster().state_ok() && (!node.cluster().is_replica() || node.replication().link_is_up())
}
