// The first minute, as somebody plays it who has never heard of Redis Cluster: add keys, kill a master,
// see them served again. By pointer, finger and keyboard; a picture of every chapter is kept.

import { check, desktop, phone, screenshot, test } from './harness.mjs';
import { button, clock, inFocus, nodeIs, ready, story } from './learner.mjs';

test.use({ realTime: true });

const frame = { width: 720, height: 480 };
const step = (page) => page.locator('.main-action');

/** One goes on with Tab until it has the focus. */
async function tabTo(page, selector) {
  for (let pressed = 0; pressed < 60; pressed += 1) {
    if (await page.evaluate((selector) => document.activeElement.matches(selector), selector)) {
      return;
    }
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not lead to ${selector}`);
}

async function typed(page, line) {
  if (!await inFocus(page.locator('#cli'))) {
    await page.keyboard.press('`');
  }
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

const walks = {
  'a pointer on a desk': {
    options: { viewport: desktop, locale: 'en-US' },
    write: (page) => step(page).click(),
    kill: (page) => step(page).click(),
    read: (page) => page.locator('#card.is-tour', { hasText: /7004.*95/ }).waitFor(),
    other: '한국어',
  },
  'a finger on a phone': {
    options: { viewport: phone, locale: 'ko-KR', hasTouch: true, isMobile: true },
    write: (page) => step(page).tap(),
    kill: (page) => step(page).tap(),
    read: (page) => page.locator('#card.is-tour', { hasText: /7004.*95/ }).waitFor(),
    other: 'English',
  },
  'a keyboard in a frame': {
    options: { viewport: frame, locale: 'en-US' },
    write: (page) => typed(page, 'set score 42'),
    kill: async (page) => {
      await page.keyboard.press('Escape');
      await tabTo(page, '[data-node="7001"]');
      await page.keyboard.press('Alt+k');
    },
    // The prompt has gone on with who took over.
    read: async (page) => {
      await page.locator('.type .prompt').getByText('7004').waitFor();
      await typed(page, 'get score');
      await page.locator('.answer').getByText('"42"').waitFor();
    },
    other: '한국어',
  },
};

/** Collects the title of every chapter that is shown from now on. `simulation/pacing.rs` tests how long each stays. */
const watchChapters = (page) => page.evaluateHandle(() => {
  const titles = new Set();
  new MutationObserver(() => {
    const title = document.querySelector(':is(.is-chapter, .is-summary) #card-title');
    if (title) titles.add(title.textContent);
  }).observe(document.body, { subtree: true, childList: true, characterData: true });
  return titles;
});

/** A picture of each chapter while it is told, until the card of the whole failure is there. */
async function pictures(page, name) {
  let title = '';
  for (let nth = 1; await story(page).count() === 0; nth += 1) {
    const next = await page.waitForFunction((before) => {
      const now = document.querySelector(':is(.is-chapter, .is-summary) #card-title')?.textContent;
      return now !== before && now;
    }, title);
    title = await next.jsonValue();
    await screenshot(page, `walk-${name}-${nth}`);
  }
}

/** The same again in the other language, step by step: time stands still at each. */
async function retold(page, name, other) {
  if (!await button(page, other).isVisible()) {
    await page.locator('.to-more').click();
  }
  await button(page, other).click();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('Home');
  const titles = new Set();
  for (let nth = 1; nth <= 7; nth += 1) {
    await page.keyboard.press('.');
    titles.add(await page.locator('#card-title').textContent());
    const moment = await clock(page);
    await screenshot(page, `walk-${name}-other-${nth}`);
    check(await clock(page) === moment, `time runs on after step ${nth}`);
  }
  check(titles.size === 7, `steps do not lead on: ${[...titles].join(', ')}`);
}

for (const [how, { options, write, kill, read, other }] of Object.entries(walks)) {
  test(`the first minute with ${how}: a key outlives its master, and one has seen why`, async ({ open }) => {
    const page = await open(options);
    const name = `${options.locale.slice(0, 2)}-${options.viewport.width}x${options.viewport.height}`;
    await ready(page);
    await screenshot(page, `walk-${name}-0`);
    await write(page);
    await page.locator('.main-action.danger').waitFor({ state: 'attached' });
    const chapters = await watchChapters(page);
    await kill(page);
    await nodeIs(page, '7001', 'off');
    await pictures(page, name);
    // Death, suspicion, agreement, the request for votes, two votes, promotion and the summary.
    const titles = await chapters.evaluate((it) => [...it]);
    check(titles.length >= 8, `a chapter is missing: ${titles.join(', ')}`);
    const title = await page.locator('#card-title').textContent();
    check(/7004.*7001/.test(title), `the card says: ${title}`);
    await nodeIs(page, '7004', 'master');
    await story(page).getByText(/Tour complete|둘러보기 완료/).waitFor();
    await read(page);
    await screenshot(page, `walk-${name}-read`);
    await retold(page, name, other);
  });
}
