// The course from the first screen to its end, its addresses, and the Learn page.

import { readFileSync } from 'node:fs';
import { expect as strictExpect } from '@playwright/test';
import { fastForward } from './clock.mjs';
import { tasks } from './course-tasks.mjs';
import { address, listen, patience, phone, screenshot, test } from './harness.mjs';
import { MAX_CONTROLS, controls, outOfView, skipToResult } from './lesson-screen.mjs';
import { bePatient } from './patient.mjs';
import { expectRoom } from './room.mjs';

test.use({ realTime: true });

/** @typedef {import('@playwright/test').Page} Page */

const expect = strictExpect.configure({ timeout: patience });
const laptop = { width: 1280, height: 720 };
const firstVisit = { pace: null, returning: false };
const file = readFileSync(new URL('../../www/lessons/en/course.md', import.meta.url), 'utf8');
/** The names of the steps in each chapter. */
const chapters = file.match(/(?<=^steps: ).*/gm).map((line) => line.split(', '));
/** The name of every step, by its position: `4.2`. */
const names = new Map(chapters.flatMap((all, chapter) => all.map((name, step) => [`${chapter + 1}.${step + 1}`, name])));
const steps = [...names.keys()];

/**
 * Waits until this step is on the screen. Its address is its position only if it has never moved.
 * @param {Page} page
 * @param {string} step
 */
async function expectStep(page, step) {
  await expect(page).toHaveURL((url) => [step, names.get(step)].includes(url.searchParams.get('course')));
  await expect(page.locator('.course-step')).toContainText(`${step.split('.')[1]}/`);
}

/**
 * Does all that the open step asks for, and presses the main button until the step is left.
 * @param {Page} page
 * @param {string} step
 * @param {(phase: string) => Promise<void>} inspect Called for each screen of the step.
 */
async function finishStep(page, step, inspect) {
  const openStep = () => new URL(page.url()).searchParams.get('course');
  const [main, before] = [page.locator('#lesson-main'), openStep()];
  const has = (selector) => page.locator(selector).count();
  const answer = async () => {
    await page.locator('.choices label').first().click();
    await inspect('selected');
    await main.click();
  };
  await inspect('start');
  if (await has('.is-asking')) {
    await answer();
    await skipToResult(page);
  } else if (await has('.is-working')) {
    await tasks[names.get(step)](page);
    // Moving a quarter of the slots takes long on a busy machine.
    await fastForward(page, () => expect(page.locator('.is-solved'), `${names.get(step)} is solved`).toBeVisible({ timeout: 5 * patience }));
  }
  while (openStep() === before && !await has('.course-ending')) {
    const asksWhy = await has('#why .choices');
    await inspect(asksWhy ? 'why' : 'result');
    await (asksWhy ? answer() : main.click());
  }
}

/**
 * Closes the tab and opens the page's plain address in a new one.
 * @param {Page} closed
 * @param {string[]} complaints Collects the new tab's errors.
 */
async function reopen(closed, complaints) {
  await closed.close();
  const page = await closed.context().newPage();
  listen(page, complaints);
  bePatient(page);
  await page.goto(address);
  return page;
}

const learners = [
  { name: 'a laptop in English', resume: 'Continue chapter 4', end: 'You built this cluster', viewport: laptop, locale: 'en-US' },
  { name: 'a phone in Korean', resume: '4장 이어서 하기', end: '직접 만든 클러스터', viewport: phone, locale: 'ko-KR', hasTouch: true },
  { name: "the size of Moodle's frame", resume: 'Continue chapter 4', end: 'You built this cluster', viewport: { width: 650, height: 500 }, locale: 'en-US', checksRoom: false },
];

for (const { name, resume, end, checksRoom = true, ...device } of learners) {
  test(`the course is finished on ${name}, with a reload in each chapter and a closed tab`, async ({ open }) => {
    test.slow();
    const [complaints, forms] = [[], new Set()];
    let page = await open({ ...firstVisit, ...device });
    await page.locator('.course-offer').click();
    for (const step of steps) {
      await expectStep(page, step);
      if (step === '4.2') {
        page = await reopen(page, complaints);
        await page.getByRole('button', { name: resume }).click();
        await expectStep(page, step);
      } else if (step.endsWith('.2')) {
        await page.reload();
        await expectStep(page, step);
      }
      await finishStep(page, step, async (phase) => {
        const at = `${step} ${phase}`;
        if (await page.locator('#lesson-input').count()) forms.add(step);
        expect.soft(await outOfView(page), `${at}: cut off`).toEqual([]);
        if (!tasks[names.get(step)]) expect.soft((await controls(page)).length, at).toBeLessThanOrEqual(MAX_CONTROLS);
        if (phase === 'selected' || !checksRoom) return;
        await screenshot(page, `course-${device.locale}-${step}-${phase}`);
        await expectRoom(page, at);
        if (phase === 'result') expect.soft(await outOfView(page, '.step-rule b'), `${at}: the rule`).toEqual([]);
      });
    }
    await expect(page.locator('.course-ending h3')).toContainText(end);
    await expect(page.locator('.course-ending + .learn-banner .btn')).toHaveText(/^(Take your first incident|첫 장애 대응하기)$/);
    await expect(page.locator('.learn-chapter > .learn-list > .is-done')).toHaveCount(steps.length);
    await expect(page.locator('.learn-list small').first(), 'a wrong prediction is marked').toBeAttached();
    expect(forms.size, [...forms].join()).toBeLessThanOrEqual(3);
    const summary = (await page.pdf({ format: 'A4' })).toString('latin1');
    expect(summary.match(/\/Type \/Page\b/g), 'the printed pages').toHaveLength(1);
    await screenshot(page, `course-${device.locale}-end`);
    await page.locator('.course-ending .btn.pri').click();
    await page.locator('.playground [data-node="7006"]').waitFor();
    expect(complaints).toEqual([]);
  });

  if (!checksRoom) continue;
  test(`the Learn page opens any chapter on ${name}, and Back, Forward and a reload find the step`, async ({ open }) => {
    const page = await open({ ...firstVisit, ...device, path: '?course' });
    await expect(page.locator('.learn-top > .pri')).toBeInViewport({ ratio: 1 });
    await page.locator('.learn-chapter').nth(3).locator('.learn-link').first().click();
    await expectStep(page, '4.1');
    await finishStep(page, '4.1', async () => {});
    await expectStep(page, '4.2');
    await page.goBack();
    await expect(page.locator('.learn-top')).toBeVisible();
    for (const move of ['goForward', 'reload']) {
      await page[move]();
      await expectStep(page, '4.2');
    }
    await page.goBack();
    await expect(page.locator('.learn-chapter.is-current .learn-number')).toHaveText('4');
    await screenshot(page, `course-${device.locale}-learn`);
    await page.keyboard.type('beginner');
    await expect(page.locator('.learn-found .learn-link')).toBeInViewport({ ratio: 1 });
    await page.locator('.learn-found .learn-link').click();
    await expectStep(page, '4.2');
    await page.locator('.previous').click();
    await expectStep(page, '4.1');
    await page.locator('.previous').click();
    await expectStep(page, steps[steps.indexOf('4.1') - 1]);
    await page.locator('.lesson-name').click();
    await page.locator('.learn-chapter').nth(3).locator('.learn-more').click();
    await page.locator('.learn-related .learn-list .learn-link').first().click();
    await expect(page).toHaveURL(/\?lesson=docker-ports&step=1$/);
  });
}

test('a teacher assigns the course with one button, and a student goes through its steps', async ({ open }) => {
  const teacher = await open({ path: '?course' });
  await teacher.locator('.learn-related').first().waitFor();
  await teacher.getByRole('dialog').getByRole('button', { name: 'For teachers' }).click();
  await teacher.getByRole('tab', { name: 'Hand out' }).click();
  await teacher.getByRole('button', { name: 'Assign the whole course' }).click();
  const link = await teacher.locator('.desk input[readonly]').inputValue();
  await screenshot(teacher, 'course-assign');
  const student = await open({ ...firstVisit, viewport: laptop, path: link });
  await student.locator('.offer input').fill('Ada');
  await student.locator('.offer input').press('Enter');
  await student.locator('.offer li', { hasText: '4.1 ' }).getByRole('button').click();
  await student.getByRole('button', { name: 'Skip for now' }).click();
  await expect(student.locator('.brand')).toContainText(/Redirects.*Ada.*2\/3/);
  await student.locator('.previous').click();
  await expect(student.locator('.brand')).toContainText(/Redirects.*Ada.*1\/3/);
  await screenshot(student, 'course-assigned');
});
