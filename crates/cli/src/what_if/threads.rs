//! Runs an analysis on all cores, and shows its progress on a terminal.

use crate::progress;
use rayon::iter::{ParallelBridge, ParallelIterator};
use rayon::{ThreadPool, ThreadPoolBuilder};
use slotlab::say::Lang;
use slotlab::what_if::{Analysis, Runner, estimate_text};
use std::num::NonZeroU8;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// A job that is expected to take longer says so first.
const LONG: Duration = Duration::from_secs(60);

/// Runs it to its end. An error is a sentence.
pub(super) fn run(
    analysis: &mut (impl Analysis + Send),
    threads: Option<NonZeroU8>,
) -> Result<(), String> {
    let pool =
        ThreadPoolBuilder::new().num_threads(threads.map_or(0, |count| count.get().into())).build();
    let pool = pool.map_err(|error| format!("--threads: {error}"))?;
    announce(analysis, &pool);
    let analysis = Mutex::new(analysis);
    let lock = || analysis.lock().unwrap_or_else(PoisonError::into_inner);
    // Each pass ends when the next job needs the outputs of all earlier ones, as the fix does.
    while !lock().is_done() {
        let jobs = std::iter::from_fn(|| lock().next_job()).par_bridge();
        pool.install(|| {
            jobs.for_each_init(Runner::default, |runner, job| {
                let output = runner.run(&job);
                let mut analysis = lock();
                analysis.accept(output);
                let (done, total) = analysis.progress();
                progress::show(Some((done as usize, total as usize)));
            });
        });
    }
    progress::show(None);
    Ok(())
}

fn announce(analysis: &impl Analysis, pool: &ThreadPool) {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let threads = pool.current_num_threads().min(cores);
    let time = analysis.estimate() / threads as u32;
    if LONG < time {
        let (runs, time) = (analysis.progress().1, estimate_text(Lang::En, time));
        eprintln!(
            "slotlab: estimate: {runs} runs take {time} on {threads} core(s); fewer --seeds take less"
        );
    }
}
