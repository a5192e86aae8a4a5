// Back, Forward and Undo across topics; the narration of a new master.

import { expect as base } from '@playwright/test';
import { fastForward } from './clock.mjs';
import { patience, screenshot, test } from './harness.mjs';
import { button, card, controlTab, more, ready, story, topic, view } from './learner.mjs';

const expect = base.configure({ timeout: patience });

test('Back, Forward and Undo go through topics and edits', async ({ open }) => {
  const page = await open();
  await ready(page);
  await topic(page, 'build');
  const masters = page.getByLabel('Masters', { exact: true });
  await masters.fill('5');
  await controlTab(page, 'keys');
  await page.goBack();
  await expect(masters).toHaveValue('5');
  await page.goBack();
  await expect(masters).toHaveValue('3');
  await page.goBack();
  await expect(masters).toHaveCount(0);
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
  await view(page, 'Ring');
  await ready(page);
  expect(await page.evaluate(() => history.length)).toBe(before);
});

test('a new master and its rebalance take one press each', async ({ open }) => {
  const page = await open({ realTime: true, pace: 'step', reducedMotion: 'reduce', viewport: { width: 1280, height: 720 } });
  await controlTab(page, 'nodes');
  await button(page, 'Add a master').click();
  await story(page).getByText('Joining moves no data').waitFor();
  await screenshot(page, 'operation-joined');
  await button(page, 'Rebalance').click();
  await expect(page.locator('#card-title')).toHaveText('7007 takes a quarter');
  await fastForward(page, () => card(page).getByText('7007 has no replica').waitFor({ timeout: 180_000 }));
  await expect(card(page)).toContainText('4,096 slots moved');
  await screenshot(page, 'operation-moved');
});

test('the address of a step wins over the step that the tab had open', async ({ open }) => {
  const page = await open({ path: '?course=4.3' });
  await expect(page.locator('#lesson-title')).toHaveText('Finish the migration');
  await page.goto(new URL('?course=1.2', page.url()).href);
  await expect(page.locator('#lesson-title')).toHaveText('The server dies');
});

test('Back leads from a step to the Learn page, and from there to the playground with its work', async ({ open }) => {
  const page = await open();
  const backToPlayground = async () => {
    await page.goBack();
    await expect(page.locator('.learn-top')).toBeVisible();
    await page.goBack();
    await expect(page.locator('.state')).toContainText('300 keys');
    await expect(page.locator('.dialog, .class')).toHaveCount(0);
  };
  await page.locator('.main-action').click();
  await expect(page.locator('.state')).toContainText('300 keys');
  await test.step('without a step', async () => {
    await more(page, 'Learn');
    await page.locator('.learn-top').waitFor();
    await page.goBack();
    await expect(page.locator('.learn-top')).toBeHidden();
    await expect(page.locator('.state')).toContainText('300 keys');
  });
  await test.step('from the Learn page', async () => {
    await more(page, 'Learn');
    await page.locator('.learn-top > .pri').click();
    await button(page, 'Skip for now').click();
    await expect(page.locator('.card-label')).toContainText('Step 1 of 4');
    await backToPlayground();
  });
  await test.step('from a link', async () => {
    await page.goto(new URL('?course=shop-slots.grow', page.url()).href);
    await page.locator('#lesson-title').waitFor();
    await backToPlayground();
  });
});
