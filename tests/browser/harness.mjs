// The fixtures and helpers of the tests in this folder. The runner is configured in playwright.config.js.
//
// Chromium is the one of the machine (programs.mjs); nothing is downloaded.
// The page under test is at SLOTLAB_URL, by default the dev server of `cargo xtask serve`.
// Every console error, warning and uncaught exception of a page fails the test that opened it.

import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { test as base } from '@playwright/test';
import { limitFrameRate, speedUpClock } from './clock.mjs';
import { bePatient } from './patient.mjs';
import { NO_BROWSER, findBrowser } from './programs.mjs';

export const desktop = { width: 1440, height: 900 };
export const laptop = { width: 1280, height: 720 };
/** What Safari leaves of an iPhone 14. */
export const phone = { width: 390, height: 664 };

export const address = process.env.SLOTLAB_URL ?? 'http://127.0.0.1:8080/';
const screenshots = fileURLToPath(new URL('../../target/screenshots/', import.meta.url));

// Without a sandbox because CI runs as root; the rest keeps the browser from talking to the network.
export const flags = [
  '--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync',
];

/** A slow machine with a debug build may need so long for one thing. */
export const patience = 1000 * (process.env.SLOTLAB_PATIENCE ?? 60);

/**
 * Playwright's `test` with the fixture `open`. `open(options)` gives a new page in a context of
 * its own: `path` after the address, `init` to run in the page first, `prepare(context)`, `waitUntil`, whether it `installs`,
 * the narration's stored `pace` (null for a first visit, which leaves time to read), whether the visitor is `returning` (false for
 * the first screen, which has no timeline yet), a RegExp for `expected` complaints, and what Playwright's newContext takes.
 * `realTime` turns the faster clock off for one page, and `test.use({ realTime: true })` does so for a file.
 */
export const test = base.extend({
  // Without a worker, the engine would measure its own work with the page's clock.
  realTime: [process.env.SLOTLAB_WORKER === 'no', { option: true }],
  fullFrameRate: [false, { option: true }],
  open: openFixture,
  ...!findBrowser() && { open: ({}, use, testInfo) => testInfo.skip(true, NO_BROWSER) },
});

/** Fails unless it is true. */
export function check(holds, message) {
  if (!holds) {
    throw new Error(message);
  }
}

/** Whether `holds()` is true now or comes true: a slow machine may take its time. */
export async function becomes(holds) {
  const end = Date.now() + patience;
  while (!await holds()) {
    if (end < Date.now()) return false;
    await new Promise((later) => { setTimeout(later, 50); });
  }
  return true;
}

/** Keeps a picture of the page for whoever wants to look. In CI nobody does, and without a GPU it takes long. */
export async function screenshot(page, name) {
  if (!process.env.CI) await evidence(page, name);
}

/** Keeps a picture of the page under target/screenshots/, in CI too. */
export async function evidence(page, name) {
  mkdirSync(screenshots, { recursive: true });
  await page.screenshot({ path: `${screenshots}${name}.png` });
}

/** The clock speeds up after this long without input. A fast page costs more CPU, which pays off only while a test waits. */
const IDLE_MS = 500;

async function openFixture({ browser, fullFrameRate, realTime: realTimeByDefault }, use, testInfo) {
  const contexts = [];
  const complaints = [];
  const open = async ({
    init, prepare, expected, path = '', waitUntil = 'load', installs = false, pace = 'quick', returning = true,
    realTime = realTimeByDefault, ...options
  } = {}) => {
    const context = await browser.newContext({ viewport: desktop, locale: 'en-US', ...options });
    contexts.push(context);
    await context.addInitScript(speedUpClock, realTime ? null : IDLE_MS);
    if (!fullFrameRate) await context.addInitScript(limitFrameRate);
    if (!installs) await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
    if (process.env.SLOTLAB_WORKER === 'no') await context.addInitScript(() => delete globalThis.Worker);
    if (pace) {
      await context.addInitScript((name) => {
        // Some tests forbid storage, and a blank page has none.
        try { if (window === top) localStorage['slotlab.pace'] ??= name; } catch { /* The page then goes step by step. */ }
      }, pace);
    }
    if (returning) await context.addInitScript(rememberVisit);
    if (init) {
      await context.addInitScript(init);
    }
    await prepare?.(context);
    const page = await context.newPage();
    if (options.locale?.startsWith('ko') && process.platform === 'linux') {
      test.skip(!await page.evaluate(hasKoreanFont), 'no Korean font; run: sudo apt-get install fonts-noto-cjk');
    }
    listen(page, { push: (complaint) => expected?.test(complaint) || complaints.push(complaint) });
    bePatient(page);
    await page.goto(new URL(path, address).href, { waitUntil });
    return page;
  };
  await use(open);
  // Closing a page can fail its pending requests, which says nothing about the test.
  const logged = testInfo.status === 'skipped' ? [] : [...complaints];
  if (logged.length || testInfo.status !== testInfo.expectedStatus) await keepEvidence(contexts, testInfo.title);
  await Promise.all(contexts.map((context) => context.close()));
  check(logged.length === 0, `the page complained:\n${logged.join('\n')}`);
}

/** Runs in the page before it starts, as if a tab had been chosen on an earlier visit. */
export function rememberVisit() {
  try { if (window === top) localStorage['slotlab.tab'] ??= 'keys'; } catch { /* Without storage every visit is the first. */ }
}

/** Runs in the page. Without a font, two syllables are drawn as the same box. macOS and Windows always have one. */
function hasKoreanFont() {
  const [one, other] = ['가', '힣'].map((syllable) => {
    const context = new OffscreenCanvas(16, 16).getContext('2d');
    context.fillText(syllable, 0, 12);
    return context.getImageData(0, 0, 16, 16).data.join();
  });
  return one !== other;
}

export function listen(page, complaints) {
  page.on('console', (message) => {
    if (['error', 'warning', 'assert'].includes(message.type())) {
      complaints.push(`${message.type()}: ${message.text()}`);
    }
  });
  page.on('pageerror', (error) => complaints.push(`uncaught: ${error.stack ?? error}`));
  page.on('requestfailed', (request) => {
    // What follows by itself is given up when its page is left.
    if (!request.url().includes('/_dev/') && !/ABORT/.test(request.failure()?.errorText)) {
      complaints.push(`request failed: ${request.url()} (${request.failure()?.errorText})`);
    }
  });
}

async function keepEvidence(contexts, sentence) {
  const name = sentence.replace(/\W+/g, '-').slice(0, 60);
  for (const [nth, page] of contexts.flatMap((context) => context.pages()).entries()) {
    await evidence(page, `failed-${name}-${nth + 1}`).catch(() => {});
  }
}

export function findChromium() {
  const found = findBrowser();
  if (!found) throw new Error(NO_BROWSER);
  return found;
}
