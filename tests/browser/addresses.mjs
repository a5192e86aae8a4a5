// Reloads, altered links, long addresses and copying: the page opens what was meant, and claims nothing that did not happen.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { address, test } from './harness.mjs';
import { button, ready, say, toggleDetails } from './learner.mjs';
import { embedScript, html, serve } from './site.mjs';

const released = (name) => readFileSync(new URL(`../stored/d2e998d6/${name}`, import.meta.url), 'utf8').trim();
const LINK = released('run-pins-remove-drag.link');

/** Runs in the page, and reloads it as soon as it has noted that a run is being replayed. Its listeners do not exist yet. */
function reloadWhenReplaying() {
  const { setItem } = Storage.prototype;
  Storage.prototype.setItem = function set(key, value) {
    setItem.call(this, key, value);
    if (!/slotlab\.(trial|replaying)/.test(key) || sessionStorage.getItem('was-reloaded')) return;
    setItem.call(this, 'was-reloaded', 'yes');
    // No further answer of the engine arrives, and no further component is drawn.
    Worker.prototype.postMessage = globalThis.setTimeout = () => {};
    location.reload();
  };
}

test('a reload while a long run is being replayed reports no crash', async ({ open }) => {
  const embed = await open({ path: await serve({ 'index.html': html(`${embedScript}<slotlab-lab lab="tutorial-6" start="now"></slotlab-lab>`) }) });
  const link = await embed.locator('slotlab-lab').evaluate(async ({ lab }) => {
    await lab.run('set mine intact');
    for (let minutes = 10; minutes <= 120; minutes += 10) await lab.seek(60 * minutes);
    return lab.share();
  });
  const page = await open({ path: link });
  await say(page, 'get mine', '"intact"');
  await page.addInitScript(reloadWhenReplaying);
  await page.reload({ waitUntil: 'commit' });
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem('was-reloaded') && !document.querySelector('#first, .opening')).catch(() => false)).toBe(true);
  await expect(page.locator('#app')).not.toContainText('crashed');
  await say(page, 'ping', 'PONG');
  await say(page, 'get mine', '"intact"');
});

test('pinned keys stay after the #, and a second link in the same tab brings its own', async ({ open }) => {
  const run = LINK.split('#')[1];
  const page = await open({ path: `?pin=order:pen#${run}` });
  await expect(page.locator('.pin-strip')).toContainText('order:pen');
  await expect(page).toHaveURL(/\?pin=#\?pin=order:pen/);
  await page.evaluate((link) => { location.hash = `?pin=order:hat&${link}`; }, run);
  await expect(page.locator('.pin-strip')).toContainText('order:hat');
  await say(page, 'get harbour', '"busan"');
});

test('a link with an encoded separator opens its run, which keeps its pins on a reload and a return', async ({ open }) => {
  const page = await open({ path: LINK.replace('#run=', '#run%3D'), locale: 'ko-KR' });
  await say(page, 'get harbour', '"busan"');
  await expect(page.locator('html'), 'the link was made in English').toHaveAttribute('lang', 'ko');
  for (const comeBack of [() => page.reload(), () => page.goto(address)]) {
    await comeBack();
    await expect(page.locator('.pin-strip')).toContainText('harbour');
    await expect(page.locator('.stage-svg .labels', { hasText: 'user:7' })).toBeAttached();
  }
});

test('a link keeps its options if their separators are encoded too', async ({ open }) => {
  for (const path of [LINK.replaceAll('=', '%3D'), LINK.replace('#', '%23'), `?${encodeURIComponent(`lang=en&${decodeURI(LINK.slice(1))}`)}`]) {
    const page = await open({ path });
    await say(page, 'get harbour', '"busan"');
    await page.locator('.pin-name > button').click();
    await expect(page.locator('.pin-other')).toHaveText('user:7');
    await page.close();
  }
});

test('a link that cannot be repaired says so', async ({ open }) => {
  const page = await open({ path: LINK.replace(/#run=2\.(.{40})/, '#rn=2.$1$1') });
  await page.locator('.opening').waitFor();
});

test('a long script and a long key stay out of the query', async ({ open }) => {
  const script = Array.from({ length: 100 }, (_, nth) => `set 주문${nth} 결제완료`).join('; ');
  const page = await open({ path: await serve({ 'index.html': html(`<meta charset="utf-8">${embedScript}<slotlab-lab script="${script}"></slotlab-lab>`) }) });
  expect(await page.locator('slotlab-lab').evaluate(({ lab }) => lab.run('exists 주문99'))).toContain('(integer) 1');
  expect(new URL(await page.locator('iframe').getAttribute('src')).search.length).toBeLessThan(200);

  const key = '한'.repeat(600);
  const hashing = await open({ path: '?topic=hash' });
  await hashing.locator('.hash-field input').fill(key);
  await hashing.waitForURL((url) => url.hash.length > 5000 && url.search.length < 200);
  await hashing.reload();
  await expect(hashing.locator('.hash-field input')).toHaveValue(key);
});

test('a refused copy is not called copied, and its text is downloaded', async ({ open }) => {
  const refuse = () => {
    Clipboard.prototype.writeText = () => Promise.reject(new DOMException('refused', 'NotAllowedError'));
    document.execCommand = () => false;
  };
  const page = await open({ path: '?client=lettuce:6.8', init: refuse });
  await ready(page);
  await toggleDetails(page);
  const snippet = page.locator('.client-snippet');
  const [download] = await Promise.all([page.waitForEvent('download'), button(snippet, 'Copy').click()]);
  expect(readFileSync(await download.path(), 'utf8')).toContain('127.0.0.1:7001');
  await expect(snippet).toContainText('Not copied');
});
