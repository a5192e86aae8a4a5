//! Advances a new run to its starting point: the first moment at which the cluster has fully formed.
//!
//! Killing a master before its replica has a copy causes no failover, which would mislead a learner. So the clock's
//! zero is the moment when every server sees the cluster as ok and every replica follows its master. Earlier moments
//! can still be viewed. Pausing for the learner is left to the session.

use super::Run;
use super::forecast::{self, FutureRole};
use slotlab_common::model::Spec;
use slotlab_common::model::pins::Pins;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::{Action, Refusal, World};

/// How long to wait for the cluster to form.
const WAIT_TIMEOUT: Millis = Millis::from_s(20);
/// Time allowed for restarted masters, which serve nothing for their first two seconds.
const SETTLE_TIME: Millis = Millis(3000);
/// The interval between checks of whether the cluster has formed.
const CHECK_INTERVAL: Millis = Millis(100);

impl Run {
    /// Creates a run of `spec` and advances it until its cluster has formed. If it never forms, the run starts when its
    /// servers are up and their slots are assigned.
    pub fn formed(spec: &Spec, seed: Seed, warnings: Vec<String>) -> Run {
        let mut run = Run::new(spec, seed, warnings);
        run.go_to_beginning();
        run
    }
    /// Like `formed`, but applies `pins` first and then replays the actions of `old` up to its cursor.
    pub(crate) fn formed_with_pins(spec: &Spec, pins: &Pins, old: &Run) -> Result<Run, Refusal> {
        let origin = World::new(spec, old.world().seed());
        let mut pinned = origin.clone();
        pinned.apply(&Action::Pin(pins.clone().into()), &mut ())?;
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let mut run = Run::with_roles(
            origin,
            forecast::future_roles(&pinned, &servers),
            old.warnings.clone(),
        );
        run.replay_action(&Action::Pin(pins.clone().into()))?;
        run.go_to_beginning();
        let zero = run.zero();
        let shifted = |at: Time| zero.plus_micros(at.0.saturating_sub(old.zero().0));
        for (at, action) in old.timeline.applied_actions() {
            run.seek(shifted(*at));
            run.replay_action(action)?;
        }
        run.seek(shifted(old.world().now()));
        run.user_action_count = old.user_action_count;
        Ok(run)
    }
    fn go_to_beginning(&mut self) {
        let mut search = BeginningSearch::new(self);
        let zero = loop {
            if let Some(zero) = search.advance() {
                break zero;
            }
        };
        self.seek(Time(zero.0.saturating_sub(1)));
        self.timeline.seek_and_snapshot(zero);
        self.seek(zero);
        self.set_clock_zero(zero);
    }
    /// Like `formed`, for a run that is not displayed. It skips the role forecast, which only the layout needs.
    pub(crate) fn formed_headless(spec: &Spec, seed: Seed) -> Run {
        let origin = World::new(spec, seed);
        let roles = vec![FutureRole::Unassigned; spec.servers().count()];
        let mut run = Run::headless(origin, roles, Vec::new());
        let servers = run.shown_servers().to_vec();
        let mut search = FormationSearch::new(run.world());
        while let Some(next) = search.next(run.world(), &servers) {
            // The last step is not known in advance. A snapshot at every tenth one leaves one close enough to it.
            match next.micros_since(search.start) % (10 * CHECK_INTERVAL.micros()) {
                0 => run.timeline.seek_and_snapshot(next),
                _ => run.timeline.seek(next),
            }
        }
        run.seek(search.formed_at);
        run.set_clock_zero(search.formed_at);
        run
    }
}

/// Finds the starting point of a run step by step, in a disposable copy of the world.
#[derive(Debug)]
pub(crate) struct BeginningSearch {
    world: World,
    servers: Vec<ContainerIx>,
    search: FormationSearch,
}

impl BeginningSearch {
    pub(crate) fn new(run: &Run) -> BeginningSearch {
        let mut world = run.world().clone();
        world.watch_packets(false);
        BeginningSearch {
            search: FormationSearch::new(&world),
            servers: run.shown_servers().to_vec(),
            world,
        }
    }
    /// Simulates one step. Returns the starting time once it is known.
    pub(crate) fn advance(&mut self) -> Option<Time> {
        let Some(next) = self.search.next(&self.world, &self.servers) else {
            return Some(self.search.formed_at);
        };
        self.world.run_until(next, &mut ());
        None
    }
}

/// The state of the search for the moment at which the cluster has formed.
#[derive(Debug)]
struct FormationSearch {
    /// The best starting time found so far.
    formed_at: Time,
    /// The highest counts seen of running servers and slot owners.
    max_progress: (usize, usize),
    start: Time,
    /// If some servers start out down: the time from which the others serve requests.
    serving_from: Option<Time>,
    /// The time at which the search gives up.
    end: Time,
}

impl FormationSearch {
    fn new(origin: &World) -> FormationSearch {
        let start = origin.now();
        let end = start + World::creation_deadline(origin.spec()) + WAIT_TIMEOUT;
        FormationSearch { formed_at: start, max_progress: (0, 0), start, serving_from: None, end }
    }
    /// Checks the world and returns the time of the next check, or `None` when the search is over.
    fn next(&mut self, world: &World, servers: &[ContainerIx]) -> Option<Time> {
        let now = world.now();
        if self.start < now {
            // If some servers start out down, start early so that the user sees the consequences.
            let is_down =
                |ix| world.spec().container(ix).is_some_and(|container| container.starts_stopped);
            let is_settled = |&ix: &ContainerIx| is_down(ix) || world.node(ix).is_some();
            if servers.iter().any(|&ix| is_down(ix)) && servers.iter().all(is_settled) {
                let serving_at = *self.serving_from.get_or_insert(now + SETTLE_TIME);
                self.formed_at = now.max(serving_at);
                return (now < self.end && world.is_syncing()).then_some(now + CHECK_INTERVAL);
            }
            // A cluster that is never joined gets no further than having its slots assigned.
            let running = servers.iter().filter(|&&ix| world.node(ix).is_some()).count();
            let progress = (running, world.availability().owners().len());
            if self.max_progress < progress {
                (self.formed_at, self.max_progress) = (now, progress);
            }
            if world.is_fully_synced(servers) && !awaits_first_ping(world) {
                self.formed_at = now;
                return None;
            }
        }
        (now < self.end).then_some(now + CHECK_INTERVAL)
    }
}

/// Whether a replica still has offset 0, for which its version would delay an election. That lasts less than a second.
fn awaits_first_ping(world: &World) -> bool {
    world.nodes().any(|(_, node)| {
        node.config().profile().rules().pings_first_replica
            && node.cluster().is_replica()
            && node.replication().offset() == 0
    })
}
