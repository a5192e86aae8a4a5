// Times each feature at its usual size and at ten times that.

import { button, controlTab, more, press, say, view } from '../../../tests/browser/learner.mjs';
import { grading } from './grading.mjs';
import { VIEWS, seconds } from './topics.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const TIMEOUT_MS = 300_000;

/**
 * @param {() => Promise<Page>} newPage
 * @param {string} address where the built page is served
 * @returns {Promise<Record<string, number>>} seconds, by their descriptions
 */
export async function scale(newPage, address) {
  /** @type {Record<string, number>} */
  const figures = {};
  for (const factor of [1, 10]) {
    /** @type {(name: string, action: () => Promise<unknown>) => Promise<void>} */
    const time = async (name, action) => { figures[`${factor}×: ${name}, s`] = await seconds(action); };
    const open = async () => {
      const page = await newPage();
      page.setDefaultTimeout(TIMEOUT_MS);
      return page;
    };
    const link = await playground(await open(), address, factor, time);
    const guest = await open();
    await time('open the link', async () => {
      await guest.goto(link);
      await guest.locator('#app .greeting').waitFor();
    });
    await guest.close();
    [figures[`${factor}×: grade, s`]] = Object.values(await grading(await open(), address, true, 30 * factor));
  }
  return figures;
}

/**
 * Works with 6 nodes and 300 keys, times `factor`, and returns a link to the run.
 * @param {Page} page
 * @param {string} address
 * @param {number} factor
 * @param {(name: string, action: () => Promise<unknown>) => Promise<void>} time
 */
async function playground(page, address, factor, time) {
  const keys = (300 * factor).toLocaleString('en-US');
  await page.goto(`${address}?topic=build&masters=${3 * factor}&replicas=1&hosts=3`);
  await page.waitForLoadState('networkidle');
  await time('create the cluster', async () => {
    await button(page, 'Create cluster').click();
    await page.locator('.builder').waitFor({ state: 'detached' });
  });
  await controlTab(page, 'keys');
  await page.locator('#add-keys').fill(`user:1..${300 * factor}`);
  await time('add keys', async () => {
    await button(page, `Add ${keys}`).click();
    await page.locator('.state', { hasText: `${keys} keys served` }).waitFor();
  });
  await time('type a command', () => say(page, 'set a b', 'OK'));
  await time('show all five views', async () => {
    for (const name of VIEWS.toReversed()) await view(page, name);
  });
  await controlTab(page, 'failures');
  await time('What if, first row', async () => {
    await button(page, 'What if…').click();
    await page.locator('.cases .result em:not(:empty)').first().waitFor();
  });
  await time('What if, the other rows', () => page.getByRole('heading', { name: /failure cases|cases tried/ }).waitFor());
  await page.goBack();
  await time('kill a master', async () => {
    await press(page, '7001', 'k');
    await page.locator('#card.is-chapter').waitFor();
  });
  await time('reload', async () => {
    await page.reload();
    await page.locator('#card.is-chapter').waitFor();
  });
  let link = '';
  await time('share', async () => {
    await more(page, 'Share');
    link = await page.locator('.share .field').first().inputValue();
  });
  await page.close();
  return link;
}
