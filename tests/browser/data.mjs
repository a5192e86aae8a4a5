// The keys on the ring: pressing them, and their animation.

import { expect as baseExpect } from '@playwright/test';
import { laptop, patience, test } from './harness.mjs';
import { ready, say } from './learner.mjs';

test.use({ realTime: true });

const expect = baseExpect.configure({ timeout: patience });

test('a pressed dot pins its key, and Enter lists the keys', async ({ open }) => {
  const page = await open({ viewport: laptop });
  await ready(page);
  await say(page, 'set score 42');
  const dot = page.locator('.key-dots.served');
  await expect(dot).toHaveAttribute('data-count', '1');
  await page.getByRole('button', { name: /^On the ring: 1 key served/ }).press('Enter');
  await expect(page.locator('#card').getByRole('button', { name: /score/ })).toBeVisible();
  // One element above all dots takes the press.
  await dot.click({ force: true });
  await expect(page.locator('.key-selection')).toHaveCount(1);
  await expect(page).toHaveURL(/pin=score/);
});

for (const [reducedMotion, display] of /** @type {const} */ ([['no-preference', 'inline'], ['reduce', 'none']])) {
  test(`a new key travels unless motion is reduced: ${reducedMotion}`, async ({ open }) => {
    const page = await open({ viewport: laptop });
    await page.emulateMedia({ reducedMotion });
    await ready(page);
    await page.evaluate(() => new MutationObserver(() => {
      const motion = document.querySelector('.key-motion:has(.key-arrival)');
      if (motion) document.body.dataset.motion = getComputedStyle(motion).display;
    }).observe(document.body, { childList: true, subtree: true }));
    await say(page, 'set score 42');
    await expect(page.locator('body')).toHaveAttribute('data-motion', display);
    await expect(page.locator('.key-motion')).toHaveCount(0);
  });
}
