// An assignment on a small phone: one link, exercises in any order, a reload, a new tab, one hand-in.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { deflateSync, inflateSync } from 'node:zlib';
import { address, becomes, check, listen, test } from './harness.mjs';
import { button, inFocus } from './learner.mjs';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const viewport = { width: 375, height: 667 };

const fence = '```';
const exercise = (title, key) => ({
  file: [
    '---', `title: ${title}`, 'lab: tutorial-6', '---', '', `## ${title}`, '',
    `${fence}do`, `$ set ${key} 1`, fence, '',
    `${fence}check`, `- It is there => value("${key}") == "1"`, fence, '',
  ].join('\n'),
});
const assignment = {
  title: 'Week 1 <b>',
  exercises: [exercise('First key', 'a'), { lesson: 'crossslot' }, exercise('Last key', 'z')],
};
const link = `#assignment=1.${deflateSync(JSON.stringify(assignment)).toString('base64url')}`;

async function solve(page, title) {
  await page.locator('#lesson-title', { hasText: title }).waitFor();
  await page.locator('.before > .do button').click();
  await page.locator('.solved').waitFor();
}

async function hasStates(page, expected) {
  const states = async () => (await page.locator('.exercises small').allTextContents()).join(', ');
  check(await becomes(async () => await states() === expected), `the list says: ${await states()}`);
}

/** The element fits the window's width, and axe-core finds nothing in it. */
async function isUsable(page, selector) {
  await page.evaluate(axe);
  const faults = await page.locator(selector).evaluate(async (element) => {
    const { violations } = await window.axe.run(element, { resultTypes: ['violations'] });
    const overflows = element.clientWidth < element.scrollWidth || innerWidth < element.getBoundingClientRect().right;
    return [...violations.map(({ id, nodes }) => `${id}: ${nodes[0].target}`), ...(overflows ? ['too wide'] : [])];
  });
  check(faults.length === 0, `${selector}: ${faults.join('; ')}`);
}

test('a student does an assignment in any order, comes back to it, and hands it in once', async ({ open }) => {
  const page = await open({ viewport, path: link });
  await page.getByRole('dialog', { name: 'Week 1 <b>' }).waitFor();
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.getByLabel('Your name, as your teacher knows it').fill('Ada');
  await page.keyboard.press('Enter');
  await hasStates(page, 'not started, not started, not started');
  check(await becomes(() => inFocus(button(page, 'Begin: First key'))), 'the first exercise has the focus');
  await isUsable(page, '.dialog > section');

  await button(page, 'Begin: Last key').click();
  await solve(page, 'Last key');
  await isUsable(page, '.top');
  await button(page, 'Next exercise: First key').click();
  await page.locator('.top', { hasText: 'Exercise 1 of 3' }).waitFor();
  await page.reload();
  await page.locator('#first').waitFor({ state: 'detached' });
  await solve(page, 'First key');
  await page.getByTitle('Back to the assignment').click();
  await hasStates(page, 'solved, not started, solved');

  const tab = await page.context().newPage();
  const complaints = [];
  listen(tab, complaints);
  await page.close({ runBeforeUnload: true });
  await tab.goto(address);
  await tab.locator('#first').waitFor({ state: 'detached' });
  await button(tab, 'Back to the assignment').click();
  await button(tab, 'Continue').waitFor();
  check(await tab.inputValue('#student') === 'Ada', 'the last name is offered');
  await button(tab, 'Continue').click();
  await hasStates(tab, 'solved, not started, solved');

  await button(tab, 'Hand in').click();
  await tab.getByText('Not finished: 1 not started.').waitFor();
  await isUsable(tab, '.dialog > section');
  const [, packed] = (await tab.getByLabel('Link to hand in').inputValue()).split('#handin=2.');
  const submission = JSON.parse(inflateSync(Buffer.from(packed, 'base64url')));
  const names = submission.hand_ins.map(({ name }) => name).join();
  check(submission.assignment === assignment.title && names === 'Ada,Ada', JSON.stringify(submission));
  check(complaints.length === 0, complaints.join('\n'));
});

test('a student switches between exercises with questions, a prompt and a design', async ({ open }) => {
  const lessons = ['exercise-hash-tags', 'exercise-missing-slots', 'ring'];
  const mixed = { title: 'Mixed', exercises: lessons.map((lesson) => ({ lesson })) };
  const page = await open({ viewport, path: `#assignment=1.${deflateSync(JSON.stringify(mixed)).toString('base64url')}` });
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.getByLabel('Your name, as your teacher knows it').fill('Ada');
  await page.keyboard.press('Enter');
  // Each kind follows each other kind once.
  for (const index of [0, 1, 2, 0, 2, 1, 0]) {
    await page.locator('.exercises li').nth(index).getByRole('button').click();
    await page.locator('.top', { hasText: `Exercise ${index + 1} of 3` }).waitFor();
    await page.getByTitle('Back to the assignment').click();
  }
});
