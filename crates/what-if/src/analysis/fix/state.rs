//! Verifies a fix by rehearsing its script, and then running the same report on the changed cluster.

use super::plan::Plan;
use super::{ChangedCluster, rejection, script_failure};
use crate::analysis::job::{Work, total_time};
use crate::analysis::{
    Analysis, Case, Cluster, Error, Job, Output, Rehearsal, Report, equivalence,
};
use std::time::Duration;

/// The maximum number of seeds for a rehearsal. It uses as many as fit into `USUAL_TIME`, and at least one.
const MAX_SEEDS: u128 = 3;
const USUAL_TIME: Duration = Duration::from_secs(2);
/// If one seed would take longer, the script is rehearsed only undisturbed.
const MAX_TIME: Duration = Duration::from_secs(15);
/// The approximate number of node state changes that one step causes.
const CHANGES_PER_STEP: usize = 5;

/// The progress of the search for a fix.
#[derive(Debug)]
pub enum FixState {
    /// No fix was requested.
    Off,
    /// A fix will be searched for if a case can stay down or lose data.
    Wanted,
    /// The changes to the cluster are still being planned.
    Planning,
    /// No change helps, or the planned one did not work.
    NotFound(Option<Error>),
    /// A plan was found. Its verification may still be running.
    Found(Box<Fix>),
}

#[derive(Debug)]
pub struct Fix {
    pub plan: Plan,
    pub(crate) rehearsal: Rehearsal,
    /// The report on the cluster after the script.
    pub(crate) report: Report,
    /// How many cases are fatal without the fix.
    fatal_before: usize,
}

impl FixState {
    pub(in crate::analysis) fn verifying(original: &Report, changed: ChangedCluster) -> FixState {
        match Fix::new(original, changed) {
            Ok(fix) => FixState::Found(Box::new(fix)),
            Err(error) => FixState::NotFound(Some(error)),
        }
    }

    pub(crate) fn found(&self) -> Option<&Fix> {
        if let FixState::Found(fix) = self { Some(fix) } else { None }
    }
}

impl Fix {
    fn new(
        original: &Report,
        ChangedCluster { cluster, plan, start }: ChangedCluster,
    ) -> Result<Fix, Error> {
        let time = time_per_seed(&cluster, &plan);
        let seeds = (USUAL_TIME.as_millis() / time.as_millis().max(1)).clamp(1, MAX_SEEDS);
        // The script is judged by what it does to the cluster.
        let before = Cluster { client: None, client_options: Vec::new(), ..start.0 };
        let rehearsal = Rehearsal::new(before, 0..seeds as u64, start.1)?;
        let rehearsal = if time <= MAX_TIME { rehearsal } else { rehearsal.without_failures() };
        let (report, fatal_before) = (original.repeat_on(cluster)?, fatal_cases(original));
        Ok(Fix { plan, rehearsal, report, fatal_before })
    }

    pub(in crate::analysis) fn next_job(&mut self) -> Option<Job> {
        if self.rehearsal.is_done() {
            return self.report.next_job();
        }
        let mut job = self.rehearsal.next_job()?;
        // The script exits when one of its waits times out, so there is no need to simulate a wait that long.
        if let Work::Rehearse { waits_long, .. } = &mut job.work {
            *waits_long = false;
        }
        Some(job)
    }

    /// Records the output of a job. An error is the reason why the fix is not offered.
    pub(in crate::analysis) fn accept(&mut self, output: Output) -> Result<(), Error> {
        let Fix { rehearsal, report, .. } = self;
        if rehearsal.is_done() {
            report.accept(output)
        } else {
            rehearsal.accept(output)
        }
        if let Some(error) = rehearsal.error().or(report.error()) {
            let names_a_line = matches!(error, Error::Script(_));
            return Err(if names_a_line { rejection("what-if-fix-failed") } else { error.clone() });
        }
        match &rehearsal.exit_error {
            _ if !rehearsal.is_done() => Ok(()),
            Some((_, error)) => Err(script_failure(&rehearsal.cluster, error)),
            None if rehearsal.fails_undisturbed() => Err(rejection("what-if-fix-unsafe")),
            None if report.is_done() && self.fatal_before <= fatal_cases(report) => {
                Err(rejection("what-if-fix-no-gain"))
            }
            None => Ok(()),
        }
    }

    pub(crate) fn is_done(&self) -> bool {
        self.rehearsal.is_done() && self.report.is_done()
    }

    pub(in crate::analysis) fn progress(&self) -> (u64, u64) {
        let (rehearsal_runs, report_runs) = (self.rehearsal.progress(), self.report.progress());
        (rehearsal_runs.0 + report_runs.0, rehearsal_runs.1 + report_runs.1)
    }
}

fn fatal_cases(report: &Report) -> usize {
    report.tallies.iter().filter(|tally| tally.is_fatal()).count()
}

/// Roughly how long a rehearsal with failures takes for one seed.
fn time_per_seed(cluster: &Cluster, plan: &Plan) -> Duration {
    let mut changed = Vec::from_iter(plan.pinned.iter().copied());
    let mut changes = 2 + 2 * changed.len();
    for step in &plan.steps {
        changed.extend(step.nodes().iter().copied().chain(step.master()));
        changes += if step.master().is_some() { CHANGES_PER_STEP } else { step.nodes().len() };
    }
    let cases = [Case::losses(cluster), Case::crashes(cluster, false)].concat();
    // Unlike a run of the report, each run has a client for every shard, and also simulates the rest of the script.
    let weight = cluster.masters().count().max(4);
    total_time(
        cluster,
        (weight * changes * equivalence::classes(cluster, &cases, &changed).len()) as u64,
    )
}

impl Report {
    /// The bash script of the fix, once it is verified. [`Report::to_text`] states its
    /// prerequisites and risks.
    pub fn fix_script(&self) -> Option<&str> {
        self.fix.found().filter(|fix| fix.is_done()).map(|fix| fix.plan.text.as_str())
    }

    /// The report on the cluster after the fix. It may still be running.
    pub fn fixed(&self) -> Option<&Report> {
        self.fix.found().map(|fix| &fix.report)
    }
}
