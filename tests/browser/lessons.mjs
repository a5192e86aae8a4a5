// Lessons: found by an error message, gone through by keyboard, and one's own lab is there again afterwards.

import { readdirSync } from 'node:fs';
import { check, needsChromium, phone, test } from './harness.mjs';
import { leave, say } from './learner.mjs';

const minute = { timeout: 60_000 };
const name = (text) => ({ name: text, ...minute });

async function open(page) {
  await page.locator('[data-node="7001"]').waitFor({ state: 'attached', ...minute });
  await page.getByRole('button', { name: 'Lessons' }).click();
  await page.locator('.lesson-card').first().waitFor(minute);
}

test('who pastes an error is led to its lesson, guesses by keyboard, and sees what happens', async ({ open: visit }) => {
  const page = await visit();
  await open(page);
  await page.keyboard.insertText('(error) CLUSTERDOWN The cluster is down');
  const found = page.locator('.map-search .lesson-card', { hasText: 'Two masters down at once' });
  await found.click();
  await page.getByRole('heading', name('Two at the same moment')).waitFor(minute);
  const lock = page.getByRole('button', { name: 'Lock in and run' });
  check(await lock.getAttribute('aria-disabled') === 'true', 'a guess comes first');
  await page.keyboard.press('2');
  check(await page.getByRole('radio').nth(1).isChecked(), 'a number does nothing from the heading');
  await page.getByRole('radio').first().focus();
  await page.keyboard.press('3');
  check(await page.getByRole('radio').nth(2).isChecked(), 'the third answer is chosen');
  await page.keyboard.press('Enter');
  await page.getByRole('button', name('To the end')).click();
  const pair = page.locator('.pair');
  await page.locator('.was').waitFor(minute);
  check((await pair.textContent()).includes('None of them'), await pair.textContent());
  await page.locator('.moments button').first().click();
  const next = page.getByRole('button', name('Next: Bring every slot back'));
  check(await next.count() === 0, 'no question is passed unseen');
  await page.getByRole('button', name('Answer one more question')).click();
  await page.locator('.why').getByRole('radio').last().check();
  await page.locator('#why-says').waitFor(minute);
  await next.click();
  await page.getByText('All slots are served').waitFor(minute);
  await page.getByRole('button', { name: 'Back to my lab' }).click();
  await page.locator('.class').waitFor({ state: 'detached', ...minute });
  await page.locator('#labs').waitFor(minute);
});

test('what takes a moment only is watched to its end, too', async ({ open: visit }) => {
  const page = await visit();
  await open(page);
  await page.locator('.lesson-card', { hasText: 'Read from a replica' }).first().click();
  await page.getByRole('radio').first().check({ timeout: 60_000 });
  await page.getByRole('button', { name: 'Lock in and run' }).click();
  await page.locator('.was').waitFor(minute);
});

test('whoever practises answers by keyboard, reads why, and is asked anew', async ({ open: visit }) => {
  const page = await visit();
  await open(page);
  await page.getByRole('button', { name: 'Practice' }).click();
  const asks = page.locator('.drill-asks');
  await page.getByRole('button', { name: 'Slot migration' }).click();
  const first = await asks.textContent();
  check(/^Slot \d+ is migrating from 700\d to 700\d/.test(first), first);
  await page.locator('.drill-choices button').first().focus();
  await page.keyboard.press('Enter');
  const verdict = page.locator('.drill [role=status]');
  await verdict.getByText(/^(Right|Not quite)\./).waitFor(minute);
  check(await page.locator('.drill-choices .right').count() === 1, 'the right answer is shown');
  await page.getByRole('button', { name: 'Next question' }).click();
  await page.waitForFunction((before) => document.querySelector('.drill-asks').textContent !== before, first);
  check(await verdict.textContent() === '', 'nothing is given away');
});

test('on a phone a lesson shows the cluster and the question', async ({ open: visit }) => {
  const page = await visit({ viewport: phone, locale: 'ko-KR' });
  await page.locator('[data-node="7001"]').waitFor({ state: 'attached', ...minute });
  await page.locator('.narrow-only').first().click();
  await page.getByRole('button', { name: '학습' }).click();
  await page.locator('.lesson-card', { hasText: '마스터 둘이 동시에 꺼지면' }).first().click();
  await page.getByRole('radio').first().waitFor({ state: 'attached', ...minute });
  const wide = await page.evaluate(() => document.querySelector('.lead').scrollWidth - innerWidth);
  check(wide <= 0, `the text is ${wide} pixels too wide`);
});

/** Presses Tab until such an element has the focus, and then a key. */
async function reach(page, which, key) {
  for (let presses = 0; !await page.evaluate((it) => document.activeElement.matches(it), which); presses += 1) {
    check(presses < 150, `Tab does not lead to ${which}`);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press(key);
}

const everyLesson = process.env.SLOTLAB_LESSONS === 'all';
const lessons = readdirSync(new URL('../../www/lessons/en', import.meta.url)).map((file) => file.replace('.md', ''));
for (const lesson of everyLesson ? lessons : ['two-masters']) {
  for (const lang of everyLesson ? ['en', 'ko'] : ['ko']) {
    test(`by Tab alone through every question and hint of ${lesson} in ${lang}`, async ({ open: visit }) => {
      needsChromium('Tab that comes round again, and does not leave for the address bar');
      const page = await visit({ path: `?embed&lesson=${lesson}&lang=${lang}` });
      await page.locator('.class').waitFor();
      const there = (which) => page.locator(which).count();
      const UNANSWERED = '.choices:not(:has(:checked)) input';
      let [answers, hints] = [0, 0];
      for (let acts = 0; await there('.class') && !await there('.dialog'); acts += 1) {
        check(acts < 60, 'it does not end');
        const isLast = await there('.parts li:last-child[aria-current]');
        if (await there(UNANSWERED)) {
          await reach(page, UNANSWERED, 'Space');
          answers += 1;
        } else if (await there('.hints button.row')) {
          await reach(page, '.hints button.row', 'Enter');
          hints += 1;
        } else if (isLast && !await there('.class > .choices, .pair:not(#happened)')) {
          break;
        } else {
          if (await there('.hints .do button')) await reach(page, '.hints .do button', 'Enter');
          await reach(page, '.class .on > :nth-last-child(1 of :not([aria-disabled]))', 'Enter');
        }
      }
      check(answers > 1 && hints > 2, `${answers} answers, ${hints} hints`);
    });
  }
}

test('a command in a sentence is finished at the prompt', async ({ open }) => {
  const page = await open({ path: '?embed&lesson=how-long&start=now' });
  await page.getByRole('radio').first().check(minute);
  for (const label of ['Lock in and run', 'To the end', 'Next: Stay below four seconds']) {
    await page.getByRole('button', name(label)).click();
  }
  await page.locator('.prose .command').click();
  await page.keyboard.type('1500');
  const line = await page.inputValue('#cli');
  check(line.endsWith('cluster-node-timeout 1500'), line);
});

test('an unfinished exercise continues in a new tab', async ({ open: visit }) => {
  const enter = async (page) => {
    await open(page);
    await page.locator('.lesson-card', { hasText: 'CROSSSLOT' }).first().click();
  };
  const page = await visit();
  await enter(page);
  await page.getByRole('radio').nth(1).check();
  await page.getByRole('button', { name: 'Lock in and run' }).click();
  await page.getByRole('button', { name: 'Next: Keep three keys together' }).click();
  await say(page, 'mset {a}1 1 {a}2 2', 'OK');
  await page.evaluate(leave);
  const later = await visit({ storageState: await page.context().storageState() });
  await page.close();
  await enter(later);
  await later.getByRole('heading', { name: 'Keep three keys together' }).waitFor();
  await say(later, 'set {a}3 3');
  await later.locator('.solved').waitFor();
});
