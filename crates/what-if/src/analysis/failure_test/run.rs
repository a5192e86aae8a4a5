//! Runs one failure of a design test with one seed. The run advances by a limited number of events at a time.

use super::result::{FailureResult, Reason};
use super::spec::{FailureCase, FailureKind, FailureSpec};
use crate::analysis::cause::Cause;
use crate::analysis::simulation::{Simulation, TICK};
use crate::analysis::trial::{Limits, Trial};
use crate::analysis::{Case, Cluster, Fault, Scope, clients};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::writer::Writer;
use slotlab_common::primitives::{Millis, Rng, Seed, Slot, Time};
use slotlab_engine::diagnosis::Diagnosis;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::{ClientId, Place, World};
use std::collections::BTreeMap;

/// The time from the death of a master to that of its successor.
const SUCCESSOR_DELAY: Millis = Millis::from_s(60);
/// The time after the cluster serves again by which a writer's last attempts on a lost node have timed out.
const RECONNECT_TIME: Millis = Millis::from_s(3);
const WRITE_INTERVAL: Millis = Millis(200);

/// The state that all runs of a test share.
#[derive(Clone, Debug)]
pub(super) struct Setup {
    pub(super) cluster: Cluster,
    pub(super) spec: FailureSpec,
    /// The key counts of the tested world. Each run updates a clone, which is faster than counting again.
    keys: KeyCensus,
    /// Each seed's copy at the moment of its fault, which is the same for all cases.
    starts: BTreeMap<u64, Simulation>,
}

impl Setup {
    pub(super) fn new(world: &World, cluster: Cluster, spec: FailureSpec) -> Setup {
        Setup { cluster, spec, keys: KeyCensus::of(world), starts: BTreeMap::new() }
    }

    /// A copy of `world`, advanced to this seed's fault time. The seed picks a moment in the ping cycle, which changes
    /// all later random numbers. Unlike reseeding the world, this can be replayed.
    fn start(&mut self, world: &World, seed: u64) -> Simulation {
        let cycle = self.cluster.node_timeout().clamp(Millis::from_s(1), Millis::from_s(15));
        let start = self.starts.entry(seed).or_insert_with(|| {
            let mut copy = Simulation::new(world.clone());
            copy.world.watch_packets(false);
            copy.advance(Millis(Rng::new(Seed(seed), 0).below(cycle.0)), &mut ());
            copy
        });
        start.clone()
    }
}

#[derive(Clone, Copy, Debug)]
enum Phase {
    /// The outcome of the last fault is not certain yet.
    Failing,
    /// The cluster serves again, and the result is evaluated at this time.
    Recovered(Time),
    AwaitingSuccessor(Slot),
}

#[derive(Clone, Debug)]
pub(super) struct Run {
    trial: Trial,
    limits: Limits,
    seed: u64,
    phase: Phase,
    /// The writers that are outside the failure.
    writers: Vec<ClientId>,
    /// The slot whose next master has yet to be killed.
    successor_of: Option<Slot>,
    earlier_lost_writes: u32,
    first_fault: Time,
    last_fault: Time,
    next_tick: Time,
    was_down: bool,
}

impl Run {
    pub(super) fn new(setup: &mut Setup, world: &World, failure: &FailureCase, seed: u64) -> Run {
        let mut copy = setup.start(world, seed);
        let (cluster, case) = (&setup.cluster, &failure.case);
        let writers = if setup.spec.needs_writers() {
            start_writers(cluster, &mut copy, case)
        } else {
            Vec::new()
        };
        let mut trial = Trial::start(cluster, copy, &[]);
        let earlier_lost_writes = clients::lost_writes(trial.world(), &[]).unwrap_or(0);
        let now = trial.world().now();
        trial.inject(cluster, case);
        let master = case.nodes.first().filter(|_| failure.kind == FailureKind::LossWithSuccessor);
        let tag = master.and_then(|ix| cluster.member(*ix)?.hash_tag.as_ref());
        Run {
            limits: Limits::new(cluster, trial.world(), &trial.impact),
            trial,
            seed,
            phase: Phase::Failing,
            writers,
            successor_of: tag.map(|tag| Slot::of(tag.as_bytes())),
            earlier_lost_writes,
            first_fault: now,
            last_fault: now,
            next_tick: now + TICK,
            was_down: false,
        }
    }

    /// Returns the result once it is certain.
    pub(super) fn advance(&mut self, setup: &Setup, events: u32) -> Option<FailureResult> {
        let reason = (0..events)
            .find_map(|_| if self.trial.step(self.next_tick) { None } else { self.tick(setup) })?;
        Some(FailureResult {
            reason,
            diagnosis: Diagnosis::of(self.trial.world()),
            seed: self.seed,
            actions: self.trial.copy.timed_actions(),
            fault_at: self.first_fault,
            end: self.trial.world().now(),
        })
    }

    /// Whether more than one election was held since the tested moment, as after a split vote.
    pub(super) fn has_repeated_election(&self, tested: &World) -> bool {
        let epoch =
            |world: &World| world.nodes().map(|(_, it)| it.cluster().current_epoch().0).max();
        epoch(tested).map(|before| before + 1) < epoch(self.trial.world())
    }

    fn tick(&mut self, setup: &Setup) -> Option<Reason> {
        let now = self.next_tick;
        self.next_tick += TICK;
        self.was_down |= !self.trial.is_serving();
        match self.phase {
            Phase::Failing => {
                match self.trial.final_causes(now.since(self.last_fault), &self.limits)?[..] {
                    [] if self.writers.is_empty() => self.phase = Phase::Recovered(now),
                    [] => self.phase = Phase::Recovered(now + RECONNECT_TIME),
                    [Cause::WaitUnsatisfied(master)] => {
                        return Some(Reason::WaitFails(setup.cluster.name(master).into()));
                    }
                    _ => return Some(Reason::StaysDown),
                }
            }
            Phase::Recovered(_) if !self.trial.is_serving() => self.phase = Phase::Failing,
            Phase::Recovered(at) if at <= now => {
                let reason = self.judge(setup).unwrap_or(Reason::Unconfirmed);
                match self.successor_of.take().filter(|_| reason.passes()) {
                    Some(slot) => self.phase = Phase::AwaitingSuccessor(slot),
                    None => return Some(reason),
                }
            }
            Phase::AwaitingSuccessor(slot) if self.first_fault + SUCCESSOR_DELAY <= now => {
                self.kill_owner(&setup.cluster, slot);
                (self.phase, self.last_fault) = (Phase::Failing, now);
            }
            Phase::Recovered(_) | Phase::AwaitingSuccessor(_) => {}
        }
        None
    }

    fn kill_owner(&mut self, cluster: &Cluster, slot: Slot) {
        let (availability, already_lost) =
            (self.trial.world().availability(), self.trial.impact.unavailable.clone());
        let nodes = Vec::from_iter(availability.of(slot).owner);
        self.trial.inject(cluster, &Case::new(Fault::Lose, Scope::Node, "", nodes));
        self.trial.impact.unavailable.extend(already_lost);
        self.trial.impact.masters = availability.owners();
    }

    /// The outcome of a cluster that serves again. None if that of its writes is unknown.
    fn judge(&self, setup: &Setup) -> Option<Reason> {
        let (world, mut keys) = (self.trial.world(), setup.keys.clone());
        keys.update(world);
        let missing = |keys: &KeyCensus| keys.total().lost + keys.total().unavailable;
        if let lost @ 1.. = missing(&keys).saturating_sub(missing(&setup.keys)) {
            return Some(Reason::LostKeys(lost));
        }
        if setup.spec.keeps_writes {
            let total_lost = clients::lost_writes(world, &self.trial.impact.unavailable)?;
            if let lost @ 1.. = total_lost.saturating_sub(self.earlier_lost_writes) {
                return Some(Reason::LostWrites(lost));
            }
        }
        if let Some(limit) = setup.spec.max_write_outage {
            let outage = self.writers.iter().try_fold(Millis(0), |longest, id| {
                Some(world.application_downtime(Some(*id), self.last_fault, None)?.max(longest))
            })?;
            if limit < outage {
                return Some(Reason::SlowWrites { outage, limit });
            }
        }
        Some(if self.was_down { Reason::Recovers } else { Reason::StaysUp })
    }
}

/// Starts a writer for each shard that loses a node, and returns their ids. An isolated master gets a second writer on
/// its side of the partition, which is not returned.
fn start_writers(cluster: &Cluster, copy: &mut Simulation, case: &Case) -> Vec<ClientId> {
    let affected = case.affected(cluster);
    let outside = clients::unaffected_place(cluster, &copy.world, &affected);
    let in_shard = |master: ContainerIx, ix: ContainerIx| {
        master == ix || cluster.replicas(master).any(|it| it == ix)
    };
    let loses_node = |master| affected.iter().any(|ix| in_shard(master, *ix));
    let is_any_hit = cluster.masters().any(|it| loses_node(it.ix));
    let mut writers = Vec::new();
    for master in cluster.masters().filter(|it| loses_node(it.ix) || !is_any_hit) {
        // A replica of another shard may migrate to this one and take it over.
        let others = cluster.members.iter().map(|it| it.ix).filter(|ix| !affected.contains(ix));
        let writer = Writer {
            tag: master.hash_tag.clone().unwrap_or_default(),
            nodes: [master.ix].into_iter().chain(others).collect(),
            interval: WRITE_INTERVAL,
            wait: cluster.wait_replicas,
            credentials: cluster.config(master.ix).map(clients::credentials).unwrap_or_default(),
        };
        writers.extend(
            copy.apply_action(writer.start(outside), &mut ()).and_then(|applied| applied.client),
        );
        if case.fault == Fault::Isolate && affected.contains(&master.ix) {
            let isolated_writer = Writer { nodes: vec![master.ix], ..writer };
            copy.apply_action(isolated_writer.start(Place::Container(master.ix)), &mut ());
        }
    }
    writers
}
