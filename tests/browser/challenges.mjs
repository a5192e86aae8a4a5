// Each challenge is solved on a phone by doing what its hint "Steps" says, with controls that are in view.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { fastForward } from './clock.mjs';
import { addNodes, designItem, fromMenu, submit, tasks } from './course-tasks.mjs';
import { patience, phone, test } from './harness.mjs';
import { button, nodeIs, writePinned } from './learner.mjs';
import { expectRoom } from './room.mjs';

test.use({ realTime: true });

/** Changes the form's last slot until it counts this many keys, and moves them. */
async function moveKeys(page, master, count) {
  await fromMenu(page, master, 'Move slots…');
  const valueOf = async (id) => Number(await page.locator(id).inputValue());
  let [low, high] = [await valueOf('#move-first'), { 7001: 5460, 7002: 10922, 7003: 16383 }[master]];
  while (low < high) {
    const last = Math.floor((low + high) / 2);
    await page.locator('#move-last').fill(String(last));
    const keys = Number(/(\d+) keys?/.exec(await page.locator('#move-summary').textContent())?.[1] ?? 0);
    [low, high] = keys < count ? [last + 1, high] : [low, last];
  }
  await page.locator('#move-last').fill(String(low));
  await page.locator('.move-form select').selectOption({ label: '7007' });
  await button(page, 'Move').click();
  const moved = page.locator(`.is-solved, [data-node="${master}"][aria-label*=" 85 keys"]`);
  await fastForward(page, async () => {
    await moved.first().waitFor({ timeout: 3 * patience });
    await expect(button(page, 'Stop moving')).toBeHidden({ timeout: 3 * patience });
  });
}

const STEPS = {
  'pile-up': (page) => submit(page, 'rename', { names: '{user}:1..300' }),
  'checkout-2': tasks['shop-hashing.checkout'],
  'hot-counter-2': async (page) => {
    await submit(page, 'split', { names: 'views:1..50' });
    await page.locator('.key-area').press('Enter');
    await page.getByText('views:20', { exact: true }).waitFor();
    await button(page, 'Back').click();
    await submit(page, 'split', { names: 'views:2 views:3 views:4 views:20' });
  },
  'big-tenant': async (page) => {
    for (const [master, count] of [['7001', 50], ['7002', 16], ['7003', 19]]) await moveKeys(page, master, count);
  },
  'half-moved': async (page) => {
    await button(page, 'Move slots…').click();
    for (const id of ['#move-first', '#move-last']) await page.locator(id).fill('5938');
    await page.locator('.move-form select').selectOption({ label: '7003' });
    await page.locator('.move-form').getByText('Key by key').click();
    await button(page, 'Move').click();
    await button(page, 'Move the next key').click();
    await expectRoom(page, 'half moved');
    await button(page, 'Read both keys').click();
  },
  'broken-promise': async (page) => {
    await fromMenu(page, '7001', /^Cut off/);
    await writePinned(page, 'paid');
    await page.locator('#step-play').click();
    await fastForward(page, () => nodeIs(page, '7004', 'master'));
    await button(page, 'Restore all').click();
  },
  'worth-the-wait-2': async (page) => {
    await addNodes(page, 7007, [2, 0, 1]);
    const settings = page.locator('.design-setting select');
    await settings.nth(0).selectOption({ index: 2 });
    await settings.nth(1).selectOption({ index: 1 });
    await designItem(page, 'test').click();
  },
  'bad-day': async (page) => {
    await addNodes(page, 7001, [0, 1, 2, 1, 2, 0, 2]);
    await designItem(page, 'test').click();
  },
};

const course = readFileSync(new URL('../../www/lessons/en/course.md', import.meta.url), 'utf8');
for (const name of course.match(/(?<=challenge-)[\w-]+/g)) {
  test(`the challenge ${name} is solved by following its Steps`, async ({ open }) => {
    const page = await open({ path: `?lesson=challenge-${name}`, viewport: phone, hasTouch: true });
    await page.locator('.is-working').waitFor();
    await STEPS[name](page);
    await fastForward(page, () => expect(page.locator('.is-solved')).toBeVisible({ timeout: 5 * patience }));
  });
}
