// An exercise as a SCORM 1.2 package, in a small stand-in for a learning management system.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { inflateRawSync } from 'node:zlib';
import { home, listening } from './elsewhere.mjs';
import { check, inFirefox, test } from './harness.mjs';

const minute = { timeout: 120_000 };

/** The files of a zip, by name. */
function unpacked(zip) {
  const files = new Map();
  for (let at = 0; zip.readUInt32LE(at) === 0x04034b50;) {
    const [packed, name, more] = [zip.readUInt32LE(at + 18), zip.readUInt16LE(at + 26), zip.readUInt16LE(at + 28)];
    const from = at + 30 + name + more;
    files.set(zip.toString('utf8', at + 30, at + 30 + name), inflateRawSync(zip.subarray(from, from + packed)));
    at = from + packed;
  }
  return files;
}

/** The file that a button gives. Of a download in Firefox Playwright hears nothing: there it is taken on its way. */
async function saved(page, button) {
  if (!inFirefox) {
    const [download] = await Promise.all([page.waitForEvent('download', minute), button.click()]);
    return readFileSync(await download.path());
  }
  await page.evaluate(() => {
    const address = URL.createObjectURL;
    globalThis.given = new Promise((done) => { URL.createObjectURL = (blob) => { done(blob); return address(blob); }; });
  });
  await button.click();
  return Buffer.from(await page.evaluate(async () => (await (await globalThis.given).bytes()).toBase64()), 'base64');
}

/** What such a system has in the window around a package: it keeps texts under names. */
const SYSTEM = `<!doctype html><html lang="en"><title>Course</title><link rel="icon" href="data:,"><script>
  const kept = { 'cmi.core.student_name': 'Lovelace, Ada', 'cmi.core.lesson_status': 'not attempted' };
  window.API = {
    LMSInitialize: () => 'true', LMSCommit: () => 'true', LMSFinish: () => 'true',
    LMSGetValue: (name) => kept[name] ?? '',
    LMSSetValue: (name, value) => { kept[name] = value; return 'true'; },
  };</script><iframe src="/package/index.html" width="1200" height="800"></iframe></html>`;

async function system(files) {
  const types = { html: 'text/html; charset=utf-8', js: 'text/javascript', xml: 'text/xml' };
  const server = createServer((request, response) => {
    const name = new URL(request.url, 'http://x').pathname.slice(1);
    const file = files.get(name.replace('package/', ''));
    response.writeHead(name && !file ? 404 : 200, { 'content-type': types[name.split('.').pop()] ?? types.html });
    response.end(name ? file : SYSTEM);
  });
  return listening(server);
}

test('a learning system hears that an exercise is solved, and keeps what was done', async ({ open }) => {
  if (!process.env.CI && !(await fetch(new URL('slotlab.html', home))).ok) {
    console.log('# this server has no slotlab.html: cargo xtask serve');
    return;
  }
  const teacher = await open();
  await teacher.getByRole('button', { name: 'Lessons' }).click();
  await teacher.getByRole('button', { name: 'In a class' }).click();
  const choose = teacher.getByLabel('Choose an exercise');
  await choose.locator('option', { hasText: 'Two masters down at once' }).waitFor({ state: 'attached', ...minute });
  await choose.selectOption({ label: 'Two masters down at once' });
  const files = unpacked(await saved(teacher, teacher.getByRole('button', { name: /SCORM/ })));
  check(files.get('imsmanifest.xml').includes('<title>Two masters down at once</title>'), 'the manifest has no title');

  const page = await open({ path: await system(files) });
  const kept = (name) => page.evaluate((name) => kept[`cmi.${name}`], name);
  const lab = page.frameLocator('iframe').frameLocator('iframe');
  // The system knows the student's name, so nobody is asked.
  await lab.getByRole('radio').nth(2).check(minute);
  check(await kept('core.lesson_status') === 'incomplete', await kept('core.lesson_status'));
  await lab.getByRole('button', { name: 'Lock in and run' }).click();
  await lab.getByRole('button', { name: 'To the end' }).click(minute);
  await lab.getByRole('button', { name: 'Skip for now' }).click(minute);
  for (const hint of ['Idea', 'Way', 'Answer']) await lab.locator('.hints button', { hasText: hint }).click();
  await lab.locator('.hints .do button', { hasText: 'start 7001' }).click();
  await lab.locator('.solved').waitFor(minute);
  await page.waitForFunction(() => kept['cmi.core.lesson_status'] === 'passed', null, minute);
  check(await kept('core.score.raw') === '100', await kept('core.score.raw'));

  // The mark could have been forged. What was done is played again.
  await teacher.getByLabel(/^Hand-ins/).fill(await kept('suspend_data'));
  await teacher.getByRole('button', { name: 'Add', exact: true }).click();
  await teacher.locator('.desk tbody tr', { hasText: 'Ada' }).locator('.came', { hasText: 'solved' }).waitFor(minute);
});
