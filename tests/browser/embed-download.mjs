// An embed downloads the later parts of the engine and the texts only when it needs them.

import { expect } from '@playwright/test';
import { test } from './harness.mjs';
import { firstStepsInArticle, labArticle } from './site.mjs';

const isLater = (url) => /engine_(course|rest)\.|-later\.|ledger\./.test(url);

test('the first steps of an embed need no later part, and a dialog fetches what it needs', async ({ open }) => {
  const requested = [];
  const prepare = (context) => context.on('request', (request) => requested.push(request.url()));
  const page = await open({ path: await labArticle('en'), prepare });
  await firstStepsInArticle(page);
  expect(requested.filter(isLater)).toEqual([]);
  const frame = page.frameLocator('iframe');
  await frame.locator('#cli').pressSequentially('mget a b\n');
  await frame.locator('.type .ib').click();
  await frame.locator('.answer', { hasText: 'CROSSSLOT' }).locator('.ask-why').last().click();
  await frame.locator('.explanation', { hasText: /hash tag/i }).waitFor();
  expect(requested.filter(isLater)).not.toEqual([]);
  expect(requested.filter((url) => /\/ko[.-]/.test(url))).toEqual([]);
});
