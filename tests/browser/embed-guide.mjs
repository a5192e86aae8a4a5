// The snippets of docs/write/embed.md work as printed. tests/recipes covers the site generators.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { test } from './harness.mjs';
import { embedScript, hasTheme, html, project, serve, snippets } from './site.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const isScriptTag = (snippet) => /^<script.*<\/script>$/s.test(snippet);

/** Waits until the snippet on the page shows what the guide promises. */
async function expectWorking(page, snippet) {
  const frame = page.frameLocator('iframe');
  if (snippet.includes('hash')) {
    await frame.locator(snippet.includes(' figure') ? '#result' : '#slot', { hasText: /\d/ }).waitFor();
  } else if (snippet.startsWith('<iframe')) {
    await frame.locator('.unwanted').waitFor();
  } else {
    const { nodes } = await page.locator('slotlab-lab').evaluate(({ lab }) => lab.state());
    expect(nodes).toHaveLength(snippet.includes('src=') ? 3 : 6);
  }
  const { width, height } = await page.locator('iframe').boundingBox();
  expect(Math.min(width, height)).toBeGreaterThan(snippet.startsWith('<slotlab-hash figure') ? 200 : 350);
}

test('every element and frame of the guide works', async ({ open }) => {
  const bodies = snippets('html').filter((snippet) => !isScriptTag(snippet));
  expect(bodies.length).toBeGreaterThan(4);
  for (const snippet of bodies) {
    const page = await open({ path: await serve({ ...project, 'index.html': html(embedScript + snippet) }) });
    await expectWorking(page, snippet);
    await page.close();
  }
});

test('the script tags and the API example run, and docs/reference/faults.md has every fault that help lists', async ({ open }) => {
  const example = snippets('js', 'reference/sdk.md').find((snippet) => snippet.includes('lab.seek'));
  const body = `${snippets('html').filter(isScriptTag).join('')}<div id="lab" style="height: 480px"></div>`;
  const page = await open({ path: await serve({ 'index.html': html(body) }) });
  const help = await page.evaluate(`(async () => { ${example}\n return lab.act('help'); })()`);
  const names = help.filter((line) => !line.startsWith(' ')).map((line) => line.split(' ')[0]);
  const notFaults = ['nodes', 'info', 'truth', 'service', 'packets', 'begin', 'application'];
  const table = readFileSync(join(root, 'docs/reference/faults.md'), 'utf8').replaceAll('\\|', '/');
  const examples = table.match(/(?<=^\| `).+?(?=` \|)/gm).flatMap((cell) => cell.split('`, `'));
  expect(examples.map((it) => it.split(' ')[0]).sort()).toEqual(names.filter((name) => !notFaults.includes(name)).sort());
  const on = (node) => (it) => it.replace(/NODE(\.\.\.)?/, node).replace('A / B', '7002 | rest');
  // These need a running replica, so they come before the faults that stop nodes.
  const isOfReplica = (it) => it.includes('replication');
  const lines = [...examples.filter(isOfReplica).map(on('7005')), ...examples.filter((it) => !isOfReplica(it)).map(on('7002'))];
  await page.evaluate(async (faults) => {
    const lab = globalThis.slotlab.embed(document.getElementById('lab'));
    for (const fault of faults) await lab.act(fault);
  }, lines);
});

test('an element follows the site and its theme attribute, before and after it starts', async ({ open }) => {
  const body = `${embedScript}<style>.dark { color: oklch(0.95 0 0) } * { transition: none !important }</style><slotlab-lab></slotlab-lab>`;
  const page = await open({ path: await serve({ 'index.html': html(body) }), colorScheme: 'dark' });
  const [element, frame] = [page.locator('slotlab-lab'), page.locator('iframe')];
  const toggleSite = () => page.evaluate(() => document.documentElement.classList.toggle('dark'));
  await hasTheme(frame, 'light');
  await toggleSite();
  await hasTheme(frame, 'dark');
  await element.evaluate(({ lab }) => lab.run('set score 42'));
  await hasTheme(frame, 'dark');
  await toggleSite();
  await hasTheme(frame, 'light');
  await element.evaluate((it) => it.setAttribute('theme', 'dark'));
  await hasTheme(frame, 'dark');
  await element.evaluate((it) => it.removeAttribute('theme'));
  await hasTheme(frame, 'light');
  await element.evaluate((it) => it.setAttribute('theme', 'system'));
  await hasTheme(frame, 'dark');
  expect(await element.evaluate(({ lab }) => lab.run('get score'))).toContain('"42"');
});

test('the options of the build topic and the views reach the frame', async ({ open }) => {
  const options = { topic: 'build', masters: '4', replicas: '0', hosts: '2', zones: '2', view: 'beliefs' };
  const attributes = Object.entries(options).map(([name, value]) => `${name}="${value}"`).join(' ');
  const page = await open({ path: await serve({ 'index.html': html(`${embedScript}<slotlab-lab ${attributes}></slotlab-lab>`) }) });
  const { searchParams } = new URL(await page.locator('iframe').getAttribute('src'));
  expect(Object.fromEntries(searchParams)).toMatchObject(options);
});

test('an element with keys starts without a click, and never shows the picture of an empty lab', async ({ open }) => {
  const article = (attributes) => serve({ 'index.html': html(`${embedScript}<slotlab-lab keys="user:1..30" ${attributes}></slotlab-lab>`) });
  const page = await open({ path: await article('start="click"'), waitUntil: 'networkidle' });
  const frame = page.frameLocator('iframe');
  await frame.locator('.unwanted').waitFor();
  await expect(frame.locator('.node')).toHaveCount(0);
  await page.goto(await article(''));
  await frame.getByRole('button', { name: '30 keys served' }).waitFor();
});
