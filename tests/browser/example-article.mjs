// The example article works as it is published, and an author's edited copy works without a build.

import { expect } from '@playwright/test';
import { home } from './elsewhere.mjs';
import { patience, screenshot, test } from './harness.mjs';
import { runBlock, serve } from './site.mjs';

const eventually = expect.configure({ timeout: patience });
const FILES = ['index.html', 'article.js', 'article.css', 'marked.js', 'en.md', 'en-1.svg', 'create.txt'];

/** Runs the last block with a command, and returns its output. @param {import('@playwright/test').Page} page @param {string} command */
async function run(page, command) {
  return (await runBlock(page.locator(`pre:has-text("${command}") + .slotlab-block`).last())).join('\n');
}

/** The published files, as an author copies them to another site. */
async function copyOfTemplate() {
  const download = async (name) => [name, await (await fetch(new URL(`article/${name}`, home))).text()];
  const files = Object.fromEntries(await Promise.all(FILES.map(download)));
  files['index.html'] = files['index.html'].replaceAll('"../', `"${home}`);
  return files;
}

for (const [file, width, title] of [['', 700, /with Docker Compose/], ['index.ko.html', 360, /띄워 보는/]]) {
  test(`the example article runs from create to failover at ${width} pixels`, async ({ open }) => {
    const page = await open({ path: new URL(`article/${file}`, home).href, viewport: { width, height: 800 } });
    await eventually(page).toHaveTitle(title);
    // The article's own text leaves this line out.
    expect(await run(page, 'docker logs redis_cluster_entry')).toContain('Performing Cluster Check');

    for (const [element, text] of [['slotlab-lab[topic]', /anti-affinity/], ['slotlab-hash', /10,?778/]]) {
      await page.locator(element).scrollIntoViewIfNeeded();
      const root = page.locator(`${element} iframe`).contentFrame().locator('html');
      await eventually(root).toContainText(text, { useInnerText: true });
      await eventually.poll(() => root.evaluate((it) => it.scrollHeight - innerHeight)).toBeLessThanOrEqual(1);
      await screenshot(page, `example-article-${width}-${element}`);
    }

    expect(await run(page, 'get user:1')).toMatch(/127.0.0.1:7005\n"ada"/);
    await screenshot(page, `example-article-${width}-failover`);
    expect(await run(page, 'redis-cli -p 7002 role')).toMatch(/7005\n.*"connected"\n5\) \(integer\) \d+/);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
  });
}

test('a copy of the template shows its author\'s text and pairs', async ({ open }) => {
  const files = await copyOfTemplate();
  const block = '```console\n# redis-cluster\n$ redis-cli -p 7004 role\n```';
  files['en.md'] = `\ufeff${files['en.md'].replace(/^# .*/, '# My cluster').split('## 4.')[0]}${block}`.replaceAll('\n', '\r\n');
  const masters = files['en.md'].match(/replicates \w+/g);
  files['en.md'] = files['en.md'].replace(/replicates \w+/g, () => masters.pop());
  const page = await open({ path: await serve(files), viewport: { width: 360, height: 800 } });
  await eventually(page).toHaveTitle('My cluster');
  expect(await run(page, 'redis-cli -p 7004 role')).toContain('(integer) 7003');
});

test('a snippet from the author\'s computer uses the published Slotlab', async ({ open }) => {
  const [files, local] = [await copyOfTemplate(), await serve({ 'index.html': 'No Slotlab' })];
  files['en.md'] = `<script src="${local}embed.js" async></script><slotlab-lab home="${local}" start="now" topic="hash"></slotlab-lab>`;
  const page = await open({ path: await serve(files) });
  await eventually(page.frameLocator('iframe').locator('.hashing')).toBeVisible();
});
