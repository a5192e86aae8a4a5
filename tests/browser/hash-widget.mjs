// The standalone hashing widget: its numbers, size and accessibility, and its element.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { brotliCompressSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { home } from './elsewhere.mjs';
import { becomes, check, screenshot, test } from './harness.mjs';
import { embedScript, hasTheme, html, serve } from './site.mjs';

const MAX_BROTLI_BYTES = 150_000;
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const read = (page, ids) => Promise.all(ids.map((id) => page.locator(`#${id}`).textContent()));

test('each keystroke shows the slot and master that Redis gives', async ({ open }) => {
  const page = await open({ path: 'hash/?key=' });
  await page.locator('#widget').waitFor();
  await page.keyboard.press('Tab');
  await page.keyboard.type('123456789');
  expect(await read(page, ['checksum-hex', 'modulo'])).toEqual(['0x31C3', '12739 mod 16384 = 12739']);
  for (const [key, ...expected] of [
    ['', '', '0', '7001'],
    ['foo{bar}&', 'bar', '5061', '7001'],
    ['foo{}{bar}', 'foo{}{bar}', '8363', '7002'],
    ['<b>키</b>{user42}', 'user42', '14710', '7003'],
  ]) {
    await page.locator('#key').fill(key);
    expect(await read(page, ['hashed', 'slot', 'master'])).toEqual(expected);
    const link = new URL(await page.locator('#open').evaluate(({ href }) => href));
    expect([link.pathname, ...link.searchParams]).toEqual([home.pathname, ['topic', 'hash'], ['key', key]]);
  }
  expect(await read(page, ['before'])).toEqual(['<b>키</b>{']);
  await page.getByRole('status').filter({ hasText: /14710.*7003.*10923/ }).waitFor({ state: 'attached' });
  await page.locator('#key').fill('키a');
  expect(await page.locator('#bytes b').allTextContents()).toEqual(['ED', '82', 'A4', '61']);
});

test('the masters split the slots as redis-cli does, and a wrong number is reported', async ({ open }) => {
  const page = await open({ path: 'hash/?masters=7&key=bar' });
  await page.locator('#range', { hasText: /4681.7021/ }).waitFor();
  await page.goto(`${home}hash/?masters=0`);
  await page.getByRole('alert').filter({ hasText: '1000' }).waitFor();
  expect(await page.locator('#bar > div').count()).toBe(3);
});

test('the widget loads nothing of the simulator and stays within its size budget', async ({ open }) => {
  const urls = new Set();
  const prepare = (context) => context.on('request', (request) => urls.add(request.url()));
  const page = await open({ path: await serve({ 'index.html': html(`${embedScript}<slotlab-hash lang="ko"></slotlab-hash>`) }), prepare });
  await page.frameLocator('iframe').locator('#widget').waitFor();
  const own = [...urls].filter((url) => url.startsWith(home.href) && !url.includes('/_dev/'));
  expect(own.filter((url) => !url.startsWith(`${home}hash/`))).toEqual([`${home}embed.js`]);
  const sizes = await Promise.all(own.map(async (url) => brotliCompressSync(await (await fetch(url)).arrayBuffer()).length));
  const total = sizes.reduce((sum, size) => sum + size);
  console.log(`The hashing widget and embed.js: ${total} bytes in brotli`);
  check(total <= MAX_BROTLI_BYTES, `${total} bytes`);
});

test('on a phone the element fits its content, and axe finds nothing in either language or theme', async ({ open }) => {
  const body = `${embedScript}<slotlab-hash lang="ko" data-key="사용자:1" masters="5"></slotlab-hash><slotlab-hash></slotlab-hash>`;
  const page = await open({ path: await serve({ 'index.html': html(body) }), viewport: { width: 340, height: 1600 } });
  await page.locator('slotlab-hash').first().evaluate((element) => element.setAttribute('theme', 'dark'));
  for (const [nth, theme] of ['dark', 'light'].entries()) {
    const frame = page.locator('iframe').nth(nth);
    const widget = frame.contentFrame().locator('#widget');
    await widget.waitFor();
    await hasTheme(frame, theme);
    const fits = () => widget.evaluate(() => {
      const { scrollHeight, scrollWidth } = document.documentElement;
      return scrollHeight <= innerHeight && scrollWidth <= innerWidth;
    });
    check(await becomes(fits), 'the widget scrolls');
    const content = await (await frame.elementHandle()).contentFrame();
    await content.evaluate(axe);
    expect(await content.evaluate(async () => (await globalThis.axe.run()).violations)).toEqual([]);
    expect(await widget.textContent()).not.toMatch(/undefined|\$/);
  }
  await screenshot(page, 'hash-widget');
});

test('as a figure it shows the slot on the bar and one caption, at a height that does not change', async ({ open }) => {
  const body = `${embedScript}<slotlab-hash figure data-key="user:1" task="<b>Type a key.</b>"></slotlab-hash>`;
  const page = await open({ path: await serve({ 'index.html': html(body) }), viewport: { width: 340, height: 664 } });
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('#caption')).toHaveText('<b>Type a key.</b>');
  await expect(frame.locator('#formula')).toHaveText('CRC16(user:1) mod 16384 = 10778');
  await expect(frame.locator('#steps')).toBeHidden();
  const size = () => frame.locator('body').evaluate(({ scrollWidth, offsetHeight }) => [scrollWidth <= innerWidth, offsetHeight]);
  expect(await size()).toEqual([true, 240]);
  await expect(page.locator('iframe')).toHaveAttribute('loading', 'eager');
  await frame.locator('#key').fill('{user42}:cart');
  await expect(frame.locator('#caption')).toHaveText(/slot 14710, which 7003 serves.*braces/);
  await frame.locator('#key').fill('long'.repeat(50));
  expect(await size()).toEqual([true, 240]);
});

test('a figure without masters shows only the slot', async ({ open }) => {
  const body = `${embedScript}<slotlab-hash figure data-key="user:1" masters="0"></slotlab-hash>`;
  const frame = (await open({ path: await serve({ 'index.html': html(body) }) })).frameLocator('iframe');
  await expect(frame.locator('#caption')).toHaveText('The key is in slot 10778.');
  await expect(frame.locator('body')).not.toContainText(/master|700\d/, { useInnerText: true });
});
