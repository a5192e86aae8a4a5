// The playground's layout: the bar, the size of the stage, and what scrolls.

import { expect as baseExpect } from '@playwright/test';
import { laptop, patience, phone, screenshot, test } from './harness.mjs';
import { button, card, controlTab, panel, press, ready, speed, told, topic, writePinned } from './learner.mjs';

const expect = baseExpect.configure({ timeout: patience });

test('the arrow keys open the tabs, and a reload keeps the open one', async ({ open }) => {
  const page = await open();
  await controlTab(page, 'keys');
  for (const [key, name] of [['ArrowRight', 'Failures'], ['ArrowRight', 'Nodes'], ['End', 'Failures'], ['ArrowLeft', 'Keys'], ['Home', 'Nodes']]) {
    await page.keyboard.press(key);
    await expect(page.getByRole('tab', { name, selected: true })).toBeFocused();
  }
  await page.reload();
  await expect(page.getByRole('tabpanel', { name: 'Nodes' })).toBeVisible();
});

test('the tabs lead to each topic, and the bar leads back', async ({ open }) => {
  const page = await open({ viewport: phone });
  const topics = {
    '.hashing': () => topic(page, 'hash'),
    '.builder': () => topic(page, 'build'),
    '.create-step': async () => {
      await topic(page, 'build');
      await button(page, 'How the running cluster was created').click();
    },
    '.what-if': () => topic(page, 'what-if'),
  };
  for (const [part, openTopic] of Object.entries(topics)) {
    await openTopic();
    await expect(page.locator(part)).toBeInViewport();
    await controlTab(page, 'keys');
    await expect(page.locator(part)).toBeHidden();
  }
});

test('on a laptop the stage keeps its size with a narration and node details', async ({ open }) => {
  const page = await open({ viewport: laptop, pace: 'step' });
  await ready(page);
  const stage = { x: 400, y: 56, width: 880, height: 564 };
  expect(await page.locator('#stage').boundingBox()).toEqual(stage);
  await press(page, '7001', 'k');
  await page.locator('.is-chapter').waitFor();
  await panel(page, 'Node');
  for (const part of ['.insp', '.control-bar', '.time', '#cli']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  expect(await page.locator('#stage').boundingBox()).toEqual(stage);
});

for (const [path, text] of [['', '.lead'], ['?course=shop-slots.grow', '.lesson-body']]) {
  test(`at 400% zoom ${path ? 'an exercise' : 'the playground'} scrolls as one page`, async ({ open }) => {
    const page = await open({ viewport: { width: 320, height: 180 }, path });
    expect(await page.locator(`#app ${text}`).evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
    expect((await page.locator('#stage').boundingBox())?.height).toBeGreaterThanOrEqual(280);
    await page.mouse.move(160, 20);
    await page.mouse.wheel(0, 4000);
    await expect(page.locator('.main-action, .class > .on')).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  });
}

test('a phone shows every choice of a question', async ({ open }) => {
  for (const step of ['shop-redirects.migrating', 'shop-failover.successor', 'shop-writes.wait-reply']) {
    const page = await open({ viewport: phone, path: `?course=${step}`, hasTouch: true });
    await expect(page.locator('.choices')).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.class > .on')).toBeInViewport({ ratio: 0.99 });
    await page.close();
  }
});

for (const locale of ['en-US', 'ko-KR']) {
  test(`every control of each tab has a name: ${locale}`, async ({ open }) => {
    const page = await open({ locale, path: '?keys=user:1..10' });
    for (const name of /** @type {const} */ (['nodes', 'keys', 'failures'])) {
      await controlTab(page, name);
      const controls = await page.locator(':is(.control-bar, .control-panel) :is(button, input, select, textarea):visible').all();
      expect(controls.length).toBeGreaterThan(3);
      for (const control of controls) await expect(control).toHaveAccessibleName(/\S/);
    }
  });
}

test('a phone shows a lost write and its pinned key without scrolling', async ({ open }) => {
  const page = await open({ realTime: true, viewport: phone, hasTouch: true, isMobile: true, pace: 'step', path: '?keys=user:1..10' });
  await button(page, 'Close these steps').tap();
  await controlTab(page, 'failures');
  for (const name of ['Cut network…', /Cut off.*7002/]) await button(page, name).tap();
  await writePinned(page, 'paid');
  await speed(page, '5×');
  await expect(async () => {
    const play = button(page, 'Play (Space)');
    if (await play.isVisible()) await play.tap({ timeout: 5000 });
    await page.locator('[data-node="7005"].master').waitFor({ timeout: 10_000 });
  }).toPass({ timeout: 2 * patience });
  await told(page);
  await speed(page, /^Auto/);
  await button(page, 'Restore all').tap();
  await expect(page.locator('.is-loss .card-text')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.pin-key del')).toBeInViewport({ ratio: 0.99 });
});

test('the status leads to the remedies, which are chosen by keyboard, watched and applied', async ({ open }) => {
  const page = await open({ realTime: true, viewport: laptop, path: '?keys=user:1..10' });
  const status = page.locator('.state');
  await expect(status).toContainText('10 keys served');
  for (const name of ['7001', '7002']) await press(page, name, 'k');
  await controlTab(page, 'keys');
  await button(status, 'Why is it down?').click();
  await expect(card(page)).toBeFocused();
  await expect(page.locator('#announcement')).toContainText(/No majority.*Works.*Next action: Apply/);
  await button(page, /^\d+ others$/).click();
  const remedies = page.getByRole('listbox', { name: 'Remedies' });
  await remedies.press('Home');
  await expect(remedies).toBeFocused();
  await button(page, 'Watch this copy').click();
  await button(page, 'Back to my cluster').click();
  await expect(page.locator('.card-block .result')).toContainText('Works');
  await button(page, 'Apply').click();
  await speed(page, '5×');
  await expect(status).toContainText('Cluster ok');
});

/**
 * Runs in the page. The parts of the status that are cut off, or leave the header.
 * @param {Element} status
 */
function cutParts(status) {
  const header = status.closest('.top')?.getBoundingClientRect() ?? new DOMRect();
  return [...status.querySelectorAll('span, i')].filter((part) => {
    const { top, right, bottom } = part.getBoundingClientRect();
    const isOutside = top < header.top || header.bottom < bottom || status.getBoundingClientRect().right < right;
    return part.checkVisibility() && (isOutside || part.clientWidth < part.scrollWidth);
  }).map((part) => part.textContent);
}

for (const locale of ['en-US', 'ko-KR']) {
  test(`a phone's header has the whole status, the clock, and Redo after an Undo that stays in place: ${locale}`, async ({ open }) => {
    const page = await open({ realTime: true, viewport: phone, locale, hasTouch: true, isMobile: true, pace: 'step', path: '?keys=user:1..300' });
    const [status, redo] = [page.locator('#app .state'), page.locator('#app .redo')];
    /** Returns where Undo is in each window. @param {string[]} parts */
    const expectHeader = async (parts) => {
      const places = [];
      for (const viewport of [{ width: 560, height: 800 }, { width: 480, height: 700 }, { width: 844, height: 390 }, { width: 360, height: 640 }, phone]) {
        await page.setViewportSize(viewport);
        const soft = expect.configure({ soft: true });
        await soft.poll(() => status.evaluate(cutParts), `the status at ${viewport.width}`).toEqual([]);
        for (const part of parts) await soft(page.locator(`#app ${part}`)).toBeInViewport({ ratio: 0.99 });
        const undo = await page.locator('#app .undo').boundingBox();
        if (parts.includes('.redo')) soft((await redo.boundingBox()).x, `Redo at ${viewport.width}`).toBeGreaterThan(undo.x);
        places.push(undo);
      }
      return places;
    };
    await expect(status).toContainText('300');
    for (const name of ['7001', '7004', '7003']) await press(page, name, 'k');
    await expect(status).toContainText('10922');
    const undoPlaces = await expectHeader(['#labs', '.to-timeline', '.undo', '.to-more']);
    await page.locator('#app .undo').tap();
    await expect(status).toContainText('5461');
    expect(await expectHeader(['#labs', '.to-timeline', '.redo', '.undo', '.to-more'])).toEqual(undoPlaces);
    await screenshot(page, `header-redo-${locale}`);
    await redo.tap();
    await expect(status).toContainText('10922');
  });
}
