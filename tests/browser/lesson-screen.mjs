// Helpers for tests that go through lessons.

/** @typedef {import('@playwright/test').Page} Page */

export const MAX_CONTROLS = 15;
/** What Safari's bars leave of an iPhone's screen. */
export const phoneViewport = { width: 390, height: 664 };

/**
 * Presses an entry of the lesson's More menu.
 * @param {Page | import('@playwright/test').FrameLocator} page
 * @param {string | RegExp} name
 */
export async function fromMore(page, name) {
  await page.locator('.to-more').click();
  await page.locator('.more').getByRole('button', { name }).click();
}

/**
 * Skips to the result of a running prediction. The run may end by itself, so the test and the click are one step.
 * @param {Page | import('@playwright/test').FrameLocator} page
 */
export async function skipToResult(page) {
  await page.locator('.is-watching, .is-answered').evaluate(() => document.querySelector('.is-watching #lesson-main')?.click());
  await page.locator('.is-answered').waitFor();
}

/**
 * The texts of the main button, the open question with its answers, or the task, where they are cut off or covered.
 * @param {Page} page
 * @param {string} [selector] Other elements to look at.
 * @returns {Promise<string[]>}
 */
export function outOfView(page, selector = '#lesson-main, #design-test, .choices legend, .choices label, .is-working .task-brief .prose') {
  return page.locator(selector).evaluateAll((all) => all.filter((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [[left + 8, top + 2], [right - 8, bottom - 2]].some(([x, y]) => !element.contains(document.elementFromPoint(x, y)));
  }).map((element) => element.textContent));
}

/**
 * The names of the controls on the screen, without glossary terms, and without the header's buttons, Play and Next, which no step chooses.
 * @param {Page} page
 * @returns {Promise<string[]>}
 */
export function controls(page) {
  const selector = '#app :is(button, input, select, summary, [role=button], [role=slider]):not(.term, :disabled, .skip, .top nav *, .transport *)';
  return page.locator(selector).evaluateAll((all) => all
    .filter((element) => element.checkVisibility({ visibilityProperty: true }))
    .map((element) => element.getAttribute('aria-label') || element.textContent || element.type));
}
