// One journey in Chromium, Firefox and WebKit: the tour, sharing, a chapter, a challenge, the shared link and an embed.

import { expect } from '@playwright/test';
import { withChromium, withFirefox, withWebKit } from './drivers.mjs';
import { patience, test } from './harness.mjs';
import { startServer } from './server.mjs';
import { html } from './site.mjs';

test.use({ realTime: true, fullFrameRate: true });

/** In the page: what keeps a user from seeing this text in an element, or null. */
function whyNotShown([selector, text]) {
  const isShown = (element) => element.getClientRects().length && element.textContent.includes(text);
  return [...document.querySelectorAll(selector)].some(isShown) ? null : `the page shows: ${document.body.innerText}\n${document.querySelector('#broken textarea')?.value ?? ''}`;
}

/** In the page: scrolls to an element, keeps it as `clickTarget`, and tells what would keep a click from reaching it, or null. */
async function whyNotClickable([selector, text]) {
  const element = [...document.querySelectorAll(selector)].find((it) => it.textContent.includes(text));
  window.clickTarget = element;
  if (!element) return `the page shows: ${document.body.innerText}\n${document.querySelector('#broken textarea')?.value ?? ''}`;
  element.scrollIntoView({ block: 'nearest' });
  const box = element.getBoundingClientRect();
  await new Promise((drawn) => { requestAnimationFrame(() => requestAnimationFrame(drawn)); });
  if (element.disabled || document.querySelector('[data-awaits]')) return 'the page is busy';
  if (JSON.stringify(box) !== JSON.stringify(element.getBoundingClientRect())) return 'it moves';
  const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
  return element.contains(top) ? null : `it is covered by ${top?.outerHTML}`;
}

/** In the page: records errors, and requests for persistent storage. */
function observe() {
  const observed = { errors: [], persistRequests: 0 };
  window.observed = observed;
  for (const type of ['error', 'unhandledrejection', 'securitypolicyviolation']) {
    addEventListener(type, (event) => observed.errors.push(`${type}: ${event.message ?? event.reason ?? event.violatedDirective}`));
  }
  // WebKitGTK has no navigator.storage.
  Object.defineProperty(navigator, 'storage', { value: { persist: async () => { observed.persistRequests += 1; } } });
}

/** The actions of a user, who waits for the page. @param {import('./drivers.mjs').Driver} driver */
function userOf(driver) {
  // A script fails while its page is being replaced.
  const until = (whyNot, argument) => expect.poll(() => driver.evaluate(whyNot, argument).catch(String), {
    message: String(argument ?? whyNot), timeout: 2 * patience, intervals: [50, 100, 250],
  }).toBeNull();
  const user = {
    ...driver,
    until,
    sees: (selector, text = '') => until(whyNotShown, [selector, text]),
    observed: () => driver.evaluate(() => window.observed),
    async goto(url) {
      await driver.goto(url);
      await until((it) => (it.startsWith(`${location.origin}/`) ? null : location.href), url);
      await driver.evaluate(observe);
    },
    async click(selector, text = '') {
      await until(whyNotClickable, [selector, text]);
      await driver.click(() => window.clickTarget);
    },
    async fill(selector, text) {
      await user.click(selector);
      await driver.shortcut('a');
      await driver.type(text);
    },
    async run(command, reply) {
      await user.fill('#cli', `${command}\n`);
      await user.sees('.answer', reply);
    },
  };
  return user;
}

/** @typedef {ReturnType<typeof userOf>} User */

const RUNNING = 'body:not(:has(#first)) #app [data-node]';

/** @param {User} user */
async function takeTour(user) {
  await user.sees(RUNNING);
  await user.click('.main-action');
  await user.click('.main-action.danger');
  // The narration also goes on by itself, so finding Next and pressing it are one step.
  await user.until(() => {
    const next = document.querySelector('#app:not([data-awaits]) .main-action');
    if (next?.textContent.trim() === 'Next') next.click();
    return document.querySelector('.is-summary .course-offer')?.textContent.includes('course') ? null : document.body.innerText;
  });
  await user.sees('#card.is-tour', 'Tour complete');
  await user.run('hset b city seoul', '(integer) 1');
}

/** Copies the link as on plain http, which has no Clipboard API, and returns what a paste gives. @param {User} user */
async function share(user) {
  await user.evaluate(() => delete Navigator.prototype.clipboard);
  await user.click('.to-share');
  await user.click('.share button', 'Copy the link');
  await user.sees('.dialog [role=status]', 'Link copied.');
  await user.click('.share textarea');
  await user.shortcut('v');
  const fields = () => user.evaluate(() => [...document.querySelectorAll('.share .field')].map((it) => it.value));
  const [link] = await fields();
  await expect.poll(fields, { timeout: patience }).toEqual([link, link]);
  await user.click('.share header button');
  return new URL(link).hash;
}

/** @param {User} user */
async function finishChapter(user) {
  await user.click('.to-lessons');
  await user.click('.learn-top > .pri');
  await user.fill('#add-keys', 'user:1..300\n');
  await user.sees('.step-event', 'memory');
  await user.click('#tab-nodes');
  await user.sees('.term', 'masters');
  const underline = await user.evaluate(() => {
    const { textDecorationLine, textDecorationStyle } = getComputedStyle(document.querySelector('.term'));
    return [textDecorationLine, textDecorationStyle];
  });
  expect.soft(underline, 'a glossary term').toEqual(['underline', 'dotted']);
  expect.soft((await user.observed()).persistRequests, 'Firefox would prompt before a chapter is finished').toBe(0);
  for (const joined of ['7002', '7003']) {
    await user.click('.control-panel button', 'Master');
    await user.sees('.step-event', `${joined} joined`);
  }
  await user.click('.control-panel button', 'Rebalance');
  await user.sees('.step-event', 'moved');
  await user.click('#tab-keys');
  await user.click('#add-keys + button');
  await user.click('.is-solved #lesson-main');
  await user.sees('.lesson-name', 'Hashing');
}

/** @param {User} user */
async function solveChallenge(user) {
  await user.click('.lesson-name');
  await user.click('.to-challenges');
  await user.click('.learn-link', 'Checkout');
  await user.fill('#input-carts', 'cart:{1..100}');
  await user.fill('#input-orders', 'order:{1..100}\n');
  await user.sees('.is-solved');
}

/** @param {User} user */
async function useEmbed(user) {
  await user.sees('slotlab-lab:defined');
  await user.enterFrame(() => document.querySelector('slotlab-lab').shadowRoot.querySelector('iframe'));
  await user.click('.unwanted .btn');
  await user.evaluate(observe);
  await user.sees(RUNNING);
  await user.click('.main-action');
  await user.run('get user:3', '"value-');
  await user.run('cluster nodes', 'connected');
}

/** @param {import('./drivers.mjs').Driver} driver */
async function journey(driver, { hasHttpCache = true } = {}) {
  const user = userOf(driver);
  /** Each server is a new origin, with empty caches and storage. */
  const visit = (title, options, act) => test.step(title, async () => {
    const server = await startServer(options);
    const result = await act(server.address);
    expect((await user.observed()).errors).toEqual([]);
    // The service worker takes the small files, which the browser loaded itself, from the HTTP cache.
    const copiesSmallFiles = !hasHttpCache && server.requests(/keeper\.js/).length > 0;
    // The page copies itself before it registers the service worker.
    const isCopy = (path) => (copiesSmallFiles && /\.(html|js|css|svg)$/.test(path)) || (!hasHttpCache && path === 'index.html');
    const repeated = server.repeated().filter((path) => !isCopy(path));
    expect.soft(repeated, `${title}: files fetched twice`).toEqual([]);
    return result;
  });

  const link = await visit('the first visit', {}, async (address) => {
    await user.goto(address);
    await takeTour(user);
    const copied = await share(user);
    await finishChapter(user);
    await solveChallenge(user);
    expect((await user.observed()).persistRequests).toBe(1);
    await user.until(async () => ((await navigator.serviceWorker.getRegistration())?.active ? null : 'no offline copy'));
    return copied;
  });
  // On the slow line, HSET needs the engine's last part while that is still downloading.
  await visit('the shared link', { slow: true }, async (address) => {
    await user.goto(address + link);
    // The card has the failover or the last request, whichever ended later.
    await user.sees('#card-title', '7004 repl');
    await user.run('hget b city', '"seoul"');
  });
  await visit('the embed', {}, async (address) => {
    const article = await startServer({ site: () => html(`<script src="${address}embed.js"></script><slotlab-lab lab="tutorial-6"></slotlab-lab>`) });
    await user.goto(article.address);
    await useEmbed(user);
  });
}

test('the journey in Chromium @published', ({ open }) => withChromium(open, journey));
test('the journey in Firefox @published', () => withFirefox(journey));
// WebKit's automation uses a private session, which has no HTTP cache.
test('the journey in WebKit @published', () => withWebKit((driver) => journey(driver, { hasHttpCache: false })));
