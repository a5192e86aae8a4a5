// The browser of the scripts that visit the page while it is built (visit.rs).

import { chromium } from 'playwright-core';
import { address, flags } from '../../../tests/browser/harness.mjs';
import { findBrowser } from '../../../tests/browser/programs.mjs';

const executablePath = findBrowser();
if (!executablePath) process.exit(3);

export const browser = await chromium.launch({ executablePath, args: flags });

/** Keeps the engine's first answer as `firstAnswer`, a letter for each byte. */
function noteFirstAnswer() {
  globalThis.Worker = class extends Worker {
    constructor(...given) {
      super(...given);
      this.addEventListener('message', ({ data }) => { globalThis.firstAnswer ??= data.answer && String.fromCharCode(...data.answer); });
    }
  };
}

/** A first visit, once the page lives. */
export async function visit(options, path = '') {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(240_000);
  page.on('pageerror', (error) => console.error(error));
  await page.addInitScript(noteFirstAnswer);
  await page.goto(address + path);
  await page.locator('#first').waitFor({ state: 'detached' });
  return page;
}
