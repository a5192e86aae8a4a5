// A course on the teacher's page: an assignment goes out, and hand-ins come back into one saved gradebook.

import { readFileSync } from 'node:fs';
import { read, written } from './hand-in.mjs';
import { check, needsChromium, phone, test } from './harness.mjs';

const minute = { timeout: 60_000 };
const button = (page, name) => page.getByRole('button', { name, exact: true });
const sample = (name) => read(readFileSync(new URL(`../released/741d0831/handin-${name}.txt`, import.meta.url), 'utf8').trim());
const row = (page, name) => page.locator('.scores tbody tr', { has: page.getByRole('rowheader', { name, exact: true }) });
const scores = async (page, name) => (await row(page, name).locator('.score').allTextContents()).join();

async function openDesk(page) {
  await button(page, 'For teachers').click(minute);
  await page.getByLabel(/^Hand-ins/).waitFor(minute);
}

test('an assignment has one link, and its hand-ins stay in one gradebook', async ({ open }) => {
  needsChromium('to fill in a long text at once');
  const page = await open();
  await openDesk(page);
  await button(page, 'Several exercises').click();
  await page.getByLabel(/^Title of the assignment/).fill('Week 1');
  const ticks = page.locator('.desk-ticks label');
  await ticks.filter({ hasText: 'Two masters down at once' }).click(minute);
  await page.getByText('1. Two masters down at once').waitFor();
  const link = await page.getByLabel('Link to hand out').inputValue();
  check(link.includes('#assignment=1.'), link);

  await page.getByText('Roster and gradebook settings').click();
  await page.getByLabel('Roster', { exact: true }).fill('Ada\nBob\nCy');
  const [masters, keys] = [sample('two-masters-korean'), sample('crossslot')];
  const wrapped = written({ ...masters, name: 'Ada' }).replace(/.{60}/g, '$&\n> ');
  await page.getByLabel(/^Hand-ins/).fill(`> ${wrapped}\n${encodeURIComponent(written({ ...keys, name: 'Ada' }))}`);
  await button(page, 'Add').click();
  await page.getByText('2 links: 2 graded').waitFor(minute);
  await page.locator('.desk input[type=file]').setInputFiles([
    { name: 'bob.txt', mimeType: 'text/plain', buffer: Buffer.from(`\ufeff${written({ ...keys, name: 'Bob' })}`, 'utf16le') },
    { name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('Cy was ill.') },
  ]);
  await page.getByText('2 files: 1 graded, 1 unreadable').waitFor(minute);
  await page.getByText('notes.txt: There is no hand-in in this file.').waitFor();
  const expected = { Ada: '100,100,100', Bob: 'missing,100,50', Cy: 'missing,missing,0' };
  for (const [name, cells] of Object.entries(expected)) check(await scores(page, name) === cells, await scores(page, name));

  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await openDesk(page);
  await button(page, 'Save gradebook as CSV').waitFor(minute);
  check(await scores(page, 'Bob') === expected.Bob, await scores(page, 'Bob'));
  await page.setViewportSize(phone);
  await page.waitForFunction(() => {
    const desk = document.querySelector('.dialog > .desk');
    return desk.scrollWidth <= desk.clientWidth;
  });
});
