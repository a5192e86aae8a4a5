// The ways into the page, for the byte budgets (budgets.mjs) and the timings (xtask/src/measure/entrances.mjs).

import { useManualFrames } from './clock.mjs';
import { tasks } from './course-tasks.mjs';
import { becomes, check } from './harness.mjs';
import { told } from './learner.mjs';
import { firstStepsInArticle, html, readmeArticle, runReadmeBlock, serve } from './site.mjs';
import { pressEveryControl } from './tab-controls.mjs';

/**
 * @typedef {import('@playwright/test').Page} Page
 * @typedef {import('./server.mjs').Server} Server
 * @typedef {object} Entrance
 * @property {string} name Its line in docs/page-size.txt.
 * @property {RegExp} later The files that it must work without. Every other request counts.
 * @property {boolean} [needsEngine]
 * @property {(page: Page, server: Server) => Promise<unknown>} reach Ends when it is usable.
 * @property {(page: Page, server: Server) => Promise<unknown>} [use] What the learner can then do without `later`.
 * @typedef {{ url: (server: Server) => string | Promise<string>, init?: () => void, entrances: Entrance[] }} Visit
 */

const PROGRAMS = /^pkg\/(?!hash)|^www\/(texts\/|lessons\/|(engine|pool)\.)/;
const NOTHING = /^$/;

/** Without a locator, whose script would delay a slow phone. @param {Page} page @param {string} selector */
const painted = (page, selector) => page.evaluate(async (wanted) => {
  const frame = () => new Promise(requestAnimationFrame);
  for (const end = Date.now() + 120_000; !document.querySelector(wanted); await frame()) {
    if (end < Date.now()) throw new Error(`${wanted} did not appear`);
  }
  await frame().then(() => new Promise((resolve) => { setTimeout(resolve); }));
}, selector);

/** @param {Page} page @param {string} selector */
export const running = (page, selector = '.stage') => painted(page, `body:not(:has(#first)) #app ${selector}`);

/** @param {Page} page */
export const cached = (page) => page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', null, { polling: 50 });

/** It counts all scripts that load before the programs. @param {string} query @param {string} selector @returns {Entrance} */
const firstScreen = (query, selector) => ({
  name: `first screen of /${query}`,
  later: PROGRAMS,
  reach: (page) => painted(page, `#first ${selector}`),
  use: async (_, server) => check(await becomes(() => server.requests(PROGRAMS).length), 'no program was requested'),
});

/** @param {string} query @param {string} selector @param {Entrance[]} more @returns {Visit} */
const visitOf = (query, selector, ...more) => ({ url: ({ address }) => address + query, entrances: [firstScreen(query, selector), ...more] });

/** @param {Page} page */
async function typeKey(page) {
  await page.evaluate(() => {
    document.getElementById('add-keys-first').focus();
    document.activeElement.select();
  });
  await page.keyboard.insertText('name');
  await painted(page, '#first .key-preview');
}

/** @param {Page} page */
async function takeTour(page) {
  await page.locator('#app .main-action').click();
  await page.locator('.main-action.danger').click();
  await told(page);
}

/** @param {Page} page */
async function solveChapter(page) {
  await tasks['shop-servers.store-all'](page);
  await page.locator('.is-solved').waitFor();
}

/** @param {string} lang @returns {Visit} */
function embed(lang) {
  let steps;
  const reach = (page) => {
    steps = firstStepsInArticle(page);
    return Promise.race([steps, page.frameLocator('iframe').locator('body:not(:has(#first)) #app .stage').waitFor()]);
  };
  const lab = `<slotlab-lab lab="tutorial-6" lang="${lang}"></slotlab-lab>`;
  return {
    url: ({ address }) => serve({ 'index.html': html(`<script src="${address}embed.js"></script>${lab}`) }),
    entrances: [{ name: 'embed', later: NOTHING, needsEngine: true, reach, use: () => steps }],
  };
}

/** @param {Page} page */
async function addFirstKeys(page) {
  await page.evaluate(() => document.querySelector('#first .main-action').click());
  await painted(page, '#first .key-dots');
}

/** @param {Page} page */
async function useControls(page) {
  const paths = await pressEveryControl(page, 4);
  for (const place of ['keys', 'nodes', 'failures', 'master', 'replica', 'pin']) {
    check(paths.some((path) => path.startsWith(`${place} > `)), `no control of ${place} was found`);
  }
}

/** First visits, each with the entrances that it passes in order. @param {string} lang @returns {Visit[]} */
export function visits(lang) {
  const rest = `engine_rest|/ledger\\.|/${lang === 'ko' ? 'en' : 'ko'}[.-]`;
  const tour = { name: 'tour', later: RegExp(`${rest}|engine_course|-later\\.|/lessons/`), reach: (page) => running(page), use: takeTour };
  const chapter = { name: 'chapter 1', later: RegExp(rest), reach: (page) => running(page, '.has-step #add-keys'), use: solveChapter };
  const all = { name: 'whole page, cached', later: NOTHING, reach: cached, needsEngine: true };
  return [
    visitOf('', '.main-action', { name: 'typing a key', later: PROGRAMS, reach: typeKey }, { ...tour, needsEngine: true }),
    visitOf('?course', '.learn-top > .pri'),
    visitOf('?challenges', '.learn-link'),
    visitOf('?course=shop-servers.store-all', '.has-step', { ...chapter, needsEngine: true }, all),
    embed(lang),
    { url: ({ address }) => address, entrances: [{ name: 'first keys on the ring', later: PROGRAMS, reach: (page) => painted(page, '#first .main-action').then(() => addFirstKeys(page)) }] },
    // Fixed frames give the same run on every machine, so a wait for a later part is not a matter of timing.
    { url: ({ address }) => address, init: useManualFrames, entrances: [{ ...tour, name: 'controls of the three tabs', use: useControls, needsEngine: true }] },
    { url: ({ address }) => `${address}?embed`, init: useManualFrames, entrances: [{ ...tour, name: 'those controls in an embed', use: useControls, needsEngine: true }] },
    { url: ({ address }) => readmeArticle(lang, address), entrances: [{ ...tour, name: "the README's block", reach: runReadmeBlock, use: undefined, needsEngine: true }] },
  ];
}
