// Measures how long "Test my design" takes for nine nodes that survive every failure.

/**
 * @param {import('@playwright/test').Page} page
 * @param {string} address where the built page is served
 * @returns {Promise<Record<string, number>>} figures by their descriptions
 */
export async function design(page, address) {
  await page.goto(`${address}?lesson=challenge-bad-day`);
  for (const [nth, host] of [0, 1, 2, 1, 2, 0, 2, 0, 1].entries()) {
    await page.locator(nth < 3 ? '#design-master' : '#design-replica').click();
    await page.locator(`[data-host="${host}"] .design-drop`).click();
    await page.locator(`#design-${7001 + nth}`).waitFor();
  }
  const seconds = await page.evaluate(async () => {
    const began = performance.now();
    document.getElementById('design-test')?.click();
    while (!document.querySelector('.is-solved')) await new Promise(requestAnimationFrame);
    return (performance.now() - began) / 1000;
  });
  await page.close();
  return { 'design: nine nodes tested after, s': seconds };
}
