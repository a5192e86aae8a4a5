// What each image in docs/ shows. Simulated time is set by a script and stands still, so the machine's speed has no effect.

import { readFileSync } from 'node:fs';
import { address, becomes, check } from '../../../tests/browser/harness.mjs';
import { button, ready, story, tab } from '../../../tests/browser/learner.mjs';
import { embedScript, html, serve } from '../../../tests/browser/site.mjs';
import { withPalette } from './palette.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** Embed attributes for the guide's first failover. */
const FAILOVER = 'lab="tutorial-6" script="set score 42; wait 1 s; kill 7001; wait 11 s" at="12"';

const LAPTOP = { width: 1280, height: 720 };

const ARTICLE = `<main style="width: 720px; margin: 32px auto; font: 17px serif">
  <h1>What happens when a master fails</h1>
  <p>Redis Cluster keeps your keys on several masters. Try it yourself:</p>
  <slotlab-lab lab="tutorial-6" height="480" start="now"></slotlab-lab>
  <p>The other masters elect the replica that takes over.</p></main>`;

/** @type {Record<string, (page: Page) => Promise<Buffer>>} The contents of each file, by its name. */
export const SCENES = {
  async 'start.png'(page) {
    await page.setViewportSize(LAPTOP);
    await page.goto(address);
    await ready(page);
    return screenshot(page);
  },

  async 'course.png'(page) {
    await page.setViewportSize(LAPTOP);
    await page.goto(`${address}?course=4.2`);
    await page.locator('.lesson-screen .diagram-svg').waitFor();
    return screenshot(page);
  },

  async 'hashing.png'(page) {
    await page.goto(`${address}?topic=hash&key={user42}:cart`);
    await page.locator('#hash-slot').waitFor();
    return screenshot(page);
  },

  async 'allocation.png'(page) {
    await page.goto(`${address}?topic=build&masters=5&replicas=1&hosts=3`);
    await page.getByRole('heading', { name: '10 nodes on 3 hosts' }).waitFor();
    return screenshot(page);
  },

  async 'replicas.png'(page) {
    await page.goto(address);
    await ready(page);
    await button(page, 'All tools').click();
    await tab(page, 'docker compose');
    await page.getByRole('button', { name: /^Why\? Adding replica/ }).first().click();
    await page.getByRole('button', { name: 'Anti-affinity' }).first().click();
    await page.getByRole('button', { name: /^Lesson:/ }).waitFor();
    return screenshot(page);
  },

  async 'failover.png'(page) {
    await openRun(page, FAILOVER);
    await story(page).waitFor();
    return screenshot(page);
  },

  async 'failure.svg'(page) {
    await openRun(page, FAILOVER);
    await button(page, 'Share').click();
    await button(page, 'Embed, or save a picture').click();
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Animation, SVG').click()]);
    return readFileSync(await download.path());
  },

  async 'what-if.png'(page) {
    await openRun(page, 'lab="three-zones"');
    await button(page, 'What if').click();
    await button(page, 'Show the fix').waitFor();
    await button(page, 'Cancel').waitFor({ state: 'detached' });
    return screenshot(page);
  },

  async 'hosts.png'(page) {
    await page.setViewportSize({ width: 1280, height: 790 });
    await openRun(page, 'lab="three-zones"');
    await button(page, 'Hosts').click();
    return screenshot(page, '#stage');
  },

  async 'sequence.png'(page) {
    // At this height the top row is not cut off.
    await page.setViewportSize({ width: 1440, height: 906 });
    await openRun(page, FAILOVER);
    await button(page, 'Sequence').click();
    return screenshot(page, '#stage');
  },

  async 'article.png'(page) {
    await page.setViewportSize({ width: 820, height: 700 });
    await openArticle(page, ARTICLE);
    await ready(page.frameLocator('iframe'));
    return screenshot(page);
  },
};

/**
 * Opens an article with one embedded cluster.
 * @param {Page} page
 * @param {string} body
 * @returns {Promise<string>} the link to the cluster's moment, once it has loaded
 */
async function openArticle(page, body) {
  await page.goto(await serve({ 'index.html': html(embedScript + body) }));
  return page.evaluate('document.querySelector("slotlab-lab").lab.share()');
}

/**
 * Opens the whole page, with all tools, at the moment that an embed with these attributes shows.
 * @param {Page} page
 * @param {string} attributes
 */
async function openRun(page, attributes) {
  await page.goto(await openArticle(page, `<slotlab-lab ${attributes} start="now"></slotlab-lab>`));
  await page.getByText('You opened a shared lab').locator('..').getByRole('button').click();
  await button(page, 'All tools').click();
}

/**
 * A PNG without hover or focus marks, taken once two screenshots in a row are equal.
 * @param {Page} page
 * @param {string} [selector] the element to show instead of the whole window
 * @returns {Promise<Buffer>}
 */
async function screenshot(page, selector) {
  await page.waitForLoadState('networkidle');
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  const take = () => (selector ? page.locator(selector) : page).screenshot({ animations: 'disabled' });
  let latest = await take();
  const isStable = async () => {
    const previous = latest;
    latest = await take();
    return latest.equals(previous);
  };
  check(await becomes(isStable), 'the page keeps changing');
  return withPalette(page, latest);
}
