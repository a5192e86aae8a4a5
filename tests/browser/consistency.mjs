// One visit from the tour to What if: the header, the nodes, the summary and the timeline agree with the console.
// crates/app/tests/page/session/journeys checks many more journeys without a browser.

import { expect } from '@playwright/test';
import { fastForward } from './clock.mjs';
import { becomes, check, patience, test } from './harness.mjs';
import { button, controlTab, details, node, nodeIs, ready, say, speed, told, traffic } from './learner.mjs';

test.use({ realTime: true });

/** @typedef {import('playwright-core').Page} Page */

/** In the page: keeps the copied text, because reading the clipboard needs a permission. */
function recordCopies() {
  navigator.clipboard.writeText = async (text) => { globalThis.copiedText = text; };
}

/** @type {(text: string, patterns: RegExp[]) => { rejected: number, unanswered: number, lost: number }} */
const counts = (text, patterns) => {
  const [rejected, unanswered, lost] = patterns.map((pattern) => Number(text.match(pattern)?.[1] ?? 0));
  return { rejected, unanswered, lost };
};
const IN_TABLE = [/Writes rejected.*= (\d+)/, /without a reply.*= (\d+)/, /writes lost.*= (\d+)/];
const IN_SENTENCES = [/(\d+) writes? rejected/, /(\d+) without a reply/, /(\d+) acknowledged write/];
const IN_COUNTER = [/(\d+) rejected/, /(\d+) no reply/, /(\d+) lost/];

/** @type {(page: Page) => Promise<void>} */
const clusterIsOk = (page) => page.locator('.state', { hasText: 'Cluster ok' }).waitFor();

/**
 * Pauses, checks that the summary's table and its copied text agree, and returns their counts.
 * @param {Page} page
 */
async function summaryCounts(page) {
  if (await button(page, 'Pause (Space)').isVisible()) await button(page, 'Pause (Space)').click();
  await page.evaluate(() => delete globalThis.copiedText);
  await details(page);
  await button(page, 'Copy text').click();
  check(await becomes(() => page.evaluate(() => globalThis.copiedText)), 'nothing was copied');
  const rows = await page.locator('.figures dt').evaluateAll((labels) =>
    labels.map((label) => `${label.textContent} = ${label.nextElementSibling.textContent}`));
  const table = counts(rows.join('\n'), IN_TABLE);
  expect(counts(await page.evaluate(() => globalThis.copiedText), IN_SENTENCES), 'the copied text').toEqual(table);
  return table;
}

/**
 * What if completes its report while the header says that the cluster is ok.
 * @param {Page} page
 */
async function whatIfWorks(page) {
  const column = page.locator('.what-if');
  const report = column.getByRole('heading', { name: /\d+ (failure cases|cases tried)/ });
  const refusal = column.getByText(/is down already|goes down even/);
  // A node that has just rejoined may still be syncing.
  const wait = button(page, 'Let 10 seconds pass');
  await report.or(refusal).or(wait).first().waitFor({ timeout: 2 * patience });
  expect(await refusal.allTextContents()).toEqual([]);
  // The element may have become another button since it was found.
  await wait.evaluateAll((all) => all.forEach((it) => it instanceof HTMLElement && it.textContent.includes('seconds') && it.click()));
  await report.waitFor({ timeout: 2 * patience });
  await clusterIsOk(page);
  await controlTab(page, 'failures');
}

/** @param {Page} page */
async function takeTour(page) {
  const step = page.locator('.main-action');
  await say(page, 'set score 42', 'OK');
  await startApplication(page);
  await step.filter({ hasText: '7001' }).click();
  await fastForward(page, () => told(page));
  await clusterIsOk(page);
  await nodeIs(page, '7001', 'fail');
  await nodeIs(page, '7004', 'master');
  await say(page, 'redis-cli -p 7004 get score', '"42"');
}

/**
 * Partitions 7002 together with the client, and writes a key there before 7005 takes over.
 * @param {Page} page
 */
async function loseWrite(page) {
  await button(page, 'Cut network…').click();
  await node(page, '7002').press('Space');
  await button(page, 'with 7002').click();
  await page.locator('.is-editor .main-action').click();
  await say(page, 'set name ada', 'OK');
  await button(page, 'Play (Space)').click();
  // Whether the application loses a write too depends on the moment of the cut, so only the typed write is certain.
  await fastForward(page, () => page.locator('#card.is-loss', { hasText: 'set name ada' }).waitFor({ timeout: 2 * patience }));
  await page.locator('.state', { hasText: 'Network split' }).waitFor();
  await nodeIs(page, '7002', 'cutoff');
  await nodeIs(page, '7005', 'master');
}

/** @param {Page} page */
async function startApplication(page) {
  await traffic(page, 'Client settings');
  const library = page.getByRole('combobox', { name: 'Client library' });
  await library.selectOption({ label: await library.locator('option', { hasText: /Slotlab|default/i }).first().textContent() });
  await controlTab(page, 'failures');
}

/** @param {Page} page */
const timelineCounts = async (page) => counts((await page.locator('.legend-of-writes span').allTextContents()).join(' '), IN_COUNTER);

test('the tour, a lost write and What if show no contradiction', async ({ open }) => {
  // Reports take 2 seeds in place of 20. The search waits for its button, so there is no report yet.
  const page = await open({ init: recordCopies, path: '?topic=what-if&tool=search&seeds=2', reducedMotion: 'reduce' });
  await controlTab(page, 'keys');
  await ready(page);
  await takeTour(page);
  const first = await summaryCounts(page);
  expect(await timelineCounts(page)).toEqual(first);
  await button(page, 'What if…').click();
  await page.locator('.what-if .questions select').selectOption({ index: 0 });
  await expect(page).toHaveURL(/seeds=2\b/);
  await whatIfWorks(page);

  await loseWrite(page);
  const summary = await summaryCounts(page);
  expect(await timelineCounts(page), "the timeline's counter").toEqual({
    rejected: first.rejected + summary.rejected, unanswered: first.unanswered + summary.unanswered, lost: first.lost + summary.lost,
  });
  expect(summary.lost).toBeGreaterThan(0);

  await button(page, 'Restore all').click();
  await speed(page, '5×');
  if (await button(page, 'Play (Space)').isVisible()) await button(page, 'Play (Space)').click();
  await nodeIs(page, '7002', 'replica');
  await say(page, 'redis-cli -p 7005 get name', '(nil)');
  await button(page, 'What if…').click();
  await whatIfWorks(page);
});
