// The playground on a first visit: few controls, a main button that stays, and tools that appear when they are needed.

import { expect as baseExpect } from '@playwright/test';
import { becomes, desktop, patience, phone, screenshot, test } from './harness.mjs';
import { button, press, ready, story } from './learner.mjs';
import { faults } from './look.mjs';

const expect = baseExpect.configure({ timeout: patience });
const laptop = { width: 1280, height: 720 };
const firstVisit = { allTools: false, pace: null, viewport: laptop };
const devices = {
  laptop: firstVisit,
  phone: { ...firstVisit, viewport: phone, locale: 'ko-KR', hasTouch: true, isMobile: true },
};
const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=button], [role=slider], [tabindex="0"]';

for (const [name, options] of Object.entries(devices)) {
  test(`the first screen of a ${name} has at most 25 controls`, async ({ open }) => {
    const page = await open(options);
    await ready(page);
    await page.locator('#first').waitFor({ state: 'detached' });
    await screenshot(page, `calm-${name}`);
    const controls = await page.locator(CONTROLS).filter({ visible: true }).allTextContents();
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(25);
    for (const part of ['.tour-button', '.course-offer', '.invitation', '.top .all-tools', '.steps']) {
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    }
    expect(await faults(page)).toEqual([]);
  });

  test(`on a ${name} the tour's button keeps its place and the focus, and leads to the course`, async ({ open }) => {
    const page = await open(options);
    await ready(page);
    await page.locator('#first').waitFor({ state: 'detached' });
    const main = page.locator('.tour-button');
    const place = await main.boundingBox();
    const advance = async () => {
      await expect(main).toBeFocused();
      expect(await main.boundingBox()).toEqual(place);
      await page.keyboard.press('Enter');
      await page.locator('[data-awaits]').waitFor({ state: 'detached' });
    };
    await main.focus();
    await advance();
    await expect(main).toHaveClass(/danger/);
    await expect(page.locator('.answer').getByText('OK')).toBeInViewport();
    await expect(page.locator('.time')).toBeHidden();
    await advance();
    await expect(page.locator('.time')).toBeVisible();
    expect(await readChapters(page, advance)).toBeGreaterThanOrEqual(6);
    await expect(main).toContainText('get score');
    await expect(page.locator('.tour-result')).toBeInViewport();
    await advance();
    await expect(main).toHaveText(/course|코스/);
    await expect(story(page)).toBeVisible();
    await screenshot(page, `calm-${name}-end`);
    await advance();
    await expect(page.getByRole('dialog')).toBeVisible();
  });
}

/**
 * Calls `next` whenever the narration waits, until the summary is shown.
 * @param {import('@playwright/test').Page} page
 * @param {() => Promise<void>} next
 * @returns {Promise<number>} how often it waited
 */
async function readChapters(page, next) {
  const paused = page.locator('.app:has(.telling)').getByRole('button', { name: /^(Play|재생) \(Space\)/ });
  let count = 0;
  for (; await becomes(() => story(page).or(paused).isVisible()) && !await story(page).isVisible(); count += 1) await next();
  return count;
}

test('outside the tour the last Next leaves the focus in the text', async ({ open }) => {
  const page = await open(firstVisit);
  await ready(page);
  await press(page, '7001', 'k');
  await readChapters(page, async () => {
    await button(page, 'Next').press('Enter');
    await page.locator('[data-awaits]').waitFor({ state: 'detached' });
  });
  await expect(page.locator('.lead')).toBeFocused();
});

test('All tools is remembered, and a laptop keeps the labels and the name of the lab either way', async ({ open }) => {
  const page = await open(firstVisit);
  for (const visible of [false, true, false]) {
    await ready(page);
    await page.locator('#first').waitFor({ state: 'detached' });
    for (const tool of ['.time', '.views', '.panels', '.server', '.add-tool', '.undo', '.type .ib']) {
      await expect(page.locator(tool)).toBeVisible({ visible });
    }
    for (const label of ['replica of 7001', 'serves slots 0–5460']) await expect(page.locator('.stage-svg text', { hasText: label })).toBeVisible();
    expect(await page.locator('#labs span').first().evaluate((it) => it.clientWidth / it.scrollWidth)).toBe(1);
    await button(page, 'All tools').click();
    await expect(button(page, 'All tools')).toHaveAttribute('aria-pressed', String(!visible));
    await page.reload();
  }
});

test('typing, an address and Empty lab reveal the tools that they need', async ({ open }) => {
  const page = await open({ ...firstVisit, path: '?view=hosts' });
  await expect(page.locator('.views')).toBeVisible();
  await page.getByRole('textbox', { name: 'Type a command' }).click();
  await page.keyboard.type('set score 42\n');
  await expect(page.locator('.answer').getByText('OK')).toBeInViewport();
  await expect(page.locator('.undo')).toBeVisible();
  await expect(page.locator('.panels')).toBeHidden();
  await page.locator('#labs').click();
  await page.getByRole('button', { name: /^Empty lab/ }).click();
  await expect(page.locator('.panels')).toBeVisible();
});

test('in every topic the text is left of the picture, or below it in a narrow window', async ({ open }) => {
  const page = await open(firstVisit);
  await ready(page);
  for (const topic of ['Hash a key', 'Build a cluster', 'Fail over', 'What if']) {
    await button(page, topic).click();
    await expect(button(page, topic)).toHaveAttribute('aria-current', 'page');
    for (const [viewport, left] of [[desktop, 440], [laptop, 400], [{ width: 839, height: 900 }, 0]]) {
      await page.setViewportSize(viewport);
      const [text, stage] = [await page.locator('.lead').boundingBox(), await page.locator('#stage').boundingBox()];
      const width = left && topic === 'What if' ? Math.round(0.55 * viewport.width) : left;
      expect([text.x, Math.round(stage.x), stage.y + stage.height <= text.y], topic).toEqual([0, width, left === 0]);
    }
  }
});

for (const [name, viewport] of Object.entries({ laptop, phone })) {
  test(`a ${name} has room for the application's picture, options and buttons`, async ({ open }) => {
    const page = await open({ ...firstVisit, viewport, path: '?client=lettuce:6.8' });
    for (const action of ['Kill 7001', 'Freeze 7001', 'Freeze 7001 for 3 s']) await expect(button(page, action)).toBeInViewport({ ratio: 0.99 });
    await button(page, 'Kill 7001').click();
    const option = page.getByRole('combobox', { name: 'RedisURI.timeout' });
    await option.selectOption({ label: '1 s' });
    await page.locator('.replay[aria-busy=false]').waitFor();
    if (viewport === phone) await button(page, 'Options').click();
    for (const control of [option, button(page, 'Copy')]) await expect(control).toBeInViewport({ ratio: 0.99 });
    await screenshot(page, `calm-${name}-options`);
    await button(page, 'Watch the replay').click();
    await expect(page.locator('.diagram-svg')).toBeInViewport({ ratio: 0.95 });
  });
}
