// What each image in docs/images/ shows. A script or the recorder sets the time, so the machine's speed has no effect,
// except on the clock in the two scenes that pause a playing cluster.

import { address, becomes, check, patience } from '../../../tests/browser/harness.mjs';
import { button, details, node, story, teacherTab, toggleDetails, topic, view } from '../../../tests/browser/learner.mjs';
import { embedScript, html, runBlock, serve } from '../../../tests/browser/site.mjs';
import { encodePng } from './palette.mjs';
import { Recorder } from './recorder.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** Embed attributes for the guide's first failover. */
const FAILOVER = 'lab="tutorial-6" keys="user:1..300" script="wait 1 s; kill 7001; wait 11 s" at="12"';

const LAPTOP = { width: 1280, height: 720 };
const DIALOG = { width: 1100, height: 640 };

const BLOCK = `<script src="${address}blocks.js"></script><main style="width: 720px; padding: 8px 24px; font: 17px serif">
  <p>Any node tells you where a key belongs:</p>
  <pre style="padding: 12px; background: #f3f4f6; font-size: 14px"><code># redis-cluster lab=tutorial-6
127.0.0.1:7001> set user:1 42
-> Redirected to slot [10778] located at 127.0.0.1:7002
OK</code></pre></main>`;

/** @type {(page: Page) => Promise<string>} */
const language = (page) => page.evaluate(() => navigator.language.slice(0, 2));

/** @type {Record<string, (page: Page) => Promise<Buffer>>} The contents of each file, by its name. */
export const SCENES = {
  async 'playground.png'(page) {
    await page.setViewportSize(LAPTOP);
    await page.addInitScript(() => Object.assign(localStorage, { 'slotlab.tour': 'closed', 'slotlab.pace': 'quick' }));
    const recorder = new Recorder(page);
    await recorder.open(address);
    await recorder.press(button(page, 'Add 300'));
    await recorder.playUntil(page.getByRole('heading', { name: 'Added 300 keys' }));
    await recorder.hold(1500);
    await page.locator('#cli').fill('set order:hat paid');
    await page.locator('#cli').press('Enter');
    await recorder.playUntil(page.locator('.stage-svg:has(.hop-text):not(:has(.hop-travel))'), 2, 200);
    await recorder.hold(3000);
    await node(page, '7001').press('Enter');
    await recorder.press(button(page, 'Kill'));
    await recorder.playUntil(page.locator('.key-dots.unavailable'));
    await recorder.playUntil(page.locator('.app:not(:has(.key-dots.unavailable)) .is-summary'), 9, 350);
    await recorder.hold(3500);
    return recorder.finish();
  },

  async 'course.png'(page) {
    await page.setViewportSize(LAPTOP);
    await page.goto(`${address}?course=shop-replicas.old-news`);
    await page.locator('.has-step .pin-key').first().waitFor();
    return screenshot(page);
  },

  async 'failover.png'(page) {
    await openRun(page, FAILOVER);
    await story(page).waitFor();
    return screenshot(page);
  },

  async 'what-if.png'(page) {
    await openRun(page, 'lab="three-zones"');
    await topic(page, 'what-if');
    await button(page, 'Show the fix').waitFor();
    await button(page, 'Cancel').waitFor({ state: 'detached' });
    return screenshot(page);
  },

  async 'hosts.png'(page) {
    await page.setViewportSize({ width: 1280, height: 790 });
    await openRun(page, 'lab="three-zones" keys="user:1..300"');
    await view(page, 'Hosts');
    return screenshot(page, '#stage');
  },

  async 'sequence.png'(page) {
    // At this height the top row is not cut off.
    await page.setViewportSize({ width: 1440, height: 906 });
    await openRun(page, FAILOVER);
    await view(page, 'Sequence');
    return screenshot(page, '#stage');
  },

  async 'blocks.png'(page) {
    await page.goto(await serve({ 'index.html': html(BLOCK) }));
    await runBlock(page.locator('.slotlab-block'));
    await page.evaluate('document.querySelector(".slotlab-block").lab.pause()');
    return screenshot(page, 'main');
  },

  async 'clients.png'(page) {
    await openRun(page, FAILOVER);
    await details(page);
    await button(page, 'Try your client library').click();
    await page.getByRole('combobox', { name: 'Client library' }).selectOption({ label: 'Lettuce 6.8' });
    await page.getByText('Your application has not.').first().waitFor();
    await toggleDetails(page);
    await button(page, 'Pause (Space)').click();
    return screenshot(page);
  },

  async 'challenge.png'(page) {
    await page.setViewportSize(LAPTOP);
    await page.goto(`${address}?lesson=challenge-checkout-2`);
    await page.locator('.has-step').getByRole('textbox').first().waitFor();
    return screenshot(page);
  },

  async 'incident.png'(page) {
    await page.setViewportSize(LAPTOP);
    await page.goto(`${address}?incident=4821`);
    await page.getByRole('button', { name: 'cluster nodes' }).click();
    await page.locator('.panel-con').getByText('myself').waitFor();
    return screenshot(page);
  },

  async 'teach.png'(page) {
    await page.setViewportSize(DIALOG);
    await page.goto(`${address}?teachers`);
    await page.locator('.classes').waitFor();
    return screenshot(page, '.desk');
  },

  async 'gradebook.png'(page) {
    await page.setViewportSize(DIALOG);
    await page.goto(`${address}?teachers`);
    await page.locator('.classes').getByRole('button', { name: /^(Homework|숙제)/ }).first().click();
    const homework = await page.getByLabel(/Link to hand out|나눠 줄 링크/).inputValue();
    const student = await language(page) === 'ko' ? '학생' : 'Student';
    const link = await handIn(page, homework, `${student} A`);
    await teacherTab(page, 'grade');
    await page.locator('.roster summary').click();
    await page.locator('#gradebook-roster').fill(`Name,ID\n${student} A,1001\n${student} B,1002`);
    await page.locator('.roster summary').click();
    await page.getByLabel(/^(Hand-ins|제출물):/).fill(link);
    await button(page.locator('.desk'), /^(Add|추가)$/).click();
    await page.locator('.scores').getByText('25', { exact: true }).waitFor();
    return screenshot(page, '.desk');
  },
};

// pictures.mjs takes these again in a Korean browser, for the Korean guides.
for (const name of ['course', 'challenge', 'incident', 'failover', 'teach', 'gradebook']) {
  SCENES[`${name}.ko.png`] = SCENES[`${name}.png`];
}

/**
 * Answers the first question of the first class's homework, in a window with its own storage.
 * @param {Page} teacher
 * @param {string} homework the assignment's link
 * @param {string} name
 * @returns {Promise<string>} the link to hand in
 */
async function handIn(teacher, homework, name) {
  const browser = /** @type {import('playwright-core').Browser} */ (teacher.context().browser());
  const page = await browser.newPage({ locale: 'en-US', serviceWorkers: 'block' });
  page.setDefaultTimeout(4 * patience);
  await page.goto(homework);
  await page.getByLabel('Your name, as your teacher knows it').fill(name);
  await page.keyboard.press('Enter');
  await button(page, /^Begin/).first().click();
  const checksum = await page.locator('.has-step code').getByText(/^\d{5}$/).innerText();
  const form = page.locator('.answer-form').first();
  await form.getByRole('textbox').fill(String(Number(checksum) % 16384));
  await page.keyboard.press('Enter');
  await form.getByText(/^Correct/).waitFor();
  await page.getByTitle('Back to the assignment').click();
  await button(page.getByRole('dialog'), 'Hand in').click();
  const link = await page.getByLabel('Link to hand in').inputValue();
  await page.close();
  return link;
}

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
 * Opens the whole page at the moment that an embed with these attributes shows.
 * @param {Page} page
 * @param {string} attributes
 */
async function openRun(page, attributes) {
  await page.goto(await openArticle(page, `<slotlab-lab ${attributes} lang="${await language(page)}" start="now"></slotlab-lab>`));
  await page.getByText(/You opened a shared lab|다른 사람의 실습을 열었습니다/).locator('..').getByRole('button').click();
}

/**
 * A PNG without hover or focus marks, taken once two screenshots in a row are equal.
 * @param {Page} page
 * @param {string} [selector] the element to show instead of the whole window
 * @returns {Promise<Buffer>}
 */
async function screenshot(page, selector) {
  // Playwright may never report an idle network for a page with an embedded cluster.
  if (page.frames().length === 1) await page.waitForLoadState('networkidle');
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
  return encodePng(page, [{ png: latest, ms: 0 }]);
}
