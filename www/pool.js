// The workers that run the jobs of the topic "What if".

const MAX_WORKERS = 4;
/** A worker has its next job already, so that it does not wait for the engine. */
const JOBS_AHEAD = 2;
/** Workers without a job end after this many milliseconds. */
const IDLE_TIMEOUT = 20_000;

/**
 * @typedef {object} PoolOptions
 * @property {() => Worker} startWorker
 * @property {() => Promise<Uint8Array | undefined>} nextJob
 * @property {(output: Uint8Array) => void} onOutput
 * @property {() => void} onFailure Called once if a worker fails. The jobs that were handed out are then lost.
 */

/**
 * Returns the function that hands out the jobs which are waiting.
 * @param {PoolOptions} options
 * @returns {() => Promise<void>}
 */
export function createPool({ startWorker, nextJob, onOutput, onFailure }) {
  const size = Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1);
  /** @type {{ worker?: Worker, jobs: number }[]} */
  const slots = Array.from({ length: size }, () => ({ jobs: 0 }));
  let hasFailed = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let idleTimer;

  function stopAll() {
    for (const slot of slots) {
      slot.worker?.terminate();
      slot.worker = undefined;
    }
  }

  function fail() {
    if (hasFailed) return;
    hasFailed = true;
    stopAll();
    onFailure();
  }

  /** @param {{ jobs: number }} slot */
  function start(slot) {
    const worker = startWorker();
    worker.onerror = (error) => {
      error.preventDefault();
      fail();
    };
    worker.onmessage = ({ data: { output, stopped } }) => {
      if (stopped) fail();
      if (!output || hasFailed) return;
      slot.jobs -= 1;
      onOutput(output);
      if (slots.every(({ jobs }) => jobs === 0)) idleTimer = setTimeout(stopAll, IDLE_TIMEOUT);
    };
    return worker;
  }

  return async () => {
    while (!hasFailed) {
      const slot = slots.reduce((least, other) => (other.jobs < least.jobs ? other : least));
      const job = slot.jobs < JOBS_AHEAD && await nextJob();
      if (!job || hasFailed) return;
      clearTimeout(idleTimer);
      slot.jobs += 1;
      try {
        (slot.worker ??= start(slot)).postMessage({ job }, [job.buffer]);
      } catch {
        // A browser may refuse a worker inside a worker.
        fail();
      }
    }
  };
}
