// The service worker: a second visit, releases, and links that are newer than the cached version.

import { readFileSync } from 'node:fs';
import { expect as strictExpect } from '@playwright/test';
import { cached } from './entrances.mjs';
import { patience, screenshot, test } from './harness.mjs';
import { button, say } from './learner.mjs';
import { release } from './next-release.mjs';
import { startServer, underTest } from './server.mjs';

test.use({ realTime: true });

const expect = strictExpect.configure({ timeout: patience });
const NETWORK_ERROR = /fetching the script|net::ERR_/;
let [first, second, third] = [];

test.beforeEach(async () => {
  test.skip(!await underTest('keeper.js'), 'the development page has no service worker');
  if (!first) [first, second, third] = await Promise.all(['release-1', 'release-2', 'release-3'].map((name) => release(name)));
});

/** A first visit, which ends with a stored key and an installed worker. */
async function visit(open, options, query = '') {
  const server = await startServer({ site: first.site, ...options });
  const page = await open({ path: server.address + query, installs: true, reducedMotion: 'reduce', expected: NETWORK_ERROR });
  await say(page, 'set mine intact', 'OK');
  await cached(page);
  return { server, page };
}

/** Both the HTML and the scripts. */
async function expectRunning(page, { version }) {
  await expect(page.locator('meta[name=slotlab-version]')).toHaveAttribute('content', version);
  await page.locator('#first').waitFor({ state: 'detached' });
  expect(await page.evaluate(() => globalThis.scriptVersion)).toBe(version);
}

async function expectKey(page) {
  // Another answer in between, because a reload restores the last one.
  await say(page, 'ping', 'PONG');
  await say(page, 'get mine', '"intact"');
}

/** Waits until the worker answers with this release, and has no successor. */
const installed = (page, { version }) => expect.poll(() => page.evaluate(async (wanted) => {
  const { installing, waiting, active } = await navigator.serviceWorker.ready;
  const isCached = (await caches.keys()).some((name) => name.endsWith(wanted));
  return isCached && !installing && !waiting && active.state === 'activated' && (await (await fetch('./')).text()).includes(wanted);
}, version)).toBe(true);

/** What a visit in any tab sets off. Returns the state in which the new worker ends. */
const update = (page) => page.evaluate(async () => {
  const worker = (await (await navigator.serviceWorker.ready).update()).installing;
  while (!['activated', 'redundant'].includes(worker.state)) await new Promise((resolve) => { worker.onstatechange = resolve; });
  return worker.state;
});

const hasFiles = (page, { names }) => page.evaluate(async (all) => (
  (await Promise.all(all.map((name) => fetch(name)))).every(({ ok }) => ok)
), names);

/** The paths that were sent with their content, except the worker's script. */
const downloaded = (server) => server.log.filter((it) => it.status === 200 && it.path !== 'keeper.js').map(({ path }) => path).sort();

test('one tab starts from the cache after a release, downloads only what changed, and has it after the next reload', async ({ open }) => {
  const { server, page } = await visit(open, {}, '?view=ring');
  expect(server.repeated()).toEqual([]);
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  Object.assign(server, { site: second.site, log: [] });
  const answer = server.fault(/./, 'hold');
  await page.reload();
  await expectRunning(page, first);
  answer();
  await installed(page, second);
  expect(downloaded(server)).toEqual(['index.html', ...second.names.filter((name) => !first.names.includes(name))].sort());
  server.offline = true;
  await page.reload();
  await expectRunning(page, second);
  await expectKey(page);
});

test('a half-deployed release is not installed, and the next attempt continues where it failed', async ({ open }) => {
  const { server, page } = await visit(open, { cacheControl: 'no-store' });
  expect(server.repeated().filter((path) => /\.(wasm|txt)$/.test(path))).toEqual([]);
  Object.assign(server, { cacheControl: 'max-age=600', log: [] });
  const script = /www\/wire\./;
  const oldPage = (path) => (path === 'index.html' ? first : second).site(path);
  const halfUploaded = (path) => (script.test(path) ? second.site(path).slice(0, 100) : second.site(path));
  for (const site of [oldPage, halfUploaded]) {
    server.site = site;
    expect(await update(page), site.name).toBe('redundant');
  }
  server.site = second.site;
  for (const fault of ['missing', 'cut', 'fallback', 'wrong-type']) {
    const end = server.fault(script, fault);
    expect(await update(page), fault).toBe('redundant');
    end();
  }
  await installed(page, first);
  expect(await update(page)).toBe('activated');
  expect(server.requests(/\.wasm$/)).toHaveLength(1);
  await page.reload();
  await expectRunning(page, second);
  await expectKey(page);
});

test('an exercise goes on through two releases, while another tab and an embed get the new one', async ({ open }) => {
  const { server, page } = await visit(open);
  await page.goto(`${server.address}?course=shop-servers.fill`);
  await page.locator('#add-keys').fill('cart:1..200');
  server.site = second.site;
  const end = server.fault(/keeper/, 'hold');
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  const other = await page.context().newPage();
  await other.goto(`${server.address}?embed&start=click`, { waitUntil: 'commit' });
  await expect(other.locator('meta[name=slotlab-version]')).toHaveAttribute('content', second.version);
  end();
  const deploy = async (next) => {
    server.site = next.site;
    await other.evaluate(async () => { await (await navigator.serviceWorker.ready).update(); });
    await installed(other, next);
  };
  await deploy(second);
  await deploy(third);

  expect(await hasFiles(page, first)).toBe(true);
  await page.locator('#add-keys + button').click();
  await page.locator('.is-solved').waitFor();
  await expectRunning(page, first);
  await page.goBack();
  await expectKey(page);
  await page.close();
  await other.goto(server.address);
  await expectRunning(other, third);
  await expectKey(other);
  // A rollback is a release too. No tab uses the first one any more.
  await deploy(second);
  const names = await other.evaluate(() => caches.keys());
  expect(names.map((name) => name.split(' ').pop())).toEqual([second.version, third.version]);
});

test('a cache that another application has deleted is filled again', async ({ open }) => {
  const { server, page } = await visit(open);
  const [cacheName] = await page.evaluate(() => caches.keys());
  await page.evaluate((name) => caches.delete(name), cacheName);
  await page.reload();
  await expect.poll(() => page.evaluate(async (options) => (await caches.match('./', options))?.ok, { cacheName })).toBe(true);
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  server.offline = true;
  expect(await hasFiles(page, first)).toBe(true);
  await expectKey(page);
});

test('the service worker of c3ae1202 is replaced while its tab stays open', async ({ open }) => {
  // The released script without its first line, `const FILES = [...]`.
  const script = readFileSync(new URL('./keeper-c3ae1202.js.txt', import.meta.url));
  const site = (path) => (path === 'keeper.js' ? `const FILES = ${JSON.stringify(first.names)};\n${script}` : first.site(path));
  const { server, page } = await visit(open, { site });
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  Object.assign(server, { site: second.site, log: [] });
  expect(await update(page)).toBe('activated');
  expect(downloaded(server).filter((path) => first.names.includes(path))).toEqual([]);
  server.offline = true;
  expect(await hasFiles(page, first)).toBe(true);
  await page.reload();
  await expectRunning(page, second);
  await expectKey(page);
});

test('a link to a newer lesson says why it cannot update, and opens after Retry', async ({ open }) => {
  const { server, page } = await visit(open);
  const [dialog, link] = [page.locator('#update'), `${server.address}?lesson=only-in-${second.version}`];
  Object.assign(server, { site: second.site, offline: true });
  await page.goto(link);
  await expect(dialog).toContainText('You are offline');
  await screenshot(page, 'update-offline');
  const end = server.fault(/www\/wire\./, 'missing');
  server.offline = false;
  await button(dialog, 'Retry').click();
  await expect(dialog).toContainText('could not be downloaded');
  end();
  await page.keyboard.press('Enter');
  await expectRunning(page, second);
  await page.locator('.has-step').waitFor();
  expect(page.url()).toContain(link);
  await page.goBack();
  await expectKey(page);
});

test('a link in a format that no release has reloads once, and not at all after Close', async ({ open }) => {
  const { server, page } = await visit(open);
  const dialog = page.locator('#update');
  let loads = 0;
  page.on('domcontentloaded', () => { loads += 1; });
  server.site = second.site;
  let end = server.fault(/www\/wire\./, 'hold');
  await page.evaluate(() => { location.hash = 'new-kind=1.abc'; });
  await expect(dialog).toContainText('Downloading the update');
  await button(dialog, 'Close').click();
  end();
  await installed(page, second);
  await expectKey(page);
  expect(loads).toBe(0);

  // A check that finds nothing is shown only if it is slow.
  end = server.fault(/keeper/, 'hold');
  await page.evaluate(() => { location.hash = 'run=9.abc'; });
  await expectRunning(page, second);
  await expect(dialog).toContainText('Checking');
  end();
  await expect(dialog).toContainText('no newer version');
  await page.keyboard.press('Escape');
  await page.getByText('This was made by a newer Slotlab').waitFor();
  await page.keyboard.press('Escape');
  expect(loads).toBe(1);
  await page.goBack();
  await page.goBack();
  await page.locator('.answer').waitFor();
  await expectKey(page);
});
