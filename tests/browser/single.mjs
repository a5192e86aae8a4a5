// Slotlab without Rust: as one file on a disk with no network, and as a zip on a static server.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect as baseExpect } from '@playwright/test';
import { saved, unpacked } from './downloads.mjs';
import { home } from './elsewhere.mjs';
import { check, patience, phone, screenshot, test } from './harness.mjs';
import { button, findLesson, node, press, ready, say, story, teacherTab, told } from './learner.mjs';
import { startServer } from './server.mjs';
import { runBlock, snippets } from './site.mjs';

const expect = baseExpect.configure({ timeout: patience });

test.beforeEach(async () => {
  test.skip(!process.env.CI && !(await fetch(new URL('slotlab.html', home))).ok, 'this server has no slotlab.html');
});

/** Saves slotlab.html with the button of an open dialog, and returns its `file:` address. */
async function saveFile(page) {
  const file = join(mkdtempSync(join(tmpdir(), 'slotlab-')), 'slotlab.html');
  writeFileSync(file, await saved(page, button(page, 'The whole page as one file'), 'slotlab.html'));
  return pathToFileURL(file).href;
}

async function fileFromSite(open) {
  const page = await open({ path: '?teachers' });
  return saveFile(page).finally(() => page.close());
}

async function paste(page, selector, text) {
  await page.locator(selector).evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', pasted);
    field.focus();
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/** Runs in the page, and keeps what it copies. */
function keepCopied() {
  Object.defineProperty(navigator, 'clipboard', { value: { writeText: async (text) => { globalThis.copied = text; } } });
}

test('one file from a disk: a key, a dead master, its successor, a workbook, a lesson', async ({ open }) => {
  const page = await open({ path: await fileFromSite(open), offline: true });
  await ready(page);
  check(await page.locator('#single-plain').isHidden(), 'it says that it cannot run, and runs');
  await say(page, 'set score 42', 'OK');
  await press(page, '7001', 'k');
  await told(page);
  check((await story(page).textContent()).includes('7004'), await story(page).textContent());
  check(await node(page, '7004').getAttribute('class').then((is) => is.includes('master')), '7004 is no master');
  await teacherTab(page, 'grade');
  check(await page.locator('.manual-link').count() === 0, 'it links to a manual that is not there');
  await page.locator('.collect input[type=file]').setInputFiles('crates/app/tests/page/rosters/korean.xlsx');
  await page.locator('.scores', { hasText: '가나다' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await page.locator('.learn-link').first().click();
  await page.getByRole('heading', { name: 'Store every customer' }).waitFor();
});

test('a class goes from its presentation to grades with only the file, in two profiles', async ({ open }) => {
  const teacher = await open({ path: await fileFromSite(open), offline: true, init: keepCopied });
  await teacherTab(teacher, 'teach');
  await expect(button(teacher, 'The site as a zip')).toHaveCount(0);
  const copy = await saveFile(teacher);
  await teacher.locator('.class-card').first().getByRole('button').first().click();
  const showSlide = async (name) => {
    await teacher.locator('.to-more').click();
    await teacher.locator('.more').getByRole('button', { name }).first().click();
    await expect(teacher.locator('.slide-link')).toContainText('Open slotlab.html');
    await expect(teacher.locator('.slide-link svg, .slide-warning')).toHaveCount(0);
    expect(await teacher.locator('.slide').innerHTML()).not.toContain('file:');
  };
  await showSlide(/Your turn/);
  await screenshot(teacher, 'single-your-turn');
  const task = (await teacher.locator('#lesson-title').textContent()).replace('Your turn: ', '');
  await showSlide(/Homework$/);
  await teacher.reload();
  await button(teacher, 'Copy the link').click();
  const homework = await teacher.evaluate('copied');
  expect(homework).toMatch(/^Open slotlab\.html and paste this into it: #assignment=/);
  await button(teacher, 'End presentation').click();

  await teacherTab(teacher, 'hand-out');
  await expect(teacher.getByLabel('Link to hand out')).toHaveValue(homework);
  const [download] = await Promise.all([teacher.waitForEvent('download'), teacher.getByRole('button', { name: /SCORM/ }).click()]);
  const packaged = unpacked(readFileSync(await download.path())).get('slotlab.html');
  expect(packaged.equals(readFileSync(new URL(copy)))).toBe(true);
  expect(packaged.includes('Valkey contributors')).toBe(true);

  // The student has the copy that the teacher's file made of itself.
  const student = await open({ path: copy, offline: true, viewport: phone });
  await student.locator('.to-more').click();
  await button(student.locator('.dialog'), 'Learn').click();
  await findLesson(student, task);
  await expect(student.locator('#lesson-title')).toContainText(task);
  await student.locator('.to-more').click();
  await student.locator('.dialog').getByRole('button', { name: /playground|my lab/i }).first().click();
  await paste(student, '#add-keys', homework);
  await student.getByLabel('Your name, as your teacher knows it').fill('Ada');
  await student.keyboard.press('Enter');
  await student.getByRole('button', { name: /^Begin: .*what is hashed/ }).click();
  await expect(student.locator('.answer-form')).toHaveCount(2);
  for (const form of await student.locator('.answer-form').all()) {
    const key = await form.locator('code').textContent();
    await form.getByRole('textbox').fill(/^[^{]*\{([^}]+)\}/.exec(key)?.[1] ?? key);
    await student.keyboard.press('Enter');
    await expect(form.getByRole('status')).toContainText(/correct/i);
  }
  await student.getByTitle('Back to the assignment').click();
  await button(student.getByRole('dialog'), 'Hand in').click();
  const handIn = await student.getByLabel('Link to hand in').inputValue();
  expect(handIn).toMatch(/^slotlab\.html#/);

  await teacherTab(teacher, 'grade');
  await teacher.getByLabel(/^Hand-ins/).fill(handIn);
  await button(teacher, 'Add').click();
  // Two of the three points in one of three exercises.
  await expect(teacher.locator('.scores td.average')).toHaveText(['22']);
  await button(teacher, 'Feedback: Ada').click();
  const feedback = await teacher.getByLabel('Feedback link').inputValue();
  expect(feedback).toMatch(/^Open slotlab\.html/);
  const later = await open({ path: copy, offline: true });
  await paste(later, '#cli', feedback);
  await expect(later.getByRole('dialog', { name: 'Feedback for Ada' })).toContainText('22 / 100');
});

test('the zip on a static server runs the embed and the live block of the installation page', async ({ open }) => {
  const visitor = await open();
  await visitor.locator('.to-share').click();
  const files = unpacked(await saved(visitor, button(visitor, 'The site as a zip'), 'slotlab-site.zip'));
  await visitor.close();
  files.set('index.html', snippets('html', 'install.md')[0]);
  const server = await startServer({ site: async (path) => files.get(path.replace(/\/$/, '/index.html')) });
  const page = await open({ path: server.address, expected: /404/ });
  const frame = page.frameLocator('slotlab-lab iframe');
  await frame.locator('.unwanted .btn').click();
  await frame.locator('#app .main-action').click();
  await expect(frame.locator('#app .state')).toContainText('300 keys');
  expect((await runBlock(page.locator('.slotlab-block'))).join()).toContain('OK');

  // A zip cannot contain itself.
  await page.goto(`${server.address}slotlab/?teachers`);
  await button(page, 'The site as a zip').click();
  await expect(page.locator('.downloads [role=alert]')).toContainText('slotlab-site.zip could not be downloaded');
});
