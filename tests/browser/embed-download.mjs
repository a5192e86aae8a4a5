// An embed downloads the later parts of the programs and texts only when it needs them.

import { gzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { address, needsChromium, test } from './harness.mjs';
import { firstStepsInArticle, labArticle } from './site.mjs';

const isLater = (url) => /_rest\.|-later\.|ledger\./.test(url);

/** Opens a page, and collects what it requests from Slotlab. */
async function watch(open, options) {
  needsChromium('to see what a worker asks for');
  const urls = new Set();
  const page = await open({ ...options, prepare: (context) => context.on('request', (request) => urls.add(request.url())) });
  return { page, requested: () => [...urls].filter((url) => url.startsWith(address)) };
}

async function gzipBytes(urls) {
  const sizes = await Promise.all(urls.map(async (url) => gzipSync(await (await fetch(url)).arrayBuffer(), { level: 9 }).length));
  return sizes.reduce((sum, size) => sum + size, 0);
}

test('the first steps of an embed need no later part, and a dialog fetches what it needs', async ({ open }) => {
  const { page, requested } = await watch(open, { path: await labArticle('en') });
  await firstStepsInArticle(page);
  expect(requested().filter(isLater)).toEqual([]);
  const frame = page.frameLocator('iframe');
  await frame.locator('#cli').pressSequentially('mget a b\n');
  await frame.locator('.answer', { hasText: 'CROSSSLOT' }).locator('.ask-why').last().click();
  await frame.locator('.explanation', { hasText: /hash tag/i }).waitFor();
  expect(requested().filter(isLater)).not.toEqual([]);
  expect(requested().filter((url) => /\/ko[.-]/.test(url))).toEqual([]);
});

test("the click on an embed downloads no more than the page's first lab @published", async ({ open }) => {
  const own = await watch(open, { locale: 'ko-KR' });
  await own.page.locator('#first').waitFor({ state: 'detached' });
  const firstLab = await gzipBytes(own.requested().filter((url) => !isLater(url) && !/texts\/en\.|\/lessons\//.test(url)));
  const { page, requested } = await watch(open, { path: await labArticle('ko') });
  await page.frameLocator('iframe').locator('.unwanted .stage-svg').waitFor();
  const before = await gzipBytes(requested());
  await firstStepsInArticle(page);
  const after = await gzipBytes(requested()) - before;
  console.log(`gzip bytes: first lab ${firstLab}; embed ${before} before the click, and ${after} more after it`);
  expect(requested().filter(isLater)).toEqual([]);
  expect(after).toBeLessThanOrEqual(firstLab);
});
