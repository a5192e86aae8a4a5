//! Summarizes the result of a remedy over all its seeds.

use super::loss::{Baseline, LossCause};
use super::run::Run;
use super::step::{Setting, Step};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot};
use slotlab_engine::diagnosis::{Cause, Diagnosis, SelfRecovery, master_of};
use slotlab_engine::sim::key_census::status::KeyCounts;
use slotlab_engine::sim::{SlotAvailability, World};

/// Whether service returns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Recovery {
    /// Every slot takes writes, in every seed.
    Restored {
        /// The longest time from the first action until service returned.
        after: Millis,
    },
    /// Some requests still fail.
    Partial {
        /// How many slots take writes.
        slots: u32,
    },
    /// No slot takes writes.
    Down,
    /// The seeds disagree, or the result depends on which of two events comes first.
    Uncertain {
        /// In how many runs every slot took writes.
        restored: u32,
        /// The number of runs.
        runs: u32,
    },
}

/// The effect of a remedy on the copies.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// Whether service returns.
    pub service: Recovery,
    /// The fewest and the most keys that it lost, beyond those lost already. None for a listing.
    pub lost_keys: Option<(u32, u32)>,
    /// The present masters that lose keys in some seed.
    pub lost_shards: Vec<ContainerIx>,
    /// How long the first copy ran.
    pub duration: Millis,
    /// The slots with keys at the end of the first copy, ascending. Empty for a listing.
    pub keys: Vec<(Slot, KeyCounts)>,
    /// The sum of `keys`.
    pub total: KeyCounts,
    /// The owners and statuses of the slots at the end of the first copy.
    pub slots: SlotAvailability,
    /// The causes that remain, in the first copy that has any.
    pub remaining: Vec<Cause>,
    pub(super) loss_cause: Option<LossCause>,
    /// The replicas that became masters without a command, in the first copy.
    pub(super) elected: Vec<ContainerIx>,
    /// Whether a started server might become the replica that is missing.
    pub(super) may_rejoin: bool,
    pub(super) runs: u32,
    pub(super) restored: u32,
}

impl Outcome {
    /// The result of one run, given the diagnoses before and after it.
    pub(super) fn of(
        baseline: &Baseline,
        steps: &[Step],
        run: &Run,
        [before, after]: [&Diagnosis; 2],
    ) -> Outcome {
        let world = run.trial.world();
        let slots = world.availability();
        // A listing does not show the role in a stopped node's files, on which its open slots depend.
        let is_started = |ix: &ContainerIx| steps.iter().any(|it| it.starts(*ix));
        let is_unknown_end = |cause: &&Cause| {
            baseline.is_listing()
                && matches!(cause, Cause::OpenSlot { .. })
                && cause.nodes().iter().any(is_started)
        };
        let unknown_slots = after.causes().filter(is_unknown_end).count() as u32;
        let is_restored = run.trial.is_serving() && !after.is_down && unknown_slots == 0;
        let loss = baseline.loss(world, &slots, is_restored);
        let elected = elected(baseline, steps, &slots);
        let may_rejoin = baseline.is_listing() && !is_restored && may_rejoin(world, steps, after);
        let is_uncertain = may_rejoin
            || !is_restored && after.self_recovery == SelfRecovery::Yes
            || steps == [Step::Wait] && after.self_recovery == SelfRecovery::Uncertain
            || start_races_failover(baseline, steps, before)
            || election_races_validity(&baseline.world, steps, &elected, after);
        let service = match run.trial.served_slots().min(u32::from(Slot::COUNT) - unknown_slots) {
            _ if is_uncertain => Recovery::Uncertain { restored: is_restored.into(), runs: 1 },
            _ if is_restored => Recovery::Restored { after: run.last_down },
            0 => Recovery::Down,
            slots => Recovery::Partial { slots },
        };
        Outcome {
            service,
            lost_keys: loss.count.map(|count| (count, count)),
            lost_shards: loss.shards.iter().map(|(ix, _)| *ix).collect(),
            duration: run.elapsed(),
            total: loss.keys.iter().map(|(_, counts)| *counts).sum(),
            keys: loss.keys,
            slots,
            remaining: after.causes().cloned().collect(),
            loss_cause: loss.shards.iter().map(|(_, cause)| *cause).reduce(common_cause),
            elected,
            may_rejoin,
            runs: 1,
            restored: is_restored.into(),
        }
    }

    /// Adds the result of a later seed.
    pub(super) fn merge(mut self, mut other: Outcome) -> Outcome {
        self.runs += other.runs;
        self.restored += other.restored;
        let uncertain = Recovery::Uncertain { restored: self.restored, runs: self.runs };
        self.service = match (self.service, other.service) {
            _ if self.lost_shards != other.lost_shards => uncertain,
            (Recovery::Restored { after }, Recovery::Restored { after: other }) => {
                Recovery::Restored { after: after.max(other) }
            }
            (same @ (Recovery::Partial { .. } | Recovery::Down), other) if same == other => same,
            _ => uncertain,
        };
        self.lost_keys =
            self.lost_keys.zip(other.lost_keys).map(|(a, b)| (a.0.min(b.0), a.1.max(b.1)));
        other.lost_shards.retain(|ix| !self.lost_shards.contains(ix));
        self.lost_shards.extend(other.lost_shards);
        self.loss_cause = self.loss_cause.into_iter().chain(other.loss_cause).reduce(common_cause);
        if self.remaining.is_empty() {
            self.remaining = other.remaining;
        }
        self
    }

    pub(super) fn is_restored(&self) -> bool {
        matches!(self.service, Recovery::Restored { .. })
    }

    /// The most keys that it loses; for a listing, the number of shards.
    pub(super) fn loss(&self) -> u32 {
        self.lost_keys.map_or(self.lost_shards.len() as u32, |(_, most)| most)
    }
}

/// Whether a started master without slots might rejoin as the missing replica. A replaced master is listed without
/// slots, but its real `nodes.conf` still has them, so it would follow their new owner. Its simulated copy does not.
fn may_rejoin(world: &World, steps: &[Step], after: &Diagnosis) -> bool {
    let owners = world.availability().owners();
    let masters = world.nodes().filter(|(_, node)| !node.cluster().is_replica());
    let mut empty_masters = masters.map(|(ix, _)| ix).filter(|ix| !owners.contains(ix));
    after.is_down
        && after.causes().all(|cause| matches!(cause, Cause::TooFewReplicas { .. }))
        && empty_masters.any(|ix| steps.iter().any(|step| step.starts(ix)))
}

fn common_cause(a: LossCause, b: LossCause) -> LossCause {
    if a == b { a } else { LossCause::Other }
}

/// Whether starting a master races with its failover. If it returns without its keys before its replica is elected, it
/// wipes that replica; a moment later it does not.
fn start_races_failover(baseline: &Baseline, steps: &[Step], before: &Diagnosis) -> bool {
    let is_started = |ix| steps.iter().any(|it| it.starts(ix));
    before.causes().any(|cause| {
        let Cause::FailingOver { master, .. } = *cause else { return false };
        is_started(master) && baseline.has_unsaved_keys(master)
    })
}

/// Whether a replica has to be elected at about the time when its data becomes too old. A few seeds can miss that.
fn election_races_validity(
    world: &World,
    steps: &[Step],
    elected: &[ContainerIx],
    after: &Diagnosis,
) -> bool {
    let mut replicas = elected.to_vec();
    for cause in after.causes() {
        if let Cause::StaleReplica { replicas: stale, .. } = cause {
            replicas.extend(stale);
        }
    }
    let nodes = || replicas.iter().filter_map(|ix| world.node(*ix));
    let first_master = nodes().next().and_then(|node| master_of(world, node));
    // Elections in two shards can split the vote, and are then repeated after four node timeouts.
    let timeouts = if nodes().all(|node| master_of(world, node) == first_master) { 2 } else { 6 };
    let is_near_limit = nodes().any(|node| {
        let (config, age) = (node.config(), node.replication().data_age_ms(world.now()));
        let timeout = config.cluster_node_timeout.0;
        let remaining_ms = (config.max_data_age().0 + timeout).checked_sub(age);
        config.replica_validity_factor != 0
            && remaining_ms.is_some_and(|it| it < timeouts * timeout + 2000)
    });
    is_near_limit
        && !steps.iter().any(|step| matches!(step, Step::Set(Setting::AllowStale, _)))
        && after.causes().all(|cause| !after.is_down || matches!(cause, Cause::StaleReplica { .. }))
}

/// The former replicas that own slots now, although no step promoted them.
fn elected(baseline: &Baseline, steps: &[Step], slots: &SlotAvailability) -> Vec<ContainerIx> {
    let is_promoted = |ix| {
        steps
            .iter()
            .any(|it| matches!(it, Step::Takeover(all) | Step::Force(all) if all.contains(&ix)))
    };
    let was_replica = |ix| baseline.world.node(ix).is_some_and(|it| it.cluster().is_replica());
    let mut elected = slots.owners();
    elected.retain(|ix| was_replica(*ix) && !is_promoted(*ix));
    elected
}
