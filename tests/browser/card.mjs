// The one card: the result of each press is in view without scrolling, and a screen reader hears it once.

import { readFileSync } from 'node:fs';
import { expect as baseExpect } from '@playwright/test';
import { laptop, patience, phone, screenshot, test } from './harness.mjs';
import { button, card, controlTab, more, nodeIs, press, ready, say, tab, view, writePinned } from './learner.mjs';
import { expectRoom } from './room.mjs';

const expect = baseExpect.configure({ timeout: patience });
const DEVICES = {
  'a laptop': { viewport: laptop },
  'a phone': { viewport: phone, hasTouch: true, isMobile: true },
  'a phone in Korean': { viewport: phone, hasTouch: true, isMobile: true, locale: 'ko-KR' },
};
const MAX_BUTTONS = 9;

/** Runs in the page: what has to be scrolled to, and how often the title would be heard. */
function inspect() {
  const title = document.getElementById('card-title').textContent;
  const regions = [...document.querySelectorAll('[role=status], [role=alert], [aria-live]:not([aria-live=off])')];
  const scrolls = (it) => it.scrollHeight > it.clientHeight + 1;
  return {
    scrolling: [...document.querySelectorAll('html, .lead, .card-body')].filter(scrolls).map((it) => `${it.className}: ${title}`),
    announcements: regions.filter((it) => it.textContent.includes(title)).length,
  };
}

/** Waits for a kind of card, and checks it. */
async function shows(page, selector) {
  await page.locator(`#card${selector}`).waitFor();
  expect(await page.evaluate(inspect)).toEqual({ scrolling: [], announcements: 1 });
  expect(await page.locator('.lead button:not(.term):visible').count()).toBeLessThanOrEqual(MAX_BUTTONS);
}

for (const [name, options] of Object.entries(DEVICES)) {
  test(`on ${name} the result of each press is in view, and is announced once`, async ({ open }) => {
    const page = await open({ ...options, reducedMotion: 'reduce' });
    const control = (index) => page.locator('.tab-buttons > button').nth(index).click();
    await page.locator('#app .tour-close').click();
    await shows(page, '.is-start');
    await page.locator('.main-action').click();
    await shows(page, '.is-keys:has(.card-text)');

    await controlTab(page, 'nodes');
    await control(0);
    await shows(page, '.is-summary');
    await control(2);
    await shows(page, '.is-move:has(.move-comparison)');
    await shows(page, '.is-move:has(.card-text:has-text("7007"))');

    await controlTab(page, 'failures');
    await control(1);
    await page.locator('.quick-cuts button').first().click();
    await shows(page, '.is-chapter:has(.client-side)');
    await writePinned(page, 'paid');
    await shows(page, '.is-loss');
    await expectRoom(page, 'a lost write with a pin');
    await screenshot(page, `card-loss-${name}`);
    await control(3);
    await nodeIs(page, '7001', 'replica');
    await shows(page, '.is-loss');

    await press(page, '7002', 'k');
    await shows(page, '.is-summary');
    for (const master of ['7003', '7005']) await press(page, master, 'k');
    await shows(page, '.is-diagnosis:has(.result.is-passing)');
    await expectRoom(page, 'an outage');
    await screenshot(page, `card-diagnosis-${name}`);
  });
}

/** Runs in the page: the lines of the card's text, and its buttons, that are partly covered. */
function cutParts() {
  const text = document.createRange();
  text.selectNodeContents(document.querySelector('#card .card-text'));
  const parts = [[document.querySelector('#card .card-body'), text], ...[...document.querySelectorAll('#card .card-actions .btn')].map((it) => [it, it])];
  return parts.filter(([owner, part]) => [...part.getClientRects()].some(({ left, width, top, bottom }) => (
    0 < width && [top + 2, bottom - 2].some((y) => !owner.contains(document.elementFromPoint(left + width / 2, y)))
  ))).map(([owner]) => owner.textContent);
}

for (const [name, options] of Object.entries({ ...DEVICES, 'a narrow window': { viewport: phone } }).filter(([, it]) => it.viewport === phone)) {
  test(`in ${name} the card is whole while the prompt has the focus`, async ({ open }) => {
    const page = await open({ ...options, reducedMotion: 'reduce', pace: 'step' });
    const expectWhole = async (selector) => {
      await page.locator(`#card${selector}`).waitFor();
      await page.locator('#cli').focus();
      await expect.poll(() => page.evaluate(cutParts), selector).toEqual([]);
    };
    await ready(page);
    await page.locator('#first').waitFor({ state: 'detached' });
    await expectWhole('.is-tour');
    await say(page, 'set user:1 a', 'OK');
    await expectWhole(':has(.danger)');
    await screenshot(page, `card-prompt-${name}`);
    await page.locator('.main-action').click();
    await expectWhole('.is-chapter');
    await page.locator('#cli').blur();
    for (const part of ['.main-action', '.tab-panel', '.control-bar > div']) await expect(page.locator(`#app ${part}`)).toBeInViewport({ ratio: 0.99 });
  });
}

test('on a phone, the other views and the notice of a shared lab leave the card and the controls whole', async ({ open }) => {
  const options = { ...DEVICES['a phone'], reducedMotion: 'reduce', pace: 'step', realTime: true };
  const expectWhole = async (page, name) => {
    await view(page, name);
    await page.locator('#card.is-chapter').waitFor();
    await expect.poll(() => page.evaluate(cutParts), name).toEqual([]);
    expect((await page.evaluate(inspect)).scrolling, name).toEqual([]);
  };
  const page = await open({ ...options, path: '?keys=user:1..30' });
  await press(page, '7001', 'k');
  await expectWhole(page, 'Hosts');
  await screenshot(page, 'card-hosts');
  await more(page, 'Share');
  const { search, hash } = new URL(await page.locator('.share .field').first().inputValue());
  await page.close();

  const guest = await open({ ...options, path: search + hash });
  await guest.locator('#app .greeting').waitFor();
  await expectWhole(guest, 'Beliefs');
  await screenshot(guest, 'card-shared-beliefs');
  await expectWhole(guest, 'Ring');
});

test("one node's view of an outage gets the collecting command and no remedy, also in an embed on a phone", async ({ open }) => {
  const listing = readFileSync(new URL('../cases/what-if/faults/two-frozen.one.txt', import.meta.url), 'utf8');
  const page = await open({ viewport: phone });
  await ready(page);
  await page.locator('#app #cli').evaluate((field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, listing);
  await button(page, 'Open as a lab').click();
  await expect(button(card(page), 'Copy the command')).toBeInViewport({ ratio: 0.99 });
  await more(page, 'Share');
  const { hash } = new URL(await page.locator('.share .field').first().inputValue());

  const embed = await open({ viewport: phone, path: `?embed${hash}` });
  await expect(button(card(embed), 'Copy the command')).toBeInViewport({ ratio: 0.99 });
  await expect(button(card(embed), 'Apply')).toHaveCount(0);
  await button(card(embed), 'Details').click();
  await expect(embed.locator('.diagnosis > pre')).toContainText('cluster nodes');
});

for (const locale of ['en-US', 'ko-KR']) {
  test(`the notice of a shared lab takes no room from a chapter: ${locale}`, async ({ open }) => {
    const options = { viewport: { width: 1366, height: 768 }, locale, pace: 'step', reducedMotion: 'reduce', realTime: true };
    const page = await open({ ...options, path: '?keys=user:1..10' });
    await controlTab(page, 'failures');
    await page.locator('.tab-buttons > button').nth(1).click();
    await page.locator('.quick-cuts button').first().click();
    await shows(page, '.is-chapter:has(.client-side)');
    await page.locator('#app .to-share').click();
    const { search, hash } = new URL(await page.locator('.share .field').first().inputValue());
    await page.close();

    const guest = await open({ ...options, path: search + hash });
    await guest.locator('#app .greeting').waitFor();
    await guest.locator('#card.is-chapter .client-side').waitFor();
    await screenshot(guest, `card-shared-${locale}`);
    await expect.poll(async () => (await guest.evaluate(inspect)).scrolling).toEqual([]);
  });
}

test('under the notice of a shared lab and above the console, the card is whole', async ({ open }) => {
  const options = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce', pace: 'step', realTime: true };
  const page = await open({ ...options, path: '?keys=user:1..30' });
  await press(page, '7001', 'k');
  await page.locator('#card.is-chapter').waitFor();
  await more(page, 'Share');
  const { search, hash } = new URL(await page.locator('.share .field').first().inputValue());
  await page.close();

  const guest = await open({ ...options, path: search + hash });
  await guest.locator('#app .greeting').waitFor();
  await tab(guest, 'Log');
  await guest.locator('#app .has-console #card').waitFor();
  await expect.poll(() => guest.locator('#card .card-body').evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThanOrEqual(1);
});
