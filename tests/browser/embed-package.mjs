// The packed npm package: imported without a DOM, and bundled into a site.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { buildSync } from 'esbuild';
import { home } from './elsewhere.mjs';
import { test } from './harness.mjs';
import { html, serve } from './site.mjs';

// One worker packs it once.
test.describe.configure({ mode: 'default' });

let app;
const run = (program, ...args) => execFileSync(program, args, { cwd: app, encoding: 'utf8', stdio: 'pipe' }).trim();

test.beforeAll(() => {
  app = mkdtempSync(join(tmpdir(), 'slotlab-embed-'));
  mkdirSync(join(app, 'node_modules/slotlab-embed'), { recursive: true });
  const npm = process.platform === 'win32' ? ['cmd', '/c', 'npm'] : ['npm'];
  const tarball = run(...npm, 'pack', '--silent', fileURLToPath(new URL('../../embed/', import.meta.url)));
  run('tar', '-xzf', tarball, '--strip-components=1', '-C', 'node_modules/slotlab-embed');
});

test.afterAll(() => rmSync(app, { recursive: true }));

/** Opens a site whose classic script bundles the package, and exposes its exports as `sdk`. */
async function openBundled(open, body) {
  const contents = "import * as sdk from 'slotlab-embed'; import 'slotlab-embed/blocks'; globalThis.sdk = sdk;";
  const [bundle] = buildSync({ stdin: { contents, resolveDir: app }, bundle: true, write: false }).outputFiles;
  const files = { 'index.html': html(`${body}<script src="assets/app.js"></script>`), 'assets/app.js': bundle.text, 'other.html': html('') };
  return open({ path: await serve(files) });
}

test('the package imports under server rendering', () => {
  const script = `import { embed, setHome } from 'slotlab-embed'; import 'slotlab-embed/blocks';
    setHome('https://example.org/'); try { embed(null); } catch (error) { console.log(error.message); }`;
  expect(run(process.execPath, '--input-type=module', '-e', script)).toContain('needs a DOM');
  if (process.features.require_module) expect(run(process.execPath, '-p', "typeof require('slotlab-embed').embed")).toBe('function');
});

test('a bundle asks for home, and then its elements and code blocks work', async ({ open }) => {
  const page = await openBundled(open, '<slotlab-hash></slotlab-hash><pre class="redis-cluster">ping</pre>');
  await expect(page.evaluate(() => globalThis.sdk.embed(document.body))).rejects.toThrow('set `home`');
  await page.getByRole('alert').waitFor();
  await page.evaluate((url) => globalThis.sdk.setHome(url), home.href);
  await page.frameLocator('slotlab-hash iframe').locator('#widget').waitFor();
  await page.getByRole('button', { name: 'Run: ping' }).click();
  await page.locator('samp', { hasText: 'PONG' }).waitFor();
});

test('a request rejects if the frame never answers', async ({ open }) => {
  const page = await openBundled(open, '');
  const state = page.evaluate(() => globalThis.sdk.embed(document.body, { home: 'other.html', timeout: 0.05 }).state());
  await expect(state).rejects.toThrow(/did not answer.*other\.html/);
});
