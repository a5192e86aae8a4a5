// The run links in tests/stored and tests/samples reach their fingerprints in wasm, and one file of each other kind
// opens in the page. crates/app/tests/page/labs/stored_samples.rs opens every file in a session.

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { check, test } from './harness.mjs';
import { button, more, panel, ready, teacherTab } from './learner.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @type {(path: string) => string} */
const file = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));
/** @type {(path: string) => string} */
const text = (path) => readFileSync(file(path), 'utf8').trim();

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

for (const folder of ['stored/1f724b2', 'stored/741d0831', 'stored/b53bc98d', 'stored/c3ae1202', 'stored/3257ff94', 'stored/d2e998d6', 'stored/e68c1992', 'samples']) {
  test(`the links in ${folder} open at their recorded moments`, async ({ open }) => {
    const [first, ...others] = readdirSync(file(folder)).filter((name) => /^run-.*\.(txt|link)$/.test(name));
    check(first, 'the folder has no link');
    const page = await open({ path: text(`${folder}/${first}`) });
    await test.step(first, () => reachesRecordedMoment(page));
    for (const name of others) {
      // The next greeting then belongs to the next link.
      await page.locator('#stage').press('Alt+[');
      await button(page.locator('.greeting'), 'Close').click();
      await page.locator('.greeting').waitFor({ state: 'detached' });
      await page.evaluate((link) => { location.hash = new URL(link, location.href).hash; }, text(`${folder}/${name}`));
      await test.step(name, () => reachesRecordedMoment(page));
    }
  });
}

test('a released recording opens at its recorded moment', async ({ open }) => {
  const page = await open();
  await choose(page, 'stored/b53bc98d/recording-what-if.json');
  await reachesRecordedMoment(page);
});

test('a released exercise link opens', async ({ open }) => {
  await beginsExercise(await open({ path: text('stored/741d0831/own-exercise.txt') }));
});

test('released progress, a hand-in and an exercise file open', async ({ open }) => {
  const page = await open();
  await started(page);

  await test.step('a released progress file is loaded', async () => {
    await button(page, 'Learn').click();
    await page.locator('label', { hasText: 'Load progress' }).locator('input').setInputFiles(file('stored/741d0831/progress.json'));
    await page.getByText('Imported progress for 2 lessons').waitFor();
    for (const [error, progress] of [['CROSSSLOT', /min, done/], ['MOVED', /part 2 of 3/]]) {
      await page.locator('#learn-search').fill(error);
      await page.locator('.learn-found').getByText(progress).waitFor();
    }
    await page.keyboard.press('Escape');
  });

  await test.step('a released hand-in is listed, with markup in its name as text', async () => {
    await teacherTab(page, 'grade');
    await page.getByLabel(/^Hand-ins/).fill(text('stored/741d0831/handin-crossslot-long.txt'));
    await button(page, 'Add').click();
    await page.locator('.desk tbody tr', { hasText: '<b>Kim</b>' }).first().waitFor();
    await page.keyboard.press('Escape');
  });

  await test.step('a released exercise file opens', async () => {
    await choose(page, 'stored/741d0831/own-exercise.md');
    await beginsExercise(page);
  });
});
