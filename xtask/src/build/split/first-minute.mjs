// Plays the first minute of the page in a folder, whose program notes which of its functions were called, and prints
// their numbers: on a phone in Korean and in a window in English, for each needs something of its own.

import { address, desktop, phone } from '../../../../tests/browser/harness.mjs';
import { firstStep, firstStepsInArticle, labArticle } from '../../../../tests/browser/site.mjs';
import { leave } from '../../../../tests/browser/learner.mjs';
import { browser, visit } from '../visit.mjs';

const visits = [
  { viewport: desktop, locale: 'en-US' },
  { viewport: phone, locale: 'ko-KR', hasTouch: true, isMobile: true },
];

async function play(options) {
  const page = await visit(options);
  const run = async (line) => {
    await page.focus('#cli');
    // A person sees each letter answered, with its hint; what is typed faster is not drawn.
    for (const letter of line) {
      await page.keyboard.type(letter);
      await page.locator('[data-awaits]').waitFor({ state: 'detached' });
    }
    await page.keyboard.press('Enter');
  };
  const press = (which) => page.locator(which).first().click();
  const hover = async (...all) => {
    for (const which of all) {
      for (const x of [8, 10]) await page.locator(which).first().hover({ position: { x, y: 8 }, force: true, timeout: 2000 }).catch(() => {});
    }
  };
  // By its button, or by hand: two of three keys are redirected. A pointer comes across much on its way.
  if (options.hasTouch) await page.locator('.tour-button').tap();
  else await run('set user:1 alice');
  await page.locator('.tour-button.danger').waitFor();
  if (!options.hasTouch) {
    await run('set score 42');
    await page.locator('.answer', { hasText: '5176' }).waitFor();
    await page.fill('#add-keys', '');
    await page.keyboard.type('user:1..300\n', { delay: 200 });
  }
  await page.locator('.stage-svg text', { hasText: /30[01]/ }).first().waitFor();
  await hover('[data-node]', '.client', '.key-dots', '.chip', '.add-section .btn');
  await press('.tour-button.danger');
  const card = page.locator('dl .link').first();
  // One visitor reads every chapter, the other skips ahead. The last chapter is left to end by itself.
  await page.locator('.telling').waitFor();
  await hover('.lead .term', '.tour-button');
  while (options.hasTouch && !(await page.locator('.voters, .story-card').count())) {
    await press('.tour-button');
    await page.waitForTimeout(1000);
  }
  await card.waitFor();
  await page.locator('.track').hover({ force: true });
  await press('#tab-keys');
  await press('#tab-failures');
  await press('.tour-close');
  if (options.hasTouch) await run('set 이름 철수');
  await run('get user:3');
  await press('dl .link');
  await press('[data-node]');
  await page.keyboard.press('Escape');
  // A page that is being left cannot wait for anything, and has work to keep.
  await page.evaluate(leave);
  return called(page);
}

async function numbers(script) {
  const program = await (await import(script)).default();
  const flags = Object.keys(program).filter((flag) => flag.startsWith('called_') && program[flag].value);
  return flags.map((flag) => flag.slice('called_'.length));
}

/** The numbers for each program. */
const called = (page, frame = page) => Promise.all([
  frame.evaluate(numbers, `${address}pkg/page.js`),
  page.workers()[0].evaluate(numbers, `${address}pkg/engine.js`),
]);

/** An embed fetches the rest only on demand, so its first steps must not need it. */
async function playInArticle({ locale, ...options }) {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(240_000);
  await page.goto(await labArticle(locale));
  await firstStepsInArticle(page);
  return called(page, page.frames()[1]);
}

/**
 * A visitor who has stored only a preference also gets the first screen, and reading it runs more code.
 * @param {{ locale: string }} options
 */
async function playWithPreference({ locale }) {
  const origins = [{ origin: new URL(address).origin, localStorage: [{ name: 'slotlab.pace', value: 'quick' }] }];
  const page = await visit({ viewport: desktop, locale, storageState: { cookies: [], origins } });
  await firstStep(page);
  return called(page);
}

const framed = visit({ viewport: { width: 720, height: 480 } }, '?embed&lab=tutorial-6').then(called);
const all = await Promise.all([...visits.map(play), framed]);
all.push(...await Promise.all(visits.map(playWithPreference)));
all.push(...await Promise.all(visits.map(playInArticle)));
await browser.close();
for (const nth of [0, 1]) console.log([...new Set(all.flatMap((one) => one[nth]))].join(' '));
