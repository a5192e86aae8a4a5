// The page reads and runs the files of tests/articles as `slotlab test` does.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import '../../embed/parts/block-grammar.js';
import '../../embed/parts/block-reader.js';
import { article, home } from './elsewhere.mjs';
import { patience, screenshot, test } from './harness.mjs';
import { hasTheme } from './site.mjs';

const { readBlock } = globalThis.slotlabParts;
const read = (name) => readFileSync(new URL(`../articles/${name}`, import.meta.url), 'utf8');
const commandsOf = (text) => readBlock(text).items.filter((item) => item.text);
const bodyOf = (blocks) => `<script src="${home}blocks.js" async></script>${blocks.map((it) => `<pre class="redis-cluster">${it}</pre>`).join('')}`;

test('blocks are read as in the table that also tests the command line', () => {
  const cases = read('blocks.txt').split('\n==== ').slice(1);
  expect(cases.length).toBeGreaterThan(10);
  for (const [, title, original, expected] of cases.map((it) => /^(.*?)\n(.*)\n----\n(.*)$/s.exec(it))) {
    for (const text of [original, original.replaceAll(' ', '\u00a0').replaceAll('\n', ' \r\n')]) {
      const { options } = readBlock(text);
      const found = [
        ...Object.keys(options).sort().map((name) => `${name}=${options[name]}`),
        ...commandsOf(text).map((it) => `[${it.target}] ${it.text.replaceAll('\n', '\\n')} (${it.output.length})`),
      ];
      expect(found.join('\n'), title).toBe(expected.trimEnd());
    }
  }
});

for (const [width, presses] of [[700, 'each button'], [360, 'only the last button']]) {
  test(`a tested article prints its output at ${width} pixels, after pressing ${presses}`, async ({ open }) => {
    const blocks = [...read('failover.md').matchAll(/```redis-cluster\n(.*?)```/gs)].map((found) => found[1]);
    const commands = blocks.flatMap(commandsOf);
    const page = await article(open, bodyOf(blocks), '', { viewport: { width, height: 900 } });
    const buttons = page.getByRole('button', { name: /^Run: / });
    await expect(buttons).toHaveCount(commands.length);
    await page.locator('samp').evaluateAll((all) => all.forEach((it) => { it.textContent = 'not run'; }));
    for (const button of (await buttons.all()).slice(width === 700 ? 0 : -1)) await button.click();
    await expect(page.locator('button.done')).toHaveCount(commands.length, { timeout: patience });
    expect(await page.locator('samp').allTextContents()).toEqual(commands.map(({ output }) => output.join('\n')));
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    await screenshot(page, `block-transcript-${width}`);
  });
}

test('a long sleep ends while the cluster is out of view, and a second press repeats only its own command', async ({ open }) => {
  const page = await article(open, bodyOf([`incr b\nset {b}1 x ex 590\nsleep 600\nexists {b}1\nincrby b 10${'\n#'.repeat(80)}`]));
  for (const sum of [11, 21]) {
    await page.getByRole('button', { name: 'Run: incrby b 10' }).click();
    await page.locator('samp', { hasText: `(integer) ${sum}` }).waitFor();
  }
  await expect(page.locator('samp').nth(3)).toHaveText('(integer) 0');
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
    for (const name of ['Run: set b 1', 'Run: get b']) await page.getByRole('button', { name }).click();
    await expect(page.locator('button.done')).toHaveCount(3, { timeout: patience });
    await expect(page.locator('body')).toHaveCSS('color', 'rgb(255, 255, 255)');
    await hasTheme(page.locator('iframe'), 'dark');
  });
}

test('a stopped node refuses the connection where the article shows that', async ({ open }) => {
  const page = await article(open, bodyOf(['> kill 7002\n7002> ping\nCould not connect [..]']));
  await page.getByRole('button', { name: 'Run: ping' }).click();
  await expect(page.locator('samp').last()).toHaveText('Could not connect to Redis at 127.0.0.1:7002: Connection refused', { timeout: patience });
});

test('a command with too many lines names the limit instead of running', async ({ open }) => {
  const block = (lines) => `$ echo${' \\\na'.repeat(lines)}`;
  expect(commandsOf(block(200))).toEqual([{ prompt: '$ ', target: 'shell', text: `echo${' a'.repeat(200)}`, output: [] }]);
  const page = await article(open, bodyOf([block(201)]));
  await page.getByRole('button', { name: /^Run: / }).click();
  await expect(page.locator('samp')).toContainText('limit of 200 continuation lines');
});
