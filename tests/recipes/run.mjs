// `npm run recipes [NAME...]` tests docs/write/sites.md in the real generators.

import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { NO_BROWSER, findBrowser } from '../browser/programs.mjs';
import { folder, startServer } from '../browser/server.mjs';
import { generators } from './generators.mjs';

const { env } = process;
const names = process.argv.slice(2);
const unknown = names.find((name) => !Object.hasOwn(generators, name));
if (unknown || !findBrowser()) {
  console.error(unknown ? `There is no recipe "${unknown}". Choose from: ${Object.keys(generators).join(', ')}` : NO_BROWSER);
  process.exit(2);
}
if (!env.SLOTLAB_BIN) {
  execSync('cargo build --locked --package slotlab-cli --bin slotlab', { stdio: 'inherit' });
  const metadata = JSON.parse(execSync('cargo metadata --no-deps --format-version=1'));
  env.SLOTLAB_BIN = resolve(metadata.target_directory, 'debug/slotlab');
}
if (!env.SLOTLAB_URL) {
  execSync('cargo xtask build', { stdio: 'inherit' });
  env.SLOTLAB_URL = (await startServer({ site: folder('dist') })).address;
}
const options = ['--config', 'tests/recipes', '--grep', `(${names.join('|')}): `];
const [status] = await once(spawn('npx', ['playwright', 'test', ...options], { stdio: 'inherit' }), 'exit');
process.exit(status ?? 1);
