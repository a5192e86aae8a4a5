// A class: an exercise is handed out by link, solved, handed in, and played again on the teacher's page.

import { fastForward } from './clock.mjs';
import { read, written } from './hand-in.mjs';
import { check, phone, test } from './harness.mjs';
import { addExercise, button, lessonFile, teacherTab, tickExercise } from './learner.mjs';

test.use({ realTime: true });

const minute = { timeout: 60_000 };

test('what a student hands in is played again by the teacher', async ({ open }) => {
  const teacher = await open();
  await teacherTab(teacher, 'hand-out');
  await tickExercise(teacher, 'Checkout');
  const link = await teacher.getByLabel('Link to hand out').inputValue();
  check(link.includes('#assignment='), link);
  await teacher.getByText('Show as QR code').click();
  check(await teacher.getByRole('img', { name: /QR code/ }).isVisible(), 'there is a code to scan');

  // Links to single exercises were handed out by earlier releases.
  await button(teacher, 'New assignment').click();
  const student = await open({ viewport: phone, path: '#exercise=two-masters', reducedMotion: 'reduce' });
  await student.getByLabel('Your name, as your teacher knows it').fill('Ada', minute);
  await student.keyboard.press('Enter');
  await student.getByRole('radio').nth(2).check(minute);
  await button(student, 'Kill both and see').click();
  await button(student, 'To the end').click(minute);
  await button(student, 'Skip for now').click(minute);
  for (const hint of ['Show a hint', 'Show the steps', 'Show the solution']) await button(student, hint).click();
  await student.locator('.hints .do button', { hasText: 'start 7001' }).click();
  await fastForward(student, () => student.locator('.solved').waitFor(minute));
  await button(student, 'Next: What if they fail seconds apart?').click();
  await button(student, 'Just watch').click(minute);
  await button(student, 'To the end').click(minute);
  await button(student, 'Hand in').click(minute);
  const hand = await student.getByLabel('Link to hand in').inputValue();
  check(hand.includes('#handin=3.'), hand);
  await student.evaluate(() => {
    const address = URL.createObjectURL;
    globalThis.saved = new Promise((done) => { URL.createObjectURL = (blob) => { done(blob.type); return address(blob); }; });
  });
  await student.getByRole('dialog').getByRole('button', { name: /file/i }).click();
  const type = await student.evaluate(() => globalThis.saved);
  check(type === 'text/plain;charset=utf-8', `a hand-in is ${type}`);
  await student.close();

  await teacherTab(teacher, 'grade');
  await teacher.getByLabel(/^Hand-ins/).fill(`Ada: ${hand}`);
  await button(teacher, 'Add').click();
  await teacher.getByText('What each student did').click();
  const row = teacher.locator('.desk-class tbody tr', { hasText: 'Ada' });
  await row.locator('.came', { hasText: 'solved' }).waitFor(minute);
  check((await row.textContent()).includes('start 7001'), await row.textContent());
  const forged = { ...read(hand), name: '<img src=x>', solved: true, works: [] };
  await teacher.getByLabel(/^Hand-ins/).fill(`${written(forged)}\n${hand.slice(0, -9)}`);
  await button(teacher, 'Add').click();
  await teacher.locator('.desk-class tbody tr', { hasText: '<img src=x>' }).locator('.came', { hasText: 'not yet' }).waitFor();
  await teacher.locator('.came', { hasText: 'refused' }).waitFor();
  await row.getByRole('button', { name: /^Watch/ }).click();
  await teacher.locator('.desk').waitFor({ state: 'detached', ...minute });

  // Enough of them for other workers to help; in a low window the result comes into sight.
  await teacher.setViewportSize({ width: 720, height: 480 });
  await button(teacher, 'Back to the class').click();
  const many = Array.from({ length: 16 }, (_, nth) => written({ ...read(hand), name: `Student ${nth}` }));
  await teacher.getByLabel(/^Hand-ins/).fill(many.join('\n'));
  await button(teacher, 'Add').click();
  await teacher.locator('.desk-says', { hasText: '17 of 19 solved' }).waitFor({ state: 'attached', ...minute });
  await teacher.waitForFunction(() => document.querySelector('.account').getBoundingClientRect().bottom < innerHeight);
});

test('a class is led through a question by a remote control, and is told nothing before', async ({ open }) => {
  const page = await open();
  await addExercise(page, lessonFile('two-masters'));
  const small = (await page.locator('[data-node="7001"] .port').first().boundingBox()).width;
  await button(page, 'Present to the class').click();
  await button(page, /^Next: Two at/).click();
  await page.getByLabel('Hands for “None of them”').fill('3', minute);
  const large = (await page.locator('[data-node="7001"] .port').first().boundingBox()).width;
  check(small * 1.2 < large, `names are drawn ${small} px wide, and ${large} on the wall`);
  const happened = page.locator('.hands .was');

  const next = () => page.keyboard.press('PageDown');
  for (const name of ['Discuss', 'Vote again', 'Run it']) {
    await button(page, name).waitFor(minute);
    await next();
  }
  await button(page, 'To the end').waitFor(minute);
  check(await happened.count() === 0, 'it is told before it has happened');
  await next();
  await happened.waitFor(minute);
  const text = await happened.textContent();
  check(text.includes('None of them') && text.endsWith('3'), text);
  await next();
  await page.locator('.moments li').waitFor(minute);
  await page.keyboard.press('PageUp');
  await page.locator('.moments li').waitFor({ state: 'detached', ...minute });

  // A pointer meets what it points at, although all is drawn larger.
  await button(page, 'Skip step').click();
  await page.waitForFunction(() => document.querySelector('.stage-svg').clientHeight === document.querySelector('.stage').clientHeight);
  const node = await page.locator('[data-node="7003"]').boundingBox();
  await page.mouse.click(node.x + node.width / 2, node.y + node.height / 2);
  await page.locator('.menu', { hasText: '7003' }).waitFor(minute);
});

test('a student who skipped the task is led back to it from the hand-in', async ({ open }) => {
  const page = await open({ viewport: phone, path: '#exercise=spare' });
  await page.getByLabel('Your name, as your teacher knows it').fill('Ada', minute);
  await page.keyboard.press('Enter');
  for (const name of ['Just watch', 'To the end', 'Next: No replica migrates', 'Skip for now']) {
    await button(page, name).click(minute);
  }
  await page.locator('.to-more').click();
  await button(page, 'No replica migrates (skipped, not solved)').waitFor();
  await page.keyboard.press('Escape');
  for (const name of ['Just watch', 'To the end', 'Hand in', 'Go back and solve it: No replica migrates']) {
    await button(page, name).click(minute);
  }
  await page.locator('#lesson-title:focus', { hasText: 'No replica migrates' }).waitFor();
  await button(page, 'Hand in').waitFor();
});
