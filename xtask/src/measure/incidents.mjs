// Measures how soon an incident opens from the loaded Learn page.

/** Each press draws another incident. */
const PRESSES = 20;

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} address where the built page is served
 * @returns {Promise<Record<string, number>>} figures by their descriptions
 */
export async function incidents(page, address) {
  const seconds = [];
  while (seconds.length < PRESSES) {
    await page.goto(`${address}?course`, { waitUntil: 'networkidle' });
    seconds.push(await page.getByRole('button', { name: /^(Take your first|Next) incident$/ }).evaluate(timePress));
  }
  await page.close();
  seconds.sort((a, b) => a - b);
  return { 'incident: the median opens after, s': seconds[PRESSES / 2], 'incident: the slowest opens after, s': seconds[PRESSES - 1] };
}

/**
 * Runs in the page, because locators poll slowly.
 * @param {HTMLElement} button
 */
async function timePress(button) {
  const began = performance.now();
  button.click();
  while (button.isConnected || !document.querySelector('.error-rate.is-failing')) await new Promise(requestAnimationFrame);
  return (performance.now() - began) / 1000;
}
