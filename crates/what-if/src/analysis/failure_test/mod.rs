//! Implements "Test my design": tries each failure that a task lists on copies of the student's world, including its
//! keys.
//!
//! The results depend only on that world, and not on how the work is split across calls. One copy runs at a time.

mod result;
mod run;
mod spec;

pub use result::{FailureResult, Reason};
pub use spec::{FailureCase, FailureKind, FailureSpec, Target};

use super::service::unserved;
use super::{Cluster, Host};
use crate::design::application_wait;
use run::{Run, Setup};
use slotlab_engine::diagnosis::Diagnosis;
use slotlab_engine::sim::World;

/// A failure counts as survived only if the cluster survives it with each of this many seeds.
const SEEDS: u64 = 5;

/// A test in progress, or its results.
#[derive(Clone, Debug)]
pub struct FailureTest {
    world: World,
    /// None if the cluster is down.
    setup: Option<Box<Setup>>,
    results: Vec<(FailureCase, Option<FailureResult>)>,
    /// Each case's next seed, and how many of its runs did not count.
    seeds: Vec<(u64, u64)>,
    is_interleaved: bool,
    run: Option<Box<Run>>,
}

impl FailureTest {
    /// Lists the cases, and runs nothing yet. Clients use the `WAIT` of the world's newest application.
    #[inline(never)]
    pub fn new(world: &World, hosts: &[Host], spec: &FailureSpec) -> FailureTest {
        let cluster = Cluster::capture_in_any_state(world, hosts).ok();
        let results: Vec<_> =
            spec.cases_in(cluster.as_ref()).into_iter().map(|it| (it, None)).collect();
        let setup =
            cluster.filter(|_| unserved(world, &world.availability()) == 0).map(|mut cluster| {
                cluster.wait_replicas =
                    if spec.needs_writers() { application_wait(world) } else { 0 };
                Box::new(Setup::new(world, cluster, spec.clone()))
            });
        let seeds = vec![(0, 0); results.len()];
        FailureTest {
            world: world.clone(),
            setup,
            results,
            seeds,
            is_interleaved: false,
            run: None,
        }
    }

    /// Tries every case with its first seed before the rest. The results are the same, but a failure that is not
    /// survived is found sooner, and need not be the first in the list.
    pub fn interleaved(world: &World, hosts: &[Host], spec: &FailureSpec) -> FailureTest {
        FailureTest { is_interleaved: true, ..FailureTest::new(world, hosts, spec) }
    }

    /// Whether a world survives every failure. It stops at the first that it does not.
    pub fn passes(world: &World, hosts: &[Host], spec: &FailureSpec) -> bool {
        let mut test = FailureTest::interleaved(world, hosts, spec);
        while !test.is_done() && test.first_failure().is_none() {
            test.advance(u32::MAX);
        }
        test.passed()
    }

    /// Simulates at most `events` events in one copy. Returns whether a case got its result.
    #[inline(never)]
    pub fn advance(&mut self, events: u32) -> bool {
        let mut pending =
            self.results.iter_mut().zip(&mut self.seeds).filter(|(it, _)| it.1.is_none());
        let next = if self.is_interleaved {
            pending.min_by_key(|(_, it)| 0 < it.0)
        } else {
            pending.next()
        };
        let Some(((failure, result), (seed, discarded))) = next else { return false };
        let run_result = match &mut self.setup {
            None => untried_result(&self.world, Reason::AlreadyDown),
            Some(_) if failure.case.nodes.is_empty() => {
                untried_result(&self.world, Reason::NoTarget)
            }
            Some(setup) => {
                let start = || Box::new(Run::new(setup, &self.world, failure, *seed));
                let run = self.run.get_or_insert_with(start);
                let Some(run_result) = run.advance(setup, events) else { return false };
                // Two replicas can split the vote by chance, which no design prevents.
                let is_unlucky = matches!(run_result.reason, Reason::SlowWrites { .. })
                    && failure.case.nodes.len() == 1
                    && failure.kind != FailureKind::LossWithSuccessor
                    && run.has_repeated_election(&self.world);
                if is_unlucky && *discarded < SEEDS {
                    (self.run, *seed, *discarded) = (None, *seed + 1, *discarded + 1);
                    return false;
                }
                run_result
            }
        };
        (self.run, *seed) = (None, *seed + 1);
        if !run_result.passed() || *seed == SEEDS + *discarded {
            *result = Some(run_result);
        }
        result.is_some()
    }

    /// Tries all remaining cases.
    pub fn finish(&mut self) {
        while !self.is_done() {
            self.advance(u32::MAX);
        }
    }

    /// Whether every case has its result.
    pub fn is_done(&self) -> bool {
        self.results.iter().all(|(_, result)| result.is_some())
    }

    /// Whether it is done, and every failure was survived.
    pub fn passed(&self) -> bool {
        self.is_done() && self.first_failure().is_none()
    }

    /// The world under test, as it was when the test began.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Each case, with its result once it has been tried.
    pub fn results(&self) -> &[(FailureCase, Option<FailureResult>)] {
        &self.results
    }

    /// The index of the first failure that was not survived.
    pub fn first_failure(&self) -> Option<usize> {
        self.results.iter().position(|(_, result)| result.as_ref().is_some_and(|it| !it.passed()))
    }
}

/// The result of a case that could not be run.
fn untried_result(world: &World, reason: Reason) -> FailureResult {
    let (diagnosis, now) = (Diagnosis::of(world), world.now());
    FailureResult { reason, diagnosis, seed: 0, actions: Vec::new(), fault_at: now, end: now }
}
