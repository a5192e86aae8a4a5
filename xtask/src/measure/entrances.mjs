// The bytes and seconds of each entrance (tests/browser/entrances.mjs) on the emulated phone.

import { cached, running, visits } from '../../../tests/browser/entrances.mjs';
import { phone } from '../../../tests/browser/harness.mjs';
import { release } from '../../../tests/browser/next-release.mjs';
import { startServer } from '../../../tests/browser/server.mjs';

/**
 * @typedef {import('playwright-core').Browser} Browser
 * @typedef {import('../../../tests/browser/server.mjs').Site} Site
 * @typedef {Record<string, number>} Figures
 */

/** Only the main thread can be slowed. @param {Browser} browser */
export async function phonePage(browser, locale = 'en') {
  const page = await browser.newPage({ viewport: phone, isMobile: true, hasTouch: true, locale });
  page.setDefaultTimeout(120_000);
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
  return page;
}

/**
 * The time from the navigation until each entrance is usable, and all that the server has sent by then.
 * @param {Browser} browser @param {Site} site @param {string} lang @param {import('../../../tests/browser/entrances.mjs').Visit} visit
 */
async function firstVisit(browser, site, lang, visit) {
  const server = await startServer({ site, slow: true });
  const [page, url] = [await phonePage(browser, lang), await visit.url(server)];
  /** @type {Figures} */
  const figures = {};
  const began = performance.now();
  await page.goto(url, { waitUntil: 'commit' });
  for (const entrance of visit.entrances) {
    await entrance.reach(page, server);
    figures[`${entrance.name} (${lang}), s`] = (performance.now() - began) / 1000;
    // An embed downloads on demand, and nothing in the background.
    if (!url.startsWith(server.address)) await entrance.use?.(page, server);
    figures[`${entrance.name} (${lang}), KB`] = server.bytes / 1000;
  }
  await page.close();
  server.close();
  return figures;
}

/** The time until the cluster runs. Any bytes are those of the background update. @param {Browser} browser @param {Site} site */
async function laterVisits(browser, site) {
  const server = await startServer({ site });
  const page = await phonePage(browser);
  await page.goto(server.address);
  await cached(page);
  /** @type {Figures} */
  const figures = {};
  const sites = { 'second visit': site, 'visit after a release': (await release('next-release', { base: site })).site };
  for (const [name, deployed] of Object.entries(sites)) {
    await page.goto('about:blank');
    Object.assign(server, { site: deployed, slow: true, log: [] });
    const began = performance.now();
    await page.goto(server.address, { waitUntil: 'commit' });
    await running(page);
    figures[`${name}, s`] = (performance.now() - began) / 1000;
    figures[`${name}, KB`] = server.bytes / 1000;
  }
  await page.close();
  server.close();
  return figures;
}

/** @param {Browser} browser @param {Site} site */
export async function entrances(browser, site) {
  const figures = {};
  for (const lang of ['en', 'ko']) {
    for (const visit of visits(lang)) Object.assign(figures, await firstVisit(browser, site, lang, visit));
  }
  return { ...figures, ...await laterVisits(browser, site) };
}
