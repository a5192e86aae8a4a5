// Back, Forward and Undo across topics; the narration of a new master.

import { expect as base } from '@playwright/test';
import { patience, screenshot, test } from './harness.mjs';
import { button, ready, story } from './learner.mjs';

const expect = base.configure({ timeout: patience });
const topic = (page) => page.locator('.topics [aria-current]');

test('Back, Forward and Undo go through topics and edits', async ({ open }) => {
  const page = await open();
  await ready(page);
  const first = await topic(page).textContent();
  await button(page, 'Build a cluster').click();
  const masters = page.getByLabel('Masters', { exact: true });
  await masters.fill('5');
  await button(page, 'Hash a key').click();
  await page.goBack();
  await expect(masters).toHaveValue('5');
  await page.goBack();
  await expect(masters).toHaveValue('3');
  await page.goBack();
  await expect(topic(page)).toHaveText(first);
  await page.reload();
  await page.goForward();
  await page.goForward();
  await expect(masters).toHaveValue('5');
  await page.locator('button.undo').click();
  await expect(masters).toHaveValue('3');
});

test('an embedded page adds no history entries', async ({ open }) => {
  const page = await open({ path: '?embed&view=hosts' });
  const before = await page.evaluate(() => history.length);
  await button(page, 'Ring').click();
  await ready(page);
  expect(await page.evaluate(() => history.length)).toBe(before);
});

test('a new master and its rebalance are told in chapters', async ({ open }) => {
  const page = await open({ pace: null, viewport: { width: 1280, height: 720 } });
  await page.getByRole('button', { name: /^Add (a )?node/ }).click();
  await page.locator('.advice .deed').first().click();
  for (const title of ['7007 meets the cluster', 'Gossip has introduced 7007']) {
    await expect(page.locator('.telling h2')).toHaveText(title);
    await screenshot(page, 'operation-chapter');
    await button(page, 'Next').click();
  }
  await story(page).getByText('no slots').waitFor();
  await screenshot(page, 'operation-joined');
  await page.locator('.advice .deed[aria-disabled=false]').click();
  await story(page).getByText('7007 has no replica').waitFor({ timeout: 180_000 });
  await expect(story(page).locator('h2')).toHaveText(/4,?096 slots moved/);
  await screenshot(page, 'operation-moved');
});

test('the address of a step wins over the step that the tab had open', async ({ open }) => {
  const page = await open({ path: '?course=4.3' });
  await expect(page.locator('#lesson-title')).toHaveText('Finish the migration');
  await page.goto(new URL('?course=1.2', page.url()).href);
  await expect(page.locator('#lesson-title')).toHaveText('The server dies');
});
