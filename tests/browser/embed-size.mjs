// An embed without a height shows its whole picture and text, and Share's snippet opens its author's screen.

import { expect as baseExpect } from '@playwright/test';
import { patience, screenshot, test } from './harness.mjs';
import { button, more } from './learner.mjs';
import { embedScript, html, project, serve } from './site.mjs';

const expect = baseExpect.configure({ timeout: patience });

/** The attributes of each screen, and an element that it has once it is complete. */
const SCREENS = {
  lab: ['', '.main-action'],
  summary: ['script="kill 7001; wait 20 s"', '.is-summary'],
  hash: ['topic="hash" data-key="user:1"', '.hashing'],
  form: ['topic="build" masters="6" replicas="2"', '.builder'],
  affinity: ['topic="build" step="affinity"', '.create-step'],
  source: ['src="docker-compose.yml" topic="build"', '.create-step'],
  report: ['topic="what-if" seeds="1"', '.what-if:not(:has(progress)) .cases'],
  slots: ['view="slots"', '.slot-grid'],
  requests: ['view="requests" script="set foo 1" at="1"', '.hop'],
  lesson: ['lesson="two-masters"', '.choices'],
};

async function openArticle(open, body, width = 700, options = {}) {
  const path = await serve({ 'index.html': html(`<style>body { margin: 0 }</style>${body}`), ...project });
  const page = await open({ path, viewport: { width, height: 800 }, ...options });
  return { page, frame: page.frameLocator('iframe') };
}

const element = (attributes) => `${embedScript}<slotlab-lab start="now" ${attributes}></slotlab-lab>`;
const heightOf = async (page) => (await page.locator('iframe').boundingBox()).height;
const started = (frame, selector) => frame.locator(`body:not(:has(#first)) ${selector}`).first().waitFor();

/** The parts of a frame that have more content than they show. */
const cutOff = (frame) => frame.locator('html, .lead, .diagram-scroll, .design-scroll, .lesson-text, .lesson-body').evaluateAll((all) => (
  all.filter((it) => it.scrollHeight > it.clientHeight + 1).map((it) => `${it.className}: ${it.scrollHeight} > ${it.clientHeight}`)
));

for (const [name, [attributes, selector]] of Object.entries(SCREENS)) {
  test(`nothing is cut off at 700 and 360 pixels: ${name}`, async ({ open }) => {
    const { page, frame } = await openArticle(open, element(attributes));
    await started(frame, selector);
    for (const width of [700, 360]) {
      await page.setViewportSize({ width, height: 1800 });
      await expect.poll(() => frame.locator(':is(.diagram-svg, .design-board, .stage-svg)').first().evaluate((it) => it.clientWidth)).toBeLessThan(width);
      await expect.poll(() => cutOff(frame)).toEqual([]);
      await screenshot(page, `embed-size-${width}-${name}`);
      expect(await heightOf(page)).toBeLessThan(name === 'report' ? 4000 : 2400);
    }
  });
}

test('the panel of a sandbox covers no node, and the frame fits a phone', async ({ open }) => {
  const sandbox = element('lab="tutorial-6" keys="user:1..300" view="ring" steps="no" task="Try anything."');
  const { page, frame } = await openArticle(open, sandbox, 390);
  await started(frame, '.collapsed');
  for (const name of ['Nodes', 'Keys', 'Failures']) {
    await frame.getByRole('tab', { name }).click();
    await expect(frame.locator('.overlay .tab-panel')).toBeVisible();
    await expect.poll(() => frame.locator('.app').evaluate((app) => {
      const panel = app.querySelector('.text-column').getBoundingClientRect();
      return [...app.querySelectorAll('.node .disc')].filter((it) => it.getBoundingClientRect().bottom < panel.top).length;
    })).toBe(6);
    expect((await frame.getByRole('tab', { name }).boundingBox()).y).toBeLessThan(480);
    expect(await heightOf(page)).toBeLessThanOrEqual(664);
  }
  await frame.locator('[data-node="7002"]').press('Alt+k');
  await frame.locator('.is-summary').waitFor({ timeout: 120_000 });
  expect(await heightOf(page)).toBeLessThanOrEqual(664);
  await expect(frame.locator('.card-actions')).toBeInViewport({ ratio: 0.95 });
});

test('a height from the attribute or a style sheet stays', async ({ open }) => {
  for (const height of ['height="400"', 'style="height: 400px"']) {
    const { page, frame } = await openArticle(open, element(`topic="hash" ${height}`));
    await started(frame, '.hashing');
    await expect(frame.locator('html')).not.toHaveAttribute('data-auto-height');
    expect(await heightOf(page)).toBe(400);
  }
});

test('an embed does not scroll its article, and shrinks when the reader closes something', async ({ open }) => {
  const { page, frame } = await openArticle(open, `<p style="height: 760px"></p>${element('topic="build" step="slots"')}`);
  await started(frame, '.create-step :text("Lesson:")');
  await expect.poll(() => cutOff(frame)).toEqual([]);
  expect(await page.evaluate(() => [scrollY, document.activeElement.tagName])).toEqual([0, 'BODY']);
  const [before, allLines] = [await heightOf(page), frame.locator('.create-output > p button')];
  await allLines.click();
  await expect.poll(() => heightOf(page)).toBeGreaterThan(before + 300);
  await allLines.click();
  await expect.poll(() => heightOf(page)).toBeLessThanOrEqual(before);
});

test("Share's element passes every option of the screen to its frame", async ({ open }) => {
  for (const [query, selector] of [
    ['topic=hash&key=%7Ba%22%7D&view=slots', '.hashing'],
    ['topic=build&masters=4&timeout=900&moved=7001:2&create=steps&step=affinity', '.create-step'],
    ['topic=what-if&seeds=1&max-downtime=3&conf=appendonly+yes%0Ahz+20', '.what-if'],
  ]) {
    const author = await open({ path: `?${query}` });
    await more(author, 'Share');
    await button(author, 'Embed, or save a picture').click();
    if (query.includes('hash')) await button(author, 'Playground').click();
    await started(author.frameLocator('iframe'), selector);
    await expect.poll(() => cutOff(author.frameLocator('iframe'))).toEqual([]);
    await screenshot(author, 'embed-size-dialog');
    const snippet = await author.getByRole('textbox', { name: 'HTML' }).inputValue();
    await author.close();
    const { page, frame } = await openArticle(open, snippet);
    await started(frame, selector);
    const { searchParams } = new URL(await page.locator('iframe').getAttribute('src'));
    expect(Object.fromEntries(searchParams)).toMatchObject(Object.fromEntries(new URLSearchParams(query)));
    await page.close();
  }
});

test('after Watch at the end of a long report, the cluster and its menu are on the screen', async ({ open }) => {
  const [attributes, selector] = SCREENS.report;
  const { page, frame } = await openArticle(open, `${element(attributes)}<p style="height: 4000px"></p>`, 360, { realTime: true });
  await started(frame, selector);
  await expect.poll(() => cutOff(frame)).toEqual([]);
  await frame.locator('.watch').last().click();
  await expect(frame.locator('.stage-svg')).toBeInViewport({ ratio: 0.9 });
  await frame.locator('[data-node="7002"]').click();
  await expect(frame.locator('.menu')).toBeInViewport({ ratio: 0.9 });
  await screenshot(page, 'embed-size-menu');
});
