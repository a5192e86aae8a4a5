// The page reads and runs the files of tests/articles as `slotlab test` does.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { article, home } from './elsewhere.mjs';
import { screenshot, test } from './harness.mjs';
import { hasTheme, runBlock } from './site.mjs';

test.use({ realTime: true });

const read = (name) => readFileSync(new URL(`../articles/${name}`, import.meta.url), 'utf8');
const bodyOf = (blocks) => `<script src="${home}blocks.js" async></script>${blocks.map((it) => `<pre class="redis-cluster">${it}</pre>`).join('')}`;

const lastBlock = (page) => page.locator('.slotlab-block').last();

test('a tested article prints its output at 360 pixels, after pressing only the last button', async ({ open }) => {
  const blocks = [...read('failover.md').matchAll(/```redis-cluster\n(.*?)```/gs)].map((found) => found[1]);
  const siteStyle = 'for (const pre of document.querySelectorAll("pre")) pre.style.overflow = "auto";';
  const page = await article(open, bodyOf(blocks), siteStyle, { viewport: { width: 360, height: 900 } });
  await runBlock(lastBlock(page));
  const shown = blocks.join('').split('\n').filter((line) => !/^($|[#$>]|More\?|\S*\w>)/.test(line));
  expect((await page.locator('samp').allTextContents()).filter(Boolean).join('\n')).toBe(shown.join('\n'));
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  await screenshot(page, 'block-transcript');
});

test('a long sleep ends while the cluster is out of view, and a second press repeats only its own block', async ({ open }) => {
  const blocks = ['incr b\nset {b}1 x ex 590\nsleep 600\nexists {b}1', 'incrby b 10'].map((it) => `# redis-cluster cluster=a\n${it}`);
  const page = await article(open, `<svg height="2000"></svg>${bodyOf(blocks)}`);
  await lastBlock(page).locator('.run').dispatchEvent('click');
  await page.locator('samp', { hasText: '(integer) 11' }).waitFor();
  await expect(page.locator('iframe')).not.toBeInViewport();
  await expect(page.locator('samp').nth(3)).toHaveText('(integer) 0');
  expect(await runBlock(lastBlock(page))).toEqual(['(integer) 21']);
});

for (const moment of ['inserted', 'loading', 'connecting', 'moved']) {
  test(`a frame follows a theme switch at the moment when it is ${moment}`, async ({ open }) => {
    const blocks = ['set b 1', 'sleep 15\nget b'].map((it) => `# redis-cluster cluster=a\n${it}`);
    const page = await article(open, bodyOf(blocks), '');
    await page.evaluate((wanted) => {
      const reach = (now) => { if (now === wanted) document.body.style.color = 'white'; };
      addEventListener('message', ({ data }) => reach(data === 'slotlab:loading' ? 'loading' : data.slotlab && 'connecting'));
      for (const [name, now] of [['append', 'inserted'], ['moveBefore', 'moved']]) {
        const original = Element.prototype[name];
        if (!original) continue;
        Element.prototype[name] = function observed(...args) {
          if (args[0] instanceof HTMLIFrameElement) reach(now);
          return original.apply(this, args);
        };
      }
    }, moment);
    test.skip(moment === 'moved' && !await page.evaluate(() => 'moveBefore' in document.body), 'this browser moves no frame');
    for (const nth of [0, 1]) await runBlock(page.locator('.slotlab-block').nth(nth));
    await expect(page.locator('body')).toHaveCSS('color', 'rgb(255, 255, 255)');
    await hasTheme(page.locator('iframe'), 'dark');
  });
}

test('a stopped node refuses the connection where the article shows that, and a command with too many lines names the limit', async ({ open }) => {
  const page = await article(open, bodyOf(['> kill 7002\n7002> ping\nCould not connect [..]']));
  expect((await runBlock(lastBlock(page)))[1]).toBe('Could not connect to Redis at 127.0.0.1:7002: Connection refused');
  await page.locator('.edit').click();
  await page.getByRole('textbox').fill(`$ echo${' \\\na'.repeat(201)}`);
  await expect(runBlock(lastBlock(page))).rejects.toThrow('limit of 200 continuation lines');
});
