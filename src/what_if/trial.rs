//! One run: clients write, a fault is injected, and time passes until the outcome is certain.

use super::case::{Case, Fault, isolation};
use super::cause::{self, Cause};
use super::clients::{self, RunLog};
use super::service::DowntimeMeter;
use super::simulation::{Simulation, TICK};
use super::{Cluster, Error};
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Place};
use crate::timeline::Recording;
use crate::words::{Millis, Slot, Time};
use serde::{Deserialize, Serialize};

/// How long the clients write before the fault.
const LEAD_IN: Millis = Millis(500);
/// An election that was scheduled during a pause is over this long after it.
const AFTER_PAUSE: Millis = Millis(3000);
/// A master that refuses writes may get a replica by migration, which takes no longer.
const MIGRATION: Millis = Millis::from_s(20);
/// How long a watched run goes on after its outcome, and after a partition is healed.
const WATCHED_AFTER: Millis = Millis::from_s(2);
const WATCHED_AFTER_HEAL: Millis = Millis::from_s(20);

/// The result of one run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Outcome {
    /// For how long any slot was not served; None if the cluster stays down.
    pub(crate) downtime: Option<Millis>,
    /// For how long no slot was served; None if that lasts.
    pub(crate) full_outage: Option<Millis>,
    /// Acknowledged writes that are missing at the end; None if that cannot be known.
    pub(crate) lost_writes: Option<u32>,
    pub(crate) promotions: u32,
    /// Why it stays down.
    pub(crate) causes: Vec<Cause>,
}

/// Times since the fault.
struct Limits {
    /// Before this, slots that are served may still stop.
    stable: Millis,
    /// By this, every node has noticed the fault.
    detection: Millis,
    /// By this, every replica that could win an election has.
    end: Millis,
}

impl Limits {
    fn new(cluster: &Cluster, fault: Fault) -> Limits {
        let timeout = cluster.node_timeout().0;
        let detection = 2 * timeout + 1500 + 4 * cluster.max_latency().0;
        let limited = cluster.configs().filter(|config| 0 < config.min_replicas_to_write);
        let lag = limited
            .map(|config| config.min_replicas_max_lag.min(600) * 1000 + 2500)
            .max()
            .unwrap_or(0);
        let stable = if let Fault::Pause(span) = fault { span.0 + AFTER_PAUSE.0 } else { lag };
        // A failed election is repeated after four node timeouts, and a replica's data is valid for ten.
        Limits {
            stable: Millis(stable),
            detection: Millis(detection),
            end: Millis(stable + detection + 12 * timeout + 30_000),
        }
    }
}

struct Trial<'a> {
    cluster: &'a Cluster,
    case: &'a Case,
    copy: &'a mut Simulation,
    /// The nodes that clients cannot reach.
    gone: Vec<ContainerIx>,
    log: RunLog,
}

/// Runs a case on a settled copy.
pub(super) fn run(cluster: &Cluster, copy: &mut Simulation, case: &Case) -> Outcome {
    let mut trial =
        Trial { cluster, case, copy, gone: case.affected(cluster), log: RunLog::default() };
    trial.start_writers();
    trial.copy.advance(Millis(LEAD_IN.0 + 8 * cluster.max_latency().0), &mut trial.log);
    for action in case.actions(cluster) {
        trial.copy.act(action, &mut trial.log);
    }
    trial.finish()
}

/// The same run for watching. A partition is healed at its end, so that the lost writes are seen to disappear.
pub(super) fn record(cluster: &Cluster, case: &Case, seed: u64) -> Result<Recording, Error> {
    let mut copy = Simulation::boot(cluster, seed)?;
    let zero = copy.world.now();
    let outcome = run(cluster, &mut copy, case);
    copy.advance(WATCHED_AFTER, &mut ());
    if case.fault == Fault::Isolate && outcome.lost_writes.is_some() {
        copy.act(Action::Lift(isolation(&case.nodes)), &mut ());
        copy.advance(Millis(WATCHED_AFTER_HEAL.0 + cluster.node_timeout().0 / 2), &mut ());
    }
    Ok(copy.recording(cluster, zero))
}

impl Trial<'_> {
    /// One client for each master that fails, or else for one shard. An isolated master has another beside it.
    fn start_writers(&mut self) {
        let cluster = self.cluster;
        let outside = clients::outside(cluster, &self.copy.world, &self.gone);
        let failing: Vec<_> =
            cluster.masters().filter(|master| self.gone.contains(&master.ix)).collect();
        let nearest =
            self.gone.iter().find_map(|ix| cluster.master_of(*ix)).or(cluster.masters().next());
        for master in failing.iter().copied().chain(nearest.filter(|_| failing.is_empty())) {
            self.copy.act(clients::start_writer(cluster, master, outside), &mut self.log);
        }
        for master in failing.into_iter().filter(|_| self.case.fault == Fault::Isolate) {
            self.copy.act(
                clients::start_writer(cluster, master, Place::Container(master.ix)),
                &mut self.log,
            );
        }
    }

    fn finish(mut self) -> Outcome {
        let (start, limits) = (self.copy.world.now(), Limits::new(self.cluster, self.case.fault));
        let mut meter = DowntimeMeter::new(&self.copy.world);
        if let Fault::Pause(span) = self.case.fault {
            self.run_until(start + span, &mut meter);
            for ix in std::mem::take(&mut self.gone) {
                self.copy.act(Action::Resume(ix), &mut self.log);
            }
            meter.update(&self.copy.world);
        }
        let causes = loop {
            self.run_until(self.copy.world.now() + TICK, &mut meter);
            let elapsed = self.copy.world.now().since(start);
            let decided = match meter.unserved {
                0 => self.has_recovered(elapsed, &limits).then(Vec::new),
                _ => self.causes(elapsed, &limits),
            };
            if let Some(causes) = decided {
                break causes;
            }
        };
        let (downtime, full_outage) = meter.read(self.copy.world.now());
        Outcome {
            downtime: causes.is_empty().then_some(downtime),
            full_outage: (meter.unserved < Slot::COUNT.into()).then_some(full_outage),
            lost_writes: clients::lost_writes(&self.copy.world, &self.gone),
            promotions: self.log.promotions,
            causes,
        }
    }

    fn run_until(&mut self, until: Time, meter: &mut DowntimeMeter) {
        while self.copy.world.step_event(until, &mut self.log) {
            meter.update(&self.copy.world);
        }
        self.copy.world.run_until(until, &mut self.log);
    }

    /// Whether all slots stay served and no more writes can be lost, given that all are served now.
    fn has_recovered(&self, elapsed: Millis, limits: &Limits) -> bool {
        let is_noticed = self.log.has_fail || self.gone.is_empty() || limits.detection <= elapsed;
        let accepts_writes = |ix: &ContainerIx| {
            self.cluster.member(*ix).is_some_and(|member| member.has_slots())
                && self.copy.world.answer_beside(*ix).is_up()
        };
        limits.end <= elapsed
            || limits.stable <= elapsed && is_noticed && !self.gone.iter().any(accepts_writes)
    }

    /// Why the cluster stays down, once that is certain.
    fn causes(&self, elapsed: Millis, limits: &Limits) -> Option<Vec<Cause>> {
        if elapsed < limits.detection {
            return None;
        }
        let world = &self.copy.world;
        let mut causes = if self.gone.is_empty() {
            Vec::new()
        } else {
            cause::blocking(self.cluster, world, self.case)
        };
        if causes.is_empty() && limits.detection.0 + limits.stable.0 + MIGRATION.0 <= elapsed.0 {
            causes.extend(cause::refusing(world));
        }
        if causes.is_empty() && limits.end <= elapsed {
            causes.push(Cause::NoElection);
        }
        (!causes.is_empty()).then_some(causes)
    }
}
