//! The resilience report: every case with every seed, then a fix, which is verified by a second report.

use super::fix::Step;
use super::job::{Analysis, Job, Output, Product, Work, run_time, total_time};
use super::{Case, Cluster, Error, Fault, Tally, trial};
use crate::timeline::Recording;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

/// A job takes about this long, so that results arrive steadily and Cancel is prompt.
const JOB_TIME: Duration = Duration::from_millis(100);

/// How far the search for a fix is.
#[derive(Debug)]
pub(crate) enum FixState {
    /// None is looked for.
    Off,
    /// One is looked for if a case can stay down.
    Wanted,
    Planning,
    /// No change helps, or the planned one did not work.
    NotFound(Option<Error>),
    /// The steps, and the report on the cluster after them.
    Found(Vec<Step>, Box<Report>),
}

/// An [`Analysis`] that tries each single failure of a cluster.
///
/// Its cases are the loss and the isolation of each host, zone and node, and the loss of each
/// container that nodes share. Run it, then read [`Report::cases`] or [`Report::to_text`].
#[derive(Debug)]
pub struct Report {
    pub(crate) cluster: Arc<Cluster>,
    pub(crate) cases: Vec<Case>,
    pub(crate) tallies: Vec<Tally>,
    pub(crate) seeds: Range<u64>,
    pub(crate) fix: FixState,
    has_pairs: bool,
    has_isolation: bool,
    /// The seed and the first case of the next job.
    next: (u64, usize),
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
        cluster.check_timeout()?;
        let mut cases = Case::singles(&cluster);
        if pairs {
            cases.extend(Case::pairs(&cluster)?);
        }
        Ok(Report { has_pairs: pairs, ..Report::of_cases(cluster, seeds, cases) })
    }

    pub(super) fn of_cases(cluster: Cluster, seeds: Range<u64>, cases: Vec<Case>) -> Report {
        Report {
            cluster: Arc::new(cluster),
            tallies: vec![Tally::default(); cases.len()],
            cases,
            next: (seeds.start, 0),
            seeds,
            fix: FixState::Off,
            has_pairs: false,
            has_isolation: true,
            runs: 0,
            error: None,
        }
    }

    /// Also looks for a fix if the cluster stays down in any run. Call it before the first job.
    ///
    /// A fix is a list of layout changes, such as failovers or added replicas. It is checked by
    /// repeating the report on the changed cluster, and appears in the text and JSON output.
    #[must_use]
    pub fn with_fix(self) -> Report {
        Report { fix: FixState::Wanted, ..self }
    }

    /// Leaves out the [`Fault::Isolate`] cases. Call it before the first job.
    #[must_use]
    pub fn without_isolation(mut self) -> Report {
        self.cases.retain(|case| case.fault == Fault::Lose);
        self.tallies.truncate(self.cases.len());
        Report { has_isolation: false, ..self }
    }

    /// Each case with the summary of its runs so far, which is empty until the report is run.
    pub fn cases(&self) -> impl Iterator<Item = (&Case, &Tally)> {
        self.cases.iter().zip(&self.tallies)
    }

    /// Whether the cluster stayed down in any run so far.
    pub fn can_stay_down(&self) -> bool {
        self.tallies.iter().any(Tally::can_stay_down)
    }

    /// A replayable recording of a case's worst run: one that stays down, or else the one with the
    /// longest downtime.
    ///
    /// `case` is an index into [`Report::cases`]. Returns `None` if there is no such case or it has
    /// no runs. The run is simulated again to record it.
    pub fn recording(&self, case: usize) -> Option<Recording> {
        let (seed, _) = self.tallies.get(case)?.worst()?;
        trial::record(&self.cluster, &self.cases[case], *seed).ok()
    }

    fn planned_runs(&self) -> u64 {
        self.cases.len() as u64 * self.seeds.end.saturating_sub(self.seeds.start)
    }

    /// Whether every case has all its runs. A fix may still be on its way.
    pub(crate) fn has_all_runs(&self) -> bool {
        self.runs == self.planned_runs()
    }

    fn job(&self, seed: u64, index: usize, work: Work) -> Job {
        Job { cluster: self.cluster.clone(), seed, index, work }
    }

    fn next_cases(&mut self) -> Option<Job> {
        let (seed, first) =
            Some(self.next).filter(|(seed, _)| *seed < self.seeds.end && !self.cases.is_empty())?;
        let count =
            (JOB_TIME.as_micros() / run_time(&self.cluster).as_micros().max(1)).max(1) as usize;
        let end = self.cases.len().min(first + count);
        self.next = if end == self.cases.len() { (seed + 1, 0) } else { (seed, end) };
        Some(self.job(seed, first, Work::Cases(self.cases[first..end].to_vec())))
    }

    fn verify(&self, steps: Vec<Step>, fixed: Cluster) -> FixState {
        match Report::new(fixed, self.seeds.clone(), self.has_pairs) {
            Ok(report) if self.has_isolation => FixState::Found(steps, Box::new(report)),
            Ok(report) => FixState::Found(steps, Box::new(report.without_isolation())),
            Err(error) => FixState::NotFound(Some(error)),
        }
    }
}

impl Analysis for Report {
    fn next_job(&mut self) -> Option<Job> {
        let is_complete = self.has_all_runs();
        match &mut self.fix {
            _ if self.error.is_some() => None,
            FixState::Found(_, report) => report.next_job(),
            FixState::Wanted if is_complete => self.can_stay_down().then(|| {
                self.fix = FixState::Planning;
                // Always the same seed, so that CI jobs with different seeds propose the same fix.
                self.job(0, 0, Work::Fix)
            }),
            _ => self.next_cases(),
        }
    }

    fn accept(&mut self, output: Output) {
        if let FixState::Found(_, report) = &mut self.fix {
            report.accept(output);
            if let Some(error) = report.error.take() {
                self.fix = FixState::NotFound(Some(error));
            }
            return;
        }
        match (output.result, &self.fix) {
            (_, FixState::NotFound(_)) => {}
            (Ok(Product::Outcomes(outcomes)), _) => {
                self.runs += outcomes.len() as u64;
                self.tallies
                    .iter_mut()
                    .skip(output.index)
                    .zip(outcomes)
                    .for_each(|(tally, it)| tally.add(output.seed, it));
            }
            (Ok(Product::Changed(Some(changed))), _) => {
                self.fix = self.verify(changed.steps, changed.cluster)
            }
            (Ok(_), _) => self.fix = FixState::NotFound(None),
            (Err(error), FixState::Planning) => self.fix = FixState::NotFound(Some(error)),
            (Err(error), _) => self.error = Some(error),
        }
    }

    fn is_done(&self) -> bool {
        match &self.fix {
            _ if self.error.is_some() => true,
            FixState::Off | FixState::NotFound(_) => self.has_all_runs(),
            FixState::Wanted => self.has_all_runs() && !self.can_stay_down(),
            FixState::Planning => false,
            FixState::Found(_, report) => report.is_done(),
        }
    }

    fn error(&self) -> Option<&Error> {
        self.error.as_ref()
    }

    fn progress(&self) -> (u64, u64) {
        let (done, planned) =
            if let FixState::Found(_, report) = &self.fix { report.progress() } else { (0, 0) };
        (self.runs + done, self.planned_runs() + planned)
    }

    fn estimate(&self) -> Duration {
        // Starting a copy takes about as long as two runs.
        total_time(
            &self.cluster,
            self.planned_runs() + 2 * self.seeds.end.saturating_sub(self.seeds.start),
        )
    }
}
