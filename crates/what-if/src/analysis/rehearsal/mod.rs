//! Rehearses a user's shell script on copies of a cluster while clients write: once undisturbed, and then with each
//! single failure at each step that changes the cluster.
//!
//! The undisturbed run keeps a snapshot, with the running script, at each step that `changes` finds. Failures are
//! injected into clones of those snapshots. A rehearsal ends by restarting each node.

mod audit;
pub(crate) mod changes;
mod coverage;
mod final_state;
pub(super) mod replacement;
pub(crate) mod restart;
mod rewrite;
pub(crate) mod run;
mod snapshot;

use super::job::{Analysis, Job, JobResult, Output, Work, total_time};
use super::trial::Outcome;
use super::{Case, Cluster, Error, Script, ScriptError, Tally, Thresholds, equivalence};
use crate::redact::Secrets;
use run::{Moment, UndisturbedRun};
use slotlab_common::i18n::{Lang, text};
use slotlab_engine::timeline::Recording;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

/// If trying every failure at every step takes more runs than this, the failures are spread over up to [`MAX_SEED_INTERVAL`]
/// seeds.
const RUNS_PER_SEED: usize = 100;
const MAX_SEED_INTERVAL: u64 = 5;

/// The runs of one failure at one line, or of the undisturbed script.
#[derive(Clone, Debug, Default)]
pub(crate) struct Runs {
    pub(crate) tally: Tally,
    /// Whether a run stays down or loses data in a way that the same failure without the script does not.
    pub(crate) is_exposed: bool,
    /// The index of the step of the worst run.
    step: usize,
}

/// An [`Analysis`] that rehearses a shell script on copies of a cluster.
///
/// For each seed the script runs once undisturbed. Then each node, host and zone is lost, and each
/// node with a restart policy crashes, at each step that changes the cluster, while the script goes
/// on. For a long script the failures take turns over the seeds.
#[derive(Debug)]
pub struct Rehearsal {
    /// The cluster that each run starts from a copy of.
    pub cluster: Arc<Cluster>,
    pub(crate) script: Arc<Script>,
    pub(crate) seeds: Range<u64>,
    pub(crate) thresholds: Thresholds,
    /// The undisturbed run of the first seed, from which the failures are planned.
    pub(crate) first_run: Option<UndisturbedRun>,
    /// The results of the runs in which no failure is injected.
    pub undisturbed: Tally,
    /// The error with which the undisturbed script exits, for the lowest seed at which it does.
    pub(crate) exit_error: Option<(u64, ScriptError)>,
    pub(crate) cases: Vec<Case>,
    /// How many failures are left out because an equivalent one is tried.
    pub(crate) shared_cases: usize,
    /// The runs with a failure, by the moment of the failure and the index of its case.
    pub(crate) runs: BTreeMap<(Moment, usize), Runs>,
    pub(crate) has_failures: bool,
    shares_runs: bool,
    /// Each failure is tried with one in this many seeds.
    pub(crate) seed_interval: u64,
    /// The seed of the next job, and its case.
    next_job: (u64, Option<usize>),
    finished_jobs: u64,
    error: Option<Error>,
}

impl Rehearsal {
    /// Prepares a rehearsal.
    ///
    /// # Errors
    /// If the node timeout is not between 1 ms and 600 s, or there is no seed.
    pub fn new(
        mut cluster: Cluster,
        seeds: Range<u64>,
        script: Script,
    ) -> Result<Rehearsal, Error> {
        cluster.prepare()?;
        rewrite::allow(&mut cluster, &script);
        if seeds.is_empty() {
            return Err(Error::InvalidSeeds(format!("{seeds:?}")));
        }
        Ok(Rehearsal {
            cluster: Arc::new(cluster),
            script: Arc::new(script),
            seed_interval: 1,
            next_job: (seeds.start, None),
            seeds,
            thresholds: Thresholds::default(),
            first_run: None,
            undisturbed: Tally::default(),
            exit_error: None,
            cases: Vec::new(),
            shared_cases: 0,
            runs: BTreeMap::new(),
            has_failures: true,
            shares_runs: true,
            finished_jobs: 0,
            error: None,
        })
    }

    /// Runs the script only undisturbed. Call it before the first job.
    #[must_use]
    pub fn without_failures(self) -> Rehearsal {
        Rehearsal { has_failures: false, ..self }
    }

    /// Tries every failure with every seed, also equivalent ones. Call it before the first job.
    #[must_use]
    pub fn without_sharing(self) -> Rehearsal {
        Rehearsal { shares_runs: false, ..self }
    }

    /// Sets limits that [`Rehearsal::passes`] applies to every run.
    #[must_use]
    pub fn with_thresholds(self, thresholds: Thresholds) -> Rehearsal {
        Rehearsal { thresholds, ..self }
    }

    /// Whether the rehearsal is complete and found nothing: the undisturbed script succeeds and
    /// loses nothing, no line exposes the cluster, no failure is fatal afterwards, and no limit is
    /// exceeded. Each node must come back from a restart as well as it did before, and the script
    /// must not rely on keys that the copy lacks. A chosen client library must recover whenever
    /// the cluster does.
    pub fn passes(&self) -> bool {
        self.is_done()
            && self.error.is_none()
            && !self.fails_undisturbed()
            && self.first_run.as_ref().is_some_and(|it| it.data_line.is_none())
            && !self.has_stuck_client()
            && !self.thresholds.is_exceeded(&self.undisturbed)
            && !self.runs.iter().any(|((moment, _), runs)| self.is_finding(*moment, runs))
    }

    /// The undisturbed runs, and those of each failure at each moment.
    pub(crate) fn tallies(&self) -> impl Iterator<Item = &Tally> {
        [&self.undisturbed].into_iter().chain(self.runs.values().map(|runs| &runs.tally))
    }

    pub(crate) fn has_stuck_client(&self) -> bool {
        self.tallies().any(Tally::has_stuck_client)
    }

    pub(crate) fn fails_undisturbed(&self) -> bool {
        let max_lost_writes = self.thresholds.max_lost_writes.or(Some(0));
        let limit = Thresholds { max_lost_writes, max_downtime: None };
        self.exit_error.is_some()
            || self.first_run.as_ref().is_some_and(UndisturbedRun::has_failure)
            || self.undisturbed.is_fatal()
            || limit.is_exceeded(&self.undisturbed)
    }

    /// Whether these runs fail the rehearsal. A weakness that the script removes does not.
    pub(crate) fn is_finding(&self, moment: Moment, runs: &Runs) -> bool {
        match moment {
            Moment::Before => false,
            Moment::At(_) if runs.tally.is_fatal() => runs.is_exposed,
            Moment::At(_) | Moment::After => {
                runs.tally.is_fatal() || self.thresholds.is_exceeded(&runs.tally)
            }
        }
    }

    /// The key of `runs` with this index, counted from 1. Index 0 stands for the undisturbed runs.
    pub(crate) fn key(&self, index: usize) -> Option<(Moment, usize)> {
        self.runs.keys().nth(index.checked_sub(1)?).copied()
    }

    /// A recording of the worst of the runs with this index. `None` if the run ends differently once its passwords are
    /// replaced.
    pub fn recording(&self, index: usize) -> Option<Recording> {
        let key = self.key(index);
        let runs = key.and_then(|key| self.runs.get(&key));
        let (seed, _) = runs.map_or(&self.undisturbed, |runs| &runs.tally).worst()?;
        let seed =
            self.exit_error.as_ref().filter(|_| key.is_none()).map_or(*seed, |(seed, _)| *seed);
        let failure = key
            .zip(runs)
            .map(|((_, case), runs)| (runs.step, &self.cases[case], self.waits_long(seed)));
        run::record(&self.cluster, &self.script, seed, failure)
    }

    /// The cluster that knows the names of all nodes, also of those that the script adds.
    pub(crate) fn cluster_with_names(&self) -> &Cluster {
        self.first_run.as_ref().map_or(&self.cluster, |first| &first.cluster)
    }

    pub(crate) fn secrets(&self) -> Secrets {
        self.script.secrets(&self.cluster.spec)
    }

    fn seed_count(&self) -> u64 {
        self.seeds.end - self.seeds.start
    }

    /// How many jobs inject a failure.
    fn disturbed_jobs(&self) -> u64 {
        let seeds = |case: u64| {
            (self.seed_count() - case % self.seed_interval).div_ceil(self.seed_interval)
        };
        (0..self.cases.len() as u64).map(seeds).sum()
    }

    /// Whether the runs with this seed follow a script's waits until they time out. That is slow and hardly depends on
    /// the seed, so each failure does it once. The same goes for the restarts after the script.
    fn waits_long(&self, seed: u64) -> bool {
        seed - self.seeds.start < self.seed_interval
    }

    /// Chooses the failure cases and the seed interval from the first undisturbed run, and stores that run.
    fn plan(&mut self, first: UndisturbedRun) {
        if let (0, Some((line, error)), None) = (first.steps, first.warnings.first(), &first.error)
        {
            let args =
                [("line", u64::from(*line).into()), ("error", self.secrets().mask(error).into())];
            let messages = Lang::ALL.map(|lang| {
                text(lang, "what-if-script-no-effect", &args)
                    + &replacement::containers(lang, &self.cluster)
            });
            self.error = Some(Error::Script(messages.into()));
        }
        // Observed harm is enough for a verdict, even if other effects could not be simulated.
        if first.unjudged_change.is_some()
            && !first.has_failure()
            && !self.thresholds.is_exceeded(&self.undisturbed)
        {
            self.error.clone_from(&first.unjudged_change);
        }
        // If the script fails by itself, every run with a failure would only show that again.
        self.has_failures &= !first.has_failure() && !self.undisturbed.has_unrecovered_client();
        if self.has_failures {
            let all_cases =
                [Case::losses(&first.cluster), Case::crashes(&first.cluster, false)].concat();
            let classes = if self.shares_runs {
                equivalence::classes(&first.cluster, &all_cases, &first.changed)
            } else {
                equivalence::separate(&all_cases)
            };
            self.cases = classes.iter().map(|class| all_cases[class.first()].clone()).collect();
            self.shared_cases = all_cases.len() - self.cases.len();
            let interval = (self.cases.len() * first.steps).div_ceil(RUNS_PER_SEED) as u64;
            let max_period =
                if self.shares_runs { MAX_SEED_INTERVAL.min(self.seed_count()) } else { 1 };
            self.seed_interval = interval.clamp(1, max_period);
        }
        self.first_run = Some(first);
    }

    fn add_undisturbed(&mut self, seed: u64, run: UndisturbedRun) {
        self.undisturbed.add(seed, run.outcome.clone());
        if let Some(error) = &run.error
            && self.exit_error.as_ref().is_none_or(|(earlier_seed, _)| seed < *earlier_seed)
        {
            self.exit_error = Some((seed, error.clone()));
        }
        if self.first_run.is_none() {
            self.plan(run);
        }
    }

    fn add_disturbed(&mut self, seed: u64, case: usize, outcomes: Vec<(usize, Moment, Outcome)>) {
        let before = outcomes.iter().find(|(_, moment, _)| *moment == Moment::Before);
        let (was_down, lost_data) =
            before.map_or((false, false), |(.., it)| (it.downtime.is_none(), it.has_lost_data));
        for (step, moment, outcome) in outcomes {
            let runs = self.runs.entry((moment, case)).or_default();
            runs.is_exposed |=
                outcome.downtime.is_none() && !was_down || outcome.has_lost_data && !lost_data;
            if runs.tally.add(seed, outcome) {
                runs.step = step;
            }
        }
    }
}

impl Analysis for Rehearsal {
    fn next_job(&mut self) -> Option<Job> {
        if self.first_run.is_some() && self.next_job.1.is_some_and(|case| self.cases.len() <= case)
        {
            self.next_job = (self.next_job.0 + 1, None);
        }
        let (seed, case) = self.next_job;
        if self.error.is_some()
            || self.seeds.end <= seed
            || case.is_some() && self.first_run.is_none()
        {
            return None;
        }
        let first_case = ((seed - self.seeds.start) % self.seed_interval) as usize;
        self.next_job.1 = Some(case.map_or(first_case, |case| case + self.seed_interval as usize));
        let work = Work::Rehearse {
            script: self.script.clone(),
            case: case.map(|index| self.cases[index].clone()),
            waits_long: self.waits_long(seed),
        };
        Some(Job { cluster: self.cluster.clone(), seed, index: case.unwrap_or(0), work })
    }

    fn accept(&mut self, Output { seed, index, result }: Output) {
        self.finished_jobs += 1;
        match result {
            Ok(JobResult::Undisturbed(run)) => self.add_undisturbed(seed, *run),
            Ok(JobResult::WithFailure(outcomes)) => self.add_disturbed(seed, index, outcomes),
            Ok(_) => {}
            Err(error) => self.error = Some(error),
        }
    }

    fn is_done(&self) -> bool {
        self.error.is_some() || self.finished_jobs == self.seed_count() + self.disturbed_jobs()
    }

    fn error(&self) -> Option<&Error> {
        self.error.as_ref()
    }

    fn progress(&self) -> (u64, u64) {
        let steps = self.first_run.as_ref().map_or(0, |first| first.steps as u64 + 2);
        let undisturbed = self.undisturbed.runs();
        let done = undisturbed + (self.finished_jobs - undisturbed) * steps;
        (done, self.seed_count() + self.disturbed_jobs() * steps)
    }

    fn estimate(&self) -> Duration {
        // Until the steps are known, a script is taken to restart each node.
        let nodes = self.cluster.members.len() as u64;
        let is_planned = self.first_run.is_some() || !self.has_failures;
        let runs = self.progress().1 * if is_planned { 1 } else { 2 * nodes * nodes };
        total_time(&self.cluster, 12 * runs)
    }
}
