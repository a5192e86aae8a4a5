// From the first screen to the file for upload: open the dialog, drop Moodle's downloads, save.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect as strictExpect } from '@playwright/test';
import { laptop, patience, phone, test } from './harness.mjs';
import { button, more } from './learner.mjs';

const expect = strictExpect.configure({ timeout: patience });
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** @type {(page: import('@playwright/test').Page, names: string[]) => Promise<void>} */
function drop(page, names) {
  const files = names.map((name) => ({ name, bytes: [...readFileSync(new URL(`../cases/moodle/${name}`, import.meta.url))] }));
  return page.locator('#teacher-panel').evaluate((panel, all) => {
    const dataTransfer = new DataTransfer();
    for (const { name, bytes } of all) dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
    panel.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
}

test('a class from Moodle is graded in three steps, and the tabs work by keyboard', async ({ open }) => {
  const page = await open({ viewport: laptop, returning: false });
  await page.locator('#first').waitFor({ state: 'detached' });
  await more(page, 'For teachers');
  await drop(page, ['assignment.txt', 'submissions.zip', 'worksheet.csv']);
  const save = button(page, 'Save file for upload');
  await expect(save).toHaveAccessibleDescription(/10.*“Grade”/);
  await expect(page.locator('#open-prompts')).toContainText('Beta Two');
  await expect(save).toBeInViewport({ ratio: 1 });
  const [file] = await Promise.all([page.waitForEvent('download'), save.click()]);
  expect(readFileSync(await file.path(), 'utf8')).toMatch(/Écho Five.*,10,10\.00,/);

  const corrected = readFileSync(await file.path(), 'utf8').replace(',10,10.00,', ',8.00,10.00,');
  await page.locator('.collect input[type=file]').setInputFiles({ name: 'corrected.csv', mimeType: 'text/csv', buffer: Buffer.from(corrected) });
  const replace = button(page, 'Replace grade');
  await expect(replace).toHaveAccessibleDescription(/Alpha One already has the grade 8\.00/);
  await replace.press('Enter');
  await expect(page.locator('#settled-prompts')).toContainText('replaces the grade 8.00 with 10');

  await page.setViewportSize(phone);
  await page.reload();
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.evaluate(axe);
  for (const name of ['Grade', 'Teach', 'Hand out']) {
    await expect(page.getByRole('tab', { name, selected: true })).toBeFocused();
    expect(await page.getByRole('tabpanel', { name }).evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
    expect(await page.evaluate('axe.run(".desk").then((it) => it.violations.map(({ id }) => id))')).toEqual([]);
    await page.keyboard.press('ArrowRight');
  }
  await page.getByText('Gradebook settings').press('Tab');
  await expect(page.getByRole('dialog').getByRole('link', { name: 'Manual' })).toBeFocused();
});
