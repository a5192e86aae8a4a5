//! Runs an analysis on all cores, and shows its progress on a terminal.

use crate::{progress, terminal};
use rayon::iter::{ParallelBridge, ParallelIterator};
use rayon::{ThreadPool, ThreadPoolBuilder};
use slotlab_common::i18n::Lang;
use slotlab_what_if::analysis::output::estimate;
use slotlab_what_if::analysis::{Analysis, Runner};
use std::num::NonZeroU8;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// An analysis that is expected to take longer than this prints its estimate first.
const ESTIMATE_THRESHOLD: Duration = Duration::from_secs(60);

/// Builds a pool with this many threads, or one per core. An error is a sentence for the user.
pub(super) fn pool(threads: Option<NonZeroU8>) -> Result<ThreadPool, String> {
    let count = threads.map_or(0, |count| count.get().into());
    ThreadPoolBuilder::new()
        .num_threads(count)
        .build()
        .map_err(|error| format!("--threads: {error}"))
}

/// Runs an analysis until it is done or `keep_going` returns false.
pub(super) fn run_while<A: Analysis + Send>(
    pool: &ThreadPool,
    analysis: &mut A,
    keep_going: impl Fn(&A) -> bool + Sync,
) {
    let is_running = |analysis: &A| !analysis.is_done() && keep_going(analysis);
    let (done_before, _) = analysis.progress();
    let analysis = Mutex::new(analysis);
    let lock = || analysis.lock().unwrap_or_else(PoisonError::into_inner);
    // Each pass ends when the next job needs the outputs of all earlier ones, as the fix does.
    while is_running(&lock()) {
        let next = || Some(lock()).filter(|it| is_running(it))?.next_job();
        let jobs = std::iter::from_fn(next).par_bridge();
        pool.install(|| {
            jobs.for_each_init(Runner::default, |runner, job| {
                let output = runner.run(&job);
                let mut analysis = lock();
                analysis.accept(output);
                let (done, total) = analysis.progress();
                progress::show(Some(
                    [done, total].map(|it| it.saturating_sub(done_before) as usize).into(),
                ));
            });
        });
    }
    progress::show(None);
}

/// Prints the expected duration if it exceeds `ESTIMATE_THRESHOLD`.
pub(super) fn announce(analysis: &impl Analysis, pool: &ThreadPool) {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let threads = pool.current_num_threads().min(cores);
    let time = analysis.estimate() / threads as u32;
    if ESTIMATE_THRESHOLD < time {
        let (runs, time) = (analysis.progress().1, estimate(Lang::En, time));
        terminal::warn(&format!(
            "estimate: {runs} runs take {time} on {threads} core(s); fewer --seeds take less"
        ));
    }
}
