// The article works in each generator's site, under a sub-path and with Slotlab on another origin.

import { spawnSync } from 'node:child_process';
import { expect as baseExpect } from '@playwright/test';
import { home } from '../browser/elsewhere.mjs';
import { patience, screenshot, test } from '../browser/harness.mjs';
import { folder, startServer } from '../browser/server.mjs';
import { hasTheme, runBlock } from '../browser/site.mjs';
import { buildSite } from './build.mjs';
import { generators } from './generators.mjs';

const expect = baseExpect.configure({ timeout: patience });
const BASE = 'blog/';
const LIVE_BLOCKS = 4;
/** Themes load web fonts, which the tests do without. */
const stayLocal = (context) => context.route(({ hostname }) => ![home.hostname, '127.0.0.1'].includes(hostname), (route) => route.fulfill({ body: '' }));

/** Serves a built site, with real addresses in place of the guide's two placeholders. */
async function serveSite(out) {
  const server = await startServer({
    async site(path) {
      const content = path.startsWith(BASE) ? await folder(out)(path.slice(BASE.length)) : undefined;
      if (!/\.(html|js|xml)$/.test(path)) return content;
      return content?.toString().replaceAll('https://YOUR-SLOTLAB/', home.href).replaceAll('https://example.org/', server.address);
    },
  });
  return server.address + BASE;
}

/** Checks that the site's blocks are all there, once, and returns what Slotlab has added below them. */
async function liveBlocks(page, { copyButton, showsTitles }) {
  await expect(page.locator('.slotlab-block')).toHaveCount(LIVE_BLOCKS);
  const texts = await page.locator('pre:visible code').allInnerTexts();
  expect(texts.map((text) => text.slice(0, 11))).toEqual(['x-node: &no', '$ docker co', '$ docker ps', expect.anything(), '> config ge']);
  await expect(page.getByText('redis-cluster.yml')).toBeVisible();
  const colours = await page.locator('pre').first().locator('span:visible').evaluateAll((all) => all.map((it) => getComputedStyle(it).color));
  expect(new Set(colours).size).toBeGreaterThan(1);
  if (copyButton) await expect(page.locator(copyButton)).toHaveCount(texts.length);
  if (showsTitles) await expect(page.getByText('The project')).toBeVisible();
  return page.locator('.slotlab-block').all();
}

async function expectClusterInView(block) {
  await expect(block.locator('iframe')).toBeInViewport({ ratio: 0.99 });
  const [frame, text] = [await block.locator('iframe').boundingBox(), await block.page().getByText('An ordinary block:').boundingBox()];
  expect(frame.height).toBeGreaterThanOrEqual(420);
  expect(Math.abs(frame.width - Math.max(text.width, 320))).toBeLessThan(4);
}

for (const [name, generator] of Object.entries(generators)) {
  // Any other console error fails the test, including one of hydration. `src` is looked for in two folders.
  const openSite = async (open, path, viewport) => open({
    path: await serveSite(buildSite(name).out) + path, viewport, colorScheme: 'light', prepare: stayLocal, expected: /status of 404/,
  });

  test(`${name}: slotlab test passes the article`, () => {
    const { status, stdout, stderr, error } = spawnSync(process.env.SLOTLAB_BIN, ['test', buildSite(name).article], { encoding: 'utf8' });
    expect(status, error?.message ?? stdout + stderr).toBe(0);
    expect(stdout).toContain('8 passed');
  });

  test(`${name}: the article runs after a direct load, and follows the theme`, async ({ open }) => {
    const page = await openSite(open, generator.url, { width: 1280, height: 900 });
    const [file, , keys] = await liveBlocks(page, generator);
    await file.locator('.edit').click();
    await expect(file.locator('textarea')).toHaveValue(/^x-node: &node\n {2}image.*\n.*yes\n\nservices:\n/);
    await screenshot(page, `recipe-${name}-light`);
    expect(await runBlock(keys)).toEqual(['b', 'OK', '"42"']);
    await expectClusterInView(keys);
    await hasTheme(keys.locator('iframe'), 'light');

    await generator.darken(page);
    await hasTheme(keys.locator('iframe'), 'dark');
    await expect(page.locator('.slotlab-block')).toHaveCount(LIVE_BLOCKS);
    await expect(page.locator('pre:visible'), 'the results have replaced the blocks that ran').toHaveCount(2);
    await screenshot(page, `recipe-${name}-dark`);
    for (const element of ['slotlab-lab', 'slotlab-hash']) {
      const frame = page.locator(`${element} iframe`);
      await frame.scrollIntoViewIfNeeded();
      await hasTheme(frame, 'dark');
      expect((await frame.boundingBox()).height).toBeGreaterThan(350);
    }
  });

  test(`${name}: at 360 pixels the article runs after navigation, and keeps an edit`, async ({ open }) => {
    const page = await openSite(open, '', { width: 360, height: 664 });
    // The site's router must have started.
    await page.waitForLoadState('networkidle');
    await page.locator('html:not([data-has-hydrated=false])').evaluate(() => { globalThis.isSameDocument = true; });
    await page.getByRole('link', { name: 'Read on' }).click();
    const block = (await liveBlocks(page, generator)).at(-1);
    expect(await page.evaluate(() => globalThis.isSameDocument)).toBe(generator.isSinglePage);
    await block.locator('.edit').click();
    await block.getByRole('textbox').press('ControlOrMeta+End');
    // These letters are keyboard shortcuts of some sites.
    await page.keyboard.type('\n> ping snp/f');

    await page.goBack();
    await expect(page.locator('.slotlab-block, iframe')).toHaveCount(0);
    await page.getByRole('link', { name: 'Read on' }).click();
    await expect(page.locator('.slotlab-block')).toHaveCount(LIVE_BLOCKS);
    expect(await runBlock(block)).toEqual([expect.stringContaining('"4321"'), '"snp/f"']);
    await expectClusterInView(block);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
    await screenshot(page, `recipe-${name}-phone`);
  });
}
