// The server version: the control under More, and the embed attribute.

import { expect } from '@playwright/test';
import { phone, screenshot, test } from './harness.mjs';
import { ready } from './learner.mjs';
import { embedScript, html, serve } from './site.mjs';

test('a phone switches the lab to Valkey, and has it after a reload', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true });
  await ready(page);
  await page.locator('.to-more').tap();
  const control = page.getByRole('combobox', { name: 'Server version' });
  await expect(control.locator('option:checked')).toHaveText('Redis 7.0');
  await control.selectOption({ label: 'Valkey 9.1' });
  await page.locator('.top .undo[aria-disabled=false], .top .undo:not([aria-disabled])').first().waitFor();
  await screenshot(page, 'versions-phone');
  await page.reload();
  await ready(page);
  await page.locator('.to-more').tap();
  await expect(control.locator('option:checked')).toHaveText('Valkey 9.1');
  await expect(control).toBeInViewport({ ratio: 1 });
});

test('an embed runs the version that its attribute names', async ({ open }) => {
  const element = '<slotlab-lab lab="three-masters" server="valkey:9.1" start="now"></slotlab-lab>';
  const page = await open({ path: await serve({ 'index.html': html(embedScript + element) }) });
  await page.waitForFunction(() => document.querySelector('slotlab-lab').lab);
  const lines = await page.evaluate(() => document.querySelector('slotlab-lab').lab.run('info server'));
  expect(lines.join()).toContain('valkey_version:9.1.0');
});
