//! Searches for a schedule of faults that reaches a goal, such as a lost write. The result is the hit with the lowest
//! seed, whichever job finishes first.

pub(crate) mod goal;
pub(crate) mod run;
pub(crate) mod schedule;

use super::job::{Analysis, Job, JobResult, Output, Work, total_time};
use super::{Cluster, Error, gaps};
use goal::Goal;
use run::{Hit, RUNS_PER_SEED};
use schedule::{Schedule, SearchFault};
use slotlab_engine::timeline::Recording;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

/// An [`Analysis`] that searches for a sequence of faults that reaches a goal, such as a lost
/// write.
///
/// It tries ten random sequences per seed. It takes the first match of the lowest seed and shrinks
/// it to a simpler sequence that still reaches the goal.
#[derive(Debug)]
pub struct Search {
    /// The cluster that each run starts from a copy of.
    pub cluster: Arc<Cluster>,
    /// The condition that a sequence of faults must bring about.
    pub goal: Goal,
    pub(crate) kinds: Vec<SearchFault>,
    pub(crate) seeds: Range<u64>,
    /// The hit after shrinking.
    pub(crate) hit: Option<Hit>,
    next_seed: u64,
    running: BTreeSet<u64>,
    /// The earliest hit so far: its seed, its number in that seed, and its schedule.
    first_hit: Option<(u64, u64, Schedule)>,
    is_shrinking: bool,
    error: Option<Error>,
}

impl Search {
    /// Prepares a search. `goal` is one of:
    ///
    /// - `lost-write`: an acknowledged write is missing after the cluster has recovered.
    /// - `two-masters`: two running nodes both consider themselves the master of one slot.
    /// - `duplicate-write`: the chosen client library resends a write that was applied already.
    /// - A lesson check that is to become true; `docs/reference/checks.md` in the repository has the syntax.
    ///
    /// `faults` lists one or more of `kill`, `restart`, `pause`, `partition`, `failover` and
    /// `disconnect`, separated by commas.
    ///
    /// # Errors
    /// If `goal` or `faults` is invalid, or the node timeout is not between 1 ms and 600 s.
    pub fn new(
        mut cluster: Cluster,
        seeds: Range<u64>,
        goal: &str,
        faults: &str,
    ) -> Result<Search, Error> {
        cluster.prepare()?;
        let kinds = SearchFault::parse(faults)?;
        if kinds.contains(&SearchFault::Restart) {
            for member in &cluster.members {
                gaps::check(&cluster.spec, member.ix, gaps::AT_RESTART)?;
            }
        }
        Ok(Search {
            cluster: Arc::new(cluster),
            goal: Goal::parse(goal)?,
            kinds,
            next_seed: seeds.start,
            seeds,
            hit: None,
            running: BTreeSet::new(),
            first_hit: None,
            is_shrinking: false,
            error: None,
        })
    }

    /// The faults that suit a goal, in the form that [`Search::new`] takes.
    pub fn default_faults(goal: &str) -> &'static str {
        // A forced failover is an operator's choice, and would often be the first hit.
        match goal.trim() {
            Goal::DUPLICATE_WRITE => "kill,restart,pause,partition,disconnect",
            _ => "kill,restart,pause,partition",
        }
    }

    /// Whether a sequence that reaches the goal has been found and shrunk. Finding none does not
    /// prove that none exists.
    pub fn has_hit(&self) -> bool {
        self.hit.is_some()
    }

    /// A replayable recording of the run that reaches the goal, or `None` if none was found.
    pub fn recording(&self) -> Option<Recording> {
        Some(run::record(&self.cluster, self.seed()?, &self.goal, &self.hit.as_ref()?.schedule))
    }

    /// The seed of the hit.
    pub(crate) fn seed(&self) -> Option<u64> {
        self.first_hit.as_ref().map(|(seed, ..)| *seed)
    }

    /// All seeds below this one are done.
    fn done_until(&self) -> u64 {
        self.running.first().copied().unwrap_or(self.next_seed)
    }
}

impl Analysis for Search {
    fn next_job(&mut self) -> Option<Job> {
        let (seed, work) = match &self.first_hit {
            _ if self.error.is_some() || self.is_shrinking => return None,
            Some((seed, _, schedule)) if *seed < self.done_until() => {
                self.is_shrinking = true;
                (*seed, Work::Shrink(self.goal.clone(), schedule.clone()))
            }
            None if self.next_seed < self.seeds.end => {
                self.running.insert(self.next_seed);
                self.next_seed += 1;
                (self.next_seed - 1, Work::Search(self.goal.clone(), self.kinds.clone()))
            }
            _ => return None,
        };
        Some(Job { cluster: self.cluster.clone(), seed, index: 0, work })
    }

    fn accept(&mut self, Output { seed, result, .. }: Output) {
        self.running.remove(&seed);
        let is_earlier = self.seed().is_none_or(|first| seed < first);
        match result {
            Ok(JobResult::Found(Some((nth, schedule)))) if is_earlier => {
                self.first_hit = Some((seed, nth, schedule))
            }
            Ok(JobResult::Shrunk(hit)) => self.hit = Some(hit),
            Err(error) if is_earlier => self.error = Some(error),
            _ => {}
        }
    }

    fn is_done(&self) -> bool {
        self.error.is_some()
            || self.hit.is_some()
            || self.first_hit.is_none() && self.seeds.end <= self.done_until()
    }

    fn error(&self) -> Option<&Error> {
        self.error.as_ref()
    }

    fn progress(&self) -> (u64, u64) {
        let runs = |seed: u64| seed.saturating_sub(self.seeds.start) * RUNS_PER_SEED;
        let until_hit =
            self.first_hit.as_ref().map_or(u64::MAX, |(seed, nth, _)| runs(*seed) + nth + 1);
        (runs(self.done_until()).min(until_hit), runs(self.seeds.end))
    }

    fn estimate(&self) -> Duration {
        // A schedule lasts about four times as long as a single fault.
        total_time(&self.cluster, 4 * self.progress().1)
    }
}
