// An exercise as a SCORM 1.2 package, in a course page with the scorm-again runtime.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { saved, unpacked } from './downloads.mjs';
import { home, listening } from './elsewhere.mjs';
import { check, test } from './harness.mjs';
import { addExercise, lessonFile, say, teacherTab } from './learner.mjs';
import { skipToResult } from './lesson-screen.mjs';

test.use({ realTime: true });

const minute = { timeout: 120_000 };

const RUNTIME = readFileSync(new URL('../../node_modules/scorm-again/dist/scorm12.js', import.meta.url), 'utf8');

/** A course page with the scorm-again runtime, on a stored attempt. */
const course = (stored) => `<!doctype html><html lang="en"><title>Course</title><link rel="icon" href="data:,"><script>${RUNTIME}
  window.API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON({ cmi: ${JSON.stringify(stored)} });
  </script><iframe src="/package/index.html" width="1200" height="800"></iframe></html>`;

async function system(files, front) {
  const types = { html: 'text/html; charset=utf-8', js: 'text/javascript', xml: 'text/xml' };
  const server = createServer((request, response) => {
    const name = new URL(request.url, 'http://x').pathname.slice(1);
    const file = files.get(name.replace('package/', ''));
    response.writeHead(name && !file ? 404 : 200, { 'content-type': types[name.split('.').pop()] ?? types.html });
    response.end(name ? file : front);
  });
  return listening(server);
}

test('a learning system keeps each step, resumes it in a new browser, and gets a save that had failed', async ({ open }) => {
  test.skip(!process.env.CI && !(await fetch(new URL('slotlab.html', home))).ok, 'this server has no slotlab.html');
  const teacher = await open();
  await addExercise(teacher, lessonFile('two-masters'));
  await teacher.locator('#teacher-panel input[maxlength="80"]').fill('Two masters down at once');
  await teacher.getByText('Students get hints, but no solutions.').waitFor();
  const files = unpacked(await saved(teacher, teacher.getByRole('button', { name: /SCORM/ }), 'Two-masters-down-at-once-scorm.zip'));
  check(files.get('slotlab.html').includes('Valkey contributors'), 'the package has no licence notices');
  check(files.get('imsmanifest.xml').includes('<title>Two masters down at once</title>'), 'the manifest has no title');

  let page, lab;
  const kept = (name) => page.evaluate((name) => API.LMSGetValue(`cmi.${name}`), name);
  /** Opens the attempt as it is stored now, in a browser that has never seen it. */
  const reopen = async () => {
    const [suspend_data, lesson_status, raw] = page ? await Promise.all(['suspend_data', 'core.lesson_status', 'core.score.raw'].map(kept)) : [];
    await page?.close();
    const stored = { suspend_data, core: { student_id: 'ada', student_name: 'Lovelace, Ada', lesson_status, score: { raw } } };
    page = await open({ path: await system(files, course(stored)), reducedMotion: 'reduce' });
    lab = page.frameLocator('iframe').frameLocator('iframe');
  };
  /** Does a step, and waits until it is saved. */
  const step = async (button) => {
    await button.waitFor(minute);
    const before = await kept('suspend_data');
    await button.click();
    await page.waitForFunction((before) => API.cmi.suspend_data !== before, before, minute);
  };
  await reopen();
  // The system knows the student's name, so nobody is asked.
  await lab.getByRole('radio').nth(2).check(minute);
  check(await kept('core.lesson_status') === 'incomplete', await kept('core.lesson_status'));
  check(await lab.getByRole('button', { name: /new window|playground/i }).count() === 0, 'a button leads out of the homework');
  check(await lab.getByText('not saved').count() === 0, 'it says that work is not saved');
  await step(lab.getByRole('button', { name: 'Kill both and see' }));
  check(await kept('core.score.raw') === '0', 'an answer did not make the score 0');
  await skipToResult(lab);
  await lab.getByRole('button', { name: 'Skip for now' }).click(minute);
  for (const hint of ['Show a hint', 'Show the steps']) await step(lab.getByRole('button', { name: hint }));
  await reopen();
  await lab.locator('#last-hint').waitFor(minute);
  check(await lab.getByRole('button', { name: 'Show the solution' }).count() === 0, 'the solution is offered');
  await page.evaluate(() => { API.LMSCommit = () => 'false'; });
  await say(lab, 'docker start redis-master-1');
  const passed = () => page.waitForFunction(() => API.cmi.core.lesson_status === 'completed', null, minute);
  await passed();
  await page.frameLocator('iframe').getByRole('alert').filter({ hasText: 'did not save' }).waitFor();
  // The course page comes back with what it had before, so only the local copy has the solution.
  await page.reload();
  await lab.locator('.solved').waitFor(minute);
  await passed();
  check(await kept('core.score.raw') === '100', await kept('core.score.raw'));
  const handIn = await kept('suspend_data');
  await page.close();

  // Under a page of another origin there is no system; the exercise still runs.
  const frame = `<iframe src="${await system(files)}package/index.html" width="1200" height="800"></iframe>`;
  const alone = (await open({ path: await system(files, `<!doctype html><link rel="icon" href="data:,">${frame}`) })).frameLocator('iframe');
  await alone.getByRole('alert').filter({ hasText: 'No learning management system was found' }).waitFor();
  await alone.frameLocator('iframe').getByRole('dialog').getByRole('textbox').waitFor(minute);

  // The mark could have been forged. What was done is played again.
  await teacherTab(teacher, 'grade');
  await teacher.getByLabel(/^Hand-ins/).fill(handIn);
  await teacher.getByRole('button', { name: 'Add', exact: true }).click();
  await teacher.locator('.desk tbody tr', { hasText: 'Ada' }).getByText('100').first().waitFor(minute);
});
