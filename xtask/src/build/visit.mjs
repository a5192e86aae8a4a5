// The browser of the scripts that visit the page while it is built (visit.rs).

import { chromium } from 'playwright-core';
import { address, findChromium, flags } from '../../../tests/browser/harness.mjs';

let executablePath;
try {
  executablePath = findChromium();
} catch {
  process.exit(3);
}

export const browser = await chromium.launch({ executablePath, args: flags });

/** A first visit, once the page lives. */
export async function visit(options, path = '') {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(240_000);
  page.on('pageerror', (error) => console.error(error));
  await page.goto(address + path);
  await page.locator('#first').waitFor({ state: 'detached' });
  return page;
}
