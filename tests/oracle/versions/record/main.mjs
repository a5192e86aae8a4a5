// Records a version's behaviour from its real programs: see ../README.md.

import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';

const [version, bin, family, ...wanted] = process.argv.slice(2);
const root = path.dirname(path.dirname(process.argv[1]));
const product = version.split('-')[0];
const programs = { server: path.join(bin, `${product}-server`), cli: path.join(bin, `${product}-cli`) };
const TIMING_RUNS = 12;

const read = (...parts) => fs.readFileSync(path.join(root, ...parts));
const stems = (folder) => fs.readdirSync(path.join(root, folder)).map((file) => file.split('.')[0]);
const failures = () => read('timing.txt').toString().split('\n').filter((line) => /^v/.test(line));
const families = {
  commands: {
    names: () => stems('../commands').filter((name) => /^\d/.test(name)),
    input: (name) => JSON.parse(gunzipSync(read('../commands', `${name}.json.gz`))),
  },
  scenes: { names: () => stems('scenes'), input: (name) => read('scenes', `${name}.txt`).toString() },
  timing: {
    names: () => failures().map((line) => line.split(' ')[0]),
    input: (name) => failures().find((line) => line.startsWith(name)),
  },
};

/** Records one input in a network namespace of its own, so that all have the same ports and only loopback. */
async function isolated(name) {
  const script = 'ip link set lo up && SLOTLAB_ISOLATED=1 exec "$@"';
  const argv = ['-rn', 'sh', '-c', script, 'sh', ...process.argv.slice(0, 5), name];
  return JSON.parse((await promisify(execFile)('unshare', argv, { maxBuffer: 1 << 26 })).stdout);
}

async function inParallel(names, workers) {
  const results = [];
  const queue = [...names.entries()];
  await Promise.all(Array.from({ length: workers }, async () => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      results[next[0]] = await isolated(next[1]).catch((error) => {
        console.error(`${version} ${next[1]}: ${error.stderr?.match(/Error.*/)?.[0] ?? error}`);
        process.exitCode = 1;
      });
    }
  }));
  return results;
}

function write(name, recording) {
  const folder = path.join(root, version, family);
  fs.mkdirSync(folder, { recursive: true });
  const json = JSON.stringify(recording);
  if (family === 'timing') fs.writeFileSync(path.join(folder, `${name}.json`), `${json}\n`);
  else fs.writeFileSync(path.join(folder, `${name}.json.gz`), gzipSync(json));
}

if (process.env.SLOTLAB_ISOLATED) {
  const { record } = await import(`./${family}.mjs`);
  const recording = await record(families[family].input(wanted[0]), programs, version);
  process.stdout.write(JSON.stringify(recording), () => process.exit());
} else {
  const names = wanted.length ? wanted : families[family].names();
  if (family === 'timing') {
    for (const name of names) write(name, await inParallel(Array(TIMING_RUNS).fill(name), 6));
  } else {
    (await inParallel(names, 8)).forEach((recording, nth) => recording && write(names[nth], recording));
  }
}
