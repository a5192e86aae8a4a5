//! Performs one run of a failure case: clients write, a fault is injected, and the simulation continues until the
//! outcome is certain.

use super::application::{
    Applications, ClientCause, ClientOutcome, RECOVERY_LIMIT, calls, lead_in,
};
use super::case::{Case, Fault, isolation};
use super::cause::{self, Cause, Impact};
use super::clients::{self, RunLog};
use super::cluster::Member;
use super::service::DowntimeMeter;
use super::simulation::{Simulation, TICK};
use super::{Cluster, data};
use serde::{Deserialize, Serialize};
use slotlab_common::model::Config;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot, Time};
use slotlab_engine::sim::{Action, Place, World};
use slotlab_engine::timeline::Recording;

/// How long the clients write before the fault.
const LEAD_IN: Millis = Millis(500);
/// How often a client library is checked for its recovery.
const CLIENT_TICK: Millis = Millis(1000);
/// How long a run continues after the client's recovery if a call has failed, since the library may still send that
/// command.
const LATE_WRITE_TIME: Millis = Millis::from_s(5);
/// An election that was scheduled during a pause is over this long after it.
const ELECTION_AFTER_PAUSE: Millis = Millis(3000);
/// A crashed node without a restart policy is started again after this long.
const RESTART_DELAY: Millis = Millis(1000);
/// A node that restarts serves again within this time.
const RESTART_TIME: Millis = Millis::from_s(10);
/// The longest time that replica migration takes. A master that refuses writes may get a replica that way.
const MIGRATION_TIME: Millis = Millis::from_s(20);
/// How long a recorded run continues after its outcome is known. `RECORDING_TAIL_AFTER_HEAL` applies after a partition is
/// healed.
pub(super) const RECORDING_TAIL: Millis = Millis::from_s(2);
const RECORDING_TAIL_AFTER_HEAL: Millis = Millis::from_s(20);

/// The result of one run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Outcome {
    /// For how long any slot was not served; None if the cluster stays down.
    pub downtime: Option<Millis>,
    /// For how long no slot was served; None if that lasts.
    pub full_outage: Option<Millis>,
    /// The slots that stay down, or else the most that were down at once.
    pub(crate) slots_down: u32,
    /// Acknowledged writes that are missing at the end; None if that cannot be known.
    pub lost_writes: Option<u32>,
    /// Whether data from before the run is known to be missing.
    pub(crate) has_lost_data: bool,
    /// How many times a replica became a master during the run.
    pub promotions: u32,
    /// Why it stays down or loses data.
    pub(crate) causes: Vec<Cause>,
    /// Set if a client library is chosen.
    #[serde(default)]
    pub client: Option<ClientOutcome>,
}

/// The deadlines that decide when a run's outcome is certain, measured from the last disturbance.
#[derive(Clone, Debug)]
pub(super) struct Limits {
    /// Until this time, a slot that is served may still go down.
    stable: Millis,
    /// By this time, every node has detected the failure.
    pub(super) detection: Millis,
    /// By this time, a master that can get another replica by migration has one.
    migration: Millis,
    /// By this time, every replica that could win an election has won it.
    pub(super) end: Millis,
}

impl Limits {
    pub(super) fn new(cluster: &Cluster, world: &World, impact: &Impact) -> Limits {
        Limits::of(world, &Vec::from_iter(cluster.configs()), cluster.max_latency(), impact)
    }

    /// Limits for a world in any state, allowing for any action on it.
    pub(super) fn of_world(world: &World) -> Limits {
        let initial = Vec::from_iter(world.spec().servers().map(|(_, server)| &server.config));
        let latency = Millis(world.latency().base_us.div_ceil(1000));
        Limits::of(world, &initial, latency, &Impact { has_script: true, ..Impact::default() })
    }

    fn of(world: &World, initial: &[&Config], latency: Millis, impact: &Impact) -> Limits {
        // A script may have changed the settings.
        let configs = || world.nodes().map(|(_, it)| it.config()).chain(initial.iter().copied());
        let timeout = configs().map(|it| it.cluster_node_timeout.0.min(600_000)).max().unwrap_or(0);
        let restart = if impact.may_restart() { RESTART_TIME.0 } else { 0 };
        let detection = restart + 2 * timeout + 1500 + 4 * latency.0;
        let with_min_replicas = configs().filter(|config| 0 < config.min_replicas_to_write);
        let lag = with_min_replicas
            .map(|it| it.min_replicas_max_lag.min(600) * 1000 + 2500)
            .max()
            .unwrap_or(0);
        let sync =
            configs().map(|it| it.repl_diskless_sync_delay.min(600) * 1000).max().unwrap_or(0);
        let stable = match impact.fault {
            Some(Fault::Pause(span)) => span.0 + ELECTION_AFTER_PAUSE.0,
            // A master that reaches no other node keeps serving until its node timeout.
            None | Some(Fault::NewAddress { .. }) => detection.max(lag),
            _ if impact.may_restart() => ELECTION_AFTER_PAUSE.0.max(lag),
            _ => lag,
        };
        // A failed election is repeated after four node timeouts, and a replica's data is valid for ten.
        Limits {
            stable: Millis(stable),
            detection: Millis(detection),
            migration: Millis(stable + detection + sync + MIGRATION_TIME.0),
            end: Millis(stable + detection + sync + 12 * timeout + 30_000),
        }
    }
}

/// A run in progress. A clone continues independently.
#[derive(Clone, Debug)]
pub(super) struct Trial {
    pub(super) copy: Simulation,
    pub(super) impact: Impact,
    meter: DowntimeMeter,
    log: RunLog,
    /// Set if a client library is chosen.
    applications: Option<Applications>,
}

/// Runs a case on a settled copy, and returns the copy as it is afterwards.
pub(super) fn run(cluster: &Cluster, copy: Simulation, case: &Case) -> (Outcome, Simulation) {
    let writers = writers(cluster, &copy.world, case);
    let mut trial = Trial::start(cluster, copy, &writers);
    let start = trial.world().now();
    trial.inject(cluster, case);
    (trial.finish(cluster, start), trial.copy)
}

/// Runs a case and records it for replay. A partition is healed at the end, so that the viewer sees the lost writes
/// disappear.
pub(super) fn record(cluster: &Cluster, case: &Case, seed: u64) -> Recording {
    let copy = Simulation::settled(cluster, seed);
    let clock_origin = copy.world.now();
    let (outcome, mut copy) = run(cluster, copy, case);
    copy.advance(RECORDING_TAIL, &mut ());
    if case.fault == Fault::Isolate && outcome.lost_writes.is_some() {
        copy.apply_action(Action::RemoveRule(isolation(&case.nodes)), &mut ());
        copy.advance(Millis(RECORDING_TAIL_AFTER_HEAL.0 + cluster.node_timeout().0 / 2), &mut ());
    }
    copy.recording(cluster, clock_origin)
}

/// Places the writers: one outside the fault for each failing master, or for one shard if no master fails. An isolated
/// master gets a second writer on its side of the partition.
fn writers<'a>(cluster: &'a Cluster, world: &World, case: &Case) -> Vec<(&'a Member, Place)> {
    let affected = case.affected(cluster);
    let outside = clients::unaffected_place(cluster, world, &affected);
    let failing = || cluster.masters().filter(|master| affected.contains(&master.ix));
    let nearest =
        affected.iter().find_map(|ix| cluster.master_of(*ix)).or(cluster.masters().next());
    let target_masters = failing().chain(nearest.filter(|_| failing().next().is_none()));
    let isolated = failing().filter(|_| case.fault == Fault::Isolate);
    target_masters
        .map(|it| (it, outside))
        .chain(isolated.map(|it| (it, Place::Container(it.ix))))
        .collect()
}

impl Trial {
    /// Starts clients that write to these masters from these places, and lets them connect.
    /// The first place is outside the fault.
    pub(super) fn start(
        cluster: &Cluster,
        mut copy: Simulation,
        writers: &[(&Member, Place)],
    ) -> Trial {
        let start = copy.world.now();
        for (delay, action) in clients::start(cluster, writers) {
            copy.world.run_until(start + delay, &mut ());
            copy.apply_action(action, &mut ());
        }
        let lead_in = if cluster.client.is_some() { lead_in(copy.world.seed()) } else { LEAD_IN };
        copy.advance(Millis(lead_in.0 + clients::connect_time(cluster).0), &mut ());
        let meter = DowntimeMeter::new(&copy.world, cluster.wait_replicas);
        let outside = writers.first().filter(|_| cluster.client.is_some());
        let applications = outside.map(|(_, place)| Applications::at(&copy.world, *place));
        Trial { copy, impact: Impact::default(), meter, log: RunLog::default(), applications }
    }

    /// Continues a world as it is, with only its own clients.
    pub(super) fn of_world(world: World) -> Trial {
        let (meter, copy) = (DowntimeMeter::new(&world, 0), Simulation::new(world));
        Trial { copy, impact: Impact::default(), meter, log: RunLog::default(), applications: None }
    }

    /// Whether every slot takes writes without a delay.
    pub(super) fn is_serving(&self) -> bool {
        self.meter.is_serving()
    }

    pub(super) fn served_slots(&self) -> u32 {
        u32::from(Slot::COUNT) - self.meter.unserved_slots - self.meter.delayed_slots
    }

    pub(super) fn world(&self) -> &World {
        &self.copy.world
    }

    pub(super) fn is_down(&self) -> bool {
        0 < self.meter.unserved_slots
    }

    /// How many times a container was stopped, started or otherwise acted on.
    pub(super) fn container_actions(&self) -> u32 {
        self.log.container_actions
    }

    /// Whether a node that was killed for good has been started.
    #[inline]
    pub(super) fn has_lost_node_returned(&self) -> bool {
        self.impact.killed.iter().any(|ix| self.world().node(*ix).is_some())
    }

    pub(super) fn apply_action(&mut self, action: Action) {
        self.copy.apply_action(action, &mut self.log);
        self.meter.measure(&self.copy.world, &self.impact.unavailable);
    }

    /// Injects a failure. For a pause, or a crash without a restart policy, also runs until the nodes are resumed or
    /// started again.
    pub(super) fn inject(&mut self, cluster: &Cluster, case: &Case) {
        self.impact = Impact { has_script: self.impact.has_script, ..Impact::of(cluster, case) };
        self.log.has_fail = false;
        case.actions(cluster, &self.copy.world)
            .into_iter()
            .for_each(|action| self.apply_action(action));
        let (span, undo_action): (_, fn(ContainerIx) -> Action) = match case.fault {
            Fault::Pause(span) => (span, Action::Resume),
            Fault::Crash if !case.has_restart_policy() => (RESTART_DELAY, Action::Start),
            _ => return,
        };
        let until = self.world().now() + span;
        while self.step(until) {}
        case.nodes.iter().for_each(|ix| self.apply_action(undo_action(*ix)));
    }

    /// Handles the next event. If there is none before `until`, time passes until then, and it returns false.
    #[inline]
    pub(super) fn step(&mut self, until: Time) -> bool {
        let world = &mut self.copy.world;
        if world.step_event(until, &mut self.log) {
            self.meter.after_event(world, &self.impact.unavailable);
            return true;
        }
        world.run_until(until, &mut self.log);
        self.meter.after_tick(world, &self.impact.unavailable);
        false
    }

    /// Runs until the outcome is certain. `since` is the time of the last disturbance.
    pub(super) fn finish(&mut self, cluster: &Cluster, since: Time) -> Outcome {
        let limits = Limits::new(cluster, self.world(), &self.impact);
        let causes = loop {
            let until = self.world().now() + TICK;
            while self.step(until) {}
            if let Some(causes) = self.final_causes(until.since(since), &limits) {
                break causes;
            }
        };
        let mut outcome = self.outcome(cluster, causes);
        if let Some(applications) = self.applications.clone() {
            let downtime = match outcome.downtime {
                Some(cluster_downtime)
                    if RECOVERY_LIMIT < cluster_downtime && !self.impact.has_script =>
                {
                    Err(ClientCause::ClusterDown)
                }
                Some(_) => self.wait_for(&applications),
                None => Err(ClientCause::ClusterDown),
            };
            outcome.client = Some(applications.outcome(self.world(), downtime));
        }
        outcome
    }

    /// `None` until the outcome is certain. Then the reasons why the cluster stays down, which are empty if it has
    /// recovered.
    pub(super) fn final_causes(&self, elapsed: Millis, limits: &Limits) -> Option<Vec<Cause>> {
        if self.meter.is_serving() {
            self.has_recovered(elapsed, limits).then(Vec::new)
        } else {
            self.causes(elapsed, limits)
        }
    }

    /// Goes on after the cluster has recovered, until the applications have too or their time is up.
    fn wait_for(&mut self, applications: &Applications) -> Result<Millis, ClientCause> {
        let settled = self.world().now();
        loop {
            let downtime = applications.downtime(self.world(), settled);
            let may_send =
                downtime.is_some() && calls(self.world()).any(|it| it.caller_error().is_some());
            let until = self.world().now() + if may_send { LATE_WRITE_TIME } else { CLIENT_TICK };
            while self.step(until) {}
            if let Some(downtime) = downtime {
                return downtime;
            }
        }
    }

    fn outcome(&mut self, cluster: &Cluster, mut causes: Vec<Cause>) -> Outcome {
        let (world, lost_nodes) = (&self.copy.world, &self.impact.unavailable);
        let (mut downtime, full_outage) = self.meter.read(world.now());
        let mut slots_down = if causes.is_empty() {
            self.meter.peak
        } else {
            self.meter.unserved_slots + self.meter.delayed_slots
        };
        // Permissions, limits and addresses change only with a script or a restart, and the meter does not see them.
        if causes.is_empty() && self.impact.may_restart() {
            downtime = downtime.max(clients::time_rejected(world));
            let rejecting =
                clients::rejecting_masters(cluster, world, &self.copy.keys, self.impact.has_script);
            if let Some((master, error)) = rejecting.first() {
                causes.push(Cause::WritesRejected(*master, error.clone()));
                let nodes = rejecting.iter().filter_map(|(ix, _)| world.node(*ix));
                slots_down = nodes.map(|node| u32::from(node.cluster().me().slots().len())).sum();
            } else if let Some((cause, slots)) =
                cause::lost_redirection(cluster, world, &self.impact)
            {
                (causes, slots_down) = (vec![cause], slots);
            }
        }
        let is_up = causes.is_empty();
        let has_lost_data = data::is_any_lost(world, &self.copy.keys, lost_nodes);
        if has_lost_data && !causes.contains(&Cause::DiskLost) {
            causes.push(cause::of_data_loss(&self.impact, self.log.promotions));
        }
        Outcome {
            downtime: is_up.then_some(downtime),
            full_outage: (self.meter.unserved_slots < Slot::COUNT.into()).then_some(full_outage),
            slots_down,
            lost_writes: clients::lost_writes(world, lost_nodes),
            has_lost_data,
            promotions: self.log.promotions,
            causes,
            client: None,
        }
    }

    /// Whether all slots stay served and no more writes can be lost, given that all are served now.
    fn has_recovered(&self, elapsed: Millis, limits: &Limits) -> bool {
        let (world, Impact { unavailable, masters, .. }) = (self.world(), &self.impact);
        let is_syncing = self.impact.may_restart() && world.is_syncing();
        let is_settled = (self.log.has_fail || unavailable.is_empty()) && !is_syncing;
        let accepts_writes =
            |ix: &ContainerIx| masters.contains(ix) && world.local_slot_status(*ix).is_up();
        limits.end <= elapsed
            || limits.stable <= elapsed
                && (is_settled || limits.detection <= elapsed)
                && !unavailable.iter().any(accepts_writes)
    }

    /// Why the cluster stays down, once that is certain.
    fn causes(&self, elapsed: Millis, limits: &Limits) -> Option<Vec<Cause>> {
        if elapsed < limits.detection {
            return None;
        }
        let mut causes = cause::blocking_causes(self.world(), &self.impact);
        if causes.is_empty() && limits.migration <= elapsed {
            causes.extend(cause::write_refusal_cause(
                self.world(),
                &self.impact,
                self.meter.wait_replicas,
            ));
        }
        if causes.is_empty() && limits.end <= elapsed {
            causes.push(cause::remaining_cause(self.world(), &self.impact));
        }
        (!causes.is_empty()).then_some(causes)
    }
}
