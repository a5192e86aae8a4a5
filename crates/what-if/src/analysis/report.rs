//! The resilience report: runs every failure case with every seed, then optionally looks for a fix and verifies it with
//! a second report.

use super::advice::Advice;
use super::cause::Cause;
use super::equivalence::{self, Class};
use super::fix::state::FixState;
use super::job::{Analysis, Job, JobResult, Output, Work, run_time, total_time};
use super::trial::Outcome;
use super::{Case, Cluster, Error, Fault, Tally, Thresholds, trial};
use slotlab_common::model::fault::FAULTS;
use slotlab_engine::timeline::Recording;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

/// A job takes about this long, so that results arrive steadily and Cancel is prompt.
const JOB_TIME: Duration = Duration::from_millis(100);
/// All runs of a seed form one job if they take at most this long.
const MAX_SEED_TIME: Duration = Duration::from_secs(1);

/// The faults that are tried on request.
pub const OPTIONAL_FAULTS: [Fault; 3] =
    [Fault::Crash, Fault::Freeze, Fault::NewAddress { keeps_disk: true }];

/// Every word that [`Report::with_faults`] accepts.
pub fn fault_words() -> impl Iterator<Item = &'static str> {
    let words = FAULTS.iter().flat_map(|it| std::iter::once(&it.name).chain(it.aliases));
    words.copied().filter(|word| Fault::named(word).is_some())
}

/// The options that select a report's cases.
#[derive(Clone, Debug, Default)]
pub(crate) struct Selection {
    has_pairs: bool,
    skips_isolation: bool,
    /// Those of [`OPTIONAL_FAULTS`] that were asked for.
    extra_faults: Vec<Fault>,
    /// If not empty, the ids of the only cases.
    pub(super) only: Vec<String>,
    /// Whether equivalent cases are simulated and listed one by one.
    pub(super) is_exhaustive: bool,
}

impl Selection {
    fn cases(&self, cluster: &Cluster) -> Result<Vec<Case>, Error> {
        let pairs = if self.has_pairs { Case::pairs(cluster)? } else { Vec::new() };
        if !self.only.is_empty() {
            let pair = |id: &str| pairs.iter().find(|case| case.id() == id).cloned();
            return self
                .only
                .iter()
                .map(|id| pair(id).map_or_else(|| Case::find(cluster, id), Ok))
                .collect();
        }
        let mut cases = if self.skips_isolation {
            Case::losses(cluster)
        } else {
            Case::single_failures(cluster)
        };
        cases.extend(pairs);
        cases.extend(Case::crashes(cluster, self.extra_faults.contains(&Fault::Crash)));
        if self.extra_faults.contains(&Fault::Freeze) {
            cases.extend(Case::of_each_node(cluster, Fault::Freeze));
        }
        if self.extra_faults.contains(&Fault::NewAddress { keeps_disk: true }) {
            cases.extend(Case::new_addresses(cluster)?);
        }
        cases.into_iter().map(|case| case.checked(cluster)).collect()
    }
}

/// An [`Analysis`] that tries each single failure of a cluster.
///
/// Its cases are the loss and the isolation of each host, zone and node, the loss of each
/// container that nodes share, and a crash of each node that has a restart policy. Run it, then
/// read [`Report::passes`], [`Report::cases`] or [`Report::to_text`].
///
/// Above 12 nodes, cases that differ only in the names of their nodes share their runs.
#[derive(Debug)]
pub struct Report {
    /// The cluster that each run starts from a copy of.
    pub cluster: Arc<Cluster>,
    /// The failures that are tried, in the order of `tallies`.
    pub cases: Vec<Case>,
    /// The results so far, one for each entry of `cases`.
    pub tallies: Vec<Tally>,
    pub(crate) seeds: Range<u64>,
    /// The progress of the search for a change that makes the cluster pass.
    pub fix: FixState,
    /// Client options that help. They are looked for after all runs, and before the fix.
    pub advice: Option<Box<Advice>>,
    /// The limits on downtime and lost writes that a case must stay within.
    pub thresholds: Thresholds,
    pub(super) selection: Selection,
    pub(super) classes: Vec<Class>,
    /// The seed and the first class of the next job.
    next_job_start: (u64, usize),
    runs: u64,
    error: Option<Error>,
}

impl Report {
    /// Prepares a report that runs each case once per seed. `pairs` adds the simultaneous loss of
    /// every pair of nodes.
    ///
    /// # Errors
    /// If `pairs` is set for more than 200 nodes, or the node timeout is not between 1 ms and 600
    /// s.
    pub fn new(cluster: Cluster, seeds: Range<u64>, pairs: bool) -> Result<Report, Error> {
        Report::of_selection(cluster, seeds, Selection { has_pairs: pairs, ..Selection::default() })
    }

    fn of_selection(
        mut cluster: Cluster,
        seeds: Range<u64>,
        selection: Selection,
    ) -> Result<Report, Error> {
        cluster.prepare()?;
        Report { selection, ..Report::of_cases(cluster, seeds, Vec::new()) }.select()
    }

    /// The same report on another cluster, without a fix.
    pub(super) fn repeat_on(&self, cluster: Cluster) -> Result<Report, Error> {
        let report = Report::of_selection(cluster, self.seeds.clone(), self.selection.clone())?;
        Ok(report.with_thresholds(self.thresholds))
    }

    fn select(mut self) -> Result<Report, Error> {
        self.cases = self.selection.cases(&self.cluster)?;
        Ok(self.plan())
    }

    fn plan(self) -> Report {
        let classes = if self.selection.is_exhaustive {
            equivalence::separate(&self.cases)
        } else {
            equivalence::classes(&self.cluster, &self.cases, &[])
        };
        Report { tallies: vec![Tally::default(); self.cases.len()], classes, ..self }
    }

    pub(super) fn of_cases(cluster: Cluster, seeds: Range<u64>, cases: Vec<Case>) -> Report {
        let report = Report {
            cluster: Arc::new(cluster),
            tallies: Vec::new(),
            cases,
            next_job_start: (seeds.start, 0),
            seeds,
            fix: FixState::Off,
            advice: None,
            thresholds: Thresholds::default(),
            selection: Selection::default(),
            classes: Vec::new(),
            runs: 0,
            error: None,
        };
        report.plan()
    }

    /// Also looks for a fix if any run stays down or loses data. Call it before the first job.
    ///
    /// A fix is a [bash script](Report::fix_script) that changes settings or the layout. It is
    /// rehearsed, and the report is repeated on the changed cluster. For a client library that is
    /// slow or does not recover, it also looks for options that help.
    #[must_use]
    pub fn with_fix(self) -> Report {
        Report { fix: FixState::Wanted, ..self }
    }

    /// Leaves out the [`Fault::Isolate`] cases. Call it before the first job.
    #[must_use]
    pub fn without_isolation(mut self) -> Report {
        self.cases.retain(|case| case.fault != Fault::Isolate);
        self.selection.skips_isolation = true;
        self.plan()
    }

    /// Adds the cases of these faults, separated by commas: `pause`, `new-address`, and `crash` for
    /// the nodes without a restart policy. The page's words, such as `freeze`, work too. Call it
    /// before the first job.
    ///
    /// # Errors
    /// If a name is unknown, or a node cannot get a new address.
    pub fn with_faults(mut self, names: &str) -> Result<Report, Error> {
        for name in names.split(',').map(str::trim).filter(|name| !name.is_empty()) {
            let fault = Fault::named(name).ok_or_else(|| Error::UnknownChoice {
                name: "also".into(),
                value: name.into(),
                known: OPTIONAL_FAULTS.map(Fault::name).join(", "),
            })?;
            match fault {
                // Every report has these cases.
                Fault::Lose => {}
                Fault::Isolate => self.selection.skips_isolation = false,
                _ => self.selection.extra_faults.push(fault),
            }
        }
        self.select()
    }

    /// Runs only the cases with these [ids](Case::id), or all if there is none. Call it before the
    /// first job.
    ///
    /// # Errors
    /// If there is no such case.
    pub fn with_only(mut self, ids: &[String]) -> Result<Report, Error> {
        self.selection.only = ids.iter().map(|id| Case::own_id(id)).collect();
        self.select()
    }

    /// Simulates and lists every case, also equivalent ones. Call it before the first job.
    #[must_use]
    pub fn without_sharing(mut self) -> Report {
        self.selection.is_exhaustive = true;
        self.plan()
    }

    /// Sets limits that [`Report::passes`] applies to every run.
    #[must_use]
    pub fn with_thresholds(self, thresholds: Thresholds) -> Report {
        Report { thresholds, ..self }
    }

    /// Whether every case has all its runs, and none stays down, loses data or exceeds a limit.
    /// A chosen client library must recover too.
    pub fn passes(&self) -> bool {
        let exceeds = |tally| self.thresholds.is_exceeded(tally);
        0 < self.runs
            && self.has_all_runs()
            && !self.has_fatal_case()
            && !self.tallies.iter().any(Tally::has_unrecovered_client)
            && !self.tallies.iter().any(exceeds)
    }

    /// Whether the cluster stayed down or lost data in any run so far.
    pub fn has_fatal_case(&self) -> bool {
        self.tallies.iter().any(Tally::is_fatal)
    }

    /// Each case with the summary of its runs so far, which is empty until the report is run.
    pub fn cases(&self) -> impl Iterator<Item = (&Case, &Tally)> {
        self.cases.iter().zip(&self.tallies)
    }

    /// Whether the cluster stayed down in any run so far.
    pub fn can_stay_down(&self) -> bool {
        self.tallies.iter().any(Tally::can_stay_down)
    }

    /// A replayable recording of a case's worst run: one that loses data, or else stays down, or
    /// else has the longest downtime.
    ///
    /// `case` is an index into [`Report::cases`]. Returns `None` if there is no such case or it has
    /// no runs. The run is simulated again to record it.
    pub fn recording(&self, case: usize) -> Option<Recording> {
        let (seed, _) = self.tallies.get(case)?.worst()?;
        Some(trial::record(&self.cluster, &self.cases[case], *seed))
    }

    fn planned_runs(&self) -> u64 {
        self.classes.len() as u64 * self.seeds.end.saturating_sub(self.seeds.start)
    }

    /// Whether every case has all its runs. The search for a fix may still be running.
    pub fn has_all_runs(&self) -> bool {
        self.runs == self.planned_runs()
    }

    fn job(&self, seed: u64, index: usize, work: Work) -> Job {
        Job { cluster: self.cluster.clone(), seed, index, work }
    }

    fn next_cases(&mut self) -> Option<Job> {
        let (seed, first) = Some(self.next_job_start)
            .filter(|(seed, _)| *seed < self.seeds.end && !self.cases.is_empty())?;
        let count =
            (JOB_TIME.as_micros() / run_time(&self.cluster).as_micros().max(1)).max(1) as usize;
        // Each thread that gets a part of a seed starts its own copy, so a short seed stays whole.
        let is_short = total_time(&self.cluster, self.classes.len() as u64) <= MAX_SEED_TIME;
        let count = if is_short { self.classes.len() } else { count };
        let end = self.classes.len().min(first + count);
        self.next_job_start = if end == self.classes.len() { (seed + 1, 0) } else { (seed, end) };
        let cases = self.classes[first..end].iter().map(|class| self.cases[class.first()].clone());
        Some(self.job(seed, first, Work::Cases(cases.collect())))
    }

    /// Adds the outcomes of consecutive classes to all their cases.
    fn add(&mut self, seed: u64, first: usize, outcomes: &[Outcome]) {
        self.runs += outcomes.len() as u64;
        for (class, outcome) in self.classes.iter().skip(first).zip(outcomes) {
            for (index, nodes) in &class.cases {
                let mut outcome = outcome.clone();
                for master in outcome.causes.iter_mut().filter_map(Cause::master_mut) {
                    *master = class.counterpart(*master, nodes);
                }
                self.tallies[*index].add(seed, outcome);
            }
        }
        if self.cluster.client.is_some()
            && self.has_all_runs()
            && matches!(self.fix, FixState::Wanted)
        {
            let cases = self
                .classes
                .iter()
                .map(|it| (&self.cases[it.first()], it.cases.len(), &self.tallies[it.first()]));
            self.advice =
                Advice::new(cases, self.seeds.clone(), self.thresholds.max_downtime).map(Box::new);
        }
    }

    fn fix_job(&self) -> Job {
        let worst = self.tallies.iter().filter_map(Tally::worst);
        // Always the same seed, so that CI jobs with different seeds propose the same fix.
        self.job(0, 0, Work::Fix(worst.flat_map(|(_, run)| run.causes.clone()).collect()))
    }
}

impl Analysis for Report {
    fn next_job(&mut self) -> Option<Job> {
        if let Some(advice) = self.advice.as_mut().filter(|it| !it.is_done()) {
            return advice.next_job(&self.cluster);
        }
        let is_complete = self.has_all_runs();
        match &mut self.fix {
            _ if self.error.is_some() => None,
            FixState::Found(fix) => fix.next_job(),
            FixState::Wanted if is_complete => self.has_fatal_case().then(|| {
                self.fix = FixState::Planning;
                self.fix_job()
            }),
            _ => self.next_cases(),
        }
    }

    fn accept(&mut self, output: Output) {
        if let Some(advice) = self.advice.as_mut().filter(|it| !it.is_done()) {
            return advice.accept(&self.cluster, output);
        }

        if let FixState::Found(fix) = &mut self.fix {
            if let Err(error) = fix.accept(output) {
                self.fix = FixState::NotFound(Some(error));
            }
            return;
        }
        match (output.result, &self.fix) {
            (_, FixState::NotFound(_)) => {}
            (Ok(JobResult::Outcomes(outcomes)), _) => {
                self.add(output.seed, output.index, &outcomes)
            }
            (Ok(JobResult::Changed(Some(changed))), _) => {
                self.fix = FixState::verifying(self, *changed)
            }
            (Ok(_), _) => self.fix = FixState::NotFound(None),
            (Err(error), FixState::Planning) => self.fix = FixState::NotFound(Some(error)),
            (Err(error), _) => self.error = Some(error),
        }
    }

    fn is_done(&self) -> bool {
        match &self.fix {
            _ if self.error.is_some() => true,
            _ if self.advice.as_ref().is_some_and(|it| !it.is_done()) => false,
            FixState::Off | FixState::NotFound(_) => self.has_all_runs(),
            FixState::Wanted => self.has_all_runs() && !self.has_fatal_case(),
            FixState::Planning => false,
            FixState::Found(fix) => fix.is_done(),
        }
    }

    fn error(&self) -> Option<&Error> {
        self.error.as_ref()
    }

    fn progress(&self) -> (u64, u64) {
        let (done, planned) = self.fix.found().map_or((0, 0), |fix| fix.progress());
        let advice = self.advice.as_ref().map_or((0, 0), |it| it.progress());
        (self.runs + advice.0 + done, self.planned_runs() + advice.1 + planned)
    }

    fn estimate(&self) -> Duration {
        // Starting a copy takes about as long as two runs.
        total_time(
            &self.cluster,
            self.planned_runs() + 2 * self.seeds.end.saturating_sub(self.seeds.start),
        )
    }
}
