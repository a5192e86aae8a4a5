// The visits that each part of the engine must serve. A browser plays them, to learn what the page sends to the engine.

import { speedUpClock, useManualFrames } from '../../../../tests/browser/clock.mjs';
import { tasks } from '../../../../tests/browser/course-tasks.mjs';
import { address, laptop, phone } from '../../../../tests/browser/harness.mjs';
import { leave } from '../../../../tests/browser/learner.mjs';
import { loseWrite } from '../../../../tests/browser/lost-write.mjs';
import { bePatient } from '../../../../tests/browser/patient.mjs';
import { firstStepsInArticle, keepRequests, labArticle, readmeArticle, runReadmeBlock } from '../../../../tests/browser/site.mjs';
import { migrateReplica } from '../../../../tests/browser/spare-replica.mjs';
import { pressEveryControl } from '../../../../tests/browser/tab-controls.mjs';
import { browser } from '../visit.mjs';

/**
 * @typedef {import('playwright-core').Page} Page
 * @typedef {import('playwright-core').BrowserContextOptions & { locale: string }} Device
 * @typedef {(page: Page, device: Device, comeBack: (query: string, awaited: string) => Promise<void>) => Promise<void>} Visit
 */

const FIRST_STEP = '?course=shop-servers.store-all';

/** @type {Device[]} */
export const DEVICES = [
  { viewport: laptop, locale: 'en-US' },
  { viewport: phone, locale: 'ko-KR', hasTouch: true, isMobile: true },
];

/**
 * Plays a visit, and returns the requests to each engine that it started.
 * @param {Visit} visit
 * @param {Device} device
 */
export async function record(visit, device) {
  const page = await browser.newPage(device);
  page.setDefaultTimeout(240_000);
  page.on('pageerror', (error) => console.error(error));
  bePatient(page);
  await page.addInitScript(keepRequests);
  await page.addInitScript(speedUpClock, 0);
  /** @type {Uint8Array[][]} */
  const recordings = [];
  const save = async () => {
    // A live block has a hidden frame besides its own, which runs nothing.
    const frame = page.frames().findLast((it) => it.url().startsWith(address) && !it.url().includes('preload')) ?? page.mainFrame();
    await frame.evaluate(leave);
    recordings.push(await frame.evaluate('requests'));
  };
  await visit(page, device, async (query, awaited) => {
    await save();
    await page.goto(address + query);
    await page.locator(`#app ${awaited}`).first().waitFor();
  });
  await save();
  await page.close();
  return recordings;
}

/**
 * Without the pointer: where that comes to rest on a term, a card opens after a delay and stops the time.
 * @param {Page} page
 * @param {string[]} selectors
 */
async function press(page, ...selectors) {
  for (const selector of selectors) await page.locator(selector).first().dispatchEvent('click');
}

/**
 * Moves the pointer over those that are on the screen.
 * @param {Page} page
 * @param {string[]} selectors
 */
async function hover(page, ...selectors) {
  for (const selector of selectors) {
    const box = await page.evaluate((it) => document.querySelector(it)?.getBoundingClientRect().toJSON(), selector);
    if (box) await page.mouse.move(box.x + 8, box.y + 8);
  }
  await page.mouse.move(0, 0);
}

/**
 * Types letter by letter, since each gets its own hint.
 * @param {Page} page
 * @param {string} field
 * @param {string[]} lines
 */
async function enter(page, field, ...lines) {
  for (const line of lines) {
    await page.locator(field).fill('');
    await page.keyboard.type(`${line}\n`);
    // On a phone the focused console covers the buttons.
    await page.locator(field).blur();
  }
}

/**
 * Runs in the page until the story has ended. Its chapters come and go, so finding and pressing are one step.
 * @param {{ skips: boolean, terms: number }} reader Whether it presses Next, and how many terms it will still look up.
 */
function followStory(reader) {
  if (document.querySelector('[data-awaits]')) return false;
  const [veil, term, next, end] = ['.word .veil', '.is-chapter .term', '.is-chapter:not(:has(.voters)) .main-action', '#app:not(:has(.key-dots.unavailable)) .is-summary']
    .map((selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector)));
  if (veil) veil.click();
  else if (end) return true;
  else if (term && reader.terms-- > 0) term.click();
  else if (reader.skips) next?.click();
  return false;
}

/** @type {Visit} */
async function tour(page, { hasTouch }) {
  // A visitor who has stored only a preference also gets the tour.
  if (!hasTouch) await page.addInitScript(() => localStorage.setItem('slotlab.pace', 'quick'));
  await page.goto(address);
  if (hasTouch) await page.locator('#app .main-action').tap();
  else await enter(page, '#cli', 'set user:1 alice');
  await page.locator('.main-action.danger').waitFor();
  await press(page, '.to-details', '.to-details');
  await enter(page, '#cli', 'set score 42', hasTouch ? 'set 이름 철수' : 'SET cart "two apples"');
  await press(page, '.hop-list button');
  if (!hasTouch) await enter(page, '#add-keys', '{user:1}:1..100', 'user:1..200');
  await page.locator('#app .state i', { hasText: /\b30\d\b/ }).waitFor();
  await hover(page, '[data-node]', '.client', '.key-dots', '.add-section .btn');
  await press(page, '.main-action.danger');
  await page.waitForFunction(followStory, { skips: Boolean(hasTouch), terms: 3 }, { polling: 200 });
  await hover(page, '.track');
  await press(page, '#tab-keys', '#tab-failures', '.tour-close');
  await press(page, '.to-details', 'dl .link', '.to-details');
  await enter(page, '#cli', 'get user:3', 'get nothing');
  await press(page, '.to-details', '.to-details');
  await page.locator('[data-node]').first().click();
  await page.keyboard.press('Escape');
}

/**
 * The tour with a single key, so that most masters have none, or with so many that the ring shows bars.
 * @type {Visit}
 */
async function shortTour(page, { hasTouch }) {
  if (!hasTouch) await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => localStorage.setItem('slotlab.pace', 'quick'));
  await page.goto(address);
  for (const keys of ['', 'a:1..', 'a:9..1', 'a b', '{a}:1..200', hasTouch ? 'name' : '상품:1..3000']) await page.locator('#add-keys').fill(keys);
  await press(page, '#add-keys + button', '.main-action.danger');
  await page.locator('.is-summary').waitFor();
}

/** @type {Visit} */
async function embed(page, { locale }) {
  await page.goto(await labArticle(locale));
  await firstStepsInArticle(page);
}

/**
 * A frame without the article's script, whose reader begins with commands.
 * @type {Visit}
 */
async function plainEmbed(page, { hasTouch }) {
  await page.goto(`${address}?embed&${hasTouch ? 'keys=user:1..30&script=set+visits+1' : 'lab=tutorial-6'}`);
  await enter(page, '#cli', 'CLUSTER NODES', 'CLUSTER INFO', 'CLUSTER SLOTS', 'set a 1', 'incr a', 'del a');
}

/**
 * Every control of the three tabs: on the phone briefly in an embed, and on the laptop with time for the cluster to react.
 * @type {Visit}
 */
async function controls(page, { hasTouch }) {
  await page.addInitScript(() => localStorage.setItem('slotlab.pace', 'quick'));
  await page.goto(hasTouch ? `${address}?embed` : address);
  await pressEveryControl(page, hasTouch ? 4 : 24);
}

/** A whole story with those controls, or on the phone the README's live block. @type {Visit} */
async function storyOrBlock(page, { hasTouch, locale }) {
  await page.goto(hasTouch ? await readmeArticle(locale) : address);
  await (hasTouch ? runReadmeBlock(page) : loseWrite(page));
}

/**
 * A replica that has just joined also looks for a master to migrate to, but only with some timings. This visit always does.
 * @type {Visit}
 */
async function spareReplica(page, { hasTouch }) {
  await page.addInitScript(() => localStorage.setItem('slotlab.pace', 'quick'));
  await page.goto(`${address}?lang=en${hasTouch ? '' : '&keys=user:1..30'}`);
  await page.locator('#first').waitFor({ state: 'detached' });
  await migrateReplica(page);
}

/**
 * Adds each of these patterns in the Keys panel.
 * @param {Page} page
 * @param {string[]} patterns
 */
async function addKeys(page, patterns) {
  for (const pattern of patterns) {
    await page.locator('#add-keys').fill(pattern);
    await press(page, '#add-keys + button');
  }
}

/** @type {Visit} */
async function firstChapter(page, { hasTouch }, comeBack) {
  await page.goto(hasTouch ? `${address}?course` : address);
  await press(page, hasTouch ? '#app .learn-top > .pri' : '#app .course-offer');
  await page.locator('#app .has-step').waitFor();
  for (const invalid of ['', 'a:9..', 'a:9..1', 'a:1..99999999']) await page.locator('#add-keys').fill(invalid);
  await addKeys(page, hasTouch ? ['이름', '사용자:1..9'] : ['user:1..20', 'user:1..20', 'a b, {c}:1..3']);
  if (hasTouch) await comeBack(FIRST_STEP, '.has-step');
  else await press(page, '.top .undo', 'button:has-text("Hint")');
  // As in a new tab.
  if (hasTouch) await page.addInitScript(() => sessionStorage.clear());
  await comeBack('?course', '.learn-related');
  await press(page, '#app .learn-top > .pri');
  await page.locator('#app .has-step').waitFor();
  await addKeys(page, ['user:1..300']);
  await hover(page, '[data-node]', '.key-dots');
  await press(page, '.task-brief .term', '.word .veil');
  await tasks['shop-servers.store-all'](page);
  await page.locator('.is-solved').waitFor();
  await press(page, '.lesson-name');
  await (hasTouch ? comeBack('?course', '.learn-related') : comeBack('', '.stage'));
}

/**
 * A visitor who comes by a link, and one who has a lab already.
 * @type {Visit}
 */
async function otherEntrances(page, { hasTouch }, comeBack) {
  if (hasTouch) {
    await page.goto(address + FIRST_STEP);
    await addKeys(page, ['{a}:1..20', 'user:1..3000']);
    await comeBack('?challenges', '.learn-link');
  } else {
    await page.goto(`${address}?challenges`);
    await page.locator('#app .learn-link').first().waitFor();
    await page.keyboard.press('Escape');
    await press(page, '.main-action', '.main-action.danger');
    await enter(page, '#cli', 'set a 1');
    await comeBack('', '.stage');
    await press(page, '.to-lessons', '.learn-top > .pri', '.has-step #add-keys + button');
  }
}

/**
 * A figure's buttons, or on the phone its replay.
 * @type {Visit}
 */
async function figure(page, { hasTouch }) {
  const buttons = 'A: add-master | B: rebalance | C: cut-off 7001 | D: set order:pen paid | E: wait 15 s; heal; wait 5 s | F: get order:pen';
  const options = hasTouch ? 'script=kill+7002;wait+15+s&at=replay' : `pin=order:pen&script=set+order:pen+unpaid&buttons=${buttons}`;
  await page.goto(`${address}?embed&figure&keys=user:1..300&${options}`);
  await page.locator('#first').waitFor({ state: 'detached' });
  if (hasTouch) {
    await page.locator('.figure-caption b', { hasText: '7005' }).waitFor();
    await page.getByRole('slider').fill('15');
    return;
  }
  for (const label of 'ABBCDEF') {
    await page.getByRole('button', { name: label, exact: true }).click();
    await page.locator('#app:not([data-awaits]) .figure-caption [aria-busy=false]').waitFor();
  }
  await press(page, '.figure-again');
}

/** By the name of the part, in the order of `PARTS` in mod.rs. */
export const VISITS = { first: [tour, shortTour, embed, plainEmbed, controls, storyOrBlock, spareReplica], course: [firstChapter, otherEntrances, figure] };

/** Replaying these from the laptop with a fast machine's many frames would take minutes. */
export const LONG_VISITS = [controls];

/** The device of tests/browser/budgets.mjs. */
export const BUDGET_DEVICE = { viewport: phone, locale: 'ko' };

/**
 * Every control with manual frames, as budgets.mjs presses them. These visits belong to the first part, and keep their own timing.
 * @type {Visit[]}
 */
export const EXACT_VISITS = ['', '?embed'].map((query) => async (page) => {
  await page.addInitScript(useManualFrames);
  await page.addInitScript(() => localStorage.setItem('slotlab.pace', 'quick'));
  await page.goto(address + query);
  await page.locator('#first').waitFor({ state: 'detached' });
  await pressEveryControl(page, 4);
});
