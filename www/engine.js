// Runs the engine's program: as a worker, or within the page where a browser has none for us.

import * as program from '../pkg/engine.js';
import { texts } from './host.js';

/**
 * An engine: what this returns hears `{ module, whole }` first, then `{ said }` and `{ texts }`; `tell` gets `{ answer }` for
 * each that was said, in order, or `{ stopped }` once.
 */
export function open(tell) {
  let engine;
  let turn = Promise.resolve();
  async function hear(message) {
    Object.assign(texts, message.texts);
    if (message.module) {
      if (message.whole) await program.compileRest?.();
      await program.default({ module_or_path: message.module });
      engine = new program.Engine();
      program.fetchRest?.();
    }
    if (message.said && engine) tell({ answer: engine.hear(message.said) });
  }
  function stop(error) {
    engine = null; // Its state may be half changed.
    tell({ stopped: `${error}\n${error?.stack ?? ''}` });
  }
  return (message) => { turn = turn.then(() => hear(message)).catch(stop); };
}

if (!globalThis.document) {
  const hear = open((message) => postMessage(message, message.answer ? [message.answer.buffer] : []));
  onmessage = ({ data }) => hear(data);
  postMessage({});
}
