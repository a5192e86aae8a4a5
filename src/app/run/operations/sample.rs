//! What each node says about itself at one moment, and which programs are at work.

use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, ClientId, Entry, What, Who, World};
use crate::words::{NodeId, Slot, SlotSet, Time};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct NodeSample {
    pub(super) ix: ContainerIx,
    pub(super) is_up: bool,
    is_master: bool,
    is_alone: bool,
    slots: SlotSet,
    /// Its slots in the state MIGRATING or IMPORTING.
    pub(super) open: SlotSet,
}

#[derive(Clone, Debug)]
pub(crate) struct Sample {
    /// Running nodes come first.
    pub(super) nodes: Vec<NodeSample>,
    /// The ids of atomic migrations, including those that have ended.
    pub(super) jobs: Vec<NodeId>,
    pub(super) has_cluster: bool,
}

/// Slots that went from one master to another.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Transfer {
    pub(crate) from: ContainerIx,
    pub(crate) to: ContainerIx,
    pub(crate) slots: SlotSet,
}

impl Sample {
    /// A node that is down keeps the slots of its `nodes.conf`.
    pub(super) fn of(world: &World, before: Option<&Sample>) -> Sample {
        let mut sample = Sample { nodes: Vec::new(), jobs: Vec::new(), has_cluster: false };
        for (ix, node) in world.nodes() {
            let cluster = node.cluster();
            let is_master = !cluster.is_replica();
            let open = cluster.all_migrating().chain(cluster.all_importing());
            sample.nodes.push(NodeSample {
                ix,
                is_up: true,
                is_master,
                is_alone: cluster.known() == 1,
                slots: SlotSet::clone(cluster.me().slots()),
                open: open.filter(|_| is_master).map(|(slot, _)| slot).collect(),
            });
            for job in node.slot_migrations() {
                sample.jobs.push(job.id);
            }
            sample.has_cluster |= cluster.assigned() == Slot::COUNT;
        }
        let earlier = before.iter().flat_map(|before| &before.nodes);
        for node in earlier.filter(|node| world.node(node.ix).is_none()) {
            let saved = node.is_up.then(|| world.last_belief(node.ix)).flatten();
            let slots = saved.map_or_else(|| node.slots.clone(), |line| line.slots);
            sample.nodes.push(NodeSample { is_up: false, slots, ..node.clone() });
        }
        sample
    }

    fn node(&self, ix: ContainerIx) -> Option<&NodeSample> {
        self.nodes.iter().find(|node| node.ix == ix)
    }

    /// The empty nodes that have met another since `before`.
    pub(super) fn newcomers(&self, before: &Sample) -> impl Iterator<Item = ContainerIx> {
        let empty = before.nodes.iter().filter(|node| node.is_alone && node.slots.is_empty());
        empty.map(|node| node.ix).filter(|ix| self.node(*ix).is_some_and(|node| !node.is_alone))
    }

    /// What masters have gained from each other since `before`. A promoted replica is no such master.
    pub(super) fn transfers(&self, before: &Sample) -> Vec<Transfer> {
        let mut transfers = Vec::new();
        for old in before.nodes.iter().filter(|node| node.is_master) {
            let Some(new) = self.node(old.ix).filter(|new| new.slots != old.slots) else {
                continue;
            };
            let mut gained = new.slots.without(&old.slots);
            for source in &before.nodes {
                let rest = gained.without(&source.slots);
                if rest.len() < gained.len() {
                    let slots = gained.without(&rest);
                    transfers.push(Transfer { from: source.ix, to: old.ix, slots });
                }
                gained = rest;
            }
        }
        transfers
    }
}

/// The programs that may be carrying out an operation: `redis-cli --cluster`, and the scripts around it.
#[derive(Clone, Debug)]
pub(super) struct Tools {
    /// The innermost is last.
    clients: Vec<ClientId>,
    /// When one was interrupted, or exited with an error.
    pub(super) failed: Option<Time>,
}

impl Tools {
    /// Those that run, or else those that have failed in the latest `entries`.
    pub(super) fn of(world: &World, entries: &[Entry]) -> Tools {
        let failed = entries.iter().filter_map(|entry| match (&entry.what, entry.who) {
            (What::Ended(1..), Who::Client(client)) => Some(client),
            _ => None,
        });
        let programs = world.clients().filter(|it| it.is_program && it.prompt.is_none());
        let tools = programs.filter(|it| !it.writes && !it.listens && it.address.is_none());
        let running: Vec<ClientId> = tools.map(|it| it.id).collect();
        Tools { clients: if running.is_empty() { failed.collect() } else { running }, failed: None }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.clients.is_empty()
    }

    pub(super) fn is_running(&self, world: &World) -> bool {
        world.clients().any(|client| self.clients.last() == Some(&client.id))
    }

    pub(super) fn read(&mut self, entries: &[Entry]) {
        let failure = entries.iter().find(|entry| match (&entry.what, &entry.who) {
            (What::Ended(1..), Who::Client(client))
            | (What::Action(Action::Interrupt(client) | Action::CloseClient(client)), _) => {
                self.clients.contains(client)
            }
            _ => false,
        });
        self.failed = self.failed.or(failure.map(|entry| entry.at));
    }
}

pub(crate) fn slot_count(transfers: &[Transfer]) -> usize {
    transfers.iter().map(|transfer| usize::from(transfer.slots.len())).sum()
}
