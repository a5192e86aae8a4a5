// The figures of docs/reference/figures.md about the page, for one built page or several by turns; each is a median.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import { chromium } from 'playwright-core';
import { desktop, findChromium, flags, phone, rememberVisit } from '../../../tests/browser/harness.mjs';
import { speed } from '../../../tests/browser/learner.mjs';
import { folder as siteIn, precompress, startServer } from '../../../tests/browser/server.mjs';
import { design } from './design.mjs';
import { diagnosis } from './diagnosis.mjs';
import { entrances, phonePage } from './entrances.mjs';
import { grading } from './grading.mjs';
import { incidents } from './incidents.mjs';
import { keys } from './keys.mjs';
import { scale } from './scale.mjs';
import { requests, topics } from './topics.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const named = process.argv.slice(2).filter((word) => !word.startsWith('--'));
const folders = named.length ? named : ['dist'];
for (const folder of folders.filter((one) => !existsSync(`${one}/index.html`))) {
  console.error(`${folder} has no page: cargo xtask build makes one in dist/`);
  process.exit(1);
}
const browser = await chromium.launch({ executablePath: findChromium(), args: flags });

/** A desktop page on which every control can be pressed at once. */
async function returningPage() {
  const page = await browser.newPage({ viewport: desktop });
  await page.addInitScript(rememberVisit);
  return page;
}

/** Notes in the page when things first are as a reader wants them, and presses the first step as soon as it lives. */
function watch() {
  const seen = { shift: 0, longest: 0, booting: 0, frame: 0 };
  globalThis.seen = seen;
  const observe = (type, note) => new PerformanceObserver((all) => all.getEntries().forEach(note)).observe({ type, buffered: true });
  observe('paint', ({ startTime }) => { seen.content = startTime; });
  observe('layout-shift', ({ value }) => { seen.shift += seen.lives ? 0 : value; });
  observe('longtask', ({ startTime, duration }) => {
    seen.longest = Math.max(seen.longest, duration);
    if (!(seen.lives < startTime)) seen.booting = Math.max(seen.booting, duration);
  });
  // A task that only lays out and paints is not always reported as a long one; its frame is.
  observe('long-animation-frame', ({ duration }) => { seen.frame = Math.max(seen.frame, duration); });
  setInterval(() => {
    if (seen.content && document.querySelector('.stage .node')) seen.ring ??= performance.now();
    if (!seen.lives && document.querySelector('[data-node]') && !document.getElementById('first')) {
      seen.lives = performance.now();
      document.querySelector('.main-action').click();
    }
    if (!seen.answers && document.querySelector('.key-dots.served')) {
      seen.answers = performance.now();
      console.log('answered');
    }
  }, 25);
}

/** A browser slows down the main thread only, so `alone` is how a phone without a second core would do. */
async function load(line, alone) {
  Object.assign(line, { slow: true, log: [] });
  const page = await phonePage(browser);
  await page.addInitScript(watch);
  if (alone) await page.addInitScript(() => delete globalThis.Worker);
  // Nothing is asked of the page meanwhile: the script that would be put there for it is a long task itself.
  const answered = page.waitForEvent('console', { predicate: (said) => said.text() === 'answered', timeout: 120_000 });
  await page.goto(line.address, { waitUntil: 'commit' });
  await answered;
  const seen = { sent: line.bytes, ...await page.evaluate(() => globalThis.seen) };
  await page.close();
  line.slow = false;
  return seen;
}

/** The longest frame of the first screen as plain HTML, without any script: what the browser alone needs on this machine. */
async function unscripted(line) {
  const source = await browser.newPage({ viewport: phone });
  await source.route(/\/boot\./, (route) => route.abort());
  await source.goto(line.address);
  await source.evaluate(() => document.querySelectorAll('script, template, [rel$=preload], [http-equiv]').forEach((part) => part.remove()));
  const body = await source.content();
  await source.close();
  const page = await phonePage(browser);
  await page.route(line.address, (route) => route.fulfill({ body, contentType: 'text/html' }));
  await page.addInitScript(watch);
  await page.goto(line.address);
  await page.waitForTimeout(1000);
  const { frame } = await page.evaluate(() => globalThis.seen);
  await page.close();
  return frame;
}

/** The longest task of a page with nothing in it, from the browser's trace: that one comes before any observer. */
async function empty(line) {
  const page = await phonePage(browser);
  await page.route(line.address, (route) => route.fulfill({ body: '<!doctype html>', contentType: 'text/html' }));
  await browser.startTracing(page, { categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline'] });
  await page.goto(line.address);
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  await page.close();
  const { pid, tid } = traceEvents.find(({ name }) => name === 'ParseHTML');
  const tasks = traceEvents.filter((event) => event.name === 'RunTask' && event.pid === pid && event.tid === tid);
  return Math.max(...tasks.map(({ dur = 0 }) => dur)) / 1000;
}

/** The share of some seconds in which the main thread works, and its frames. */
async function busy(page) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable');
  const read = async () => Object.fromEntries((await cdp.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]));
  await page.waitForTimeout(3000);
  const before = await read();
  await page.waitForTimeout(4000);
  const after = await read();
  return 100 * (after.TaskDuration - before.TaskDuration) / (after.Timestamp - before.Timestamp);
}

/** Frames of the screen a second, and how many of them show a new moment. */
const frames = (page) => page.evaluate(async () => {
  const [until, clocks] = [performance.now() + 4000, []];
  while (await new Promise(requestAnimationFrame) < until) clocks.push(document.querySelector('.clock b').textContent);
  return [clocks.length / 4, new Set(clocks).size / 4];
});

/** CLUSTER NODES of so many masters with a replica each. */
function cluster(masters) {
  const id = (nth) => createHash('sha1').update(String(nth)).digest('hex');
  const at = (nth) => `${Math.floor(nth / 200)}.${nth % 200 + 2}`;
  const bound = (nth) => Math.floor(nth * 16384 / masters);
  return Array.from({ length: masters }, (_, nth) => [
    `${id(nth)} 10.1.${at(nth)}:6379@16379 ${nth ? '' : 'myself,'}master - 0 0 ${nth + 1} connected ${bound(nth)}-${bound(nth + 1) - 1}`,
    `${id(nth + masters)} 10.2.${at(nth)}:6379@16379 slave ${id(nth)} 0 0 ${nth + 1} connected`,
  ]).flat().join('\n');
}

/** Opens a pasted cluster of so many masters; the seconds from its button until it is there. */
async function paste(page, masters) {
  await page.evaluate((text) => {
    document.activeElement.blur();
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, cluster(masters));
  await page.click('.dialog .btn.pri');
  const began = performance.now();
  await page.locator('[data-node="7001"]').waitFor({ state: 'detached', timeout: 300_000 });
  return (performance.now() - began) / 1000;
}

/** How soon a thousand nodes are there, and how they run at 1×: simulated seconds a second, and frames. */
async function thousand(line) {
  const page = await returningPage();
  await page.goto(line.address);
  await page.locator('#first').waitFor({ state: 'detached' });
  const ready = await paste(page, 500);
  await speed(page, '1×');
  await page.click('.transport .play');
  await page.waitForTimeout(3000);
  const read = () => page.evaluate(() => [parseFloat(document.querySelector('.clock b').textContent), performance.now() / 1000]);
  // Nodes that began together ping in waves, one for each half of the node timeout: four of them are timed.
  const [before, [drawn], , after] = [await read(), await frames(page), await page.waitForTimeout(26_000), await read()];
  await page.close();
  return { ready, pace: (after[0] - before[0]) / (after[1] - before[1]), drawn };
}

/** The main thread's share while time stands still, and while it runs. @param {import('playwright-core').Page} page @param {{ address: string }} line */
async function idleShares(page, line) {
  await page.goto(line.address);
  await page.locator('#first').waitFor({ state: 'detached' });
  const waits = await busy(page);
  await page.click('.transport .play');
  return [waits, await busy(page)];
}

/** @param {{ address: string }} line the served page */
async function idleRound(line) {
  const page = await returningPage();
  const [waits, idle] = await idleShares(page, line);
  await page.close();
  return { 'main thread busy, time stands still, %': waits, 'main thread busy, 6 idle nodes, %': idle };
}

async function running(line) {
  const page = await returningPage();
  const [waits, idle] = await idleShares(page, line);
  await paste(page, 50);
  await page.click('.transport .play');
  await page.waitForTimeout(3000);
  const [drawn, moments] = await frames(page);
  // In real time a packet is there within a frame, and the engine asks for fewer of them. Any slower, and the
  // clock, which shows milliseconds, would not tell one frame from the next.
  await speed(page, '0.1×');
  await page.waitForTimeout(1000);
  const [, slowed] = await frames(page);
  await page.close();
  return { waits, idle, drawn, moments, slowed };
}

async function lighthouse(line, ...more) {
  const words = ['--yes', 'lighthouse@12', line.address, '--quiet', '--output=json', '--only-categories=performance'];
  const options = { env: { ...process.env, CHROME_PATH: findChromium() }, maxBuffer: 2 ** 28 };
  const { stdout } = await promisify(execFile)('npx', [...words, `--chrome-flags=${flags.join(' ')}`, ...more], options);
  return 100 * JSON.parse(stdout).categories.performance.score;
}

async function round(line) {
  const [first, run, large] = [await load(line), await running(line), await thousand(line)];
  return {
    'phone: first content, s': first.content / 1000,
    'phone: the true ring, s': first.ring / 1000,
    'phone: the cluster answers, s': first.answers / 1000,
    'the same without a worker, s': (await load(line, true)).answers / 1000,
    'phone: sent by then, KB': first.sent / 1000,
    'phone: layout shift': first.shift,
    'phone: longest task while booting, ms (0: none of 50)': first.booting,
    'the same with the first answer': first.longest,
    'longest frame of the first screen without any script, ms': await unscripted(line),
    'longest task of an empty page, ms': await empty(line),
    'main thread busy, time stands still, %': run.waits,
    'main thread busy, 6 idle nodes, %': run.idle,
    '100 nodes: frames a second': run.drawn,
    '100 nodes: those with a new moment': run.moments,
    'the same at 0.1×, where packets fly': run.slowed,
    ...await topics(await returningPage(), line.address, frames),
    ...await requestsRound(line),
    ...await keysRound(line),
    ...await diagnosisRound(line),
    '1,000 nodes: there after, s': large.ready,
    '1,000 nodes: simulated seconds a second at 1×': large.pace,
    '1,000 nodes: frames a second': large.drawn,
    ...await gradingRound(line),
    ...process.argv.includes('--lighthouse') && {
      'Lighthouse, mobile': await lighthouse(line),
      'Lighthouse, desktop': await lighthouse(line, '--preset=desktop'),
    },
  };
}

/** @param {{ address: string }} line the served page */
async function requestsRound(line) {
  return requests(await returningPage(), line.address, frames);
}

/** @param {{ address: string }} line the served page */
function keysRound(line) {
  return keys(returningPage, line.address, frames);
}

/** @param {{ address: string }} line the served page */
async function diagnosisRound(line) {
  return { ...await diagnosis(await returningPage(), line.address), ...await design(await returningPage(), line.address) };
}

/** @param {{ address: string }} line the served page */
async function gradingRound(line) {
  return { ...await grading(await returningPage(), line.address, false), ...await grading(await returningPage(), line.address, true) };
}

/** @param {{ address: string }} line the served page */
function scaleRound(line) {
  return scale(returningPage, line.address);
}

/** @param {{ address: string }} line the served page */
async function incidentsRound(line) {
  return incidents(await returningPage(), line.address);
}

const entrancesRound = (line) => entrances(browser, line.site);

const parts = { '--entrances': entrancesRound, '--diagnosis': diagnosisRound, '--grading': gradingRound, '--idle': idleRound, '--incidents': incidentsRound, '--keys': keysRound, '--requests': requestsRound, '--scale': scaleRound };
const measure = Object.entries(parts).find(([option]) => process.argv.includes(option))?.[1] ?? round;
await Promise.all(folders.map(precompress));
const lines = await Promise.all(folders.map((one) => startServer({ site: siteIn(one) })));
// A browser that has just started looks for its fonts first, which is no page's doing.
const warm = await browser.newPage();
await warm.goto(lines[0].address);
await warm.locator('[data-node]').first().waitFor();
await warm.close();
const rounds = lines.map(() => []);
for (let turn = 0; turn < ROUNDS; turn += 1) {
  for (const [nth, line] of lines.entries()) rounds[nth].push(await measure(line));
}
await browser.close();
const median = (all, name) => Number(all.map((one) => one[name]).sort((a, b) => a - b)[all.length >> 1].toPrecision(name.endsWith('KB') ? 4 : 3));
console.log(`| | ${folders.join(' | ')} |\n|---|${'---|'.repeat(folders.length)}`);
for (const name of Object.keys(rounds[0][0])) console.log(`| ${name} | ${rounds.map((all) => median(all, name)).join(' | ')} |`);
