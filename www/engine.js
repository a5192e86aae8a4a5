// Runs the engine's program: as a worker, or within the page where a browser has none for us.

import { Program, laterParts } from '../pkg/engine.js';
import { createPool } from './pool.js';

/** The engine looks up from its own work only now and then: so many hand-ins lie ready for each grader. */
const AHEAD = 5;

/**
 * Starts a grader or a worker of the pool. It gets its files through this engine.
 * @param {Program} program
 */
function startWorker({ module, files, names, load }) {
  const worker = new Worker(import.meta.url, { type: 'module' });
  worker.addEventListener('message', async ({ data: { needs } }) => {
    if (!needs) return;
    await load(needs);
    worker.postMessage({ files });
  });
  worker.postMessage({ module, files, names });
  return worker;
}

/**
 * The other cores grade hand-ins, too. What this returns gives them what the engine lends; they last while there is
 * any. One that fails is not missed: the engine grades whatever does not come back (crates/app/src/classroom/grading_job.rs).
 */
function graders(program, hear) {
  const most = globalThis.document || !globalThis.Worker ? 0 : Math.min(3, (navigator.hardwareConcurrency ?? 1) - 1);
  const all = Array.from({ length: most }, () => ({ worker: null, owes: 0 }));
  function start(grader) {
    const worker = startWorker(program);
    worker.onerror = (error) => error.preventDefault();
    worker.onmessage = ({ data: { graded } }) => {
      if (!graded) return;
      grader.owes -= 1;
      hear({ graded });
    };
    return worker;
  }
  return async () => {
    for (const grader of all) {
      for (let lent; grader.owes < AHEAD && (lent = await program.call('lend')); grader.owes += 1) {
        (grader.worker ??= start(grader)).postMessage({ lent });
      }
      if (grader.owes) continue;
      grader.worker?.terminate();
      grader.worker = null;
    }
  };
}

/** What this returns gives the jobs of the topic "What if" to a pool. Without one the engine runs them itself. */
function simulators(program, hear) {
  let usable = !globalThis.document && Boolean(globalThis.Worker);
  let feed;
  const onFailure = () => {
    usable = false;
    hear({});
  };
  const options = { startWorker: () => startWorker(program), nextJob: () => program.call('lend_job'), onFailure };
  return async () => {
    if (!await program.call('set_pool', Uint8Array.of(usable)) || !usable) return;
    feed ??= createPool({ ...options, onOutput: (output) => hear({ output }) });
    await feed();
  };
}

/**
 * The returned function tells the engine whether its later parts have arrived, and requests them when remedies begin to
 * wait for them. The engine goes on meanwhile, so the controls keep working.
 * @param {Program} program
 */
function reportParts(program) {
  const parts = laterParts(program.module);
  let [isPartial, wasWaiting] = [parts.length > 0, false];
  return async () => {
    if (!isPartial) return;
    isPartial = parts.some((name) => !(name in program.files));
    const isWaiting = Boolean(await program.call('set_partial', Uint8Array.of(Number(isPartial))));
    if (isWaiting && !wasWaiting) parts.forEach(program.load);
    wasWaiting = isWaiting;
  };
}

/**
 * The texts and later parts that an engine has.
 * @param {(name: string) => void} request Called whenever a wait for a file begins.
 */
function createFileStore(request) {
  const [files, waits, resolvers] = [{}, {}, {}];
  function load(name) {
    if (name in files) return undefined;
    waits[name] ??= new Promise((resolve) => { resolvers[name] = resolve; });
    request(name);
    return waits[name];
  }
  function add(arrived = {}) {
    Object.assign(files, arrived);
    for (const name of Object.keys(arrived)) resolvers[name]?.();
  }
  return { files, load, add };
}

/**
 * An engine: what this returns hears `{ module, files, names }` first, then `{ said }` and `{ files }`; `tell` gets `{ answer }` for
 * each that was said, in order, or `{ stopped }` once. After `{ needs }` it waits for that file, which is one of `names`, or for `{ cancel }`.
 * As a grader it answers `{ lent }` with `{ graded }`, and in the pool `{ job }` with `{ output }`.
 */
export function open(tell) {
  const { files, load, add } = createFileStore((needs) => tell({ needs }));
  let program;
  let lend;
  let simulate;
  let syncParts;
  let turn = Promise.resolve();
  async function hear(message) {
    if (message.module) {
      program = new Program({ module: message.module, names: message.names, files, load });
      lend = graders(program, inTurn);
      simulate = simulators(program, inTurn);
      syncParts = reportParts(program);
      await syncParts();
    }
    if (!program) return;
    if (message.said) tell({ answer: await program.call('hear', message.said) });
    if (message.lent) tell({ graded: await program.call('grade', message.lent) });
    if (message.graded) await program.call('take_back', message.graded);
    if (message.job) tell({ output: await program.call('run_job', message.job) });
    if (message.output) await program.call('accept_output', message.output);
    await syncParts();
    await lend();
    await simulate();
  }
  function stop(error) {
    program = undefined; // Its state may be half changed.
    tell({ stopped: `${error}\n${error?.stack ?? ''}` });
  }
  function inTurn(message) {
    // Files skip the queue, whose first message may be waiting for one.
    add(message.files);
    if (message.cancel) program?.cancel();
    turn = turn.then(() => hear(message)).catch(stop);
  }
  return inTurn;
}

if (!globalThis.document) {
  const hear = open((message) => postMessage(message, message.answer ? [message.answer.buffer] : []));
  onmessage = ({ data }) => hear(data);
  postMessage({});
}
