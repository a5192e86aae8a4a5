// Each entrance stays within its line of docs/page-size.txt, and fetches no file twice.
// The server withholds what an entrance must work without, so background downloads cannot change the count.

import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { visits } from './entrances.mjs';
import { phone, test } from './harness.mjs';
import { startServer, underTest } from './server.mjs';

const file = readFileSync(new URL('../../docs/page-size.txt', import.meta.url), 'utf8');
const budgets = new Map([...file.matchAll(/^([^#\n].*) (\d+)$/gm)].map(([, name, bytes]) => [name, Number(bytes)]));

const bytesOf = (server, { later }) => server.log.reduce((sum, { path, bytes }) => sum + (later.test(path) ? 0 : bytes), 0);

function checkBudget(name, bytes) {
  console.log(`${name} ${bytes}`);
  const limit = Math.floor(1.01 * budgets.get(name));
  const advice = `${name}: make it smaller, or change docs/page-size.txt and say in the commit what the bytes buy`;
  if (process.env.CI === 'true' && process.env.SLOTLAB_SIZE_CHECK !== 'warn') expect.soft(bytes, advice).toBeLessThanOrEqual(limit);
  else if (limit < bytes) console.warn(advice);
}

/** Runs in the page. Notes what it fetches before it has started, which on a slow line would share the bandwidth. */
function watchFetches() {
  const { fetch } = globalThis;
  globalThis.earlyFetches = [];
  globalThis.fetch = (url, options) => {
    if (!document.querySelector('#app > *')) globalThis.earlyFetches.push(String(url));
    return fetch(url, options);
  };
}

test('slotlab.html stays within its budget @published', async () => {
  checkBudget('slotlab.html', (await underTest('slotlab.html')).length);
});

for (const lang of ['en', 'ko']) {
  for (const visit of visits(lang)) {
    // The Korean texts are the larger ones.
    const entrances = visit.entrances.filter(({ needsEngine }) => lang === 'ko' || !needsEngine);
    if (entrances.length === 0) continue;
    test(`download budget in ${lang}: ${entrances.map(({ name }) => name).join('; ')}`, async ({ open }) => {
      test.skip(!await underTest('keeper.js'), 'the budgets are for the published build');
      const server = await startServer();
      // A request waits for the first fault that matches, so the longest-lasting one comes first.
      const releases = entrances.toReversed().map(({ later }) => server.fault(later, 'hold'));
      const firstVisit = { returning: false, installs: true, waitUntil: 'commit' };
      const prepare = (context) => visit.init && context.addInitScript(visit.init);
      const page = await open({ ...firstVisit, prepare, path: await visit.url(server), viewport: phone, locale: lang, init: watchFetches });
      page.hasty = true;
      for (const [nth, entrance] of entrances.entries()) {
        if (nth > 0) releases.pop()();
        await entrance.reach(page, server);
        page.hasty = !entrance.needsEngine;
        await entrance.use?.(page, server);
        checkBudget(entrance.name, bytesOf(server, entrance));
        const early = entrance.needsEngine ? await page.evaluate(() => globalThis.earlyFetches) : [];
        expect(early.filter((url) => entrance.later.test(url))).toEqual([]);
      }
      expect(server.repeated()).toEqual([]);
    });
  }
}
