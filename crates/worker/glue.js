// The script of the engine's program; the build puts it beside that, as pkg/engine.js. Its other side is src/host.rs.

import { now, panicked, text } from '../www/host.js';

let wasm;
/** Bytes on their way into the program or out of it. */
let tray;

/** A view that ends when the memory grows. An address above 2 GB arrives as a negative number. */
const memory = (at, length) => new Uint8Array(wasm.memory.buffer, at >>> 0, length >>> 0);

function taken() {
  const bytes = tray;
  tray = undefined;
  return bytes;
}

const takenText = () => new TextDecoder().decode(taken());

const host = {
  waiting: () => tray.length,
  take: (into) => memory(into, tray.length).set(taken()),
  give: (from, length) => { tray = memory(from, length).slice(); },
  text: () => { tray = new TextEncoder().encode(text(takenText())); },
  decode_cp949: () => { tray = new TextEncoder().encode(new TextDecoder('euc-kr').decode(taken())); },
  panicked: () => panicked(takenText()),
  now,
};

/** Starts the compiled module, once, and gives its exports. */
export default async function start(module) {
  if (!wasm) {
    wasm = (await WebAssembly.instantiate(module, { host })).exports;
    wasm.main();
  }
  return wasm;
}

const call = (name) => (bytes) => {
  tray = bytes;
  wasm[name]();
  return taken();
};

// See src/calls.rs.
export const hear = call('hear');
export const lend = call('lend');
export const grade = call('grade');
export const takeBack = call('take_back');
export const setPool = call('set_pool');
export const lendJob = call('lend_job');
export const runJob = call('run_job');
export const acceptOutput = call('accept_output');
