// The engine answers a moment after an act, sooner than a person looks and later than a test does. So each act of a
// test ends when it is answered, and each load when the page lives. `keyboard.type` does not wait between its letters,
// and `page.hasty = true` waits for nothing.
//
// Playwright scrolls to whatever it presses. A person does not, so a press fails if its control is out of view.

import { expect } from '@playwright/test';

const known = new WeakSet();
const pages = new WeakMap();

/** Until there is no such element; a page that is left meanwhile has none. */
const without = (page, which) => page.hasty || page.waitForFunction((it) => (
  !document.querySelector(it) || document.body.matches('.is-broken')
), which, { polling: 10 });

const PRESSES = ['click', 'dblclick', 'tap', 'check', 'selectOption'];
const VIEW_TIMEOUT_MS = 15_000;

/** Runs in the page. Names the box that would have to scroll to show an element, unless that is a list, a page, or content that the user opened. */
function hiddenBy([element]) {
  const scrollable = `.dialog, .menu, .labs-list, .dropdown-items, .is-open, .step-details, .insp, .key-list, .rail, .panel-con, .answer, .fault-picker,
    .diagram-scroll, .hints, .design-results, .topic-card .card-body, .builder, .replay, .slide`;
  if (!element?.closest('.app') || element.closest(scrollable)) return '';
  const { left, top, width, height } = element.getBoundingClientRect();
  const [x, y] = [left + width / 2, top + height / 2];
  for (let box = element.parentElement; box !== document.body; box = box.parentElement) {
    const area = box.getBoundingClientRect();
    const isOutside = x < area.left || area.right < x || y < area.top || area.bottom < y;
    if (isOutside && /auto|scroll/.test(getComputedStyle(box).overflowY)) return box.className;
  }
  const pageScrolls = getComputedStyle(document.documentElement).overflowY === 'auto';
  return pageScrolls || (0 <= y && y <= innerHeight) ? '' : 'the window';
}

/** Playwright itself refuses a control that is covered. */
async function expectInView(locator, { force, timeout } = {}) {
  if (force) return;
  await locator.waitFor({ timeout });
  const hidden = () => locator.evaluateAll(hiddenBy);
  if (await hidden()) await expect.poll(hidden, { message: `${locator} is out of view`, timeout: VIEW_TIMEOUT_MS }).toBe('');
}

function after(object, names, wait, before) {
  const kind = Object.getPrototypeOf(object);
  if (known.has(kind)) return;
  known.add(kind);
  for (const name of names) {
    const act = kind[name];
    kind[name] = async function patient(...given) {
      await before?.(this, name, given);
      const result = await act.apply(this, given);
      await wait(this, given);
      return result;
    };
  }
}

export function bePatient(page) {
  const ANSWER = '[data-awaits]';
  const acts = ['click', 'dblclick', 'tap', 'press', 'fill', 'focus', 'hover', 'selectOption', 'dispatchEvent'];
  after(page.locator('body'), [...acts, 'check'], (locator) => without(locator.page(), ANSWER), (locator, name, given) => (
    PRESSES.includes(name) && expectInView(locator, name === 'selectOption' ? given[1] : given[0])
  ));
  const devices = { keyboard: ['press', 'type', 'insertText'], mouse: ['click', 'move', 'down', 'up', 'wheel'], touchscreen: ['tap'] };
  for (const [device, names] of Object.entries(devices)) {
    pages.set(page[device], page);
    after(page[device], names, (own) => pages.has(own) && without(pages.get(own), ANSWER));
  }
  after(page, ['goto', 'reload', 'goBack', 'goForward', 'setViewportSize', 'click', 'tap'], (own, given) => (
    given.at(-1)?.waitUntil === 'commit' || without(own, `#first, ${ANSWER}`)
  ));
}
