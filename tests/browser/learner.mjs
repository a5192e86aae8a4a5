// What a learner does and sees, in the page's own controls, so that the tests read like what somebody did.

import { readFileSync } from 'node:fs';

export const node = (page, name) => page.locator(`[data-node="${name}"]`);
export const button = (page, name) => page.getByRole('button', { name, exact: true });
export const clock = (page) => page.locator('.clock b').textContent();
export const card = (page) => page.locator('#card');
export const story = (page) => page.locator('#card:is(.is-summary, .is-loss)');
export const inFocus = (locator) => locator.evaluate((it) => it === document.activeElement);

/** A failure was told to its end, which a slow machine does slowly. */
export const told = (page) => story(page).waitFor({ timeout: 120_000 });

/** Opens the card's Details, unless it is open. */
export async function details(page) {
  const closed = page.locator('#card:not(.is-open) .to-details');
  if (await closed.count()) await closed.click();
  await page.locator('.card-details').waitFor({ state: 'attached' });
}

/** Opens or closes the Details of a topic's card or of the node panel. */
export const toggleDetails = (page) => page.locator('#app :is(.topic-card, .insp) .to-details:visible').click();

/** The cluster is there, whole, and waits. */
export const ready = (page) => node(page, '7001').waitFor({ state: 'attached' });

/** A node has a class: `off`, `fail`, `master`, `replica`. */
export const nodeIs = (page, name, what) =>
  page.locator(`[data-node="${name}"].${what}`).waitFor({ state: 'attached' });

/** Types a command and waits for a part of its answer. */
export async function say(page, line, answer) {
  await page.locator('#cli').fill(line);
  await page.locator('#cli').press('Enter');
  if (answer !== undefined) {
    await page.locator('.answer, .panel-con .body').getByText(answer).last().waitFor();
  }
}

/** Gives a node the focus and presses its key. */
export async function press(page, name, key) {
  await node(page, name).focus();
  await page.keyboard.press(/^[a-z[\]]$/i.test(key) ? `Alt+${key}` : key);
}

/** The button Play or Pause, which a small window has in its header. */
export const playButton = (page) => page.locator('#app :is(.transport .play, .header-clock .ib):visible');

/** Does something with the timeline. A small window opens it meanwhile, with the clock in the header. */
export async function withTimeline(page, act) {
  const isClosed = await page.locator('#app .to-timeline[aria-expanded=false]').isVisible();
  if (isClosed) await page.locator('#app .to-timeline').click();
  await act();
  if (isClosed) await page.locator('#app .to-timeline').click();
}

export function speed(page, name) {
  return withTimeline(page, async () => {
    await page.locator('.speed > button').click();
    await page.getByRole('menuitemradio', { name, exact: true }).click();
  });
}

/** Opens or closes the console's panel. A small window has its prompt under More. */
export async function toggleConsole(page) {
  const row = page.locator('#app .prompt-row');
  const isInView = await row.evaluate((it) => it.checkVisibility() && getComputedStyle(it).transitionDelay === '0s');
  if (isInView) await row.locator('.type .ib').click();
  else await more(page, /^(Console|콘솔)$/);
}

/**
 * Kills 7001 and pauses at the summary, at 5× speed. For tests that only need the result: a playing page costs CPU.
 * @param {Page} page
 */
export async function failOver(page) {
  await speed(page, '5×');
  await press(page, '7001', 'k');
  await told(page);
  await button(page, 'Pause (Space)').click();
}

/** Opens a tab of the console's panel. */
export async function tab(page, name) {
  if (await page.locator('.panel-con').count() === 0) {
    await toggleConsole(page);
  }
  await page.locator('.panel-con').getByRole('tab', { name }).click();
}

/** @typedef {import('@playwright/test').Page} Page */

/**
 * Opens a tab of the bar, in either language. It also leads back from a topic.
 * @param {Page} page
 * @param {'nodes' | 'keys' | 'failures'} name
 */
export async function controlTab(page, name) {
  // On a phone, the bar gives way while the prompt has the focus.
  if (await page.locator('#app .control-bar').evaluate((it) => it.clientHeight === 0)) await page.locator('#cli').blur();
  await page.locator(`#app #tab-${name}`).click();
  await page.locator(`#app #tab-${name}[aria-selected=true]`).waitFor();
}

/**
 * Presses a button under More, or in the header if that has room for it.
 * @param {Page} page
 * @param {string | RegExp} name
 */
export async function more(page, name) {
  const inHeader = button(page.locator('#app .top nav'), name);
  if (await inHeader.isVisible()) return inHeader.click();
  await page.locator('#app .to-more').click();
  return button(page.locator('.dialog .more'), name).click();
}

/**
 * Opens a tab of the teacher's dialog, and the dialog if it is closed.
 * @param {Page} page
 * @param {'teach' | 'hand-out' | 'grade'} name
 */
export async function teacherTab(page, name) {
  await page.locator('#first').waitFor({ state: 'detached' });
  if (!await page.locator('.desk').count()) await more(page, /For teachers|선생님용 도구/);
  await page.locator(`#teacher-tab-${name}`).click();
}

/**
 * Opens a topic by its name in the address, in either language.
 * @param {Page} page
 * @param {'hash' | 'build' | 'what-if'} name
 */
export async function topic(page, name) {
  if (name === 'hash') {
    await pin(page, 'foo');
    await page.locator('.pin-key.selected .pin-name > button').click();
    await button(page, /Hashing steps|해싱 과정/).click();
  } else {
    await controlTab(page, name === 'build' ? 'nodes' : 'failures');
    await page.locator('.tab-buttons > button').nth(name === 'build' ? 3 : 2).click();
  }
  await page.locator({ hash: '.hashing', build: '.app.builds', 'what-if': '.app.analyses' }[name]).waitFor();
}

/**
 * Chooses an entry of the views menu: a view, the table or the download.
 * @param {Page} page
 * @param {string} name
 */
export async function view(page, name) {
  await page.locator('#app .views').waitFor({ state: 'attached' });
  if (!await page.locator('#app .views').isVisible()) {
    await more(page, name);
    return;
  }
  await page.locator('.views [aria-haspopup]').click();
  await page.locator('.view-options').getByText(name, { exact: true }).click();
}

/** Opens Files, Log or Node under More, unless it is open. */
export async function panel(page, name) {
  if (/^(Node|노드)/.test(name) && await page.locator('.insp').isVisible()) return;
  await more(page, new RegExp(`^${name}`));
}

/** In the page: what a browser tells it when its tab is closed. */
export function leave() {
  Object.defineProperty(document, 'hidden', { value: true });
  for (const name of ['visibilitychange', 'pagehide']) document.dispatchEvent(new Event(name, { bubbles: true }));
}

/** Chooses an item of the Traffic menu. @param {Page} page @param {string | RegExp} name */
export async function traffic(page, name) {
  if (!await page.locator('#app .keys-panel').isVisible()) await controlTab(page, 'keys');
  await page.locator('.traffic-menu > button').click();
  await button(page.locator('.traffic-menu'), name).click();
}

/** Pins a key, and adds it if it does not exist. @param {Page} page @param {string} name */
export async function pin(page, name) {
  if (!await page.locator('#app .keys-panel').isVisible()) await controlTab(page, 'keys');
  await page.locator('#add-keys').fill(name);
  await page.locator('#add-keys').press('Enter');
  await page.locator('.pin-key.selected .pin-name', { hasText: name }).waitFor();
}

/** The labels of the hops on the ring. @param {Page} page */
export const hops = (page) => page.locator('.stage-svg .hop-text');

/** Writes to the selected pinned key. The reply appears among the `hops`. @param {Page} page @param {string} value */
export async function writePinned(page, value) {
  await page.locator('.pin-write > button').click();
  await page.locator('.pin-strip input:visible').fill(value);
  await page.locator('.pin-strip input + button:visible').click();
}

/** Reads the selected pinned key from its master, or from a replica. @param {Page} page @param {string} [replica] */
export async function readPinned(page, replica) {
  await page.locator('.pin-strip').waitFor();
  // Without replicas there is nothing to choose.
  const plain = page.locator('.pin-actions > button');
  if (await plain.count()) {
    await plain.click();
    return;
  }
  await page.locator('.pin-read > button').click();
  await page.locator('.pin-read .dropdown-items').getByRole('button', { name: replica }).first().click();
}

/** Opens a lesson through the search of the Learn page, which is open. */
export async function findLesson(page, title) {
  await page.locator('#learn-search').fill(title);
  await page.locator('.learn-found .learn-link', { hasText: title }).last().click();
}

/** Ticks an exercise under Hand out, whose chapter may be folded. */
export async function tickExercise(page, title) {
  const label = page.locator('.desk-ticks label', { hasText: title }).first();
  await label.waitFor({ state: 'attached' });
  if (!await label.isVisible()) await page.locator('.desk-ticks details', { hasText: title }).first().locator('summary').click();
  await label.click();
}

/** A built-in lesson's file. */
export const lessonFile = (id) => readFileSync(new URL(`../../www/lessons/en/${id}.md`, import.meta.url), 'utf8');

/** Adds the teacher's own exercise, and makes an assignment of it under Hand out. */
export async function addExercise(page, file) {
  await teacherTab(page, 'grade');
  await page.getByLabel(/^Hand-ins/).fill(file);
  await button(page, 'Add').click();
  await teacherTab(page, 'hand-out');
  await page.locator('.desk-ticks details', { hasText: 'Your own exercises' }).locator('label').first().click();
  await page.getByLabel('Link to hand out').waitFor();
}
