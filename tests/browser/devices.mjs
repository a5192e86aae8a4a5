// Settings of a device that change how the page is drawn.

import { expect } from '@playwright/test';
import { laptop, phone, screenshot, test } from './harness.mjs';
import { ready, topic } from './learner.mjs';

/** @param {import('@playwright/test').Page} page */
const smallFields = (page) => page.locator('input, select, textarea').evaluateAll((all) => all
  .filter((field) => field.checkVisibility() && parseFloat(getComputedStyle(field).fontSize) < 16)
  .map((field) => field.cloneNode().outerHTML));

test('the fields of a phone have 16 px text, so that iOS does not zoom in', async ({ open }) => {
  const page = await open({ viewport: { width: 750, height: 342 }, hasTouch: true, isMobile: true, locale: 'ko-KR' });
  await ready(page);
  expect.soft(await smallFields(page)).toEqual([]);
  await page.setViewportSize(phone);
  await topic(page, 'build');
  await page.locator('.build-server select').scrollIntoViewIfNeeded();
  await screenshot(page, 'devices-builder');
  expect(await smallFields(page)).toEqual([]);
});

test("a light diagram's labels stay legible when dark forced colours are turned on", async ({ open }) => {
  const page = await open({ viewport: laptop, colorScheme: 'light', path: '?lesson=course-hashing&step=1' });
  const label = page.locator('.diagram .halo').first();
  await label.waitFor();
  await page.emulateMedia({ colorScheme: 'dark', forcedColors: 'active' });
  await screenshot(page, 'devices-forced-colours');
  const [outline, background] = await label.evaluate((it) => [getComputedStyle(it).stroke, getComputedStyle(it.ownerSVGElement).backgroundColor]);
  expect(outline).toBe(background);
});
