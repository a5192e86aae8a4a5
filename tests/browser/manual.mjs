// The published manual, under a sub-path and the page's Content-Security-Policy.

import { expect as strictExpect } from '@playwright/test';
import { home } from './elsewhere.mjs';
import { cached } from './entrances.mjs';
import { patience, test } from './harness.mjs';
import { ready } from './learner.mjs';
import { startServer, underTest } from './server.mjs';

const expect = strictExpect.configure({ timeout: patience });
const address = (path) => new URL(`manual/${path}`, home).href;

test('Help leads to the manual, where blocks, search and both languages work at 360 px @published', async ({ open }) => {
  const page = await open({ viewport: { width: 360, height: 740 }, locale: 'ko-KR', reducedMotion: 'reduce' });
  await ready(page);
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  const [tab] = await Promise.all([page.context().waitForEvent('page'), page.locator('.help .manual-link').press('Enter')]);
  await expect(tab).toHaveURL(address('ko/index.html'));
  await expect(page.locator('.help')).toBeVisible();
  await tab.close();

  // In the first tab, errors and failed requests fail the test.
  await page.goto(address('ko/'));
  await page.locator('.slotlab-block .run').click();
  await expect(page.locator('.slotlab-block .results')).toContainText('Redirected to slot [10778]');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);

  await page.getByRole('button', { name: '검색', exact: true }).click();
  await page.locator('#localsearch-input').fill('채점');
  await page.locator('.result[href*="teach/grades"]').first().click();
  await expect(page.locator('.vp-doc img').first()).not.toHaveJSProperty('naturalWidth', 0);
  const otherLanguage = page.locator('.VPNavBarTranslations a');
  await expect(otherLanguage).toHaveJSProperty('href', address('teach/grades.html'));
  await expect(page.locator('.VPSidebar a').first()).toHaveJSProperty('href', address('ko/learn/'));
  await expect(page.locator('.VPSidebar a[href*=".svg"]')).toHaveCount(0);

  await page.locator('.VPLocalNav .menu').click();
  await page.locator('.VPSidebar a[href$="check/serve.html"]').click();
  await expect(otherLanguage).toHaveJSProperty('href', address('ko/index.html'));
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

test('the service worker does not download the manual @published', async () => {
  const script = await (await fetch(new URL('keeper.js', home))).text();
  const files = script.split('\n').find((line) => line.startsWith('const FILES'));
  expect(files).not.toMatch(/manual\/|slotlab-source/);
});

test('offline, the pages that were read open, and the others say why they do not @published', async ({ open }) => {
  const server = await startServer();
  const page = await open({ path: server.address, installs: true, realTime: true, reducedMotion: 'reduce', expected: /net::ERR_|status of 503|Failed to fetch/ });
  await cached(page);
  expect(server.requests(/^(manual|hash)\//)).toEqual([]);
  const read = async (key, slot) => {
    await page.goto(`${server.address}hash/?key=${key}`);
    await expect(page.locator('#slot')).toContainText(slot);
    await page.goto(`${server.address}manual/ko/index.html`);
    await page.locator('.slotlab-block .run').click();
    await expect(page.locator('.slotlab-block .results')).toContainText('Redirected to slot [10778]');
  };
  await read('foo', '12182');
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  server.offline = true;
  await read('bar', '5061');

  for (const [path, title] of [['ko/teach/grades.html', /^오프라인/], ['teach/grades.html', /not available offline/]]) {
    await page.goto(`${server.address}manual/${path}`);
    await expect(page.getByRole('heading')).toHaveText(title);
  }
  await page.getByRole('link', { name: 'Open the playground' }).click();
  await ready(page);

  server.offline = false;
  server.site = (path) => (path === 'hash/index.html' ? '<link rel="icon" href="data:,"><h1>Newer</h1>' : underTest(path));
  await page.goto(`${server.address}hash/`);
  await expect(page.getByRole('heading')).toHaveText('Newer');
});
