// Lessons: found by an error message, gone through by keyboard, and one's own lab is there again afterwards.

import { readFileSync, readdirSync } from 'node:fs';
import { check, test } from './harness.mjs';
import { addExercise, button, findLesson, leave, more, node, nodeIs, press, say } from './learner.mjs';
import { MAX_CONTROLS, controls, fromMore, outOfView, phoneViewport as phone, skipToResult } from './lesson-screen.mjs';

const minute = { timeout: 60_000 };
const name = (text) => ({ name: text, ...minute });

async function open(page) {
  await page.locator('[data-node="7001"]').waitFor({ state: 'attached', ...minute });
  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await page.locator('.learn-link').first().waitFor(minute);
}

test('who pastes an error is led to its lesson, guesses by keyboard, and sees what happens', async ({ open: visit }) => {
  const page = await visit({ realTime: true });
  await open(page);
  await page.keyboard.type('(error) CLUSTERDOWN The cluster is down');
  const found = page.locator('.learn-found .learn-link', { hasText: 'Two masters down at once' }).last();
  await found.click();
  await page.getByRole('heading', name('Two at the same moment')).waitFor(minute);
  await page.locator('#lesson-title:focus').waitFor();
  await button(page, 'Just watch').waitFor();
  check(await node(page, '7001').getAttribute('role') === 'img', 'a node is a control');
  await page.keyboard.press('2');
  check(await page.getByRole('radio').nth(1).isChecked(), 'a number does nothing from the heading');
  await page.getByRole('radio').first().focus();
  await page.keyboard.press('3');
  check(await page.getByRole('radio').nth(2).isChecked(), 'the third answer is chosen');
  await page.keyboard.press('Enter');
  await page.getByRole('button', name('To the end')).click();
  await page.locator('.was', { hasText: 'None of them' }).getByText('As you predicted').waitFor();
  await page.locator('.moment').first().click();
  await page.locator('.moment[aria-pressed=true]').waitFor();
  await button(page, 'Again').click();
  await page.locator('.is-watching').waitFor();
  await skipToResult(page);
  const next = page.getByRole('button', name('Next: Bring every slot back'));
  check(await next.count() === 0, 'no question is passed unseen');
  await page.getByRole('button', name('Answer one more question')).click();
  await page.locator('#why:focus').waitFor();
  for (const key of ['Tab', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  check(await page.getByRole('radio').last().isChecked(), 'arrows do not select');
  check(await page.locator('#why-says').count() === 0, 'an arrow has submitted the answer');
  await page.keyboard.press('Enter');
  await page.locator('#why-says', { hasText: 'Yes.' }).waitFor(minute);
  await next.click();
  await page.getByText('All slots are served').waitFor(minute);
  await fromMore(page, 'Back to my lab');
  await page.locator('.class').waitFor({ state: 'detached', ...minute });
  await page.locator('#labs').waitFor(minute);
});

test('the Learn page leads to practice and to a short prediction', async ({ open: visit }) => {
  const page = await visit();
  await open(page);

  await test.step('whoever practises answers by keyboard, reads why, and is asked anew', async () => {
    await page.getByRole('button', { name: 'Practice', exact: true }).click();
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
    await page.keyboard.press('Escape');
    await open(page);
  });

  await test.step('what takes a moment only is watched to its end, too', async () => {
    await findLesson(page, 'Read from a replica');
    await page.getByRole('radio').first().check({ timeout: 60_000 });
    await page.locator('#lesson-main').click();
    await page.locator('.was').waitFor(minute);
  });
});

test('on a phone a lesson shows the cluster and the question', async ({ open: visit }) => {
  const page = await visit({ viewport: phone, locale: 'ko-KR' });
  await page.locator('[data-node="7001"]').waitFor({ state: 'attached', ...minute });
  await more(page, '학습');
  await findLesson(page, '마스터 둘이 동시에 꺼지면');
  await page.getByRole('radio').first().waitFor({ state: 'attached', ...minute });
  const wide = await page.evaluate(() => document.querySelector('.lesson-text').scrollWidth - innerWidth);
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
// course.mjs plays the course's own files. A class is no lesson.
const lessons = readdirSync(new URL('../../www/lessons/en', import.meta.url))
  .map((file) => file.replace('.md', '')).filter((id) => !/^(course|shop-|class-)/.test(id));
const laptop = { width: 1280, height: 720 };

/**
 * Checks in both windows that the question fits, that the main button has not moved, and that there are few controls.
 * @param {import('@playwright/test').Page} page
 * @param {Map<string, string>} places Where the main button was first seen in each window and layout.
 * @param {number} maxControls
 */
async function checkLayout(page, places, maxControls) {
  for (const viewport of [phone, laptop]) {
    await page.setViewportSize(viewport);
    const at = `${await page.textContent('#lesson-title')} at ${viewport.width} px`;
    const [hidden, all] = [await outOfView(page), await controls(page)];
    check(hidden.length === 0, `${at}: out of view: ${hidden.join(' | ')}`);
    // Outside an embed, the lesson's title is one more.
    check(all.length + 1 <= maxControls, `${at}: too many controls: ${all.join(' | ')}`);
    const place = JSON.stringify(await page.locator('#lesson-main').boundingBox());
    // During a task, Hint shares its row with Skip. On a phone the tabs and the prompt are below the card.
    const below = viewport === phone ? await page.locator('.control-bar, .prompt-row').evaluateAll((all) => all.map((it) => it.clientHeight)) : '';
    const layout = `${viewport.width} ${await page.locator('.pins-task.is-working, #design-test').count()} ${below}`;
    check(place === (places.get(layout) ?? place), `${at}: the main button has moved`);
    places.set(layout, place);
  }
}

for (const lesson of everyLesson ? lessons : ['two-masters']) {
  for (const lang of ['en', 'ko']) {
    test(`every question of ${lesson} fits in ${lang}, and Tab leads through them and the hints`, async ({ open: visit }) => {
      const page = await visit({ realTime: true, path: `?embed&lesson=${lesson}&lang=${lang}`, viewport: laptop, reducedMotion: 'reduce' });
      await page.locator('.class').waitFor();
      const there = (which) => page.locator(which).count();
      const pressMain = () => reach(page, '#lesson-main', 'Enter');
      const places = new Map();
      // As in the course, the limit does not apply where the task is done with the panels and the ring.
      const maxControls = lesson.startsWith('challenge-') ? Infinity : MAX_CONTROLS;
      const parts = readFileSync(new URL(`../../www/lessons/${lang}/${lesson}.md`, import.meta.url), 'utf8').split(/^## /m).slice(1);
      const answer = async () => {
        await reach(page, '.choices input', 'Space');
        await checkLayout(page, places, maxControls);
        await page.keyboard.press('Enter');
      };
      for (const [index, part] of parts.entries()) {
        if (index > 0) {
          await pressMain();
          await page.locator('#lesson-title:focus', { hasText: part.split(/ \{#|\n/)[0] }).waitFor();
        }
        if (part.includes('```predict')) {
          await answer();
          await skipToResult(page);
        }
        await checkLayout(page, places, maxControls);
        const hasFollowUp = part.includes('```why');
        if (part.includes('```check')) {
          const hints = part.match(/^```(hint|solution)/gm).length;
          for (let shown = 0; shown < hints; shown += 1) await pressMain();
          check(await there('.hints > li') === hints, 'a hint is missing');
          await reach(page, '.hints .do button', 'Shift');
          if (hasFollowUp) await runSolution(page);
        } else if (part.includes('```answer')) {
          await reach(page, '.answer-form input', 'Shift');
          // The right answers follow the hints.
          const hints = (part.match(/^```hint/gm) ?? []).length + 1;
          for (let shown = 0; shown < hints; shown += 1) await pressMain();
          check(await there('.hints > li') === hints, 'a hint is missing');
        }
        if (hasFollowUp) {
          if (!await there('#why')) await pressMain();
          await answer();
          await page.locator('#why-says').waitFor();
        }
      }
    });
  }
}

/**
 * Runs the lines of the open solution.
 * @param {import('@playwright/test').Page} page
 */
async function runSolution(page) {
  for (const line of await page.locator('.hints .do button').all()) await line.click();
  await page.locator('.solved').waitFor();
}

test('a moment opens in the playground, and the lesson continues where it was', async ({ open: visit }) => {
  const page = await visit();
  await open(page);
  await findLesson(page, 'Two masters down at once');
  await button(page, 'Just watch').click();
  await skipToResult(page);
  for (const goBack of [() => button(page, 'Back to the lesson').click(), () => page.goBack()]) {
    await button(page, 'Open in playground').click();
    await page.locator('#labs', { hasText: 'Two masters down at once' }).waitFor();
    await page.waitForFunction(() => document.querySelector('.stage-svg').clientHeight === document.querySelector('.stage').clientHeight);
    await nodeIs(page, '7001', 'off');
    await press(page, '7003', 'k');
    await nodeIs(page, '7003', 'off');
    await goBack();
    await page.locator('.was', { hasText: 'None of them' }).waitFor();
    check(await page.locator('[data-node="7003"].off').count() === 0, 'the copy has changed the lesson');
  }
  await fromMore(page, 'Show as a table');
  await page.locator('.stage table').first().waitFor();
  await fromMore(page, 'Do this part again');
  await button(page, 'Just watch').waitFor();
});

test('a student types their name at once, and finishes a command from a sentence at the prompt', async ({ open: visit }) => {
  const command = 'redis-cli --cluster call 127.0.0.1:7001 config set cluster-node-timeout';
  const file = ['---', 'title: T', '---', '## T', `Use \`${command}\`.`, '', '```check', '- Short => node_timeout < 2 s', '```', ''];
  const teacher = await visit();
  await addExercise(teacher, file.join('\n'));
  const page = await visit({ path: await teacher.getByLabel('Link to hand out').inputValue() });
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.keyboard.type('Ada');
  check(await page.inputValue('#student') === 'Ada', 'the focus is behind the dialog');
  await page.keyboard.press('Enter');
  await page.locator('.offer li').getByRole('button').click();
  await page.locator('.prose .command').click();
  await page.keyboard.type('1500');
  const line = await page.inputValue('#cli');
  check(line === `${command} 1500`, line);
});

test('an unfinished exercise continues in a new tab', async ({ open: visit }) => {
  const enter = async (page) => {
    await open(page);
    await findLesson(page, 'CROSSSLOT');
  };
  const page = await visit();
  await enter(page);
  await page.getByRole('radio').nth(1).check();
  await page.locator('#lesson-main').click();
  await page.getByRole('button', { name: 'Next: Keep three keys together' }).click();
  await say(page, 'mset {a}1 1 {a}2 2', 'OK');
  await page.getByText('2 of 3 keys in one slot').waitFor();
  await page.evaluate(leave);
  const later = await visit({ storageState: await page.context().storageState() });
  await page.close();
  await enter(later);
  await later.getByRole('heading', { name: 'Keep three keys together' }).waitFor();
  await say(later, 'set {a}3 3');
  await later.locator('.solved').waitFor();
});

test('on a phone, a keyboard leaves the task and its field in view, and a mistake has Undo beside it', async ({ open: visit }) => {
  const page = await visit({ path: '?lesson=challenge-pile-up', viewport: phone, hasTouch: true });
  const field = page.locator('#input-names');
  await field.fill('shop:user:1..300');
  check((await outOfView(page)).length === 0, 'the task is out of view');
  // As iOS does, which leaves the layout viewport as it is.
  const setVisibleHeight = (height) => page.evaluate((value) => {
    Object.defineProperty(visualViewport, 'height', { value, configurable: true });
    visualViewport.dispatchEvent(new Event('resize'));
  }, height);
  await setVisibleHeight(phone.height / 2);
  for (const part of [page.locator('.task-brief .prose'), field]) {
    const { y, height } = await part.boundingBox();
    check(y >= 0 && y + height <= phone.height / 2, `${part} is behind the keyboard`);
  }
  await page.locator('#submit-rename').tap();
  await setVisibleHeight(phone.height);
  await page.locator('.mistake').getByRole('button', { name: 'Undo' }).tap();
  await page.locator('.mistake p').waitFor({ state: 'detached' });
  await field.fill('{a}user:1..300');
  await field.press('Enter');
  await page.locator('.solved', { hasText: '1 over par' }).waitFor();
  await button(page, 'Start over for a better score').tap();
  await page.locator('.is-working').waitFor();
});
