// Grading a large class. `node xtask/src/measure/grading.mjs [students]` prints its hand-ins, for `slotlab grade`.

import { readFileSync } from 'node:fs';
import { read, written } from '../../../tests/browser/hand-in.mjs';
import { teacherTab } from '../../../tests/browser/learner.mjs';

const STUDENTS = 300;

/** @param {string} name */
const sample = (name) => readFileSync(`tests/stored/741d0831/${name}`, 'utf8').trim();

/**
 * A recorded hand-in under another name, with its own seed and times, so that no two replays are equal.
 * @param {string} text
 * @param {number} seed
 */
function variant(text, seed) {
  /** @type {{ works: { at: number, acts: [number, unknown][] }[] }} */
  const hand = read(text);
  const works = hand.works.map((work) => ({ ...work, acts: work.acts.map(([at, act]) => [at + seed, act]), at: work.at + seed, seen: null }));
  return written({ ...hand, name: `Student ${seed}`, seed, works });
}

/**
 * Three hand-ins for each student. The designs are those of crates/app/tests/page/classroom/individual/designs.rs, by turns.
 * @param {number} students
 * @param {boolean} hasDesign Whether the third exercise is "A bad day", or else a teacher's own.
 */
export function classText(students, hasDesign) {
  const common = ['handin-two-masters-korean.txt', 'handin-crossslot.txt'].map(sample);
  const third = hasDesign ? readFileSync('xtask/src/measure/design-hand-ins.txt', 'utf8').trim().split('\n') : [sample('handin-own.txt')];
  const all = Array.from({ length: students }, (_, seed) => [...common, third[seed % third.length]].map((text) => variant(text, seed)));
  return [...hasDesign ? [] : [sample('own-exercise.txt')], ...all.flat()].join('\n');
}

/**
 * The seconds until all is graded, the longest that the progress bar stood still, and the main thread's longest task.
 * @param {import('playwright-core').Page} page
 * @param {string} address
 * @param {boolean} hasDesign
 */
export async function grading(page, address, hasDesign, students = STUDENTS) {
  await page.goto(address);
  await teacherTab(page, 'hand-out');
  await page.locator('option', { hasText: 'Two masters down at once' }).waitFor({ state: 'attached' });
  await teacherTab(page, 'grade');
  await page.getByLabel(/^Hand-ins/).fill(classText(students, hasDesign));
  const watched = await page.evaluateHandle(() => {
    const seen = { task: 0, pause: 0, changed: performance.now(), done: '' };
    new PerformanceObserver((all) => {
      seen.task = Math.max(seen.task, ...all.getEntries().map(({ duration }) => duration));
    }).observe({ type: 'longtask' });
    setInterval(() => {
      const done = document.querySelector('.grade-progress')?.textContent ?? '';
      seen.pause = Math.max(seen.pause, performance.now() - seen.changed);
      if (done !== seen.done) Object.assign(seen, { done, changed: performance.now() });
    }, 100);
    return seen;
  });
  const began = performance.now();
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page.locator('.account', { hasText: `${3 * students} graded` }).waitFor({ timeout: 600_000 });
  const took = (performance.now() - began) / 1000;
  const { task, pause } = await watched.jsonValue();
  await page.close();
  const name = `${students} students with 3 exercises${hasDesign ? ', one a design' : ''}`;
  return { [`${name}, s`]: took, [`${name}: longest without progress, s`]: pause / 1000, [`${name}: longest task, ms`]: task };
}

if (import.meta.main) console.log(classText(Number(process.argv[2] ?? STUDENTS), true));
