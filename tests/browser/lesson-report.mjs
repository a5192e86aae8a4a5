// The number of controls in a lesson while a What if report or a node's menu is open.

import { expect as strictExpect } from '@playwright/test';
import { patience, test } from './harness.mjs';
import { MAX_CONTROLS, controls } from './lesson-screen.mjs';

const expect = strictExpect.configure({ timeout: patience });
const laptop = { pace: null, returning: false, viewport: { width: 1280, height: 720 }, locale: 'en-US' };

test('a report in a lesson keeps its other controls under Details', async ({ open }) => {
  const page = await open({ ...laptop, path: '?course=8.2' });
  await page.locator('.do button').click();
  await expect(page.locator('.cases .watch')).toHaveCount(2);
  expect((await controls(page)).length).toBeLessThanOrEqual(MAX_CONTROLS);
  const toggle = page.locator('.what-if .to-details');
  await toggle.press('Enter');
  await expect(toggle).toHaveAttribute('aria-expanded', 'true');
  await expect(toggle).toBeFocused();
  await page.locator('button.case').first().click();
  await expect(page.locator('.why-row')).toBeVisible();
});

test('the menu that repairs a placement has few controls and covers no node', async ({ open }) => {
  const page = await open({ ...laptop, path: '?course=5.3' });
  await page.locator('.target[data-node=host-1b]').click();
  await expect(page.locator('.menu-item').first()).toContainText('Replicate');
  expect((await controls(page)).length).toBeLessThanOrEqual(MAX_CONTROLS);
  const node = await page.locator('.target[data-node=host-3b]').boundingBox();
  expect((await page.locator('.menu').boundingBox()).y).toBeGreaterThan(node.y + node.height);
  await page.locator('.menu .step').click();
  await expect(page.getByRole('button', { name: 'Open a terminal' })).toBeVisible();
});
