// Replays the transcripts in the published engine of dist/, where they must give the same output as natively in crates/conformance.
//
// Most end with `hash`, which detects differences in state that the output does not show.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { Program } from '../../crates/worker/glue.js';

const [dist, testdata] = ['../../dist/', '../testdata/'].map((path) => new URL(path, import.meta.url));

/** The engine's parts and texts, by name. */
const files = {};
for (const path of readdirSync(dist, { recursive: true })) {
  const [, part, text] = /^pkg.engine_(\w+)\.\w+\.wasm$|^www.texts.([\w-]+)\.\w+\.txt$/.exec(path) ?? [];
  if (part) files[part] = await WebAssembly.compile(readFileSync(new URL(path, dist)));
  if (text) files[text] = readFileSync(new URL(path, dist), 'utf8');
}

const program = new Program({ module: files.bg, files });
const transcripts = readdirSync(testdata, { recursive: true }).filter((path) => path.endsWith('.txt'))
  .map((path) => [path, readFileSync(new URL(path, testdata), 'utf8')]).filter(([, text]) => /^----$/m.test(text));
assert(transcripts.length > 10, 'the transcripts are there');

const lines = (text) => text.trimEnd().split(/\r?\n/);
let failed = 0;
for (const [path, recorded] of transcripts) {
  const [old, now] = [recorded, Buffer.from(await program.call('play_transcript', Buffer.from(recorded))).toString()].map(lines);
  const nth = [...old, undefined].findIndex((line, index) => line !== now[index]);
  if (nth < 0) continue;
  failed += 1;
  console.log(`${path}:${nth + 1}:\n- ${old[nth] ?? ''}\n+ ${now[nth] ?? ''}`);
}
console.log(`# ${Number(failed === 0)} passed, ${failed} failed`);
process.exitCode = Math.min(failed, 1);
