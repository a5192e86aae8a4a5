// The views, and the stage beside open panels.

import { readFileSync } from 'node:fs';
import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { failOver, inFocus, node, ready, toggleConsole, view } from './learner.mjs';

test.use({ realTime: true });

const VIEWS = ['Ring', 'Hosts', 'Slots', 'Beliefs', 'Sequence', 'Requests'];

test('each view is reached by its key, has a table and is saved as SVG', async ({ open }) => {
  const page = await open();
  await ready(page);
  await failOver(page);
  for (const [index, name] of VIEWS.entries()) {
    await page.locator('#stage').focus();
    await page.keyboard.press(String(index + 1));
    await page.locator('.views .btn', { hasText: name }).waitFor();
    await screenshot(page, `view-${name}`);
    const [download] = await Promise.all([page.waitForEvent('download'), view(page, 'Save as SVG')]);
    const svg = readFileSync(await download.path(), 'utf8');
    check(svg.startsWith('<svg') && svg.includes('7004') && svg.includes('font-family='), `${name}: ${svg.slice(0, 200)}`);
    await view(page, 'Show as a table');
    await page.locator('.diagram table', { hasText: '7004' }).first().waitFor();
    await view(page, 'Show as a table');
  }
});

test('nodes and slots are selected with the arrow keys', async ({ open }) => {
  const page = await open({ path: '?view=hosts' });
  await page.locator('.diagram [data-node="7001"]').focus();
  await page.keyboard.press('ArrowRight');
  check(await inFocus(node(page, '7004')), 'its replica is beside it');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog', { name: '7004' }).waitFor();
  await page.keyboard.press('Escape');
  await view(page, 'Slots');
  await page.locator('.slot-grid').press('End');
  await page.getByText('Slot 16383: 7003').waitFor();
  await page.locator('.slot-grid').press('ArrowUp');
  await page.getByText('Slot 16255: 7003').waitFor();
});

/** The names of the nodes that a click at their centre would miss. */
const coveredNodes = (page) => page.evaluate(() => {
  const nodes = [...document.querySelectorAll('.stage [data-node]')];
  const isHit = (it) => {
    const { x, y, width, height } = it.querySelector('.disc, .mark').getBoundingClientRect();
    return it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  return nodes.length === 6 ? nodes.filter((it) => !isHit(it)).map((it) => it.dataset.node) : ['not all are drawn'];
});

for (const viewport of [{ width: 1440, height: 900 }, { width: 1024, height: 768 }, phone, { width: 375, height: 667 }]) {
  test(`every node can be clicked with any panels open at ${viewport.width} × ${viewport.height}`, async ({ open }) => {
    const page = await open({ viewport });
    await ready(page);
    // Each step changes one panel; together they pass through all eight combinations.
    for (const [step, key] of ['[', ']', '[', 'console', '[', ']', '['].entries()) {
      await page.locator('#stage').focus();
      await (key === 'console' ? toggleConsole(page) : page.keyboard.press(`Alt+${key}`));
      await page.locator('[data-awaits]').waitFor({ state: 'detached' });
      const isClear = await becomes(async () => (await coveredNodes(page)).length === 0);
      await screenshot(page, `panels-${viewport.width}-${step}`);
      check(isClear, `step ${step}: ${await coveredNodes(page)}`);
      const stage = await page.locator('#stage').boundingBox();
      // The files open above the prompt, and take their height from the stage.
      const height = await page.locator('.has-files').count() ? 160 : 320;
      check(viewport.width < 840 || (480 <= stage.width && height <= stage.height), `step ${step}: ${JSON.stringify(stage)}`);
    }
  });
}
