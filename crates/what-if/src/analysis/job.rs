//! Splits an analysis into self-contained jobs that any thread or worker can run, and runs them.

use super::advice::candidates;
use super::cause::Cause;
use super::fix::{self, ChangedCluster};
use super::rehearsal::run::{Baseline, Moment, UndisturbedRun};
use super::search::goal::Goal;
use super::search::run::{self, Hit};
use super::search::schedule::{Schedule, SearchFault};
use super::simulation::Simulation;
use super::trial::{self, Outcome};
use super::{Case, Cluster, Error, Script};
use serde::{Deserialize, Serialize};
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::primitives::Millis;
use std::sync::Arc;
use std::time::Duration;

/// The interface for running a [`Report`](super::Report), a [`Rehearsal`](super::Rehearsal), a
/// [`Comparison`](super::Comparison) or a [`Search`](super::Search).
///
/// Call [`run`](Self::run) to use the current thread. To work in parallel, give each thread a
/// [`Runner`], hand out jobs from [`next_job`](Self::next_job), and pass their outputs to
/// [`accept`](Self::accept) until [`is_done`](Self::is_done). The result does not depend on the
/// order of the outputs.
pub trait Analysis {
    /// Takes the next job. Returns `None` if the analysis is done, or first needs the outputs of
    /// earlier jobs.
    fn next_job(&mut self) -> Option<Job>;
    /// Records the output of one of this analysis's jobs. Pass each output exactly once.
    fn accept(&mut self, output: Output);
    /// Whether the result is complete, or there is an error.
    fn is_done(&self) -> bool;
    /// The error that stopped the analysis, if any. Its results are then incomplete.
    fn error(&self) -> Option<&Error>;
    /// The numbers of finished and planned runs. The plan can change, and a search can end early.
    fn progress(&self) -> (u64, u64);
    /// Roughly how long the planned runs take on one core.
    fn estimate(&self) -> Duration;

    /// Runs the analysis to its end on the current thread. Check [`error`](Self::error) afterwards.
    fn run(&mut self) {
        let mut runner = Runner::default();
        while let Some(job) = self.next_job() {
            self.accept(runner.run(&job));
        }
    }
}

/// A unit of work from [`Analysis::next_job`]. It is self-contained, so another thread or process
/// can run it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Job {
    pub(super) cluster: Arc<Cluster>,
    pub(super) seed: u64,
    /// The position in the analysis to which the output belongs.
    pub(super) index: usize,
    pub(super) work: Work,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum Work {
    Cases(Vec<Case>),
    Fix(Vec<Cause>),
    /// Changes the number of replicas of each master.
    Replicas(usize),
    Search(Goal, Vec<SearchFault>),
    Shrink(Goal, Schedule),
    /// Runs a script undisturbed, or with a failure at each step.
    Rehearse {
        script: Arc<Script>,
        case: Option<Case>,
        waits_long: bool,
    },
    /// Chooses client options for these seeds and cases, given the limit on downtime.
    Advise(Vec<(u64, Case)>, Option<Millis>),
}

/// The result of a [`Job`], to be passed to [`Analysis::accept`].
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Output {
    pub(super) seed: u64,
    pub(super) index: usize,
    pub(super) result: Result<JobResult, Error>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum JobResult {
    Outcomes(Vec<Outcome>),
    /// The changed cluster, or `None` if no change helps.
    Changed(Option<Box<ChangedCluster>>),
    /// The first schedule of a seed that reaches the goal, and its number.
    Found(Option<(u64, Schedule)>),
    Shrunk(Hit),
    Undisturbed(Box<UndisturbedRun>),
    /// The outcome at each step, with its index.
    #[serde(rename = "Disturbed")]
    WithFailure(Vec<(usize, Moment, Outcome)>),
    /// The recommended client configuration, or `None` if no option helps.
    Advised(Option<ClientConfig>),
}

/// Runs [`Job`]s. Reuse one per thread: it caches the started cluster for the next job with the
/// same seed.
#[derive(Debug, Default)]
pub struct Runner {
    snapshot: Option<(Arc<Cluster>, u64, Simulation)>,
    /// The undisturbed run of a script on that snapshot.
    baseline: Option<Baseline>,
}

impl Runner {
    /// Runs a job on the current thread. Any error is part of the output.
    pub fn run(&mut self, job: &Job) -> Output {
        Output { seed: job.seed, index: job.index, result: self.compute_result(job) }
    }

    fn compute_result(
        &mut self,
        Job { cluster, seed, work, .. }: &Job,
    ) -> Result<JobResult, Error> {
        // Drop the old snapshot first: two copies of a large cluster need twice the memory.
        let snapshot =
            match self.snapshot.take().filter(|(known, its, _)| its == seed && known == cluster) {
                Some(snapshot) => snapshot,
                None => {
                    self.baseline = None;
                    (cluster.clone(), *seed, Simulation::boot(cluster, *seed)?)
                }
            };
        let (.., settled) = self.snapshot.insert(snapshot);
        Ok(match work {
            Work::Cases(cases) => JobResult::Outcomes(
                cases.iter().map(|case| trial::run(cluster, settled.clone(), case).0).collect(),
            ),
            Work::Advise(runs, limit) => {
                JobResult::Advised(candidates::best(cluster, runs, *limit))
            }
            Work::Fix(causes) => {
                JobResult::Changed(fix::find(cluster, settled, causes)?.map(Box::new))
            }
            Work::Replicas(count) => {
                JobResult::Changed(Some(Box::new(fix::with_replicas(cluster, settled, *count)?)))
            }
            Work::Search(goal, kinds) => {
                JobResult::Found(run::first_hit(cluster, settled, goal, kinds)?)
            }
            Work::Rehearse { script, case, waits_long } => {
                let baseline = match self.baseline.take().filter(|it| it.is_of(script)) {
                    Some(baseline) => baseline,
                    None => Baseline::new(cluster, settled, script)?,
                };
                let baseline = self.baseline.insert(baseline);
                match case {
                    Some(case) => JobResult::WithFailure(baseline.outcomes(case, *waits_long)?),
                    None => JobResult::Undisturbed(Box::new(baseline.undisturbed(*waits_long))),
                }
            }
            Work::Shrink(goal, schedule) => {
                JobResult::Shrunk(run::shrink(cluster, settled, goal, schedule.clone()))
            }
        })
    }
}

/// Roughly how long one run of a case takes: its ticks, its writes, and its pings, which grow with the cluster.
pub(super) fn run_time(cluster: &Cluster) -> Duration {
    let nodes = cluster.members.len() as u64;
    let simulated_ms = cluster.node_timeout().0 * 3 / 2 + 2000;
    let micros = simulated_ms * (nodes * 8 + cluster.write_rate * 12) / 1000
        + nodes * nodes * (9 + nodes / 100);
    // A run goes on until the library has recovered too.
    let factor = if cluster.client.is_some() { 1 + 30_000 / simulated_ms } else { 1 };
    Duration::from_micros(micros * factor)
}

/// The estimated time of `runs` runs.
pub(super) fn total_time(cluster: &Cluster, runs: u64) -> Duration {
    Duration::from_micros((run_time(cluster).as_micros() as u64).saturating_mul(runs))
}
