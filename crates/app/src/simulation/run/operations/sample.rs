//! Snapshots of each node's slots and role, and of the running admin programs. Comparing two snapshots reveals joins
//! and slot migrations.

use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{NodeId, Slot, SlotSet, Time};
use slotlab_engine::node::Node;
use slotlab_engine::sim::key_census::migrated_keys;
use slotlab_engine::sim::{Action, ClientId, Entry, EntryKind, EntrySource, World};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct NodeSample {
    pub(super) ix: ContainerIx,
    pub(super) is_up: bool,
    is_master: bool,
    is_replaced: bool,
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
    tools: Vec<Tool>,
}

/// Slots that went from one master to another.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Transfer {
    pub(crate) from: ContainerIx,
    pub(crate) to: ContainerIx,
    pub(crate) slots: SlotSet,
}

impl Sample {
    /// Samples the world. A node that is down keeps the slots of its `nodes.conf`.
    pub(super) fn of(world: &World, before: Option<&Sample>) -> Sample {
        let tools = running_tools(world);
        let mut sample = Sample { nodes: Vec::new(), jobs: Vec::new(), has_cluster: false, tools };
        for (ix, node) in world.nodes() {
            let cluster = node.cluster();
            let is_master = !cluster.is_replica();
            let open = cluster.all_migrating().chain(cluster.all_importing());
            sample.nodes.push(NodeSample {
                ix,
                is_up: true,
                is_master,
                is_replaced: is_replaced(world, node),
                is_alone: cluster.known_count() == 1,
                slots: SlotSet::clone(cluster.me().slots()),
                open: open.filter(|_| is_master).map(|(slot, _)| slot).collect(),
            });
            for job in node.slot_migrations() {
                sample.jobs.push(job.id);
            }
            sample.has_cluster |= cluster.assigned_count() == Slot::COUNT;
        }
        let earlier = before.iter().flat_map(|before| &before.nodes);
        for node in earlier.filter(|node| world.node(node.ix).is_none()) {
            let saved = node.is_up.then(|| world.last_myself_line(node.ix)).flatten();
            let slots = saved.map_or_else(|| node.slots.clone(), |line| line.slots);
            sample.nodes.push(NodeSample { is_up: false, slots, ..node.clone() });
        }
        sample
    }

    /// The running masters with slots, except for replaced ones.
    pub(super) fn owners(&self) -> Vec<(ContainerIx, SlotSet)> {
        let owners = self
            .nodes
            .iter()
            .filter(|node| node.is_up && !node.is_replaced && !node.slots.is_empty());
        owners.map(|node| (node.ix, node.slots.clone())).collect()
    }

    fn node(&self, ix: ContainerIx) -> Option<&NodeSample> {
        self.nodes.iter().find(|node| node.ix == ix)
    }

    /// The empty nodes that have met another since `before`.
    pub(super) fn newcomers(&self, before: &Sample) -> impl Iterator<Item = ContainerIx> {
        let empty = before.nodes.iter().filter(|node| node.is_alone && node.slots.is_empty());
        empty.map(|node| node.ix).filter(|ix| self.node(*ix).is_some_and(|node| !node.is_alone))
    }

    /// The slots that masters have gained from each other since `before`. The promotion of a replica is not a transfer.
    pub(super) fn transfers(&self, before: &Sample) -> Vec<Transfer> {
        let mut transfers = Vec::new();
        for old in before.nodes.iter().filter(|node| node.is_master) {
            let Some(new) = self.node(old.ix).filter(|new| new.slots != old.slots) else {
                continue;
            };
            let mut gained = new.slots.without(&old.slots);
            // The slots of a master that stays down are reassigned without their keys.
            let can_migrate = |it: &NodeSample| {
                it.is_up || !old.open.is_empty() || self.node(it.ix).is_some_and(|now| now.is_up)
            };
            for source in before.nodes.iter().filter(|node| !node.is_replaced && can_migrate(node))
            {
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

/// Whether a master has not yet learned that its replica was promoted.
pub(super) fn is_replaced(world: &World, node: &Node) -> bool {
    let (cluster, me) = (node.cluster(), node.cluster().me());
    let ids = me.replicas().map(|it| cluster.peer(it).id());
    let mut replicas = ids.filter_map(|id| world.node(world.container_of_any_id(id)?));
    replicas.any(|it| me.slots().without(it.cluster().me().slots()).len() < me.slots().len())
}

/// A program that may carry out an operation: `redis-cli --cluster`, or a script.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Tool {
    client: ClientId,
    /// A script's exit code says nothing about the programs in it, and theirs are not in the log.
    may_be_script: bool,
}

fn running_tools(world: &World) -> Vec<Tool> {
    let programs = world.clients().filter(|it| it.is_program && it.prompt.is_none());
    let tools = programs.filter_map(|it| {
        let may_be_script = world.is_script(it.id);
        (may_be_script || !it.is_writing && !it.is_listening && it.address.is_none())
            .then_some(Tool { client: it.id, may_be_script })
    });
    tools.collect()
}

/// The newest running `redis-cli --cluster`.
pub(crate) fn running_manager(world: &World) -> Option<ClientId> {
    running_tools(world).iter().rfind(|tool| !tool.may_be_script).map(|tool| tool.client)
}

/// The outcome of `redis-cli --cluster`, according to the log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Exit {
    Success,
    /// It was interrupted, or exited with an error.
    Failure,
    Unknown,
}

/// The program behind an operation. There is none if the operation consists of single commands.
#[derive(Clone, Debug)]
pub(super) struct Program {
    tool: Option<Tool>,
    pub(super) exit: Option<(Time, Exit)>,
}

impl Program {
    /// The newest program that ran between two samples. `entries` are the log entries between them.
    pub(super) fn of(
        world: &World,
        before: &Sample,
        sample: &Sample,
        entries: &[Entry],
    ) -> Program {
        // A container's job can start and end between two samples.
        let jobs = entries.iter().filter_map(|entry| match (&entry.kind, entry.source) {
            (EntryKind::Ended(_), EntrySource::Client(client)) => {
                Some(Tool { client, may_be_script: true })
            }
            _ => None,
        });
        let jobs =
            jobs.filter(|it| world.container_ixs().any(|ix| world.job_of(ix) == Some(it.client)));
        let ended = before.tools.iter().filter(|it| !sample.tools.contains(it));
        // Until a slot has moved, a script's `redis-cli --cluster` is itself among the running programs.
        let has_moved = !sample.transfers(before).is_empty();
        // A script that has only opened slots is one step of a migration by hand.
        let is_step = !has_moved && !open_transfers(world).is_empty();
        let ended = ended.filter(|it| !(is_step && it.may_be_script));
        let running = sample.tools.iter().filter(|it| has_moved || !it.may_be_script);
        let tool = jobs.chain(ended.chain(running).copied()).max_by_key(|it| it.client);
        Program { tool, exit: None }
    }

    pub(super) fn exists(&self) -> bool {
        self.tool.is_some()
    }

    pub(super) fn is_running(&self) -> bool {
        self.exists() && self.exit.is_none()
    }

    pub(super) fn read(&mut self, world: &World, entries: &[Entry]) {
        let Some(tool) = self.tool.filter(|_| self.is_running()) else { return };
        let logged =
            entries.iter().find_map(|entry| {
                let (client, exit) = match (&entry.kind, &entry.source) {
                    (EntryKind::Ended(0), EntrySource::Client(client)) => (client, Exit::Success),
                    (EntryKind::Ended(_), EntrySource::Client(client))
                    | (
                        EntryKind::Action(Action::Interrupt(client) | Action::CloseClient(client)),
                        _,
                    ) => (client, Exit::Failure),
                    _ => return None,
                };
                let exit = if tool.may_be_script { Exit::Unknown } else { exit };
                (*client == tool.client).then_some((entry.at, exit))
            });
        let is_gone = world.clients().all(|client| client.id != tool.client);
        self.exit = logged.or(is_gone.then_some((world.now(), Exit::Unknown)));
    }
}

pub(crate) fn slot_count(transfers: &[Transfer]) -> usize {
    transfers.iter().map(|transfer| usize::from(transfer.slots.len())).sum()
}

/// The number of keys that were migrated with these slots. A slot can also change its owner without its keys.
pub(super) fn moved_key_count(world: &World, transfers: &[Transfer]) -> usize {
    transfers.iter().map(|it| migrated_keys(world, &it.slots, it.to)).sum()
}

/// The slots in the state MIGRATING or IMPORTING, by source and target.
pub(crate) fn open_transfers(world: &World) -> Vec<Transfer> {
    let mut transfers: Vec<Transfer> = Vec::new();
    for (ix, node) in world.nodes().filter(|(_, node)| !node.cluster().is_replica()) {
        let cluster = node.cluster();
        let container = |peer| {
            // After a failover, the other end is the master that has replaced it.
            let master = cluster.peer(peer).master().map(|it| cluster.peer(it).id());
            world.container_of_any_id(
                master.filter(|id| *id != cluster.myself()).unwrap_or(cluster.peer(peer).id()),
            )
        };
        let outgoing =
            cluster.all_migrating().filter_map(|(slot, to)| Some((slot, ix, container(to)?)));
        let incoming =
            cluster.all_importing().filter_map(|(slot, from)| Some((slot, container(from)?, ix)));
        for (slot, from, to) in outgoing.chain(incoming) {
            match transfers.iter_mut().find(|it| (it.from, it.to) == (from, to)) {
                Some(transfer) => _ = transfer.slots.insert(slot),
                None => transfers.push(Transfer { from, to, slots: [slot].into_iter().collect() }),
            }
        }
    }
    transfers
}
