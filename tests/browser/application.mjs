// The application panel and the replay: from the choice of a library to the copied setting.

import { expect } from '@playwright/test';
import { patience, screenshot, test } from './harness.mjs';
import { ready, toggleDetails, traffic } from './learner.mjs';

test.use({ realTime: true });

test('six steps fix Lettuce, and a reload brings the replay back', async ({ open }) => {
  const page = await open();
  await ready(page);
  await traffic(page, 'Client settings');
  await page.getByRole('combobox', { name: 'Client library' }).selectOption({ label: 'Lettuce 6.8' });
  await page.getByRole('button', { name: 'Kill 7001' }).click();
  await toggleDetails(page);
  await page.getByRole('combobox', { name: 'RedisURI.timeout' }).selectOption({ label: '1 s' });
  await page.getByRole('combobox', { name: 'enablePeriodicRefresh' }).selectOption({ label: '5 s' });
  const runs = page.locator('.compared-run');
  await expect(runs).toContainText(['over 120 s', 'writes again'], { timeout: patience });
  await expect(runs.last().locator('rect').last()).toBeVisible();
  await page.locator('.client-snippet').getByRole('button', { name: 'Copy' }).click();
  await expect(page.locator('.client-snippet')).toContainText('Copied');
  await screenshot(page, 'application-replay');

  await page.reload();
  await expect(runs).toContainText(['over 120 s', 'writes again'], { timeout: patience });
  const title = page.locator('#application-title');
  await expect(title).toContainText('Your application has not.');
  await runs.getByRole('radio').first().press('ArrowDown');
  await expect(title).toHaveText('Your application is writing again.');
  await page.locator('.replay').getByRole('slider').press('Home');
  await expect(title).toHaveText('The cluster has not recovered yet.');
});
