// Graded questions on a phone: the keyboard, a reload, and the teacher's grade.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { deflateSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { patience, screenshot, test } from './harness.mjs';
import { button } from './learner.mjs';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const file = readFileSync(new URL('../../crates/app/tests/page/samples/individual.md', import.meta.url));
const path = `#exercise=1.${deflateSync(file).toString('base64url')}`;

test('typed and chosen answers are checked, survive a reload and are graded', async ({ open }) => {
  const page = await open({ viewport: { width: 390, height: 844 }, path });
  await page.getByLabel('Your name, as your teacher knows it').fill('Ada', { timeout: patience });
  await page.keyboard.press('Enter');
  const field = page.getByRole('textbox', { name: /^Which slot/ });
  await field.pressSequentially('16384');
  await field.press('Enter');
  await expect(field).toHaveAccessibleDescription('Not correct: 16384. 1 try left.');
  await screenshot(page, 'typed-answer-wrong');
  await page.evaluate(axe);
  expect(await page.locator('.class').evaluate(async (it) => (await window.axe.run(it)).violations)).toEqual([]);

  await page.reload();
  await expect(field).toHaveAccessibleDescription(/1 try left/, { timeout: patience });
  const [, slot] = (await page.locator('.before').textContent()).match(/in slot (\d+)/);
  await field.fill(slot);
  await field.press('Enter');
  await expect(field).toHaveAccessibleDescription('Correct.');
  await expect(field).toBeFocused();
  const owner = 7001 + [5460, 10922].filter((last) => last < Number(slot)).length;
  await page.getByRole('radio', { name: owner === 7001 ? '7002' : '7001' }).check();
  await expect(button(page, 'Check').last()).toBeInViewport({ ratio: 0.9 });
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^Not correct: 700/)).toBeInViewport({ ratio: 0.9 });
  await page.getByRole('radio', { name: String(owner) }).check();
  await screenshot(page, 'typed-answer-right');
  await page.keyboard.press('Enter');
  await expect(page.locator('.solved')).toBeFocused();

  await button(page, 'Skip for now').click();
  await expect(page.getByRole('textbox', { name: /hold at first/ })).toHaveValue('');
  await button(page, 'Show the solution').click();
  await screenshot(page, 'typed-answer-solution');
  await button(page, 'Hand in').click();
  const teacher = await open({ path: new URL(await page.getByLabel('Link to hand in').inputValue()).hash });
  await teacher.getByLabel(/^Hand-ins/).fill(path, { timeout: patience });
  await button(teacher, 'Add').click();
  await expect(teacher.getByRole('row', { name: /Ada/ }).first()).toContainText('50', { timeout: patience });
});
