// A teacher's work is protected: a copied link fixes its assignment, a lower grade needs a confirmation, and a grade file
// comes with a backup.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { expect as strictExpect } from '@playwright/test';
import { laptop, patience, phone, screenshot, test } from './harness.mjs';
import { button, teacherTab, tickExercise } from './learner.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const expect = strictExpect.configure({ timeout: patience });
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** @type {(name: string) => string} */
const file = (name) => fileURLToPath(new URL(`../cases/moodle-real/${name}`, import.meta.url));

/** Grades a class whose worksheet is in Korean. @type {(page: Page) => Promise<void>} */
async function grade(page) {
  await teacherTab(page, 'grade');
  await page.locator('.collect input[type=file]').setInputFiles([file('assignment.txt'), file('korean/worksheet.csv')]);
  await expect(page.locator('.scores td.average').nth(2)).toHaveText('44');
}

test('every way of taking the link fixes the assignment', async ({ open }) => {
  const page = await open({ permissions: ['clipboard-write'] });
  await teacherTab(page, 'hand-out');
  const withhold = page.getByLabel('Withhold solutions');
  await tickExercise(page, 'Checkout');
  for (const take of [
    () => button(page, 'Copy the link').click(),
    async () => {
      await page.getByLabel('Link to hand out').selectText();
      await page.keyboard.press('ControlOrMeta+c');
    },
    () => page.getByText('Show as QR code').click(),
  ]) {
    await expect(withhold).toBeEnabled();
    await take();
    await expect(withhold).toBeDisabled();
    await expect(page.getByRole('checkbox', { name: 'Checkout' })).toHaveAccessibleDescription(/has been handed out/);
    await screenshot(page, 'assignment-fixed');
    await button(page, 'Copy to a new assignment').click();
    await expect(page.getByLabel(/^Title of the assignment/)).toBeFocused();
  }
});

test('a lower grade is confirmed or undone by keyboard', async ({ open }) => {
  const page = await open({ viewport: laptop });
  await grade(page);
  const question = page.getByRole('alertdialog', { name: 'Lower these grades?' });
  const remove = button(page, 'Remove hand-ins: One Alpha');
  await remove.press('Enter');
  await expect(question).toHaveAccessibleDescription(/1 student/);
  await expect(question.getByRole('region')).toBeFocused();
  await expect(question.getByRole('row').last()).toHaveText('One AlphaAverage1000');
  await screenshot(page, 'grade-changes-laptop');
  await page.keyboard.press('Escape');
  await expect(page.locator('.scores td.average').first()).toHaveText('100');
  await expect(page.locator('.desk :focus')).toHaveCount(1);

  await button(page, 'Feedback: One Alpha').click();
  const override = page.getByLabel('Override score').first();
  await override.pressSequentially('85');
  await page.keyboard.press('Enter');
  await expect(question.getByRole('row').nth(1)).toContainText('10085');
  await page.keyboard.press('Shift+Tab');
  await expect(button(page, 'Lower the grades')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(override).toBeFocused();
  await page.reload();
  await teacherTab(page, 'grade');
  await expect(page.locator('.scores td.average').first()).toHaveText('95');
});

for (const [lang, remove, confirm] of [['en', 'Delete this assignment', 'Lower the grades'], ['ko', '이 과제 모음 삭제', '점수 낮추기']]) {
  test(`the question fits a phone, and returns after a reload: ${lang}`, async ({ open }) => {
    const page = await open({ viewport: phone, hasTouch: true, path: `?teachers&lang=${lang}` });
    await page.locator('.desk').waitFor();
    await grade(page);
    await teacherTab(page, 'hand-out');
    await button(page, remove).tap();
    const question = page.getByRole('alertdialog');
    await question.waitFor();
    await page.reload();
    await expect(question.getByRole('rowheader')).toHaveCount(15);
    await expect(question.getByRole('region')).toBeFocused();
    await expect(button(page, confirm)).toBeInViewport({ ratio: 1 });
    expect(await question.getByRole('region').evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
    await page.evaluate(axe);
    expect(await page.evaluate('axe.run(".grade-changes").then((it) => it.violations.map(({ id }) => id))')).toEqual([]);
    await screenshot(page, `grade-changes-phone-${lang}`);
    await button(page, confirm).tap();
    await expect(question).toHaveCount(0);
  });
}

test('one press saves the dated worksheet and a backup that restores the gradebook', async ({ open }) => {
  const page = await open();
  await grade(page);
  /** @type {import('@playwright/test').Download[]} */
  const files = [];
  page.on('download', (it) => files.push(it));
  await button(page, 'Save file for upload').click();
  await expect.poll(() => files.map((it) => it.suggestedFilename())).toEqual(['slotlab-upload.csv', 'slotlab-gradebook-backup.json']);
  expect(readFileSync(await files[0].path(), 'utf8')).toMatch(/Three Gamma.*,8\.89,.*,\d{4}-\d\d-\d\dT[\d:]{8}Z,/);
  await screenshot(page, 'grade-backup');

  const emptied = await open();
  await teacherTab(emptied, 'grade');
  await emptied.locator('.collect input[type=file]').setInputFiles(await files[1].path());
  await emptied.locator('.desk').waitFor({ state: 'detached' });
  await emptied.keyboard.press('Escape');
  await teacherTab(emptied, 'grade');
  await expect(emptied.locator('.scores td.average').nth(2)).toHaveText('44');
});
