// Somebody's own files, on their way in and out: dragged as a person drags them, from a real folder.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { check, test } from './harness.mjs';
import { more, panel } from './learner.mjs';

const PROJECT = fileURLToPath(new URL('../testdata/projects/nested-confs', import.meta.url));
const nodes = (page, count) =>
  page.waitForFunction((count) => document.querySelectorAll('[data-node]').length === count, count);
const paths = (page) => page.locator('.files [role=tab] code').allTextContents();

/** Drags these onto the stage. What a script makes has no folders, so the browser itself has to carry them. */
async function drag(page, files) {
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files, dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) {
    await browser.send('Input.dispatchDragEvent', { type, x: 500, y: 300, data });
  }
}

test('a folder that is dropped is a project, whatever else lies in it', async ({ open }) => {
  const folder = join(mkdtempSync(join(tmpdir(), 'slotlab-')), 'nested');
  cpSync(PROJECT, folder, { recursive: true });
  mkdirSync(join(folder, '.git', 'objects'), { recursive: true });
  for (let nth = 0; nth < 300; nth += 1) writeFileSync(join(folder, '.git', 'objects', `${nth}`), 'x');
  writeFileSync(join(folder, 'dump.rdb'), Buffer.from([0x52, 0, 1, 2]));
  const page = await open();
  await nodes(page, 6);
  await drag(page, [folder]);
  await page.locator('[data-node="7101"]').waitFor({ state: 'attached' });
  await panel(page, 'Files');
  const found = await paths(page);
  check(found.includes('etc/redis/zeta.conf') && found.length === 8, `the project has ${found}`);
});

test('a lab leaves as a zip, with the run as text and as a picture, and comes back from it', async ({ open }) => {
  const page = await open();
  await nodes(page, 6);
  await page.locator('#labs').click();
  const [given] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download the project (zip)' }).click(),
  ]);
  const zip = join(mkdtempSync(join(tmpdir(), 'slotlab-')), 'lab.zip');
  await given.saveAs(zip);
  const bytes = readFileSync(zip, 'latin1');
  for (const name of ['docker-compose.yml', 'transcript.md', 'stage.svg', 'stage.png']) {
    check(bytes.includes(name), `${name} is missing`);
  }
  await page.keyboard.press('Escape');
  await more(page, 'Share');
  await page.getByRole('button', { name: 'Copy as text' }).click();
  check(await page.getByRole('button', { name: 'Download the project (zip)' }).count() === 0, 'Share offers the whole project');
  await page.getByText('Copied, to paste into an issue').waitFor();
  await page.keyboard.press('Escape');
  await drag(page, [zip]);
  await panel(page, 'Files');
  await page.locator('.files [role=tab]', { hasText: 'transcript.md' }).waitFor();
});

test('a file from Korean Windows is read, and one that is no text is named', async ({ open }) => {
  const folder = mkdtempSync(join(tmpdir(), 'slotlab-'));
  const compose = '\ufeffservices:\r\n  one:\r\n    image: redis:7.0\r\n    command: redis-server --port 7555\r\n';
  writeFileSync(join(folder, 'compose.yaml'), compose, 'utf16le');
  // "# 김철수 박똠이" in CP949; EUC-KR lacks the syllable 똠.
  writeFileSync(join(folder, 'notes.conf'), Buffer.from('2320b1e8c3b6bcf620b9da8c63c0cc', 'hex'));
  writeFileSync(join(folder, 'dump.rdb'), Buffer.from([0x52, 0, 1, 2]));
  const page = await open();
  await nodes(page, 6);
  await drag(page, [folder]);
  await page.getByRole('alert').filter({ hasText: /1 file was skipped: .*dump\.rdb \(not a text file\)/ }).waitFor();
  await nodes(page, 1);
  await panel(page, 'Files');
  await page.locator('.files [role=tab]', { hasText: 'notes.conf' }).click();
  await page.waitForFunction(() => document.querySelector('.ed textarea').value === '# 김철수 박똠이');
});

test('all of a thousand chosen files are read', async ({ open }) => {
  const page = await open();
  await nodes(page, 6);
  await panel(page, 'Files');
  const file = (_, nth) => ({ name: `${nth}.bin`, mimeType: 'application/octet-stream', buffer: Buffer.from([0, 1, 2]) });
  await page.locator('input[type=file][multiple]').setInputFiles(Array.from({ length: 1000 }, file));
  await page.getByRole('alert').filter({ hasText: '1000 files were skipped' }).waitFor();
});
