// A class on a projector, led with a remote.

import { becomes, check, laptop, test } from './harness.mjs';
import { button } from './learner.mjs';
import { faults } from './look.mjs';

test.use({ realTime: true });

/** @typedef {import('@playwright/test').Page} Page */

const projector = { width: 1024, height: 768 };
const MAX_PRESSES = 250;

/**
 * Presents the class with this number from the teacher's dialog.
 * @param {Page} page
 * @param {number} number
 */
async function present(page, number) {
  await page.locator('.class-card').nth(number - 1).getByRole('button').first().click();
  await page.locator('.slide').waitFor();
}

/** Runs in the page: the place that is saved after every press. */
const place = () => JSON.stringify(JSON.parse(sessionStorage['slotlab.open']).lab.lesson.presentation, (key, it) => (['timers', 'votes'].includes(key) ? null : it));

/** Runs in the page: text that scrolls, is shortened, or is too small for a room. */
function unreadable() {
  const found = [];
  for (const it of document.querySelectorAll('.has-step *:not(svg *, input, select, meter)')) {
    if (it.clientWidth <= 1 || !it.checkVisibility({ visibilityProperty: true })) continue;
    const overflows = it.clientHeight + 2 < it.scrollHeight || it.clientWidth + 2 < it.scrollWidth;
    const { overflow, fontSize } = getComputedStyle(it);
    if (overflows && overflow !== 'visible') found.push(`does not fit: .${it.className} “${it.textContent.slice(0, 40)}”`);
    if (it.matches('.lesson-text, .slide-text') && parseFloat(fontSize) < 20) found.push(`text of ${fontSize}`);
  }
  for (const it of document.querySelectorAll('.stage svg text')) {
    const [label, stage] = [it, it.closest('.stage')].map((element) => element.getBoundingClientRect());
    const beyond = Math.max(stage.left - label.left, label.right - stage.right, stage.top - label.top, label.bottom - stage.bottom);
    if (label.width && 4 < beyond) found.push(`cut off in the picture: ${it.textContent}`);
  }
  return found;
}

const all = [1, 2].flatMap((number) => ['en-US', 'ko-KR'].flatMap((locale) => [laptop, projector].map((viewport) => ({ number, locale, viewport }))));
const walks = process.env.SLOTLAB_MATRIX === 'full' ? all : [{ number: 2, locale: 'en-US', viewport: laptop }];

for (const { number, locale, viewport } of walks) {
  test(`PgDn leads through class ${number} in ${locale}, and every screen fits ${viewport.width} px`, async ({ open }) => {
    const page = await open({ path: '?teachers', locale, viewport, reducedMotion: 'reduce' });
    await present(page, number);
    for (let press = 0; ; press += 1) {
      check(press < MAX_PRESSES, 'the class does not end');
      // Counted votes need the most room.
      if (await page.locator('.hands input').count()) await page.locator('.hands input').last().fill('24');
      const look = async () => [...await faults(page), ...await page.evaluate(unreadable)];
      // The picture follows a change of its size with the engine's next answer.
      if (!await becomes(async () => (await look()).length === 0)) check(false, `press ${press}: ${(await look()).join('\n')}`);
      if (!await page.locator('#lesson-main').count()) break;
      const before = await page.evaluate(place);
      await page.locator('body:not(.is-presenter-busy)').waitFor();
      await page.keyboard.press('PageDown');
      check(await becomes(async () => await page.evaluate(place) !== before), `PgDn does nothing at ${before}`);
    }
    check((await page.locator('.slide-link a').getAttribute('href')).includes('#assignment='), 'no homework');
    check(400 <= (await page.locator('.slide-link svg').boundingBox()).height, 'the QR code is small');
  });
}

test('the arrows work from a vote count, and the timer keeps real time in a reopened tab', async ({ open }) => {
  const first = await open({ path: '?teachers', viewport: projector });
  await present(first, 2);
  await first.locator('.to-more').click();
  await first.locator('.more').getByRole('button', { name: 'Two at the same moment' }).click();
  await first.getByLabel('Hands for “Neither”').pressSequentially('12');
  // A press during a slow answer is ignored, or it would skip the discussion.
  first.hasty = true;
  if (first.workers().length) {
    await first.evaluate(() => {
      const [send, held] = [Worker.prototype.postMessage, []];
      Worker.prototype.postMessage = function hold(...args) { held.push(() => send.apply(this, args)); };
      globalThis.release = () => { Worker.prototype.postMessage = send; held.forEach((it) => it()); };
    });
    await first.keyboard.press('ArrowDown');
    await first.locator('.is-presenter-busy').waitFor();
  }
  await first.keyboard.press('PageDown');
  await first.evaluate(() => globalThis.release?.());
  first.hasty = false;
  await button(first, 'Vote again').waitFor();
  await first.keyboard.press('ArrowRight');
  await first.getByText('Second vote').waitFor();
  await first.getByLabel('Hands for “Neither”').pressSequentially('25');
  await first.keyboard.press('ArrowLeft');
  await first.getByRole('row', { name: 'C Neither 12 25' }).waitFor();
  await button(first, 'Vote again').waitFor();
  await button(first, 'Skip step').click();
  await first.getByRole('timer').getByText(/:5\d/).waitFor();

  const [address, page] = [first.url(), await first.context().newPage()];
  await first.close();
  await page.addInitScript((later) => { Date.now = () => later; }, Date.now() + 3_600_000);
  await page.goto(address);
  await page.getByText('Time is up').waitFor();
  await button(page, '+1 minute').click();
  await page.getByRole('timer').getByText('1:00').waitFor();
  await button(page, 'Pause').click();
  await button(page, 'Resume').waitFor();
});
