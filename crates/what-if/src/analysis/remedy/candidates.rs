//! Lists the candidate remedies for a diagnosis, including tempting ones that may do harm.
//!
//! This module does not judge whether a candidate works. The number of candidates does not grow with the cluster.

use super::step::{Setting, Step};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::diagnosis::{Cause, Diagnosis, master_of, replicas_of, running_node};
use slotlab_engine::sim::{ContainerState, World};
use std::cmp::Reverse;

/// The nodes that the findings name, grouped by the repair that they need.
#[derive(Default)]
struct RepairTargets {
    /// The masters that have to return or be replaced.
    lost: Vec<ContainerIx>,
    /// Other nodes whose return may help.
    may_help: Vec<ContainerIx>,
    lost_replicas: Vec<ContainerIx>,
    cut_off: Vec<ContainerIx>,
    offline: Vec<ContainerIx>,
    stale: Vec<ContainerIx>,
    no_failover: Vec<ContainerIx>,
    needs_password: Vec<ContainerIx>,
    min_replicas: Vec<ContainerIx>,
    paused: Vec<ContainerIx>,
    wrong_address: Vec<ContainerIx>,
    moved: Vec<ContainerIx>,
    with_open_slots: Vec<ContainerIx>,
    has_no_majority: bool,
    has_uncovered_slots: bool,
}

/// The steps of each candidate. Waiting is the last candidate.
pub(super) fn of(world: &World, diagnosis: &Diagnosis) -> Vec<Vec<Step>> {
    if diagnosis.causes().all(|cause| *cause == Cause::NotCreated) {
        return Vec::new();
    }
    let mut targets = RepairTargets::default();
    diagnosis.causes().for_each(|cause| targets.add(world, cause));
    let replicas: Vec<_> =
        targets.lost.iter().filter_map(|ix| targets.best_replica(world, *ix)).collect();
    let mut candidates = vec![vec![Step::Takeover(replicas.clone())]];
    candidates.extend(targets.undo_candidates(world));
    candidates.extend(targets.repairs(world));
    candidates.extend([vec![Step::Force(replicas)], vec![Step::Wait]]);
    let mut distinct = Vec::new();
    for mut steps in candidates {
        steps.retain(|step| step.nodes() != Some(&[]));
        if !steps.is_empty() && !distinct.contains(&steps) {
            distinct.push(steps);
        }
    }
    distinct
}

fn servers(world: &World) -> Vec<ContainerIx> {
    world.spec().servers().map(|(ix, _)| ix).collect()
}

/// The cluster nodes that take commands.
pub(super) fn running(world: &World) -> Vec<ContainerIx> {
    let is_cluster_node =
        |ix: &_| running_node(world, *ix).is_some_and(|it| it.config().cluster_enabled);
    world.container_ixs().filter(is_cluster_node).collect()
}

/// Whether a listing has a node only as `noaddr`, so that its address in the copy is made up.
pub(super) fn has_no_address(world: &World, ix: ContainerIx) -> bool {
    world.spec().container(ix).is_some_and(|it| ListedServer::of(it).has_no_address)
}

impl RepairTargets {
    fn add(&mut self, world: &World, cause: &Cause) {
        match cause {
            Cause::NoMajority { lost, .. } => {
                self.has_no_majority = true;
                add(&mut self.lost, lost);
            }
            Cause::FailingOver { master, .. }
            | Cause::NotDetected { master, .. }
            | Cause::IdentityLost { node: master, .. } => add(&mut self.lost, &[*master]),
            Cause::NoReplica { master, lost } => {
                add(&mut self.lost, &[*master]);
                add(&mut self.lost_replicas, lost);
            }
            Cause::StaleReplica { master, replicas }
            | Cause::NotReplaced { master, replicas }
            | Cause::UnsyncedReplica { master, replicas } => {
                add(&mut self.lost, &[*master]);
                add(&mut self.stale, replicas);
            }
            Cause::FailoverDisabled { master, replicas } => {
                add(&mut self.lost, &[*master]);
                add(&mut self.no_failover, replicas);
            }
            Cause::WrongCredentials { master, .. } | Cause::SnapshotVersion { master, .. }
                if running_node(world, *master).is_none() =>
            {
                add(&mut self.lost, &[*master]);
            }
            Cause::WrongCredentials { replicas, .. } => add(&mut self.needs_password, replicas),
            Cause::TooFewReplicas { master, lost, .. } => self.add_refusing(world, *master, lost),
            Cause::UncoveredSlots { .. } => {
                self.has_uncovered_slots = true;
                add(&mut self.lost, &select(&servers(world), &|ix| is_forgotten_master(world, ix)));
            }
            Cause::OpenSlot { .. } => add(&mut self.with_open_slots, &cause.nodes()),
            Cause::Partition { nodes, .. } => add(&mut self.cut_off, nodes),
            Cause::ClientsCutOff { masters: nodes } | Cause::Frozen { nodes } => {
                add(&mut self.lost, nodes);
            }
            Cause::WrongAddress { node, .. } => add(&mut self.wrong_address, &[*node]),
            Cause::NoAddress { peer, .. } => add(&mut self.moved, &[*peer]),
            Cause::AddressesChanged { nodes } | Cause::Unreachable { nodes } => {
                add(&mut self.moved, nodes)
            }
            Cause::SharedNetwork { owner, nodes } => {
                add(&mut self.may_help, &[*owner]);
                add(&mut self.offline, nodes);
            }
            Cause::WritesPaused { masters } => add(&mut self.paused, masters),
            Cause::Unknown => add(&mut self.may_help, &servers(world)),
            Cause::NotCreated
            | Cause::SnapshotVersion { .. }
            | Cause::FailedSave { .. }
            | Cause::MemoryFull { .. }
            | Cause::NotMember { .. }
            | Cause::Forgotten { .. }
            | Cause::NoPod { .. }
            | Cause::Gap { .. }
            | Cause::Restarting { .. }
            | Cause::Recovering { .. } => {}
        }
    }

    /// Adds a master that refuses writes without its `lost` replicas.
    fn add_refusing(&mut self, world: &World, master: ContainerIx, lost: &[ContainerIx]) {
        add(&mut self.min_replicas, &[master]);
        // An old master that this one has replaced would return as its replica.
        add(&mut self.may_help, &if lost.is_empty() { servers(world) } else { lost.to_vec() });
    }

    /// The replica with the most of its master's data, among those that the cluster reaches.
    fn best_replica(&self, world: &World, master: ContainerIx) -> Option<ContainerIx> {
        let replicas = replicas_of(world, master).into_iter();
        let rank = |ix| {
            let node = running_node(world, ix).filter(|_| !self.cut_off.contains(&ix))?;
            let has_data = !node.keyspace().is_empty()
                || ListedServer::of(world.spec().container(ix)?).has_data;
            Some((has_data, node.replication().bus_offset(), Reverse(ix)))
        };
        replicas.filter_map(rank).max().map(|(.., Reverse(ix))| ix)
    }

    /// The stale replicas that may be allowed to run for election. If a shard's best replica has failover turned off,
    /// worse ones are left out, since one of them would win once the best is stale.
    fn stale_to_allow(&self, world: &World) -> Vec<ContainerIx> {
        select(&self.stale, &|ix| {
            let master = world.node(ix).and_then(|node| master_of(world, node));
            let best = master.and_then(|master| self.best_replica(world, master));
            best.is_none_or(|best| best == ix || !self.no_failover.contains(&best))
        })
    }

    /// The candidates that undo the faults: all faults together, those of one kind, or starting a single node.
    fn undo_candidates(&self, world: &World) -> Vec<Vec<Step>> {
        let can_start = |ix| !world.is_up(ix) && !has_no_address(world, ix);
        let is_frozen = |ix| world.state(ix) == ContainerState::Paused;
        let mut nodes = self.lost.clone();
        add(&mut nodes, &self.may_help);
        add(&mut nodes, &self.with_open_slots);
        let stopped = select(&nodes, &can_start);
        let first_stopped = stopped.iter().copied().take(1).collect();
        add(&mut nodes, &self.lost_replicas);
        let mut undo_steps = Vec::from_iter(world.rules().next().map(|_| Step::Heal));
        undo_steps.extend([Step::Resume(select(&nodes, &is_frozen)), Step::Start(stopped)]);
        let mut candidates =
            vec![[undo_steps.clone(), vec![Step::Restart(self.offline.clone())]].concat()];
        undo_steps.extend([
            Step::Start(first_stopped),
            Step::Start(select(&self.lost_replicas, &can_start)),
        ]);
        candidates.extend(undo_steps.into_iter().map(|step| vec![step]));
        candidates
    }

    fn repairs(&self, world: &World) -> Vec<Vec<Step>> {
        let running = running(world);
        let only_running = |nodes: &[ContainerIx]| select(nodes, &|ix| running.contains(&ix));
        let set = |setting, nodes: &[ContainerIx]| Step::Set(setting, only_running(nodes));
        let wrong_address = only_running(&self.wrong_address);
        let mut candidates = vec![
            vec![Step::MasterAuth(only_running(&self.needs_password))],
            vec![set(Setting::NoMinReplicas, &self.min_replicas)],
            vec![Step::Unpause(only_running(&self.paused))],
            vec![Step::ResetAddress(wrong_address.clone()), Step::Meet(wrong_address)],
            vec![Step::Meet(only_running(&self.moved))],
            Vec::from_iter((!self.with_open_slots.is_empty()).then_some(Step::Fix)),
            vec![Step::CloseSlots(only_running(&self.with_open_slots))],
            Vec::from_iter(self.has_uncovered_slots.then_some(Step::AddSlots)),
        ];
        // A master that still runs would go on claiming its slots.
        let owners = world.availability().owners();
        let orphans = select(&self.lost, &|ix| {
            self.best_replica(world, ix).is_none() && !(world.is_up(ix) && owners.contains(&ix))
        });
        // No setting makes up for a missing majority.
        if !self.has_no_majority {
            let allow_failover = set(Setting::AllowFailover, &self.no_failover);
            candidates
                .push(vec![allow_failover, set(Setting::AllowStale, &self.stale_to_allow(world))]);
            if self.has_uncovered_slots || !orphans.is_empty() {
                let is_strict =
                    |ix| world.node(ix).is_some_and(|it| it.config().require_full_coverage);
                candidates.push(vec![set(Setting::PartialCoverage, &select(&running, &is_strict))]);
            }
        }
        candidates.push(vec![Step::Forget(orphans)]);
        candidates
    }
}

/// Whether this is a stopped master that still has replicas. A replica cannot forget its master, so it still knows that
/// master's slots.
fn is_forgotten_master(world: &World, ix: ContainerIx) -> bool {
    !world.is_up(ix) && !replicas_of(world, ix).is_empty()
}

fn add(set: &mut Vec<ContainerIx>, nodes: &[ContainerIx]) {
    set.extend(nodes);
    set.arrange(Ord::cmp);
    set.dedup();
}

pub(super) fn select(
    nodes: &[ContainerIx],
    predicate: &dyn Fn(ContainerIx) -> bool,
) -> Vec<ContainerIx> {
    nodes.iter().copied().filter(|ix| predicate(*ix)).collect()
}
