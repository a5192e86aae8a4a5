//! Runs random fault schedules on a copy of the cluster until one reaches the goal, and shrinks that one.

use super::goal::Goal;
use super::schedule::{self, Schedule, SearchFault, Step};
use crate::analysis::clients::{RunLog, lost_writes};
use crate::analysis::service::unserved;
use crate::analysis::simulation::{Simulation, TICK};
use crate::analysis::{Cluster, Error, application, data, survival};
use crate::checks::{CheckContext, Expression};
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Rng, Time};
use slotlab_engine::sim::availability::AvailabilitySamples;
use slotlab_engine::sim::{Action, ClientId, ContainerState, World};
use slotlab_engine::timeline::Recording;

/// How many schedules are played on the copy of one seed.
pub const RUNS_PER_SEED: u64 = 10;
/// The first of the RNG streams of a seed's schedules.
const SCHEDULE_STREAM: u64 = 200;
/// A run ends when the cluster has been healthy for this long after the last action.
const HEALTHY_TIME: Millis = Millis::from_s(3);

/// How a goal was reached.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Finding {
    LostWrites(u32),
    /// This many writes are lost, and the data from before the run with them.
    LostData(u32),
    TwoMasters {
        slot: u16,
        nodes: [ContainerIx; 2],
    },
    CheckHolds,
    /// This many writes were applied more than once.
    Duplicates(u32),
}

/// A minimal schedule that reaches the goal, with the finding and its time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Hit {
    pub(crate) schedule: Schedule,
    pub(crate) finding: Option<(Millis, Finding)>,
}

/// The first schedule of the copy's seed that reaches the goal, with its number.
pub(in crate::analysis) fn first_hit(
    cluster: &Cluster,
    settled: &Simulation,
    goal: &Goal,
    kinds: &[SearchFault],
) -> Result<Option<(u64, Schedule)>, Error> {
    for nth in 0..RUNS_PER_SEED {
        let rng = &mut Rng::new(settled.world.seed(), SCHEDULE_STREAM + nth);
        let (schedule, mut copy) = (schedule::generate(cluster, kinds, rng), settled.clone());
        if play(cluster, &mut copy, goal, &schedule).is_some() {
            return Ok(Some((nth, schedule)));
        }
        if 0 < copy.world.history().dropped() {
            return Err(Error::TooManyWrites);
        }
    }
    Ok(None)
}

/// Removes events until the removal of any further one misses the goal.
pub(in crate::analysis) fn shrink(
    cluster: &Cluster,
    settled: &Simulation,
    goal: &Goal,
    mut schedule: Schedule,
) -> Hit {
    let reach = |schedule: &Schedule| play(cluster, &mut settled.clone(), goal, schedule);
    while let Some(smaller) = schedule::shrink_candidates(&schedule)
        .into_iter()
        .find(|candidate| reach(candidate).is_some())
    {
        schedule = smaller;
    }
    Hit { finding: reach(&schedule), schedule }
}

/// The run of a schedule, for replay.
pub(super) fn record(cluster: &Cluster, seed: u64, goal: &Goal, schedule: &Schedule) -> Recording {
    let mut copy = Simulation::settled(cluster, seed);
    let clock_origin = copy.world.now();
    play(cluster, &mut copy, goal, schedule);
    copy.recording(cluster, clock_origin)
}

/// When and how the schedule reaches the goal, if it does.
fn play(
    cluster: &Cluster,
    copy: &mut Simulation,
    goal: &Goal,
    schedule: &Schedule,
) -> Option<(Millis, Finding)> {
    let start = copy.world.now();
    let mut watcher = Watcher::new(cluster, copy, goal);
    let with_time = |at: Time, finding| Some((at.since(start), finding));
    for (at, step) in schedule::steps(cluster, &watcher.copy.world, schedule) {
        while watcher.copy.world.now() < start + at {
            if let Some(finding) =
                watcher.advance((start + at).min(watcher.copy.world.now() + TICK))
            {
                return with_time(watcher.copy.world.now(), finding);
            }
        }
        watcher.apply_step(step);
    }
    let mut healthy_since = watcher.copy.world.now();
    let deadline = healthy_since + Millis(3 * cluster.node_timeout().0 + 20_000);
    while watcher.copy.world.now() < deadline.min(healthy_since + HEALTHY_TIME) {
        if let Some(finding) = watcher.advance(watcher.copy.world.now() + TICK) {
            return with_time(watcher.copy.world.now(), finding);
        }
        let world = &watcher.copy.world;
        if world.is_syncing()
            || two_masters(world).is_some()
            || 0 < unserved(world, &world.availability())
        {
            healthy_since = world.now();
        }
    }
    if *goal == Goal::DuplicateWrite {
        let world = &watcher.copy.world;
        let count = application::calls(world).filter(|call| call.is_duplicated()).count();
        return with_time(world.now(), Finding::Duplicates(count as u32)).filter(|_| 0 < count);
    }
    let lost = lost_writes(&watcher.copy.world, &[])
        .filter(|lost| *goal == Goal::LostWrite && 0 < *lost)?;
    let has_lost_data = data::is_any_lost(&watcher.copy.world, &watcher.copy.keys, &[]);
    with_time(
        watcher.copy.world.now(),
        if has_lost_data { Finding::LostData(lost) } else { Finding::LostWrites(lost) },
    )
}

/// Advances a copy, and checks for the goals that can be reached at any moment of the run.
struct Watcher<'a> {
    cluster: &'a Cluster,
    copy: &'a mut Simulation,
    goal: &'a Goal,
    start: Time,
    log: RunLog,
    /// The goal's check, and the history that it needs.
    check: Option<(Expression, AvailabilitySamples)>,
    /// The operator's terminals, each with its node.
    terminals: Vec<(ContainerIx, ClientId)>,
}

impl<'a> Watcher<'a> {
    fn new(cluster: &'a Cluster, copy: &'a mut Simulation, goal: &'a Goal) -> Watcher<'a> {
        let check =
            if let Goal::Check(text) = goal { Expression::read(text, 1).ok() } else { None };
        let mut log = RunLog::default();
        if check.is_some() {
            log.entries = Some(Vec::new());
            copy.world = copy
                .world
                .with_hosts(cluster.hosts.iter().map(|host| host.servers.clone()).collect());
            survival::attach(&mut copy.world, None, Default::default());
        }
        Watcher {
            cluster,
            start: copy.world.now(),
            copy,
            goal,
            log,
            check: check.map(|check| (check, AvailabilitySamples::default())),
            terminals: Vec::new(),
        }
    }

    fn apply_step(&mut self, step: Step) {
        match step {
            Step::Act(action) => _ = self.copy.apply_action(action, &mut self.log),
            Step::Connect(node, action) => {
                let client = self
                    .copy
                    .apply_action(action, &mut self.log)
                    .and_then(|applied| applied.client);
                self.terminals.extend(client.map(|client| (node, client)));
            }
            Step::KillClients(node) => {
                if let Some(&(_, client)) = self.terminals.iter().rfind(|it| it.0 == node) {
                    let line = "CLIENT KILL TYPE normal".into();
                    self.copy.apply_action(Action::Type { client, line }, &mut self.log);
                }
            }
        }
    }

    fn advance(&mut self, until: Time) -> Option<Finding> {
        let world = &mut self.copy.world;
        let Some((check, samples)) = &mut self.check else {
            world.run_until(until, &mut self.log);
            return (*self.goal == Goal::TwoMasters).then(|| two_masters(world)).flatten();
        };
        samples.sample(world);
        while world.step_event(until, &mut self.log) {
            samples.sample(world);
        }
        world.run_until(until, &mut self.log);
        let name = |ix| self.cluster.name(ix).to_owned();
        let log = self.log.entries.as_deref().unwrap_or_default();
        check
            .holds(&CheckContext {
                world,
                log,
                service_history: &samples.list,
                since: self.start,
                now: until,
                name: &name,
            })
            .then_some(Finding::CheckHolds)
    }
}

/// A running master that claims a slot which a newer claim gives to another running master.
fn two_masters(world: &World) -> Option<Finding> {
    let availability = world.availability();
    let is_running = |ix: &ContainerIx| world.state(*ix) == ContainerState::Running;
    world.nodes().filter(|(ix, node)| is_running(ix) && node.cluster().me().is_master()).find_map(
        |(old, node)| {
            let slot = node.cluster().me().slots().iter().next()?;
            let new = availability.of(slot).owner.filter(|new| *new != old && is_running(new))?;
            Some(Finding::TwoMasters { slot: slot.number(), nodes: [old, new] })
        },
    )
}
