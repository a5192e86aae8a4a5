//! Recommends options for a client library that recovers slowly or not at all. They are chosen on a few runs, then
//! confirmed with every seed.

pub(super) mod candidates;

use super::job::{Job, JobResult, Output, Work};
use super::{Case, Cluster, Tally};
use candidates::{needs_advice, problems};
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::primitives::Millis;
use std::ops::Range;
use std::sync::Arc;

#[derive(Debug)]
enum Stage {
    New,
    Choosing,
    /// The cases are run again on this cluster, whose client has the chosen options.
    Confirming(Arc<Cluster>),
    NotFound,
}

#[derive(Debug)]
pub struct Advice {
    stage: Stage,
    /// The cases that need advice, each with the number of cases that share its runs.
    cases: Vec<(Case, usize)>,
    before: Vec<Tally>,
    after: Vec<Tally>,
    seeds: Range<u64>,
    max_downtime: Option<Millis>,
    started_runs: u64,
    finished_runs: u64,
}

/// The recommended client options, and their measured effect.
pub struct ConfirmedAdvice<'a> {
    pub client: &'a ClientConfig,
    /// The number of cases that needed advice, and of those in which the client now always recovers.
    pub(crate) cases: usize,
    pub(crate) recovered: usize,
    /// The runs of the cases in which the client recovers.
    pub(crate) runs: Tally,
    /// The limit on downtime, if the client still exceeds it in those runs.
    pub(crate) exceeded_limit: Option<Millis>,
}

impl Advice {
    /// None if no case needs advice.
    pub(super) fn new<'a>(
        cases: impl Iterator<Item = (&'a Case, usize, &'a Tally)>,
        seeds: Range<u64>,
        max_downtime: Option<Millis>,
    ) -> Option<Advice> {
        let (cases, before): (Vec<_>, Vec<_>) = cases
            .filter(|(.., tally)| needs_advice(tally, max_downtime))
            .map(|(case, count, tally)| ((case.clone(), count), tally.clone()))
            .unzip();
        let (stage, after) = (Stage::New, vec![Tally::default(); cases.len()]);
        (!cases.is_empty()).then_some(Advice {
            stage,
            cases,
            before,
            after,
            seeds,
            max_downtime,
            started_runs: 0,
            finished_runs: 0,
        })
    }

    pub(super) fn next_job(&mut self, cluster: &Arc<Cluster>) -> Option<Job> {
        match &self.stage {
            Stage::New => {
                self.stage = Stage::Choosing;
                let work = Work::Advise(self.samples(), self.max_downtime);
                Some(Job { cluster: cluster.clone(), seed: self.seeds.start, index: 0, work })
            }
            Stage::Confirming(advised_cluster) if self.started_runs < self.progress().1 => {
                let (nth, count) = (self.started_runs, self.cases.len() as u64);
                let (seed, index) = (self.seeds.start + nth / count, (nth % count) as usize);
                self.started_runs += 1;
                let work = Work::Cases(vec![self.cases[index].0.clone()]);
                Some(Job { cluster: advised_cluster.clone(), seed, index, work })
            }
            Stage::Choosing | Stage::Confirming(_) | Stage::NotFound => None,
        }
    }

    /// The worst run of one case for each kind of fault and target.
    fn samples(&self) -> Vec<(u64, Case)> {
        let mut samples: Vec<(u64, Case)> = Vec::new();
        for ((case, _), tally) in self.cases.iter().zip(&self.before) {
            if samples.iter().all(|(_, it)| (it.fault, it.scope) != (case.fault, case.scope)) {
                samples.extend(tally.worst().map(|(seed, _)| (*seed, case.clone())));
            }
        }
        samples
    }

    pub(super) fn accept(&mut self, cluster: &Cluster, Output { seed, index, result }: Output) {
        self.finished_runs += u64::from(matches!(self.stage, Stage::Confirming(_)));
        match result {
            Ok(JobResult::Advised(client @ Some(_))) => {
                self.stage = Stage::Confirming(Arc::new(Cluster { client, ..cluster.clone() }));
            }
            Ok(JobResult::Outcomes(outcomes)) => {
                outcomes.into_iter().for_each(|outcome| _ = self.after[index].add(seed, outcome));
            }
            // Keep waiting for the other runs. The missing result will rule out the options.
            Err(_) if matches!(self.stage, Stage::Confirming(_)) => {}
            _ => self.stage = Stage::NotFound,
        }
    }

    pub(crate) fn is_done(&self) -> bool {
        let (done, planned) = self.progress();
        done == planned
    }

    /// The numbers of finished and of planned runs that confirm the options.
    pub(super) fn progress(&self) -> (u64, u64) {
        if matches!(self.stage, Stage::NotFound) {
            return (0, 0);
        }
        let planned = self.cases.len() as u64 * (self.seeds.end - self.seeds.start);
        (self.finished_runs, planned)
    }

    /// The options, if all their runs are done and they leave fewer problems.
    pub fn confirmed(&self) -> Option<ConfirmedAdvice<'_>> {
        let Stage::Confirming(cluster) = &self.stage else { return None };
        let is_complete = self.after.iter().map(Tally::runs).sum::<u64>() == self.progress().1;
        let helps =
            problems(&self.after, self.max_downtime) < problems(&self.before, self.max_downtime);
        let recovered =
            self.cases.iter().zip(&self.after).filter(|(_, it)| !it.has_unrecovered_client());
        let runs = Tally::sum(recovered.clone().map(|(_, tally)| tally));
        let [.., longest] = runs.client_downtime().unwrap_or_default();
        Some(ConfirmedAdvice {
            client: cluster.client.as_ref().filter(|_| is_complete && helps)?,
            cases: self.cases.iter().map(|(_, count)| count).sum(),
            recovered: recovered.map(|((_, count), _)| count).sum(),
            runs,
            exceeded_limit: self.max_downtime.filter(|limit| *limit < longest),
        })
    }
}
