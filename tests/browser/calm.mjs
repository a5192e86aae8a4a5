// The playground on a first visit: few controls, and a tour whose main button stays.

import { expect as baseExpect } from '@playwright/test';
import { becomes, desktop, laptop, patience, phone, screenshot, test } from './harness.mjs';
import { button, card, controlTab, details, press, ready, story, toggleDetails, topic } from './learner.mjs';
import { faults } from './look.mjs';

const expect = baseExpect.configure({ timeout: patience });
const firstVisit = { returning: false, pace: null, viewport: laptop };
const devices = {
  laptop: firstVisit,
  phone: { ...firstVisit, viewport: phone, locale: 'ko-KR', hasTouch: true, isMobile: true },
};
const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=button], [role=slider], [tabindex="0"]';

for (const [name, options] of Object.entries(devices)) {
  test(`the first screen of a ${name} has at most 27 controls`, async ({ open }) => {
    const page = await open(options);
    await ready(page);
    await page.locator('#first').waitFor({ state: 'detached' });
    await screenshot(page, `calm-${name}`);
    const controls = await page.locator(CONTROLS).filter({ visible: true }).allTextContents();
    expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(27);
    for (const part of ['.main-action', '#card.is-tour', '#add-keys', '.course-offer', '.control-bar']) {
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    }
    expect(await faults(page)).toEqual([]);
  });

  test(`on a ${name} the tour's button keeps its place and the focus, and the course is offered beside it`, async ({ open }) => {
    const page = await open({ ...options, pace: 'step', reducedMotion: 'reduce' });
    await ready(page);
    await page.locator('#first').waitFor({ state: 'detached' });
    const main = page.locator('.main-action');
    const { width, ...place } = await main.boundingBox();
    const advance = async () => {
      await expect(main).toBeFocused();
      // The button grows into the room of a second one, so the same spot still presses it.
      const box = await main.boundingBox();
      expect(box).toMatchObject(place);
      expect(box.width).toBeGreaterThanOrEqual(width);
      await page.keyboard.press('Enter');
      await page.locator('[data-awaits]').waitFor({ state: 'detached' });
    };
    await main.focus();
    await advance();
    await expect(main).toHaveClass(/danger/);
    await expect(page.locator('#card.is-tour')).toContainText('95');
    await advance();
    let nextEnd = 0;
    const next = async () => {
      nextEnd = Math.max(nextEnd, await main.evaluate((it) => it.getBoundingClientRect().right));
      await advance();
    };
    expect(await readChapters(page, next)).toBeGreaterThanOrEqual(6);
    await expect(page.locator('#card.is-tour')).toContainText('95');
    const course = button(card(page), /course|코스/);
    expect((await course.boundingBox()).x, 'the course is not where Next was').toBeGreaterThan(nextEnd);
    await expect(main).toBeDisabled();
    await expect(story(page)).toBeVisible();
    await screenshot(page, `calm-${name}-end`);
    await advance();
    await expect(page.getByRole('dialog')).toBeHidden();
    await card(page).locator('.to-details').click();
    await expect(button(card(page), /Replay with one change|하나만 바꿔/)).toBeVisible();
    await course.click();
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
  const paused = page.locator('.app:has(.is-chapter)').getByRole('button', { name: /^(Play|재생) \(Space\)/ });
  let count = 0;
  for (; await becomes(() => story(page).or(paused).isVisible()) && !await story(page).isVisible(); count += 1) await next();
  return count;
}

test('outside the tour Next advances the failover and leaves the focus on the card, and the summary replays it', async ({ open }) => {
  const page = await open({ ...firstVisit, pace: 'step', reducedMotion: 'reduce' });
  await ready(page);
  await press(page, '7001', 'k');
  const titles = new Set();
  await readChapters(page, async () => {
    titles.add(await page.locator('.is-chapter #card-title').textContent());
    await button(page, 'Next').press('Enter');
    await page.locator('[data-awaits]').waitFor({ state: 'detached' });
  });
  await expect(card(page)).toBeFocused();
  expect(titles.size, [...titles].join(', ')).toBeGreaterThanOrEqual(5);
  await details(page);
  await button(story(page), 'Watch in slow motion').click();
  await expect(page.locator('.is-chapter .card-text')).not.toBeEmpty();
});

test('the tour follows own keys into every tab and over a reload, and stays closed', async ({ open }) => {
  const page = await open(firstVisit);
  await page.locator('#add-keys').fill('{score}:1..7');
  await page.keyboard.press('Enter');
  const step = page.locator('#card.is-tour', { hasText: '7001 holds 7 keys' });
  for (const tab of ['nodes', 'failures', 'keys']) {
    await controlTab(page, tab);
    await expect(step).toBeInViewport({ ratio: 0.99 });
  }
  await page.reload();
  await expect(step).toBeVisible();
  await button(page, 'Close these steps').click();
  await expect(step).toBeHidden();
  await page.reload();
  await ready(page);
  await expect(page.locator('.is-tour')).toHaveCount(0);
});

test('in every topic the text is left of the picture, or below it in a narrow window', async ({ open }) => {
  const page = await open(firstVisit);
  await ready(page);
  for (const name of ['hash', 'build', 'keys', 'what-if']) {
    await (name === 'keys' ? controlTab : topic)(page, name);
    for (const [viewport, left] of [[desktop, 440], [laptop, 400], [{ width: 639, height: 900 }, 0]]) {
      await page.setViewportSize(viewport);
      const [text, stage] = [await page.locator('.lead').boundingBox(), await page.locator('#stage').boundingBox()];
      expect([text.x, Math.round(stage.x), stage.y + stage.height <= text.y], name).toEqual([0, left, left === 0]);
    }
  }
});

for (const [name, viewport] of Object.entries({ laptop, phone })) {
  test(`a ${name} has room for the application's picture, options and buttons`, async ({ open }) => {
    const page = await open({ realTime: true, ...firstVisit, viewport, path: '?client=lettuce:6.8' });
    for (const action of ['Kill 7001', 'Freeze 7001', 'Freeze 7001 for 3 s']) await expect(button(page, action)).toBeInViewport({ ratio: 0.99 });
    await button(page, 'Kill 7001').click();
    const option = page.getByRole('combobox', { name: 'RedisURI.timeout' });
    await toggleDetails(page);
    await option.selectOption({ label: '1 s' });
    await page.locator('.replay[aria-busy=false]').waitFor({ state: 'attached' });
    await expect(option).toBeInViewport({ ratio: 0.9 });
    if (viewport === phone) await toggleDetails(page);
    await expect(page.locator('.replay-chart')).toBeInViewport({ ratio: 0.9 });
    await screenshot(page, `calm-${name}-options`);
    await button(page, 'Watch the replay').click();
    await expect(page.locator('.diagram-svg')).toBeInViewport({ ratio: 0.95 });
  });
}
