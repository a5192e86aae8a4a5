// The run links in tests/released and tests/samples reach their fingerprints in wasm, and one file of each other kind
// opens in the page. tests/page/samples.rs opens every file in a session.

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { check, test } from './harness.mjs';
import { button, more, panel, ready } from './learner.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @type {(path: string) => string} */
const file = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));
/** @type {(path: string) => string} */
const text = (path) => readFileSync(file(path), 'utf8').trim();

const samples = ['released/1f724b2', 'released/741d0831', 'released/b53bc98d', 'samples']
  .flatMap((folder) => readdirSync(file(folder)).map((name) => `${folder}/${name}`));
/** @type {(pattern: RegExp) => string[]} */
const named = (pattern) => {
  const found = samples.filter((path) => pattern.test(path));
  check(found.length > 0, `no sample matches ${pattern}`);
  return found;
};

/**
 * Waits until the page has started and shows its first lab.
 * @param {Page} page
 */
async function started(page) {
  await page.locator('#first').waitFor({ state: 'detached' });
  await ready(page);
}

/**
 * Gives the page a file through the Share dialog.
 * @param {Page} page
 * @param {string} path
 */
async function choose(page, path) {
  await started(page);
  await more(page, 'Share');
  await page.locator('.share input[type=file]').setInputFiles(file(path));
}

/**
 * Waits until a run is open at the moment that it recorded.
 * @param {Page} page
 */
async function reachesRecordedMoment(page) {
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.locator('.greeting').waitFor({ state: 'attached' });
  await panel(page, 'Files');
  await page.getByText('This is the recorded moment, bit for bit.').waitFor({ state: 'attached' });
}

/**
 * Begins the exercise that the page offers.
 * @param {Page} page
 */
async function beginsExercise(page) {
  await page.locator('#student').fill('Ada');
  await page.keyboard.press('Enter');
  await page.getByText('7001 runs again').first().waitFor();
}

for (const path of named(/\/run-.*\.(txt|link)$/)) {
  test(`the link in ${path} opens at its recorded moment`, async ({ open }) => {
    await reachesRecordedMoment(await open({ path: text(path) }));
  });
}

test('a released recording opens at its recorded moment', async ({ open }) => {
  const page = await open();
  await choose(page, 'released/b53bc98d/recording-what-if.json');
  await reachesRecordedMoment(page);
});

test('a released exercise link opens', async ({ open }) => {
  await beginsExercise(await open({ path: text('released/741d0831/own-exercise.txt') }));
});

test('a released exercise file opens', async ({ open }) => {
  const page = await open();
  await choose(page, 'released/741d0831/own-exercise.md');
  await beginsExercise(page);
});

test('a released hand-in is listed, with markup in its name as text', async ({ open }) => {
  const page = await open();
  await started(page);
  await more(page, 'For teachers');
  await page.getByLabel(/^Hand-ins/).fill(text('released/741d0831/handin-crossslot-long.txt'));
  await button(page, 'Add').click();
  await page.locator('.desk tbody tr', { hasText: '<b>Kim</b>' }).first().waitFor();
});

test('a released progress file is loaded', async ({ open }) => {
  const page = await open();
  await started(page);
  await button(page, 'Lessons').click();
  await page.locator('label', { hasText: 'Load progress' }).locator('input').setInputFiles(file('released/741d0831/progress.json'));
  await page.getByText(/^1 of \d+ lessons done$/).waitFor();
  await page.getByText(/part 2 of 3/).first().waitFor();
});
