// A roster goes in as a file, is corrected in the preview, and comes back with scores.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect as strictExpect } from '@playwright/test';
import { desktop, patience, phone, screenshot, test } from './harness.mjs';
import { teacherTab } from './learner.mjs';

const expect = strictExpect.configure({ timeout: patience });
/** @type {(path: string) => string} */
const file = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

for (const viewport of [desktop, phone]) {
  test(`a roster is previewed, corrected and saved with scores at ${viewport.width} pixels`, async ({ open }) => {
    const page = await open();
    await teacherTab(page, 'grade');
    await page.setViewportSize(viewport);
    const collect = page.locator('.collect input[type=file]');
    const firstStudent = page.getByRole('table', { name: 'Preview' }).locator('tbody tr').first();
    await collect.setInputFiles(file('../crates/app/tests/page/rosters/korean.xlsx'));
    await page.locator('#roster-title').click();
    await expect(firstStudent).toHaveText('가나다20260003');

    const ambiguous = readFileSync(file('../crates/app/tests/page/rosters/moodle.csv'), 'utf8').replace('Department', 'Student ID');
    await page.getByLabel('Choose a roster file').setInputFiles({ name: 'class.csv', mimeType: 'text/csv', buffer: Buffer.from(ambiguous) });
    await expect(page.locator('#roster-status')).toContainText('“ID number” (column 3), “Student ID” (column 5)');
    const save = page.getByRole('button', { name: 'Save file for upload' });
    await expect(save).toBeDisabled();
    await expect(save).toHaveAccessibleDescription(/First correct/);
    await screenshot(page, `roster-ambiguous-${viewport.width}`);
    await page.getByLabel('Student ID', { exact: true }).selectOption({ label: '“ID number” (column 3)' });
    await expect(firstStudent).toHaveText('Alpha One20260001a@example.org');
    await expect(page.getByLabel('Student ID', { exact: true }).locator(':checked')).toContainText('ID number');

    await collect.setInputFiles(['assignment.txt', 'handins.txt'].map((name) => file(`stored/b53bc98d/${name}`)));
    const unmatched = page.locator('#open-prompts li', { hasText: '=1+1' });
    await unmatched.getByLabel('This is').selectOption(await unmatched.locator('option', { hasText: 'Écho Five' }).getAttribute('value'));
    await expect(save).toBeDisabled();
    await expect(unmatched.getByRole('alert')).toContainText('until you press Confirm');
    await unmatched.getByRole('button', { name: 'Confirm' }).click();
    await expect(page.locator('#settled-prompts')).toContainText('=1+1');
    await page.getByText('Column and scale').click();
    await page.getByLabel('Score column').selectOption({ label: '“Assignment: Week 1 (Real)” (column 7)' });
    await expect(save).toBeDisabled();
    await page.getByLabel('Points for a full score').fill('20');
    const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
    expect(readFileSync(await download.path(), 'utf8')).toContain('나다,가,20260003,,CS,c@example.org,6.67,1798585000');
    expect(await page.locator('#teacher-panel').evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
    await screenshot(page, `roster-export-${viewport.width}`);
  });
}

test('the reader of uploads is loaded only when a file is chosen, and a failed download is reported', async ({ open }) => {
  const requested = [];
  const prepare = (context) => context.on('request', (it) => it.url().includes('pkg/upload_reader') && requested.push(it.url()));
  const page = await open({ prepare });
  await teacherTab(page, 'grade');
  await page.locator('#roster-title').click();
  const preview = page.getByRole('table', { name: 'Preview' });
  expect(requested).toEqual([]);

  const choose = () => page.getByLabel('Choose a roster file').setInputFiles(file('../crates/app/tests/page/rosters/korean.xlsx'));
  // The page repeats a failed download once by itself.
  await page.route(/upload_reader_bg/, (route) => route.abort('aborted'), { times: 2 });
  await choose();
  await page.locator('#download-cancel').click();
  await expect(page.locator('#roster-status')).toContainText('could not be downloaded');
  await choose();
  await expect(preview).toContainText('Four, Delta');
});
