//! The queue of hand-ins that wait to be graded, on this thread or by workers.
//!
//! Invariant: nothing waits for another worker. When no job is left to hand out, unfinished ones are replayed here too.

use crate::classroom::grading::Grading;
use crate::classroom::grading_job::{EVENTS_PER_PIECE, GradingJob, GradingResult, InputHash};
use crate::formats::hand_in::HandInError;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::storage::checksum;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The number of hand-ins that this thread can grade in the time that another worker takes to start.
const MAX_JOBS_WITHOUT_WORKER: usize = 6;

/// Identifies a hand-in together with the version of the exercise that grades it.
pub(super) fn job_key(entry: u64, exercise: &str) -> u64 {
    entry ^ checksum(exercise)
}

#[derive(Debug, Default)]
pub(super) struct GradingQueue {
    /// Jobs without a result: their key, and the index of their entry.
    open: BTreeMap<u64, usize>,
    /// The keys of the jobs that have not been started.
    waiting: VecDeque<u64>,
    /// The job that is being replayed on this thread.
    playing: Option<(u64, InputHash, Result<Box<Grading>, HandInError>)>,
    /// The number of jobs finished since the queue was last empty.
    done: usize,
}

impl GradingQueue {
    /// Replaces the queue's jobs. Those that are still wanted and already running continue.
    pub(super) fn replace(&mut self, jobs: &[(u64, usize)]) {
        let waiting: BTreeSet<u64> = self.waiting.iter().copied().gather();
        let is_begun = |key: &u64| self.open.contains_key(key) && !waiting.contains(key);
        self.waiting = jobs.iter().map(|(key, _)| *key).filter(|key| !is_begun(key)).collect();
        if self.open.is_empty() {
            self.done = 0;
        }
        self.open = jobs.iter().copied().gather();
        self.playing.take_if(|(key, ..)| !self.open.contains_key(key));
    }
    pub(super) fn progress(&self) -> Option<(usize, usize)> {
        (!self.open.is_empty()).then(|| (self.done, self.done + self.open.len()))
    }
    pub(super) fn has_many_waiting(&self) -> bool {
        MAX_JOBS_WITHOUT_WORKER < self.waiting.len()
    }
    pub(super) fn next_waiting(&mut self) -> Option<u64> {
        std::iter::from_fn(|| self.waiting.pop_front()).find(|key| self.open.contains_key(key))
    }
    pub(super) fn first_open(&self) -> Option<u64> {
        self.open.keys().next().copied()
    }
    pub(super) fn index(&self, key: u64) -> Option<usize> {
        self.open.get(&key).copied()
    }
    /// Marks a job as finished. Returns the index of its entry, unless the job is no longer wanted.
    pub(super) fn finish(&mut self, key: u64) -> Option<usize> {
        self.playing.take_if(|(playing_key, ..)| *playing_key == key);
        self.open.remove(&key).inspect(|_| self.done += 1)
    }

    pub(super) fn is_playing(&self) -> bool {
        self.playing.is_some()
    }
    pub(super) fn start(&mut self, job: GradingJob) {
        self.playing = Some((job.number, job.input_hash, job.begin().map(Box::new)));
    }
    /// Replays a piece of this thread's job. Returns its result once it is complete.
    pub(super) fn play(&mut self) -> Option<GradingResult> {
        let (number, input_hash, grading) = self.playing.as_mut()?;
        let result = match grading {
            Ok(grading) => grading.advance(EVENTS_PER_PIECE)?,
            Err(error) => Err(error.clone()),
        };
        let details = grading.as_mut().map(|it| it.take_details()).unwrap_or_default();
        Some(GradingResult { number: *number, input_hash: *input_hash, result, details })
    }
}
