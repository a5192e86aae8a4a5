// Runs the engine's program: as a worker, or within the page where a browser has none for us.

import * as program from '../pkg/engine.js';
import { texts } from './host.js';

/** The engine looks up from its own work only now and then: so many hand-ins lie ready for each grader. */
const AHEAD = 5;

/**
 * The other cores grade hand-ins, too. What this returns gives them what the engine lends; they last while there is
 * any. One that fails is not missed: the engine grades whatever does not come back (src/app/classroom/grading_job.rs).
 */
function graders(module, hear) {
  const most = globalThis.document || !globalThis.Worker ? 0 : Math.min(3, (navigator.hardwareConcurrency ?? 1) - 1);
  const all = Array.from({ length: most }, () => ({ worker: null, owes: 0 }));
  function start(grader) {
    const worker = new Worker(import.meta.url, { type: 'module' });
    worker.onerror = (error) => error.preventDefault();
    worker.onmessage = ({ data: { graded } }) => {
      if (!graded) return;
      grader.owes -= 1;
      hear({ graded });
    };
    worker.postMessage({ module, texts, whole: true });
    return worker;
  }
  return () => all.forEach((grader) => {
    for (let lent; grader.owes < AHEAD && (lent = program.lend()); grader.owes += 1) {
      (grader.worker ??= start(grader)).postMessage({ lent });
    }
    if (grader.owes) return;
    grader.worker?.terminate();
    grader.worker = null;
  });
}

/** What this returns gives the jobs of the topic "What if" to a pool. Without one the engine runs them itself. */
function simulators(module, hear) {
  let usable = !globalThis.document && Boolean(globalThis.Worker);
  let pool;
  const onFailure = () => {
    usable = false;
    hear({});
  };
  const options = { script: import.meta.url, greeting: { module, texts, whole: true }, nextJob: program.lendJob, onFailure };
  return () => {
    if (!program.setPool(Uint8Array.of(usable)) || !usable) return;
    pool ??= import('./pool.js').then(({ createPool }) => createPool({ ...options, onOutput: (output) => hear({ output }) }));
    pool.then((feed) => feed(), onFailure);
  };
}

/**
 * An engine: what this returns hears `{ module, whole, onDemand }` first, then `{ said }` and `{ texts }`; `tell` gets `{ answer }` for
 * each that was said, in order, or `{ stopped }` once. As a grader it answers `{ lent }` with `{ graded }`,
 * and in the pool `{ job }` with `{ output }`.
 */
export function open(tell) {
  let runs = false;
  let lend;
  let simulate;
  let turn = Promise.resolve();
  async function hear(message) {
    Object.assign(texts, message.texts);
    if (message.module) {
      if (message.whole) await program.compileRest?.();
      await program.default(message.module);
      runs = true;
      lend = graders(message.module, inTurn);
      simulate = simulators(message.module, inTurn);
      if (!message.onDemand) program.fetchRest?.();
    }
    if (!runs) return;
    if (message.said) tell({ answer: program.hear(message.said) });
    if (message.lent) tell({ graded: program.grade(message.lent) });
    if (message.graded) program.takeBack(message.graded);
    if (message.job) tell({ output: program.runJob(message.job) });
    if (message.output) program.acceptOutput(message.output);
    lend();
    simulate();
  }
  function stop(error) {
    runs = false; // Its state may be half changed.
    tell({ stopped: `${error}\n${error?.stack ?? ''}` });
  }
  function inTurn(message) {
    turn = turn.then(() => hear(message)).catch(stop);
  }
  return inTurn;
}

if (!globalThis.document) {
  const hear = open((message) => postMessage(message, message.answer ? [message.answer.buffer] : []));
  onmessage = ({ data }) => hear(data);
  // Said before the worker stands still for a file, so that the page can tell why nothing happens.
  addEventListener('slotlab:late', () => postMessage({ late: true }));
  postMessage({});
}
