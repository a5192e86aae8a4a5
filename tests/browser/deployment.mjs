// A deployment replaces the whole site. A page that was opened before it keeps working, or reloads by itself with its work.
//
// The second build is derived from the first by renaming every file. SLOTLAB_NEXT_BUILD names the folder of a real one instead.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { cached } from './entrances.mjs';
import { phone, test } from './harness.mjs';
import { say, teacherTab } from './learner.mjs';
import { release } from './next-release.mjs';
import { folder, startServer, underTest } from './server.mjs';
import { html, project, runBlock, serve } from './site.mjs';

test.use({ realTime: true });

const PUBLISHED = { tag: '@published' };
const NOT_FOUND = /Failed to load|request failed|MIME type|was preloaded/;
/** It needs the engine's last part, and its reply shows whether it has run twice. */
const RARE_COMMAND = 'zincrby board 4711 ada';

let nextSite;
test.beforeEach(async () => {
  const real = process.env.SLOTLAB_NEXT_BUILD;
  nextSite ??= real ? folder(real) : (await release('next', { renamesAll: true })).site;
});

async function deploy(server, page) {
  server.site = nextSite;
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
}

const versionIn = (page) => /slotlab-version" content="([^"]+)/.exec(page)[1];
const expectVersion = async (frame, site) => expect(frame.locator('meta[name=slotlab-version]')).toHaveAttribute('content', versionIn(await site('index.html')));
const runs = (frame) => frame.locator('body:not(:has(#first)) #app:not([data-awaits]) .stage').waitFor();

/** An article on another origin, with these elements and files. */
async function openArticle(open, body, files = {}) {
  const server = await startServer();
  const scripts = ['embed', 'blocks'].map((name) => `<script src="${server.address}${name}.js"></script>`).join('');
  const page = await open({ path: await serve({ 'index.html': html(scripts + body), ...files }), expected: NOT_FOUND });
  page.hasty = true;
  const run = (line, nth = 0) => page.locator('slotlab-lab').nth(nth).evaluate(async ({ lab }, it) => (await lab.run(it)).at(-1), line);
  return { server, page, run, frame: page.frameLocator('iframe').first() };
}

/** Asks for a file as Help does, for an embed that has the whole engine. */
const requestLedger = (frame) => frame.locator('body').evaluate(() => { window.slotlabLoader.text(window.slotlabLoader.files['www/texts/ledger.txt'].url); });

async function enter(frame, line) {
  await frame.locator('#cli').fill(line);
  await frame.locator('#cli').press('Enter');
}

test('a tab that has every file keeps its version, and can still read a workbook', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const page = await open({ path: server.address, installs: true });
  await cached(page);
  await deploy(server, page);
  await say(page, RARE_COMMAND, '"4711"');
  await teacherTab(page, 'grade');
  await page.locator('.collect input[type=file]').setInputFiles(fileURLToPath(new URL('../../crates/app/tests/page/rosters/korean.xlsx', import.meta.url)));
  await page.locator('#roster-title').click();
  await expect(page.getByRole('table', { name: 'Preview' })).toContainText('Four, Delta');
  await expectVersion(page, underTest);
});

test('a tab that lacks a file reloads with its keys, its waiting command and its typed text', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const end = server.fault(/engine_rest/, 'hold');
  const page = await open({ path: server.address, viewport: phone, locale: 'ko-KR', installs: true, expected: NOT_FOUND });
  await say(page, 'set mine precious', 'OK');
  page.hasty = true;
  await enter(page, RARE_COMMAND);
  await page.keyboard.type('get mi');
  await deploy(server, page);
  end();
  await expectVersion(page, nextSite);
  await expect(page.locator('#app')).toContainText('"4711"');
  await expect(page.locator('#cli')).toHaveValue('get mi');
  await say(page, 'get mine', '"precious"');
});

test('embeds that wait for a press start with one press', PUBLISHED, async ({ open }) => {
  const { server, page } = await openArticle(open, '<slotlab-lab lab="tutorial-6" height="300"></slotlab-lab>'.repeat(2));
  const frames = [0, 1].map((nth) => page.frameLocator('iframe').nth(nth));
  for (const frame of frames) await frame.locator('.unwanted .stage-svg').waitFor();
  await deploy(server, page);
  for (const frame of frames) {
    await frame.locator('.unwanted .btn').click();
    await runs(frame);
    await expectVersion(frame, nextSite);
  }
});

test('an embed keeps its name, makes the waiting press, and says that it was updated', PUBLISHED, async ({ open }) => {
  const { server, page, frame } = await openArticle(open, '<slotlab-lab lab="tutorial-6" start="now" height="600"></slotlab-lab>');
  await runs(frame);
  await frame.locator('.main-action').click();
  await frame.locator('.main-action.danger').waitFor();
  await enter(frame, 'mget a b');
  await frame.locator('.type .ib').click();
  const why = frame.getByRole('button', { name: /^Why\?.*CROSSSLOT/ });
  await why.waitFor();
  await runs(frame);
  await deploy(server, page);
  await why.click();
  await expectVersion(frame, nextSite);
  await expect(frame.locator('#download-status')).toContainText('was updated');
  await frame.locator('.explanation', { hasText: /hash tag/i }).waitFor();
  await expect(frame.locator('#labs')).toContainText('Six nodes, one laptop');
});

const COUNT_READY = '<script>var ready = 0; document.querySelector("slotlab-lab").addEventListener("ready", () => ready++)</script>';

async function expectWork({ page, run, frame }) {
  await expectVersion(frame, nextSite);
  expect([await run('get mine'), await run('get visits'), await page.evaluate('ready')]).toEqual(['"precious"', '"1"', 1]);
}

test('an embed keeps its run, and its script and a waiting call run once', PUBLISHED, async ({ open }) => {
  const article = await openArticle(open, `<slotlab-lab lab="tutorial-6" script="incr visits"></slotlab-lab>${COUNT_READY}`);
  const { server, page, run, frame } = article;
  await runs(frame);
  await enter(frame, 'set mine precious');
  await runs(frame);
  await deploy(server, page);
  expect(await run(RARE_COMMAND)).toBe('"4711"');
  await expectWork(article);
});

test('an embed does not open its `src` again over the run of its reader', PUBLISHED, async ({ open }) => {
  const article = await openArticle(open, `<slotlab-lab src="docker-compose.yml" script="incr visits"></slotlab-lab>${COUNT_READY}`, project);
  const { server, page, run, frame } = article;
  expect(await run('set mine precious')).toBe('OK');
  await deploy(server, page);
  await requestLedger(frame);
  await expectWork(article);
});

test('a live block runs each of its commands once, on the cluster of the earlier blocks', PUBLISHED, async ({ open }) => {
  const blocks = [['set visits 1'], ['incr visits', RARE_COMMAND], ['get visits']].map((lines) => lines.map((it) => `$ redis-cli -c -p 7001 ${it}`));
  blocks[1].splice(1, 0, '$ sleep 15');
  const { server, page, frame } = await openArticle(open, blocks.map((it) => `<pre># redis-cluster cluster=a\n${it.join('\n')}</pre>`).join(''));
  const runNth = async (nth) => (await runBlock(page.locator('.slotlab-block').nth(nth))).join('\n');
  expect(await runNth(0)).toContain('OK');
  await deploy(server, page);
  expect(await runNth(1)).toMatch(/\(integer\) 2.*"4711"/s);
  await expectVersion(frame, nextSite);
  expect(await runNth(2)).toContain('"2"');
});

test('an embedded exercise downloads every file, and keeps its version and its work', PUBLISHED, async ({ open }) => {
  const task = readFileSync(new URL('../../www/lessons/en/two-masters.md', import.meta.url));
  const { server, page, run, frame } = await openArticle(open, '<slotlab-lab src="task.md"></slotlab-lab>', { 'task.md': task });
  await page.locator('slotlab-lab').evaluate(({ lab }) => lab.begin('Ada'));
  const files = [/engine_rest/, /ledger/, /texts\/ko-later/, /lessons\/ko/];
  await expect.poll(() => files.every((file) => server.requests(file).some(({ done }) => done))).toBe(true);
  await deploy(server, page);
  await run(RARE_COMMAND);
  await frame.locator('.has-step').waitFor();
  await expectVersion(frame, underTest);
});

test('an embedded exercise that lacks a file is not reloaded unasked', PUBLISHED, async ({ open }) => {
  const { server, page, frame } = await openArticle(open, '<slotlab-lab run="#exercise=crossslot" start="click"></slotlab-lab>');
  const end = server.fault(/ledger/, 'hold');
  await page.locator('slotlab-lab').evaluate(({ lab }) => lab.begin('Ada'));
  await frame.locator('#app .has-step').waitFor();
  await deploy(server, page);
  await requestLedger(frame);
  end();
  await expect(frame.locator('#download-reload')).toBeVisible();
  await expectVersion(frame, underTest);
});

test('a host that keeps sending the old page causes one reload, and then a message', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const page = await open({ path: 'about:blank', expected: NOT_FOUND });
  page.hasty = true;
  server.site = nextSite;
  let loads = 0;
  await page.route(server.address, async (route) => {
    if (!route.request().isNavigationRequest()) return route.continue();
    loads += 1;
    return route.fulfill({ contentType: 'text/html', body: await underTest('index.html') });
  });
  await page.route(/\/www\/loader\./, async (route) => route.fulfill({ contentType: 'text/javascript', body: await underTest(route.request().url().slice(server.address.length)) }));
  await page.goto(server.address, { waitUntil: 'commit' });
  await expect(page.locator('#download-fault')).toContainText('missing from the server');
  expect(loads).toBe(2);
});
