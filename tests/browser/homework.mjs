// Individual homework, from a Moodle roster to five students and back to a file for upload and feedback links.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { expect as strictExpect } from '@playwright/test';
import { patience, phone, screenshot, test } from './harness.mjs';
import { button, teacherTab, tickExercise } from './learner.mjs';
import { expectRoom } from './room.mjs';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {{ answers: string[], command: string }} Work */

const expect = strictExpect.configure({ timeout: patience });
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const roster = fileURLToPath(new URL('../../crates/app/tests/page/rosters/moodle.csv', import.meta.url));

/** @type {(key: string) => string} */
const hashedPart = (key) => /^[^{]*\{([^}]+)\}/.exec(key)?.[1] ?? key;

/**
 * Does the assignment correctly, apart from what is given.
 * @param {Page} page
 * @param {string} name
 * @param {Partial<Work>} given
 * @returns {Promise<Work & { link: string }>}
 */
async function doHomework(page, name, given) {
  await page.getByLabel('Your name, as your teacher knows it').fill(name);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Begin/ }).click();
  const forms = page.locator('.answer-form');
  await expect(forms).toHaveCount(2);
  const answers = given.answers ?? (await forms.locator('code').allTextContents()).map(hashedPart);
  for (const [index, answer] of answers.entries()) {
    await forms.nth(index).getByRole('textbox').fill(answer);
    await page.keyboard.press('Enter');
    await expect(forms.nth(index).getByRole('status')).toContainText(/correct/i);
  }
  await page.getByRole('button', { name: /^(Next:|Skip for now)/ }).click();
  const tag = hashedPart(await page.locator('p', { hasText: 'cannot be renamed' }).locator('code').first().innerText());
  const command = given.command ?? `mset ${[1, 2, 3, 4].map((n) => `{${tag}}:${n} x`).join(' ')}`;
  await page.locator('#cli').fill(command);
  await page.keyboard.press('Enter');
  if (!given.command) await page.locator('.solved').waitFor();
  else await expect(page.locator('body')).toContainText(/mset[^]*(OK|CROSSSLOT)/);
  if (!given.command && !given.answers) await expectRoom(page, 'after a typed command');
  await page.getByTitle('Back to the assignment').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Hand in', exact: true }).click();
  const link = await page.getByLabel('Link to hand in').inputValue();
  await page.close();
  return { answers, command, link };
}

/** @type {(page: Page, label: string) => Promise<string>} */
async function download(page, label) {
  const [file] = await Promise.all([page.waitForEvent('download', (it) => it.suggestedFilename().endsWith('.csv')), button(page, label).click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** @type {(page: Page, selector: string, name: string) => Promise<void>} */
async function expectUsable(page, selector, name) {
  await page.locator(selector).scrollIntoViewIfNeeded();
  await screenshot(page, `homework-${name}`);
  await page.evaluate(axe);
  expect(await page.evaluate(`axe.run('${selector}').then((it) => it.violations.map(({ id }) => id))`)).toEqual([]);
  expect(await page.locator(selector).evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
}

/** @type {(teacher: Page) => Promise<string>} */
async function handOut(teacher) {
  await teacherTab(teacher, 'grade');
  await teacher.locator('.collect input[type=file]').setInputFiles(roster);
  await expect(teacher.locator('.scores tbody tr')).toHaveCount(5);
  await teacherTab(teacher, 'hand-out');
  await teacher.getByLabel(/^Title of the assignment/).fill('Week 1');
  await tickExercise(teacher, /what is hashed/);
  return teacher.getByLabel('Link to hand out').inputValue();
}

test('individual homework comes back as scores and feedback, and a copied answer fails', async ({ open }) => {
  const teacher = await open();
  const path = await handOut(teacher);
  /** @type {(name: string, given?: Partial<Work>, device?: object) => ReturnType<typeof doHomework>} */
  const student = async (name, given = {}, device = {}) => doHomework(await open({ path, reducedMotion: 'reduce', ...device }), name, given);
  const alpha = await student('Alpha One', {}, { viewport: phone });
  const all = [
    alpha,
    await student('Beta Two', alpha),
    await student('가나다'.normalize('NFD'), {}, { viewport: { width: 650, height: 500 } }),
    await student('Delta Four 20260004', { command: 'mset a 1 b 2' }),
    await student('Echo Five', { answers: ['cart', 'cart'] }),
  ];
  await teacherTab(teacher, 'grade');
  await teacher.getByLabel(/^Hand-ins/).fill(all.map(({ link }) => link).join('\n'));
  await button(teacher, 'Add').click();
  await expect(teacher.locator('.scores td.average')).toHaveText(['100', '0', '100', '67', '33']);
  await expect(teacher.locator('.scores .points')).toHaveText(['2 of 3 points', '1 of 3 points']);
  await expect(teacher.locator('.scores .notes', { hasText: 'points' })).toHaveCount(0);
  await teacher.locator('.scores').scrollIntoViewIfNeeded();
  await screenshot(teacher, 'homework-gradebook');
  await teacher.getByText('Feedback and wrong answers').click();
  await expect(teacher.locator('.class-feedback li').first()).toContainText('2 of 5 students');
  expect(await download(teacher, 'Save wrong answers as CSV')).toContain('Beta Two; Écho Five');
  await expectUsable(teacher, '.class-feedback', 'class');

  await button(teacher, 'Feedback: Delta Four 20260004').click();
  await teacher.getByLabel('Teacher’s comment').pressSequentially('Use a <b>tag</b>.');
  await teacher.getByLabel('Override score').pressSequentially('650');
  await expect(teacher.getByLabel('Override score')).toHaveAccessibleDescription(/0 to 100/);
  await teacher.keyboard.press('Backspace');
  await expect(teacher.locator('.feedback-total')).toHaveText('Score: 65 / 100');
  await teacher.keyboard.press('Enter');
  await button(teacher, 'Lower the grades').click();
  await expectUsable(teacher, '.feedback', 'editor');
  const link = await teacher.getByLabel('Feedback link').inputValue();
  await button(teacher, 'Next student').click();
  await expect(teacher.getByLabel('Teacher’s comment')).toHaveValue('');
  await expect(teacher.locator('.feedback-total')).toBeFocused();
  await expect(teacher).toHaveURL(/\?teachers/);
  await button(teacher, 'Back to the class').click();
  await teacher.getByText('Feedback and wrong answers').click();
  expect(await download(teacher, 'Save feedback links as CSV')).toContain(link);
  const row = (await download(teacher, 'Save file for upload')).split('\r\n')[4];
  expect(row).toMatch(/^Delta,Four,20260004,,CS,d@example.org,(.*,)?65,/);
  expect(row).toMatch(/Use a &lt;b&gt;tag&lt;\/b&gt;\..*You scored 65 out of 100/);
  expect(row).toContain(link);
  await teacher.getByRole('button', { name: /^Present this part: Part 2/ }).first().click();
  await expect(teacher.locator('.on-wall #lesson-title')).toContainText('Join an existing key');
  await teacher.close();

  const delta = await open({ path: link, viewport: phone });
  await expect(delta.getByRole('dialog', { name: 'Feedback for Delta Four' })).toContainText('Score: 65 / 100');
  await expect(delta.locator('blockquote')).toHaveText('Use a <b>tag</b>.');
  await expect(delta.locator('.first-mistake')).toContainText('mset a 1 b 2: CROSSSLOT');
  await expectUsable(delta, '.feedback', 'report');
  await button(delta, 'Show that moment').click();
  await expect(delta.locator('.lead .task-feedback')).toContainText('cannot be renamed');
  await expectUsable(delta, '.task-feedback', 'moment');
  await delta.reload();
  await button(delta, 'Back to the feedback').click();
  await expect(delta.locator('blockquote')).toBeVisible();
});

test('an unchecked answer is still there after a reload, and has used no try', async ({ open }) => {
  const page = await open({ path: '#exercise=exercise-hash-tags' });
  await page.getByLabel('Your name, as your teacher knows it').fill('Alpha One');
  await page.keyboard.press('Enter');
  const form = page.locator('.answer-form').last();
  const tries = await form.getByRole('status').innerText();
  await form.getByRole('textbox').fill('my-draft');
  await page.waitForFunction(() => JSON.stringify(localStorage).includes('my-draft'));
  await page.reload();
  await expect(form.getByRole('textbox')).toHaveValue('my-draft');
  await expect(form.getByRole('status')).toContainText(`${tries} Not checked yet`);
});

test('a phone shows the next question, and the hand-in checks an entered answer', async ({ open }) => {
  const teacher = await open({ path: '?teachers' });
  await button(teacher, 'Homework').first().click();
  await expect(teacher.locator('.desk-ticks :checked').first()).toBeInViewport();
  const page = await open({ path: await teacher.getByLabel('Link to hand out').inputValue(), viewport: phone });
  await page.getByLabel('Your name, as your teacher knows it').fill('Alpha One');
  await page.keyboard.press('Enter');
  await page.locator('.offer li', { hasText: 'what is hashed' }).getByRole('button').click();
  const fields = page.locator('.answer-form input');
  await fields.first().fill(hashedPart(await page.locator('.answer-form code').first().innerText()));
  await page.keyboard.press('Enter');
  await expect(fields.last()).toBeInViewport({ ratio: 0.9 });
  await expect(fields.first()).toBeFocused();
  await fields.last().fill('my-draft');
  const status = page.locator('.answer-form').last().getByRole('status');
  await expect(status).toContainText('It is checked when you hand in.');
  await button(page, 'More').click();
  await button(page, 'Hand in').click();
  await page.getByLabel('Link to hand in').waitFor();
  await page.keyboard.press('Escape');
  await expect(status).toHaveText(/^Not correct(?!.*Not checked)/);
});

test('on a small phone, an unchecked answer says so and the verdict on a wrong one is in view', async ({ open }) => {
  const page = await open({ path: '?lesson=exercise-hash-tags', viewport: { width: 360, height: 640 } });
  const form = page.locator('.answer-form').last();
  await form.getByRole('textbox').fill('x');
  await expect(form.getByRole('status')).toContainText('Not checked yet');
  await form.getByRole('textbox').evaluate((it) => it.scrollIntoView(false));
  await page.keyboard.press('Enter');
  await expect(form.getByRole('status')).toHaveText(/^Not correct/);
  await expect(form.getByRole('status')).toBeInViewport({ ratio: 0.9 });
});
