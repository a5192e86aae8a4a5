// A browser, a page and a tally for the tests in this folder.
//
// Chromium is the one of the machine (SLOTLAB_CHROMIUM, /usr/bin/chromium, ...); nothing is downloaded.
// The page under test is at SLOTLAB_URL, by default the dev server of `cargo xtask serve`.
// Every console error, warning and uncaught exception of a page fails the test that opened it.

import { existsSync, mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { bePatient } from './patient.mjs';

export const desktop = { width: 1440, height: 900 };
export const phone = { width: 390, height: 844 };

export const address = process.env.SLOTLAB_URL ?? 'http://127.0.0.1:8080/';
const screenshots = fileURLToPath(new URL('../../target/screenshots/', import.meta.url));

// Without a sandbox because CI runs as root; the rest keeps the browser from talking to the network.
export const flags = [
  '--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync',
];

/** A slow machine with a debug build may need so long for one thing. */
const patience = 1000 * (process.env.SLOTLAB_PATIENCE ?? 60);

export const inFirefox = Boolean(process.env.SLOTLAB_FIREFOX);

/** A page mostly waits until somebody has read it: so many tests run side by side. Firefox's take each other's focus. */
const atOnce = Number(process.env.SLOTLAB_AT_ONCE ?? (inFirefox ? 1 : 3));

class Skipped extends Error {}

/** Ends a test in Firefox, where Playwright cannot do this. */
export function needsChromium(what) {
  if (inFirefox) throw new Skipped(what);
}

const tests = [];

/**
 * Declares a test: a sentence, and `async ({ open }) => {}`. `open(options)` gives a new page in a context of
 * its own: `path` after the address, `init` to run in the page first, `prepare(context)`, `waitUntil`, whether it `installs`, and
 * what Playwright's newContext takes.
 */
export function test(sentence, run) {
  tests.push({ sentence, run });
}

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
  // There Playwright would put a style into the page, which its policy refuses aloud.
  if (inFirefox) return;
  mkdirSync(screenshots, { recursive: true });
  await page.screenshot({ path: `${screenshots}${name}.png` });
}

/**
 * Runs the declared tests, or those whose sentence has one of `words`; prints TAP lines and
 * `# N passed, N failed`, and ends the process.
 */
export async function runAll(words = []) {
  const browser = await launch();
  const chosen = tests.filter(({ sentence }) => !words.length || words.some((word) => sentence.includes(word)));
  let [failed, skipped] = [0, 0];
  console.log(`1..${chosen.length}`);
  const waiting = [...chosen.entries()];
  const work = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const [index, { sentence, run }] = next;
      const began = Date.now();
      const error = await runOne(browser, sentence, run);
      if (error instanceof Skipped) {
        skipped += 1;
        console.log(`ok ${index + 1} - ${sentence} # SKIP ${error.message}`);
        continue;
      }
      failed += error ? 1 : 0;
      const seconds = Math.round((Date.now() - began) / 1000);
      console.log(`${error ? 'not ok' : 'ok'} ${index + 1} - ${sentence} # ${seconds} s`);
      if (error) console.log(indent(error.stack ?? String(error)));
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  await browser.close();
  console.log(`# ${chosen.length - failed - skipped} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ''}`);
  process.exit(failed === 0 ? 0 : 1);
}

/** The machine's own Firefox, if SLOTLAB_FIREFOX names it. Newer Playwrights ask it for what no ESR knows yet. */
async function launch() {
  if (!inFirefox) return chromium.launch({ executablePath: findChromium(), args: flags });
  const { firefox } = await import('playwright-for-firefox');
  // Without a screen it has no mouse, and no window that is in front.
  const FINE_AND_HOVERS = 6;
  const firefoxUserPrefs = { 'ui.primaryPointerCapabilities': FINE_AND_HOVERS, 'focusmanager.testmode': true };
  return firefox.launch({ channel: 'moz-firefox', executablePath: process.env.SLOTLAB_FIREFOX, firefoxUserPrefs });
}

async function runOne(browser, sentence, run) {
  const contexts = [];
  const complaints = [];
  const open = async ({ init, prepare, path = '', waitUntil = 'load', installs = false, ...options } = {}) => {
    ['hasTouch', 'reducedMotion'].filter((name) => options[name]).forEach(needsChromium);
    const context = await browser.newContext({ viewport: desktop, locale: 'en-US', ...options });
    contexts.push(context);
    context.setDefaultTimeout(patience);
    if (!installs) await context.addInitScript(() => delete Navigator.prototype.serviceWorker);
    if (process.env.SLOTLAB_WORKER === 'no') await context.addInitScript(() => delete globalThis.Worker);
    if (init) {
      await context.addInitScript(init);
    }
    await prepare?.(context);
    const page = await context.newPage();
    listen(page, complaints);
    bePatient(page);
    await page.goto(new URL(path, address).href, { waitUntil });
    return page;
  };
  try {
    await run({ open });
    check(complaints.length === 0, `the page complained:\n${complaints.join('\n')}`);
    return null;
  } catch (error) {
    if (error instanceof Skipped) return error;
    await keepEvidence(contexts, sentence);
    error.stack += complaints.length ? `\nthe page said:\n${complaints.join('\n')}` : '';
    return error;
  } finally {
    await Promise.all(contexts.map((context) => context.close()));
  }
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
  const candidates = [
    process.env.SLOTLAB_CHROMIUM, '/usr/bin/chromium', '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  ];
  const found = candidates.find((path) => path && existsSync(path));
  if (!found) {
    throw new Error('no Chromium: apt install chromium, or name one in SLOTLAB_CHROMIUM');
  }
  return found;
}

const indent = (text) => text.split('\n').map((line) => `  ${line}`).join('\n');
