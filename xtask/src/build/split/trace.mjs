// Prints, as JSON, the numbers of the engine's functions that the visits of each part call. The folder has the page and
// `traced.wasm`, an engine that notes its calls. Each visit is recorded once in a browser, and replayed here with several timings.

import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Program } from '../../../../crates/worker/glue.js';
import { browser } from '../visit.mjs';
import { FAST_MACHINE, SLOW_MACHINE, SLOW_READER, retime } from './timing.mjs';
import { BUDGET_DEVICE, DEVICES, EXACT_VISITS, LONG_VISITS, VISITS, record } from './visits.mjs';

const FLAG = 'called_';

const folder = process.argv[2];
const texts = join(folder, 'www/texts');
const module = await WebAssembly.compile(readFileSync(join(folder, 'traced.wasm')));
const files = Object.fromEntries(readdirSync(texts).map((name) => [basename(name, '.txt'), readFileSync(join(texts, name), 'utf8')]));

/**
 * The functions that a recording calls with this timing.
 * @param {Uint8Array[]} recording
 * @param {import('./timing.mjs').Timing} timing
 * @param {Iterable<Uint8Array>} requests By default, the recording with the frames of that timing.
 */
async function replay(recording, timing, requests = retime(recording, timing)) {
  let now = 0;
  const program = new Program({ module, files, clock: () => (now += timing.tick) });
  await program.call('set_partial', Uint8Array.of(1));
  for (const request of requests) {
    now += timing.frame;
    // As www/engine.js does.
    await program.call('hear', request);
    await program.call('set_partial', Uint8Array.of(1));
    await program.call('lend');
    await program.call('set_pool', Uint8Array.of(1));
    // The browser is recording the next visit.
    await setImmediate();
  }
  await program.call('set_partial', Uint8Array.of(0));
  await program.call('set_pool', Uint8Array.of(0));
  // A panic is reported without a download.
  await program.call('hear', Uint8Array.of(255)).catch(() => {});
  const flags = Object.entries(program.instance?.linked.first ?? {}).filter(([name, flag]) => name.startsWith(FLAG) && flag.value);
  return flags.map(([name]) => Number(name.slice(FLAG.length)));
}

const parts = Object.values(VISITS).map((visits) => ({ visits, replays: /** @type {Promise<number[]>[]} */ ([]) }));
const exact = EXACT_VISITS.map(async (visit) => {
  const [recording] = await record(visit, BUDGET_DEVICE);
  parts[0].replays.push(replay(recording, FAST_MACHINE, recording), replay(recording, SLOW_MACHINE));
});
await Promise.all(DEVICES.map(async (device) => {
  for (const { visits, replays } of parts) {
    for (const visit of visits) {
      const recordings = await record(visit, device);
      const timings = LONG_VISITS.includes(visit) && !device.hasTouch ? [SLOW_MACHINE] : [FAST_MACHINE, SLOW_MACHINE];
      replays.push(...recordings.flatMap((recording) => timings.map((timing) => replay(recording, timing))));
      // Once for each part, since it takes longest.
      if (visit === visits[0] && device === DEVICES[0]) replays.push(replay(recordings[0], SLOW_READER));
    }
  }
}));
await Promise.all(exact);
await browser.close();
const traces = await Promise.all(parts.map(({ replays }) => Promise.all(replays)));
console.log(JSON.stringify(traces.map((called) => [...new Set(called.flat())])));
