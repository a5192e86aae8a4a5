// Measures the playground with keys: adding them, frames with traffic, and memory.

import { expect } from '@playwright/test';
import { button, controlTab, pin, speed, traffic as chooseTraffic, view } from '../../../tests/browser/learner.mjs';
import { createHundredNodes } from './topics.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {(page: Page) => Promise<number[]>} Frames gives the frames per second, and those with a new moment */
/** @typedef {Record<string, number>} Figures by their descriptions */
/** @typedef {(page: Page, count: number) => Promise<Figures>} Step */

const TIMEOUT_MS = 300_000;
const WARM_UP_MS = 2000;

/** @param {number} count */
const grouped = (count) => count.toLocaleString('en-US');

/**
 * Prints each figure to stderr as soon as it is measured.
 * @param {() => Promise<Page>} newPage
 * @param {string} address where the built page is served
 * @param {Frames} frames
 * @returns {Promise<Figures>}
 */
export async function keys(newPage, address, frames) {
  /** @type {Figures} */
  const figures = {};
  /** @type {(nodes: 6 | 100, count: number, ...steps: Step[]) => Promise<void>} */
  const inNewLab = async (nodes, count, ...steps) => {
    const page = await newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    await (nodes === 100 ? createHundredNodes(page, address) : page.goto(address));
    await page.locator('#first').waitFor({ state: 'detached' });
    await page.waitForLoadState('networkidle');
    await controlTab(page, 'keys');
    await view(page, 'Ring');
    for (const step of steps) {
      for (const [name, value] of Object.entries(await step(page, count))) {
        const description = `${nodes} nodes, ${grouped(count)} keys: ${name}`;
        figures[description] = value;
        console.error(`${description}: ${Number(value.toPrecision(3))}`);
      }
    }
    await page.close();
  };
  /** @type {Step[]} */
  const withTraffic = [add, (page) => traffic(page, frames), async (page) => ({ 'memory of the tab, MB': await megabytes(page) })];
  await inNewLab(6, 600, add, pinThree, ...withTraffic.slice(1));
  await inNewLab(6, 1000, ...withTraffic);
  await inNewLab(6, 10_000, add);
  await inNewLab(6, 100_000, ...withTraffic);
  await inNewLab(6, 100_000, cancel);
  await inNewLab(100, 100_000, ...withTraffic);
  return figures;
}

/** @type {Step} */
async function add(page, count) {
  await page.locator('#add-keys').fill(`user:1..${count}`);
  const seconds = await timePress(page, `Add ${grouped(count)}`);
  await expect(page.locator('#card-title')).toHaveText(`Added ${grouped(count)} keys`);
  await page.locator('.state', { hasText: `${grouped(count)} keys served` }).waitFor();
  return { 'added after, s': seconds };
}

/** @type {Step} */
async function pinThree(page) {
  for (const key of ['user:1', 'user:2', 'user:3']) await pin(page, key);
  return {};
}

/** @type {Step} */
async function cancel(page, count) {
  await page.locator('#add-keys').fill(`user:1..${count}`);
  await button(page, `Add ${grouped(count)}`).click();
  await page.waitForFunction(() => /** @type {HTMLProgressElement | null} */ (document.querySelector('.keys-panel progress'))?.value);
  const seconds = await timePress(page, 'Cancel');
  await expect(page.locator('#card-title')).toContainText('Cancelled');
  return { 'cancelled after, s': seconds };
}

/**
 * Seconds from a press to the frame that reports the result. They are taken in the page, because locators poll slowly.
 * @param {Page} page
 * @param {string} name
 */
async function timePress(page, name) {
  const began = await button(page, name).evaluate((/** @type {HTMLElement} */ it) => {
    const now = performance.now();
    it.click();
    return now;
  });
  const ended = await page.waitForFunction(() => (
    /^(Added|Cancelled|No new key)/.test(document.getElementById('card-title')?.textContent ?? '') && performance.now()
  ));
  return (Number(await ended.jsonValue()) - began) / 1000;
}

/**
 * Even traffic in real time. A frame's cost is a thread's busy time, divided by the updates that the worker sent.
 * @type {(page: Page, frames: Frames) => Promise<Figures>}
 */
async function traffic(page, frames) {
  await speed(page, '1×');
  await chooseTraffic(page, 'Even');
  await page.locator('.stage-svg', { hasText: '%' }).waitFor();
  await page.waitForTimeout(WARM_UP_MS);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable');
  const mainMs = async () => 1000 * Number((await cdp.send('Performance.getMetrics')).metrics.find((it) => it.name === 'TaskDuration')?.value);
  const [totals, before] = [await page.workers()[0].evaluateHandle(timeUpdates), await mainMs()];
  const [drawn, moments] = await frames(page);
  const [{ updates, ms }, after] = await Promise.all([totals.jsonValue(), mainMs()]);
  return {
    'frames a second with traffic': drawn,
    'those with a new moment': moments,
    'a frame in the worker, ms': ms / updates,
    'a frame on the main thread, ms': (after - before) / updates,
  };
}

/** Runs in the worker, and sums the time from each message to its answer (`www/engine.js`). */
function timeUpdates() {
  const totals = { updates: 0, ms: 0 };
  const receive = globalThis.onmessage;
  let began = 0;
  globalThis.onmessage = (event) => {
    began = performance.now();
    receive?.call(self, event);
  };
  globalThis.postMessage = new Proxy(globalThis.postMessage, {
    apply(post, _, args) {
      Reflect.apply(post, self, args);
      if (args[0].answer) Object.assign(totals, { updates: totals.updates + 1, ms: totals.ms + performance.now() - began });
    },
  });
  return totals;
}

/**
 * The private memory of the largest renderer process, which has the page and its worker: the figure of Chromium's task manager.
 * @param {Page} page
 */
async function megabytes(page) {
  const cdp = await page.context().browser()?.newBrowserCDPSession();
  if (!cdp) throw new Error('the page has no browser');
  const { processInfo } = await cdp.send('SystemInfo.getProcessInfo');
  /** @type {{ pid?: number, args?: { dumps?: { process_totals?: { private_footprint_bytes: string } } } }[]} */
  const events = [];
  cdp.on('Tracing.dataCollected', ({ value }) => events.push(...value));
  await cdp.send('Tracing.start', { traceConfig: { includedCategories: ['disabled-by-default-memory-infra'], excludedCategories: ['*'] } });
  await cdp.send('Tracing.requestMemoryDump', { levelOfDetail: 'light' });
  await Promise.all([new Promise((resolve) => { cdp.once('Tracing.tracingComplete', resolve); }), cdp.send('Tracing.end')]);
  await cdp.detach();
  const sizes = events
    .filter(({ pid }) => processInfo.some(({ id, type }) => id === pid && type === 'renderer'))
    .flatMap(({ args }) => args?.dumps?.process_totals?.private_footprint_bytes ?? []);
  if (!sizes.length) throw new Error('the browser reported no memory figure');
  return Math.max(...sizes.map((hex) => parseInt(hex, 16))) / 1e6;
}
