// A teacher copies a lesson, assigns practice questions without solutions, and reads why a button is disabled.

import { expect } from '@playwright/test';
import { test } from './harness.mjs';
import { button, teacherTab, tickExercise } from './learner.mjs';

async function teacher(open) {
  const page = await open();
  await teacherTab(page, 'hand-out');
  return page;
}

test('a teacher copies a lesson and drafts an exercise', async ({ open }) => {
  const page = await teacher(open);

  await test.step('a lesson is copied and edited, and a disabled Save says why', async () => {
    await page.locator('.desk-own select').selectOption('one-tag');
    await button(page, 'Copy as my exercise').click();
    const editor = page.getByLabel('The exercise as Markdown');
    await expect(editor).toBeFocused();
    const text = await editor.inputValue();
    await editor.fill(text.replace('```check', '```chek'));
    await expect(button(page, 'Save and regrade')).toBeDisabled();
    await expect(button(page, 'Save and regrade')).toHaveAccessibleDescription(/did you mean check/);
    await editor.fill(text.replace(/^title: .*/m, 'title: Mine'));
    await button(page, 'Save and regrade').click();
    await expect(page.locator('.desk-own option:checked')).toHaveText('Mine');
  });

  await test.step('Hand out says what a draft lacks, and a hash tag does not disable it', async () => {
    await button(page, 'Make this moment an exercise').click();
    const handOut = button(page, 'Hand out');
    await expect(handOut).toHaveAccessibleDescription('Enter a title.');
    await page.locator('#author-name').fill('Tags');
    await page.locator('#author-task').fill('Make 7005 a master, then write {user}:1.');
    await expect(handOut).toHaveAccessibleDescription('Add at least one goal.');
    await expect(page.locator('#author-error')).toBeInViewport();
    await page.getByRole('button', { name: 'The key {user}:1 exists' }).click();
    await expect(handOut).toBeEnabled();
  });
});

test('an assigned practice question has no solution by default', async ({ open }) => {
  const page = await teacher(open);
  await tickExercise(page, 'Practice: CLUSTER NODES differs per student');
  await page.getByText('Students get hints, but no solutions.').waitFor();
  const { hash } = new URL(await page.locator('.desk-top input[readonly]').inputValue());

  const student = await open({ path: hash, viewport: { width: 375, height: 667 } });
  await student.locator('#first').waitFor({ state: 'detached' });
  await student.locator('#student').fill('Ada');
  await student.keyboard.press('Enter');
  await button(student, 'Begin: Practice: CLUSTER NODES').click();
  await expect(student.locator('.answer-form').getByRole('radio')).toHaveCount(6);
  await expect(student.getByRole('button', { name: /solution/i })).toHaveCount(0);
  const previous = student.locator('.previous');
  await expect(previous).toHaveAccessibleDescription('This is the first step.');
  await previous.focus();
  expect(await previous.evaluate((it) => getComputedStyle(it, '::after').content)).toContain('first step');
});
