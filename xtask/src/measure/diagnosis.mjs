// Measures how soon the page diagnoses two dead masters of three, and its frames meanwhile.

import { controlTab, node, press, speed } from '../../../tests/browser/learner.mjs';

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} address where the built page is served
 * @returns {Promise<Record<string, number>>} figures by their descriptions
 */
export async function diagnosis(page, address) {
  await page.goto(`${address}?keys=user:1..300`);
  await page.locator('.state', { hasText: '300 keys served' }).waitFor();
  await page.waitForLoadState('networkidle');
  await controlTab(page, 'failures');
  await speed(page, '1×');
  await press(page, '7001', 'k');
  await node(page, '7002').focus();
  const timing = page.evaluate(timeNextKey);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.keyboard.press('Alt+k');
  const figures = await timing;
  await page.close();
  return figures;
}

/** Runs in the page, because locators poll slowly. */
async function timeNextKey() {
  await new Promise((resolve) => { addEventListener('keydown', resolve, { capture: true, once: true }); });
  const began = performance.now();
  let [frames, causeMs] = [0, 0];
  while (!document.querySelector('.card-block .result')?.textContent?.includes('Works')) {
    await new Promise(requestAnimationFrame);
    frames += 1;
    if (document.querySelector('.is-diagnosis')) causeMs ||= performance.now() - began;
  }
  const seconds = (performance.now() - began) / 1000;
  return {
    'diagnosis: the cause after, s': causeMs / 1000,
    'diagnosis: all remedies after, s': seconds,
    'diagnosis: frames a second meanwhile': frames / seconds,
  };
}
