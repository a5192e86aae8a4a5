// Saved data in a real browser: what the released page stored, export and import, and data that cannot be opened.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { address, check, phone, test } from './harness.mjs';
import { ready, say } from './learner.mjs';

const released = JSON.parse(readFileSync(new URL('../stored/741d0831/storage.json', import.meta.url), 'utf8'));
const stored = { ...released.localStorage, 'slotlab.lang': 'en', 'slotlab.saved.lab.7.1': '{"version":9,"data":{}}' };

async function openLabs(page) {
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.locator('[data-node]').first().waitFor({ state: 'attached' });
  await page.locator('#labs').click();
  await page.locator('.labs-list').waitFor();
}

async function showsEverything(page) {
  for (const title of ['Shop cluster', '수업 준비']) {
    await page.locator('.lab-row', { hasText: title }).waitFor();
  }
  await page.locator('.lab.unreadable', { hasText: 'format 9' }).waitFor();
}

test('released storage opens, and an export brings it to a phone', async ({ open }) => {
  const page = await open({ init: `for (const [key, value] of Object.entries(${JSON.stringify(stored)})) localStorage.setItem(key, value)` });
  await openLabs(page);
  await showsEverything(page);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export everything' }).click(),
  ]);
  // The open lab moves to a new key, which removes its old one. The import below shows that it is whole.
  const changed = await page.evaluate((before) => Object.keys(before).filter((key) => ![before[key], null].includes(localStorage.getItem(key))), stored);
  check(changed.length === 0, `these were rewritten: ${changed}`);

  const other = await open({ viewport: phone });
  await openLabs(other);
  await other.locator('.labs-list input[accept=".json"]').setInputFiles(await download.path());
  await other.locator('#storage-status', { hasText: 'Imported 7 items' }).waitFor();
  await other.reload();
  await openLabs(other);
  await showsEverything(other);
});

for (const release of ['3257ff94', 'd2e998d6']) {
  test(`the storage of ${release} keeps its lab, progress, score, class, exercise and votes`, async ({ open }) => {
    const read = (name) => JSON.parse(readFileSync(new URL(`../stored/${release}/${name}`, import.meta.url), 'utf8'));
    const { storage, screens } = read('expected.json');
    const localStorage = Object.entries(read(storage.file)).map(([name, value]) => ({ name, value }));
    const page = await open({ storageState: { cookies: [], origins: [{ origin: new URL(address).origin, localStorage }] } });
    await openLabs(page);
    for (const { name } of storage.labs) await page.locator('.lab-row', { hasText: name }).first().waitFor();

    // The Learn page says the same in other words.
    const reworded = { '1 of 8 chapters done': 'One server is not enough 1/1', '2 of 24 rules': '1 of 23 rules',
      'Continue chapter 2': 'Continue: An order for each master' };
    for (const { what, address: query, press = [], shows } of screens.filter((screen) => screen.address)) {
      await test.step(what, async () => {
        await page.goto(address + query);
        for (const name of press) await page.getByRole('tab', { name: new RegExp(name) }).click();
        for (const pattern of shows) await expect.poll(() => page.locator('body').ariaSnapshot()).toMatch(new RegExp(reworded[pattern] ?? pattern));
      });
    }
  });
}

for (const release of ['b53bc98d', 'c3ae1202', '3257ff94', 'd2e998d6', 'e68c1992']) {
  test(`the last step in the storage of ${release} is undone and redone`, async ({ open }) => {
    const saved = JSON.parse(readFileSync(new URL(`../stored/${release}/local-storage.json`, import.meta.url), 'utf8'));
    const localStorage = Object.entries({ ...saved, 'slotlab.lang': 'en' }).map(([name, value]) => ({ name, value }));
    const page = await open({ storageState: { cookies: [], origins: [{ origin: new URL(address).origin, localStorage }] } });
    await page.locator('#first').waitFor({ state: 'detached' });
    await page.locator('#app [data-node]').first().waitFor({ state: 'attached' });
    const [undo, redo] = [page.locator('button.undo'), page.locator('button.redo')];
    await expect(undo).toHaveAttribute('title', /^Undo \(Ctrl Z\): /);
    const title = await undo.getAttribute('title');
    await undo.click();
    await expect(redo).toHaveAttribute('title', title.replace('Undo (Ctrl Z)', 'Redo (Ctrl Y)'));
    await redo.click();
    await expect(undo).toHaveAttribute('title', title);
  });
}

test('the page asks before it is left only while work is not saved', async ({ open }) => {
  const page = await open();
  const questions = [];
  page.on('dialog', (dialog) => {
    questions.push(dialog.type());
    return dialog.dismiss();
  });
  await say(page, 'set first 1', 'OK');
  await page.reload();
  await ready(page);
  expect(questions).toEqual([]);

  await page.evaluate(() => {
    for (let size = 1 << 22, count = 0; size > 0; count += 1) {
      try {
        localStorage.setItem(`filler ${count}`, 'x'.repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  await say(page, `set second ${Array.from({ length: 300 }, (_, index) => (index ** 5).toString(36)).join('')}`, 'OK');
  await page.evaluate(() => location.reload());
  await expect.poll(() => questions).toEqual(['beforeunload']);
  await expect(page.getByText('Not saved', { exact: true })).toBeVisible();

  // Another tab frees the space.
  const other = await page.context().newPage();
  await other.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }));
  await other.goto(new URL('empty', address).href);
  await other.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('filler')).forEach((key) => localStorage.removeItem(key)));
  await other.close();
  await say(page, 'set third 3', 'OK');
  await expect(page.getByText('Not saved', { exact: true })).toBeHidden();
  await page.reload();
  await say(page, 'get third', '"3"');
  expect(questions).toHaveLength(1);
});
