//! Carries out steps as an operator would: each command waits until the cluster is ready for it.

use super::add_host::start_node;
use super::step::Step;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Place, World};
use crate::what_if::clients::command;
use crate::what_if::simulation::{Simulation, TICK};
use crate::what_if::{Cluster, Error};
use crate::words::Millis;

/// How long a step may take, beside the node timeouts in which gossip spreads.
const STEP_TIMEOUT: Millis = Millis::from_s(60);

/// A world in which steps are carried out: a copy, or the user's own run.
pub(crate) trait Driver {
    fn world(&self) -> &World;
    fn act(&mut self, action: Action);
    fn advance(&mut self, span: Millis);
}

impl Driver for Simulation {
    fn world(&self) -> &World {
        &self.world
    }
    fn act(&mut self, action: Action) {
        Simulation::act(self, action, &mut ());
    }
    fn advance(&mut self, span: Millis) {
        Simulation::advance(self, span, &mut ());
    }
}

/// Carries out the steps, and waits until all nodes know the result.
pub(crate) fn apply(
    cluster: &Cluster,
    steps: &[Step],
    driver: &mut dyn Driver,
) -> Result<(), Error> {
    let node_timeout = driver
        .world()
        .nodes()
        .map(|(_, node)| node.config().cluster_node_timeout)
        .max()
        .unwrap_or_default();
    let members = cluster.members.iter().map(|member| member.ix).collect();
    let mut operator = Operator { cluster, driver, members, pending: Vec::new(), node_timeout };
    steps.iter().try_for_each(|step| operator.run(step))?;
    operator.settle()
}

struct Operator<'a> {
    cluster: &'a Cluster,
    driver: &'a mut dyn Driver,
    members: Vec<ContainerIx>,
    /// Replicas that were given a master, and may not have its data yet.
    pending: Vec<(ContainerIx, ContainerIx)>,
    node_timeout: Millis,
}

impl Operator<'_> {
    fn run(&mut self, step: &Step) -> Result<(), Error> {
        match *step {
            Step::Failover { node, master } => {
                self.settle()?;
                self.command(node, &["CLUSTER", "FAILOVER"]);
                self.pending.push((master, node));
                self.settle()
            }
            // No wait follows: between the two commands of a swap, Redis would migrate a replica back.
            Step::Replicate { node, master } => self.replicate(node, master),
            Step::Add { ref host, master } => {
                let node = ContainerIx(self.driver.world().spec().containers.len() as u16);
                let start = match host {
                    Some(host) => start_node(self.driver.world(), master, host)
                        .ok_or_else(|| self.timeout(master))?,
                    None => Action::AddServer { like: master },
                };
                self.driver.act(start);
                self.wait_for(node, &|world| world.node(node).is_some())?;
                let address = self.driver.world().door_from(Place::Container(node), master);
                let bus_port =
                    self.driver.world().node(master).map_or(0, |it| it.config().bus_port());
                self.command(
                    node,
                    &[
                        "CLUSTER",
                        "MEET",
                        &address.ip().to_string(),
                        &address.port().to_string(),
                        &bus_port.to_string(),
                    ],
                );
                self.members.push(node);
                self.replicate(node, master)
            }
            Step::Remove { node } => {
                let id = self.id(node)?;
                self.driver.act(Action::KillProcess(node));
                self.members.retain(|member| *member != node);
                self.members
                    .clone()
                    .into_iter()
                    .for_each(|member| self.command(member, &["CLUSTER", "FORGET", &id]));
                Ok(())
            }
        }
    }

    fn replicate(&mut self, node: ContainerIx, master: ContainerIx) -> Result<(), Error> {
        let id = self.id(master)?;
        let knows = |world: &World| {
            world
                .node(node)
                .zip(world.node_id(master))
                .is_some_and(|(it, id)| it.cluster().find(&id).is_some())
        };
        self.wait_for(node, &knows)?;
        self.command(node, &["CLUSTER", "REPLICATE", &id]);
        self.pending.retain(|(replica, _)| *replica != node);
        self.pending.push((node, master));
        Ok(())
    }

    /// Waits until the changed replicas are in sync and every member knows their masters.
    fn settle(&mut self) -> Result<(), Error> {
        let members = self.members.clone();
        for (replica, master) in std::mem::take(&mut self.pending) {
            self.wait_for(replica, &|world| is_known_replica(world, &members, replica, master))?;
        }
        // The replica's first acknowledgement, without which its master does not pause for it.
        self.driver.advance(Millis(1100));
        Ok(())
    }

    fn wait_for(&mut self, node: ContainerIx, holds: &dyn Fn(&World) -> bool) -> Result<(), Error> {
        let deadline = self.driver.world().now() + Millis(STEP_TIMEOUT.0 + 2 * self.node_timeout.0);
        while !holds(self.driver.world()) {
            if deadline <= self.driver.world().now() {
                return Err(self.timeout(node));
            }
            self.driver.advance(TICK);
        }
        Ok(())
    }

    fn timeout(&self, node: ContainerIx) -> Error {
        let name =
            self.cluster.member(node).map_or(self.driver.world().name(node), |member| &member.name);
        Error::StepTimeout(name.to_owned())
    }

    fn id(&self, node: ContainerIx) -> Result<String, Error> {
        self.driver.world().node_id(node).map(|id| id.to_string()).ok_or_else(|| self.timeout(node))
    }

    fn command(&mut self, node: ContainerIx, words: &[&str]) {
        self.driver.act(command(self.driver.world(), node, words));
    }
}

fn is_known_replica(
    world: &World,
    members: &[ContainerIx],
    replica: ContainerIx,
    master: ContainerIx,
) -> bool {
    let (Some(node), Some(master)) = (world.node(replica), world.node_id(master)) else {
        return false;
    };
    let knows = |member: &ContainerIx| {
        let view = world.node(*member)?.cluster();
        let followed = view.peer(view.find(&node.cluster().myself())?).master()?;
        Some(view.peer(followed).id() == master && members.len() <= view.known())
    };
    node.replication().link_is_up() && members.iter().all(|member| knows(member) == Some(true))
}
