// Checks that the picture keeps its room at every required size, at whatever moment a test has reached.

import { expect } from '@playwright/test';

/** A phone both ways, Moodle's frame, a blog's column, a laptop and a desktop. */
const SIZES = [[390, 664], [844, 390], [650, 500], [680, 480], [1280, 720], [1920, 1080]];
const TIMEOUT_MS = 15_000;

/** Runs in the page. Returns a sentence for each rule that is broken. */
function brokenRules() {
  const MIN_RING_PX = 260;
  const broken = [];
  const isShown = (element, x, y) => element.contains(document.elementFromPoint(x, y));
  if (innerHeight < document.documentElement.scrollHeight || innerWidth < document.documentElement.scrollWidth) broken.push('the page scrolls');
  const [stage, drawing, band] = ['.stage', '.stage-svg', '.stage-svg .band'].map((it) => document.querySelector(`#app ${it}`));
  if (drawing && 1.5 < Math.abs(stage.clientWidth - drawing.getBoundingClientRect().width)) broken.push('the drawing has another size');
  const ring = band && band.getBBox().width + parseFloat(getComputedStyle(band).strokeWidth);
  // The choices of a question never give way, nor do graded work and a step that is answered from the console.
  if (band && ring < MIN_RING_PX && !document.querySelector('#app :is(.choices, .is-graded.is-working, .prompt-only)')) broken.push(`the ring is ${Math.round(ring)} px`);
  for (const disc of document.querySelectorAll('#app .stage-svg [data-node] .disc')) {
    const { left, top, width, height } = disc.getBoundingClientRect();
    const corners = [[0.2, 0.2], [0.8, 0.2], [0.2, 0.8], [0.8, 0.8]];
    if (!corners.every(([x, y]) => isShown(stage, left + x * width, top + y * height))) broken.push(`${disc.closest('[data-node]').dataset.node} is covered`);
  }
  const task = '.is-working :is(#checks .is-current, .mistake p, .class:has(.mistake p) .input-controls > *), #lesson-main, .main-action';
  for (const element of document.querySelectorAll(`#app :is(${task})`)) {
    const { left, right, top, bottom, width } = element.getBoundingClientRect();
    const isInView = [[left + 8, top + 3], [right - 8, bottom - 3]].every(([x, y]) => isShown(element, x, y));
    if (1 < width && !element.closest('.has-board .checks') && !isInView) broken.push(`out of view: ${element.textContent}`);
  }
  return broken;
}

/** Runs in the page. Whether the ring, if there is one, is drawn for the stage's present size. */
function isRedrawn() {
  const drawing = document.querySelector('#app .stage-svg');
  if (!drawing?.checkVisibility()) return true;
  const [stage, { width, height }] = [drawing.closest('.stage'), drawing.getBoundingClientRect()];
  return Math.abs(stage.clientWidth - width) <= 1.5 && Math.abs(stage.clientHeight - height) <= 1.5;
}

/**
 * Changes the window to each size, and then back. It waits for the redrawing, so that a caller can measure the ring.
 * @param {import('@playwright/test').Page} page
 * @param {string} moment Names the failure.
 */
export async function expectRoom(page, moment) {
  const original = page.viewportSize();
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    const message = `${moment} at ${width} x ${height}`;
    await expect.configure({ soft: true }).poll(() => page.evaluate(brokenRules), { message, timeout: TIMEOUT_MS, intervals: [50] }).toEqual([]);
  }
  await page.setViewportSize(original);
  await page.waitForFunction(isRedrawn);
}
