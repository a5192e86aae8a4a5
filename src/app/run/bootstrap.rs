//! Where a visit begins: at the first moment at which the cluster is whole.
//!
//! Whoever kills a master before its replica has a copy sees no failover, and learns something false. So the
//! clock's zero is when every server sees the cluster as ok and every replica follows its master. What was
//! before can be looked at. Absent: waiting for the learner, which is the session's business.

use super::Run;
use super::forecast::{self, FutureRole};
use crate::internal::pins::Pins;
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Refusal, World};
use crate::words::{Millis, Seed, Time};

/// For so long a cluster may take to form.
const WAIT_TIMEOUT: Millis = Millis::from_s(20);
/// Masters that come back serve nothing for two seconds.
const SETTLED: Millis = Millis(3000);
/// How often it is looked whether it has.
const LOOK: Millis = Millis(100);

impl Run {
    /// A run of `spec` that has come to its beginning: its cluster is whole, or, if it never is, its servers
    /// are up and have the slots that they get.
    pub fn whole(spec: &Spec, seed: Seed, warnings: Vec<String>) -> Run {
        let mut run = Run::new(spec, seed, warnings);
        run.go_to_beginning();
        run
    }
    /// The same with pins, and with the actions of `old` up to its cursor.
    pub(crate) fn pinned(spec: &Spec, pins: &Pins, old: &Run) -> Result<Run, Refusal> {
        let origin = World::new(spec, old.world().seed());
        let mut ahead = origin.clone();
        ahead.apply(&pins.action(), &mut ())?;
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let mut run =
            Run::with_parts(origin, forecast::parts(&ahead, &servers), old.warnings.clone());
        run.repeat(&pins.action())?;
        run.go_to_beginning();
        let zero = run.zero();
        let shifted = |at: Time| zero.plus_micros(at.0.saturating_sub(old.zero().0));
        for (at, action) in old.timeline.actions_played() {
            run.seek(shifted(*at));
            run.repeat(action)?;
        }
        run.seek(shifted(old.world().now()));
        run.done = old.done;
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
        self.timeline.anchor(zero);
        self.seek(zero);
        self.count_from(zero);
    }
    /// The same moment for a run that nobody looks at: where its servers would be drawn is not worth a look ahead.
    pub(crate) fn whole_unseen(spec: &Spec, seed: Seed) -> Run {
        let origin = World::new(spec, seed);
        let parts = vec![FutureRole::Alone; spec.servers().count()];
        let mut run = Run::unseen(origin, parts, Vec::new());
        let servers = run.shown_servers().to_vec();
        let mut find = Finding::new(run.world());
        while let Some(next) = find.next(run.world(), &servers) {
            // Which look will be the last one is not known; one of the last ten is near enough.
            match next.micros_since(find.start) % (10 * LOOK.micros()) {
                0 => run.timeline.anchor(next),
                _ => run.timeline.seek(next),
            }
        }
        run.seek(find.made);
        run.count_from(find.made);
        run
    }
}

/// Looks ahead in a copy of the world, which is thrown away.
#[derive(Debug)]
pub(crate) struct BeginningSearch {
    world: World,
    servers: Vec<ContainerIx>,
    find: Finding,
}

impl BeginningSearch {
    pub(crate) fn new(run: &Run) -> BeginningSearch {
        let mut world = run.world().clone();
        world.watch_packets(false);
        BeginningSearch { find: Finding::new(&world), servers: run.shown_servers().to_vec(), world }
    }
    /// Simulates one step; the beginning once it is known.
    pub(crate) fn advance(&mut self) -> Option<Time> {
        let Some(next) = self.find.next(&self.world, &self.servers) else {
            return Some(self.find.made);
        };
        self.world.run_until(next, &mut ());
        None
    }
}

/// The beginning, as far as it is known.
#[derive(Debug)]
struct Finding {
    made: Time,
    most: (usize, usize),
    start: Time,
    /// Where some were down before: from when on the others serve.
    serves: Option<Time>,
    /// When it is looked for no longer.
    end: Time,
}

impl Finding {
    fn new(origin: &World) -> Finding {
        let start = origin.now();
        let end = start + World::made_within(origin.spec()) + WAIT_TIMEOUT;
        Finding { made: start, most: (0, 0), start, serves: None, end }
    }
    /// When to look again; None once it is found.
    fn next(&mut self, world: &World, servers: &[ContainerIx]) -> Option<Time> {
        let now = world.now();
        if self.start < now {
            // Where some were down before, what follows from that is to be seen.
            let is_down = |ix| world.spec().container(ix).is_some_and(|container| container.down);
            let is_there = |&ix: &ContainerIx| is_down(ix) || world.node(ix).is_some();
            if servers.iter().any(|&ix| is_down(ix)) && servers.iter().all(is_there) {
                let serves = *self.serves.get_or_insert(now + SETTLED);
                self.made = now.max(serves);
                return (now < self.end && world.is_copying()).then_some(now + LOOK);
            }
            // One that waits for ever to be joined is as far as it comes once its slots are handed out.
            let running = servers.iter().filter(|&&ix| world.node(ix).is_some()).count();
            let all = (running, world.service().owners().len());
            if self.most < all {
                (self.made, self.most) = (now, all);
            }
            if world.is_whole(servers) && !awaits_first_ping(world) {
                self.made = now;
                return None;
            }
        }
        (now < self.end).then_some(now + LOOK)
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
